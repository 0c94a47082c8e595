package io.millrace.store.s3;

import io.millrace.common.Quoted;
import io.millrace.common.SocketReasons;
import io.millrace.store.s3.StoreFailure.Kind;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClosedException;
import io.vertx.core.http.HttpMethod;
import java.util.Locale;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;

/** Says in a sentence what a store does not like, and what to do. Stateless. */
final class StoreErrors {
    private StoreErrors() {}

    static StoreFailure of(StoreAddress address, Credentials credentials, StoreRequest request, StoreAnswer answer) {
        XmlFields fields = XmlFields.of(answer.body());
        String code = fields.first("Code");
        String object = "The object " + request.key() + " in " + address;
        if (credentials.areMissing() && isAboutAuthentication(answer, code)) {
            String said = answer.status() + (code.isEmpty() ? "" : " " + Quoted.inside(code));
            return inDoubt(
                    refused(
                            address,
                            "no credentials were found, and a request without them may not " + deed(request)
                                    + " there ("
                                    + said + "). Set remote.store.access.key and remote.store.secret.key, or"
                                    + " remote.store.credentials.file, or both AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY."
                                    + " Instance roles and web identity tokens are not used."),
                    request,
                    object,
                    said);
        }
        if (answer.status() == 507) {
            return inDoubt(
                    refused(address, "the store is full (" + code + "). Make room there."),
                    request,
                    object,
                    "507, it is full");
        }
        if (answer.status() == 429
                || answer.status() >= 500
                || code.equals("RequestTimeout")
                || code.equals("SlowDown")) {
            String said = answer.status() + (code.isEmpty() ? "" : " " + code);
            return inDoubt(
                    new StoreFailure(
                            Kind.TEMPORARY,
                            "The object store (" + address + ") is busy or ill: it answered " + said + "."),
                    request,
                    object,
                    said);
        }
        return switch (code) {
            case "NoSuchBucket" -> refused(address, "it does not exist. Create it, or correct remote.store.bucket.");
            case "InvalidAccessKeyId" ->
                refused(
                        address,
                        "the store does not know the access key. Correct remote.store.access.key, or without it remote.store.credentials.file or AWS_ACCESS_KEY_ID.");
            case "SignatureDoesNotMatch" ->
                refused(
                        address,
                        "the secret key does not belong to the access key, or the region is another one. Correct"
                                + " remote.store.secret.key or remote.store.region.");
            case "RequestTimeTooSkewed" ->
                refused(
                        address,
                        "this node's clock is far from the store's, which says " + answer.header("date")
                                + ". Set the clock.");
            case "AuthorizationHeaderMalformed" ->
                refused(
                        address,
                        isAboutRegion(address, fields, answer)
                                ? elsewhere(fields, answer)
                                : "the store rejects the form of the credentials ("
                                        + Quoted.inside(words(code, fields.first("Message")))
                                        + "). Check the access key for stray characters.");
            case "PermanentRedirect", "TemporaryRedirect", "IllegalLocationConstraintException" ->
                refused(address, elsewhere(fields, answer));
            case "NoSuchUpload" ->
                new StoreFailure(Kind.TEMPORARY, "The store has forgotten an upload that was under way.");
            case "BadDigest", "XAmzContentChecksumMismatch", "InvalidDigest" ->
                new StoreFailure(
                        Kind.TEMPORARY, "What arrived at the object store (" + address + ") was damaged on its way.");
            case "InvalidRange" -> new StoreFailure(Kind.SPOILT, object + " is shorter than it was written.");
            case "InvalidObjectState" ->
                new StoreFailure(
                        Kind.SPOILT,
                        object + " is in an archive, from which nothing is read. Have the store bring it back, and give"
                                + " the bucket no rule that moves objects there.");
            default -> other(address, request, answer, fields, code);
        };
    }

    private static boolean isAboutAuthentication(StoreAnswer answer, String code) {
        return (answer.status() == 400 && code.matches("InvalidArgument|InvalidRequest|MissingFields|"))
                || answer.status() == 401
                || answer.status() == 403
                || code.matches("AccessDenied|InvalidAccessKeyId|SignatureDoesNotMatch|Authorization.*");
    }

    /** Stores use one code for a wrong region and for every other defect of the Authorization header. */
    private static boolean isAboutRegion(StoreAddress address, XmlFields fields, StoreAnswer answer) {
        String region = region(fields, answer);
        return region.isEmpty()
                ? fields.first("Message").toLowerCase(Locale.ROOT).matches("(?s).*(region '|region is|scope).*|")
                : !region.equals(address.region());
    }

    private static String region(XmlFields fields, StoreAnswer answer) {
        return fields.first("Region").isEmpty() ? answer.header("x-amz-bucket-region") : fields.first("Region");
    }

