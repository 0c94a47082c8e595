package io.millrace.feature.backup;

import io.millrace.cli.CommandContext;
import io.millrace.cli.CommandTable;
import io.millrace.cli.restore.Restoration;
import io.millrace.cli.restore.RestoreSubcommand;
import io.millrace.common.Clock;
import io.millrace.common.Extensions;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.file.FreeSpace;
import io.millrace.feature.BrokerFeature;
import io.millrace.feature.Feature;
import io.millrace.feature.FeatureContext;
import io.millrace.feature.backup.cli.BackupCommand;
import io.millrace.feature.backup.cli.DirectoryRestore;
import io.millrace.feature.backup.cli.ReleaseCommand;
import io.millrace.feature.backup.restore.ExpiryHold;
import io.millrace.log.backup.BackupStartup;
import io.millrace.partition.disk.DiskSpaceMonitor;
import java.io.IOException;

/** Backups of a running broker or cluster to a directory, and their restore. Stateless. */
public final class BackupFeature implements Feature {
    @Override
    public void addCommands(CommandTable commands, CommandContext context) {
        commands.addAfter("start", "backup", () -> new BackupCommand(context.console(), context.clock()));
    }

    @Override
    public void provideExtensions(Extensions extensions) {
        extensions.provide(
                Restoration.FromDirectory.class,
                (context, config, allowLowSpace, source) -> DirectoryRestore.plan(
                        context,
                        config,
                        allowLowSpace ? FreeSpace.Reserve.NONE : DiskSpaceMonitor.reserveOf(config),
                        source));
        extensions.provide(
                RestoreSubcommand.class, new RestoreSubcommand("release", console -> new ReleaseCommand(console)));
    }

    @Override
    public void checkDirectories(BrokerConfig config, Clock clock) throws IOException {
        BackupStartup.check(config);
    }

    @Override
    public void prepareDirectories(BrokerConfig config, Clock clock) throws IOException {
        BackupStartup.prepare(config, DiskSpaceMonitor.reserveOf(config), clock);
        ExpiryHold.beginAtFirstStart(config, clock);
    }

    @Override
    public BrokerFeature create(FeatureContext context) {
        return new BackupWiring(context);
    }
}
