package io.millrace.feature.search.tally;

import java.nio.ByteBuffer;

/**
 * A HyperLogLog that estimates the number of distinct byte strings in 4 KB of memory. The standard error is 1.6%, and
 * negligible for small counts. Confined to one thread at a time.
 */
final class DistinctCount {
    private static final int INDEX_BITS = 12;
    private static final int REGISTERS = 1 << INDEX_BITS;
    private static final double BIAS = 0.7213 / (1 + 1.079 / REGISTERS);
    private static final long FNV_OFFSET = 0xcbf29ce484222325L;
    private static final long FNV_PRIME = 0x100000001b3L;

    private final byte[] registers = new byte[REGISTERS];

    void add(ByteBuffer bytes) {
        long hash = hash(bytes);
        int index = (int) (hash >>> (Long.SIZE - INDEX_BITS));
        int rank = Long.numberOfLeadingZeros(hash << INDEX_BITS | 1L << (INDEX_BITS - 1)) + 1;
        registers[index] = (byte) Math.max(registers[index], rank);
    }

    private static long hash(ByteBuffer bytes) {
        long hash = FNV_OFFSET;
        for (int index = bytes.position(); index < bytes.limit(); index++) {
            hash = (hash ^ (bytes.get(index) & 0xff)) * FNV_PRIME;
        }
        // FNV mixes its upper bits poorly, and those select the register.
        hash = (hash ^ hash >>> 33) * 0xff51afd7ed558ccdL;
        hash = (hash ^ hash >>> 33) * 0xc4ceb9fe1a85ec53L;
        return hash ^ hash >>> 33;
    }

    long estimate() {
        double sum = 0;
        int empty = 0;
        for (byte register : registers) {
            sum += 1.0 / (1L << register);
            empty += register == 0 ? 1 : 0;
        }
        double estimate = BIAS * REGISTERS * REGISTERS / sum;
        // For small counts, linear counting of the empty registers is more accurate.
        return Math.round(
                estimate <= 2.5 * REGISTERS && empty > 0 ? REGISTERS * Math.log((double) REGISTERS / empty) : estimate);
    }
}
