package io.millrace.cli.client;

import io.millrace.cli.terminal.CommandFailure;
import io.millrace.common.text.FileErrorMessages;
import io.millrace.common.text.NameSuggestions;
import io.millrace.common.text.Whitespace;
import io.millrace.security.keys.PrivateFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A user's profiles: a private directory with one properties file per profile, and a file that names the current one.
 * Each file is replaced atomically. The directory is found only through the given environment, so with an empty
 * environment there are no profiles. Immutable.
 */
public final class ProfileStore {
    /** Neither variable is the name of a broker config. */
    public static final String PROFILE_VARIABLE = "MILLRACE_PROFILE";

    public static final String DIRECTORY_VARIABLE = "MILLRACE_PROFILE_DIR";

    public static final String NAME_RULE =
            "Use up to 64 letters, digits, periods, hyphens and underscores, and start with a letter or digit.";

    private static final String SUFFIX = ".properties";
    private static final String CURRENT = "current";

    private final Map<String, String> environment;

    public ProfileStore(Map<String, String> environment) {
        this.environment = environment;
    }

    private Optional<String> variable(String name) {
        return Optional.ofNullable(environment.get(name)).map(Whitespace::strip).filter(value -> !value.isEmpty());
    }

    private Optional<Path> directory() {
        return variable(DIRECTORY_VARIABLE)
                .map(Path::of)
                .or(() -> variable("XDG_CONFIG_HOME")
                        .or(() -> variable("HOME").map(home -> home + "/.config"))
                        .or(() -> variable("APPDATA"))
                        .map(configs -> Path.of(configs, "millrace", "profiles")));
    }

    private Path requireDirectory() {
        return directory()
                .orElseThrow(() -> CommandFailure.usage(
                        "There is no directory for profiles. Set HOME or " + DIRECTORY_VARIABLE + "."));
    }

    public static boolean isValidName(String name) {
        return name.matches("[A-Za-z0-9][A-Za-z0-9._-]{0,63}");
    }

    private Path file(String name) {
        if (!isValidName(name)) {
            throw CommandFailure.usage("Invalid profile name '" + name + "'. " + NAME_RULE);
        }
        return requireDirectory().resolve(name + SUFFIX);
    }

    /** Returns the name in the environment variable. */
    public Optional<String> nameInEnvironment() {
        return variable(PROFILE_VARIABLE);
    }

    /** Returns the name that {@code profile use} selected. */
    public Optional<String> current() {
        Optional<Path> file = directory().map(found -> found.resolve(CURRENT)).filter(Files::exists);
        try {
            return file.isEmpty()
                    ? Optional.empty()
                    : Optional.of(Whitespace.strip(new String(Files.readAllBytes(file.get()), StandardCharsets.UTF_8)))
                            .filter(name -> !name.isEmpty());
        } catch (IOException e) {
            throw CommandFailure.failed("Cannot read the current profile: " + FileErrorMessages.describe(e), e);
        }
    }

    /** Returns the names of all profiles, sorted. */
    public List<String> names() {
        Optional<Path> directory = directory().filter(Files::isDirectory);
        if (directory.isEmpty()) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory.get())) {
            return files.map(file -> String.valueOf(file.getFileName()))
                    .filter(name -> name.endsWith(SUFFIX))
                    .map(name -> name.substring(0, name.length() - SUFFIX.length()))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw CommandFailure.failed("Cannot list the profiles: " + FileErrorMessages.describe(e), e);
        }
    }

    public boolean contains(String name) {
        return Files.exists(file(name));
    }

    /** Loads a profile. Fails the command if it does not exist. */
    public Profile load(String name) {
        Path file = existingFile(name);
        return new Profile(name, file, ClientSettings.load(file));
    }

    /** Returns the file of a profile, and fails the command if there is none. */
    public Path existingFile(String name) {
        if (!contains(name)) {
            String origin = nameInEnvironment().equals(Optional.of(name)) ? " (from " + PROFILE_VARIABLE + ")" : "";
            throw CommandFailure.usage("Profile '" + name + "'" + origin + " does not exist in " + requireDirectory()
                    + "." + NameSuggestions.hint(name, names()) + " See 'millrace profile list'.");
        }
        return file(name);
    }

    /** Creates or replaces a profile. */
    public Profile save(String name, Map<String, String> settings) throws IOException {
        Path file = file(name);
        StringBuilder text = new StringBuilder();
        new TreeMap<>(settings)
                .forEach((key, value) -> text.append(escape(key).replaceAll("[ =:#!]", "\\\\$0"))
                        .append('=')
                        .append(escape(value).replaceFirst("^ ", "\\\\ "))
                        .append('\n'));
        if (Files.notExists(requireDirectory())) {
            PrivateFiles.emptyDirectory(requireDirectory());
        }
        PrivateFiles.write(file, text.toString());
        return load(name);
    }

    private static String escape(String text) {
        return text.replace("\\", "\\\\")
                .replace("\n", "\\n")
                .replace("\r", "\\r")
                .replace("\t", "\\t")
                .replace("\f", "\\f");
    }

    /** Makes an existing profile the current one. */
    public void use(String name) throws IOException {
        PrivateFiles.write(existingFile(name).resolveSibling(CURRENT), name + "\n");
    }

    /** Leaves no profile current. */
    public void useNone() throws IOException {
        Files.deleteIfExists(requireDirectory().resolve(CURRENT));
    }

    /** Deletes a profile, even one that cannot be read. */
    public void delete(String name) throws IOException {
        Files.delete(existingFile(name));
        if (current().equals(Optional.of(name))) {
            useNone();
        }
    }
}
