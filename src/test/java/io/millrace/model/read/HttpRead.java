package io.millrace.model.read;

import io.millrace.model.cluster.Action;
import io.millrace.model.cluster.Http;
import io.millrace.model.cluster.Life;
import io.millrace.model.state.Message;
import io.millrace.model.state.Reading;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;

/** Pages through a partition over HTTP. Such a client can only continue after the last record that it got. */
public final class HttpRead implements Action {
    @Override
    public void run(Life life, Random random) {
        int partition = life.anyPartition(random);
        Reading reading = new Reading(life.model(), Action.anyIsolation(random)).onlyPartition(partition);
        Http http = life.http(random);
        String path = "/topics/%s/partitions/%s/records?timeout=300&isolation_level=%s&max_bytes=%s&offset="
                .formatted(life.topic(), partition, reading.isolation(), Action.oneOf(random, List.of(500, 1 << 20)));
        life.log(path);
        AtomicLong next = new AtomicLong();
        life.retry("HTTP reads get every record", () -> {
            next.accumulateAndGet(life.offsets().start(partition), Math::max);
            while (!reading.missing().isEmpty()) {
                List<Message> page = http.records(path + next);
                Life.expect(
                        !page.isEmpty(),
                        "nothing at offset " + next + ", missing "
                                + reading.missing().get(0));
                page.forEach(reading::accept);
                next.set(page.get(page.size() - 1).offset() + 1);
            }
        });
    }
}
