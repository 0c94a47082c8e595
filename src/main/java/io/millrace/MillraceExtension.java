package io.millrace;

import io.millrace.junit.SpringTests;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * A JUnit Jupiter extension that provides a {@link Millrace} broker to tests.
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
 *
 * <p>With a static field in a base class, each subclass gets an empty broker at the same address. Spring tests share
 * one broker instead, as they share their cached application context, unless they have {@code @DirtiesContext}.
 * {@link #shared} and {@link #isolated} override this choice. Thread-safe once it is configured.
 */
@NullMarked
public final class MillraceExtension
        implements BeforeAllCallback, AfterAllCallback, BeforeEachCallback, AfterEachCallback, ParameterResolver {
    private final Map<String, String> settings = new LinkedHashMap<>();
    private final Map<String, Integer> topics = new LinkedHashMap<>();
    private final Object lock = new Object();
    private @Nullable Path configFile;
    private boolean shared;
    private boolean isolated;
    private boolean resetsBeforeEach;
    private @Nullable Millrace latest;

    /** A running broker that no test will stop: it is shared, or was needed before JUnit called this extension. */
    private @Nullable Millrace unowned;

    /** Whether a cached Spring context may be using {@link #unowned}. */
    private boolean inCachedContext;

    /** The number of running classes and tests that were given a broker. */
    private int users;

    /** The broker of the previous class, whose address a cached client may still use. */
    private @Nullable Millrace stopped;

    /** Sets a broker config, named as in {@code millrace.properties}. */
    public MillraceExtension set(String key, String value) {
        settings.put(key, value);
        stopped = null;
        return this;
    }

    /** Creates a topic before the first test, and again in each {@link Millrace#reset}. */
    public MillraceExtension topic(String name, int partitions) {
        topics.put(name, partitions);
        return this;
    }

    /** Reads broker configs from a file, as {@code millrace start --config} does. */
    public MillraceExtension config(Path file) {
        configFile = file;
        stopped = null;
        return this;
    }

    /** Calls {@link Millrace#reset} before each test. The tests that share the broker must not run in parallel. */
    public MillraceExtension resetBeforeEach() {
        resetsBeforeEach = true;
        return this;
    }

    /** Keeps one broker and its data for all classes that use this instance, until the JVM exits. */
    public MillraceExtension shared() {
        shared = true;
        isolated = false;
        return this;
    }

    /** Gives each class that uses this instance an empty broker, even if Spring caches its application context. */
    public MillraceExtension isolated() {
        shared = false;
        isolated = true;
        return this;
    }

    /**
     * Returns the broker of the currently running tests. Starts it if necessary, because JUnit can create a test
     * instance, and Spring its context, before this extension is called.
     */
    public Millrace node() {
        synchronized (lock) {
            if (latest == null) {
                latest = unowned();
            }
            return latest;
        }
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
        Millrace node = startUnlessThere(context);
        if (resetsBeforeEach) {
            node.reset();
        }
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
    private Millrace startUnlessThere(ExtensionContext context) {
        synchronized (lock) {
            Millrace inherited = store(context).get(this, Millrace.class);
            if (inherited != null) {
                return inherited;
            }
            Class<?> test = context.getRequiredTestClass();
            if (!shared && !isolated && isInBaseClass(test)) {
                followSpringContext(test);
            }
            Millrace node = unowned();
            latest = node;
            store(context).put(this, node);
            users++;
            if (!shared && !inCachedContext) {
                unowned = null;
            }
            return node;
        }
    }

    /**
     * The broker outlives a class whose context stays cached. It also outlives the classes after that one, even if they
     * discard their context when they end, because Spring can cache several.
     */
    private void followSpringContext(Class<?> test) {
        if (inCachedContext && users == 0 && SpringTests.startsWithNewContext(test)) {
            stop(unowned());
            unowned = null;
            inCachedContext = false;
        }
        inCachedContext |= SpringTests.leavesCachedContext(test);
    }

    private Millrace unowned() {
        if (unowned == null) {
            Millrace node = start();
            try {
                topics.forEach(node::declareTopic);
            } catch (RuntimeException failed) {
                node.close();
                throw failed;
            }
            unowned = node;
        }
        return unowned;
    }

    private Millrace start() {
        Millrace previous = stopped;
        stopped = null;
        if (previous != null) {
            return previous.successor();
        }
        return configFile == null ? Millrace.start(settings) : Millrace.start(configFile, settings);
    }

    private boolean isInBaseClass(Class<?> test) {
        return Stream.concat(Stream.ofNullable(test.getSuperclass()), Stream.of(test.getInterfaces()))
                .anyMatch(base -> AnnotationSupport.findAnnotatedFieldValues(base, RegisterExtension.class)
                        .contains(this));
    }

    private void endIfStartedFor(ExtensionContext context) {
        synchronized (lock) {
            Object own = store(context).remove(this); // Ignores values inherited from a parent.
            if (own instanceof Millrace node) {
                users--;
                if (!node.equals(unowned)) {
                    stop(node);
                }
            }
        }
    }

    private void stop(Millrace node) {
        if (node.equals(latest)) {
            latest = null;
        }
        node.close();
        stopped = node;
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
        return startUnlessThere(context);
    }
}
