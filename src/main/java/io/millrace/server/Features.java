package io.millrace.server;

import io.millrace.common.Extensions;
import io.millrace.feature.Feature;
import java.util.ArrayList;
import java.util.List;

/** The features of this build. No other class outside a feature's package refers to it. Stateless. */
public final class Features {

    private Features() {}

    /** Returns the features in startup order: each comes after the features whose extensions it uses. */
    public static List<Feature> all() {
        List<Feature> features = new ArrayList<>();
        features.add(new io.millrace.feature.backup.BackupFeature());
        features.add(new io.millrace.feature.tiering.TieringFeature());
        features.add(new io.millrace.feature.schemas.SchemasFeature());
        features.add(new io.millrace.feature.queues.QueuesFeature());
        features.add(new io.millrace.feature.mirror.MirrorFeature());
        features.add(new io.millrace.feature.iceberg.IcebergFeature());
        features.add(new io.millrace.feature.search.SearchFeature());
        features.add(new io.millrace.feature.views.ViewsFeature());
        features.add(new io.millrace.feature.balancer.BalancerFeature());
        features.add(new io.millrace.feature.resources.ResourcesFeature());
        features.add(new io.millrace.feature.schedules.SchedulesFeature());
        features.add(new io.millrace.feature.holds.HoldsFeature());
        features.add(new io.millrace.feature.testing.TestingFeature());
        return features;
    }

    /** Returns the extensions that need no running broker. */
    static Extensions extensions() {
        Extensions extensions = new Extensions();
        all().forEach(feature -> feature.provideExtensions(extensions));
        return extensions;
    }
}
