package io.millrace.feature.testing.fault;

import io.millrace.feature.testing.common.BrokerCalls;
import io.millrace.feature.testing.common.BrokerCalls.Call;
import io.vertx.core.Future;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Injects, lists and removes faults on all brokers. Thread-safe because it has no state of its own. */
public final class ClusterFaults {
    /** Selects every fault, in place of an ID. */
    public static final String ALL = "";

    private static final Logger log = LoggerFactory.getLogger(ClusterFaults.class);

    private final int nodeId;
    private final FaultTable table;
    private final ImmediateFaults immediate;
    private final RandomGenerator random;
    private final Call<String, Boolean> claim;
    private final Call<Copy, Boolean> install;
    private final Call<String, FaultList> list;
    private final Call<String, FaultList> remove;

    record Copy(String id, int owner, FaultRule rule) {}

    public ClusterFaults(BrokerCalls calls, FaultTable table, ImmediateFaults immediate, RandomGenerator random) {
        this.nodeId = calls.nodeId();
        this.table = table;
        this.immediate = immediate;
        this.random = random;
        this.claim = calls.serve("claim-hit", String.class, Boolean.class, table::claim);
        this.install = calls.serveSync("install-fault", Copy.class, Boolean.class, this::install);
        this.list = calls.serveSync("list-faults", String.class, FaultList.class, id -> table.own(selector(id)));
        this.remove = calls.serveSync("remove-faults", String.class, FaultList.class, id -> table.remove(selector(id)));
    }

    /** Completes when the fault has acted, or applies on every broker. After a failure, it applies on none. */
    public Future<FaultStatus> inject(FaultRule rule) {
        String id = String.format(Locale.ROOT, "%016x", random.nextLong());
        InstalledFault fault = table.add(id, rule, Optional.empty());
        log.info("Injecting fault {}: {}", id, rule.describe());
        Future<Long> hits = rule.action().isImmediate()
                ? Future.succeededFuture(rule).compose(immediate::apply)
                : install.onAll(new Copy(id, nodeId, rule)).map(0L);
        return hits.map(count -> {
                    fault.addHits(count);
                    return fault.status();
                })
                .onFailure(failure -> table.remove(id::equals));
    }

    public Future<FaultList> list(String id) {
        return list.onAll(id).map(ClusterFaults::merge);
    }

    public Future<FaultList> remove(String id) {
        return remove.onAll(id).map(ClusterFaults::merge);
    }

    private boolean install(Copy copy) {
        if (copy.owner() != nodeId) {
            table.add(copy.id(), copy.rule(), Optional.of(() -> claimFromOwner(copy)));
        }
        return true;
    }

    private Future<Boolean> claimFromOwner(Copy copy) {
        return claim.on(copy.owner(), copy.id()).otherwise(failure -> {
            log.warn(
                    "Ending fault {}, because broker {} cannot count its hits: {}",
                    copy.id(),
                    copy.owner(),
                    failure.getMessage());
            return false;
        });
    }

    private static Predicate<String> selector(String id) {
        return candidate -> id.equals(ALL) || id.equals(candidate);
    }

    private static FaultList merge(List<FaultList> parts) {
        return new FaultList(
                parts.stream().flatMap(part -> part.faults().stream()).toList());
    }
}
