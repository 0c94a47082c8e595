import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Adds the libraries that Hazelcast embeds to the SBOM. Maven does not know them, so they are read from
 * {@code SUPPLEMENT.txt}. The profile "notices" runs this file with the directory of both files as its argument.
 */
final class EmbeddedLibraries {
    /** An indented line with the group, name, optional version and SPDX license ID of a library. */
    private static final Pattern LIBRARY = Pattern.compile("(?m)^ +([\\w.-]+):([\\w.-]+)(?::(\\S+))? +(\\S+)");

    private EmbeddedLibraries() {}

    public static void main(String[] arguments) throws IOException {
        Path file = Path.of(arguments[0], "millrace.cdx.json");
        if (!Files.exists(file)) {
            return; // Maven writes no SBOM in offline mode. bin/release rejects such a build.
        }
        String supplement = Files.readString(file.resolveSibling("SUPPLEMENT.txt"));
        ObjectMapper json = new ObjectMapper();
        ObjectNode sbom = (ObjectNode) json.readTree(file.toFile());
        JsonNode hazelcast = sbom.get("dependencies")
                .valueStream()
                .filter(entry -> entry.get("ref").asText().startsWith("pkg:maven/com.hazelcast/hazelcast@"))
                .findFirst()
                .orElseThrow();
        LIBRARY.matcher(supplement.substring(supplement.indexOf("In hazelcast")))
                .results()
                .forEach(library -> {
                    String reference = describe(library, sbom.withArray("components").addObject());
                    hazelcast.withArrayProperty("dependsOn").add(reference);
                    sbom.withArray("dependencies").addObject().put("ref", reference);
                });
        json.writerWithDefaultPrettyPrinter().writeValue(file.toFile(), sbom);
    }

    /** Fills in a CycloneDX component and returns its reference. */
    private static String describe(MatchResult library, ObjectNode component) {
        String purl = "pkg:maven/" + library.group(1) + "/" + library.group(2);
        component.put("type", "library").put("group", library.group(1)).put("name", library.group(2));
        if (library.group(3) != null) {
            component.put("version", library.group(3));
            purl += "@" + library.group(3);
        }
        component.put("purl", purl).put("bom-ref", purl).put("description", "Embedded in Hazelcast");
        component.putArray("licenses").addObject().put("expression", library.group(4));
        return purl;
    }
}
