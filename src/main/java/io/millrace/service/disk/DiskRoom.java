package io.millrace.service.disk;

import io.millrace.common.text.Amounts;

/**
 * What is left of a disk on which little is left. Immutable.
 *
 * @param place for people, such as {@code /data of node 2}
 * @param minFreeBytes what is to be kept free there
 */
public record DiskRoom(String place, long usableBytes, long minFreeBytes) {
    /** How many times of what is kept free must be left for nobody to be slowed down. */
    private static final int AMPLE = 2;

    private static final long LONGEST_PAUSE_MS = 1_000;

    /** Whether producers feel anything of it. */
    static boolean isLittle(long usableBytes, long minFreeBytes) {
        return minFreeBytes > 0 && usableBytes / AMPLE < minFreeBytes;
    }

    /** Whether producers are refused, and not only slowed down. */
    public boolean refuses() {
        return usableBytes < minFreeBytes;
    }

    /** How long a producer is to be quiet after a request: hardly at all where that begins, a second where it will be refused. */
    public long pauseMs() {
        double used = (AMPLE * (double) minFreeBytes - usableBytes) / minFreeBytes;
        double share = Math.min(1, Math.max(0, used));
        return Math.round(share * share * LONGEST_PAUSE_MS);
    }

    /** What is the matter and what to do, for a person. */
    public String describe() {
        return place + " has " + megabytes(usableBytes) + " free, and disk.min.free.bytes reserves "
                + megabytes(minFreeBytes)
                + (refuses()
                        ? ". Produce requests are rejected"
                        : ". Producers are throttled, and will be rejected at that limit")
                + ". Delete topics or records, reduce retention, or enlarge the disk.";
    }

    private static String megabytes(long bytes) {
        return Amounts.count(bytes >> 20) + " MB";
    }
}
