package io.millrace.http;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.buffer.Buffer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RequestBodiesTest {
    record Thing(@Nullable String name, int count) {}

    private static Thing read(String body) {
        return RequestBodies.bind(Buffer.buffer(body), Thing.class, false);
    }

    @Test
    void saysWhereABodyIsNoJson() {
        assertThatThrownBy(() -> read("{\"name\":\n\"a\" \"b\"}"))
                .hasMessage(
                        "The request body is not valid JSON: Unexpected character ('\"' (code 34)): was expecting comma to"
                                + " separate Object entries (line 2, column 5).");
        assertThatThrownBy(() -> read("{\"name\":\"a\""))
                .hasMessage("The request body is not valid JSON: Unexpected end: expected close marker for Object"
                        + " (line 1, column 12).");
    }

    @Test
    void namesTheFieldsThatThereAreBesideAnUnknownOne() {
        assertThatThrownBy(() -> read("{\"count\":1,\"cuont\":3}"))
                .hasMessageContainingAll("Unknown field 'cuont'", "count, name.");
    }

    @Test
    void namesWhatIsThereInsteadOfAMissingField() {
        assertThatThrownBy(() -> read("{\"partitions_count\":3}"))
                .hasMessageContainingAll("'count' is missing", "contains 'partitions_count'");
        assertThatThrownBy(() -> read("{}")).hasMessage("The field 'count' is missing from the request body.");
    }
}
