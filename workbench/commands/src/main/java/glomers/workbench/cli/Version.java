package glomers.workbench.cli;

import java.util.ResourceBundle;
import picocli.CommandLine;

/** The version of the workbench, from a file that the build writes, and the JVM that it runs on. */
final class Version implements CommandLine.IVersionProvider {
  @Override
  public String[] getVersion() {
    ResourceBundle built = ResourceBundle.getBundle("glomers.workbench.cli.version");
    return new String[] {
      "glomers %s (Java %s, %s %s)"
          .formatted(
              built.getString("version"),
              System.getProperty("java.version"),
              System.getProperty("os.name"),
              System.getProperty("os.arch"))
    };
  }
}
