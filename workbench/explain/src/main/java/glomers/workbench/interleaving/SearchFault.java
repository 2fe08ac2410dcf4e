package glomers.workbench.interleaving;

/** The fault that a search adds to each of its runs. */
enum SearchFault {
  NONE,
  /** The calls' messages to peers are lost; see {@link RetryJudge}. */
  DROPS,
  /** The node crashes right after an acknowledgement; see {@link CrashJudge}. */
  CRASH
}
