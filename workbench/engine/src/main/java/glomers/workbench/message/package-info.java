/**
 * Represents the messages of arbitrary programs: the envelope, the body as raw bytes, and the
 * integers in the body.
 */
package glomers.workbench.message;
