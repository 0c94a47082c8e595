package io.millrace.interop;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.StringSerializer;

/** The Java client of {@link RestoreRounds}, which describes its arguments and its output. Runs with any version of the client. */
@SuppressWarnings("FutureReturnValueIgnored") // A callback or the commit reports failures.
public final class RestoreProducer {
    private final String bootstrap;
    private final String name;
    private long count;

    private RestoreProducer(String bootstrap, String name) {
        this.bootstrap = bootstrap;
        this.name = name;
    }

    public static void main(String[] args) throws InterruptedException {
        RestoreProducer transactional = new RestoreProducer(args[0], args[1] + "-txn");
        new Thread(() -> {
                    while (true) {
                        transactional.transact();
                    }
                })
                .start();
        RestoreProducer idempotent = new RestoreProducer(args[0], args[1]);
        while (true) {
            idempotent.send();
        }
    }

    /** Returns when the producer has failed. */
    private void send() throws InterruptedException {
        AtomicBoolean failed = new AtomicBoolean();
        Semaphore unanswered = new Semaphore(50);
        try (KafkaProducer<String, String> producer =
                create(Map.of("bootstrap.servers", bootstrap, "client.id", name))) {
            while (!failed.get()) {
                unanswered.acquire();
                String value = name + ":" + ++count;
                producer.send(new ProducerRecord<>("orders", (int) count % 2, null, value), (stored, error) -> {
                    System.out.println(error == null ? "acknowledged " + value : "failed " + value + " " + error);
                    failed.compareAndSet(false, error != null);
                    unanswered.release();
                });
                Thread.sleep(10);
            }
        } catch (KafkaException fatal) {
            System.out.println("failed " + name + ":" + count + " " + fatal);
        }
    }

    /** Returns when the producer has failed. Its successor aborts the open transaction. */
    private void transact() {
        KafkaProducer<String, String> producer =
                create(Map.of("bootstrap.servers", bootstrap, "client.id", name, "transactional.id", name));
        try {
            producer.initTransactions();
            while (true) {
                String value = name + ":" + ++count;
                producer.beginTransaction();
                producer.send(new ProducerRecord<>("ledger", 0, null, value));
                producer.send(new ProducerRecord<>("orders", 0, null, value));
                producer.send(new ProducerRecord<>("orders", 1, null, value));
                producer.flush();
                Thread.sleep(50);
                if (count % 4 == 0) {
                    System.out.println("aborted " + value);
                    producer.abortTransaction();
                } else {
                    producer.commitTransaction();
                    System.out.println("committed " + value);
                }
            }
        } catch (KafkaException | IllegalStateException | InterruptedException failure) {
            System.out.println("unknown " + name + ":" + count + " " + failure);
        } finally {
            producer.close(Duration.ZERO);
        }
    }

    private static KafkaProducer<String, String> create(Map<String, Object> config) {
        return new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
    }
}
