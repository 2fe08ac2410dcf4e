package glomers.architecture.planted.common.io;

/** Allowed by itself, but it closes a dependency cycle with a planted class of the node. */
final class Order {
  Class<?> known() {
    return glomers.architecture.planted.common.node.Disorder.class;
  }
}
