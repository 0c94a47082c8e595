package io.millrace.feature.backup.cli;

import io.millrace.cli.client.BrokerHttpClient;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.feature.backup.source.BackupResource;
import io.millrace.feature.backup.source.SnapshotListing;
import io.millrace.http.ProblemCode;
import io.millrace.http.json.ApiJson;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.util.Set;

/** A snapshot on the broker. Confined to its command. */
final class RemoteSnapshot {
    /** The broker cannot complete this snapshot, but may complete another. */
    static final class RetriableException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        RetriableException(String message) {
            super(message);
        }
    }

    private final BrokerHttpClient client;
    private final BrokerHttpClient.Downloads downloads;
    private final SnapshotListing listing;

    /** Takes a snapshot that avoids these replicas if it can. */
    RemoteSnapshot(BrokerHttpClient client, Set<String> corrupt) throws InterruptedException {
        BrokerHttpClient.Response response = client.postHarmless(
                BackupResource.PATH
                        + (corrupt.isEmpty()
                                ? ""
                                : "?corrupt=" + BrokerHttpClient.urlEncode(String.join(",", corrupt))),
                "");
        throwIfRetriable(response);
        if (response.errorCode() == ProblemCode.NO_SUCH_ROUTE.code()) {
            throw CommandFailure.failed("The broker does not support backups. Stop it and copy its data directories.");
        }
        this.client = client;
        this.listing = client.read(response, SnapshotListing.class);
        this.downloads = client.new Downloads();
    }

    private static void throwIfRetriable(BrokerHttpClient.Response response) {
        if (response.errorCode() == ProblemCode.RETRIABLE.code()) {
            throw new RetriableException(response.errorMessage());
        }
    }

    SnapshotListing listing() {
        return listing;
    }

    /** Receives the consecutive parts of a file. */
    interface Sink {
        void write(byte[] bytes) throws IOException;
    }

    /** Reads a file from a position on. Each part is in transit while the previous one is written. */
    void read(int file, long start, Sink sink) throws IOException, InterruptedException {
        SnapshotListing.File wanted = listing.files().get(file);
        byte[] received = new byte[0];
        for (long at = start; at < wanted.sizeBytes(); at += received.length) {
            int length = (int) Math.min(BackupResource.MAX_READ_BYTES, wanted.sizeBytes() - at);
            BrokerHttpClient.Download next = request(file + "", at, length);
            sink.write(received);
            received = next.body(RemoteSnapshot::throwIfRetriable);
            if (received.length != length) {
                throw CommandFailure.failed("The broker sent " + received.length + " bytes of " + wanted.name()
                        + " instead of " + length + ". Check any proxy in front of it.");
            }
        }
        sink.write(received);
    }

    long checksum(int file, long position, int length) throws InterruptedException {
        byte[] json = request(file + "/checksum", position, length).body(RemoteSnapshot::throwIfRetriable);
        return ApiJson.read(Buffer.buffer(json), BackupResource.Checksum.class).crc32c();
    }

    private BrokerHttpClient.Download request(String resource, long position, int length) {
        return downloads.start(path() + "/files/" + resource + "?position=" + position + "&length=" + length);
    }

    void end(boolean complete) throws InterruptedException {
        client.requireSuccess(client.postHarmless(path() + "/end", ApiJson.text(new BackupResource.End(complete))));
    }

    private String path() {
        return BackupResource.PATH + "/" + BrokerHttpClient.urlEncode(listing.id());
    }
}
