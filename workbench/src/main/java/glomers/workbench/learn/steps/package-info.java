/** The steps: what each asks for, the runs that test it, and why a program fails it. */
package glomers.workbench.learn.steps;
