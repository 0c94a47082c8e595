package io.millrace.interleaving;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.millrace.interleaving.Race.Scenario;
import io.millrace.log.FlushRaces;
import io.millrace.log.LogRaces;
import io.millrace.testkit.Rounds;
import io.millrace.testkit.Seeds;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.slf4j.LoggerFactory;

/**
 * Runs the log's races in every interleaving with one preemption, and in a seeded sample of those with two. Lincheck cannot
 * run these, because it rejects all file operations, also those in memory.
 */
@Tag("slow")
class LogInterleavingTest {
    private static final int WITH_TWO_PREEMPTIONS = Rounds.of("millrace.interleavings", 100, 5_000);
    private static final String ONLY = System.getProperty("millrace.interleavings.only", ".*");

    /** The rotation selects the thread that starts. */
    private record Schedule(int rotation, List<Integer> preemptions) {}

    @TestFactory
    Stream<DynamicTest> holdsInEveryInterleaving() throws ReflectiveOperationException {
        ClassLoader loader = new RewritingLoader();
        List<Object> scenarios = new ArrayList<>();
        for (Class<?> races : List.of(LogRaces.class, FlushRaces.class)) {
            scenarios.addAll(
                    (List<?>) loader.loadClass(races.getName()).getMethod("all").invoke(null));
        }
        return scenarios.stream()
                .map(Scenario.class::cast)
                .filter(scenario -> scenario.name().matches(ONLY))
                .map(scenario -> DynamicTest.dynamicTest(scenario.name(), () -> searchQuietly(scenario)));
    }

    private static void searchQuietly(Scenario scenario) throws Exception {
        Logger logger = (Logger) LoggerFactory.getLogger("io.millrace");
        Level level = logger.getLevel();
        logger.setLevel(Level.OFF);
        try {
            search(scenario);
        } finally {
            logger.setLevel(level);
        }
    }

    private static void search(Scenario scenario) throws Exception {
        List<Schedule> once = new ArrayList<>();
        for (int rotation = scenario.setUp().call().threads().size() - 1; rotation >= 0; rotation--) {
            once.addAll(run(scenario, new Schedule(rotation, List.of())));
        }
        List<Schedule> twice = new ArrayList<>();
        for (Schedule schedule : once) {
            twice.addAll(run(scenario, schedule));
        }
        assertThat(twice).as("schedules with two preemptions").isNotEmpty();
        Collections.shuffle(twice, Seeds.random(scenario.name(), 0));
        List<Schedule> sample = twice.subList(0, Math.min(twice.size(), WITH_TWO_PREEMPTIONS));
        for (Schedule schedule : sample) {
            run(scenario, schedule);
        }
        System.out.printf(
                "%s: all %s interleavings with one preemption, %s of %s with two%n",
                scenario.name(), once.size(), sample.size(), twice.size());
    }

    /** Returns the schedules that add one later preemption. */
    private static List<Schedule> run(Scenario scenario, Schedule schedule) throws Exception {
        Race race = scenario.setUp().call();
        List<Race.Task> tasks = new ArrayList<>(race.threads());
        Collections.rotate(tasks, schedule.rotation());
        List<Integer> preemptions = schedule.preemptions();
        int points = new Execution(tasks, preemptions).run(race.verify());
        List<Schedule> longer = new ArrayList<>();
        for (int point = preemptions.isEmpty() ? 0 : Collections.max(preemptions) + 1; point < points; point++) {
            List<Integer> more = new ArrayList<>(preemptions);
            more.add(point);
            longer.add(new Schedule(schedule.rotation(), more));
        }
        return longer;
    }
}
