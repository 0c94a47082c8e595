package io.millrace.feature.tiering.s3;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Versions up to 0.4 wrote the numbers in object names with the digits of the default locale, such as Persian ones. This class
 * translates between those keys and the ASCII keys that all callers use. It learns from listings which digits a bucket has.
 * Thread-safe because its set is concurrent.
 */
final class LocalizedKeys {
    private static final Pattern NUMBERED =
            Pattern.compile("(?<=/)(\\p{Nd}{10}-)?\\p{Nd}{19}(?=-[0-9a-f]{16}\\.[a-z]+$)");

    /** The zero of each other set of digits. Unicode has fewer than a hundred. */
    private final Set<Character> zeros = ConcurrentHashMap.newKeySet();

    /** Whether an earlier version may have written this key with other digits. */
    static boolean isNumbered(String key) {
        return NUMBERED.matcher(key).find();
    }

    /** Returns the ASCII form of a listed key, and remembers its digits. */
    String normalize(String key) {
        Matcher numbers = NUMBERED.matcher(key);
        if (!numbers.find()) {
            return key;
        }
        char first = key.charAt(numbers.start());
        if (first <= '9' || Character.isSurrogate(first)) {
            return key;
        }
        char zero = (char) (first - Character.digit(first, 10));
        zeros.add(zero);
        return translate(key, zero, '0');
    }

    /** Returns the other keys that the object may have. There are none unless a listing has shown other digits. */
    List<String> variants(String key) {
        return zeros.stream()
                .map(zero -> translate(key, '0', zero))
                .filter(variant -> !variant.equals(key))
                .toList();
    }

    private static String translate(String key, char fromZero, char toZero) {
        return NUMBERED.matcher(key).replaceFirst(numbers -> {
            char[] digits = numbers.group().toCharArray();
            for (int index = 0; index < digits.length; index++) {
                int value = digits[index] - fromZero;
                if (value >= 0 && value <= 9) {
                    digits[index] = (char) (toZero + value);
                }
            }
            return new String(digits);
        });
    }
}
