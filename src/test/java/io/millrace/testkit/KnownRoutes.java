package io.millrace.testkit;

import io.millrace.feature.Feature;
import io.millrace.server.Features;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** The reviewed list of HTTP routes and their permissions: one rights.txt for the core, and one for each feature. */
public final class KnownRoutes {

    private KnownRoutes() {}

    /** Returns the sorted lines for the core and the installed features, each as "PATH METHOD: PERMISSIONS". */
    public static List<String> lines() throws IOException {
        List<String> lines =
                new ArrayList<>(read(Objects.requireNonNull(KnownRoutes.class.getResource("/http/rights.txt"))));
        for (Feature feature : Features.all()) {
            URL own = feature.getClass().getResource("rights.txt");
            if (own != null) {
                lines.addAll(read(own));
            }
        }
        return lines.stream().sorted().toList();
    }

    private static List<String> read(URL resource) throws IOException {
        try (InputStream in = resource.openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
        }
    }
}
