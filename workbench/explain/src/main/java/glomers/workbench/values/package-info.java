/**
 * Why a value was lost or stale: derives an {@linkplain glomers.workbench.values.Explanation
 * explanation} from the {@linkplain glomers.workbench.history history} and the journal of messages.
 */
package glomers.workbench.values;
