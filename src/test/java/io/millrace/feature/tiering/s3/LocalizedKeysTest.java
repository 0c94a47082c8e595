package io.millrace.feature.tiering.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.common.SystemClock;
import io.millrace.feature.tiering.MemoryStore;
import io.millrace.log.file.DestructionReason;
import io.millrace.testkit.StoreServer;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.net.URI;
import java.util.Locale;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The objects that versions up to 0.4 named under a locale with other digits. */
class LocalizedKeysTest {
    private static final String FOLDER = "cluster/t/topic/0/";

    private final Vertx vertx = Vertx.vertx();
    private final MemoryStore memory = new MemoryStore();
    private final ObjectStore store = new ObjectStore(
            vertx,
            new StoreSettings(
                    new StoreAddress(
                            URI.create("http://127.0.0.1:" + memory.port()), "us-east-1", StoreServer.BUCKET, true),
                    () -> Future.succeededFuture(Credentials.NONE),
                    Checksums.NONE,
                    StoreSettings.PART_BYTES,
                    1,
                    1,
                    TransferThrottle.UNLIMITED,
                    new Random(1),
                    StoreOptions.NONE),
            SystemClock.INSTANCE);

    @AfterEach
    void close() {
        vertx.close().await();
        memory.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"fa-IR", "ar-EG", "bn-BD", "mr-IN", "my-MM"})
    void readsAnObjectByItsAsciiKey(String locale) {
        memory.put(key(locale, 1234567890), Buffer.buffer("records"));
        String key = key("en", 1234567890);
        byte[] into = new byte[3];

        store.read(key, 1, 3, into).await();

        assertThat(memory.keys()).doesNotContain(key);
        assertThat(into).asString().isEqualTo("eco");
        assertThat(store.read(key, 4, 3).await()).hasToString("rds");
        assertThat(store.read(key, 100).await()).hasToString("records");
    }

    @Test
    void findsDigitsThatAppearLater() {
        memory.put(key("fa-IR", 1), Buffer.buffer("one"));
        store.read(key("en", 1), 100).await();
        memory.put(key("ar-EG", 2), Buffer.buffer("two"));

        assertThat(store.read(key("en", 2), 100).await()).hasToString("two");
    }

    @Test
    void reportsAMissingObjectByItsAsciiKey() {
        memory.put(key("fa-IR", 1), Buffer.buffer("one"));

        assertThatThrownBy(() -> store.read(key("en", 2), 100).await())
                .matches(StoreFailure::missing)
                .hasMessageContaining(key("en", 2));
    }

    @Test
    void doesNotReportAnObjectAsLostWhileItCannotListTheFolder() {
        memory.put(key("fa-IR", 1), Buffer.buffer("one"));
        memory.forbid((method, key) -> key.isEmpty());

        assertThatThrownBy(() -> store.read(key("en", 1), 100).await()).matches(failure -> !StoreFailure.lost(failure));
    }

    @Test
    void listsAndDeletesObjectsByTheirAsciiKeys() {
        String foreign = FOLDER + "\u06f1.txt";
        memory.put(key("fa-IR", 1), Buffer.buffer("one"));
        memory.put(key("en", 2), Buffer.buffer("two"));
        memory.put(key("ar-EG", 3), Buffer.buffer("three"));
        memory.put(foreign, Buffer.buffer());
        assertThat(StoreRequests.to(store).sizes(FOLDER).await().keySet())
                .containsExactly(key("en", 1), key("en", 2), key("en", 3), foreign);

        store.delete(key("en", 1), DestructionReason.NO_RECORDS).await();
        store.delete(key("en", 2), DestructionReason.NO_RECORDS).await();

        assertThat(memory.keys()).containsExactlyInAnyOrder(key("ar-EG", 3), foreign);
    }

    private static String key(String locale, long offset) {
        return FOLDER + String.format(Locale.forLanguageTag(locale), "%010d-%019d-0123456789abcdef.seg", 7, offset);
    }
}
