package io.millrace.architecture;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static io.millrace.architecture.Sources.ours;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.millrace.common.concurrent.UseCases;
import io.millrace.feature.BrokerFeature;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Use cases are in services, and routes, handlers and commands only translate. */
final class UseCaseRules {
    private static final Path EXCEPTIONS = Path.of("src/test/resources/io/millrace/architecture");
    private static final Set<String> CHAINING = Set.of("compose", "flatMap", "transform");

    private static final Predicate<JavaClass> TRANSLATORS = resideInAnyPackage(
            ours("http..", "kafka.api..", "cli..", "feature.*.http..", "feature.*.kafka..", "feature.*.cli.."));

    /** They implement HTTP itself. */
    private static final Predicate<JavaClass> TRANSPORT = resideInAnyPackage(ours("http", "http.server"));

    private UseCaseRules() {}

    @ArchTest
    static final ArchRule onlyServicesRunUseCases = noClasses()
            .that()
            .resideOutsideOfPackages(
                    ours("common.concurrent", "service", "metadata.service", "feature.*.service", "feature.*.runtime"))
            .should()
            .dependOnClassesThat()
            .areAssignableTo(UseCases.class)
            .because("a virtual thread must stay off the paths of records and jobs, and out of routes");

    @ArchTest
    static void translatorsDoNotChainSteps(JavaClasses classes) throws IOException {
        onlyListed(
                "chains-steps.txt",
                classes,
                TRANSLATORS
                        .and(TRANSPORT.negate())
                        .and(type -> type.getMethodCallsFromSelf().stream()
                                .anyMatch(call -> call.getTargetOwner().isAssignableTo(Future.class)
                                        && CHAINING.contains(call.getName()))),
                "chain asynchronous steps. Move the use case to a service");
    }

    @ArchTest
    static void featuresUseHttpOnlyInRoutesAndCommands(JavaClasses classes) throws IOException {
        onlyListed(
                "uses-http.txt",
                classes,
                TRANSLATORS
                        .negate()
                        .and(resideInAnyPackage(ours("feature.*..")))
                        .and(type -> !type.isAssignableTo(BrokerFeature.class))
                        .and(type -> type.getDirectDependenciesFromSelf().stream()
                                .anyMatch(used ->
                                        resideInAnyPackage(ours("http..")).test(used.getTargetClass()))),
                "use the HTTP layer although they are no routes. Return an Outcome, and translate it in the route");
    }

    private static void onlyListed(String file, JavaClasses classes, Predicate<JavaClass> violates, String what)
            throws IOException {
        List<String> found = classes.stream()
                .filter(violates)
                .map(type -> type.getName().replaceAll("^io\\.millrace\\.|\\$.*", ""))
                .distinct()
                .sorted()
                .toList();
        List<String> listed = Files.readAllLines(EXCEPTIONS.resolve(file)).stream()
                .filter(line -> !line.startsWith("#"))
                .toList();
        assertThat(found.stream().filter(name -> !listed.contains(name)))
                .as("Classes that %s", what)
                .isEmpty();
        // A build without a feature has fewer classes.
        assertThat(listed.stream()
                        .filter(name -> !found.contains(name))
                        .filter(name -> !name.startsWith("feature.")
                                || Files.exists(Sources.MAIN.resolve("feature/" + name.split("\\.", -1)[1]))))
                .as("Exceptions that are no longer needed. Remove them from %s", file)
                .isEmpty();
    }
}
