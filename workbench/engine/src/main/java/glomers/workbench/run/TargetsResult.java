package glomers.workbench.run;

import glomers.workbench.checker.Verdict;
import java.util.List;
import java.util.Locale;

/**
 * The result of checking a test against the targets of its challenge. Immutable.
 *
 * @param reasons descriptions of the targets that were missed and by how much, or of why they were
 *     not checked
 * @param missed the targets that were missed, without this test's figures
 * @param isSlow whether a target for the delays was missed
 */
public record TargetsResult(
    Status status, List<String> reasons, List<String> missed, boolean isSlow) {
  public TargetsResult {
    reasons = List.copyOf(reasons);
    missed = List.copyOf(missed);
  }

  /** Invalid if a target was missed, and unknown if that is in doubt. */
  public Verdict verdict() {
    return switch (status) {
      case MET, NOT_JUDGED -> Verdict.VALID;
      case MISSED -> Verdict.INVALID;
      case IN_DOUBT -> Verdict.UNKNOWN;
    };
  }

  /** Whether the targets were met. */
  public enum Status {
    MET,
    MISSED,
    /** Some targets were missed, but the machine was too busy to deliver messages on time. */
    IN_DOUBT,
    /** The settings differ from the challenge's. */
    NOT_JUDGED;

    /** A description for people. */
    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    /** The value in result files: true or false if that is known. */
    public Object toJson() {
      return switch (this) {
        case MET -> true;
        case MISSED -> false;
        case IN_DOUBT, NOT_JUDGED -> "unknown";
      };
    }
  }
}
