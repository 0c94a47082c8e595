package io.millrace.feature.iceberg.files;

import io.millrace.cluster.rpc.PeerCalls;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.partition.waiting.BlockingPool;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.List;

/** Reads data files from whichever broker stores them. Thread-safe because it has no state of its own. */
public final class DataFiles {
    /** The maximum size of one read, which bounds the broker's memory use per reader. */
    public static final int MAX_PART_BYTES = 512 << 10;

    private static final long TIMEOUT_MS = 10_000;

    private final LocalDataFiles localFiles;
    private final int nodeId;
    private final BlockingPool reads;
    private final PeerCalls peers;

    public DataFiles(LocalDataFiles localFiles, int nodeId, BlockingPool reads, PeerCalls peers) {
        this.localFiles = localFiles;
        this.nodeId = nodeId;
        this.reads = reads;
        this.peers = peers;
    }

    /** Starts serving reads from other brokers. */
    public Future<Void> serve() {
        return peers.serve(ReadDataFileRequest.KIND, this::readLocally);
    }

    /** Reads a byte range from the first replica that has the file and responds. */
    public Future<Outcome<FilePart>> read(String table, String name, long position, int maxBytes) {
        ReadDataFileRequest call = new ReadDataFileRequest(table, name, position, Math.min(maxBytes, MAX_PART_BYTES));
        List<Integer> holders = LocalDataFiles.replicas(name);
        return holders.contains(nodeId) || holders.isEmpty()
                ? readLocally(call)
                        .compose(own -> own instanceof Outcome.Done ? done(own) : readFromPeers(call, holders, 0, own))
                : readFromPeers(call, holders, 0, notFound(call));
    }

    private static Future<Outcome<FilePart>> done(Outcome<FilePart> part) {
        return Future.succeededFuture(part);
    }

    private Future<Outcome<FilePart>> readFromPeers(
            ReadDataFileRequest call, List<Integer> holders, int index, Outcome<FilePart> refused) {
        if (index == holders.size()) {
            return done(refused);
        }
        int holder = holders.get(index);
        return holder == nodeId
                ? readFromPeers(call, holders, index + 1, refused)
                : peers.call(holder, ReadDataFileRequest.KIND, call, TIMEOUT_MS)
                        .compose(part -> part instanceof Outcome.Done
                                ? done(part)
                                : readFromPeers(call, holders, index + 1, part));
    }

    private static Outcome<FilePart> notFound(ReadDataFileRequest call) {
        return Outcome.refused(Reason.UNKNOWN_TOPIC_OR_PARTITION, "Data file " + call.name() + " does not exist.");
    }

    private Future<Outcome<FilePart>> readLocally(ReadDataFileRequest call) {
        return reads.run(() -> localFiles.read(call.table(), call.name(), call.position(), call.maxBytes()))
                .map(Outcome::done)
                .otherwise(failure -> failure instanceof NoSuchFileException
                        ? notFound(call)
                        : Outcome.refused(
                                failure instanceof IOException ? Reason.STORAGE_ERROR : Reason.SHUTTING_DOWN,
                                "Failed to read " + call.name() + " on broker " + nodeId + ": "
                                        + failure.getMessage()));
    }
}
