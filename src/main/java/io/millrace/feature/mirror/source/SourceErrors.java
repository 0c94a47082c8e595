package io.millrace.feature.mirror.source;

import io.millrace.common.EmbeddedMessage;
import io.millrace.feature.mirror.runtime.MirrorSourceException;
import io.millrace.security.kerberos.KerberosClientErrors;
import java.util.Optional;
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

/** Builds error messages for the errors that a source cluster returns. Stateless. */
final class SourceErrors {
    /**
     * Appears in all of the Kafka client's JAAS parse errors. They quote the offending token, which may be part of the
     * password.
     */
    private static final String JAAS_PARSE_ERROR = "JAAS config";

    private SourceErrors() {}

    /** Explains why a partition receives no records. */
    static String message(Errors error, String address, String topic) {
        return switch (error) {
            case TOPIC_AUTHORIZATION_FAILED ->
                "The source at %s denied access to %s. The link's user needs READ and DESCRIBE on the topic."
                        .formatted(address, topic);
            case UNKNOWN_TOPIC_OR_PARTITION, UNKNOWN_TOPIC_ID, INCONSISTENT_TOPIC_ID ->
                "%s was deleted or recreated at the source at %s. Promote the mirror topic to keep its records."
                        .formatted(topic, address);
            case KAFKA_STORAGE_ERROR ->
                "The source at %s has a storage error for %s. Check the log of the source broker."
                        .formatted(address, topic);
            default -> "The source at %s returned an error for %s: %s".formatted(address, topic, error.message());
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

    /** Returns whether a request failed because an error ended the thread of the admin client. */
    static boolean isClientThreadDead(Throwable thrown) {
        return String.valueOf(cause(thrown).getMessage()).contains("AdminClient thread");
    }

    static MirrorSourceException toException(String address, Throwable thrown) {
        return thrown instanceof MirrorSourceException explained
                ? explained
                : new MirrorSourceException(message(address, cause(thrown)), thrown);
    }

    static String ofKerberos(String address, String explanation) {
        return "Cannot authenticate with the source at %s. %s".formatted(address, explanation);
    }

    /**
     * Describes a failed request.
     *
     * @param right the permission that the link's user needs; empty if the source's error names it
     * @param answered whether the source has ever responded
     */
    static MirrorSourceException toException(String address, Throwable thrown, String right, boolean answered) {
        Throwable cause = cause(thrown);
        if (cause instanceof ClusterAuthorizationException && !right.isEmpty()) {
            return new MirrorSourceException(
                    "The source at %s denied the request. The link's user needs %s.".formatted(address, right), thrown);
        }
        if (cause instanceof TimeoutException && answered) {
            return new MirrorSourceException(
                    ("The source at %s stopped responding. Either the cluster is down, or one of its brokers is"
                                    + " down and no other broker has taken over yet.")
                            .formatted(address),
                    thrown);
        }
        return toException(address, thrown);
    }

    static String message(String address, Throwable cause) {
        Optional<String> ofKerberos = KerberosClientErrors.explain(cause);
        if (ofKerberos.isPresent()) {
            return ofKerberos(address, ofKerberos.get());
        }
        if (cause instanceof SslAuthenticationException) {
            return "TLS handshake with the source at %s failed: %s Check the link's ssl.truststore.* settings."
                    .formatted(address, EmbeddedMessage.asSentence(cause.getMessage()));
        }
        if (cause instanceof AuthenticationException) {
            return ("Authentication with the source at %s failed: %s Check the credentials in the link's"
                            + " sasl.jaas.config.")
                    .formatted(address, EmbeddedMessage.asSentence(cause.getMessage()));
        }
        if (cause instanceof AuthorizationException) {
            return "The source at %s denied the request: %s"
                    .formatted(address, EmbeddedMessage.asSentence(cause.getMessage()));
        }
        if (cause instanceof SecurityDisabledException) {
            return "The source at %s has no authorizer, so it has no ACLs. Disable ACL mirroring for this link."
                    .formatted(address);
        }
        if (cause instanceof UnsupportedVersionException) {
            return "The source at %s runs an unsupported version: %s"
                    .formatted(address, EmbeddedMessage.asSentence(cause.getMessage()));
        }
        if (String.valueOf(cause.getMessage()).contains(JAAS_PARSE_ERROR)) {
            return "The link's sasl.jaas.config cannot be parsed. Expected:"
                    + " org.apache.kafka.common.security.scram.ScramLoginModule required username=\"ann\""
                    + " password=\"…\"; Escape each quote and backslash in the password with a backslash.";
        }
        if (cause instanceof ConfigException) {
            return "Invalid link configuration: " + EmbeddedMessage.asSentence(cause.getMessage());
        }
        if (cause instanceof TimeoutException || cause instanceof DisconnectException) {
            return ("No Kafka broker responded at %s. Check that the source is running and reachable from this"
                            + " broker, and whether its listener requires TLS or SASL.")
                    .formatted(address);
        }
        return "A request to the source at %s failed: %s"
                .formatted(address, EmbeddedMessage.asSentence(cause.getMessage()));
    }
}
