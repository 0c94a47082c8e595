package io.millrace.kafka.net.memory;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.memory.HeapAccount;
import io.millrace.common.memory.HeapBudget;
import io.millrace.common.memory.HeapUse;
import io.millrace.testkit.ManualClock;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.HttpRequestDecoder;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class HttpHeaderGuardTest {
    private static final String REQUEST_LINE = "POST /topics/orders HTTP/1.1\r\n";
    private static final int LIMIT_BYTES = 400_000;

    private final HeapAccount heap =
            new HeapBudget(247 << 20, Map.of(HeapUse.CONNECTIONS, (long) LIMIT_BYTES)).account(HeapUse.CONNECTIONS);
    private final ConnectionCapacity capacity = new ConnectionCapacity(heap, 4_096, () -> 0, new ManualClock(0));

    private EmbeddedChannel connectionThatSent(String... reads) {
        EmbeddedChannel channel = new EmbeddedChannel(
                new HttpHeaderGuard(capacity, "client"), new HttpRequestDecoder(64 << 10, 96 << 10, 64 << 10));
        for (String read : reads) {
            channel.writeInbound(Unpooled.copiedBuffer(read, US_ASCII));
        }
        channel.releaseInbound();
        return channel;
    }

    @Test
    void bodiesAreNotCharged() {
        String lines = "{}\n".repeat(20_000);

        EmbeddedChannel channel = connectionThatSent(REQUEST_LINE + "Content-Length: 180000\r\n\r\n" + lines, lines);

        assertThat(heap.usedBytes()).isZero();
        assertThat(channel.isActive()).isTrue();
    }

    @Test
    void largeHeadersStayChargedUntilTheConnectionCloses() {
        EmbeddedChannel channel =
                connectionThatSent(REQUEST_LINE + "Cookie: " + "x".repeat(50_000) + "\r\n\r\n", REQUEST_LINE + "\r\n");

        assertThat(heap.usedBytes()).isBetween(50_000L - HttpHeaderGuard.FREE_BYTES, 50_000L);
        channel.finishAndReleaseAll();
        assertThat(heap.usedBytes()).isZero();
    }

    @Test
    void everyIncompleteHeaderCostsItsObjects() {
        connectionThatSent(REQUEST_LINE, "a:b\r\n".repeat(500));

        assertThat(heap.usedBytes()).isGreaterThan(500L * HttpHeaderGuard.HEADER_BYTES - HttpHeaderGuard.FREE_BYTES);
    }

    @Test
    void atTheLimitOnlyConnectionsWithLargeHeadersAreClosed() {
        String incomplete = REQUEST_LINE + "Cookie: " + "x".repeat(60_000);
        EmbeddedChannel first = connectionThatSent(incomplete);

        EmbeddedChannel second = connectionThatSent(incomplete);
        EmbeddedChannel small = connectionThatSent(REQUEST_LINE + "Accept: */*\r\n\r\n");

        assertThat(List.of(first, second, small))
                .extracting(EmbeddedChannel::isActive)
                .containsExactly(true, false, true);
        assertThat(capacity.rejections()).isOne();
        first.close().syncUninterruptibly();
        assertThat(heap.usedBytes()).isZero();
    }
}
