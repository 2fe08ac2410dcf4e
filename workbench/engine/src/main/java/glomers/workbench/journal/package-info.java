/**
 * Writes and reads the journal, which records when each message was sent and when it was delivered
 * or lost.
 */
package glomers.workbench.journal;
