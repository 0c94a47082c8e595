package io.millrace.filter;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.filter.RecordFilter.Verdict;
import io.millrace.testkit.Seeds;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Compares the scans that read eight bytes at a time with regular expressions. */
class PayloadScanPropertyTest {
    private static final Pattern CONTROL = Pattern.compile("[\\x00-\\x1f&&[^\\t\\n\\r\\f\\e]]|\\e(?!\\[)");

    @Test
    void textIsUtf8WithoutControlCharacters() {
        RandomPayloads random = new RandomPayloads(Seeds.random("text detection", 0));
        for (int round = 0; round < 20_000; round++) {
            ByteBuffer payload = random.next();
            byte[] bytes = Payloads.bytes(payload);
            String text = new String(bytes, StandardCharsets.UTF_8);

            boolean isText = PayloadFormat.isText(payload);

            boolean isUtf8 = Arrays.equals(text.getBytes(StandardCharsets.UTF_8), bytes);
            assertThat(isText)
                    .as(text)
                    .isEqualTo(isUtf8 && !CONTROL.matcher(text).find());
        }
    }

    @Test
    void textFilterFindsTextInAnyCase() {
        RandomPayloads random = new RandomPayloads(Seeds.random("text search", 0));
        for (int round = 0; round < 20_000; round++) {
            ByteBuffer payload = random.next();
            String text = new String(Payloads.bytes(payload), StandardCharsets.UTF_8);
            int start = random.random().nextInt(text.length() + 1);
            StringBuilder wanted = new StringBuilder();
            text.substring(start)
                    .codePoints()
                    .limit(random.random().nextInt(20))
                    .map(each -> random.random().nextInt(6) > 0
                            ? each
                            : each < 0x80 ? each ^ 0x20 : Character.toUpperCase(each))
                    .takeWhile(each -> each != 0xfffd && Character.getType(each) != Character.SURROGATE)
                    .forEach(wanted::appendCodePoint);

            Verdict verdict = new TextFilter(TextFilter.Part.VALUE, wanted.toString())
                    .test(new FakeCandidate(0, 0, 0, null, payload, List.of()));

            boolean found = Pattern.compile(
                            wanted.toString(), Pattern.LITERAL | Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE)
                    .matcher(text)
                    .find();
            assertThat(verdict).as("%s in %s", wanted, text).isEqualTo(found ? Verdict.ACCEPTED : Verdict.REJECTED);
        }
    }
}
