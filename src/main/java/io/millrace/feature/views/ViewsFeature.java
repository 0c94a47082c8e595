package io.millrace.feature.views;

import io.millrace.feature.BrokerFeature;
import io.millrace.feature.Feature;
import io.millrace.feature.FeatureContext;

/** Broker-side filtering and masking for any Kafka client. Stateless. */
public final class ViewsFeature implements Feature {

    @Override
    public BrokerFeature create(FeatureContext context) {
        return new ViewsWiring(context);
    }
}
