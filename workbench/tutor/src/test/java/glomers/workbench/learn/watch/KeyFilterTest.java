package glomers.workbench.learn.watch;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeyFilterTest {
  /**
   * Bursts are 0.6 s apart, and a comma separates them. {@code $} is Enter, {@code ^} is Escape,
   * and {@code !} is the first text.
   */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          h,p,d,y,n,s,r,Q             | hpdynsrq
          d$,$,y$                     | dy
          ./glomers manual part-3a$,q | !q
          nano Node.java              | !
          dy                          | !
          n$n$                        | !
          d,^[D,y                     | d!
          ^[D,,h                      | !h
          m,v,n, ,-,q,$,h             | !h
          m,v,,n                      | !n
          ls$mv,n$,h                  | !h
          x$,h,x$                     | !h?
          """)
  void only_keys_count_as_keys(String input, String expected) {
    KeyFilter filter = new KeyFilter();
    StringBuilder keys = new StringBuilder();
    long nanos = 0;
    for (String burst : input.replace('$', '\n').replace('^', '\033').split(",", -1)) {
      nanos += 600_000_000;
      if (!burst.isEmpty()) {
        filter.keyOf(burst, nanos).ifPresent(keys::append);
      }
    }
    assertThat(keys.toString().replace(KeyFilter.FIRST_TEXT, '!')).isEqualTo(expected);
  }
}
