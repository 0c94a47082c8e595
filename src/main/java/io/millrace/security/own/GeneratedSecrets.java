package io.millrace.security.own;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.millrace.common.Secret;
import io.millrace.common.file.FileReplacement;
import io.millrace.security.keys.CertificateAuthority;
import io.millrace.security.keys.Identity;
import io.millrace.security.keys.PrivateFiles;
import io.millrace.security.keys.UnusableKeysException;
import io.millrace.security.login.PasswordGenerator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;

/**
 * The directory of secrets that a broker generates for itself. It is created atomically. Every startup renews the
 * certificate, because addresses can change, and keeps the CA and the credentials. Immutable; used by the startup
 * thread.
 *
 * @param directory readable only by its owner
 */
public record GeneratedSecrets(Path directory) {
    /** The user that is created along with the directory. */
    public static final String USER = "admin";

    private static final String CA_FILE = "authority.pem";
    private static final String TRUSTED = "ca.pem";
    private static final String NODE = "node.pem";
    private static final String CLIENT_CONFIG = "admin.properties";
    /** This file exists until the user has been stored in the cluster. */
    private static final String NEW_PASSWORD = "new-password";

    private static final Duration CA_LIFETIME = Duration.ofDays(20 * 365);
    /** Some browsers reject certificates with a longer lifetime. */
    private static final Duration CERTIFICATE_LIFETIME = Duration.ofDays(820);

    /** Returns the file with the broker's key and certificate. */
    public Path keyFile() {
        return directory.resolve(NODE);
    }

    /** Returns the config file with which any Kafka Java client can authenticate as {@link #USER}. */
    public Path clientConfigFile() {
        return directory.resolve(CLIENT_CONFIG);
    }

    /**
     * Creates any missing files and issues a new certificate.
     *
     * @param names the host names and addresses at which clients reach the broker
     * @param bootstrap the bootstrap host and port for clients
     */
    public void prepare(List<String> names, String bootstrap, Instant now) throws IOException, UnusableKeysException {
        if (!Files.exists(directory)) {
            create(names, bootstrap, now);
            return;
        }
        Path file = directory.resolve(CA_FILE);
        CertificateAuthority authority = CertificateAuthority.read(file.toString(), Files.readString(file))
                .get(0);
        PrivateFiles.write(keyFile(), certificate(authority, names, now));
        if (Files.exists(clientConfigFile())) {
            String moved = "bootstrap.servers=" + Matcher.quoteReplacement(bootstrap);
            String before = Files.readString(clientConfigFile());
            String after = before.replaceFirst("(?m)^bootstrap\\.servers=.*$", moved);
            if (!after.equals(before)) {
                PrivateFiles.write(clientConfigFile(), after);
            }
        }
    }

    private void create(List<String> names, String bootstrap, Instant now) throws IOException {
        Path making = directory.resolveSibling(directory.getFileName() + ".new");
        PrivateFiles.emptyDirectory(making);
        CertificateAuthority authority = CertificateAuthority.create("Millrace " + now, now, CA_LIFETIME);
        String trusted = Identity.pem(authority.certificate());
        Secret password = PasswordGenerator.generate();
        PrivateFiles.write(making.resolve(CA_FILE), authority.secretPem());
        PrivateFiles.write(making.resolve(TRUSTED), trusted);
        PrivateFiles.write(making.resolve(NODE), certificate(authority, names, now));
        PrivateFiles.write(making.resolve(CLIENT_CONFIG), settings(bootstrap, password, trusted));
        PrivateFiles.write(making.resolve(NEW_PASSWORD), password.reveal());
        FileReplacement.move(making, directory);
    }

    private static String certificate(CertificateAuthority authority, List<String> names, Instant now) {
        Identity node = authority.issue("millrace", names, now, CERTIFICATE_LIFETIME);
        return node.certificatesPem() + node.keyPem();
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
        Path file = directory.resolve(NEW_PASSWORD);
        return Files.exists(file) ? Optional.of(Secret.of(Files.readString(file, UTF_8))) : Optional.empty();
    }

    /** Discards the pending password once the user has been stored in the cluster. */
    public void discardPendingPassword() throws IOException {
        Files.deleteIfExists(directory.resolve(NEW_PASSWORD));
    }
}
