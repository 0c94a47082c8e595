package io.millrace.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.feature.Feature;
import io.millrace.server.Features;
import io.millrace.testkit.InstalledFeatures;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * A feature can be removed by deleting its folders and its line in {@link Features}. These rules read the sources,
 * because an inlined constant or a Javadoc link leaves no trace in bytecode.
 */
class FeatureIsolationTest {
    private static final Pattern REFERENCE = Pattern.compile("(?<!\")io\\.millrace\\.feature\\.([a-z0-9]+)\\.");
    private static final Pattern MEMBER = Pattern.compile("^feature\\.([a-z0-9]+)\\.");

    @Test
    void everyFeatureFolderIsListedOnce() throws IOException {
        Set<String> folders = new TreeSet<>();
        Sources.read(Sources.MAIN).keySet().forEach(name -> featureOf(name).ifPresent(folders::add));

        assertThat(Features.all()).map(InstalledFeatures::nameOf).containsExactlyInAnyOrderElementsOf(folders);
    }

    @Test
    void dependenciesAreListedFirst() {
        List<Class<? extends Feature>> earlier = new ArrayList<>();
        for (Feature feature : Features.all()) {
            assertThat(feature.dependencies())
                    .as("the dependencies of %s", InstalledFeatures.nameOf(feature))
                    .isSubsetOf(earlier);
            earlier.add(feature.getClass());
        }
    }

    /** Every command instantiates all features, before the log level is known. */
    @Test
    void featuresHaveNoFields() {
        for (Feature feature : Features.all()) {
            assertThat(feature.getClass().getDeclaredFields())
                    .as(InstalledFeatures.nameOf(feature))
                    .isEmpty();
        }
    }

    @Test
    void onlyTheListAndDeclaredDependentsReferToAFeature() throws IOException {
        Map<String, String> sources = Sources.read(Sources.MAIN);
        sources.remove("server.Features");

        assertThat(forbiddenReferences(sources)).isEmpty();
    }

    @Test
    void testsAreIsolatedInTheSameWay() throws IOException {
        assertThat(forbiddenReferences(Sources.read(Sources.TEST))).isEmpty();
    }

    @Test
    void reportsAReferenceFromOutsideTheFeature() {
        String source = "import io.millrace.feature" + ".extra.Thing;";

        assertThat(forbiddenReferences(Map.of("log.A", source, "feature.other.B", source, "feature.extra.C", source)))
                .containsExactly("feature.other.B refers to extra", "log.A refers to extra");
    }

    private static Set<String> forbiddenReferences(Map<String, String> sources) {
        Set<String> found = new TreeSet<>();
        sources.forEach((name, text) -> {
            Optional<String> owner = featureOf(name);
            REFERENCE
                    .matcher(text)
                    .results()
                    .map(reference -> reference.group(1))
                    .filter(used -> owner.filter(own -> own.equals(used) || declares(own, used))
                            .isEmpty())
                    .forEach(used -> found.add(name + " refers to " + used));
        });
        return found;
    }

    private static boolean declares(String feature, String dependency) {
        return Features.all().stream()
                .filter(listed -> InstalledFeatures.nameOf(listed).equals(feature))
                .flatMap(listed -> listed.dependencies().stream())
                .anyMatch(type -> type.getPackageName().endsWith("." + dependency));
    }

    private static Optional<String> featureOf(String className) {
        Matcher member = MEMBER.matcher(className);
        return member.find() ? Optional.of(member.group(1)) : Optional.empty();
    }
}
