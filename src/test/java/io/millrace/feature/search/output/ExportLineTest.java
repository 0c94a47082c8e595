package io.millrace.feature.search.output;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.filter.FakeCandidate;
import io.millrace.filter.PayloadFormat;
import io.millrace.filter.RandomPayloads;
import io.millrace.http.cluster.TransactionState;
import io.millrace.log.record.RecordBatch;
import io.millrace.testkit.Seeds;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class ExportLineTest {
    private static String line(ExportLine writer, FakeCandidate record) {
        return new String(writer.write(new RecordBatch(), record, TransactionState.UNKNOWN), StandardCharsets.UTF_8);
    }

    @Test
    void embedsJsonWithItsNumbersAndQuotesTextThatOnlyStartsLikeJson() {
        FakeCandidate record = FakeCandidate.of("{ \"n\": [1.50,\n-0, 1e400] }", "[1] [2]");

        assertThat(line(new ExportLine(), record))
                .isEqualTo(
                        "{\"partition\":3,\"offset\":7,\"timestamp\":1700000000000,\"key\":{ \"n\": [1.50, -0, 1e400] },"
                                + "\"key_format\":\"json\",\"value\":\"[1] [2]\",\"value_format\":\"text\",\"headers\":[]}");
    }

    @Test
    void keepsTheStringsOfJsonAndReplacesItsLineBreaks() {
        String strings = "\"a \\\" \\\\\",\" \\u00fc \u00e9\",\"\\\\\\\" \",\"\"";

        assertThat(line(new ExportLine(), FakeCandidate.of("k", "\uFEFF [\t" + strings.replace(",", ",\r\n") + "]")))
                .contains("\"value\":[ " + strings.replace(",", ",  ") + "],");
    }

    @Test
    void embedsJsonThatIsNestedAsDeeplyAsTheParserAllows() {
        String deep = "[".repeat(1000) + "]".repeat(1000);

        assertThat(line(new ExportLine(), FakeCandidate.of("k", deep))).contains("\"value\":" + deep + ",");
    }

    @Test
    void writesTheSameLineWhateverWasWrittenBefore() {
        RandomPayloads random = new RandomPayloads(Seeds.random("export lines", 0));
        ExportLine reused = new ExportLine();
        for (int offset = 0; offset < 5_000; offset++) {
            FakeCandidate record = new FakeCandidate(0, offset, 0, random.next(), random.next(), List.of());

            assertThat(line(new ExportLine(), record))
                    .isEqualTo(line(reused, record))
                    .contains("\"value_format\":\""
                            + PayloadFormat.of(record.value()).lowerName());
        }
    }
}
