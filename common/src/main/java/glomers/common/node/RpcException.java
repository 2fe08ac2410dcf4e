package glomers.common.node;

import glomers.common.protocol.ErrorCode;
import java.util.function.Supplier;

/** Why an RPC failed: the reply was an error, or no reply arrived before the timeout. */
public final class RpcException extends Exception {
  private static final long serialVersionUID = 1L;

  private final int code;
  private final transient Supplier<String> text; // null after deserialization

  RpcException(int code, Supplier<String> text) {
    // Failures are expected, often thousands of them: a stack trace is costly and tells nothing.
    super(null, null, false, false);
    this.code = code;
    this.text = text;
  }

  /** Made only for those who read it. */
  @Override
  public String getMessage() {
    return "error " + code + (text == null ? "" : ": " + text.get());
  }

  /** The number of an {@link ErrorCode}, or a code of the program's own, from 1000 up. */
  public int code() {
    return code;
  }

  /** Whether no reply arrived in time, or the peer itself reported a timeout. */
  public boolean isTimeout() {
    return code == ErrorCode.TIMEOUT.code();
  }
}
