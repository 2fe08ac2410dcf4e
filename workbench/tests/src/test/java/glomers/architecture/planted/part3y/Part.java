package glomers.architecture.planted.part3y;

/** A second part, which the first one knows. */
public final class Part {
  private Part() {}
}
