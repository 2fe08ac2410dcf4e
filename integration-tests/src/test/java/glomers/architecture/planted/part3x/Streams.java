package glomers.architecture.planted.part3x;

import java.io.FileInputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.file.Path;

/** Each nested class breaks a rule on purpose. */
public final class Streams {
  private Streams() {}

  static final class Prints {
    void print() {
      System.out.println("x");
    }
  }

  static final class PrintsElsewhere {
    void print() {
      System.err.print(1);
    }
  }

  static final class Reads {
    int read() throws IOException {
      return System.in.read();
    }
  }

  static final class OpensAFile {
    Object open() throws IOException {
      return new FileInputStream("x");
    }
  }

  static final class NamesAFile {
    Object name() {
      return Path.of("x");
    }
  }

  static final class NamesASite {
    Object name() {
      return URI.create("x");
    }
  }

  static final class OpensAChannel {
    Object open(Path file) throws IOException {
      return FileChannel.open(file);
    }
  }
}
