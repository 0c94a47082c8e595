package io.millrace.feature.tiering;

import io.millrace.testkit.FreePorts;
import io.millrace.testkit.Seeds;
import io.millrace.testkit.StoreServer;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The little of an object store that nodes in this process need: small objects, ranges, lists, deletions, on loopback. It looks at no
 * signature; {@link StoreServer} does. Listings have {@link ShortPages}. Thread-safe because its map is concurrent.
 */
public final class MemoryStore implements AutoCloseable {
    private final Vertx vertx = Vertx.vertx();
    private final ConcurrentSkipListMap<String, Buffer> objects = new ConcurrentSkipListMap<>();
    private volatile BiPredicate<String, String> forbidden = (method, key) -> false;
    private volatile UnaryOperator<String> listedAs = key -> key;
    private volatile Predicate<String> retained = key -> false;
    private final ShortPages pages = new ShortPages("memory", Seeds.random("MemoryStore", 0));
    private final HttpServer server = vertx.createHttpServer()
            .requestHandler(request -> request.body().onSuccess(body -> answer(request, body)))
            .listen(FreePorts.next(), "127.0.0.1")
            .await();

    public int port() {
        return server.actualPort();
    }

    /** Keys of all objects, without the bucket. */
    public List<String> keys() {
        return List.copyOf(objects.keySet());
    }

    /** Changes an object behind the back of those who use the store. */
    public void change(String key, UnaryOperator<Buffer> change) {
        objects.computeIfPresent(key, (name, object) -> change.apply(object));
    }

    /** Takes an object away, and gives it back to who wants to put it there again. */
    public Buffer remove(String key) {
        return Objects.requireNonNull(objects.remove(key));
    }

    public void put(String key, Buffer object) {
        objects.put(key, object);
    }

    /** From here on {@code choice} says by method and key what is answered with 403. */
    public void forbid(BiPredicate<String, String> choice) {
        forbidden = choice;
    }

    /** From here on lists show keys otherwise than they were written. */
    public void listAs(UnaryOperator<String> names) {
        listedAs = names;
    }

    /** Rejects replacing or deleting the matching objects, like a retention policy in Google Cloud Storage. */
    public void retain(Predicate<String> keys) {
        retained = keys;
    }

    private void answer(HttpServerRequest request, Buffer body) {
        String path = URI.create(request.path()).getPath().substring(1 + StoreServer.BUCKET.length());
        String key = path.startsWith("/") ? path.substring(1) : path;
        if (forbidden.test(request.method().name(), key)) {
            request.response().setStatusCode(403).end("<Error><Code>AccessDenied</Code></Error>");
            return;
        }
        if (!request.method().name().equals("GET") && objects.containsKey(key) && retained.test(key)) {
            request.response().setStatusCode(403).end("<Error><Code>RetentionPolicyNotMet</Code></Error>");
            return;
        }
        switch (request.method().name()) {
            case "PUT" -> {
                objects.put(key, body);
                request.response()
                        .putHeader("etag", "\"" + body.length() + "\"")
                        .end();
            }
            case "DELETE" -> {
                objects.remove(key);
                request.response().setStatusCode(204).end();
            }
            default -> {
                if (key.isEmpty()) {
                    request.response()
                            .end(pages.continuation(request.getParam("continuation-token"))
                                    .orElseGet(() -> pages.split(list(request.getParam("prefix")))));
                } else {
                    get(request, objects.get(key));
                }
            }
        }
    }

    private String list(String prefix) {
        StringBuilder found = new StringBuilder("<ListBucketResult>");
        for (Map.Entry<String, Buffer> object : objects.tailMap(prefix).entrySet()) {
            if (object.getKey().startsWith(prefix)) {
                found.append("<Contents><Key>")
                        .append(listedAs.apply(object.getKey()))
                        .append("</Key><Size>");
                found.append(object.getValue().length()).append("</Size><LastModified/></Contents>");
            }
        }
        return found.append("</ListBucketResult>").toString();
    }

    private static void get(HttpServerRequest request, @Nullable Buffer object) {
        if (object == null) {
            request.response().setStatusCode(404).end("<Error><Code>NoSuchKey</Code></Error>");
            return;
        }
        String range = request.getHeader("range");
        if (range == null) {
            request.response().end(object);
            return;
        }
        String[] ends = range.substring("bytes=".length()).split("-", -1);
        if (Integer.parseInt(ends[0]) >= object.length()) {
            request.response().setStatusCode(416).end("<Error><Code>InvalidRange</Code></Error>");
            return;
        }
        request.response()
                .setStatusCode(206)
                .end(object.slice(Integer.parseInt(ends[0]), Math.min(object.length(), Integer.parseInt(ends[1]) + 1)));
    }

    @Override
    public void close() {
        vertx.close().await();
    }
}
