package glomers.workbench.concurrent;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/**
 * Marks the replacement of a static method, and names that method's class. The replacement of an
 * instance method takes the receiver as its first parameter instead.
 */
@Retention(RetentionPolicy.RUNTIME)
@interface Static {
  Class<?>[] value();
}
