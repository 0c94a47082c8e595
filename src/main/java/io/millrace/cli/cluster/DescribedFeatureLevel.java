package io.millrace.cli.cluster;

import io.millrace.cli.client.ClientErrors;
import io.millrace.kafka.api.Features;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeFeaturesOptions;
import org.apache.kafka.clients.admin.FeatureMetadata;
import org.apache.kafka.clients.admin.FinalizedVersionRange;
import org.apache.kafka.clients.admin.SupportedVersionRange;
import org.apache.kafka.common.KafkaFuture;

/**
 * The feature level of a cluster. Both numbers are 0 if no broker reports one. Immutable.
 *
 * @param highestSupported the highest level that any broker supports
 * @param olderBrokers the IDs of the brokers that do not support it
 */
record DescribedFeatureLevel(int current, int highestSupported, List<Integer> olderBrokers) {
    /** Asks each broker, because they differ during an upgrade. Adds a message to {@code failures} for one that does not respond. */
    static DescribedFeatureLevel read(Admin admin, Collection<Integer> brokers, List<String> failures)
            throws InterruptedException {
        Map<Integer, KafkaFuture<FeatureMetadata>> responses = new TreeMap<>();
        brokers.forEach(id -> responses.put(
                id,
                admin.describeFeatures(new DescribeFeaturesOptions().nodeId(id)).featureMetadata()));
        int current = 0;
        Map<Integer, Integer> supported = new TreeMap<>();
        for (var response : responses.entrySet()) {
            try {
                FeatureMetadata features = response.getValue().get();
                FinalizedVersionRange finalized = features.finalizedFeatures().get(Features.METADATA_LEVEL);
                SupportedVersionRange range = features.supportedFeatures().get(Features.METADATA_LEVEL);
                current = Math.max(current, finalized == null ? 0 : finalized.maxVersionLevel());
                supported.put(response.getKey(), range == null ? 0 : (int) range.maxVersion());
            } catch (ExecutionException failed) {
                failures.add("Failed to read the feature level of broker " + response.getKey() + ". "
                        + ClientErrors.explain(failed).message());
            }
        }
        int highest = supported.values().stream().max(Integer::compare).orElse(0);
        supported.values().removeIf(level -> level == highest);
        return new DescribedFeatureLevel(current, highest, List.copyOf(supported.keySet()));
    }
}
