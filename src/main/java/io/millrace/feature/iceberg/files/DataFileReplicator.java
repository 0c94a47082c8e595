package io.millrace.feature.iceberg.files;

import io.millrace.cluster.rpc.PeerCalls;
import io.millrace.common.Outcome;
import io.millrace.feature.iceberg.table.DataFileFactory.NewFile;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Replicates each new data file to a second broker before it can be committed, so that the table survives the loss of
 * the broker that wrote it. Thread-safe because it has no state.
 */
public final class DataFileReplicator {
    /** Enough for a 64 MB file over a slow link. */
    private static final long TIMEOUT_MS = 14_000;

    private final PeerCalls peers;
    private final int nodeId;

    public DataFileReplicator(PeerCalls peers, int nodeId) {
        this.peers = peers;
        this.nodeId = nodeId;
    }

    /**
     * Wraps the file so that closing it waits until another broker has a replica. The writing thread must be allowed to
     * block.
     */
    NewFile wrap(String table, NewFile file) {
        return new NewFile(
                file.name(), new ReplicatingStream(file.bytes(), new ReplicateDataFileRequest(table, file.name())));
    }

    private final class ReplicatingStream extends FilterOutputStream {
        private final ReplicateDataFileRequest request;
        private boolean closed;

        ReplicatingStream(OutputStream file, ReplicateDataFileRequest request) {
            super(file);
            this.request = request;
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            out.write(bytes, offset, length);
        }

        @Override
        public void close() throws IOException {
            if (!closed) {
                closed = true;
                out.close();
                replicate(request);
            }
        }
    }

    private void replicate(ReplicateDataFileRequest call) throws IOException {
        List<Integer> others = LocalDataFiles.replicas(call.name()).stream()
                .filter(holder -> holder != nodeId)
                .toList();
        if (!others.isEmpty()) {
            BlockingAwait.await(
                    replicateToAny(others, call), "the other brokers that replicate the table's new data files");
        }
    }

    /** Succeeds when the first broker has stored the file. Fails with the last error if all of them fail. */
    private Future<Void> replicateToAny(List<Integer> others, ReplicateDataFileRequest call) {
        Promise<Void> kept = Promise.promise();
        AtomicInteger left = new AtomicInteger(others.size());
        for (int other : others) {
            peers.call(other, ReplicateDataFileRequest.KIND, call, TIMEOUT_MS).onSuccess(answer -> {
                if (answer instanceof Outcome.Refused<Boolean> refused) {
                    if (left.decrementAndGet() == 0) {
                        kept.tryFail(refused.error().message());
                    }
                } else {
                    kept.tryComplete();
                }
            });
        }
        return kept.future();
    }
}
