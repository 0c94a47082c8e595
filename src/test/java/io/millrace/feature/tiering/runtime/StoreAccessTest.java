package io.millrace.feature.tiering.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.common.PartitionId;
import io.millrace.common.TopicId;
import io.millrace.feature.tiering.FaultyStore;
import io.millrace.feature.tiering.MemoryStore;
import io.millrace.feature.tiering.StoreFault;
import io.millrace.feature.tiering.format.Manifest;
import io.millrace.feature.tiering.format.ObjectNames;
import io.millrace.feature.tiering.s3.Checksums;
import io.millrace.feature.tiering.s3.Credentials;
import io.millrace.feature.tiering.s3.ObjectStore;
import io.millrace.feature.tiering.s3.StoreAddress;
import io.millrace.feature.tiering.s3.StoreFailure;
import io.millrace.feature.tiering.s3.StoreOptions;
import io.millrace.feature.tiering.s3.StoreSettings;
import io.millrace.feature.tiering.s3.TransferThrottle;
import io.millrace.log.file.DestructionReason;
import io.millrace.log.file.FileOpener;
import io.millrace.log.file.OpenFiles;
import io.millrace.log.remote.ChunkFiles;
import io.millrace.metadata.RemoteLogRange;
import io.millrace.partition.waiting.BlockingPool;
import io.millrace.testkit.Await;
import io.millrace.testkit.ManualClock;
import io.millrace.testkit.StoreServer;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.net.URI;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What is wrong with one object is told from what is wrong with the store. */
class StoreAccessTest {
    private final Vertx vertx = Vertx.vertx();
    private final MemoryStore memory = new MemoryStore();
    private final FaultyStore faulty = new FaultyStore(memory.port());
    private final ManualClock clock = new ManualClock(1_000_000);
    private final RemoteStorageHealth health = new RemoteStorageHealth(clock);
    private final ObjectStore store = storeAt(faulty.url());
    private final StoreAccess access = new StoreAccess(
            store, () -> new ObjectNames("", "cluster"), health, new RemoteStorageProbe(store, () -> "check", health));

    @BeforeEach
    void write() {
        memory.put("one", Buffer.buffer("0123456789"));
    }

    @AfterEach
    void close() {
        store.close().await();
        vertx.close().await();
        faulty.close();
        memory.close();
    }

    private ObjectStore storeAt(String url) {
        return new ObjectStore(
                vertx,
                new StoreSettings(
                        new StoreAddress(URI.create(url), "us-east-1", StoreServer.BUCKET, true),
                        () -> Future.succeededFuture(Credentials.NONE),
                        Checksums.NONE,
                        StoreSettings.PART_BYTES,
                        1,
                        1,
                        TransferThrottle.UNLIMITED,
                        new Random(1),
                        StoreOptions.NONE),
                clock);
    }

    @Test
    void aManifestIsCachedUntilItsPartitionIsForgotten(@TempDir Path directory) {
        PartitionId partition = new PartitionId(new TopicId(1, 2), 0);
        RemoteLogRange range = new RemoteLogRange(0, 1, 1, 0, 0, 0, 0, 0);
        memory.put(access.folder(partition) + ObjectNames.manifest(range), Buffer.buffer(Manifest.EMPTY.toBytes()));
        ChunkLoader loader = new ChunkLoader(
                access,
                new RemoteTrafficMetrics(),
                new ReadCache(clock, 1),
                new BlockingPool(vertx, "files", 1),
                new ChunkFiles(OpenFiles.unlimited(FileOpener.SYSTEM)),
                directory,
                vertx.getOrCreateContext());
        Manifest first = loader.manifest(partition, range).await();
        assertThat(loader.manifest(partition, range).await()).isSameAs(first);

        loader.forget(partition::equals);

        assertThat(loader.manifest(partition, range).await()).isEqualTo(first).isNotSameAs(first);
    }

    private void failsAlone(String word) {
        assertThatThrownBy(() -> access.execute(open -> open.read("one", 8, 2)).await())
                .matches(StoreFailure::ofObject)
                .hasMessageContaining("one")
                .hasMessageContaining(word);
        assertThat(health.outage()).isEmpty();
    }

    @Test
    void anObjectThatIsGoneOrTooShortIsNoTroubleOfTheStore() {
        memory.change("one", object -> object.slice(0, 9));
        failsAlone("truncated");
        memory.change("one", object -> object.slice(0, 5));
        failsAlone("truncated");
        memory.remove("one");
        failsAlone("does not exist");
    }

