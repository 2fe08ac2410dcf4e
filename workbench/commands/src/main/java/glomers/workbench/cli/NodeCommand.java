package glomers.workbench.cli;

import java.util.concurrent.Callable;

/** A command that runs nodes, and passes them the arguments after a lone {@code --}. */
interface NodeCommand extends Callable<Integer> {}
