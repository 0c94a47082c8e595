package io.millrace.feature.iceberg.table.metadata;

import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The UUIDs of tables (version 7, which begins with a timestamp) and the snapshot IDs that follow from them. Stateless. */
public final class TableIds {
    private static final Pattern TIME_ORDERED = Pattern.compile("(\\p{XDigit}{8})-(\\p{XDigit}{4})-7.*");

    /** More than a table can commit in a millisecond, and few enough that IDs stay exact in JavaScript. */
    private static final long IDS_PER_MS = 1_000;

    private TableIds() {}

    /** The UUID for a new table, made of the time and the bits of a random UUID. */
    public static String create(long nowMs, UUID random) {
        long high = (nowMs << 16) | 0x7000 | (random.getMostSignificantBits() & 0xFFF);
        return new UUID(high, random.getLeastSignificantBits()).toString();
    }

    static long firstSnapshotId(String uuid) {
        Matcher time = TIME_ORDERED.matcher(uuid);
        return time.matches() ? Long.parseLong(time.group(1) + time.group(2), 16) * IDS_PER_MS + 1 : 1;
    }
}
