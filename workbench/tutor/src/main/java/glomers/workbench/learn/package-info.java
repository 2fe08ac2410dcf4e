/** Takes a learner's program, and tries the steps to a challenge on it until one fails. */
package glomers.workbench.learn;
