package glomers.workbench.trace;

import glomers.workbench.history.Operation;
import glomers.workbench.text.Printable;
import glomers.workbench.trace.Event.Kind;
import glomers.workbench.trace.Recorder.Handling;
import glomers.workbench.trace.Trace.Row;
import glomers.workbench.trace.Trace.Weight;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Makes the rows of a recorded run. Equal events of a node are folded until a field changes. */
final class Rows {
  private static final int MOST_CHARS = 300;

  private final Recorder run;
  private final Optional<Loss> loss;
  private final Optional<Effect> marked;

  Rows(Recorder run, Optional<Loss> loss, Optional<Effect> marked) {
    this.run = run;
    this.loss = loss;
    this.marked = marked;
  }

  /**
   * A row without its event.
   *
   * @param action what it tells; null if it tells what did not happen
   * @param rest what follows the words for the action
   */
  private record Part(Place place, Action action, String rest, Weight weight) {
    String text() {
      return action == null ? rest : Words.of(action) + rest;
    }

    /** This change and a later one of the same field, as one. */
    Part until(Part later) {
      return action instanceof Action.Change first && later.action instanceof Action.Change last
          ? new Part(
              place, new Action.Change(first.name(), first.before(), last.after()), rest, weight)
          : this;
    }
  }

  /** An event, and how often it occurred. */
  private static final class Fold {
    private final Event event;
    private final String title;
    private final List<Part> parts;
    private int times = 1;

    Fold(Event event, String title, List<Part> parts) {
      this.event = event;
      this.title = title;
      this.parts = parts;
    }
  }

  List<Row> all() {
    List<Fold> folds = new ArrayList<>();
    Map<String, Map<List<Object>, Fold>> open =
        new LinkedHashMap<>(); // by node, and by what they tell
    for (Handling handling : run.handlings()) {
      Event event = handling.event;
      Fold fold = new Fold(event, Words.title(event, handling.method), parts(handling));
      Map<List<Object>, Fold> ofNode =
          open.computeIfAbsent(event.node(), node -> new LinkedHashMap<>());
      List<Object> key = key(fold);
      Fold same = ofNode.get(key);
      if (same != null) {
        same.times++;
        for (int i = 0; i < same.parts.size(); i++) {
          same.parts.set(i, same.parts.get(i).until(fold.parts.get(i)));
        }
        continue;
      }
      if (event.kind() == Kind.CRASH
          || fold.parts.stream().anyMatch(part -> separates(event, part))) {
        ofNode.clear();
      }
      if (fold.parts.stream().noneMatch(part -> changes(event, part))) {
        ofNode.put(key, fold);
      }
      folds.add(fold);
    }
    return folds.stream()
        .flatMap(fold -> fold.parts.stream().map(part -> row(fold, part)))
        .toList();
  }

  private static List<Object> key(Fold fold) {
    List<Object> key = new ArrayList<>(List.of(fold.title, fold.event.packet().map(Words::fields)));
    for (Part part : fold.parts) {
      String text =
          part.action instanceof Action.Change change && !changes(fold.event, part)
              ? change.name()
              : part.text();
      key.add(List.of(part.place, text.replaceAll("timer#\\d+", ""), part.weight == Weight.MARKED));
    }
    return key;
  }

  private static boolean changes(Event event, Part part) {
    return part.action instanceof Action.Change change && !change.onlyCounts(event);
  }

  private static boolean separates(Event event, Part part) {
    return changes(event, part) || part.weight == Weight.MARKED;
  }

  private Row row(Fold fold, Part part) {
    return new Row(
        fold.event.node(),
        fold.event.id(),
        Operation.seconds(Math.max(0, fold.event.time() - run.origin())),
        Printable.text(fold.title, MOST_CHARS)
            + (fold.times > 1 ? " (" + fold.times + " times)" : ""),
        part.place,
        Printable.text(part.text().replace('\n', ' '), MOST_CHARS),
        part.weight == Weight.IDLE && !part.place.isKnown() && fold.times == 1
            ? Weight.MINOR
            : part.weight);
  }

