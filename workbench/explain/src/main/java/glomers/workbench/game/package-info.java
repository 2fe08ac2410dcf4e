/**
 * The rules of the game in which the player is the network. Start reading at {@link
 * glomers.workbench.game.Game}.
 *
 * <p>A game has no state but its list of moves. Each call plays the whole list from the start, on
 * simulated nodes. So undoing a move means leaving it out, and the same moves can be played against
 * another program.
 *
 * <p>{@code Game} applies each move to the {@code Nodes}, the {@code Links} between them and their
 * {@code Clients}. The {@code Timeline} records what happens. After the {@code Ending}, the {@code
 * Judge} decides who has won. A {@link glomers.workbench.game.Cause} explains a win, and a {@link
 * glomers.workbench.game.ShorterWin} leaves moves out of it.
 *
 * <p>An {@link glomers.workbench.game.Exploration} looks for a win: its {@code Search} goes through
 * the games that {@code NextMoves} allows, and plays each as a quick {@code Trial}.
 */
package glomers.workbench.game;
