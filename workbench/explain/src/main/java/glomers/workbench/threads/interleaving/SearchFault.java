package glomers.workbench.threads.interleaving;

/** The fault that a search adds to each of its runs. */
enum SearchFault {
  NONE(400),
  /** The calls' messages to peers are lost; see {@link RetryJudge}. */
  DROPS(100),
  /** The node crashes right after a reply to a client; see {@link CrashJudge}. */
  CRASH(200);

  /** The limit for one search. For most programs, it covers every schedule with one preemption. */
  final int maxRuns;

  SearchFault(int maxRuns) {
    this.maxRuns = maxRuns;
  }
}
