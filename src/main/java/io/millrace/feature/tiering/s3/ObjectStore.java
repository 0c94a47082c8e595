package io.millrace.feature.tiering.s3;

import io.millrace.common.Clock;
import io.millrace.feature.tiering.s3.ObjectBody.Part;
import io.millrace.feature.tiering.s3.StoreFailure.Kind;
import io.millrace.log.file.DestructionReason;
import io.millrace.log.file.RecordDestruction;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * An S3 client for one bucket. It writes whole objects, reads byte ranges, lists and deletes. Transient errors are
 * retried for a few seconds, and failures surface as a {@link StoreFailure} with a user-facing message. A failed write
 * may still take effect, now or later.
 *
 * <p>A response is a success only if it passes {@link ResponseCheck}. Objects with {@link LocalizedKeys} are listed,
 * read and deleted by their ASCII keys.
 *
 * <p>Thread-safe because its {@link RequestSender} is. Futures complete on the caller's context.
 */
public final class ObjectStore {
    private static final int ERROR_BYTES = 64 << 10;
    private static final int LIST_BYTES = 8 << 20;

    /** The idle timeout, both for responses and for request bodies being sent. */
    static final int IDLE_TIMEOUT_MS = 60_000;

    private final StoreSettings settings;
    private final RequestSender sender;
    private final LocalizedKeys localized = new LocalizedKeys();

    public ObjectStore(Vertx vertx, StoreSettings settings, Clock clock) {
        this(vertx, settings, clock, IDLE_TIMEOUT_MS);
    }

    /** Creates a client that aborts a request after {@code silenceMs} of inactivity, or five times that in total. */
    public ObjectStore(Vertx vertx, StoreSettings settings, Clock clock, int silenceMs) {
        this.settings = settings;
        this.sender = new RequestSender(vertx, settings, clock, silenceMs);
    }

    /** A listed object with its modification time and the time of the listing, as the object store reports them. */
    public record ListedObject(String key, long sizeBytes, String modified, String listedAt) {
        /** Returns the age by the object store's clock, or empty if either time is invalid. */
        public Optional<Duration> age() {
            try {
                Instant now = ZonedDateTime.parse(listedAt, DateTimeFormatter.RFC_1123_DATE_TIME)
                        .toInstant();
                return Optional.of(Duration.between(Instant.parse(modified), now));
            } catch (DateTimeParseException invalid) {
                return Optional.empty();
            }
        }
    }

    /**
     * One page of a listing.
     *
     * @param next the continuation token; empty on the last page
     */
    record Page(List<ListedObject> objects, String next) {}

    public StoreAddress address() {
        return sender.address();
    }

    /** The requests sent so far. */
    public RequestCounts requests() {
        return sender.requests();
    }

    // ---- writing

    /** Writes an object in the default storage class. Other classes charge extra for small or short-lived objects. */
    public Future<Void> put(String key, Buffer bytes) {
        return write(key, ObjectBody.of(bytes), Map.of());
    }

    /** Writes a segment in the configured storage class, using a multipart upload if the body has several parts. */
    public Future<Void> upload(String key, ObjectBody body) {
        return write(key, body, settings.options().segmentHeaders());
    }

    /** The attributes of an object belong only on the request that creates it. S3 rejects them on parts and reads. */
    private Future<Void> write(String key, ObjectBody body, Map<String, String> attributes) {
        Map<String, String> encryption = settings.options().encryptionHeaders();
        if (body.parts().size() == 1) {
            StoreRequest request =
                    StoreRequest.of(HttpMethod.PUT, key).with(encryption).with(attributes);
            return send(checked(request, body.parts().get(0)), body).compose(response -> confirm(key, body, response));
        }
        StoreRequest begin = StoreRequest.of(HttpMethod.POST, key)
                .withQuery("uploads", "")
                .with(encryption)
                .with(attributes);
        if (settings.checksums() == Checksums.CRC32C) {
            begin = begin.with("x-amz-checksum-algorithm", "CRC32C");
        }
        return execute(begin, ObjectBody.of(Buffer.buffer())).compose(begun -> {
            String id = XmlFields.of(begun.body()).first("UploadId");
            return sendParts(key, id, body)
                    .compose(tags -> finish(key, id, body, tags))
                    .recover(failed -> abort(key, id).transform(tried -> Future.failedFuture(failed)));
        });
    }

    /** An empty response without an ETag does not show that the object was stored, so its last byte is read back. */
    private Future<Void> confirm(String key, ObjectBody body, StoreResponse response) {
        if (!response.header("etag").isBlank() || body.sizeBytes() == 0) {
            return Future.succeededFuture();
        }
        return readRange(key, body.sizeBytes() - 1, 1)
                .<Void>mapEmpty()
                .recover(failed -> Future.failedFuture(
                        StoreFailure.ofObject(failed)
                                ? StoreErrors.unexpected(
                                        address(),
                                        StoreRequest.of(HttpMethod.PUT, key),
                                        response,
                                        "no ETag, and the object was not stored")
                                : failed));
    }

