package io.millrace.http.server;

import io.millrace.common.Secret;
import io.millrace.security.login.FailedLogins;
import io.millrace.security.login.PasswordCheck;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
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

    /** Returns whether the password is correct for the user. */
    Future<Boolean> accepts(String address, String user, Secret password) {
        if (passwords.canVerifyFast(user, password)) {
            return Future.succeededFuture(true);
        }
        return context.executeBlocking(() -> passwords.verify(user, password), false)
                .compose(accepted -> {
                    if (accepted) {
                        failures.recordSuccess(address);
                        return Future.succeededFuture(true);
                    }
                    log.warn("{}: HTTP authentication failed: invalid username or password", address);
                    Promise<Boolean> late = Promise.promise();
                    context.owner()
                            .setTimer(Math.max(1, failures.recordFailure(address)), timer -> late.complete(false));
                    return late.future();
                });
    }
}
