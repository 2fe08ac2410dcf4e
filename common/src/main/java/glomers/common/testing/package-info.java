/**
 * For unit tests of a node program, in memory. With {@code TestNode}, a test sends one message
 * after another, and advances the clock. With {@code ConcurrentTestNode}, it sends messages from
 * many threads at once. {@code NodeAssertions} checks what a node sends, and {@code LockCheck}
 * finds a missing lock without threads.
 */
package glomers.common.testing;
