package io.millrace.feature.mirror.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.security.JaasContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SourceErrorsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "Module required username=ann password=two words;",
                "Module required username=ann password=\"quoted\"words;",
                "Module words;",
                "Module required password=words",
            })
    void neverQuotesALoginThatCannotBeRead(String login) {
        Throwable complaint =
                catchThrowable(() -> JaasContext.loadClientContext(Map.of("sasl.jaas.config", new Password(login))));

        String sentence = SourceErrors.message("kafka:9092", complaint);

        assertThat(sentence).contains("sasl.jaas.config cannot be parsed").doesNotContain("words");
    }

    @Test
    void namesWhatKeepsAClientFromBeingMade() {
        KafkaException missing = new KafkaException(
                "Failed to create new NetworkClient",
                new KafkaException(new InvalidConfigurationException("Failed to load PEM SSL keystore /etc/ca.pem")));

        assertThat(SourceErrors.toException("kafka:9092", missing).errorMessage())
                .contains("/etc/ca.pem");
    }

    @Test
    void saysWhatTheUserLacksInsteadOfWhatTheBrokerThinksOfTheRequest() {
        Throwable refused = new ExecutionException(new ClusterAuthorizationException(
                "Request Request(processor=3, buffer=null) needs DESCRIBE permission."));

        assertThat(SourceErrors.toException("kafka:9092", refused, "DESCRIBE on the cluster", true)
                        .errorMessage())
                .contains("user needs DESCRIBE on the cluster")
                .doesNotContain("processor");
    }

    @Test
    void doubtsTheAddressOnlyOfASourceThatHasNeverAnswered() {
        Throwable late = new ExecutionException(new TimeoutException("listGroups"));

        assertThat(SourceErrors.toException("kafka:9092", late, "", false).errorMessage())
                .contains("No Kafka broker responded");
        assertThat(SourceErrors.toException("kafka:9092", late, "", true).errorMessage())
                .contains("stopped responding", "one of its brokers");
    }
}