    @Test
    void anObjectThatIsRefusedAloneIsNoTroubleOfTheStore() {
        memory.forbid((method, key) -> key.equals("one"));
        failsAlone("403");
        memory.forbid((method, key) -> false);
        faulty.faults((method, path) -> path.endsWith("one") ? StoreFault.BROKEN : StoreFault.NONE);
        failsAlone("500");
    }

    @Test
    void anObjectThatAloneGetsNoAnswerIsNoTroubleOfTheStore() {
        faulty.faults((method, path) -> path.endsWith("one") ? StoreFault.CUT : StoreFault.NONE);
        failsAlone("no complete response");

        faulty.faults((method, path) -> StoreFault.CUT);
        assertThatThrownBy(() -> access.execute(open -> open.read("one", 8, 2)).await())
                .matches(failure -> !StoreFailure.ofObject(failure));
        assertThat(health.outage()).isPresent();
    }

    @Test
    void anAnswerWithoutALengthThatBreaksOffSaysNothingOfTheObject() {
        int port = vertx.createNetServer()
                .connectHandler(socket ->
                        socket.handler(request -> socket.end(Buffer.buffer("HTTP/1.1 206 Partial Content\r\n\r\n8"))))
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();

        assertThatThrownBy(() ->
                        storeAt("http://127.0.0.1:" + port).read("one", 8, 2).await())
                .matches(StoreFailure::temporary)
                .hasMessageContaining("incomplete response");
    }

    @Test
    void aConnectionThatIsCutDoesNotHideWhyTheStoreRefuses() {
        memory.forbid((method, key) -> method.equals("PUT"));
        assertThatThrownBy(() -> access.execute(open -> open.put("two", Buffer.buffer("2")))
                        .await())
                .hasMessageContaining("not allowed to write");

        faulty.faults((method, path) -> StoreFault.CUT);
        assertThatThrownBy(() -> access.execute(open -> open.put("two", Buffer.buffer("2")))
                        .await())
                .matches(StoreFailure::temporary);

        assertThat(health.outage().orElseThrow().message()).contains("not allowed to write");
    }

    @Test
    void aStoreThatListsObjectsByOtherNamesIsInTroubleUntilItDoesNot() {
        RemoteStorageProbe trial = new RemoteStorageProbe(store, () -> "check", health);
        memory.listAs(key -> key.substring(1));

        assertThatThrownBy(() -> trial.run().await()).hasMessageContaining("not listed under that name");
        Await.until("it is noted", () -> health.outage().isPresent());

        memory.listAs(key -> key);
        Await.until("it is well", () -> trial.run().map(true).otherwise(false).await());
    }

    @Test
    void aMissingRightToListIsNotCalledOneToRead() {
        memory.forbid((method, key) -> key.isEmpty());

        assertThatThrownBy(() -> access.list("").toList().await()).hasMessageContaining("not allowed to list");
    }

    @Test
    void aStoreThatLetsNobodyReadIsInTroubleUntilItDoes() {
        memory.forbid((method, key) -> method.equals("GET") && !key.isEmpty());

        assertThatThrownBy(() -> access.execute(open -> open.read("one", 8, 2)).await())
                .matches(failure -> !StoreFailure.ofObject(failure))
                .hasMessageContaining("not allowed to read");
        access.execute(open -> open.put("two", Buffer.buffer("2"))).await();
        assertThat(health.outage()).as("writing alone is not enough").isPresent();

        memory.forbid((method, key) -> false);
        access.execute(open -> open.put("two", Buffer.buffer("2"))).await();
        Await.until("it is well", () -> health.outage().isEmpty());
    }

    @Test
    void aRetentionPolicyIsNoOutage() {
        memory.retain(key -> true);

        for (int run = 0; run < 10; run++) {
            new RemoteStorageProbe(store, () -> "check", health).run().await();
        }

        assertThatThrownBy(() -> access.execute(open -> open.delete("one", DestructionReason.NO_RECORDS))
                        .await())
                .matches(StoreFailure::ofObject)
                .hasMessageContaining("RetentionPolicyNotMet");
        assertThat(health.outage()).isEmpty();
    }

    @Test
    void aRejectedReadDoesNotMeanThatTheObjectIsLost() {
        memory.forbid((method, key) -> key.equals("one"));

        assertThatThrownBy(() -> access.execute(open -> open.read("one", 8, 2)).await())
                .matches(failure -> !TieredReads.isPermanent(UnreadableRecordsException.of(failure, 0, 10)));
    }
}
