package io.millrace.http.server;

import io.millrace.common.Secret;
import io.millrace.security.issuer.Issuer;
import io.millrace.security.login.FailedLogins;
import io.millrace.security.token.TokenOwner;
import io.millrace.security.token.TokenVerdict;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Validates identity provider tokens off the event loop. Failures are delayed, as for wrong passwords. Used by the
 * event loops of one instance.
 */
final class TokenGuard {
    private static final Logger log = LoggerFactory.getLogger(TokenGuard.class);

    private final Context context;
    private final Issuer issuer;
    private final FailedLogins failures;

    TokenGuard(Context context, Issuer issuer, FailedLogins failures) {
        this.context = context;
        this.issuer = issuer;
        this.failures = failures;
    }

    /** Validates a token sent from this address. */
    Future<TokenVerdict> judge(String address, Secret token) {
        return issuer.judge(context, token).compose(verdict -> {
            if (!(verdict instanceof TokenVerdict.Refused refused)) {
                failures.succeeded(address);
                return Future.succeededFuture(verdict);
            }
            log.warn(
                    "{}: HTTP authentication failed for the token of '{}': {}",
                    address,
                    refused.user(),
                    refused.reason());
            Promise<TokenVerdict> late = Promise.promise();
            context.owner().setTimer(Math.max(1, failures.failed(address)), timer -> late.complete(refused));
            return late.future();
        });
    }

    /** Returns the user of a valid token. */
    Visitor visitor(TokenOwner owner) {
        return new Visitor(owner.name(), owner.groups(), () -> issuer.counts(owner));
    }
}
