package io.millrace.http.server;

import io.millrace.common.Secret;
import io.millrace.security.issuer.IdentityProvider;
import io.millrace.security.login.FailedLogins;
import io.millrace.security.token.TokenOwner;
import io.millrace.security.token.TokenValidationResult;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Validates identity provider tokens off the event loop. Failures are delayed, as for wrong passwords. Used by the
 * event loops of one instance.
 */
final class HttpTokenVerifier {
    private static final Logger log = LoggerFactory.getLogger(HttpTokenVerifier.class);

    private final Context context;
    private final IdentityProvider identityProvider;
    private final FailedLogins failures;

    HttpTokenVerifier(Context context, IdentityProvider identityProvider, FailedLogins failures) {
        this.context = context;
        this.identityProvider = identityProvider;
        this.failures = failures;
    }

    /** Validates a token sent from this address. */
    Future<TokenValidationResult> validate(String address, Secret token) {
        return identityProvider.validate(context, token).compose(verdict -> {
            if (!(verdict instanceof TokenValidationResult.Rejected refused)) {
                failures.recordSuccess(address);
                return Future.succeededFuture(verdict);
            }
            log.warn(
                    "{}: HTTP authentication failed for the token of '{}': {}",
                    address,
                    refused.user(),
                    refused.reason());
            Promise<TokenValidationResult> late = Promise.promise();
            context.owner().setTimer(Math.max(1, failures.recordFailure(address)), timer -> late.complete(refused));
            return late.future();
        });
    }

    /** Returns the user of a valid token. */
    AuthenticatedUser authenticatedUser(TokenOwner owner) {
        return new AuthenticatedUser(owner.name(), owner.groups(), () -> identityProvider.isStillValid(owner));
    }
}
