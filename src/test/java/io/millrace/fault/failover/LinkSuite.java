package io.millrace.fault.failover;

import io.millrace.metadata.broker.BrokenLink;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/** Cuts every link between brokers, one at a time: {@code scripts/fault-test --only links}. */
public final class LinkSuite {
    static final String NAME = "links";

    private LinkSuite() {}

    /** Returns whether each of these values of {@code --only} selects some cuts. */
    public static boolean selects(List<String> names) {
        return names.stream().allMatch(name -> LinkCut.all().stream().anyMatch(cut -> cut.matches(name)));
    }

    /**
     * Runs each selected cut once, and then repeats them until the time is up. Returns whether no guarantee was violated.
     *
     * @param enough tests whether to end early
     */
    public static boolean run(
            Path home,
            List<String> names,
            Map<String, String> overrides,
            Duration duration,
            Random random,
            BooleanSupplier enough)
            throws Exception {
        List<LinkCut> cuts = LinkCut.all().stream()
                .filter(cut -> names.stream().anyMatch(cut::matches))
                .collect(Collectors.toCollection(ArrayList::new));
        Collections.shuffle(cuts, random);
        long endNanos = System.nanoTime() + duration.toNanos();
        List<LinkRun.Result> results = new ArrayList<>();
        BooleanSupplier isDone =
                () -> enough.getAsBoolean() || (results.size() >= cuts.size() && System.nanoTime() - endNanos >= 0);
        for (int cluster = 1; !isDone.getAsBoolean(); cluster++) {
            Path directory = home.resolve("cluster-" + cluster);
            System.out.println("starting " + directory);
            try (LinkRun run = new LinkRun(directory, overrides)) {
                do {
                    LinkCut cut = cuts.get(results.size() % cuts.size());
                    System.out.printf(Locale.ROOT, "%tT %-44s", LocalTime.now(ZoneId.systemDefault()), cut.name());
                    results.add(run.cut(cut));
                    print(results.get(results.size() - 1));
                } while (!run.isWornOut() && !isDone.getAsBoolean());
            }
        }
        long failed = results.stream()
                .filter(result -> !result.violations().isEmpty())
                .count();
        System.out.printf("%s cuts, %s with violations%n", results.size(), failed);
        return failed == 0;
    }

    private static void print(LinkRun.Result result) {
        System.out.printf(
                Locale.ROOT,
                " producers waited %4.1f s, %2d of %2d consumers started, broken: %s%n",
                result.producerWait().ms() / 1e3,
                result.consumers().stream()
                        .filter(start -> start.position().isPresent())
                        .count(),
                result.consumers().size(),
                result.reported().stream().map(LinkSuite::abbreviate).toList());
        result.violations().forEach(violation -> System.out.println("  VIOLATION: " + violation));
    }

    private static String abbreviate(BrokenLink link) {
        return link.from() + ">" + BrokenLink.format(List.of(link));
    }
}
