package io.millrace.http.alert;

import io.millrace.common.file.FileReplacement;
import io.millrace.http.cluster.BrokerCall;
import io.millrace.http.cluster.BrokerCall.None;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.http.json.ApiJson;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This broker's copy of the {@link AlertLedger}, in memory and in a file. The broker that sends the notifications reads all copies
 * before a check, and replaces them after a change. The ledger is not in the metadata log, because it must also change without a
 * quorum and with a full disk. Thread-safe because the ledger is replaced atomically, and one context writes the file.
 */
public final class LedgerReplica {
    static final String FILE_NAME = "millrace.alerts";

    private static final Logger log = LoggerFactory.getLogger(LedgerReplica.class);
    private static final BrokerCall<Known, List<Copy>> READ =
            BrokerCall.ofList("read alert ledger", Known.class, Copy.class);
    private static final BrokerCall<AlertLedger, List<None>> REPLACE =
            BrokerCall.ofList("replace alert ledger", AlertLedger.class, None.class);

    private final Context context;
    private final ScatterGather brokers;
    private final Path file;
    private final int nodeId;
    private final AtomicReference<AlertLedger> ledger;

    private boolean writing;
    private boolean unwritten;
    private boolean failing;

    record Known(long version) {}

    /** @param ledger null if it has nothing that the caller lacks */
    record Copy(int broker, long version, @Nullable AlertLedger ledger) {}

    /** Loads the file of a log directory, and starts serving other brokers. */
    public LedgerReplica(Vertx vertx, ScatterGather brokers, Path logDir, String clusterId, int nodeId) {
        this.context = vertx.getOrCreateContext();
        this.brokers = brokers;
        this.file = logDir.resolve(FILE_NAME);
        this.nodeId = nodeId;
        this.ledger = new AtomicReference<>(load(file, clusterId));
        brokers.serveSync(READ, known -> {
            AlertLedger own = current();
            boolean hasNews = own.version() > known.version() || own.isProvisional();
            return List.of(new Copy(nodeId, own.version(), hasNews ? own : null));
        });
        brokers.serveSync(REPLACE, sent -> {
            ledger.updateAndGet(own -> sent.version() >= own.version() ? sent : own);
            save();
            return List.of();
        });
    }

    static AlertLedger load(Path file, String clusterId) {
        try {
            if (Files.exists(file)) {
                AlertLedger stored = ApiJson.read(Buffer.buffer(Files.readAllBytes(file)), AlertLedger.class);
                if (stored.clusterId().equals(clusterId)) {
                    return stored;
                }
            }
        } catch (IOException | DecodeException unreadable) {
            log.warn(
                    "Failed to read {}. Unless another broker has a copy, the active alerts are sent again: {}",
                    file,
                    unreadable.toString());
        }
        return AlertLedger.empty(clusterId);
    }

    AlertLedger current() {
        return Objects.requireNonNull(ledger.get());
    }

    /** Merges the copies of these brokers into this one, and returns those that responded. */
    Future<List<Copy>> read(List<Integer> nodes) {
        return brokers.query(READ, new Known(current().version()), nodes).map(found -> {
            for (Copy copy : found.results()) {
                AlertLedger theirs = copy.ledger();
                if (theirs != null) {
                    ledger.updateAndGet(own -> own.merge(theirs));
                    save();
                }
            }
            return found.results();
        });
    }

    /**
     * Replaces this copy, and the others that are outdated. One that misses the change gets it after the next {@link #read}.
     *
     * @param copies only a copy that was read may be replaced, because it may have provisional alerts
     */
    void replace(AlertLedger next, boolean hasQuorum, List<Copy> copies, long nowMs) {
        boolean changed = next.differsFrom(current());
        AlertLedger versioned = changed && hasQuorum ? next.withNextVersion(nowMs) : next;
        ledger.set(versioned);
        if (changed) {
            save();
        }
        List<Integer> outdated = copies.stream()
                .filter(copy -> copy.broker() != nodeId && (changed || copy.version() < versioned.version()))
                .map(Copy::broker)
                .toList();
        brokers.query(REPLACE, versioned, outdated);
    }

    /** A slow disk delays no alert, and has one write outstanding. */
    private void save() {
        context.runOnContext(_ -> {
            unwritten = true;
            if (!writing) {
                write();
            }
        });
    }

    private void write() {
        writing = true;
        unwritten = false;
        context.executeBlocking(
                        () -> {
                            FileReplacement.write(
                                    file, ByteBuffer.wrap(ApiJson.bytes(current())), FileReplacement.Durability.FULL);
                            return null;
                        },
                        false)
                .onComplete(done -> {
                    if (done.failed() && !failing) {
                        log.warn(
                                "Failed to write {}. After a restart, alerts may be sent again: {}",
                                file,
                                done.cause().toString());
                    }
                    failing = done.failed();
                    writing = false;
                    if (unwritten) {
                        write();
                    }
                });
    }
}
