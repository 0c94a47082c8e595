package io.millrace.http.server;

import io.millrace.common.Secret;
import io.millrace.security.login.FailedLogins;
import io.millrace.security.login.PasswordCheck;
import io.millrace.security.login.VerifiedPassword;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Verifies passwords off the event loop, because hashing takes milliseconds. As on the Kafka listeners, failures are
 * delayed, and the delay grows with each failure from the same address. Used by the event loops of one instance.
 */
final class HttpPasswordVerifier {
    private static final Logger log = LoggerFactory.getLogger(HttpPasswordVerifier.class);

    private final Context context;
    private final PasswordCheck passwords;
    private final FailedLogins failures;

    HttpPasswordVerifier(Context context, PasswordCheck passwords, FailedLogins failures) {
        this.context = context;
        this.passwords = passwords;
        this.failures = failures;
    }

    /** Returns empty unless the password is valid for the user. */
    Future<Optional<VerifiedPassword>> verify(String address, String user, Secret password) {
        Optional<VerifiedPassword> cached = passwords.verifyFromCache(user, password);
        if (cached.isPresent()) {
            return Future.succeededFuture(cached);
        }
        return context.executeBlocking(() -> passwords.verify(user, password), false)
                .compose(verified -> {
                    if (verified.isPresent()) {
                        failures.recordSuccess(address);
                        return Future.succeededFuture(verified);
                    }
                    log.warn("{}: HTTP authentication failed: invalid username or password", address);
                    Promise<Optional<VerifiedPassword>> late = Promise.promise();
                    context.owner()
                            .setTimer(Math.max(1, failures.recordFailure(address)), timer -> late.complete(verified));
                    return late.future();
                });
    }
}
