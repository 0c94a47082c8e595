package io.millrace.packages;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.millrace.testkit.FatJarNode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Fails when a new or upgraded library needs an entry in {@code SUPPLEMENT.txt}. */
@Tag("packages")
class LegalFilesIT {
    private static final String NOTICES = "META-INF/third-party/";
    private static final Pattern POM = Pattern.compile("META-INF/maven/([^/]+)/([^/]+)/pom\\.properties");
    /** A library in the generated list whose license requires its copyright notice. */
    private static final Pattern NEEDS_NOTICE =
            Pattern.compile("(?m)^ *\\([^)]*(?:BSD|MIT|Go License|Bouncy Castle).*\\(([\\w.-]+):([\\w.-]+):\\S+ - ");

    @Test
    void containsItsOwnLicenseAndNoListOfALibraryInItsPlace() throws IOException {
        try (ZipFile jar = open()) {
            assertThat(text(jar, "META-INF/LICENSE")).isEqualTo(Files.readString(Path.of("LICENSE")));
            assertThat(names(jar)).doesNotContain("THIRD-PARTY.txt");
            assertThat(names(jar)).anyMatch(name -> name.matches(NOTICES + "hazelcast-.*/THIRD-PARTY\\.txt"));
        }
    }

    @Test
    void listsEveryMavenArtifactInTheJar() throws IOException {
        try (ZipFile jar = open()) {
            String listed = text(jar, NOTICES + "THIRD-PARTY.txt") + text(jar, NOTICES + "SUPPLEMENT.txt");
            List<String> bundled = names(jar).stream()
                    .flatMap(name -> POM.matcher(name).results())
                    .map(pom -> pom.group(1) + ":" + pom.group(2))
                    .filter(artifact -> !artifact.startsWith("io.millrace:"))
                    .toList();

            assertThat(bundled).contains("com.zaxxer:HikariCP");
            assertThat(bundled.stream()
                            .filter(artifact -> !listed.contains(artifact + ":") && !listed.contains(artifact + " ")))
                    .isEmpty();
        }
    }

    @Test
    void hasTheCopyrightNoticeOfEveryBsdAndMitLibrary() throws IOException {
        try (ZipFile jar = open()) {
            List<String> names = names(jar);
            List<String> withoutLicenseFile = NEEDS_NOTICE
                    .matcher(text(jar, NOTICES + "THIRD-PARTY.txt"))
                    .results()
                    .filter(library -> names.stream()
                            .noneMatch(name ->
                                    name.startsWith(NOTICES + library.group(2) + "-") && name.contains("LICENSE")))
                    .map(library -> library.group(1) + ":" + library.group(2))
                    .toList();

            assertThat(withoutLicenseFile).contains("com.github.luben:zstd-jni");
            assertThat(text(jar, NOTICES + "SUPPLEMENT.txt")).contains(withoutLicenseFile);
        }
    }

    @Test
    void theSbomHasWhatHazelcastEmbedsInTheVersionsThatItNames() throws IOException {
        try (ZipFile jar = open()) {
            String list = names(jar).stream()
                    .filter(name -> name.matches(NOTICES + "hazelcast-.*/THIRD-PARTY\\.txt"))
                    .findFirst()
                    .orElseThrow();
            // Hazelcast lists titles instead of artifact names.
            List<String> versions = Pattern.compile("(?m)^  \\S.*:(\\d[\\d.]*)$")
                    .matcher(text(jar, list))
                    .results()
                    .map(library -> library.group(1))
                    .toList();

            List<String> embedded = new ObjectMapper()
                    .readTree(text(jar, NOTICES + "millrace.cdx.json"))
                    .get("components")
                    .valueStream()
                    .filter(component -> component.path("description").asText().equals("Embedded in Hazelcast"))
                    .filter(component -> !component.get("group").asText().equals("com.hazelcast"))
                    .filter(component -> component.has("version"))
                    .map(component -> component.get("version").asText())
                    .toList();

            assertThat(embedded).isNotEmpty().containsExactlyInAnyOrderElementsOf(versions);
            assertThat(text(jar, NOTICES + "SUPPLEMENT.txt")).contains("minimal-json", "EclipseSource");
        }
    }

    @Test
    void hasNoPomUnderTheCommunityLicenseAndRegistersNoSecurityProvider() throws IOException {
        try (ZipFile jar = open()) {
            for (String name : names(jar)) {
                if (name.startsWith("META-INF/maven/com.hazelcast/")) {
                    assertThat(text(jar, name)).as(name).doesNotContain("Community License");
                }
            }
            assertThat(names(jar)).doesNotContain("META-INF/services/java.security.Provider");
        }
    }

    private static ZipFile open() throws IOException {
        return new ZipFile(FatJarNode.JAR.toFile());
    }

    private static List<String> names(ZipFile jar) {
        return jar.stream().map(ZipEntry::getName).toList();
    }

    private static String text(ZipFile jar, String name) throws IOException {
        assertThat(names(jar)).contains(name);
        try (InputStream in = jar.getInputStream(jar.getEntry(name))) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }
}
