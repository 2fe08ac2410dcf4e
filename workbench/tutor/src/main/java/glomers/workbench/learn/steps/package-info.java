/**
 * Defines the steps of {@code learn}, tests a program against each, and explains its failures.
 *
 * <p>A <em>ladder</em> ({@link Ladder}) is the ordered list of steps that lead to a challenge. A
 * <em>climb</em> is one pass over a ladder, from the first step until one does not pass or all have
 * passed. {@code Climb}, in the parent package, performs it on a {@link Subject}, the learner's
 * program.
 *
 * <p>Each {@link Step} has a {@link Guide} with its task and hints, and a {@link Check}. A check
 * either simulates the program or, if the nodes are processes, lists the {@link RealRun}s to
 * perform in real time. {@link StepJudge} decides which of a run's findings fails the step, and
 * {@link Counterexamples} turns the failed run into a {@link StepFailure}, shrinking it if it was
 * simulated.
 *
 * <p>Start reading at {@code GlomersSteps}, which lists the steps for 3a to 3e, and continue with
 * {@link ScenarioCheck}, the most common check.
 */
package glomers.workbench.learn.steps;
