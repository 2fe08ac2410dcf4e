package glomers.workbench.threads.races;

/**
 * What an operation on a collection accesses: the collection as a whole, all its values, or the
 * positions of a list's elements. A single map value or array element is identified by its key or
 * index instead.
 */
enum CollectionPart {
  WHOLE,
  ALL_VALUES,
  POSITIONS
}
