package io.millrace.feature.tiering.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.common.Secret;
import io.millrace.common.SystemClock;
import io.millrace.feature.tiering.FaultyStore;
import io.millrace.feature.tiering.StoreFault;
import io.millrace.feature.tiering.s3.ObjectBody.Part;
import io.millrace.feature.tiering.s3.ObjectStore.ListedObject;
import io.millrace.log.file.DestructionReason;
import io.millrace.testkit.ManualClock;
import io.millrace.testkit.StoreServer;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
@Tag("long")
class ObjectStoreIT {
    private static final int PART_BYTES = 5 << 20;

    private static Path home = Path.of("");

    private static Vertx vertx;
    private static StoreServer server;
    private static FaultyStore faulty;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        home = directory;
        vertx = Vertx.vertx();
        server = new StoreServer(home);
        server.start();
        faulty = new FaultyStore(server.port());
    }

    @AfterAll
    static void stop() {
        faulty.close();
        server.close();
        vertx.close().await();
    }

    @ParameterizedTest
    @ValueSource(strings = {"a/1", "s/a b", "s/a+b", "s/a%b", "s/ü", "s/a=b&c", "s/~x"})
    void readsWhatItWroteUnderAnyName(String key) {
        ObjectStore store = store(server.url(), StoreServer.SECRET_KEY);

        store.put(key, Buffer.buffer("hello " + key)).await();

        assertThat(store.read(key, 100).await().toString()).isEqualTo("hello " + key);
        assertThat(store.read(key, 1, 4).await().toString()).isEqualTo("ello");
    }

    @Test
    void uploadsAFileWithWhatComesBehindItInParts() throws IOException {
        byte[] content = new byte[2 * PART_BYTES + 12_345];
        new Random(1).nextBytes(content);
        Path file = Files.write(home.resolve("segment"), content);
        byte[] whole = new byte[content.length - 100 + 4];
        System.arraycopy(content, 100, whole, 0, content.length - 100);
        System.arraycopy("tail".getBytes(UTF_8), 0, whole, whole.length - 4, 4);
        List<Part> parts = new ArrayList<>();
        for (int from = 0; from < whole.length; from += PART_BYTES) {
            int length = Math.min(PART_BYTES, whole.length - from);
            parts.add(new Part(length, Checksums.crc32c(Buffer.buffer(whole).slice(from, from + length))));
        }
        ObjectStore store = store(server.url(), StoreServer.SECRET_KEY);

        store.upload("large", new ObjectBody(file, 100, content.length - 100, Buffer.buffer("tail"), parts))
                .await();

        assertThat(store.read("large", 1 << 24).await().getBytes()).isEqualTo(whole);
    }

    @Test
    void listsPageByPageAndDeletes() throws IOException {
        ObjectStore store = store(server.url(), StoreServer.SECRET_KEY);
        Files.createDirectories(server.object("list"));
        for (int number = 0; number < 1_005; number++) {
            Files.writeString(server.object(String.format(Locale.ROOT, "list/%05d", number)), "x");
        }

        ObjectStore.Page first = store.page("list/", "", "").await();
        ObjectStore.Page second = store.page("list/", "", first.next()).await();
        store.delete("list/00000", DestructionReason.NO_RECORDS).await();
        store.delete("list/00000", DestructionReason.NO_RECORDS).await();

        assertThat(first.objects()).hasSize(1_000);
        assertThat(second.objects()).extracting(ListedObject::key).hasSize(5).endsWith("list/01004");
        assertThat(second.next()).isEmpty();
        assertThat(StoreRequests.to(store).list("list/").toList().await()).hasSize(1_004);
        assertThatThrownBy(() -> store.read("list/00000", 10).await()).matches(StoreFailure::missing);
    }

    @ParameterizedTest
    @EnumSource(
            value = StoreFault.class,
            names = {"BUSY", "BROKEN", "CUT", "HALF_ANSWER", "LOST_ANSWER", "LATE"})
    void triesAgainWhateverGoesWrongOnce(StoreFault fault) {
        ObjectStore store = store(faulty.url(), StoreServer.SECRET_KEY);
        AtomicInteger requests = new AtomicInteger();
        faulty.faults((method, path) -> requests.incrementAndGet() % 2 == 1 ? fault : StoreFault.NONE);

        byte[] lent = "<      >".getBytes(UTF_8);
        store.put("faults/" + fault, Buffer.buffer("there")).await();
        store.read("faults/" + fault, 1, 4, lent).await();

        assertThat(lent).asString(UTF_8).isEqualTo("here   >");
        assertThat(store.read("faults/" + fault, 100).await().toString()).isEqualTo("there");
    }

    @Test
    void saysWhatIsWrong() {
        ManualClock late = new ManualClock(SystemClock.INSTANCE.nowMs() - 3_600_000);
        ObjectStore lost = new ObjectStore(
                vertx, settings(server.url(), StoreServer.SECRET_KEY, "no-such-bucket"), SystemClock.INSTANCE);
        ObjectStore behind =
                new ObjectStore(vertx, settings(server.url(), StoreServer.SECRET_KEY, StoreServer.BUCKET), late);

        assertThatThrownBy(() -> lost.put("a", Buffer.buffer()).await()).hasMessageContaining("does not exist");
        assertThatThrownBy(() -> store(server.url(), "wrong").page("", "", "").await())
                .hasMessageContaining("remote.store.secret.key");
        assertThatThrownBy(() -> behind.page("", "", "").await()).hasMessageContaining("clock skew");
    }

    private static ObjectStore store(String url, String secret) {
        return new ObjectStore(vertx, settings(url, secret, StoreServer.BUCKET), SystemClock.INSTANCE);
    }

    private static StoreSettings settings(String url, String secret, String bucket) {
        Credentials credentials = new Credentials(StoreServer.ACCESS_KEY, Secret.of(secret), Secret.NONE);
        return new StoreSettings(
                new StoreAddress(URI.create(url), "us-east-1", bucket, true),
                () -> Future.succeededFuture(credentials),
                Checksums.CRC32C,
                PART_BYTES,
                8,
                4,
                TransferThrottle.UNLIMITED,
                new Random(1),
                StoreOptions.NONE);
    }
}
