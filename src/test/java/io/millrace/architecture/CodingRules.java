package io.millrace.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noCodeUnits;
import static io.millrace.architecture.Sources.ours;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.AccessTarget.CodeUnitAccessTarget;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.millrace.common.Clock;
import io.millrace.common.SystemClock;
import java.io.File;
import java.nio.file.CopyOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.util.Set;

/** Rules on time, concurrency, files and names. */
final class CodingRules {
    private static final String[] COMMANDS = ours("cli..", "feature.*.cli..");

    /** The classes that write timestamps, or compute the age of something that has one. */
    private static final Set<String> WALL_CLOCK_USERS = Set.of(ours(
            "coordinator.group.service.GroupMonitor",
            "coordinator.group.service.RaisedAlerts",
            "coordinator.runtime.LoadedShard",
            "coordinator.transaction.service.BlockProducerIds",
            "coordinator.transaction.service.TransactionOwners",
            "feature.backup.restore.ExpiryHold",
            "feature.backup.source.BackupMonitor",
            "feature.backup.source.SnapshotCapture",
            "feature.balancer.runtime.Balancer",
            "feature.balancer.runtime.RecentMoves",
            "feature.iceberg.IcebergWiring",
            "feature.iceberg.http.TableKeys",
            "feature.iceberg.replication.DataFileCleaner",
            "feature.iceberg.runtime.TableUpdater",
            "feature.mirror.runtime.RecordVerifier",
            "feature.queues.StoredShareProgress",
            "feature.queues.dlq.DeadLetterWriter",
            "feature.queues.http.dlq.DeadLetterMonitor",
            "feature.queues.http.queue.QueueCountsResource",
            "feature.queues.partition.JobDelays",
            "feature.queues.partition.SharePartitionLoader",
            "feature.queues.partition.ShareStateWriter",
            "feature.queues.state.ShareStateTrimmer",
            "feature.schedules.delivery.Dispatcher",
            "feature.schedules.http.LeaderRequests",
            "feature.schedules.runtime.RecordValidation",
            "feature.schedules.runtime.ScheduleMonitor",
            "feature.schedules.runtime.Schedules",
            "feature.search.query.CopyAttempts",
            "feature.search.query.CopyWriter",
            "feature.tiering.identity.RefreshingCredentials",
            "feature.tiering.runtime.Backups",
            "feature.tiering.runtime.RemoteRetentionEstimator",
            "feature.tiering.runtime.SegmentUploadTask",
            "feature.tiering.runtime.TieredStorageMetrics",
            "feature.tiering.runtime.UploadStatus",
            "feature.tiering.s3.StoreClient",
            "http.alert.TokenExpiry",
            "http.admin.AdminTransactionResource",
            "http.app.BatchValidation",
            "http.checklist.ChecklistResource",
            "http.clients.TopicActivityResource",
            "http.deleted.DeletedTopicDescriptions",
            "http.records.ExpiryCheck",
            "http.records.RecordProducer",
            "http.server.HttpClientTracker",
            "http.stream.StreamCheckpoints",
            "http.user.LocalPasswordClients",
            "http.user.PasswordResource",
            "http.user.UserResource",
            "kafka.net.tracking.ConnectionTracker",
            "log.LogEnvironment",
            "log.LogState",
            "log.backup.LastLoss",
            "log.directory.LogMoves",
            "log.file.SetAsideLogs",
            "log.recovery.LogLoader",
            "log.recovery.TruncatedTails",
            "metadata.service.ApiTokenService",
            "metadata.service.ExpiredTokenCleaner",
            "metadata.service.TokenService",
            "monitoring.NodeHistory",
            "monitoring.audit.TopicDelivery",
            "monitoring.clients.ClientTable",
            "monitoring.clients.TopicActivity",
            "partition.append.RestoreRules",
            "partition.disk.DeletedTopicPurger",
            "partition.housekeeping.Compaction",
            "partition.housekeeping.LogScrubber",
            "partition.service.HostedTransactionMarkers",
            "security.audit.AuditLog",
            "security.login.ListenerUserDirectory",
            "security.login.OidcSessions",
            "security.login.SessionTokens",
            "security.tls.KeyReloader",
            "server.AdminRouteWiring",
            "server.StoppedProducerAlert",
            "server.port.CertificateExpiry",
            "server.port.EncryptedPort",
            "server.port.InterBrokerTls",
            "server.port.PortSecurity",
            "server.port.SecureListenerSetup"));

    private CodingRules() {}

    @ArchTest
    static final ArchRule timeComesFromTheClock = noClasses()
            .that()
            .resideOutsideOfPackages(COMMANDS)
            .and()
            .doNotBelongToAnyOf(SystemClock.class)
            .should()
            .callMethod(System.class, "currentTimeMillis")
            .orShould()
            .callMethod(System.class, "nanoTime")
            .orShould()
            .callMethod(Thread.class, "sleep", long.class);