  private List<Part> parts(Handling handling) {
    List<Part> parts = new ArrayList<>();
    for (Effect effect : handling.effects) {
      weight(effect).ifPresent(weight -> add(parts, effect, weight));
    }
    Kind kind = handling.event.kind();
    boolean sends = has(handling, Action.Send.class);
    boolean goesOn = has(handling, Action.SetTimer.class);
    boolean returned = handling.end.isKnown() && !has(handling, Action.Throw.class);
    if (kind == Kind.CRASH) {
      parts.add(new Part(Place.NONE, null, "", Weight.ESSENTIAL));
    } else if ((kind == Kind.TIMER || kind == Kind.TIMEOUT) && returned && !sends) {
      parts.add(
          goesOn
              ? new Part(Place.NONE, null, "sends nothing", Weight.IDLE)
              : new Part(handling.end, null, "returns; no message, no timer", Weight.ABOUT_VALUE));
    } else if (kind == Kind.TIMER && returned && !goesOn) {
      parts.add(new Part(handling.end, null, "returns; no new timer", Weight.IDLE));
    } else if (parts.isEmpty() && kind != Kind.START && !Words.isClient(handling.event.peer())) {
      parts.add(new Part(Place.NONE, null, "", Weight.MINOR));
    }
    return parts;
  }

  /** Adds an effect; to the last part if a loop did the same before. */
  private void add(List<Part> parts, Effect effect, Weight weight) {
    Action action = effect.action();
    String to =
        action instanceof Action.Send send
            ? Words.name(send.packet().dest()) + (run.isLost(send) ? " (lost)" : "")
            : "";
    Part part = new Part(effect.place(), action, to.isEmpty() ? "" : " to " + to, weight);
    int end = parts.size() - 1;
    Part last = end < 0 ? null : parts.get(end);
    if (last == null
        || !last.place.equals(part.place)
        || last.weight == Weight.MARKED
        || weight == Weight.MARKED) {
      parts.add(part);
    } else if (last.action instanceof Action.Send
        && Words.of(last.action).equals(Words.of(action))) {
      parts.set(
          end,
          new Part(
              last.place,
              last.action,
              last.rest + ((last.rest + to).contains("(") ? ", to " : ", ") + to,
              last.weight));
    } else if (last.action instanceof Action.Change first
        && action instanceof Action.Change next
        && first.name().equals(next.name())
        && !first.before().equals(next.after())) {
      parts.set(end, new Part(last.place, last.until(part).action, "", weight));
    } else {
      parts.add(part);
    }
  }

  /** Empty if the effect gets no row. */
  private Optional<Weight> weight(Effect effect) {
    Action action = effect.action();
    Event event = effect.event();
    Weight weight = Weight.ABOUT_VALUE;
    if (marked.filter(mark -> mark.id() == effect.id()).isPresent()) {
      weight = Weight.MARKED;
    } else if (action instanceof Action.Test
        || (action instanceof Action.ReadDisk && event.kind() == Kind.START)) {
      weight = null;
    } else if (action instanceof Action.Throw) {
      weight = Weight.ESSENTIAL;
    } else if (action instanceof Action.Share share) {
      boolean isOfOther =
          marked.map(Effect::action).orElse(null) instanceof Action.Change change
              && !(share.first().startsWith(change.name())
                  || share.second().startsWith(change.name()));
      weight = isOfOther ? Weight.MINOR : Weight.ABOUT_VALUE;
    } else if (action instanceof Action.Log) {
      weight = Weight.LOG;
    } else if (action instanceof Action.Change change) {
      weight = isRelated(change) ? Weight.ABOUT_VALUE : Weight.CONTEXT;
    } else if (action instanceof Action.SetTimer set) {
      boolean repeats = event.kind() == Kind.TIMER && set.delayMillis() == event.delayMillis();
      weight = repeats ? null : event.kind() == Kind.TIMER ? Weight.IDLE : Weight.MINOR;
    } else if (action instanceof Action.Send send && Words.isClient(send.packet().dest())) {
      boolean lacks = loss.filter(lost -> lost.nodes().contains(event.node())).isPresent();
      boolean tells =
          send.packet().type().equals("error") || (lacks && send.packet().hasMessages());
      weight = tells ? Weight.MINOR : null;
    } else if (action instanceof Action.Send send
        && loss.filter(lost -> lost.isIn(send.packet())).isEmpty()) {
      weight = send.packet().isReply() ? Weight.MINOR : Weight.CONTEXT;
    }
    return Optional.ofNullable(weight);
  }

  /** Whether it changes the field that the marked effect changes or tests. */
  private boolean isRelated(Action.Change change) {
    Action mark = marked.map(Effect::action).orElse(null);
    if (mark instanceof Action.Change decisive) {
      return decisive.name().equals(change.name());
    }
    return (mark instanceof Action.Test test && test.words().contains(" " + change.name() + " "))
        || loss.filter(
                lost -> change.before().has(lost.value()) != change.after().has(lost.value()))
            .isPresent();
  }

  private static boolean has(Handling handling, Class<? extends Action> kind) {
    return handling.effects.stream().anyMatch(effect -> kind.isInstance(effect.action()));
  }
}
