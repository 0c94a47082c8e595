package io.millrace.metadata.controller.placement;

import static io.millrace.common.config.CordonedLogDirs.ALL;
import static io.millrace.common.config.CordonedLogDirs.KEY;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.config.BrokerConfig;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.BrokerConfigChanged;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The brokers whose log directories are all cordoned, and that therefore get no new replicas. Stateless.
 *
 * <p>Only a broker knows its {@code log.dirs} and its static config. It records that it is cordoned as a marker among
 * its dynamic configs, which users can neither see nor set, and which older versions ignore.
 */
public final class Cordons {
    private static final String MARKER = "millrace.cordoned";

    private Cordons() {}

    public static boolean isCordoned(ClusterImage image, int nodeId) {
        Map<String, String> overrides = overrides(image, nodeId);
        return overrides.containsKey(MARKER)
                || overrides.getOrDefault(KEY, "").strip().equals(ALL);
    }

    /** Explains why the broker cannot be given a replica. */
    public static String rejection(int nodeId) {
        return "all log directories of broker " + nodeId + " are cordoned. Choose another broker, or change its " + KEY
                + ".";
    }

    /** Returns the change, if any, that makes the marker of the broker with this static config correct. */
    public static List<MetadataChange> reconcile(ClusterImage image, BrokerConfig startup) {
        Map<String, String> before = overrides(image, startup.nodeId());
        Map<String, String> after = marked(before, startup);
        return after.equals(before) ? List.of() : List.of(new BrokerConfigChanged(startup.nodeId(), after));
    }

    /**
     * Validates a user's change to a broker's dynamic configs, and returns them with the marker. For another broker than
     * the evaluating one, paths cannot be checked, so they can only be removed.
     *
     * @param startup the static config of the evaluating broker
     */
    public static Outcome<Map<String, String>> alter(
            ClusterImage image, BrokerConfig startup, int nodeId, Map<String, String> after) {
        Map<String, String> before = overrides(image, nodeId);
        boolean changed = !Optional.ofNullable(after.get(KEY)).equals(Optional.ofNullable(before.get(KEY)));
        Optional<String> error =
                changed && after.containsKey(KEY) ? validationError(startup, nodeId, before, after) : Optional.empty();
        if (error.isPresent()) {
            return Outcome.refused(Reason.INVALID_REQUEST, error.get());
        }
        return Outcome.done(
                nodeId == startup.nodeId()
                        ? marked(after, startup)
                        : withMarker(after, !changed && before.containsKey(MARKER)));
    }

    private static Optional<String> validationError(
            BrokerConfig startup, int nodeId, Map<String, String> before, Map<String, String> after) {
        if (nodeId == ClusterImage.CLUSTER_DEFAULT) {
            return Optional.of(KEY + " cannot be set as a cluster-wide default. Specify a broker ID.");
        }
        if (nodeId == startup.nodeId()) {
            return startup.withDynamic(Map.of(), after).cordonedLogDirs().validationError();
        }
        return entries(after).equals(List.of(ALL)) || entries(before).containsAll(entries(after))
                ? Optional.empty()
                : Optional.of(
                        "Broker %s cannot check the paths in %s of broker %s. Send the request to broker %s, or use *."
                                .formatted(startup.nodeId(), KEY, nodeId, nodeId));
    }

    private static List<String> entries(Map<String, String> overrides) {
        String value = overrides.getOrDefault(KEY, "");
        return value.isBlank()
                ? List.of()
                : Arrays.stream(value.split(",", -1)).map(String::strip).toList();
    }

    private static Map<String, String> marked(Map<String, String> overrides, BrokerConfig startup) {
        return withMarker(
                overrides,
                startup.withDynamic(Map.of(), overrides).cordonedLogDirs().coversBroker());
    }

    private static Map<String, String> withMarker(Map<String, String> overrides, boolean cordoned) {
        Map<String, String> changed = new HashMap<>(overrides);
        if (cordoned) {
            changed.put(MARKER, "true");
        } else {
            changed.remove(MARKER);
        }
        return changed;
    }

    private static Map<String, String> overrides(ClusterImage image, int nodeId) {
        return image.dynamicConfigs().brokers().getOrDefault(nodeId, Map.of());
    }
}
