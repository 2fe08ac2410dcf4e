package glomers.workbench.play;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import glomers.workbench.console.UserException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;
import tools.jackson.databind.json.JsonMapper;

/**
 * Serves the game's page on the loopback address. The page shows the user's source code, so other
 * users of the machine must not reach it, and neither must other sites in the user's browser. Each
 * request therefore needs the secret in the address, and a loopback name as its {@code Host}.
 * Thread-safe.
 */
public final class PlayServer implements AutoCloseable {
  /** Any port is accepted, because port forwarding may change it. */
  private static final Pattern LOOPBACK =
      Pattern.compile("(?i)(127\\.0\\.0\\.1|localhost|\\[::1])(:\\d+)?");

  /** The files that belong to all pages. The page's own are in this class's package. */
  private static final List<String> SHARED = List.of("dom.js", "base.css");

  private static final Map<String, String> HEADERS =
      Map.of(
          "Content-Security-Policy",
          "default-src 'self'; img-src data:",
          "X-Content-Type-Options",
          "nosniff",
          "Referrer-Policy",
          "no-referrer",
          "Cache-Control",
          "no-store");

  private static final Map<String, String> TYPES =
      Map.of("html", "text/html", "css", "text/css", "js", "text/javascript");

  private final HttpServer server;
  // With the default of one thread, a connection that stalls would block all others.
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final PageData data;
  private final Optional<SearchJob> search;
  private final String root = secretPath();
  private final Map<String, String> invitations = new ConcurrentHashMap<>(); // from path to target

  private record Response(int status, String type, String body) {
    /** Stands for the reports of a search, which are sent as they come. */
    static final Response REPORTS = new Response(200, "application/x-ndjson", "");

    static Response error(int status, String text) {
      return new Response(status, "text/plain", text + "\n");
    }
  }

  private interface Answer {
    Object get() throws UserException;
  }

  private PlayServer(HttpServer server, Optional<Opponent> own) {
    this.server = server;
    data = new PageData(own);
    search = own.map(SearchJob::new);
  }

  private static String secretPath() {
    byte[] secret = new byte[16];
    new SecureRandom().nextBytes(secret);
    return "/" + HexFormat.of().formatHex(secret) + "/";
  }

  /** Starts to serve the puzzles on a free port, and a free game if there is an opponent. */
  public static PlayServer start(Optional<Opponent> own) throws IOException {
    System.setProperty("sun.net.httpserver.nodelay", "true"); // or a reply can take 40 ms longer
    InetAddress loopback = InetAddress.getByAddress(new byte[] {127, 0, 0, 1});
    PlayServer play = new PlayServer(HttpServer.create(new InetSocketAddress(loopback, 0), 0), own);
    play.server.createContext("/", play::handle);
    play.server.setExecutor(play.threads);
    play.server.start();
    return play;
  }

  /** Returns the address of the page, which contains the secret. */
  public String address() {
    return origin() + root;
  }

  /**
   * Returns an address that leads to the page only once. It is for a browser's command line, which
   * other users of the machine can read.
   *
   * @param query the query of the page's address, with its question mark; or empty
   */
  public String invitation(String query) {
    String path = secretPath();
    invitations.put(path, root + query);
    return origin() + path;
  }

  private String origin() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      Response response = respond(exchange);
      exchange.getResponseHeaders().set("Content-Type", response.type + "; charset=utf-8");
      HEADERS.forEach(exchange.getResponseHeaders()::set);
      if (response.equals(Response.REPORTS)) {
        exchange.sendResponseHeaders(response.status, 0);
        search.orElseThrow().run(report -> sendLine(exchange.getResponseBody(), report));
        return;
      }
      byte[] body = response.body.getBytes(UTF_8);
      boolean isHead = exchange.getRequestMethod().equals("HEAD");
      exchange.sendResponseHeaders(response.status, isHead ? -1 : body.length);
      exchange.getResponseBody().write(body, 0, isHead ? 0 : body.length);
    }
  }

  private static void sendLine(OutputStream out, Object report) {
    try {
      out.write((JsonMapper.shared().writeValueAsString(report) + "\n").getBytes(UTF_8));
      out.flush();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Response respond(HttpExchange exchange) throws IOException {
    List<String> hosts = exchange.getRequestHeaders().getOrDefault("Host", List.of());
    String path = exchange.getRequestURI().getRawPath();
    String start = path.substring(0, Math.min(path.length(), root.length()));
    boolean isLocal = hosts.size() == 1 && LOOPBACK.matcher(hosts.get(0)).matches();
    String target = isLocal ? invitations.remove(path) : null;
    if (target != null) {
      exchange.getResponseHeaders().set("Location", target);
      return new Response(303, "text/plain", "The game is at another address.\n");
    } else if (!isLocal || !MessageDigest.isEqual(start.getBytes(UTF_8), root.getBytes(UTF_8))) {
      return Response.error(
          403,
          "Open the whole address that the command play has printed. It changes with each start.");
    }
    String name = path.equals(root) ? "index.html" : path.substring(root.length());
    return switch (name) {
      case "game" -> json(() -> data.of(parameters(exchange.getRequestURI().getRawQuery())));
      case "search" ->
          search.isPresent() ? Response.REPORTS : Response.error(500, "There is no free game.");
      default -> file(name);
    };
  }

  private static Response file(String name) throws IOException {
    String type = name.matches("[a-z]+\\.[a-z]+") ? TYPES.get(name.split("\\.", -1)[1]) : null;
    String path = SHARED.contains(name) ? "/glomers/workbench/page/shared/" + name : name;
    try (InputStream in = type == null ? null : PlayServer.class.getResourceAsStream(path)) {
      return in == null
          ? Response.error(404, "There is no such page.")
          : new Response(200, type, new String(in.readAllBytes(), UTF_8));
    }
  }

  private static Map<String, String> parameters(String query) {
    Map<String, String> parameters = new LinkedHashMap<>();
    for (String pair : (query == null ? "" : query).split("&", -1)) {
      String[] sides = (pair + "=").split("=", -1);
      parameters.put(sides[0], URLDecoder.decode(sides[1], UTF_8));
    }
    return parameters;
  }

  private static Response json(Answer answer) {
    try {
      return new Response(
          200, "application/json", JsonMapper.shared().writeValueAsString(answer.get()));
    } catch (UserException e) {
      return Response.error(500, e.getMessage());
    } catch (RuntimeException | OutOfMemoryError e) {
      return Response.error(500, "The workbench could not play these moves: " + e);
    }
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }
}
