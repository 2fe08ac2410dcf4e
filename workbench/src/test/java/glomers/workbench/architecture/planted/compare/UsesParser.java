package glomers.workbench.architecture.planted.compare;

import picocli.CommandLine;

/** Uses the parser outside of {@code cli}. */
record UsesParser(CommandLine parser) {}
