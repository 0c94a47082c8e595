package io.millrace.http.iceberg;

import io.millrace.common.Clock;
import io.millrace.common.Refusal;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRefused;
import io.millrace.http.Right;
import io.millrace.http.Rights;
import io.millrace.http.iceberg.FileKeys.FileKey;
import io.millrace.http.iceberg.FileKeys.Verdict;
import io.millrace.security.access.AccessControl;
import io.millrace.security.access.Caller;
import io.millrace.security.access.Operation;
import io.vertx.core.Future;
import io.vertx.core.http.HttpServerRequest;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Gives out keys for the files of tables, and looks at those that come back. A key is that of one user, and worth as much as the right of that user to
 * read the topic. Thread-safe because it has no state of its own.
 */
public final class TableKeys {
    private static final long LIFE_MS = 3_600_000;

    private final Supplier<Future<String>> secret;
    private final AccessControl control;
    private final Supplier<Optional<Refusal>> doubt;
    private final Clock clock;

    /**
     * @param secret text that only the nodes know
     * @param doubt why users and rules may be others than this node knows; empty as a rule
     */
    public TableKeys(
            Supplier<Future<String>> secret, AccessControl control, Supplier<Optional<Refusal>> doubt, Clock clock) {
        this.secret = secret;
        this.control = control;
        this.doubt = doubt;
        this.clock = clock;
    }

    /**
     * For a user who may read the table now.
     *
     * @param seesSchemas whether some permissions cover the schemas of the table
     */
    Future<FileKey> make(String topic, String table, Caller who, Function<Rights, Future<Boolean>> seesSchemas) {
        return holder(who, reading(topic), seesSchemas)
                .compose(holder -> secret.get()
                        .map(shared -> new FileKeys(shared)
                                .make(new FileKeys.Use(topic, table, holder), clock.nowMs() + LIFE_MS)));
    }

    /** With the one group that gives the permissions, if one does: the name of a key goes with every request. */
    private Future<Caller> holder(Caller who, Right right, Function<Rights, Future<Boolean>> seesSchemas) {
        Caller narrowed = Stream.concat(
                        Stream.of(Set.<String>of()), who.groups().stream().map(Set::of))
                .map(groups -> new Caller(who.principal(), who.host(), groups))
                .filter(one -> Rights.of(one, control).have(right))
                .findFirst()
                .orElse(who);
        return seesSchemas.apply(Rights.of(narrowed, control)).map(isEnough -> isEnough ? narrowed : who);
    }

    private static Right reading(String topic) {
        return Right.onTopic(Operation.READ, topic);
    }

    /** Returns the permissions of the key's holder. Fails if the request has no key that opens the table now. */
    Future<Rights> require(HttpServerRequest request, String topic, String table) {
        return secret.get().map(shared -> {
            SignedRequest signed = SignedRequest.of(request)
                    .orElseThrow(() -> refused(
                            "Requests for table files must be signed with the access key that the catalog returns when"
                                    + " the table is loaded."));
            String host = request.remoteAddress().hostAddress();
            Verdict verdict = new FileKeys(shared).check(signed.keyId(), topic, table, host, clock.nowMs());
            Caller holder = verdict.holder().orElseThrow(() -> refused(verdict.text()));
            if (!signed.isSignedWith(verdict.text())) {
                throw refused("The signature does not match the access key. If the request passes through a proxy, the"
                        + " proxy must preserve the Host header.");
            }
            Rights rights = Rights.of(holder, control);
            rights.require(reading(topic));
            Problems.requireNone(doubt.get());
            return rights;
        });
    }

    private static RequestRefused refused(String sentence) {
        return new RequestRefused(ProblemCode.NOT_ALLOWED, sentence);
    }
}
