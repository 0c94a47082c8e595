package io.millrace.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DisplayFormatTest {
    @Test
    void cutsLongListsOfNames() {
        List<String> many =
                IntStream.range(0, 106).mapToObj(partition -> "t-" + partition).toList();

        assertThat(DisplayFormat.names(List.of("t-0", "t-1"))).isEqualTo("t-0, t-1");
        assertThat(DisplayFormat.names(many)).startsWith("t-0, t-1, ").endsWith("t-19 and 86 more");
    }

    @Test
    void printsSizesInTheUnitsThatOptionsAccept() {
        assertThat(DisplayFormat.bytes(20 << 20)).isEqualTo("20.0 MB");
        assertThat(DisplayFormat.decimalBytes(20 << 20)).isEqualTo("21.0 MB");
    }
}
