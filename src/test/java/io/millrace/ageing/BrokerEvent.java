package io.millrace.ageing;

import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/** What {@link AgeingAgent} counts: the returns from a method of the broker. The test and all its brokers share the counters in a file. */
public enum BrokerEvent {
    ROLL("segment rolls", "io.millrace.log.LogRoller", "trimToSize"),
    WAL_CYCLE("WAL files recycled", "io.millrace.log.wal.WalCheckpointer", "recycle"),
    COMPACTION("compactions", "io.millrace.partition.housekeeping.Compaction", "advance"),
    SNAPSHOT("metadata snapshots", "io.millrace.metadata.log.FileMetadataLog", "rewrite");

    private static final VarHandle LONGS = MethodHandles.byteBufferViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
    private static volatile ByteBuffer counters = ByteBuffer.allocate(0);

    final String label;
    final String type;
    final String method;

    BrokerEvent(String label, String type, String method) {
        this.label = label;
        this.type = type;
        this.method = method;
    }

    /** The counters are next to the file of the clock. */
    static void mapCounters(Path shiftFile) throws IOException {
        try (FileChannel channel = FileChannel.open(
                shiftFile.resolveSibling("event-counts"),
                StandardOpenOption.CREATE,
                StandardOpenOption.READ,
                StandardOpenOption.WRITE)) {
            counters = channel.map(FileChannel.MapMode.READ_WRITE, 0, (long) Long.BYTES * values().length);
        }
    }

    /** Public, because the agent inlines the call into the broker's classes. */
    public static void increment(int position) {
        LONGS.getAndAdd(counters, position, 1L);
    }

    int position() {
        return Long.BYTES * List.of(values()).indexOf(this);
    }

    long count() {
        return (long) LONGS.getVolatile(counters, position());
    }
}
