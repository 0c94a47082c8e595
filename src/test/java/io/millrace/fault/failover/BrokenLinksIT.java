package io.millrace.fault.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.fault.failover.LinkCut.Direction;
import io.millrace.fault.failover.LinkCut.Ports;
import io.millrace.metadata.broker.BrokenLink;
import io.millrace.metadata.broker.BrokenLink.Port;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The short form of {@link LinkSuite}: the two cuts that leave a broker looking healthy. */
@Tag("alone")
@Tag("fault")
@Tag("root")
class BrokenLinksIT {
    @Test
    void writesResumeAndNoConsumerMovesWrongly(@TempDir Path home) throws Exception {
        try (LinkRun run = new LinkRun(home, Map.of())) {
            LinkRun.Result onlyMembership = run.cut(new LinkCut(Ports.DATA, Direction.BOTH, false, true, true));
            LinkRun.Result onlyIncoming = run.cut(new LinkCut(Ports.ALL, Direction.OUT, false, false, true));

            assertThat(onlyMembership.violations()).isEmpty();
            assertThat(onlyMembership.reported()).extracting(BrokenLink::port).contains(Port.MESSAGES);
            assertThat(onlyIncoming.violations()).isEmpty();
        }
    }
}
