package io.millrace.security.own;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.millrace.common.Secret;
import io.millrace.common.file.FileReplacement;
import io.millrace.common.text.TextFile;
import io.millrace.security.keys.CertificateAuthority;
import io.millrace.security.keys.Identity;
import io.millrace.security.keys.PrivateFiles;
import io.millrace.security.keys.UnusableKeysException;
import io.millrace.security.login.PasswordGenerator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;

/**
 * The directory with a broker's generated secrets: the CA of its certificate, and the password of the initial user. With
 * {@code --listen}, the broker creates it atomically. {@code cluster init} writes one that the broker only reads. Immutable.
 *
 * @param directory readable only by its owner
 */
public record GeneratedSecrets(Path directory) {
    /** The user that is created along with the directory. */
    public static final String USER = "admin";

    private static final String CA_FILE = "authority.pem";
    private static final String TRUSTED = "ca.pem";
    private static final String CLIENT_CONFIG = "admin.properties";
    /** This file exists until the user has been stored in the cluster. */
    private static final String NEW_PASSWORD = "new-password";

    /** Takes the place of that file if several brokers share the password. It is never deleted. */
    private static final String INITIAL_PASSWORD = "initial-password";

    /** The files that {@link #createShared} writes for the brokers. */
    public static final List<String> SHARED_FILES = List.of(CA_FILE, INITIAL_PASSWORD);

    private static final Duration CA_LIFETIME = Duration.ofDays(20 * 365);

    /** Returns the config file with which any Kafka Java client can authenticate as {@link #USER}. */
    public Path clientConfigFile() {
        return directory.resolve(CLIENT_CONFIG);
    }

    /** Creates the directory if it is missing, and otherwise updates the bootstrap host and port in its client config. */
    public void prepare(String bootstrap, Instant now) throws IOException {
        if (!Files.exists(directory)) {
            create(bootstrap, now);
            return;
        }
        if (Files.exists(clientConfigFile())) {
            String moved = "bootstrap.servers=" + Matcher.quoteReplacement(bootstrap);
            String before = Files.readString(clientConfigFile());
            String after = before.replaceFirst("(?m)^bootstrap\\.servers=.*$", moved);
            if (!after.equals(before)) {
                PrivateFiles.write(clientConfigFile(), after);
            }
        }
    }

    /** Reads the CA that signs the broker's certificate. */
    public CertificateAuthority authority() throws IOException, UnusableKeysException {
        Path file = directory.resolve(CA_FILE);
        return CertificateAuthority.read(file.toString(), TextFile.read(file)).get(0);
    }

    /** Returns whether every user of the machine can read the key of the CA. */
    public boolean isExposed() throws IOException {
        return directory.getFileSystem().supportedFileAttributeViews().contains("posix")
                && Files.getPosixFilePermissions(directory).contains(PosixFilePermission.OTHERS_EXECUTE)
                && Files.getPosixFilePermissions(directory.resolve(CA_FILE)).contains(PosixFilePermission.OTHERS_READ);
    }

    private void create(String bootstrap, Instant now) throws IOException {
        Path making = directory.resolveSibling(directory.getFileName() + ".new");
        PrivateFiles.emptyDirectory(making);
        generate(making.resolve(NEW_PASSWORD), making, bootstrap, now);
        FileReplacement.move(making, directory);
    }

    /**
     * Writes the secrets that all brokers of a new cluster share to this directory, which must exist.
     *
     * @param clients receives the CA certificate and the {@link #clientConfigFile}
     */
    public void createShared(GeneratedSecrets clients, String bootstrap, Instant now) throws IOException {
        generate(directory.resolve(INITIAL_PASSWORD), clients.directory, bootstrap, now);
    }

    /** Writes a new CA next to the password file, and what clients need to their own directory. */
    private static void generate(Path passwordFile, Path clients, String bootstrap, Instant now) throws IOException {
        CertificateAuthority authority = CertificateAuthority.create("Millrace " + now, now, CA_LIFETIME);
        String trusted = Identity.pem(authority.certificate());
        Secret password = PasswordGenerator.generate();
        PrivateFiles.write(passwordFile.resolveSibling(CA_FILE), authority.secretPem());
        PrivateFiles.write(passwordFile, password.reveal());
        // It is public, and its copies should be readable by the users that run clients.
        FileReplacement.write(clients.resolve(TRUSTED), UTF_8.encode(trusted), FileReplacement.Durability.FULL);
        PrivateFiles.write(clients.resolve(CLIENT_CONFIG), settings(bootstrap, password, trusted));
    }

    private static String settings(String bootstrap, Secret password, String trusted) {
        return """
                # Client configuration for user %s. Pass it to Kafka tools and to millrace with --command-config.
                bootstrap.servers=%s
                security.protocol=SASL_SSL
                sasl.mechanism=SCRAM-SHA-512
                sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required \\
                  username="%s" password="%s";
                ssl.truststore.type=PEM
                ssl.truststore.certificates=%s
                """.formatted(
                        USER,
                        bootstrap,
                        USER,
                        password.reveal(),
                        trusted.strip().replace("\r", "").replace("\n", "\\n\\\n  "));
    }

    /** Returns the password of {@link #USER} if the user has not been stored in the cluster yet. */
    public Optional<Secret> pendingPassword() throws IOException {
        return password(NEW_PASSWORD);
    }

    /** Returns the password that {@link #USER} gets in a cluster that has never had a user. */
    public Optional<Secret> sharedPassword() throws IOException {
        return password(INITIAL_PASSWORD);
    }

    private Optional<Secret> password(String name) throws IOException {
        Path file = directory.resolve(name);
        return Files.exists(file) ? Optional.of(Secret.of(TextFile.read(file).strip())) : Optional.empty();
    }

    /** Discards the pending password once the user has been stored in the cluster. */
    public void discardPendingPassword() throws IOException {
        if (pendingPassword().isPresent()) { // On a read-only file system, even a missing file cannot be deleted.
            Files.delete(directory.resolve(NEW_PASSWORD));
        }
    }
}
