package glomers.play;

import static java.nio.charset.StandardCharsets.UTF_8;

import glomers.workbench.play.PlayServer;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.URLEncoder;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Sends requests to a game's server. It writes them by hand, so that it can choose the Host. */
record ServedGame(PlayServer server) implements AutoCloseable {
  /** Returns the path of the page, which is the secret. */
  String root() {
    return URI.create(server.address()).getPath();
  }

  /** Returns the whole response, with its status line and its headers. */
  String get(String path, String host) throws IOException {
    URI address = URI.create(server.address());
    try (Socket socket = new Socket(address.getHost(), address.getPort())) {
      String request =
          "GET " + path + " HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n\r\n";
      socket.getOutputStream().write(request.getBytes(UTF_8));
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }
  }

  /** Returns what the page gets for some moves, and for further parameters. */
  JsonNode play(String moves, String more) throws IOException {
    String response =
        get(root() + "game?moves=" + URLEncoder.encode(moves, UTF_8) + more, "localhost");
    return JsonMapper.shared().readTree(response.substring(response.indexOf("\r\n\r\n")));
  }

  @Override
  public void close() {
    server.close();
  }
}