    private Future<List<String>> sendParts(String key, String id, ObjectBody body) {
        Future<List<String>> tags = Future.succeededFuture(new ArrayList<>());
        long from = 0;
        for (int index = 0; index < body.parts().size(); index++) {
            Part part = body.parts().get(index);
            ObjectBody piece = body.partBody(part, from);
            StoreRequest request = StoreRequest.of(HttpMethod.PUT, key)
                    .withQuery("partNumber", Integer.toString(index + 1))
                    .withQuery("uploadId", id);
            tags = tags.compose(before -> send(checked(request, part), piece).map(response -> {
                before.add(response.header("etag"));
                return before;
            }));
            from += part.sizeBytes();
        }
        return tags;
    }

    private Future<StoreResponse> send(StoreRequest request, ObjectBody piece) {
        return settings.throttle().admit(piece.sizeBytes()).compose(now -> execute(request, piece));
    }

    private Future<Void> finish(String key, String id, ObjectBody body, List<String> tags) {
        StringBuilder xml = new StringBuilder("<CompleteMultipartUpload>");
        for (int index = 0; index < tags.size(); index++) {
            xml.append("<Part><PartNumber>").append(index + 1).append("</PartNumber><ETag>");
            xml.append(tags.get(index).replace("&", "&amp;").replace("<", "&lt;"))
                    .append("</ETag>");
            if (settings.checksums() == Checksums.CRC32C) {
                xml.append("<ChecksumCRC32C>")
                        .append(Checksums.base64(body.parts().get(index).crc()))
                        .append("</ChecksumCRC32C>");
            }
            xml.append("</Part>");
        }
        xml.append("</CompleteMultipartUpload>");
        StoreRequest request = StoreRequest.of(HttpMethod.POST, key).withQuery("uploadId", id);
        return execute(request, ObjectBody.of(Buffer.buffer(xml.toString()))).mapEmpty();
    }

    private Future<Void> abort(String key, String id) {
        StoreRequest request = StoreRequest.of(HttpMethod.DELETE, key).withQuery("uploadId", id);
        return sender.route()
                .compose(route -> sender.sendOnce(
                        route, request, ObjectBody.of(Buffer.buffer()), ResponseBodySink.buffer(0, ERROR_BYTES)))
                .mapEmpty();
    }

    private StoreRequest checked(StoreRequest request, Part part) {
        return switch (settings.checksums()) {
            case CRC32C -> request.with("x-amz-checksum-crc32c", Checksums.base64(part.crc()));
            case GOOGLE_CRC32C -> request.with("x-goog-hash", "crc32c=" + Checksums.base64(part.crc()));
            case NONE -> request;
        };
    }

    // ---- reading

    /** Reads a whole object of at most {@code maxBytes}. */
    public Future<Buffer> read(String key, int maxBytes) {
        return find(
                        key,
                        stored -> execute(
                                StoreRequest.of(HttpMethod.GET, stored),
                                ObjectBody.of(Buffer.buffer()),
                                ERROR_BYTES,
                                maxBytes + ERROR_BYTES))
                .map(StoreResponse::body);
    }

    /** Reads exactly {@code length} bytes of an object, starting at {@code position}. */
    public Future<Buffer> read(String key, long position, int length) {
        return find(key, stored -> readRange(stored, position, length));
    }

    private Future<Buffer> readRange(String key, long position, int length) {
        return execute(range(key, position, length), ObjectBody.of(Buffer.buffer()), length, length + ERROR_BYTES)
                .compose(response -> response.body().length() == length
                        ? Future.succeededFuture(response.body())
                        : Future.failedFuture(tooShort(key, response)));
    }

    /**
     * Like {@link #read(String, long, int)}, but reads into the start of an array. The caller must not use the array
     * until the future completes.
     */
    public Future<Void> read(String key, long position, int length, byte[] into) {
        return settings.throttle()
                .admit(length)
                .compose(now -> find(key, stored -> readNow(stored, position, length, into)));
    }

    /** An object is missing only if it has no localized key either. */
    private <T> Future<T> find(String key, Function<String, Future<T>> read) {
        if (!LocalizedKeys.isNumbered(key)) {
            return read.apply(key);
        }
        Future<T> known = orElseVariants(read.apply(key), key, read);
        return known.recover(failed -> {
            if (!StoreFailure.missing(failed)) {
                return known;
            }
            // Other digits sort after all ASCII names, so this listing is normally empty.
            String folder = key.substring(0, key.lastIndexOf('/') + 1);
            return new ObjectListing(StoreRequests.to(this), folder, folder + "~")
                    .forEach(object -> {})
                    .compose(listed -> orElseVariants(known, key, read));
        });
    }

    private <T> Future<T> orElseVariants(Future<T> first, String key, Function<String, Future<T>> read) {
        Future<T> result = first;
        for (String variant : localized.variants(key)) {
            result = result.recover(
                    failed -> StoreFailure.missing(failed) ? read.apply(variant) : Future.failedFuture(failed));
        }
        return result.recover(failed -> StoreFailure.missing(failed) ? first : Future.failedFuture(failed));
    }

