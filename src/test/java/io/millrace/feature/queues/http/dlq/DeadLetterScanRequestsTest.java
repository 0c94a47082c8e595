package io.millrace.feature.queues.http.dlq;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.feature.queues.http.dlq.DeadLetterScanRequests.ScanCaller;
import io.millrace.http.ApiHandler;
import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.CallerPermissions;
import io.millrace.http.HttpMemory;
import io.millrace.http.RequestRejectedException;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DeadLetterScanRequestsTest {
    private final HttpMemory memory = new HttpMemory(5 << 20); // For one at a time.
    private final long[] nowMs = {0};
    private final DeadLetterScanRequests deadLetterScanRequests = new DeadLetterScanRequests(memory, () -> nowMs[0]);
    private final List<ScanCaller> present = new ArrayList<>();
    private final Promise<ApiReply> answer = Promise.promise();
    private final ApiHandler handler = request -> deadLetterScanRequests.run(request, caller -> {
        present.add(caller);
        return answer.future();
    });

    private static ApiRequest request(String exchange) {
        return new ApiRequest(
                        HttpMethod.GET, "/", Map.of(), Map.of(), Map.of(), Buffer.buffer(), CallerPermissions.INTERNAL)
                .withRequestId(exchange);
    }

    @Test
    void endsWhatAClientWaitedForThatIsGone() {
        handler.handle(request("one"));

        deadLetterScanRequests.onDisconnect(request("other"));
        assertThat(present.get(0).isExpired()).isFalse();
        deadLetterScanRequests.onDisconnect(request("one"));
        assertThat(present.get(0).isExpired()).isTrue();
    }

    @Test
    void letsNobodyWaitForever() {
        handler.handle(request("one"));

        nowMs[0] = 60_000;

        assertThat(present.get(0).isExpired()).isTrue();
        assertThat(ScanCaller.withoutDeadline().isExpired()).isFalse();
    }

    @Test
    void refusesMoreThanThereIsMemoryFor() {
        handler.handle(request("one"));

        assertThatThrownBy(() -> handler.handle(request("two"))).isInstanceOf(RequestRejectedException.class);
        answer.complete(ApiReply.noContent());
        assertThat(memory.usedBytes()).isZero();
    }
}
