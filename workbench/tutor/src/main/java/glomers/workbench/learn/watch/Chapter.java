package glomers.workbench.learn.watch;

import glomers.workbench.program.RepeatCommand;
import glomers.workbench.scenario.Challenge;
import java.util.List;

/** Locates the manual's chapter for a challenge. */
public final class Chapter {
  private Chapter() {}

  /** Returns the command that opens the challenge's chapter. */
  public static String command(Challenge challenge) {
    return RepeatCommand.of(List.of("manual", page(challenge)), List.of());
  }

  /** Returns the name of the chapter's page. */
  public static String page(Challenge challenge) {
    return challenge.isOwn()
        ? challenge.id()
        : challenge.targets().isEmpty() ? "part-" + challenge.id() : "beyond";
  }
}
