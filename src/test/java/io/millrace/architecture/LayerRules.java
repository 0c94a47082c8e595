package io.millrace.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static io.millrace.architecture.Sources.ours;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaConstructor;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.millrace.http.ApiRequest;
import io.millrace.http.cluster.BrokerCall;
import io.millrace.http.cluster.ForwardedRequests;
import io.millrace.log.file.DestructionReason;
import io.millrace.log.file.RecordDestruction;
import io.millrace.log.file.SetAsideLog;
import io.millrace.partition.PartitionOwner;
import io.millrace.partition.PartitionVerticle;
import io.millrace.partition.PartitionWriter;
import io.millrace.partition.RoleChanges;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Which of our packages may use which. {@link FeatureIsolationTest} has the rules for features. */
final class LayerRules {
    /** Lowest first. Each layer may use only those before it, and only the root package may use the last. */
    private static final List<String> LAYERS = List.of(
            "junit",
            "common",
            "log",
            "filter",
            "security",
            "metadata",
            "cluster",
            "partition",
            "coordinator",
            "monitoring",
            "service",
            "kafka",
            "http",
            "cli",
            "feature",
            "server");

    private static final Pattern MAY_USE = Pattern.compile("May use ([a-z0-9., ]+?)\\.\\s");

    private LayerRules() {}

    @ArchTest
    static void everyClassIsInALayer(JavaClasses classes) {
        Stream<String> layers = LAYERS.stream().map(layer -> layer + "..");
        classes()
                .should()
                .resideInAnyPackage(ours(Stream.concat(Stream.of(""), layers).toArray(String[]::new)))
                .check(classes);
    }

    @ArchTest
    static void layersUseOnlyLowerLayers(JavaClasses classes) {
        List<String> allowed = new ArrayList<>();
        for (String layer : LAYERS) {
            mayUse(layer + "..", allowed.toArray(String[]::new)).check(classes);
            allowed.add(layer + "..");
        }
    }

    @ArchTest
    static final ArchRule packagesHaveNoCycles =
            slices().matching("io.millrace.(**)").should().beFreeOfCycles();

    /** "May use a, b and c." lists what a package uses besides its own subpackages. "common" includes its subpackages. */
    @ArchTest
    static void packagesUseOnlyWhatTheirCommentsList(JavaClasses classes) throws IOException {
        SortedMap<String, String> comments = Sources.packageComments();
        comments.forEach((name, comment) -> {
            assertThat(comment)
                    .as("a dependency rule of %s in a form that is not enforced", name)
                    .doesNotContainPattern("(?i)may depend on|depends (only )?on (only|nothing|\\{@code)");
            if (comment.toLowerCase(Locale.ROOT).contains("may use ")) {
                Matcher rule = MAY_USE.matcher(comment);
                assertThat(rule.find())
                        .as("%s has a well-formed 'May use' sentence", name)
                        .isTrue();
                List<String> listed = List.of(rule.group(1).split(", | and ", -1));
                assertThat(comments.keySet())
                        .as("the packages that %s lists exist", name)
                        .containsAll(listed);
                Stream<String> allowed = Stream.concat(
                        Stream.of(name + ".."), listed.stream().map(used -> used.equals("common") ? "common.." : used));
                mayUse(name, allowed.toArray(String[]::new)).check(classes);
            }
        });
    }

    @ArchTest
    static final ArchRule metadataDoesNotUseTheLog = mayUse("metadata..", "security..", "common..");

    @ArchTest
    static final ArchRule securityDoesNotUseTheLog = mayUse("security..", "common..");

    /** Commands are clients. They read files, but reach a running broker only through its ports. */
    @ArchTest
    static final ArchRule commandsDoNotUseTheBroker =
            mayUse("cli..", "common..", "log.record", "security..", "metadata..", "service.reset", "http..");

