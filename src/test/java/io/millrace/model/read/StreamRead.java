package io.millrace.model.read;

import static io.millrace.model.state.Violation.require;
import static java.util.Objects.requireNonNull;
import static org.apache.kafka.common.IsolationLevel.READ_UNCOMMITTED;

import io.millrace.model.cluster.Action;
import io.millrace.model.cluster.Life;
import io.millrace.model.state.Message;
import io.millrace.model.state.Reading;
import io.millrace.testkit.EventStream;
import java.net.URI;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Handles some events of a stream and disconnects. It then resumes with {@code Last-Event-ID}, as a browser does, or from what its group has
 * committed.
 */
public record StreamRead(boolean inGroup) implements Action {
    private record Client(Reading reading, AtomicReference<String> lastId) {}

    @Override
    public void run(Life life, Random random) throws Exception {
        Client client = life.state(
                "stream-" + inGroup,
                () -> new Client(
                        inGroup
                                ? new Reading(
                                        life.model(),
                                        READ_UNCOMMITTED,
                                        Reading.Tolerance.DUPLICATES,
                                        Reading.Tolerance.ANY_ORDER)
                                : new Reading(life.model(), READ_UNCOMMITTED),
                        new AtomicReference<>("")));
        read(life, client, random, client.reading().count() + 1 + random.nextInt(5));
        String handled = requireNonNull(client.lastId().getAndUpdate(id -> inGroup ? "" : id));
        if (inGroup && !handled.isEmpty() && random.nextBoolean()) {
            life.http(random).probe().commitEvent(life.topic(), group(life), handled);
        }
        life.retry("a stream resumes", () -> {
            read(life, client, random, Integer.MAX_VALUE);
            life.offsets().expectComplete(client.reading());
        });
    }

    private static String group(Life life) {
        return life.topic() + "-stream";
    }

    /** A stream may fail only to report that its next records were deleted. The client then continues after them. */
    private static void skipDeleted(Life life, Client client, EventStream.Event error) {
        Matcher range = Pattern.compile("Offset (\\d+) is out of range for \\w+-(\\d+)")
                .matcher(error.fields().encode());
        require(range.find(), "a stream does not fail", error);
        long start = life.offsets().start(Integer.parseInt(range.group(2)));
        require(Long.parseLong(range.group(1)) < start, "only deleted offsets are out of range", error);
        client.lastId()
                .updateAndGet(id -> id.replaceFirst("\\b" + range.group(2) + ":\\d+", range.group(2) + ":" + start));
    }

    private void read(Life life, Client client, Random random, int untilCount) {
        Reading reading = client.reading();
        if (life.offsets().missing(reading).isEmpty()) {
            return;
        }
        String path = "/topics/" + life.topic() + "/stream?from=earliest&isolation=read_uncommitted";
        URI uri = life.http(random)
                .probe()
                .uri()
                .resolve(inGroup ? "/api/v1" + path + "&encoding=text&group=" + group(life) : path);
        life.log("after '" + client.lastId() + "'");
        try (Events events = new Events(uri, requireNonNull(client.lastId().get()))) {
            life.retry("a stream sends every record", () -> {
                while (reading.count() < untilCount) {
                    Optional<EventStream.Event> event = events.poll();
                    if (event.isEmpty()) {
                        life.offsets().expectComplete(reading);
                        return;
                    }
                    if (event.get().name().equals("error")) {
                        skipDeleted(life, client, event.get());
                        return;
                    }
                    if (event.get().name().equals("message")) {
                        reading.accept(Message.of(event.get().fields()));
                    }
                    client.lastId().set(event.get().id());
                }
            });
        }
    }
}
