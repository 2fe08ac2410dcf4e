package glomers.workbench.journal;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PackedNumbersTest {
  private static final long[] EXTREMES = {Long.MIN_VALUE, Long.MAX_VALUE, 0, -1, 63, 64, -64, -65};

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 17, 100_000})
  void numbers_of_every_size_are_read_as_they_were_written(int bufferBytes, @TempDir Path directory)
      throws Exception {
    Random random = new Random(1);
    long[] mixed = random.longs(500).map(number -> number >> random.nextInt(64)).toArray();
    PackedNumbers packed = new PackedNumbers(bufferBytes, directory);
    packed.write(EXTREMES);
    packed.writeList(EXTREMES);
    packed.writeList(new long[0]);
    packed.writeList(mixed);
    packed.flush();

    for (int pass = 0; pass < 2; pass++) {
      packed.rewind();
      for (long extreme : EXTREMES) {
        assertThat(packed.read()).isEqualTo(extreme);
      }
      assertThat(packed.readList()).isEqualTo(EXTREMES);
      assertThat(packed.readList()).isEmpty();
      assertThat(packed.readList()).isEqualTo(mixed);
    }
    assertThat(directory).isEmptyDirectory();
  }
}
