package glomers.workbench.threads;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** Utilities for the callbacks that a program passes to a {@link CompletionStage} to run later. */
final class DeferredTasks {
  private DeferredTasks() {}

  /** Actions that run before and after a task. */
  interface Hooks {
    void begin();

    /** Called after the task ends; {@code result} is null if it threw or returned no value. */
    void end(Object result);
  }

  /**
   * Wraps a task so that the hooks run around it.
   *
   * @param type the class name of the parameter that takes the task. Unless that is one of the
   *     supported functional interfaces, the task is returned unchanged
   */
  @SuppressWarnings("unchecked") // each wrapper passes its arguments on unchanged
  static Object wrap(Hooks hooks, Object task, String type) {
    if (type.equals(Runnable.class.getName()) && task instanceof Runnable callback) {
      return (Runnable) () -> run(hooks, callback);
    } else if (type.equals(Consumer.class.getName()) && task instanceof Consumer<?> callback) {
      return (Consumer<Object>)
          value -> run(hooks, () -> ((Consumer<Object>) callback).accept(value));
    } else if (type.equals(BiConsumer.class.getName())
        && task instanceof BiConsumer<?, ?> callback) {
      return (BiConsumer<Object, Object>)
          (value, error) ->
              run(hooks, () -> ((BiConsumer<Object, Object>) callback).accept(value, error));
    } else if (type.equals(Function.class.getName()) && task instanceof Function<?, ?> callback) {
      return (Function<Object, Object>)
          value -> call(hooks, () -> ((Function<Object, Object>) callback).apply(value));
    } else if (type.equals(BiFunction.class.getName())
        && task instanceof BiFunction<?, ?, ?> callback) {
      return (BiFunction<Object, Object, Object>)
          (value, error) ->
              call(
                  hooks, () -> ((BiFunction<Object, Object, Object>) callback).apply(value, error));
    }
    return task;
  }

  private static void run(Hooks hooks, Runnable task) {
    hooks.begin();
    try {
      task.run();
    } finally {
      hooks.end(null);
    }
  }

  private static Object call(Hooks hooks, Supplier<Object> task) {
    hooks.begin();
    Object result = null;
    try {
      result = task.get();
      return result;
    } finally {
      hooks.end(result);
    }
  }

  /** Returns the completion stages among a call's arguments, including those inside arrays. */
  static List<CompletionStage<?>> stages(Object[] arguments) {
    List<CompletionStage<?>> stages = new ArrayList<>();
    for (Object argument : arguments) {
      if (argument instanceof CompletionStage<?> stage) {
        stages.add(stage);
      } else if (argument instanceof CompletionStage<?>[] array) {
        stages.addAll(List.of(array));
      }
    }
    return stages;
  }
}
