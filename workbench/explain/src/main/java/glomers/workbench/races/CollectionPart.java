package glomers.workbench.races;

/**
 * What an operation on a collection accesses: the collection as a whole, or all its values. A
 * single map value or array element is identified by its key or index instead.
 */
enum CollectionPart {
  WHOLE,
  ALL_VALUES
}