    /** Error Prone finds the implicit uses. Main sets the locale for libraries, and the other listed classes show a time to the user, or read one that the user typed. */
    @ArchTest
    static final ArchRule nothingDependsOnTheLocaleOrTheTimeZone = noClasses()
            .that()
            .haveNameNotMatching(".*\\.(Main|LogLine|InstantText)")
            .should()
            .accessTargetWhere(DescribedPredicate.<JavaAccess<?>>describe(
                    "it reads or sets a default of the JVM",
                    access -> access.getTarget()
                            .getFullName()
                            .matches("java\\.\\w+\\.(Locale|TimeZone|ZoneId|Clock)\\.([gs]etDefault|systemDefault).*")))
            .because("stored names and wire text must be the same everywhere, also in an application's JVM");

    @ArchTest
    static final ArchRule deadlinesDoNotUseTheWallClock = noClasses()
            .that()
            .resideOutsideOfPackages(COMMANDS)
            .and()
            .resideOutsideOfPackages(ours("security.delegation", "security.token"))
            .and(not(DescribedPredicate.<JavaClass>describe(
                    "are listed in WALL_CLOCK_USERS",
                    type -> WALL_CLOCK_USERS.contains(type.getName().replaceFirst("\\$.*", "")))))
            .should()
            .callMethod(Clock.class, "nowMs")
            .because("the wall clock may jump");

    /**
     * A rename alone does not survive a power failure. The logs order their own fsyncs, the audit log renames only old
     * files, and the JUnit fixture can use nothing but the JDK.
     */
    @ArchTest
    static final ArchRule filesAreReplacedDurably = noClasses()
            .that()
            .resideOutsideOfPackages(ours("common.file", "log..", "metadata.log"))
            .and()
            .doNotHaveFullyQualifiedName("io.millrace.security.audit.EventFile")
            .and()
            .doNotHaveFullyQualifiedName("io.millrace.junit.NodeJar")
            .should()
            .callMethod(Files.class, "move", Path.class, Path.class, CopyOption[].class)
            .because("FileReplacement does it safely");

    /** The listed classes create directories before a broker starts, or for a command. */
    @ArchTest
    static final ArchRule aMissingLogDirectoryIsNotRecreated = noClasses()
            .that()
            .resideOutsideOfPackages(COMMANDS)
            .and()
            .haveNameNotMatching(".*\\.(FileMetadataLog|LogDirectory|RestoreDirectories|Tiering|PrivateFiles|NodeJar)")
            .should()
            .callMethod(Files.class, "createDirectories", Path.class, FileAttribute[].class)
            .orShould()
            .callMethod(File.class, "mkdirs")
            .because("its disk may be unmounted; use Directories.createWithoutParent");

    @ArchTest
    static final ArchRule noMethodIsSynchronized = noCodeUnits()
            .that()
            .areDeclaredInClassesThat(not(resideInAnyPackage(COMMANDS)))
            .should()
            .haveModifier(JavaModifier.SYNCHRONIZED);

    @ArchTest
    static final ArchRule futuresAreVertxFutures = noClasses()
            .that()
            .resideOutsideOfPackages(COMMANDS)
            .should()
            .dependOnClassesThat()
            .haveFullyQualifiedName("java.util.concurrent.CompletableFuture");

    @ArchTest
    static final ArchRule namesSayWhatAThingIs = classes()
            .should()
            .haveNameNotMatching(
                    ".*\\.(?!LogManager|ProducerStateManager)[A-Za-z]*(Manager|Helper|Utils?|Impl|Base|Data|Info)");

    /**
     * Commands wait for their user or their child processes, as does the JUnit fixture. The waits of use cases and of the
     * resource worker are failed when the broker stops. The parallel loader and fsync wait only for their own disk I/O, which cannot be
     * canceled.
     */
    @ArchTest
    static final ArchRule blockingWaitsHaveATimeout = noClasses()
            .that()
            .resideOutsideOfPackages(COMMANDS)
            .and()
            .haveNameNotMatching(".*\\.(TimedWait|UseCases|NodeProcess|ResourceWorker|ParallelLogLoader|ParallelFsync)")
            .should()
            .accessTargetWhere(DescribedPredicate.describe("it blocks without a timeout", CodingRules::isUntimedWait))
            .because("startup and shutdown must not hang; use TimedWait");

    private static boolean isUntimedWait(JavaAccess<?> access) {
        if (!(access.getTarget() instanceof CodeUnitAccessTarget target)) {
            return false;
        }
        JavaClass owner = target.getOwner();
        boolean noArguments = target.getRawParameterTypes().isEmpty();
        return switch (target.getName()) {
            case "await" ->
                owner.isAssignableTo(io.vertx.core.Future.class)
                        ? target.getRawParameterTypes().stream()
                                .allMatch(type -> type.isAssignableTo(io.vertx.core.Future.class))
                        : noArguments && !owner.getPackageName().startsWith("io.millrace");
            case "get", "sync", "syncUninterruptibly" ->
                noArguments && owner.isAssignableTo(java.util.concurrent.Future.class);
            case "join", "take", "acquire", "acquireUninterruptibly", "awaitUninterruptibly", "wait", "waitFor" ->
                noArguments && owner.getPackageName().startsWith("java.");
            default -> false;
        };
    }
}
