/**
 * Makes a learner's project from templates, with its own copy of the library, and updates it. Start
 * at {@link glomers.workbench.project.NewProject}.
 */
package glomers.workbench.project;
