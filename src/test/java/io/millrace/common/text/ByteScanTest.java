package io.millrace.common.text;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Utf8;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Random;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ByteScanTest {
    private static final List<String> PIECES =
            List.of("a", "plain ASCII words", "12345678", " ", "\"", "\n", "\0", "\u007f", "é", "’", "日本語", "😀");

    @Test
    void agreesWithAScanOfSingleBytes() {
        Random random = new Random(1);
        for (int round = 0; round < 20_000; round++) {
            byte[] bytes = text(random);
            int from = random.nextInt(Math.min(3, bytes.length));
            int to = Math.max(from, bytes.length - random.nextInt(3));
            int bound = List.of(1, 14, 32).get(round % 3);

            List<Object> found = List.of(
                    ByteScan.find(bytes, from, to, '"'),
                    ByteScan.findBelow(bytes, from, to, bound),
                    ByteScan.isUtf8(bytes, from, to));

            assertThat(found)
                    .as("round %s", round)
                    .isEqualTo(List.<Object>of(
                            first(from, to, at -> bytes[at] == '"'),
                            first(from, to, at -> bytes[at] >= 0 && bytes[at] < bound),
                            Utf8.isWellFormed(bytes, from, to - from)));
        }
    }

    @Test
    void skipsTextUpToTheFirstLowCharacterUnlessItIsMalformed() {
        Random random = new Random(2);
        for (int round = 0; round < 50_000; round++) {
            byte[] bytes = text(random);
            int from = random.nextInt(Math.min(3, bytes.length));
            int to = Math.max(from, bytes.length - random.nextInt(3));
            int bound = List.of(0, 1, 14, 32).get(round % 4);
            int low = first(from, to, at -> bytes[at] >= 0 && bytes[at] < bound);

            int end = ByteScan.skipText(bytes, from, to, bound);

            if (Utf8.isWellFormed(bytes, from, low - from)) {
                assertThat(end).as("round %s", round).isEqualTo(low);
            } else {
                assertThat(end).as("round %s", round).isLessThan(low);
                assertThat(bytes[end]).as("round %s", round).isNegative();
            }
        }
    }

    @Test
    void testsOnlyTheRemainingBytesOfAnyBuffer() {
        byte[] bytes = "<<text>>".getBytes(UTF_8);
        ByteBuffer direct = ByteBuffer.allocateDirect(bytes.length).put(bytes).flip();

        for (ByteBuffer whole : List.of(ByteBuffer.wrap(bytes), direct)) {
            ByteBuffer part = whole.slice(1, 6).position(1).limit(5);

            assertThat(ByteScan.matches(
                            part, (array, from, to) -> new String(array, from, to - from, UTF_8).equals("text")))
                    .isTrue();
            assertThat(part.position()).isOne();
        }
    }

    /** Half of the texts have a random byte, which may be malformed. */
    private static byte[] text(Random random) {
        byte[] bytes = random.ints(1 + random.nextInt(12), 0, PIECES.size())
                .mapToObj(PIECES::get)
                .collect(Collectors.joining())
                .getBytes(UTF_8);
        if (random.nextBoolean()) {
            bytes[random.nextInt(bytes.length)] = (byte) random.nextInt(256);
        }
        return bytes;
    }

    private static int first(int from, int to, IntPredicate wanted) {
        return IntStream.range(from, to).filter(wanted).findFirst().orElse(to);
    }
}
