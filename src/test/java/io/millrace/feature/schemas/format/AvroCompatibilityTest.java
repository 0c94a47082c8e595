package io.millrace.feature.schemas.format;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.feature.schemas.type.Compatibility;
import io.millrace.feature.schemas.type.CompatibilityLevel;
import io.millrace.feature.schemas.type.EarlierVersion;
import io.millrace.feature.schemas.type.ParsedSchema;
import io.millrace.feature.schemas.type.ReferenceLookup;
import io.millrace.feature.schemas.type.SchemaText;
import io.millrace.feature.schemas.type.SchemaType;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AvroCompatibilityTest {
    private static final ParsedSchema ONE = record("{\"name\":\"f1\",\"type\":\"string\"}");
    private static final ParsedSchema WITH_DEFAULT =
            record("{\"name\":\"f1\",\"type\":\"string\"},{\"name\":\"f2\",\"type\":\"string\",\"default\":\"x\"}");
    private static final ParsedSchema WITHOUT_DEFAULT =
            record("{\"name\":\"f1\",\"type\":\"string\"},{\"name\":\"f2\",\"type\":\"string\"}");

    /** Confluent's documentation goes through these steps: v1 has f1, v2 adds f2 with a default, v3 takes the default away. */
    @ParameterizedTest
    @CsvSource({
        "NONE,                true,  true,  true",
        "BACKWARD,            true,  true,  false",
        "BACKWARD_TRANSITIVE, true,  false, false",
        "FORWARD,             true,  true,  true",
        "FORWARD_TRANSITIVE,  true,  true,  true",
        "FULL,                true,  true,  false",
        "FULL_TRANSITIVE,     true,  false, false"
    })
    void levelsDecideWhichVersionsCount(
            CompatibilityLevel level, boolean addsWithDefault, boolean removesDefault, boolean addsWithoutDefault) {
        List<EarlierVersion> first = List.of(new EarlierVersion(1, ONE));
        List<EarlierVersion> both = List.of(new EarlierVersion(1, ONE), new EarlierVersion(2, WITH_DEFAULT));

        assertThat(Compatibility.problems(level, WITH_DEFAULT, first).isEmpty()).isEqualTo(addsWithDefault);
        assertThat(Compatibility.problems(level, WITHOUT_DEFAULT, both).isEmpty())
                .isEqualTo(removesDefault);
        assertThat(Compatibility.problems(level, WITHOUT_DEFAULT, first).isEmpty())
                .isEqualTo(addsWithoutDefault);
    }

    @Test
    void problemsNameVersionPathAndReason() {
        List<String> problems = Compatibility.problems(
                CompatibilityLevel.BACKWARD, WITHOUT_DEFAULT, List.of(new EarlierVersion(4, ONE)));

        assertThat(problems)
                .containsExactly(
                        "The new schema cannot read data written with version 4: at /fields/1: field f2 of Rec is"
                                + " missing from the writer schema and has no default value.");
    }

    @Test
    void unionsThatMultiplyAreRefusedQuickly() {
        StringBuilder union = new StringBuilder("[\"null\"");
        for (int index = 0; index < 2_000; index++) {
            union.append(",{\"type\":\"record\",\"name\":\"R")
                    .append(index)
                    .append("\",\"fields\":[{\"name\":\"f\",\"type\":\"int\"}]}");
        }
        ParsedSchema large = avro(union + "]");

        List<String> problems =
                Compatibility.problems(CompatibilityLevel.BACKWARD, large, List.of(new EarlierVersion(1, large)));

        assertThat(problems).singleElement().asString().contains("too large to compare");
    }

    private static ParsedSchema record(String fields) {
        return avro("{\"type\":\"record\",\"name\":\"Rec\",\"fields\":[" + fields + "]}");
    }

    private static ParsedSchema avro(String text) {
        return SchemaFormats.parse(new SchemaText(SchemaType.AVRO, text), ReferenceLookup.NONE)
                .orElseThrow();
    }
}
