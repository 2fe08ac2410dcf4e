package example;

/** Keys of a learner's program. Snapshots do not look inside the workbench's own packages. */
@SuppressWarnings({"EqualsHashCode", "overrides"}) // the keys have these mistakes on purpose
public final class Keys {
  private Keys() {}

  public static class Plain {
    public final long value;

    public Plain(long value) {
      this.value = value;
    }
  }

  public static final class OnlyEquals extends Plain {
    public OnlyEquals(long value) {
      super(value);
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof OnlyEquals it && it.value == value;
    }
  }

  public static final class OnlyHash extends Plain {
    public OnlyHash(long value) {
      super(value);
    }

    @Override
    public int hashCode() {
      return Long.hashCode(value);
    }
  }

  public record Whole(long value) {}
}
