package glomers.workbench.message;

import static glomers.common.protocol.ErrorCode.CRASH;
import static glomers.common.protocol.ErrorCode.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.protocol.ErrorCode;
import org.junit.jupiter.api.Test;

class ErrorCodesTest {

  @Test
  void only_a_timeout_and_a_crash_are_indefinite() {
    assertThat(ErrorCode.values())
        .filteredOn(code -> !ErrorCodes.isDefinite(code))
        .containsExactly(TIMEOUT, CRASH);
  }

  @Test
  void a_code_is_found_by_its_number() {
    assertThat(ErrorCode.values())
        .allSatisfy(code -> assertThat(ErrorCodes.of(code.code())).contains(code));
    assertThat(ErrorCodes.of(1000)).isEmpty();
  }
}
