package io.millrace.testkit;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/** Record bytes that are JSON, almost JSON, or JSON in another encoding. Stateless. */
public final class HostilePayloads {
    private static final List<String> TEXTS = List.of(
            "1",
            "-0.5e999999999999",
            "null",
            " true\r\n",
            "\"é\\n😀\"",
            "{\"offset\":\"x\",\n\n\"partition\":[]}",
            "{\"\\ud800\":\"\\udc00\"}",
            "\"" + "😀".repeat(5_000) + "\"",
            "[".repeat(1_000) + "]".repeat(1_000),
            "[".repeat(1_001) + "]".repeat(1_001),
            "9".repeat(1_001),
            "",
            "1 2",
            "1,\"offset\":7",
            "NaN",
            "01",
            "\"a\tb\"",
            "[1,]");
    private static final List<String> CHARSETS =
            List.of("UTF-16", "UTF-16LE", "UTF-16BE", "UTF-32BE", "UTF-32LE", "ISO-8859-1");

    private HostilePayloads() {}

    /** Returns every text in UTF-8, the regression cases, and then this many random payloads. */
    public static List<byte[]> of(Random random, int count) {
        List<byte[]> all = new ArrayList<>();
        TEXTS.forEach(text -> all.add(text.getBytes(StandardCharsets.UTF_8)));
        Stream.of("00000031", "efbbbf7b7d", "efbbbf", "efbbbfefbbbf31", "feff0031", "3100", "22c0a222", "22eda08022")
                .map(HexFormat.of()::parseHex)
                .forEach(all::add);
        Stream.generate(() -> next(random)).limit(count).forEach(all::add);
        return all;
    }

    private static byte[] next(Random random) {
        String text = (random.nextInt(5) == 0 ? "\uFEFF" : "") + TEXTS.get(random.nextInt(TEXTS.size()));
        byte[] bytes = text.getBytes(
                Charset.forName(random.nextInt(3) == 0 ? CHARSETS.get(random.nextInt(CHARSETS.size())) : "UTF-8"));
        if (random.nextInt(4) == 0) {
            bytes = Arrays.copyOf(bytes, random.nextInt(bytes.length + 3));
        }
        while (bytes.length > 0 && random.nextInt(3) == 0) {
            bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
        }
        return bytes;
    }
}
