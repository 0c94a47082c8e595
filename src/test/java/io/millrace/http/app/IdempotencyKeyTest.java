package io.millrace.http.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.http.RequestRejectedException;
import java.util.List;
import org.junit.jupiter.api.Test;

class IdempotencyKeyTest {
    @Test
    void rejectsAnEmptyKeyInQuotes() {
        assertThatThrownBy(() -> IdempotencyKey.parse("\"\"")).hasMessageContaining("1 to 255");
    }

    @Test
    void aRetryFindsTheFirstAttemptInEitherSpelling() {
        List<String> headers = List.of("a\"b\\c", "\"a\\\"b\\\\c\"");
        for (String first : headers) {
            for (String retry : headers) {
                assertThat(IdempotencyKey.parse(retry).spellings())
                        .contains(IdempotencyKey.parse(first).bare());
            }
        }
    }

    @Test
    void aQuotedKeyIsAlsoFoundAsVersion04StoredIt() {
        assertThat(IdempotencyKey.parse("\"k\"").spellings()).startsWith("\"k\"");
    }

    @Test
    void otherQuotesArePartOfTheKey() {
        for (String header : List.of("\"", "\"k", "\"a\"b\"", "\"a\\b\"")) {
            assertThat(IdempotencyKey.parse(header).bare()).isEqualTo(header);
        }
    }

    @Test
    void theLengthLimitExcludesTheQuotes() {
        assertThat(IdempotencyKey.parse('"' + "k".repeat(255) + '"').bare()).hasSize(255);
        assertThatThrownBy(() -> IdempotencyKey.parse('"' + "k".repeat(256) + '"'))
                .isInstanceOf(RequestRejectedException.class);
    }
}
