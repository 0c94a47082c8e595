package io.millrace.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Keeps the texts that users read in the English of Kafka's documentation: the manual, string literals, the console, the OpenAPI descriptions
 * and the shipped configs. {@code wording.txt} lists the phrases that are rejected, each with what to write instead.
 */
class WordingTest {
    private static final Pattern JAVA_TOKEN = Pattern.compile(
            "/\\*.*?\\*/|//[^\\n]*|'(?:[^'\\\\]|\\\\.)++'|\"\"\"(.*?)\"\"\"|\"((?:[^\"\\\\\\n]++|\\\\.)*+)\"",
            Pattern.DOTALL);
    private static final Pattern CONCATENATION = Pattern.compile("(?<!\\\\)\"\\s*\\n\\s*\\+ \"(?!\")");
    /** Quoted field names and label values, and routes. They cannot change. */
    private static final Pattern API_NAME = Pattern.compile("\"\\w+\"|/admin/\\S+");

    private static final List<String> TEXT_FILES = List.of(".md", ".js", ".html", ".json", ".yml", ".properties");
    private static final List<Phrase> PHRASES = phrases();

    private static final Pattern ANY_PHRASE =
            pattern(PHRASES.stream().map(Phrase::regex).collect(Collectors.joining("|")));

    private record Phrase(String regex, String replacement) {}

    @Test
    void textsUseKafkasTerms() throws IOException {
        List<String> findings = new ArrayList<>();
        for (Path file : files()) {
            findings(file.toString(), Files.readString(file)).forEach(findings::add);
        }

        assertThat(findings).isEmpty();
    }

    @Test
    void findsAPhraseThatIsSplitBetweenLiterals() {
        String source = "// Nobody reads this.\nString message = \"Broker 2 left the in-sync\"\n + \" set.\";";

        assertThat(findings("Example.java", source)).containsExactly("Example.java: \"in-sync set\". Write: ISR");
    }

    private static Stream<String> findings(String name, String content) {
        String text = name.endsWith(".java")
                ? literals(content)
                : API_NAME.matcher(content).replaceAll("");
        if (!ANY_PHRASE.matcher(text).find()) {
            return Stream.empty();
        }
        return PHRASES.stream()
                .flatMap(phrase -> pattern(phrase.regex())
                        .matcher(text)
                        .results()
                        .map(found -> name + ": \"" + found.group() + "\". Write: " + phrase.replacement()));
    }

    /** The string literals with a space in them, one on each line. The others are keys, routes and field names, which cannot change. */
    private static String literals(String source) {
        return JAVA_TOKEN
                .matcher(CONCATENATION.matcher(source).replaceAll(""))
                .results()
                .map(token -> token.group(1) != null ? token.group(1) : token.group(2))
                .filter(literal -> literal != null && literal.contains(" "))
                .collect(Collectors.joining("\n"));
    }

    private static List<Path> files() throws IOException {
        List<Path> files = Stream.of(
                        "README", "ARCHITECTURE", "CHANGELOG", "CONTRIBUTING", "SECURITY", "src/package/README")
                .map(name -> Path.of(name + ".md"))
                .collect(Collectors.toCollection(ArrayList::new));
        for (String directory : List.of("docs", "conf", "src/main")) {
            try (Stream<Path> found = Files.walk(Path.of(directory))) {
                found.filter(file -> file.toString().endsWith(".java")
                                || TEXT_FILES.stream().anyMatch(file.toString()::endsWith))
                        .forEach(files::add);
            }
        }
        return files;
    }

    private static Pattern pattern(String regex) {
        return Pattern.compile("(?<!\\w)(?=\\w)(?:" + regex + ")\\b", Pattern.CASE_INSENSITIVE);
    }

    private static List<Phrase> phrases() {
        try {
            return Files.readAllLines(Path.of("src/test/resources/wording.txt")).stream()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .map(line -> line.split(" => ", 2))
                    .map(parts -> new Phrase(parts[0], parts[1]))
                    .toList();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
