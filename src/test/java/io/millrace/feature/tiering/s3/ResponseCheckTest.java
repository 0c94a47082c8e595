package io.millrace.feature.tiering.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.common.Secret;
import io.millrace.common.SystemClock;
import io.millrace.log.file.DestructionReason;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the client makes of responses whose status and content disagree. */
class ResponseCheckTest {
    private static final String ERROR = "<Error><Code>InternalError</Code><Message>Try again</Message></Error>";
    private static final String ENTRY = "<Contents><Key>a</Key><Size>1</Size><LastModified/></Contents>";
    private static final Credentials KEYS = new Credentials("key", Secret.of("secret"), Secret.NONE);

    private final Vertx vertx = Vertx.vertx();
    private volatile Consumer<HttpServerRequest> server = request -> {};
    private final int port = vertx.createHttpServer()
            .requestHandler(request -> request.body().onSuccess(body -> server.accept(request)))
            .listen(0, "127.0.0.1")
            .await()
            .actualPort();
    private final ObjectStore store = store(KEYS, 1);

    @AfterEach
    void stop() {
        vertx.close().await();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                ERROR,
                "  \n<?xml version=\"1.0\"?>\n  " + ERROR,
                "<Error><Code>Inter",
                "<Error><Code>NoSuchKey</Code></Error>",
                "<!DOCTYPE html><html><body>Sign in</body></html>"
            })
    void noOperationTakesAnotherDocumentForASuccess(String body) {
        server = request -> request.response().putHeader("etag", "x").end(body);
        List<Function<ObjectStore, Future<?>>> operations = List.of(
                open -> open.put("a", Buffer.buffer("1")),
                open -> open.read("a", 1000),
                open -> open.read("a", 5, body.length()),
                open -> open.read("a", 5, body.length(), new byte[body.length()]),
                open -> open.read("a", 5, 1000, new byte[1000]),
                open -> open.page("", "", ""),
                open -> open.folders(""),
                open -> open.delete("a", DestructionReason.NO_RECORDS));

        operations.forEach(operation -> assertRetriable(operation.apply(store)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "{}",
                "<ListAllMyBucketsResult/>",
                "<ListBucketResult>" + ENTRY,
                "<ListBucketResult><KeyCount>3</KeyCount></ListBucketResult>",
                "<ListBucketResult><Contents><Key>a</Key></Contents></ListBucketResult>",
                "<ListBucketResult><IsTruncated>true</IsTruncated>" + ENTRY + "</ListBucketResult>",
                "<ListBucketResult><IsTruncated>true</IsTruncated><NextContinuationToken>same</NextContinuationToken></ListBucketResult>"
            })
    void anIncompleteListingIsNotAnEmptyOne(String body) {
        server = request -> request.response().end(body);

        assertRetriable(store.page("", "", "same"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"CREATE", "PART", "COMPLETE"})
    void everyStepOfAMultipartUploadNeedsItsResult(String broken, @TempDir Path dir) throws IOException {
        Path file = Files.write(dir.resolve("segment"), new byte[2]);
        ObjectBody body = new ObjectBody(
                file, 0, 2, Buffer.buffer(), List.of(new ObjectBody.Part(1, 0), new ObjectBody.Part(1, 0)));
        for (String response : List.of("", ERROR)) {
            server = request -> multipart(request, broken, response);
            assertRetriable(store.upload("a", body));
        }

        server = request -> multipart(request, "", "");
        store.upload("a", body).await();
    }

    private static void multipart(HttpServerRequest request, String broken, String response) {
        String step = request.params().contains("uploads")
                ? "CREATE"
                : request.params().contains("partNumber") ? "PART" : "COMPLETE";
        if (step.equals(broken)) {
            request.response().end(response);
        } else if (step.equals("PART")) {
            request.response().putHeader("etag", "x").end();
        } else {
            request.response()
                    .end(
                            step.equals("CREATE")
                                    ? "<InitiateMultipartUploadResult><UploadId>1</UploadId></InitiateMultipartUploadResult>"
                                    : "\n <CompleteMultipartUploadResult><ETag>x</ETag></CompleteMultipartUploadResult>");
        }
    }

    @Test
    void aWriteWithoutETagCountsOnlyIfTheObjectIsThere() {
        server = request -> request.response()
                .setStatusCode(request.method().name().equals("PUT") ? 200 : 404)
                .end();
        assertRetriable(store.put("a", Buffer.buffer("1")));

        server = request -> request.response().end(request.method().name().equals("PUT") ? "" : "1");
        store.put("a", Buffer.buffer("1")).await();
    }

    @ParameterizedTest
    @ValueSource(strings = {ERROR, "<html>a stored page</html>"})
    void aRangeCanHaveAnyContent(String body) {
        server = request -> request.response()
                .setStatusCode(206)
                .putHeader("content-range", "bytes 5-" + (4 + body.length()) + "/1000")
                .end(body);

        assertThat(store.read("a", 5, body.length()).await()).hasToString(body);
    }

    @Test
    void rejectsAnotherRange() {
        server = request -> request.response()
                .setStatusCode(206)
                .putHeader("content-range", "bytes 50-51/100")
                .end("ab");

        assertRetriable(store.read("a", 5, 2));
    }

    @Test
    void retriesAfterAnErrorWithStatus200AndCountsBothRequests() {
        AtomicInteger requests = new AtomicInteger();
        server = request -> request.response()
                .end(requests.getAndIncrement() == 0 ? ERROR : "<ListBucketResult>" + ENTRY + "</ListBucketResult>");
        ObjectStore retrying = store(KEYS, 2);

        assertThat(retrying.page("", "", "").await().objects()).hasSize(1);
        assertThat(retrying.requests()).isEqualTo(new RequestCounts(0, 2, 0, 0));
    }

    @Test
    void tellsMissingCredentialsFromAWrongRegion() {
        ObjectStore anonymous = store(new Credentials("", Secret.NONE, Secret.NONE), 1);
        server = request -> malformed(request, "a non-empty Access Key (AKID) must be provided", "us-east-1");

        assertThatThrownBy(() -> anonymous.page("", "", "").await())
                .hasMessageContainingAll("no credentials", "remote.store.access.key")
                .hasMessageNotContaining("region");
        assertThatThrownBy(() -> store.page("", "", "").await()).hasMessageNotContaining("region");

        server = request -> malformed(request, "the region 'us-east-1' is wrong", "eu-west-1");
        assertThatThrownBy(() -> store.page("", "", "").await()).hasMessageContaining("remote.store.region=eu-west-1");
    }

    @Test
    void tellsAMissingKmsKeyFromAMissingObject() {
        server = request -> request.response().setStatusCode(404).end("<Error><Code>kms:KeyNotFound</Code></Error>");

        assertThatThrownBy(() -> store.read("key", 10).await())
                .matches(failure -> !StoreFailure.missing(failure))
                .hasMessageContainingAll("kms:KeyNotFound", "remote.store.sse.kms.key.id");
    }

    private static void malformed(HttpServerRequest request, String message, String region) {
        request.response()
                .setStatusCode(400)
                .end("<Error><Code>AuthorizationHeaderMalformed</Code><Message>" + message + "</Message><Region>"
                        + region + "</Region></Error>");
    }

    private static void assertRetriable(Future<?> operation) {
        assertThatThrownBy(operation::await).matches(StoreFailure::temporary, "is retriable");
    }

    private ObjectStore store(Credentials credentials, int attempts) {
        return new ObjectStore(
                vertx,
                new StoreSettings(
                        new StoreAddress(URI.create("http://127.0.0.1:" + port), "us-east-1", "bucket", true),
                        () -> Future.succeededFuture(credentials),
                        Checksums.CRC32C,
                        StoreSettings.PART_BYTES,
                        1,
                        attempts,
                        TransferThrottle.UNLIMITED,
                        new Random(1),
                        StoreOptions.NONE),
                SystemClock.INSTANCE);
    }
}