    @ArchTest
    static final ArchRule commandsUseOnlyTheRecordsOfTheHttpApi = noClasses()
            .that()
            .resideInAnyPackage(ours("cli.."))
            .should()
            .dependOnClassesThat(resideInAnyPackage(ours("http.."))
                    .and(not(resideInAnyPackage(ours("http.json"))))
                    .and(DescribedPredicate.describe(
                            "are not values", (JavaClass type) -> !type.isRecord() && !type.isEnum())));

    @ArchTest
    static final ArchRule handlersGoThroughServices = noClasses()
            .that()
            .resideInAnyPackage(
                    ours("kafka.api..", "http..", "feature.*.kafka..", "feature.*.http..", "feature.search.."))
            .should()
            .dependOnClassesThat(resideInAnyPackage(ours("partition..", "log..", "kafka.net.."))
                    .and(not(resideInAnyPackage(ours("partition.[service|transaction|disk|logdir]", "log.record..")))));

    /** Other code calls a service, or makes a {@link BrokerCall}. */
    @ArchTest
    static final ArchRule onlyTheServerBuildsRequests = noClasses()
            .that()
            .resideOutsideOfPackages(ours("http.server"))
            .and()
            .doNotBelongToAnyOf(ApiRequest.class, ForwardedRequests.class)
            .should()
            .accessTargetWhere(DescribedPredicate.describe(
                    "it is a constructor of ApiRequest",
                    (JavaAccess<?> access) -> access.getTargetOwner().isEquivalentTo(ApiRequest.class)
                            && access.getName().equals(JavaConstructor.CONSTRUCTOR_NAME)))
            .because("a request comes from a client, directly or through another broker");

    @ArchTest
    static final ArchRule onlyTheWiringUsesTheSockets = usedOnlyBy("kafka.net..", "server..", "feature.*");

    @ArchTest
    static final ArchRule segmentsAndFilesStayInTheLog = noClasses()
            .that()
            .resideOutsideOfPackages(ours("log.."))
            .should()
            .dependOnClassesThat(resideInAnyPackage(ours("log.[file|segment|salvage].."))
                    .and(not(JavaClass.Predicates.belongToAnyOf(
                            DestructionReason.class, RecordDestruction.class, SetAsideLog.class))));

    /** These are public only for the pool of owners. Other code asks a {@code HostedPartition}. */
    @ArchTest
    static final ArchRule ownersStayBehindTheirPartitions = noClasses()
            .that()
            .resideOutsideOfPackages(ours("partition", "partition.[hosting|leadership]"))
            .should()
            .dependOnClassesThat(JavaClass.Predicates.belongToAnyOf(
                    PartitionOwner.class, PartitionVerticle.class, PartitionWriter.class, RoleChanges.class));

    @ArchTest
    static final ArchRule appendsStayInThePartitionLayer = usedOnlyBy("partition.append", "partition..");

    @ArchTest
    static final ArchRule groupStateStaysInItsCoordinator =
            usedOnlyBy("coordinator.group.[classic|consumer|migration|offset|share]..", "coordinator.group..");

    @ArchTest
    static final ArchRule onlyCommandsAndWiringUseTheCommandLine =
            usedOnlyBy("cli..", "", "server..", "feature", "feature.*", "feature.*.cli..");

    @ArchTest
    static final ArchRule onlyTheTestApiUsesItsInternals = usedOnlyBy("junit..", "");

    private static ArchRule usedOnlyBy(String part, String... users) {
        return noClasses()
                .that()
                .resideOutsideOfPackages(ours(users))
                .and()
                .resideOutsideOfPackages(ours(part))
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(ours(part));
    }

    private static ArchRule mayUse(String part, String... allowed) {
        return classes()
                .that()
                .resideInAnyPackage(ours(part))
                .should()
                .onlyDependOnClassesThat(resideInAnyPackage(ours(allowed))
                        .or(resideInAnyPackage(ours(part)))
                        .or(not(resideInAPackage("io.millrace.."))));
    }
}
