package io.millrace.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.FatJarCluster;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.HttpProbe;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/** An upgrade between two versions whose brokers cannot join each other. Owned by the thread of {@link UpgradeSuite}. */
record FullRestart(FatJarCluster nodes, int count, WatchedLoad load, IntConsumer installNewVersion) {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int RECORDS_PER_STEP = 100;

    /**
     * Runs a plan: {@code stop} or {@code kill} for all brokers at once, or with an order, as in {@code kill:3,1,2}, for
     * one broker at a time.
     */
    void run(String plan) throws Exception {
        String[] parts = plan.split("[:,]", -1);
        assertThat(parts[0]).as("the start of the plan").isIn("stop", "kill");
        boolean kill = parts[0].equals("kill");
        if (parts.length == 1) {
            for (int id = 1; id <= count; id++) {
                replace(id, kill);
            }
            nodes.start(IntStream.rangeClosed(1, count).toArray());
        } else {
            assertThat(parts.length - 1).as("the brokers in the plan").isEqualTo(count);
            List<FatJarNode> upgraded = new ArrayList<>();
            for (int step = 1; step <= count; step++) {
                int id = Integer.parseInt(parts[step]);
                replace(id, kill);
                nodes.node(id).launch();
                upgraded.add(nodes.node(id));
                check(upgraded);
            }
        }
        load.awaitFlow(RECORDS_PER_STEP);
    }

    private void replace(int id, boolean kill) throws Exception {
        if (kill) {
            nodes.node(id).kill();
        } else {
            System.out.println(
                    "broker " + id + " stopped with " + nodes.node(id).terminate(TIMEOUT));
        }
        installNewVersion.accept(id);
    }

    /** A minority of upgraded brokers explains why it waits, and a majority serves. */
    private void check(List<FatJarNode> upgraded) throws Exception {
        if (2 * upgraded.size() > count) {
            for (FatJarNode node : upgraded) {
                node.awaitReady(TIMEOUT);
            }
            System.out.println(upgraded.size() + " upgraded brokers are ready");
            return;
        }
        FatJarNode node = upgraded.get(upgraded.size() - 1);
        Await.until(
                "the log reports mixed versions",
                TIMEOUT,
                () -> node.process().story().contains("Mixed versions: "));
        Await.untilAsserted(
                "the health endpoint reports them",
                () -> assertThat(new HttpProbe(node.http())
                                .get("/health/ready")
                                .json()
                                .encode())
                        .contains("runs Millrace 0.1"));
        assertThat(node.process().story()).doesNotContain(" ready in ");
        System.out.println(upgraded.size() + " upgraded brokers wait and report mixed versions");
    }
}
