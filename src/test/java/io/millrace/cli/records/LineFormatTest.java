package io.millrace.cli.records;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.cli.terminal.CommandFailure;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LineFormatTest {
    @Test
    void takesTheWholeLineAsValueWithoutASeparator() {
        LineFormat format = new LineFormat(Optional.empty(), Optional.empty(), Optional.of("k"));

        LineFormat.KeyValue parsed = format.parse(bytes("a:b"), InputPlace.line(3));

        assertThat(parsed.key()).isEqualTo(bytes("k"));
        assertThat(parsed.value()).isEqualTo(bytes("a:b"));
    }

    @Test
    void splitsAtTheFirstSeparator() {
        LineFormat format = new LineFormat(Optional.of("->"), Optional.empty(), Optional.empty());

        LineFormat.KeyValue parsed = format.parse(bytes("k->v->w"), InputPlace.line(3));

        assertThat(parsed.key()).isEqualTo(bytes("k"));
        assertThat(parsed.value()).isEqualTo(bytes("v->w"));
    }

    @Test
    void turnsTheMarkerIntoNullButAnEmptyTextIntoNoBytes() {
        LineFormat format = new LineFormat(Optional.of(":"), Optional.of("NULL"), Optional.empty());

        LineFormat.KeyValue tombstone = format.parse(bytes("k:NULL"), InputPlace.line(3));
        LineFormat.KeyValue empty = format.parse(bytes("k:"), InputPlace.line(3));

        assertThat(tombstone.value()).isNull();
        assertThat(empty.value()).isEmpty();
    }

    @Test
    void refusesALineWithoutTheSeparator() {
        LineFormat format = new LineFormat(Optional.of(":"), Optional.empty(), Optional.empty());

        assertThatThrownBy(() -> format.parse(bytes("no key here"), InputPlace.line(3)))
                .isInstanceOf(CommandFailure.class)
                .hasMessageContaining("no key here");
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