    private static String elsewhere(XmlFields fields, StoreAnswer answer) {
        String region = region(fields, answer);
        return region.isEmpty()
                ? "the bucket is in another region. Correct remote.store.region or remote.store.endpoint."
                : "the bucket is in another region. Set remote.store.region=" + Quoted.inside(region) + ".";
    }

    private static StoreFailure other(
            StoreAddress address, StoreRequest request, StoreAnswer answer, XmlFields fields, String code) {
        String object = "The object " + request.key() + " in " + address;
        if (answer.done()) {
            return unexpected(
                    address, request, answer, "an error (" + Quoted.inside(words(code, fields.first("Message"))) + ")");
        }
        if (answer.status() == 404) {
            return request.key().isEmpty()
                    ? refused(address, "it does not exist. Create it, or correct remote.store.bucket.")
                    : new StoreFailure(Kind.MISSING, "There is no object " + request.key() + " in " + address + ".");
        }
        if (answer.status() == 416) {
            return new StoreFailure(Kind.SPOILT, object + " is shorter than it was written.");
        }
        String said = Quoted.inside(code.isEmpty() ? text(answer.body()) : words(code, fields.first("Message")));
        boolean forbidden = answer.status() == 403 || answer.status() == 401;
        StoreFailure failure = forbidden
                ? refused(
                        address,
                        "the access key may not " + deed(request) + " there (" + said
                                + "). Check the keys, and give them the right to.")
                : refused(address, "the store answered " + answer.status() + " (" + said + ").");
        return inDoubt(failure, request, object, answer.status() + " (" + said + ")");
    }

    /** For a response with a 2xx status and without the expected content. The request is retried. */
    static StoreFailure unexpected(StoreAddress address, StoreRequest request, StoreAnswer answer, String content) {
        String said = answer.status() + " with " + content;
        return inDoubt(
                new StoreFailure(
                        Kind.TEMPORARY,
                        "A request to " + deed(request) + " objects in the " + address
                                + " failed: the response has status " + said
                                + ". If this persists, check remote.store.endpoint and any proxy in front of the store."),
                request,
                "The object " + request.key() + " in " + address,
                said);
    }

    /** An answer about one object may be one about that object alone. */
    private static StoreFailure inDoubt(StoreFailure failure, StoreRequest request, String object, String said) {
        return request.key().isEmpty()
                ? failure
                : failure.unlessAlone(object + " is one that the store does not " + deed(request)
                        + ", unlike others: it answered " + said + ".");
    }

    private static String deed(StoreRequest request) {
        HttpMethod method = request.method();
        if (method.equals(HttpMethod.GET)) {
            return request.key().isEmpty() ? "list" : "read";
        }
        return method.equals(HttpMethod.DELETE) ? "delete" : "write";
    }

    private static String words(String code, String message) {
        return message.isEmpty() ? code : code + ": " + message;
    }

    private static String text(Buffer body) {
        return body.getString(0, Math.min(200, body.length()));
    }

    private static StoreFailure refused(StoreAddress address, String why) {
        return new StoreFailure(Kind.REFUSED, "The " + address + " cannot be used: " + why);
    }

    static StoreFailure brokeOff(StoreAddress address) {
        return new StoreFailure(
                Kind.TEMPORARY,
                "The object store (" + address + ") does not answer to the end: its connection ended or fell silent.");
    }

    /** For a request that got no answer. A store may hang on some objects alone, as Ceph does while the disks that have them are away. */
    static StoreFailure silent(StoreAddress address, StoreRequest request, Throwable cause) {
        StoreFailure failure = silent(address, cause);
        // Deletions would go on to the next object, and wait as long for each.
        boolean mayBeAlone = !request.key().isEmpty() && !request.method().equals(HttpMethod.DELETE);
        return mayBeAlone && !(cause instanceof StoreFailure)
                ? failure.unlessAlone(
                        "The object " + request.key() + " in " + address + " is one that the store does not "
                                + deed(request) + ", unlike others: no whole answer comes.")
                : failure;
    }

    private static StoreFailure silent(StoreAddress address, Throwable cause) {
        if (cause instanceof HttpClosedException || cause instanceof TimeoutException) {
            return brokeOff(address);
        }
        return cause instanceof StoreFailure said
                ? said
                : new StoreFailure(
                        Kind.TEMPORARY,
                        "The object store (" + address + ") does not answer: " + SocketReasons.of(cause) + "."
                                + (cause instanceof SSLException
                                        ? " Check whether remote.store.endpoint speaks https, and whether its certificate is for that host and by an authority that Java or remote.store.truststore.location knows."
                                                + (!address.pathStyle()
                                                                && address.bucket()
                                                                        .contains(".")
                                                        ? " A wildcard certificate does not cover a bucket name with dots: set remote.store.path.style=true."
                                                        : "")
                                        : ""));
    }
}
