package io.millrace.model.write;

import static io.millrace.model.state.Violation.require;

import io.millrace.model.cluster.Action;
import io.millrace.model.cluster.Http;
import io.millrace.model.cluster.Life;
import io.millrace.model.cluster.LogScan;
import io.millrace.model.state.Message;
import io.millrace.model.state.PartitionModel;
import io.millrace.testkit.HttpProbe;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Random;

/** Redrives a DLQ record, which must reach its group or stay unresolved. The group then rejects more records. */
public final class Redrive implements Action {
    private static final int MAX_UNRESOLVED = 3;

    @Override
    public void run(Life life, Random random) throws Exception {
        DeadLetters dlq = DeadLetters.of(life);
        Http http = life.http(random);
        NavigableMap<Long, Message> listed = dlq.list(life, http);
        if (!listed.isEmpty()) {
            var chosen = Action.oneOf(random, List.copyOf(listed.entrySet()));
            redrive(life, http, dlq, chosen.getKey(), chosen.getValue());
        }
        dlq.group().consume(random, message -> {
            boolean rejects =
                    dlq.unresolved().size() < MAX_UNRESOLVED && message.value() != null && random.nextBoolean();
            if (rejects) {
                life.log("rejects " + message);
                dlq.unresolved().add(message);
            }
            return rejects;
        });
        dlq.list(life, http);
    }

    private static boolean isGone(Life life, Message original) {
        return !LogScan.tail(life, original.partition(), original.offset())
                .records()
                .containsKey(original);
    }

    private static void redrive(Life life, Http http, DeadLetters dlq, long offset, Message original) {
        long end = life.offsets().end(original.partition());
        boolean gone = isGone(life, original);
        String request = new JsonObject(
                        Map.of("again", true, "records", List.of(Map.of("partition", 0, "offset", offset))))
                .encode();
        JsonObject result = life.get("a redrive is refused only if the original is gone", () -> {
            HttpProbe.Answer answer = http.probe().post(dlq.path() + "/redrive", request);
            Life.expect(answer.status() == 200 || (answer.status() == 409 && isGone(life, original)), answer.body());
            return answer.json();
        });
        Map<Message, Long> copies =
                LogScan.tail(life, original.partition(), end).records();
        life.log("redrives " + original + ": " + result + ", copies " + copies.keySet());
        copies.forEach((copy, timestampMs) -> {
            require(
                    copy.key().equals(original.key()) && Objects.equals(copy.value(), original.value()),
                    "a copy equals its original",
                    copy);
            life.model().partition(copy.partition()).append(copy, timestampMs, PartitionModel.Status.COMMITTED);
        });
        if (result.getInteger("redriven", 0) > 0) {
            dlq.unresolved().remove(original);
            if (copies.isEmpty()) {
                require(!gone, "a removed record is not redriven in place", original);
                dlq.group().expectAgain(original);
            }
        }
    }
}
