package glomers.workbench.journal;

import glomers.workbench.scenario.NodeNames;
import glomers.workbench.text.DeepJson;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A request that a key-value store executed, with the value that it read or wrote. Immutable.
 *
 * @param order the request's sequence number, counted across all stores
 * @param time when the request arrived, in nanoseconds since the operations began
 * @param type {@code read}, {@code write} or {@code cas}
 * @param key the key, as JSON
 * @param value the value written or read; a {@code MissingNode} if a read found no such key
 */
public record StoreAccess(
    long order, long time, String node, String service, String type, String key, JsonNode value) {
  private static final JsonMapper JSON = new JsonMapper(DeepJson.ofRecords().build());

  public boolean isRead() {
    return type.equals("read");
  }

  /**
   * Passes a journal's store accesses to the action. A write is passed on when its request appears
   * in the journal. A read or a successful {@code cas} is passed on when its reply appears.
   */
  public static void read(Path journal, Consumer<StoreAccess> action) throws IOException {
    Map<List<String>, StoreAccess> waiting = new LinkedHashMap<>(); // by node, service and msg_id
    long order = 0;
    // Unlike Files.lines, this reader tolerates invalid UTF-8.
    try (BufferedReader lines =
        new BufferedReader(
            new InputStreamReader(Files.newInputStream(journal), StandardCharsets.UTF_8))) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        if (!line.contains("-kv\"")) {
          continue; // this line mentions no key-value store, so it need not be parsed
        }
        JsonNode entry = JSON.readTree(line);
        String src = entry.path("src").asString("");
        String dest = entry.path("dest").asString("");
        JsonNode body = entry.path("body");
        String type = body.path("type").asString("");
        if (NodeNames.isService(dest) && entry.has("received")) {
          StoreAccess request =
              new StoreAccess(
                  order++,
                  entry.path("received").asLong(),
                  src,
                  dest,
                  type,
                  body.has("key") ? body.get("key").toString() : "null",
                  body.path(type.equals("cas") ? "to" : "value"));
          if (type.equals("write")) {
            action.accept(request);
          } else if (body.has("msg_id")) {
            waiting.put(List.of(src, dest, body.get("msg_id").toString()), request);
          }
        } else if (NodeNames.isService(src)) {
          StoreAccess request =
              waiting.remove(List.of(dest, src, body.path("in_reply_to").toString()));
          if (request != null && request.isRead()) {
            action.accept(request.withValue(body.path("value")));
          } else if (request != null && type.equals("cas_ok")) {
            action.accept(request);
          }
        }
      }
    }
  }

  private StoreAccess withValue(JsonNode found) {
    return new StoreAccess(order, time, node, service, type, key, found);
  }
}
