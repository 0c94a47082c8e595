package io.millrace.fault.failover;

import io.millrace.fault.failover.FailoverRun.Measurement;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Runs each selected fault on a cluster of its own, because repeated faults lengthen the timeouts. */
public final class FailoverSuite {
    private static final String ALL_FAULTS = "failover";
    private static final String SATURATION = "saturation";

    /** The suffix of a fault that hits the controller and quorum leader. */
    private static final String CONTROLLER = "-controller";

    private static final Map<String, Scenario> FAULTS = new TreeMap<>(Map.of(
            "failover-slow-disk",
            FailoverRun::slowDisk,
            "failover-hung-disk",
            FailoverRun::hungDisk,
            "failover-freeze",
            FailoverRun::freeze,
            "failover-pause",
            FailoverRun::pause,
            "failover-link",
            FailoverRun::brokenLink));

    private interface Scenario {
        List<Measurement> measure(FailoverRun run) throws Exception;
    }

    private FailoverSuite() {}

    /** Returns the values of {@code --only} that select this suite. */
    public static List<String> names() {
        return Stream.concat(Stream.of(ALL_FAULTS, SATURATION), faults()).toList();
    }

    private static Stream<String> faults() {
        return FAULTS.keySet().stream().flatMap(name -> Stream.of(name, name + CONTROLLER));
    }

    /**
     * Returns whether all limits were kept.
     *
     * @param duration how long to saturate the cluster
     */
    public static boolean run(Path home, List<String> names, Map<String, String> overrides, Duration duration)
            throws Exception {
        boolean passed = true;
        for (String name : faults().filter(fault -> names.contains(fault) || names.contains(ALL_FAULTS))
                .toList()) {
            for (Measurement measured : measure(home.resolve(name), name, overrides)) {
                System.out.printf(
                        Locale.ROOT,
                        "%-30s %-38s %5.1f s, limit %2d s%s%n",
                        name,
                        measured.what(),
                        measured.ms() / 1e3,
                        measured.limitSeconds(),
                        measured.isWithinLimit() ? "" : "  EXCEEDED");
                passed &= measured.isWithinLimit();
            }
        }
        if (names.contains(SATURATION)) {
            passed &= Saturation.run(home.resolve(SATURATION), overrides, duration);
        }
        return passed;
    }

    private static List<Measurement> measure(Path home, String name, Map<String, String> overrides) throws Exception {
        int victim = name.endsWith(CONTROLLER) ? 1 : 3;
        try (FailoverCluster cluster = new FailoverCluster(home, overrides)) {
            if (name.contains("-disk")) {
                cluster.mountDisk(victim);
            }
            cluster.start(Map.of());
            try (TimedLoad load = cluster.startLoad()) {
                return Objects.requireNonNull(FAULTS.get(name.replace(CONTROLLER, "")))
                        .measure(new FailoverRun(cluster, load, victim));
            }
        }
    }
}
