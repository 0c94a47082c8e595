package io.millrace.testkit;

import io.millrace.feature.Feature;
import io.millrace.server.Features;
import java.util.List;
import java.util.Map;

/** The features of the build under test, by the name of their package. */
public final class InstalledFeatures {

    private static final Map<String, String> CONSOLE_PAGES = Map.of(
            "/console/messages",
            "search",
            "/console/subjects",
            "schemas",
            "/console/dead-letters",
            "queues",
            "/console/queues",
            "queues",
            "/console/schedules",
            "schedules",
            "/console/tables",
            "iceberg");

    private InstalledFeatures() {}

    /** Returns whether the routes that a console page calls are installed. */
    public static boolean servesPage(String path) {
        return CONSOLE_PAGES.entrySet().stream()
                .allMatch(page -> !path.startsWith(page.getKey()) || contains(page.getValue()));
    }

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
