package io.millrace.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.vertx.core.buffer.Buffer;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JsonSyntaxErrorTest {
    private static String complaint(String json) {
        Buffer body = Buffer.buffer(json.getBytes(StandardCharsets.ISO_8859_1));
        return String.valueOf(catchThrowable(() -> RequestBodies.parse(body)).getMessage());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"a\":1,}",
                "{'a':1}",
                "{a:1}",
                "{\"a\":NaN}",
                "{\"a\":+1}",
                "{\"a\":01}",
                "{\"a\":[1}",
                "{\"a\":[1",
                "{\"a\":\"\n\"}",
                "{\"a\":\"\\x\"}",
                "{\"a\":-",
                "{\"a\":\"b",
                "{\"a\":tru}",
                "{\"a\":1}}",
                "{\"a\":\"\u00eb\"}",
                "\u0000",
                "#",
                "[[[["
            })
    void saysWhereItIsAndNothingOfTheParser(String json) {
        assertThat(complaint(json))
                .matches("(?s)The request body is not valid JSON: .*\\(line \\d, column \\d+\\)\\.")
                .doesNotContainPattern("[`_]|Source|Feature|enable|JsonRead|Stream|null\\b(?!')|CTRL");
    }

    @Test
    void saysWhatToWriteInsteadOfALineBreak() {
        assertThat(complaint("{\n\"a\":\"b\nc\"}"))
                .isEqualTo(
                        "The request body is not valid JSON: A string contains an unescaped line break, tab or other control character (code 10)"
                                + "; escape it as \\n, \\t or \\uXXXX (line 2, column 7).");
    }

    @Test
    void tooDeepNestingIsNoSetting() {
        assertThat(complaint("[".repeat(2_000))).contains("depth").doesNotContain("`");
    }
}
