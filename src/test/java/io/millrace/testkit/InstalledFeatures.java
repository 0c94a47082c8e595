package io.millrace.testkit;

import io.millrace.feature.Feature;
import io.millrace.server.Features;
import java.util.List;

/** The features of the build under test, by the name of their package. */
public final class InstalledFeatures {

    private InstalledFeatures() {}

    /** Returns whether all of the named features are installed. */
    public static boolean contains(String... names) {
        return Features.all().stream().map(InstalledFeatures::nameOf).toList().containsAll(List.of(names));
    }

    public static String nameOf(Feature feature) {
        return feature.getClass()
                .getPackageName()
                .substring(Feature.class.getPackageName().length() + 1);
    }
}