    private Future<Void> readNow(String key, long position, int length, byte[] into) {
        return sender.withRetries(route -> {
                    ResponseBodySink responseBodySink = ResponseBodySink.into(into, length, ERROR_BYTES);
                    return sender.sendOnce(
                                    route,
                                    range(key, position, length),
                                    ObjectBody.of(Buffer.buffer()),
                                    responseBodySink)
                            .compose(response -> responseBodySink.count() == length
                                    ? Future.succeededFuture(response)
                                    : Future.failedFuture(tooShort(key, response)));
                })
                .mapEmpty();
    }

    private static StoreRequest range(String key, long position, int length) {
        return StoreRequest.of(HttpMethod.GET, key).with("range", "bytes=" + position + "-" + (position + length - 1));
    }

    private StoreFailure tooShort(String key, StoreResponse response) {
        if (response.status() != 206) {
            return StoreErrors.unexpected(
                    address(),
                    StoreRequest.of(HttpMethod.GET, key),
                    response,
                    "content that is not the requested range");
        }
        return response.isFramed()
                ? new StoreFailure(Kind.SPOILT, "Object " + key + " in " + address() + " is truncated.")
                : StoreErrors.truncatedResponse(address());
    }

    /** Lists one page of the objects with a key prefix, starting at a continuation token. Only for {@link ObjectListing}. */
    Future<Page> page(String prefix, String afterKey, String from) {
        StoreRequest request =
                StoreRequest.of(HttpMethod.GET, "").withQuery("list-type", "2").withQuery("prefix", prefix);
        if (!from.isEmpty()) {
            request = request.withQuery("continuation-token", from);
        } else if (!afterKey.isEmpty()) {
            request = request.withQuery("start-after", afterKey);
        }
        return execute(request, ObjectBody.of(Buffer.buffer()), ERROR_BYTES, LIST_BYTES)
                .map(response -> {
                    XmlFields fields = XmlFields.of(response.body());
                    List<String> keys = fields.all("Key");
                    List<ListedObject> objects = new ArrayList<>(keys.size());
                    for (int index = 0; index < keys.size(); index++) {
                        long sizeBytes = Long.parseLong(fields.all("Size").get(index));
                        objects.add(new ListedObject(
                                localized.normalize(keys.get(index)),
                                sizeBytes,
                                fields.all("LastModified").get(index),
                                response.header("date")));
                    }
                    return new Page(objects, next(fields));
                });
    }

    private static String next(XmlFields listing) {
        return listing.first("IsTruncated").equals("false") ? "" : listing.first("NextContinuationToken");
    }

    /** Lists the distinct path segments between the prefix and the next slash. */
    public Future<List<String>> folders(String prefix) {
        return folders(prefix, "", new ArrayList<>());
    }

    private Future<List<String>> folders(String prefix, String from, List<String> folders) {
        StoreRequest request = StoreRequest.of(HttpMethod.GET, "")
                .withQuery("list-type", "2")
                .withQuery("prefix", prefix)
                .withQuery("delimiter", "/");
        StoreRequest page = from.isEmpty() ? request : request.withQuery("continuation-token", from);
        return execute(page, ObjectBody.of(Buffer.buffer()), ERROR_BYTES, LIST_BYTES)
                .compose(response -> {
                    XmlFields fields = XmlFields.of(response.body());
                    fields.all("Prefix").stream()
                            .filter(found -> found.length() > prefix.length() && found.endsWith("/"))
                            .forEach(found -> folders.add(found.substring(prefix.length(), found.length() - 1)));
                    return next(fields).isEmpty()
                            ? Future.succeededFuture(folders)
                            : folders(prefix, next(fields), folders);
                });
    }

    // ---- deleting

    /** Deletes an object. Succeeds if it does not exist. */
    public Future<Void> delete(String key, DestructionReason reason) {
        return Steps.forEach(localized.variants(key), variant -> deleteExactly(variant, reason))
                .compose(deleted -> deleteExactly(key, reason));
    }

    private Future<Void> deleteExactly(String key, DestructionReason reason) {
        return RecordDestruction.deleteRemote(
                        key,
                        reason,
                        () -> execute(StoreRequest.of(HttpMethod.DELETE, key), ObjectBody.of(Buffer.buffer())))
                .<Void>mapEmpty()
                .recover(failed ->
                        StoreFailure.missing(failed) ? Future.succeededFuture() : Future.failedFuture(failed));
    }

    // ---- requests

    private Future<StoreResponse> execute(StoreRequest request, ObjectBody body) {
        return execute(request, body, 0, ERROR_BYTES);
    }

    private Future<StoreResponse> execute(StoreRequest request, ObjectBody body, int expectedBytes, int maxBytes) {
        return sender.withRetries(
                route -> sender.sendOnce(route, request, body, ResponseBodySink.buffer(expectedBytes, maxBytes)));
    }

    /** Aborts in-flight requests and disables retries. */
    public Future<Void> close() {
        return sender.close();
    }
}
