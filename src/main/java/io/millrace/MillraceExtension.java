package io.millrace;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * A JUnit 5 extension that provides a {@link Millrace} broker to tests.
 *
 * <pre>{@code
 * @ExtendWith(MillraceExtension.class) // one broker for all tests of the class
 * class OrdersTest {
 *     @Test
 *     void ordersArrive(Millrace node) {}
 * }
 * }</pre>
 *
 * <p>To set configs or create topics, register the extension as a field. A static field shares one broker among all
 * tests of the class; an instance field starts a broker for each test.
 *
 * <pre>{@code
 * @RegisterExtension
 * static final MillraceExtension millrace = new MillraceExtension().set("message.max.bytes", "5000").topic("orders", 3);
 * }</pre>
 */
@NullMarked
public final class MillraceExtension
        implements BeforeAllCallback, AfterAllCallback, BeforeEachCallback, AfterEachCallback, ParameterResolver {
    private final Map<String, String> settings = new LinkedHashMap<>();
    private final Map<String, Integer> topics = new LinkedHashMap<>();
    private volatile @Nullable Millrace latest;

    /** Sets a broker config, named as in {@code millrace.properties}. */
    public MillraceExtension set(String key, String value) {
        settings.put(key, value);
        return this;
    }

    /** Creates a topic before the first test. */
    public MillraceExtension topic(String name, int partitions) {
        topics.put(name, partitions);
        return this;
    }

    /** Returns the broker of the currently running tests. */
    public Millrace node() {
        Millrace node = latest;
        if (node == null) {
            throw new IllegalStateException(
                    "The Millrace broker is not running. It starts before the first test and stops after the last"
                            + " one. Annotate the extension field with @RegisterExtension.");
        }
        return node;
    }

    /** Returns the {@code bootstrap.servers} value for Kafka clients. */
    public String bootstrapServers() {
        return node().bootstrapServers();
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        startUnlessThere(context);
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        startUnlessThere(context);
    }

    @Override
    public void afterEach(ExtensionContext context) {
        endIfStartedFor(context);
    }

    @Override
    public void afterAll(ExtensionContext context) {
        endIfStartedFor(context);
    }

    /**
     * A store inherits its parents' values, so a test finds its class's broker, and a nested class finds the outer
     * class's.
     */
    private void startUnlessThere(ExtensionContext context) {
        if (store(context).get(this) == null) {
            Millrace node = Millrace.start(settings);
            store(context).put(this, node);
            topics.forEach(node::createTopic);
            latest = node;
        }
    }

    private void endIfStartedFor(ExtensionContext context) {
        Object own = store(context).remove(this); // Ignores values inherited from a parent.
        if (own instanceof Millrace node) {
            latest = null;
            node.close();
        }
    }

    private static ExtensionContext.Store store(ExtensionContext context) {
        return context.getStore(ExtensionContext.Namespace.create(MillraceExtension.class));
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == Millrace.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        startUnlessThere(context);
        return store(context).get(this);
    }
}
