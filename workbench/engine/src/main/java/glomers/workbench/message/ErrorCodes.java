package glomers.workbench.message;

import glomers.common.protocol.ErrorCode;
import java.util.Arrays;
import java.util.Optional;

/** What the code in an error reply means to a client. */
public final class ErrorCodes {
  private ErrorCodes() {}

  /** The protocol's code with this number; empty for a program's own code. */
  public static Optional<ErrorCode> of(int code) {
    return Arrays.stream(ErrorCode.values()).filter(known -> known.code() == code).findFirst();
  }

  /** Whether the failed operation did not and will not take effect. Otherwise, it may have. */
  public static boolean isDefinite(ErrorCode code) {
    return code != ErrorCode.TIMEOUT && code != ErrorCode.CRASH;
  }
}
