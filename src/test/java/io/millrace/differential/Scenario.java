package io.millrace.differential;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * A mix of operations from which sequences are drawn. An operation that is listed twice is twice as likely. Operations
 * share a scenario only if the result does not depend on when a background task runs.
 */
enum Scenario {
    RECORDS(
            "create-topic; create-topic topic=b; init-producer producer=i0; init-producer producer=i1",
            "produce; produce; produce; produce; produce producer=none; malformed time=past size=10; malformed time=past size=10; fetch; fetch; list-offsets;"
                    + " list-offsets; delete-records; init-producer; describe-producers; epoch-end; record-config; read"),
    TRANSACTIONS(
            "create-topic; create-topic topic=b; init-transactions; init-transactions producer=x1",
            "transact; transact; transact; transact; end-transaction; end-transaction; init-transactions; produce producer=none;"
                    + " transact-offsets; fetch; read; list-offsets; fetch-offsets; commit member=none; describe-transactions;"
                    + " list-transactions; describe-producers"),
    CLASSIC_GROUPS(
            "create-topic; create-topic topic=b",
            "join; join; join; sync; sync; heartbeat; leave; commit; commit; fetch-offsets; delete-offsets; describe-group;"
                    + " list-groups; delete-group; find-coordinator"),
    CONSUMER_GROUPS(
            "create-topic; create-topic topic=b",
            "consumer-join; consumer-join; consumer-heartbeat; consumer-heartbeat; consumer-heartbeat; consumer-heartbeat;"
                    + " consumer-leave; commit; commit; fetch-offsets; delete-offsets; describe-consumer-group; describe-group;"
                    + " list-groups; delete-group"),
    TOPICS(
            "create-topic",
            "create-topic; create-odd-topic; create-odd-topic; delete-topic; create-partitions; metadata; describe-partitions;"
                    + " elect-leaders; produce producer=none; fetch; list-offsets; commit member=none; fetch-offsets;"
                    + " delete-records"),
    CONFIGS(
            "create-topic; produce producer=none keys=unique time=past",
            "topic-config; topic-config; topic-config; topic-config; edit-configs; describe-configs; group-config; broker-config;"
                    + " produce producer=none keys=unique time=past; list-offsets; read"),
    RETENTION(
            "create-topic segments=small; init-producer producer=i0",
            "produce topic=a partition=0 producer=i0 time=past; produce topic=a partition=0 producer=none time=past;"
                    + " produce topic=a partition=0 producer=none time=past; expire; delete-records keep-last=yes; list-offsets; fetch; read"),
    COMPACTION(
            "create-topic segments=small; init-producer producer=i0; init-transactions; init-transactions producer=x1",
            "produce topic=a partition=0 producer=i0 time=past; produce topic=a partition=0 producer=none time=past;"
                    + " transact topic=a partition=0; end-transaction; end-transaction; compact; read");

    private static final int MIN_STEPS = 10;
    private static final int MAX_STEPS = 40;
    private static final String FINAL_CHECKS = "read; read isolation=1; fetch-offsets topics=all";

    private static final List<Scenario> SELECTED = Optional.ofNullable(System.getProperty("millrace.differential.only"))
            .map(names -> Stream.of(
                            names.toUpperCase(Locale.ROOT).replace('-', '_').split(","))
                    .map(Scenario::valueOf)
                    .toList())
            .orElse(List.of(values()));

    private final String setup;
    private final String mix;

    Scenario(String setup, String mix) {
        this.setup = setup;
        this.mix = mix;
    }

    /** Compares recovered state at once, so that a listed difference is recognized before it has other effects. */
    private String checksAfterRestart() {
        return switch (this) {
            case CLASSIC_GROUPS -> "; describe-group";
            case RECORDS, TRANSACTIONS, RETENTION, COMPACTION -> "; describe-producers; describe-producers topic=b";
            default -> "";
        };
    }

    static Scenario of(long seed) {
        return SELECTED.get(Math.floorMod(seed, SELECTED.size()));
    }

    /** The sequence of a seed. One in four has a restart. */
    static List<Step> sequence(long seed) {
        Scenario scenario = of(seed);
        SplittableRandom random = new SplittableRandom(seed);
        List<Step> steps = new ArrayList<>(Step.parseAll(scenario.setup));
        List<String> mix = List.of(scenario.mix.split(";"));
        int count = random.nextInt(MIN_STEPS, MAX_STEPS);
        int restartAt = random.nextInt(4) == 0 ? random.nextInt(count / 2, count) : -1;
        for (int i = 0; i < count; i++) {
            if (i == restartAt) {
                steps.addAll(Step.parseAll(Comparison.RESTART + scenario.checksAfterRestart()));
            }
            steps.add(Step.parse(mix.get(random.nextInt(mix.size())), random.nextLong()));
        }
        steps.addAll(Step.parseAll(FINAL_CHECKS));
        return steps;
    }
}
