package io.millrace.feature.tiering;

import io.millrace.cli.restore.Restoration;
import io.millrace.cli.topic.TopicSubcommand;
import io.millrace.common.Clock;
import io.millrace.common.Extensions;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.file.FreeSpace;
import io.millrace.coordinator.restore.Correction;
import io.millrace.feature.BrokerFeature;
import io.millrace.feature.Feature;
import io.millrace.feature.FeatureContext;
import io.millrace.feature.RestoredDirectories;
import io.millrace.feature.tiering.cli.BrokerRestore;
import io.millrace.feature.tiering.cli.TopicStoreCommand;
import io.millrace.feature.tiering.restore.RemoteLogCatchUp;
import io.millrace.feature.tiering.runtime.ClaimFiles;
import io.millrace.partition.disk.DiskSpaceMonitor;
import java.io.IOException;

/** Tiered storage, backup and restore. Stateless. */
public final class TieringFeature implements Feature {

    @Override
    public void provideExtensions(Extensions extensions) {
        extensions.provide(
                Restoration.FromBucket.class,
                (context, config, allowLowSpace, clusterId) -> BrokerRestore.plan(
                        config,
                        allowLowSpace ? FreeSpace.Reserve.NONE : DiskSpaceMonitor.reserveOf(config),
                        System.getenv(),
                        clusterId,
                        context.extensions().get().all(Correction.ForTopic.class),
                        context.clock()));
        extensions.provide(TopicSubcommand.class, new TopicSubcommand("storage", TopicStoreCommand::new));
    }

    @Override
    public void checkDirectories(BrokerConfig config, Clock clock) throws IOException {
        RemoteLogCatchUp.check(config, clock);
    }

    @Override
    public void prepareDirectories(BrokerConfig config, Clock clock) throws IOException {
        if (config.remoteStore().isPresent()) {
            ClaimFiles claim = new ClaimFiles(config.primaryLogDir());
            claim.markIfCopied();
            if (RestoredDirectories.areUnused(config)) {
                claim.acceptAnyClaim(); // A backup gets this far only with another bucket, or the operator's consent.
            }
        }
        RemoteLogCatchUp.run(config, clock);
    }

    @Override
    public BrokerFeature create(FeatureContext context) {
        return new TieringWiring(context);
    }
}
