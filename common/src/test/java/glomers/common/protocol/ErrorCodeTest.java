package glomers.common.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import org.junit.jupiter.api.Test;

class ErrorCodeTest {

  @Test
  void the_codes_are_those_of_the_protocol() {
    assertThat(Arrays.stream(ErrorCode.values()).map(ErrorCode::code))
        .containsExactly(0, 1, 10, 11, 12, 13, 14, 20, 21, 22, 30);
  }
}
