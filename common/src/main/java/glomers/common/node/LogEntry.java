package glomers.common.node;

import glomers.common.protocol.Body;
import glomers.common.protocol.MessageCodec;
import java.io.PrintWriter;
import java.io.StringWriter;

/**
 * Something that the library reports to its {@link Environment}. A process writes the entry's text
 * to STDERR; a simulation also uses its data to explain a run. Not for use by programs.
 */
public sealed interface LogEntry {
  /** Returns this entry as it is written to a log. */
  String text();

  /** An exception that the library has caught. Its text ends with the stack trace. */
  sealed interface Failure extends LogEntry {
    Throwable thrown();

    /** Says what failed, in one line. */
    String heading();

    @Override
    default String text() {
      StringWriter trace = new StringWriter();
      thrown().printStackTrace(new PrintWriter(trace, true));
      return heading() + "\n" + trace.toString().stripTrailing();
    }
  }

  record HandlerFailed(Body body, String src, Throwable thrown) implements Failure {
    @Override
    public String heading() {
      return "a handler failed on " + MessageCodec.text(body) + " from " + src;
    }
  }

  /**
   * A timer's task threw an exception.
   *
   * @param wasLast true if the task did not set another timer before it failed
   */
  record TimerFailed(boolean wasLast, Throwable thrown) implements Failure {
    @Override
    public String heading() {
      return "a timer task threw an exception" + (wasLast ? ", and had set no other timer" : "");
    }
  }

  record CallbackFailed(Throwable thrown) implements Failure {
    @Override
    public String heading() {
      return "a callback of an RPC threw an exception";
    }
  }

  /** An RPC's reply type can't be read from JSON. */
  record ReplyUnreadable(String src, Throwable thrown) implements Failure {
    @Override
    public String heading() {
      return "a reply from " + src + " can't be converted to a record";
    }
  }

  record Refused(String src, Body.Error error) implements LogEntry {
    @Override
    public String text() {
      return "refused a request from " + src + ": " + error.text();
    }
  }

  record ReplyNotSent() implements LogEntry {
    @Override
    public String text() {
      return "node.reply sends nothing because the request has no msg_id";
    }
  }

  /** An RPC timed out without a reply. */
  record Expired(long request, String dest, long millis) implements LogEntry {
    @Override
    public String text() {
      return "request " + request + " has expired: no reply from " + dest + " in " + millis + " ms";
    }
  }

  /** A reply was ignored because no RPC was waiting for it. */
  record Ignored(String src, long request, Body body) implements LogEntry {
    @Override
    public String text() {
      return "ignored a reply from %s to request %s, since no such reply was expected: %s"
          .formatted(src, request, MessageCodec.text(body));
    }
  }

  /** A reply fails its RPC, although it is not an error. */
  record WrongReply(String wanted, String src, Body body) implements LogEntry {
    @Override
    public String text() {
      return "an RPC fails because it expects %s, but %s replied with %s"
          .formatted(wanted, src, MessageCodec.text(body));
    }
  }

  /** A reply completed its RPC, but the program may expect it in a handler. */
  record Completed(boolean hasCallback) implements LogEntry {
    @Override
    public String text() {
      String rpc = hasCallback ? "an RPC" : "an RPC that has no callback";
      return "the reply completes " + rpc + ", and handlers don't get replies";
    }
  }
}
