package glomers.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each property holds for random inputs. {@code .ci/fuzz} looks for others that break them. */
@Tag("environment")
class PropertiesTest {
  private static final int INPUTS = Math.min(200, Integer.getInteger("seeds", 1000) / 2);

  @ParameterizedTest
  @EnumSource
  void holds(Target target) throws Exception {
    Property property = target.property();
    int accepted = 0;
    for (int seed = 0; seed < INPUTS; seed++) {
      try {
        accepted += property.check(Decisions.random(seed)) ? 1 : 0;
      } catch (AssertionError e) {
        throw new AssertionError(target + " fails with seed " + seed + ": " + e.getMessage(), e);
      }
    }
    assertThat(accepted).as("accepted inputs").isBetween(INPUTS / 20, INPUTS * 19 / 20);
  }
}
