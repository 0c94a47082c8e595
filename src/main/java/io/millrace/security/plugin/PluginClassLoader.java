package io.millrace.security.plugin;

import java.net.URL;
import java.net.URLClassLoader;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Loads plugin jars in isolation, so that they can bring any version of a library that Millrace also uses. They share
 * only the JDK, the Kafka client and the logging API with Millrace. Thread-safe.
 */
final class PluginClassLoader extends URLClassLoader {
    private static final List<String> SHARED_PACKAGES = List.of("org.apache.kafka.", "org.slf4j.");

    static {
        registerAsParallelCapable();
    }

    private final ClassLoader host = PluginClassLoader.class.getClassLoader();
    private volatile @Nullable String missingClass;

    PluginClassLoader(List<URL> jars) {
        super("sasl-plugins", jars.toArray(URL[]::new), getPlatformClassLoader());
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (SHARED_PACKAGES.stream().anyMatch(name::startsWith) && host.getResource(classFile(name)) != null) {
            return host.loadClass(name);
        }
        try {
            return super.loadClass(name, resolve);
        } catch (ClassNotFoundException absent) {
            if (isLinking()) {
                missingClass = name;
            }
            throw absent;
        }
    }

    private static String classFile(String name) {
        return name.replace('.', '/') + ".class";
    }

    /** Returns whether plugin code refers to the class directly, rather than probing for it by reflection. */
    private boolean isLinking() {
        return StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(frames -> frames.map(StackWalker.StackFrame::getDeclaringClass)
                        .filter(caller -> !ClassLoader.class.isAssignableFrom(caller))
                        .findFirst())
                .filter(this::defined)
                .isPresent();
    }

    boolean defined(Class<?> type) {
        return equals(type.getClassLoader());
    }

    /** Returns the last class that a plugin needed but that is in no jar. */
    Optional<String> missingClass() {
        return Optional.ofNullable(missingClass);
    }
}
