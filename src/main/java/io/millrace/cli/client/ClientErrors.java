package io.millrace.cli.client;

import io.millrace.cli.terminal.CommandFailure;
import io.millrace.common.FileReasons;
import io.millrace.common.Quoted;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.channels.UnresolvedAddressException;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Sentences for what a client, a file or this program itself may throw. */
public final class ClientErrors {
    private ClientErrors() {}

    /** The failure to show for {@code thrown}: what happened and, where there is something to do, what. */
    public static CommandFailure explain(Throwable thrown) {
        Throwable cause = rootOf(thrown);
        if (cause instanceof CommandFailure known) {
            return known;
        }
        if (cause instanceof ConfigException) {
            return CommandFailure.usage("The Kafka client refuses a setting: " + sentence(cause), thrown);
        }
        if (isMisuse(cause)) {
            return CommandFailure.usage("The broker refused: " + sentence(cause), thrown);
        }
        return CommandFailure.failed(sentenceFor(cause), thrown);
    }

    private static String sentenceFor(Throwable cause) {
        if (cause instanceof UnknownTopicOrPartitionException) {
            return "The topic or partition does not exist: " + sentence(cause)
                    + " 'millrace topic list' shows what there is.";
        }
        if (cause instanceof TopicExistsException) {
            return sentence(cause) + " Pass --if-not-exists to accept that.";
        }
        if (cause instanceof TimeoutException) {
            return lateAnswer(cause);
        }
        if (cause instanceof UnsupportedVersionException) {
            return "The broker is too old for this command: " + sentence(cause);
        }
        if (cause instanceof SslAuthenticationException) {
            return "No connection over TLS: " + sentence(cause) + " "
                    + (cause.getCause() == null ? "" : sentence(cause.getCause()) + " ")
                    + "The file of --command-config says with ssl.truststore.* whom to trust.";
        }
        if (cause instanceof AuthenticationException) {
            return "The broker refused the login: " + sentence(cause)
                    + " Name and password are in sasl.jaas.config, in the file of --command-config.";
        }
        if (cause instanceof AuthorizationException) {
            return "The broker refused: " + sentence(cause)
                    + (sentence(cause)
                                    .contains("uthoriz") // Otherwise it is no matter of rights, and the broker says so.
                            ? " 'millrace acl explain' says which right is missing."
                            : "");
        }
        if (cause instanceof ApiException) {
            return "The broker refused: " + sentence(cause);
        }
        if (cause instanceof IOException io) {
            return "Input or output failed: " + reason(io);
        }
        return "Unexpected " + cause.getClass().getSimpleName() + ": " + sentence(cause)
                + " Run the command again with --debug for the stack trace.";
    }

    /**
     * As {@link #explain}, for a record that was not written.
     *
     * @param refusal Kafka's name of the error that a broker last refused it with, while the client still tried again
     */
    public static CommandFailure explainUnwritten(Throwable thrown, Optional<String> refusal) {
        return thrown instanceof TimeoutException && refusal.isPresent()
                ? CommandFailure.failed(
                        "The broker did not take it in time. What it said last: "
                                + Quoted.ended(Errors.valueOf(refusal.get()).message()) + " (" + refusal.get() + ")",
                        thrown)
                : explain(thrown);
    }

    /** Kafka also counts refused logins, missing rights and old brokers among wrong settings; there the command was understood. */
    private static boolean isMisuse(Throwable cause) {
        return cause instanceof InvalidConfigurationException
                && !(cause instanceof AuthenticationException)
                && !(cause instanceof AuthorizationException)
                && !(cause instanceof UnsupportedVersionException);
    }

    private static String lateAnswer(Throwable cause) {
        String late = String.valueOf(cause.getMessage()).contains("waiting for a node assignment")
                ? "What listens there did not answer as a broker in time."
                : "The broker did not answer in time: " + sentence(cause);
        return late
                + " If the port is for Kafka clients and wants TLS or a login, --command-config names a file with these"
                + " settings, such as data/secrets/admin.properties after 'start --listen'. A longer --timeout may help.";
    }

    /** What an input/output error says, as the end of a sentence. */
    public static String reason(IOException e) {
        if (isWithoutHost(e)) {
            return "no host is known by this name";
        }
        if (e instanceof ConnectException) {
            return "connection refused"; // The JDK's HTTP client says nothing.
        }
        return Quoted.ended(FileReasons.of(e));
    }

    /** The JDK's HTTP client hides it behind two errors that say nothing. */
    private static boolean isWithoutHost(@Nullable Throwable thrown) {
        return thrown instanceof UnresolvedAddressException || (thrown != null && isWithoutHost(thrown.getCause()));
    }

    private static Throwable rootOf(Throwable thrown) {
        Throwable cause = thrown.getCause();
        boolean wrapper = thrown instanceof ExecutionException
                || thrown instanceof CompletionException
                || thrown.getClass() == KafkaException.class;
        return wrapper && cause != null ? rootOf(cause) : thrown;
    }

    private static String sentence(Throwable cause) {
        String message = cause.getMessage();
        if (message == null || message.isBlank()) {
            return cause.getClass().getSimpleName() + ".";
        }
        return Quoted.ended(message);
    }
}
