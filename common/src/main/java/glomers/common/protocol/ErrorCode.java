package glomers.common.protocol;

/** The error codes of Maelstrom's protocol. Codes from 1000 up are free for a program's own use. */
public enum ErrorCode {
  TIMEOUT(0),
  NODE_NOT_FOUND(1),
  NOT_SUPPORTED(10),
  TEMPORARILY_UNAVAILABLE(11),
  MALFORMED_REQUEST(12),
  CRASH(13),
  ABORT(14),
  KEY_DOES_NOT_EXIST(20),
  KEY_ALREADY_EXISTS(21),
  PRECONDITION_FAILED(22),
  TXN_CONFLICT(30);

  private final int code;

  ErrorCode(int code) {
    this.code = code;
  }

  public int code() {
    return code;
  }
}
