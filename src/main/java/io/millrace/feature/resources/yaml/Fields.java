package io.millrace.feature.resources.yaml;

import io.millrace.common.text.NameSuggestions;
import io.millrace.feature.resources.yaml.YamlNode.Entry;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A mapping with a fixed set of keys. Immutable. */
public final class Fields {
    private static final int MAX_EDIT_DISTANCE = 3;

    private final YamlNode node;
    private final String what;
    private final Map<String, YamlNode> values = new HashMap<>();

    /**
     * Reads a mapping.
     *
     * @param what the mapping in error messages, such as "a topic"
     * @throws InvalidFileException if it has a key that is not in {@code known}
     */
    public Fields(YamlNode node, String what, List<String> known) {
        this.node = node;
        this.what = what;
        for (Entry entry : node.entries(Character.toUpperCase(what.charAt(0)) + what.substring(1))) {
            String key = entry.key().text();
            if (!known.contains(key)) {
                throw entry.key().error("Unknown key " + shown(key) + "in " + what + ". " + hint(key, known));
            }
            values.put(key, entry.value());
        }
    }

    /** Without a space after the colon, a key includes its value, which may be a secret. */
    private static String shown(String key) {
        return "'" + key.replaceFirst("(?s)([:=]).+", "$1...") + "' ";
    }

    /** Returns the sentence that suggests the nearest of the known words, or lists them. */
    public static String hint(String word, List<String> known) {
        int distance = Math.min(MAX_EDIT_DISTANCE, Math.max(1, word.length() / 2));
        return NameSuggestions.nearest(word, known, distance)
                .map(near -> "Did you mean " + near + "?")
                .orElseGet(() -> "Expected one of: " + String.join(", ", known) + ".");
    }

    /** Returns the value of a key, which may be null in the sense of YAML. */
    public Optional<YamlNode> find(String key) {
        return Optional.ofNullable(values.get(key));
    }

    public YamlNode require(String key) {
        return find(key).orElseThrow(() -> node.error("Missing key '" + key + "' in " + what + "."));
    }

    /** Returns which one of these keys is present. */
    public String exactlyOne(List<String> keys) {
        List<String> present = keys.stream().filter(values::containsKey).toList();
        if (present.size() != 1) {
            throw node.error("Specify exactly one of these keys in " + what + ": " + String.join(", ", keys) + ".");
        }
        return present.get(0);
    }
}
