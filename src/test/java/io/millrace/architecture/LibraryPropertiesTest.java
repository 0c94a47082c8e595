package io.millrace.architecture;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.spi.properties.ClusterProperty;
import com.hazelcast.spi.properties.HazelcastProperty;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Netty and Hazelcast ignore a property that they do not know, so an upgrade that renames one must fail here. */
class LibraryPropertiesTest {
    /** Netty has no list of its properties. Each name is a string constant of the class that reads it. */
    private static final List<String> NETTY_READERS = List.of(
            "/io/netty/buffer/ByteBufUtil.class",
            "/io/netty/buffer/PooledByteBufAllocator.class",
            "/io/netty/util/Recycler.class",
            "/io/netty/resolver/dns/DefaultDnsServerAddressStreamProvider.class");

    @Test
    void nettyReadsEveryPropertyThatTheBrokerSets() throws IOException {
        StringBuilder classFiles = new StringBuilder();
        for (String name : NETTY_READERS) {
            try (InputStream in = Objects.requireNonNull(getClass().getResourceAsStream(name), name)) {
                classFiles.append(new String(in.readAllBytes(), ISO_8859_1));
            }
        }

        // A class file stores a string after its length, which rules out a longer name with the same beginning.
        assertThat(names("server/NettyDefaults.java", "io.netty."))
                .isNotEmpty()
                .allMatch(name -> classFiles.indexOf((char) name.length() + name) >= 0, "is read by Netty");
    }

    @Test
    void hazelcastDeclaresEveryPropertyThatTheBrokerSets() throws Exception {
        List<String> declared = new ArrayList<>();
        for (Field field : ClusterProperty.class.getFields()) {
            if (field.get(null) instanceof HazelcastProperty property) {
                declared.add(property.getName());
            }
        }

        assertThat(names("cluster/hazelcast/HazelcastTuning.java", "hazelcast."))
                .isNotEmpty()
                .isSubsetOf(declared);
    }

    private static List<String> names(String source, String prefix) throws IOException {
        return Pattern.compile("\"(" + Pattern.quote(prefix) + "[^\"]+)\"")
                .matcher(Files.readString(Path.of("src/main/java/io/millrace", source)))
                .results()
                .map(literal -> literal.group(1))
                .toList();
    }
}
