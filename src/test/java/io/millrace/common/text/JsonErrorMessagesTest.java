package io.millrace.common.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class JsonErrorMessagesTest {
    @Test
    void leaveOutWhatOnlyAProgrammerCouldSet() {
        assertThat(JsonErrorMessages.simplify(
                        "Non-standard token 'NaN': enable `JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS` to allow"))
                .isEqualTo("Non-standard token 'NaN'");
        assertThat(JsonErrorMessages.simplify(
                        "Unexpected end-of-input within/between Object entries (start marker at [Source: x])"))
                .isEqualTo("Unexpected end within/between Object entries");
    }
}
