package io.millrace.server;

import io.millrace.cli.start.InitialCredentials;
import io.millrace.common.Outcome;
import io.millrace.common.Secret;
import io.millrace.common.concurrent.TimedWait;
import io.millrace.common.config.BrokerConfig;
import io.millrace.feature.BrokerServices;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.controller.security.UserChange;
import io.millrace.metadata.controller.security.UserDecisions;
import io.millrace.metadata.service.UserService;
import io.millrace.security.own.GeneratedSecrets;
import io.vertx.core.Future;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;

/** Registers the initial user, whose credentials were generated, in the cluster metadata. Stateless. */
final class InitialUser {
    private InitialUser() {}

    /** Creates the user if necessary. Returns its credentials only if this broker generated them and has not shown them. */
    static Optional<InitialCredentials> create(BrokerConfig config, BrokerServices services) throws IOException {
        if (config.secretsDir().isEmpty()) {
            return Optional.empty();
        }
        GeneratedSecrets secrets = new GeneratedSecrets(config.secretsDir().get());
        Optional<Secret> pending = secrets.pendingPassword();
        if (pending.isPresent()) {
            await(new UserService(services.metadata(), services.cluster()).alter(credentials(pending.get())));
            return Optional.of(
                    new InitialCredentials(GeneratedSecrets.USER, pending.get(), secrets.clientConfigFile()));
        }
        Optional<Secret> shared =
                hasNeverHadUsers(services.cluster().image()) ? secrets.sharedPassword() : Optional.empty();
        if (shared.isPresent()) {
            // A broker that joins later must not undo a password change, or the deletion of the user.
            List<UserChange> changes = credentials(shared.get());
            await(services.metadata()
                    .submit(state -> UserDecisions.alter(
                            state, hasNeverHadUsers(state.image()) ? changes : List.of(), new SecureRandom())));
        }
        return Optional.empty();
    }

    /** The first user creates the brokers' shared secret, which stays when users are deleted. */
    private static boolean hasNeverHadUsers(ClusterImage image) {
        return image.security().users().secret().isEmpty();
    }

    private static List<UserChange> credentials(Secret password) {
        return UserService.passwordChanges(GeneratedSecrets.USER, password);
    }

    private static void await(Future<Outcome<List<Boolean>>> creation) throws IOException {
        if (TimedWait.await("the initial user to be created", creation)
                instanceof Outcome.Refused<List<Boolean>> refused) {
            throw new IOException("Cannot create user " + GeneratedSecrets.USER + ": "
                    + refused.error().message());
        }
    }

    /**
     * Called once the broker is running and the credentials are about to be shown. A failed startup, for example with a
     * port in use, leaves this to the next one.
     */
    static void finish(BrokerConfig config) throws IOException {
        if (config.secretsDir().isPresent()) {
            new GeneratedSecrets(config.secretsDir().get()).discardPendingPassword();
        }
    }
}
