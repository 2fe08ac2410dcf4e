package glomers.workbench.architecture.planted.cli;

/** Is in a cycle with a command, which is allowed, and with a flag, which is not. */
record Glomers(SomeCommand command) {}
