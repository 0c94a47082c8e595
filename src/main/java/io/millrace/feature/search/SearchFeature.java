package io.millrace.feature.search;

import io.millrace.feature.BrokerFeature;
import io.millrace.feature.Feature;
import io.millrace.feature.FeatureContext;

/** Record search over HTTP, which the console's Messages page uses. Stateless. */
public final class SearchFeature implements Feature {

    @Override
    public BrokerFeature create(FeatureContext context) {
        return new SearchWiring(context);
    }
}
