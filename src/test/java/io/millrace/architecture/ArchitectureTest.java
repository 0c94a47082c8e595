package io.millrace.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noCodeUnits;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.millrace.common.Clock;
import io.millrace.common.SystemClock;
import java.io.IOException;
import java.nio.file.CopyOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The dependency directions of the code base. Think before editing a rule: each one keeps a part testable without the
 * others.
 */
@AnalyzeClasses(packages = "io.millrace", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {
    private static final Pattern MAY_USE = Pattern.compile("May use ([a-z., ]+?)\\.\\s");

    private static final String[] PURE = {
        "io.millrace.security.audit..",
        "io.millrace.common..",
        "io.millrace.common.config..",
        "io.millrace.log.record..",
        "io.millrace.log..",
        "io.millrace.feature.tiering.format",
        "io.millrace.partition.replica..",
        "io.millrace.metadata",
        "io.millrace.metadata.controller..",
        "io.millrace.metadata.log..",
        "io.millrace.metadata.quorum..",
        "io.millrace.coordinator",
        "io.millrace.coordinator.group..",
        "io.millrace.feature.schemas.coordinator..",
        "io.millrace.feature.queues.coordinator..",
        "io.millrace.feature.iceberg.coordinator..",
        "io.millrace.coordinator.transaction..",
        "io.millrace.log.filter..",
        "io.millrace.feature.schemas.type..",
        "io.millrace.feature.iceberg.table..",
        "io.millrace.feature.iceberg.parquet..",
        "io.millrace.security.quota..",
        "io.millrace.security.access..",
        "io.millrace.security.delegation..",
        "io.millrace.security.keys..",
        "io.millrace.security.tls..",
        "io.millrace.security.login..",
        "io.millrace.security.own..",
        "io.millrace.security.token.."
    };

    @ArchTest
    static final ArchRule packagesHaveNoCycles =
            slices().matching("io.millrace.(**)").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule pureCodeKnowsNoFramework = noClasses()
            .that()
            .resideInAnyPackage(PURE)
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.vertx..", "com.hazelcast..", "org.apache.kafka..", "io.netty..");

    @ArchTest
    static final ArchRule kafkaTypesStayAtTheEdge = noClasses()
            .that()
            .resideOutsideOfPackages(
                    "io.millrace.kafka.protocol..",
                    "io.millrace.kafka.api..",
                    "io.millrace.kafka.net..",
                    "io.millrace.cli..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("org.apache.kafka..");

    @ArchTest
    static final ArchRule nettyStaysInTheSockets = noClasses()
            .that()
            .resideOutsideOfPackages(
                    "io.millrace.kafka.net..", "io.millrace.kafka.protocol..", "io.millrace.http.server..")
            .and()
            .haveNameNotMatching(
                    "io.millrace.feature.tiering.s3.(ResponseBodyInterceptor|FileBodySender)") // Part of the sockets to
            // a store.
            .should()
            .dependOnClassesThat()
            .resideInAPackage("io.netty..");

    @ArchTest
    static final ArchRule registriesOfFiguresStayInTelemetry = noClasses()
            .that()
            .resideOutsideOfPackage("io.millrace.monitoring.prometheus..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.micrometer..", "io.prometheus..", "io.vertx.micrometer..");

    @ArchTest
    static final ArchRule channelsStayInStorageAndSliceWriting = noClasses()
            .that()
            .resideOutsideOfPackages(
                    "io.millrace.common.file..",
                    "io.millrace.log..",
                    "io.millrace.metadata.log..",
                    "io.millrace.metadata.quorum..",
                    "io.millrace.log.record..",
                    "io.millrace.kafka.net..",
                    "io.millrace.cli..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("java.nio.channels..");

    /**
     * Whoever renames a file into its place by himself forgets that the power may go. The log and the journal force theirs in an order of
     * their own; a trail that begins a new file renames old ones, and the jar for JUnit has nothing but the JDK.
     */
    @ArchTest
    static final ArchRule filesGetTheirNamesWhenTheyAreOnTheDisk = noClasses()
            .that()
            .resideOutsideOfPackages("io.millrace.common.file..", "io.millrace.log..", "io.millrace.metadata.log..")
            .and()
            .doNotHaveFullyQualifiedName("io.millrace.security.audit.EventFile")
            .and()
            .doNotHaveFullyQualifiedName("io.millrace.NodeJar")
            .should()
            .callMethod(Files.class, "move", Path.class, Path.class, CopyOption[].class)
            .because("FileReplacement does it safely");

    @ArchTest
    static final ArchRule commonDependsOnNothing = noClasses()
            .that()
            .resideInAPackage("io.millrace.common..")
            .should()
            .dependOnClassesThat(resideInAPackage("io.millrace..").and(not(resideInAPackage("io.millrace.common.."))));

    @ArchTest
    static final ArchRule recordsDependOnCommonOnly = onlyOurs("io.millrace.log.record..", "io.millrace.common..");

    @ArchTest
    static final ArchRule filtersKnowRecordsOnly =
            onlyOurs("io.millrace.log.filter..", "io.millrace.log.record..", "io.millrace.common..");

    @ArchTest
    static final ArchRule accessRulesKnowNobody = onlyOurs("io.millrace.security.access..", "io.millrace.common..");

    @ArchTest
    static final ArchRule keysKnowNobody = onlyOurs("io.millrace.security.keys..", "io.millrace.common..");

    @ArchTest
    static final ArchRule loginsKnowNobody = onlyOurs("io.millrace.security.login..", "io.millrace.common..");

    @ArchTest
    static final ArchRule tlsSettingsKnowNoSockets = onlyOurs(
            "io.millrace.security.tls..",
            "io.millrace.security.keys..",
            "io.millrace.common.config..",
            "io.millrace.common..");

    @ArchTest
    static final ArchRule celStaysInItsPackage = noClasses()
            .that()
            .resideOutsideOfPackage("io.millrace.log.filter.cel..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("dev.cel..");

    @ArchTest
    static final ArchRule tokensAreReadInTheirPackage = noClasses()
            .that()
            .resideOutsideOfPackage("io.millrace.security.token..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("org.jose4j..");

    @ArchTest
    static final ArchRule avroStaysInItsPackage = noClasses()
            .that()
            .resideOutsideOfPackage("io.millrace.feature.schemas.avro..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("org.apache.avro..");

    @ArchTest
    static final ArchRule configDependsOnCommonOnly = onlyOurs("io.millrace.common.config..", "io.millrace.common..");

    @ArchTest
    static final ArchRule storageIsAboveRecords = onlyOurs(
            "io.millrace.log..", "io.millrace.log.record..", "io.millrace.common.config..", "io.millrace.common..");

    @ArchTest
    static final ArchRule clusterKnowsNoStorage = onlyOurs(
            "io.millrace.metadata..",
            "io.millrace.security.quota..",
            "io.millrace.security.access..",
            "io.millrace.security.delegation..",
            "io.millrace.security.login..",
            "io.millrace.common.config..",
            "io.millrace.common..");

    @ArchTest
    static final ArchRule coordinatorsDependOnCommonOnly = onlyOurs("io.millrace.coordinator", "io.millrace.common..");

    @ArchTest
    static final ArchRule groupsKnowOnlyWhatACoordinatorIs =
            onlyOurs("io.millrace.coordinator.group..", "io.millrace.coordinator", "io.millrace.common..");

    @ArchTest
    static final ArchRule callsBetweenNodesKnowNotWhatTheyAreFor =
            onlyOurs("io.millrace.cluster.rpc..", "io.millrace.common..");

    @ArchTest
    static final ArchRule shareGroupsKnowOnlyWhatACoordinatorIs =
            onlyOurs("io.millrace.feature.queues.coordinator..", "io.millrace.coordinator", "io.millrace.common..");

    @ArchTest
    static final ArchRule transactionsKnowOnlyWhatACoordinatorIs =
            onlyOurs("io.millrace.coordinator.transaction..", "io.millrace.coordinator", "io.millrace.common..");

    @ArchTest
    static final ArchRule handlersGoThroughServices = noClasses()
            .that()
            .resideInAnyPackage("io.millrace.kafka.api..", "io.millrace.http..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.millrace.partition..", "io.millrace.log..", "io.millrace.kafka.net..");

    @ArchTest
    static final ArchRule nobodyDependsOnTheSockets = noClasses()
            .that()
            .resideOutsideOfPackages("io.millrace.server..", "io.millrace.kafka.net..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("io.millrace.kafka.net..");

    @ArchTest
    static final ArchRule nobodyDependsOnHttp = noClasses()
            .that()
            .resideOutsideOfPackages("io.millrace.server..", "io.millrace.http..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("io.millrace.http..");

    @ArchTest
    static final ArchRule onlyTheFrontDoorKnowsTheNode = known("io.millrace.server..", "io.millrace");

    @ArchTest
    static final ArchRule segmentsAndFilesStayInStorage =
            known("io.millrace.log.[file|segment]..", "io.millrace.log..");

    @ArchTest
    static final ArchRule stateOfGroupsStaysInTheirCoordinator = known(
            "io.millrace.coordinator.group.[classic|consumer|migration|offset|share]..",
            "io.millrace.coordinator.group..");

    @ArchTest
    static final ArchRule commandsStayInTheCommandLine =
            known("io.millrace.cli..", "io.millrace", "io.millrace.server");

    /** Where a package-info says "May use a, b and c.", it means it. */
    @ArchTest
    static void packagesUseWhatTheySay(JavaClasses classes) throws IOException {
        Path sources = Path.of("src/main/java");
        try (Stream<Path> files = Files.walk(sources)) {
            for (Path file :
                    files.filter(found -> found.endsWith("package-info.java")).toList()) {
                Matcher said = MAY_USE.matcher(Files.readString(file).replaceAll("\\s+\\* ", " "));
                if (said.find()) {
                    String[] allowed = Arrays.stream(said.group(1).split(", | and "))
                            .map(name -> "io.millrace." + (name.equals("common") ? "common.." : name))
                            .toArray(String[]::new);
                    String of = sources.relativize(file).getParent().toString().replace('/', '.');
                    onlyOurs(of, allowed).check(classes);
                }
            }
        }
    }

    @ArchTest
    static final ArchRule timeComesFromTheClock = noClasses()
            .that()
            .resideOutsideOfPackage("io.millrace.cli..")
            .and()
            .doNotBelongToAnyOf(SystemClock.class)
            .should()
            .callMethod(System.class, "currentTimeMillis")
            .orShould()
            .callMethod(System.class, "nanoTime")
            .orShould()
            .callMethod(Thread.class, "sleep", long.class);

    /** The wall clock may jump: it is for timestamps that others see, and for ages of what carries one; never for deadlines. */
    @ArchTest
    static final ArchRule onlyTheseAskTheWallClock = noClasses()
            .that()
            .resideOutsideOfPackages(
                    "io.millrace.cli..",
                    "io.millrace.feature.iceberg.http..",
                    "io.millrace.security.delegation..",
                    "io.millrace.security.token..")
            .and()
            .doNotHaveFullyQualifiedName("io.millrace.feature.mirror.runtime.RecordVerifier")
            .and()
            .doNotHaveFullyQualifiedName("io.millrace.feature.iceberg.runtime.OrphanFileCleaner")
            .and()
            .doNotHaveFullyQualifiedName("io.millrace.feature.iceberg.runtime.TableUpdater")
            .and()
            .doNotHaveFullyQualifiedName("io.millrace.feature.tiering.runtime.RemoteRetentionEstimator")
            .and()
            .doNotHaveFullyQualifiedName("io.millrace.security.audit.AuditLog")
            .and()
            .doNotHaveFullyQualifiedName("io.millrace.monitoring.audit.TopicDelivery")
            .and()
            .doNotHaveFullyQualifiedName("io.millrace.server.AdminRoutes")
            .and()
            .doNotHaveFullyQualifiedName("io.millrace.server.port.InterBrokerTls")
            .and()
            .doNotHaveFullyQualifiedName("io.millrace.server.port.SecureListenerSetup")
            .and()
            .doNotHaveFullyQualifiedName("io.millrace.coordinator.runtime.LoadedShard")
            .and()
            .doNotHaveFullyQualifiedName("io.millrace.http.admin.AdminTransactionResource")
            .and()
            .doNotHaveFullyQualifiedName("io.millrace.http.records.RecordProducer")
            .and()
            .doNotHaveFullyQualifiedName("io.millrace.partition.housekeeping.Compaction")
            .and()
            .doNotHaveFullyQualifiedName("io.millrace.feature.queues.partition.SharePartitionLoader")
            .and()
            .doNotHaveFullyQualifiedName("io.millrace.feature.queues.dlq.DeadLetterWriter")
            .and()
            .doNotHaveFullyQualifiedName(
                    "io.millrace.feature.tiering.s3.StoreClient") // Requests are signed with the time.
            .and()
            .doNotHaveFullyQualifiedName("io.millrace.feature.tiering.runtime.SegmentUploadTask")
            .and()
            .doNotHaveFullyQualifiedName(
                    "io.millrace.feature.tiering.runtime.TieringScheduler") // Deleted topics have their time.
            .and()
            .doNotHaveFullyQualifiedName("io.millrace.feature.tiering.runtime.TieredStorageMetrics")
            .and()
            .doNotHaveFullyQualifiedName("io.millrace.feature.tiering.runtime.UploadStatus") // Ages of segments.
            .and()
            .doNotHaveFullyQualifiedName("io.millrace.security.tls.KeyReloader")
            .and()
            .doNotHaveFullyQualifiedName("io.millrace.security.login.SessionTokens")
            .and()
            .doNotHaveFullyQualifiedName("io.millrace.security.login.OidcSessions")
            .and()
            .haveNameNotMatching(
                    "io[.]millrace[.]service[.](group[.](GroupMonitor|RaisedAlerts)|data[.]HostedTransactionMarkers|figures[.]NodeHistory|metadata[.](TokenService|ExpiredTokenCleaner)).*")
            .and()
            .haveNameNotMatching("io[.]millrace[.]storage[.](LogLoader|directory[.]LogMoves|LogState)")
            .should()
            .callMethod(Clock.class, "nowMs");

    @ArchTest
    static final ArchRule nobodyIsSynchronized = noCodeUnits()
            .that()
            .areDeclaredInClassesThat(not(resideInAPackage("io.millrace.cli..")))
            .should()
            .haveModifier(JavaModifier.SYNCHRONIZED);

    @ArchTest
    static final ArchRule futuresAreVertxFutures = noClasses()
            .that()
            .resideOutsideOfPackage("io.millrace.cli..")
            .should()
            .dependOnClassesThat()
            .haveFullyQualifiedName("java.util.concurrent.CompletableFuture");

    @ArchTest
    static final ArchRule namesSayWhatAThingIs = classes()
            .should()
            .haveNameNotMatching(
                    ".*\\.(?!LogManager|ProducerStateManager)[A-Za-z]*(Manager|Helper|Utils?|Impl|Base|Data|Info)");

    /** A part whose classes are public for its neighbours alone. */
    private static ArchRule known(String part, String... by) {
        String[] with = Arrays.copyOf(by, by.length + 1);
        with[by.length] = part;
        return noClasses()
                .that()
                .resideOutsideOfPackages(with)
                .should()
                .dependOnClassesThat()
                .resideInAPackage(part);
    }

    private static ArchRule onlyOurs(String of, String... allowed) {
        String[] with = Arrays.copyOf(allowed, allowed.length + 1);
        with[allowed.length] = of;
        return classes()
                .that()
                .resideInAPackage(of)
                .should()
                .onlyDependOnClassesThat(resideInAnyPackage(with).or(not(resideInAPackage("io.millrace.."))));
    }
}
