/**
 * The command {@code play}: the puzzles, the programs that can be played against, and the two ways
 * to show a game, as a page and as text. The rules are in {@link glomers.workbench.game}.
 *
 * <p>The page's address holds the moves, and the server keeps no game. For each move, the page's
 * script asks {@code PlayServer} for the position after all moves so far.
 */
package glomers.workbench.play;
