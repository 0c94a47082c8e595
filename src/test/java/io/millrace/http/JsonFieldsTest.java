package io.millrace.http;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.buffer.Buffer;
import org.junit.jupiter.api.Test;

class JsonFieldsTest {
    private static JsonFields read(String body) {
        return JsonFields.read(Buffer.buffer(body));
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
        JsonFields fields = read("{\"name\":\"a\",\"cuont\":3}");
        fields.text("name");
        fields.number("count", 0, 9);

        assertThatThrownBy(fields::rejectUnknownFields)
                .hasMessageContainingAll("Unknown field 'cuont'", "count, name.");
    }

    @Test
    void namesWhatIsThereInsteadOfAMissingField() {
        JsonFields misspelt = read("{\"partitions_count\":3}");

        assertThatThrownBy(() -> misspelt.requiredNumber("count", 0, 9))
                .hasMessageContainingAll("'count' is missing", "contains 'partitions_count'");
        assertThatThrownBy(() -> read("{}").requiredText("topic"))
                .hasMessage("The field 'topic' is missing from the request body.");
    }
}
