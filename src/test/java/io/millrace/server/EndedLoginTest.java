package io.millrace.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.FreePorts;
import io.millrace.testkit.HttpNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.TransactionalIdAuthorizationException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;

/** What clients notice whose login ends while they work: the user has another password. */
@TestInstance(Lifecycle.PER_CLASS)
class EndedLoginTest {
    private final String open = "127.0.0.1:" + FreePorts.next();
    private final String guarded = "127.0.0.1:" + FreePorts.next();
    private final HttpNode broker;
    private final Admin admin;

    EndedLoginTest(@TempDir Path home) throws Exception {
        broker = HttpNode.start(home, "listeners", "PLAINTEXT://" + open + ",SASL_PLAINTEXT://" + guarded);
        admin = Clients.admin(open);
        admin.createTopics(List.of(new NewTopic("orders", 3, (short) 1))).all().get();
    }

    @AfterAll
    void stop() {
        admin.close();
        broker.close();
    }

    private void setPassword(String password) throws Exception {
        admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                        "ann", new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4_096), password)))
                .all()
                .get();
    }

    @RepeatedTest(3)
    @SuppressWarnings("FutureReturnValueIgnored") // A commit waits for what was sent.
    void aBusyTransactionalProducerCanBeClosed(RepetitionInfo repetition) throws Exception {
        setPassword("first");
        KafkaProducer<String, String> producer = Clients.producer(
                guarded,
                Map.of(
                        "transactional.id",
                        "tx-" + repetition.getCurrentRepetition(),
                        "security.protocol",
                        "SASL_PLAINTEXT",
                        "sasl.mechanism",
                        "SCRAM-SHA-512",
                        "sasl.jaas.config",
                        "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"ann\""
                                + " password=\"first\";"));
        CompletableFuture<Integer> done = new CompletableFuture<>();
        CompletableFuture<KafkaException> refusal = new CompletableFuture<>();
        CompletableFuture<Void> busy = new CompletableFuture<>();
        Thread program = new Thread(() -> {
            int transactions = 0;
            try (producer) {
                producer.initTransactions();
                for (; ; transactions++) {
                    producer.beginTransaction();
                    for (int i = 0; i < 20; i++) {
                        producer.send(new ProducerRecord<>("orders", "key " + i, "value"));
                    }
                    producer.commitTransaction();
                    busy.complete(null);
                }
            } catch (KafkaException expected) {
                refusal.complete(expected);
            } finally {
                busy.complete(null);
            }
            done.complete(transactions);
        });
        program.setDaemon(true);
        program.start();
        busy.get();
        Await.passing(Duration.ofMillis(20L * repetition.getCurrentRepetition()));

        setPassword("second");

        assertThat(done.get(Await.PATIENCE.toSeconds(), TimeUnit.SECONDS)).isPositive();
        assertThat(refusal).isCompletedWithValueMatching(TransactionalIdAuthorizationException.class::isInstance);
    }
}
