/**
 * The work of {@code glomers simulate}. Start with {@link glomers.workbench.simulate.SingleRun},
 * which runs one seed. {@link glomers.workbench.simulate.SeedSweep} runs many seeds, {@link
 * glomers.workbench.simulate.ExhaustiveRun} plays all short games, and {@link
 * glomers.workbench.simulate.ThreadReport} finds races.
 */
package glomers.workbench.simulate;
