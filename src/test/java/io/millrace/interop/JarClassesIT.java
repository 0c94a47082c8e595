package io.millrace.interop;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.FatJarNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;

class JarClassesIT {
    /** kafka-clients has a class of the same name, and the build keeps the first that it finds. */
    @Test
    void hasMillracesCollectionForKeyedArrays() throws IOException {
        try (ZipFile jar = new ZipFile(FatJarNode.JAR.toFile())) {
            var entry = jar.getEntry("org/apache/kafka/common/utils/internals/ImplicitLinkedHashMultiCollection.class");

            byte[] bytes = jar.getInputStream(entry).readAllBytes();

            assertThat(new String(bytes, StandardCharsets.ISO_8859_1)).contains("ElementKey");
        }
    }
}
