/**
 * The services that run beside every test, as in Maelstrom: three key-value stores and a source of
 * timestamps. Nodes reach them by name, and can keep values there.
 */
package glomers.workbench.service;
