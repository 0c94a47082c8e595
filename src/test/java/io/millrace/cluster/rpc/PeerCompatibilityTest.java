package io.millrace.cluster.rpc;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.feature.Feature;
import io.millrace.server.Features;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Every inter-broker message against the bytes of the previous release, or of this one if the message is new. A change to a record
 * that is part of a message fails here, because it would break a rolling upgrade.
 *
 * <p>The core and each feature have a peer-messages.txt. A line has the request's name, "request" or "response", the bytes, and the value.
 * The bytes after a "+" are an optional that this release appends, and that the previous one neither sends nor reads.
 */
class PeerCompatibilityTest {
    private static final String SAMPLES = "peer-messages.txt";
    private static final HexFormat HEX = HexFormat.of();
    private static final Map<String, PeerRequest<?, ?>> KINDS = new TreeMap<>();

    private record Sample(String name, boolean isRequest, String hex, String value) {
        static Sample parse(String line) {
            String[] words = line.split(" ", 4);
            return new Sample(words[0], words[1].equals("request"), words[2], words[3]);
        }

        Buffer bytes() {
            return Buffer.buffer(HEX.parseHex(hex.replaceFirst("\\+.*", "")));
        }

        PeerRequest<?, ?> kind() {
            return Objects.requireNonNull(KINDS.get(name), () -> "the previous release still sends " + name);
        }

        Object decode(Buffer bytes) throws IOException {
            return isRequest
                    ? kind().decodeRequest(bytes)
                    : kind().decodeResponse(bytes).orElseThrow();
        }

        <Q, R> Buffer encodeAgain(PeerRequest<Q, R> kind) throws IOException {
            return isRequest
                    ? kind.encodeRequest(kind.decodeRequest(bytes()))
                    : kind.encodeResponse(kind.decodeResponse(bytes()));
        }
    }

    @BeforeAll
    static void findRequestTypes() throws Exception {
        Path root = Path.of(PeerRequest.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file :
                    files.filter(path -> path.toString().endsWith(".class")).toList()) {
                if (Files.readString(file, ISO_8859_1).contains("rpc/PeerRequest;")) {
                    String name = root.relativize(file)
                            .toString()
                            .replace(".class", "")
                            .replaceAll("[/\\\\]", ".");
                    addRequestTypes(Class.forName(name));
                }
            }
        }
    }

    private static void addRequestTypes(Class<?> owner) throws IllegalAccessException {
        for (Field field : owner.getDeclaredFields()) {
            if (field.getType() == PeerRequest.class && Modifier.isStatic(field.getModifiers())) {
                field.setAccessible(true);
                PeerRequest<?, ?> kind = (PeerRequest<?, ?>) field.get(null);
                assertThat(KINDS.put(kind.name(), kind))
                        .as("another type named " + kind.name())
                        .isNull();
            }
        }
    }

    private static List<Sample> samples() throws IOException {
        List<Class<?>> owners = new ArrayList<>(List.of(PeerRequest.class));
        for (Feature feature : Features.all()) {
            owners.add(feature.getClass());
        }
        List<Sample> samples = new ArrayList<>();
        for (Class<?> owner : owners) {
            try (InputStream in = owner.getResourceAsStream(SAMPLES)) {
                if (in != null) {
                    new String(in.readAllBytes(), UTF_8)
                            .lines()
                            .map(Sample::parse)
                            .forEach(samples::add);
                }
            }
        }
        assertThat(samples).isNotEmpty();
        return samples;
    }

    @Test
    void readsAndWritesTheReleasedBytes() throws IOException {
        for (Sample sample : samples()) {
            String written = HEX.formatHex(sample.encodeAgain(sample.kind()).getBytes());

            assertThat(describe(sample.decode(sample.bytes())))
                    .as(sample.name())
                    .isEqualTo(sample.value());
            assertThat(written).as(sample.name()).isEqualTo(sample.hex().replace("+", ""));
        }
    }

    @Test
    void rejectsAMessageThatEndsWithinItsLastField() throws IOException {
        for (Sample sample : samples()) {
            Buffer truncated = sample.bytes().getBuffer(0, sample.bytes().length() - 1);
            if (!sample.value().matches(".*:empty[)\\]]+")) { // An optional may be missing at the end.
                assertThatThrownBy(() -> sample.decode(truncated))
                        .as(sample.name())
                        .isInstanceOf(IOException.class);
            }
        }
    }

    /** Codecs are derived on first use, so nothing else would find an unsupported type before a cluster does. */
    @Test
    void everyRequestTypeHasCodecs() {
        for (PeerRequest<?, ?> kind : KINDS.values()) {
            assertThatThrownBy(() -> kind.decodeRequest(Buffer.buffer()))
                    .as(kind.name())
                    .isInstanceOf(IOException.class);
        }
    }

    private static String describe(Object value) {
        if (value instanceof ByteBuffer bytes) {
            byte[] copy = new byte[bytes.remaining()];
            bytes.get(bytes.position(), copy);
            return HEX.formatHex(copy);
        }
        if (value instanceof Buffer bytes) {
            return HEX.formatHex(bytes.getBytes());
        }
        if (value instanceof Optional<?> optional) {
            return optional.map(PeerCompatibilityTest::describe).orElse("empty");
        }
        if (value instanceof Collection<?> elements) {
            return elements.stream()
                    .map(PeerCompatibilityTest::describe)
                    .toList()
                    .toString();
        }
        if (value instanceof Map<?, ?> map) {
            return map.entrySet().stream()
                    .map(entry -> describe(entry.getKey()) + "=" + describe(entry.getValue()))
                    .toList()
                    .toString();
        }
        return value instanceof Record record ? describeRecord(record) : value.toString();
    }

    private static String describeRecord(Record record) {
        Class<?> type = record.getClass();
        boolean isVariant = Stream.of(type.getInterfaces()).anyMatch(Class::isSealed);
        StringJoiner text = new StringJoiner(" ", isVariant ? type.getSimpleName() + "(" : "(", ")");
        for (RecordComponent component : type.getRecordComponents()) {
            Method accessor = component.getAccessor();
            accessor.setAccessible(true);
            try {
                text.add(component.getName() + ":" + describe(accessor.invoke(record)));
            } catch (ReflectiveOperationException failed) {
                throw new IllegalStateException(failed);
            }
        }
        return text.toString();
    }
}
