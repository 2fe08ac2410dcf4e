package glomers.workbench.threads.races;

import glomers.workbench.instrumentation.Site;

/** A lock that a thread holds, and the source location where it was acquired. Immutable. */
record HeldLock(Object lock, Site site) {}
