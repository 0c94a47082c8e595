package io.millrace.filter;

import io.millrace.common.text.ByteScan;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A text to search for, in raw bytes or as a regular expression. Both find the same spellings: any case of each character, by
 * Unicode's simple case folding, and the JSON escapes of a character that is not ASCII. Immutable.
 */
public final class SearchText {
    /** The bit in which the cases of an ASCII letter differ, in each byte. */
    private static final long CASE_BITS = ByteScan.repeated('a' ^ 'A');

    private static final long HIGH_BITS = ByteScan.repeated(0x80);
    private static final int LAST_ASCII = 0x7f;

    /** No character after the first two planes has a case. */
    private static final int CASED_CODE_POINTS = 0x20000;

    private static final int KELVIN_SIGN = 0x212A;
    private static final int LONG_S = 0x17F;

    /** Takes a tenth of a second to build, which a search for ASCII text does not wait for. */
    private static final class AllCases {
        /** By folded character, the other characters that fold to it. */
        static final Map<Integer, List<Integer>> OTHERS = IntStream.range(0, CASED_CODE_POINTS)
                .filter(character -> fold(character) != character)
                .boxed()
                .collect(Collectors.groupingBy(SearchText::fold));
    }

    private final String text;

    /** The spellings of each character, with ASCII letters in lower case. None is the start of another. */
    private final byte[][][] spellings;

    private final boolean[] startsMatch = new boolean[256];

    /** The text in lower case, or null if it is not ASCII. */
    private final byte @Nullable [] ascii;

    /** The spellings of an ASCII text's letters that are not ASCII: the Kelvin sign and the long s. */
    private final byte[][] rareLetters;

    public SearchText(String text) {
        this.text = text;
        this.spellings = text.codePoints()
                .mapToObj(character -> Stream.concat(cases(character).map(Character::toString), escapes(character))
                        .map(SearchText::lowerAscii)
                        .toArray(byte[][]::new))
                .toArray(byte[][][]::new);
        this.ascii = text.chars().allMatch(character -> character <= LAST_ASCII) ? lowerAscii(text) : null;
        this.rareLetters = text.chars()
                .filter(character -> character <= LAST_ASCII)
                .boxed()
                .flatMap(SearchText::cases)
                .filter(character -> character > LAST_ASCII)
                .distinct()
                .map(character -> lowerAscii(Character.toString(character)))
                .toArray(byte[][]::new);
        for (int each = 0; each < startsMatch.length && spellings.length > 0; each++) {
            byte lower = lowerAscii((byte) each);
            startsMatch[each] = Arrays.stream(spellings[0]).anyMatch(spelling -> spelling[0] == lower);
        }
    }

    /** The dotted and the dotless i of Turkish have no simple folding. */
    private static int fold(int character) {
        return character == 'İ' || character == 'ı'
                ? character
                : Character.toLowerCase(Character.toUpperCase(character));
    }

    private static Stream<Integer> cases(int character) {
        int folded = fold(character);
        Stream<Integer> others = folded <= LAST_ASCII
                ? Stream.of(Character.toUpperCase(folded), KELVIN_SIGN, LONG_S)
                        .filter(other -> other != folded && fold(other) == folded)
                : AllCases.OTHERS.getOrDefault(folded, List.of()).stream();
        return Stream.concat(Stream.of(folded), others);
    }

    private static Stream<String> escapes(int character) {
        return character <= LAST_ASCII
                ? Stream.empty()
                : cases(character)
                        .map(each -> Character.toString(each)
                                .chars()
                                .mapToObj(unit -> "\\u" + HexFormat.of().toHexDigits((char) unit))
                                .collect(Collectors.joining()));
    }

    private static byte[] lowerAscii(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        for (int index = 0; index < bytes.length; index++) {
            bytes[index] = lowerAscii(bytes[index]);
        }
        return bytes;
    }

    private static byte lowerAscii(byte each) {
        return each >= 'A' && each <= 'Z' ? (byte) (each + ('a' - 'A')) : each;
    }

    /** Returns an RE2 expression that matches this text. */
    public String pattern() {
        return "(?i)" + text.codePoints().mapToObj(SearchText::pattern).collect(Collectors.joining());
    }

