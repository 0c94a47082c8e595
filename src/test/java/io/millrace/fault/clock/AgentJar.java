package io.millrace.fault.clock;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.zip.ZipEntry;
import net.bytebuddy.agent.builder.AgentBuilder;

/** Packs test classes as a Java agent that can use Byte Buddy. Stateless. */
public final class AgentJar {
    private AgentJar() {}

    /** Writes an agent with the main class {@code agent}, the classes of the clock, and the other given classes. */
    public static void write(Path file, Class<?> agent, Class<?>... others) throws IOException {
        Manifest manifest = new Manifest();
        Attributes attributes = manifest.getMainAttributes();
        attributes.put(Attributes.Name.MANIFEST_VERSION, "1.0");
        attributes.put(Attributes.Name.CLASS_PATH, jarOf(AgentBuilder.class));
        attributes.putValue("Premain-Class", agent.getName());
        attributes.putValue("Can-Retransform-Classes", "true");
        attributes.putValue("Can-Redefine-Classes", "true");
        try (OutputStream out = Files.newOutputStream(file);
                JarOutputStream jar = new JarOutputStream(out, manifest)) {
            Set<Class<?>> types = new HashSet<>(List.of(others));
            types.addAll(List.of(agent.getNestMembers()));
            types.addAll(List.of(ClockAgent.class, Shift.class));
            for (Class<?> type : types) {
                add(jar, type);
            }
        }
    }

    private static String jarOf(Class<?> type) {
        try {
            return type.getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI()
                    .toString();
        } catch (URISyntaxException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    private static void add(JarOutputStream jar, Class<?> type) throws IOException {
        String name = type.getName().replace('.', '/') + ".class";
        jar.putNextEntry(new ZipEntry(name));
        try (InputStream code = type.getClassLoader().getResourceAsStream(name)) {
            Objects.requireNonNull(code, name).transferTo(jar);
        }
        jar.closeEntry();
    }
}
