package io.millrace.feature.backup.cli;

import io.millrace.cli.client.BrokerHttpClient;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.feature.backup.http.BackupResource;
import io.millrace.feature.backup.source.SnapshotListing;
import io.millrace.http.ProblemCode;
import io.millrace.http.json.ApiJson;
import io.vertx.core.buffer.Buffer;
import java.util.Arrays;
import java.util.Set;

/** A snapshot on the broker. Thread-safe. */
final class RemoteSnapshot {
    /** The broker cannot complete this snapshot, but may complete another. */
    static final class RetriableException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        RetriableException(String message) {
            super(message);
        }
    }

    private static final class BusyException extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    private static final int MAX_CHECKSUM_JSON_BYTES = 1024;
    private static final int MAX_BUSY_ATTEMPTS = 50;
    private static final long BUSY_BACKOFF_MS = 20;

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

    /** Reads a part of a file to the start of an array. */
    void read(int file, long position, byte[] destination, int length) throws InterruptedException {
        int received = download(file + "", position, length, destination);
        if (received != length) {
            throw CommandFailure.failed("The broker sent " + received + " bytes of "
                    + listing.files().get(file).name() + " instead of " + length + ". Check any proxy in front of it.");
        }
    }

    long checksum(int file, long position, int length) throws InterruptedException {
        byte[] json = new byte[MAX_CHECKSUM_JSON_BYTES];
        int received = download(file + "/checksum", position, length, json);
        return ApiJson.read(Buffer.buffer(Arrays.copyOf(json, received)), BackupResource.Checksum.class)
                .crc32c();
    }

    /** Waits while the broker has no memory for the response, which the command's other reads can cause. */
    private int download(String resource, long position, int length, byte[] destination) throws InterruptedException {
        String path = path() + "/files/" + resource + "?position=" + position + "&length=" + length;
        for (int attempt = 1; ; attempt++) {
            boolean mayWait = attempt < MAX_BUSY_ATTEMPTS;
            try {
                return downloads.read(path, destination, error -> {
                    throwIfRetriable(error);
                    if (mayWait && error.errorCode() == ProblemCode.OUT_OF_MEMORY.code()) {
                        throw new BusyException();
                    }
                });
            } catch (BusyException busy) {
                Thread.sleep(BUSY_BACKOFF_MS * attempt);
            }
        }
    }

    void end(boolean complete) throws InterruptedException {
        client.requireSuccess(client.postHarmless(path() + "/end", ApiJson.text(new BackupResource.End(complete))));
    }

    private String path() {
        return BackupResource.PATH + "/" + BrokerHttpClient.urlEncode(listing.id());
    }
}
