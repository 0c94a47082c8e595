package io.millrace.feature.backup.cli;

import io.millrace.cli.client.BrokerHttpClient;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.feature.backup.source.BackupResource;
import io.millrace.feature.backup.source.SnapshotListing;
import io.millrace.http.ProblemCode;
import io.millrace.http.json.ApiJson;
import io.vertx.core.buffer.Buffer;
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

    byte[] read(int file, long position, int length) throws InterruptedException {
        byte[] bytes = get(file + "", position, length);
        if (bytes.length != length) {
            throw CommandFailure.failed("The broker sent " + bytes.length + " bytes of "
                    + listing.files().get(file).name() + " instead of " + length + ". Check any proxy in front of it.");
        }
        return bytes;
    }

    long checksum(int file, long position, int length) throws InterruptedException {
        return ApiJson.read(Buffer.buffer(get(file + "/checksum", position, length)), BackupResource.Checksum.class)
                .crc32c();
    }

    private byte[] get(String resource, long position, int length) throws InterruptedException {
        return downloads.get(
                path() + "/files/" + resource + "?position=" + position + "&length=" + length,
                RemoteSnapshot::throwIfRetriable);
    }

    void end(boolean complete) throws InterruptedException {
        client.requireSuccess(client.postHarmless(path() + "/end", ApiJson.text(new BackupResource.End(complete))));
    }

    private String path() {
        return BackupResource.PATH + "/" + BrokerHttpClient.urlEncode(listing.id());
    }
}
