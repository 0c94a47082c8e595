package io.millrace.security.login;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.math.BigInteger;
import java.util.Arrays;
import java.util.random.RandomGenerator;

/**
 * The observable format of a salt. Clients and tools generate salts differently, so a salt in another format would
 * stand out. Immutable.
 *
 * @param length in bytes; 0 for {@link Alphabet#KAFKA}, whose length varies
 */
public record SaltFormat(Alphabet alphabet, int length) {
    /** The format used by Kafka's clients and tools, and by Millrace's. */
    public static final SaltFormat DEFAULT = new SaltFormat(Alphabet.KAFKA, 0);

    private static final int KAFKA_BITS = 130;
    private static final int KAFKA_RADIX = 36;
    private static final int MIN_KAFKA_LENGTH = 20;

    /** The alphabet of a salt. A salt belongs to the first alphabet that contains all its bytes. */
    enum Alphabet {
        HEX("0123456789abcdef"),
        /** A 130-bit number written in digits and lowercase letters. */
        KAFKA(""),
        SMALL("0123456789abcdefghijklmnopqrstuvwxyz"),
        WORD("0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"),
        BASE_64("0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ+/-_="),
        BYTES("");

        private final String letters;

        Alphabet(String letters) {
            this.letters = letters;
        }

        private boolean hasAll(String salt) {
            return switch (this) {
                case KAFKA ->
                    salt.length() >= MIN_KAFKA_LENGTH
                            && SMALL.hasAll(salt)
                            && salt.charAt(0) != '0'
                            && new BigInteger(salt, KAFKA_RADIX).bitLength() <= KAFKA_BITS;
                case BYTES -> true;
                default -> salt.chars().allMatch(letter -> letters.indexOf(letter) >= 0);
            };
        }
    }

    static SaltFormat of(byte[] salt) {
        String text = new String(salt, ISO_8859_1);
        Alphabet alphabet = Arrays.stream(Alphabet.values())
                .filter(one -> one.hasAll(text))
                .findFirst()
                .orElseThrow();
        return new SaltFormat(alphabet, alphabet == Alphabet.KAFKA ? 0 : salt.length);
    }

    /** Generates a salt in this format. */
    public byte[] generate(RandomGenerator random) {
        return switch (alphabet) {
            case KAFKA -> {
                byte[] number = new byte[KAFKA_BITS / 8 + 1];
                random.nextBytes(number);
                yield new BigInteger(1, number)
                        .shiftRight(number.length * 8 - KAFKA_BITS)
                        .toString(KAFKA_RADIX)
                        .getBytes(ISO_8859_1);
            }
            case BYTES -> {
                byte[] salt = new byte[length];
                random.nextBytes(salt);
                yield salt;
            }
            default -> {
                byte[] salt = new byte[length];
                for (int place = 0; place < length; place++) {
                    salt[place] = (byte) alphabet.letters.charAt(random.nextInt(alphabet.letters.length()));
                }
                yield salt;
            }
        };
    }
}
