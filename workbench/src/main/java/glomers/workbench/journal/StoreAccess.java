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
 * A request that a key-value store carried out, and the value of its key afterwards. Immutable.
 *
 * @param order its place among the requests, in the order in which the stores handled them
 * @param time when it arrived, in nanoseconds since the operations began
 * @param type {@code read}, {@code write} or {@code cas}
 * @param key the key, as JSON
 * @param value what was written or read; a missing node if a read found no key
 */
public record StoreAccess(
    long order, long time, String node, String service, String type, String key, JsonNode value) {
  private static final JsonMapper JSON = new JsonMapper(DeepJson.ofRecords().build());

  public boolean isRead() {
    return type.equals("read");
  }

  /**
   * Reads them from a journal, in the order in which their results became known. A {@code cas} that
   * failed is left out, and so is a {@code cas} or {@code read} whose reply is unknown.
   */
  public static void read(Path journal, Consumer<StoreAccess> each) throws IOException {
    Map<List<String>, StoreAccess> waiting = new LinkedHashMap<>(); // by node, service and msg_id
    long order = 0;
    // Unlike Files.lines, this reader accepts what is not UTF-8.
    try (BufferedReader lines =
        new BufferedReader(
            new InputStreamReader(Files.newInputStream(journal), StandardCharsets.UTF_8))) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        if (!line.contains("-kv\"")) {
          continue; // most lines need not be parsed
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
            each.accept(request);
          } else if (body.has("msg_id")) {
            waiting.put(List.of(src, dest, body.get("msg_id").toString()), request);
          }
        } else if (NodeNames.isService(src)) {
          StoreAccess request =
              waiting.remove(List.of(dest, src, body.path("in_reply_to").toString()));
          if (request != null && request.isRead()) {
            each.accept(request.with(body.path("value")));
          } else if (request != null && type.equals("cas_ok")) {
            each.accept(request);
          }
        }
      }
    }
  }

  private StoreAccess with(JsonNode found) {
    return new StoreAccess(order, time, node, service, type, key, found);
  }
}
