package glomers.workbench.scenario.file;

import glomers.common.protocol.JsonSyntax;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.text.FileError;
import glomers.workbench.text.WholeFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The contents of a scenario file. Immutable.
 *
 * @param program the name of the program that the scenario was written for; it can be run with any
 *     other
 * @param args that program's arguments
 */
public record ScenarioFile(Optional<String> program, List<String> args, Scenario scenario) {
  /** A larger file is refused. */
  private static final long MAX_BYTES = 64 << 20;

  private static final JsonMapper JSON =
      JsonMapper.builder()
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .disable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .build();

  public ScenarioFile {
    args = List.copyOf(args);
  }

  /**
   * Reads a file in UTF-8 or UTF-16.
   *
   * @throws MalformedScenarioException if it can't be read or is not a scenario; the message says
   *     why
   */
  public static ScenarioFile read(Path file) throws MalformedScenarioException {
    try {
      if (Files.size(file) > MAX_BYTES) {
        throw new MalformedScenarioException(file + ": a scenario file can't exceed 64 MiB");
      }
      return parse(file.toString(), Files.readAllBytes(file));
    } catch (IOException e) {
      throw new MalformedScenarioException(
          file + " can't be read: " + FileError.whyUnreadable(file, e));
    }
  }

  /**
   * Parses the text of a file.
   *
   * @param name names it in an error
   */
  public static ScenarioFile parse(String name, String text) throws MalformedScenarioException {
    return parse(name, text.getBytes(StandardCharsets.UTF_8));
  }

  private static ScenarioFile parse(String name, byte[] text) throws MalformedScenarioException {
    try (JsonParser parser = JSON.createParser(text)) {
      JsonNode json = JSON.readTree(parser);
      if (parser.nextToken() != null) {
        TokenStreamLocation second = parser.currentTokenLocation();
        throw notJson(name, second, JsonSyntax.secondValue(second));
      }
      return ScenarioParser.parse(name, json == null ? JSON.missingNode() : json);
    } catch (JacksonException e) {
      throw notJson(name, e.getLocation(), JsonSyntax.describe(e));
    }
  }

  private static MalformedScenarioException notJson(
      String name, TokenStreamLocation location, String reason) {
    String place =
        location == null || location.getLineNr() < 1 ? "the text" : "line " + location.getLineNr();
    return new MalformedScenarioException(name + ": " + place + " is not valid JSON" + reason);
  }

  /**
   * Returns the arguments for one of our programs: those given, or else the file's if it names that
   * program.
   */
  public List<String> argsFor(String name, List<String> given) {
    return given.isEmpty() && program.equals(Optional.of(name)) ? args : given;
  }

  /** Writes a file that {@link #read} reads back as an equal one. */
  public void write(Path file) throws IOException {
    WholeFile.write(file, ScenarioPrinter.print(this));
  }

  /** The text of the file in one line, without a program. */
  public static String inOneLine(Scenario scenario) {
    String text = ScenarioPrinter.print(new ScenarioFile(Optional.empty(), List.of(), scenario));
    return text.lines().map(String::strip).collect(Collectors.joining(" "));
  }
}
