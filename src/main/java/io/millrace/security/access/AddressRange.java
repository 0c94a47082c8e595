package io.millrace.security.access;

import io.millrace.common.IpAddress;
import java.net.InetAddress;
import java.util.Optional;
import java.util.regex.Pattern;

/** Matches IP addresses against CIDR ranges such as {@code 10.0.0.0/8}. Never performs a DNS lookup. */
public final class AddressRange {
    private static final Pattern LENGTH = Pattern.compile("[0-9]{1,3}");

    private AddressRange() {}

    /** Returns whether the string is a valid CIDR range. */
    public static boolean isValid(String range) {
        int slash = range.indexOf('/');
        return slash > 0
                && LENGTH.matcher(range.substring(slash + 1)).matches()
                && bytes(range.substring(0, slash))
                        .filter(start -> length(range, slash) <= start.length * Byte.SIZE)
                        .isPresent();
    }

    /** Returns whether the range contains the address. An invalid range contains nothing. */
    static boolean contains(String range, String address) {
        if (!isValid(range)) {
            return false;
        }
        int slash = range.indexOf('/');
        byte[] start = bytes(range.substring(0, slash)).orElseThrow();
        return bytes(address)
                .filter(it -> it.length == start.length && prefixMatches(start, it, length(range, slash)))
                .isPresent();
    }

    private static int length(String range, int slash) {
        return Integer.parseInt(range.substring(slash + 1));
    }

    private static boolean prefixMatches(byte[] one, byte[] other, int bits) {
        for (int bit = 0; bit < bits; bit++) {
            int shift = Byte.SIZE - 1 - bit % Byte.SIZE;
            if (((one[bit / Byte.SIZE] ^ other[bit / Byte.SIZE]) >> shift & 1) != 0) {
                return false;
            }
        }
        return true;
    }

    private static Optional<byte[]> bytes(String address) {
        return IpAddress.of(address).map(InetAddress::getAddress);
    }
}
