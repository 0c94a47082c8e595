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
 * Hands a {@link Millrace} node to tests of JUnit 5.
 *
 * <pre>{@code
 * @ExtendWith(MillraceExtension.class) // one node for all tests of the class
 * class OrdersTest {
 *     @Test
 *     void ordersArrive(Millrace node) {}
 * }
 * }</pre>
 *
 * <p>With settings and topics it is a field: a static one gives all tests of the class one node, another gives each test its own.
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

    /** Starts the node with a setting of {@code millrace.properties}. */
    public MillraceExtension set(String key, String value) {
        settings.put(key, value);
        return this;
    }

    /** Creates a topic before the first test. */
    public MillraceExtension topic(String name, int partitions) {
        topics.put(name, partitions);
        return this;
    }

    /** The node of the tests that run now. */
    public Millrace node() {
        Millrace node = latest;
        if (node == null) {
            throw new IllegalStateException(
                    "The Millrace broker is not running. It starts before the first test and stops after the last"
                            + " one. Annotate the extension field with @RegisterExtension.");
        }
        return node;
    }

    /** The {@code bootstrap.servers} of a Kafka client. */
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

    /** A store shows what its parents have: a test finds the node of its class, and a nested class that of the outer one. */
    private void startUnlessThere(ExtensionContext context) {
        if (store(context).get(this) == null) {
            Millrace node = Millrace.start(settings);
            store(context).put(this, node);
            topics.forEach(node::createTopic);
            latest = node;
        }
    }

    private void endIfStartedFor(ExtensionContext context) {
        Object own = store(context).remove(this); // Not what a parent has.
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
