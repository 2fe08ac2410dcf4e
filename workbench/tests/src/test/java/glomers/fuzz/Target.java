package glomers.fuzz;

/** The properties. */
enum Target {
  LINES,
  CODEC,
  ENVELOPE,
  NODE,
  JOURNAL,
  RECORD,
  HISTORY,
  SCENARIO;

  /** The property, for one thread. */
  Property property() throws Exception {
    return switch (this) {
      case LINES -> Lines::areSplitAtNewlines;
      case CODEC -> new Messages()::areReadOrRefused;
      case ENVELOPE -> new Messages()::areTheSameForNodeAndWorkbench;
      case NODE -> new Nodes()::answerEachRequestOnce;
      case JOURNAL -> new Journals()::areReadAsWritten;
      case RECORD -> new Histories()::areReadAsRecorded;
      case HISTORY -> new Histories()::areJudgedOrRefused;
      case SCENARIO -> new Scenarios()::areReadOrRefused;
    };
  }
}
