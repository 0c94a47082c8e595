package io.millrace.filter;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Generates JSON with few distinct field names, and damages some of it. */
public record RandomPayloads(Random random) {
    public static final List<String> NAMES = List.of("a", "b", "city", "citi", "old", "added");

    private static final List<String> SCALARS = List.of(
            "1",
            "-0",
            "2",
            "1.0",
            "1.50",
            "1e400",
            "4.9e-324",
            "9007199254740993",
            "18446744073709551616",
            "true",
            "null",
            "\"x\"",
            "\"1\"",
            "\"\\u0078\"",
            "\"Å€😀\"",
            "\"\\ud800\"",
            "\"a\\\"}\\\\\"",
            "\"some longer text in a string\"");

    private static final List<String> DAMAGE = List.of(
            "}",
            "]",
            "{}",
            ",",
            "\"",
            "\\",
            "\\x",
            ":",
            " ",
            "\n",
            "\t",
            "\f",
            "\0",
            "\u001b",
            "\u001b[",
            "\u007f",
            "\uFEFF",
            "0",
            "-",
            "+",
            ".",
            "e",
            "NaN",
            "//",
            "9".repeat(1001),
            "[".repeat(1001));

    public <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** Returns a heap or direct buffer that has other bytes before and after the payload. */
    public ByteBuffer next() {
        String text = random.nextInt(10) == 0 ? value(2) : object(3);
        if (random.nextInt(4) == 0) {
            int at = oneOf(List.of(0, text.length(), random.nextInt(text.length())));
            int resume = Math.min(text.length(), at + random.nextInt(2));
            text = text.substring(0, at) + (random.nextInt(8) == 0 ? "" : oneOf(DAMAGE) + text.substring(resume));
        }
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        if (bytes.length > 0 && random.nextInt(15) == 0) {
            bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
        }
        int capacity = bytes.length + 3;
        ByteBuffer buffer =
                random.nextInt(8) == 0 ? ByteBuffer.allocateDirect(capacity) : ByteBuffer.allocate(capacity);
        buffer.put((byte) 0).put((byte) '[').put(bytes).put((byte) '[');
        return buffer.slice(1, capacity - 1).position(1).limit(1 + bytes.length);
    }

    private String value(int depth) {
        return switch (depth == 0 ? 0 : random.nextInt(5)) {
            case 3 -> object(depth - 1);
            case 4 -> "[" + several(3, () -> value(depth - 1)) + "]";
            default -> oneOf(SCALARS);
        };
    }

    private String object(int depth) {
        return "{"
                + several(7, () -> "\"" + (random.nextInt(20) == 0 ? "\\u0061" : oneOf(NAMES)) + "\":" + value(depth))
                + "}";
    }

    private String several(int bound, Supplier<String> element) {
        return Stream.generate(element)
                .limit(random.nextInt(bound))
                .collect(Collectors.joining(oneOf(List.of(",", ", ", "\r\n,\t"))));
    }
}