    /** Lists the cases, because RE2/J does not know those of newer scripts. */
    private static String pattern(int character) {
        return character <= LAST_ASCII
                ? quote(Character.toString(character))
                : Stream.concat(
                                cases(character).map(Character::toString),
                                escapes(character).map(SearchText::quote))
                        .collect(Collectors.joining("|", "(", ")"));
    }

    private static String quote(String text) {
        return text.replaceAll("[\\\\^$.*+?()\\[\\]{}|]", "\\\\$0");
    }

    /** Returns whether the buffer has nothing but this text. */
    boolean isAllOf(ByteBuffer buffer) {
        return endOfMatch(buffer, buffer.position()) == buffer.limit();
    }

    boolean isIn(@Nullable ByteBuffer buffer) {
        if (buffer == null) {
            return false;
        }
        if (ascii != null && contains(buffer, ascii)) {
            return true;
        }
        return (ascii == null || hasRareLetter(buffer)) && containsAnySpelling(buffer);
    }

    private boolean hasRareLetter(ByteBuffer buffer) {
        if (rareLetters.length == 0 || isAscii(buffer)) {
            return false;
        }
        for (byte[] letter : rareLetters) {
            if (contains(buffer, letter)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isAscii(ByteBuffer buffer) {
        long bits = 0;
        int at = buffer.position();
        for (int last = buffer.limit() - Long.BYTES; at <= last; at += Long.BYTES) {
            bits |= buffer.getLong(at);
        }
        for (; at < buffer.limit(); at++) {
            bits |= buffer.get(at);
        }
        return (bits & HIGH_BITS) == 0;
    }

    private boolean containsAnySpelling(ByteBuffer buffer) {
        for (int start = buffer.position(); start < buffer.limit(); start++) {
            if (startsMatch[buffer.get(start) & 0xff] && endOfMatch(buffer, start) >= 0) {
                return true;
            }
        }
        return false;
    }

    /** Returns the index after the text, or -1 if the text does not start here. */
    private int endOfMatch(ByteBuffer buffer, int start) {
        int at = start;
        for (int index = 0; index < spellings.length && at >= 0; index++) {
            at = endOfCharacter(buffer, at, spellings[index]);
        }
        return at;
    }

    private static int endOfCharacter(ByteBuffer buffer, int start, byte[][] spellings) {
        for (byte[] spelling : spellings) {
            if (spelling.length <= buffer.limit() - start && matches(buffer, start, spelling)) {
                return start + spelling.length;
            }
        }
        return -1;
    }

    /**
     * Returns whether the buffer contains the bytes. It rules out eight positions at a time by the first, the middle and the last
     * byte.
     */
    private static boolean contains(ByteBuffer buffer, byte[] wanted) {
        if (wanted.length == 0) {
            return true;
        }
        int last = buffer.limit() - wanted.length;
        int middle = wanted.length / 2;
        int end = wanted.length - 1;
        long firstBytes = ByteScan.repeated(wanted[0]);
        long middleBytes = ByteScan.repeated(wanted[middle]);
        long endBytes = ByteScan.repeated(wanted[end]);
        int start = buffer.position();
        for (; start <= last - (Long.BYTES - 1); start += Long.BYTES) {
            long differences = (buffer.getLong(start) ^ firstBytes)
                    | (buffer.getLong(start + middle) ^ middleBytes)
                    | (buffer.getLong(start + end) ^ endBytes);
            if (ByteScan.hasByteBelow(differences & ~CASE_BITS, 1)
                    && startsWithin(buffer, start, start + Long.BYTES - 1, wanted)) {
                return true;
            }
        }
        return startsWithin(buffer, start, last, wanted);
    }

    private static boolean startsWithin(ByteBuffer buffer, int first, int last, byte[] wanted) {
        for (int start = first; start <= last; start++) {
            if (matches(buffer, start, wanted)) {
                return true;
            }
        }
        return false;
    }

    private static boolean matches(ByteBuffer buffer, int start, byte[] wanted) {
        for (int index = 0; index < wanted.length; index++) {
            if (lowerAscii(buffer.get(start + index)) != wanted[index]) {
                return false;
            }
        }
        return true;
    }
}
