/**
 * For unit tests of a node program. A test sends a {@code TestNode} one message after another, and
 * advances its clock. Many threads can send a {@code ConcurrentTestNode} messages at once. Each has
 * an environment in memory. {@code NodeAssertions} checks what they send, and {@code LockCheck}
 * finds a missing lock without threads.
 */
package glomers.common.testing;
