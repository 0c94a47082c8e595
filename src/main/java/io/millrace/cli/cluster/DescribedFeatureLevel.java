package io.millrace.cli.cluster;

import io.millrace.cli.client.ClientErrors;
import io.millrace.kafka.api.Features;
import java.util.Collection;
import java.util.List;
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
 */
record DescribedFeatureLevel(int current, int highestSupported) {
    /** Asks each of these brokers, because they differ during an upgrade. Adds a message to {@code failures} for one that does not respond. */
    static DescribedFeatureLevel read(Admin admin, Collection<Integer> brokers, List<String> failures)
            throws InterruptedException {
        List<KafkaFuture<FeatureMetadata>> responses = brokers.stream()
                .map(id -> admin.describeFeatures(new DescribeFeaturesOptions().nodeId(id))
                        .featureMetadata())
                .toList();
        int current = 0;
        int highest = 0;
        for (KafkaFuture<FeatureMetadata> response : responses) {
            FeatureMetadata features;
            try {
                features = response.get();
            } catch (ExecutionException failed) {
                failures.add("Failed to read the feature level. "
                        + ClientErrors.explain(failed).message());
                continue;
            }
            FinalizedVersionRange finalized = features.finalizedFeatures().get(Features.METADATA_LEVEL);
            SupportedVersionRange supported = features.supportedFeatures().get(Features.METADATA_LEVEL);
            if (finalized != null && supported != null) {
                current = Math.max(current, finalized.maxVersionLevel());
                highest = Math.max(highest, supported.maxVersion());
            }
        }
        return new DescribedFeatureLevel(current, highest);
    }
}
