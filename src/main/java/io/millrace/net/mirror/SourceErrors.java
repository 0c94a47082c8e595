package io.millrace.net.mirror;

import io.millrace.common.Quoted;
import io.millrace.mirror.SourceTrouble;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.DisconnectException;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.protocol.Errors;

/** Sentences about what another cluster says no with. Stateless. */
final class SourceErrors {
    /** In all complaints of Kafka's client about a login's text; they quote what they stumble over, which may be a part of the password. */
    private static final String UNREADABLE_LOGIN = "JAAS config";

    private SourceErrors() {}

    /** Why a partition gets no records. */
    static String sentence(Errors error, String address, String topic) {
        return switch (error) {
            case TOPIC_AUTHORIZATION_FAILED ->
                "The source at %s does not let this cluster read %s: its user there needs READ and DESCRIBE on the topic."
                        .formatted(address, topic);
            case UNKNOWN_TOPIC_OR_PARTITION, UNKNOWN_TOPIC_ID, INCONSISTENT_TOPIC_ID ->
                "%s is not at the source at %s any more, or was made anew there. Promote it here to keep what it has."
                        .formatted(topic, address);
            case KAFKA_STORAGE_ERROR ->
                "The source at %s cannot read %s from its disk: see the log of its broker.".formatted(address, topic);
            default -> "The source at %s refuses to give %s: %s".formatted(address, topic, error.message());
        };
    }

    static Throwable cause(Throwable thrown) {
        Throwable cause = thrown;
        while (cause.getCause() != null
                && (cause instanceof ExecutionException
                        || cause instanceof CompletionException
                        || cause.getClass() == KafkaException.class)) {
            cause = cause.getCause();
        }
        return cause;
    }

    static SourceTrouble trouble(String address, Throwable thrown) {
        return new SourceTrouble(sentence(address, cause(thrown)), thrown);
    }

    /**
     * What went wrong with a question.
     *
     * @param right what the user of the link needs for it; empty where the source names it itself
     * @param answered whether the source has answered anything before
     */
    static SourceTrouble trouble(String address, Throwable thrown, String right, boolean answered) {
        Throwable cause = cause(thrown);
        if (cause instanceof ClusterAuthorizationException && !right.isEmpty()) {
            return new SourceTrouble(
                    "The source at %s does not allow it: the user of the link needs %s there."
                            .formatted(address, right),
                    thrown);
        }
        if (cause instanceof TimeoutException && answered) {
            return new SourceTrouble(
                    "The source at %s does not answer any more: it is away, or one of its brokers is, and no other has taken its place yet."
                            .formatted(address),
                    thrown);
        }
        return trouble(address, thrown);
    }

    static String sentence(String address, Throwable cause) {
        if (cause instanceof SslAuthenticationException) {
            return "No connection over TLS to the source at %s: %s The link's ssl.truststore.* settings say whom to trust."
                    .formatted(address, Quoted.ended(cause.getMessage()));
        }
        if (cause instanceof AuthenticationException) {
            return "The source at %s refuses the login: %s Name and password are in the link's sasl.jaas.config."
                    .formatted(address, Quoted.ended(cause.getMessage()));
        }
        if (cause instanceof AuthorizationException) {
            return "The source at %s does not allow it: %s".formatted(address, Quoted.ended(cause.getMessage()));
        }
        if (cause instanceof SecurityDisabledException) {
            return "The source at %s has no access control, and so no access rules: leave them out.".formatted(address);
        }
        if (cause instanceof UnsupportedVersionException) {
            return "The source at %s is too old: %s".formatted(address, Quoted.ended(cause.getMessage()));
        }
        if (String.valueOf(cause.getMessage()).contains(UNREADABLE_LOGIN)) {
            return "The link's sasl.jaas.config cannot be read. It has the form: org.apache.kafka.common.security.scram.ScramLoginModule"
                    + " required username=\"ann\" password=\"…\"; with a backslash before each quote and backslash in the password.";
        }
        if (cause instanceof ConfigException) {
            return "The settings of the link cannot be used: " + Quoted.ended(cause.getMessage());
        }
        if (cause instanceof TimeoutException || cause instanceof DisconnectException) {
            return "The source at %s does not answer as a Kafka broker. Is it running, can this node reach it, and does its port want TLS or a login?"
                    .formatted(address);
        }
        return "The source at %s could not be asked: %s".formatted(address, Quoted.ended(cause.getMessage()));
    }
}
