package io.millrace.testkit;

import io.millrace.feature.Feature;
import io.millrace.server.Features;
import java.util.List;
import java.util.Optional;

/**
 * Finds what features add to a shared suite, so that the suite imports none of them. For the suite's interface {@code
 * FaultLoads}, {@code QueuesFeature} may have a public test class {@code QueuesFaultLoads} in its package.
 */
public final class FeatureScenarios {
    private FeatureScenarios() {}

    /** Returns the implementations of the installed features, in the order of the features. */
    public static <T> List<T> of(Class<T> type) {
        return Features.all().stream()
                .flatMap(feature -> find(feature, type).stream())
                .toList();
    }

    private static <T> Optional<T> find(Feature feature, Class<T> type) {
        String name = feature.getClass().getName().replaceFirst("Feature$", type.getSimpleName());
        if (type.getResource("/" + name.replace('.', '/') + ".class") == null) {
            return Optional.empty();
        }
        try {
            return Optional.of(
                    Class.forName(name).asSubclass(type).getConstructor().newInstance());
        } catch (ReflectiveOperationException failure) {
            throw new IllegalStateException(name + " needs a public constructor without parameters", failure);
        }
    }
}
