package io.millrace.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.millrace.cli.client.ProfileStore;
import io.millrace.cli.terminal.CapturedConsole;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.common.config.ConfigSources;
import io.millrace.testkit.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

class ProfilesTest {
    private static final String PASSWORD = "s3\"cr\\et pass";

    private final Map<String, String> environment = new HashMap<>();
    private final String prod = "127.0.0.1:" + FreePorts.next();
    private final String other = "127.0.0.1:" + FreePorts.next();
    private CapturedConsole last = new CapturedConsole("");

    @BeforeEach
    void createProfiles(@TempDir Path home) {
        environment.put("HOME", home.toString());
        assertThat(run("profile create prod --user ann --use -b " + prod)).isZero();
        assertThat(run("profile create other -b " + other)).isZero();
    }

    private int run(String commandLine) {
        last = new CapturedConsole(PASSWORD + "\r\n");
        return last.runner().withProfiles(environment).run(commandLine.split(" ", -1));
    }

    private String errors(String commandLine) {
        run(commandLine);
        return last.err();
    }

    @Test
    void prefersTheOptionToTheEnvironmentAndTheEnvironmentToTheCurrentProfile() {
        assertThat(errors("topic list")).contains("broker at " + prod, "profile 'prod'");

        environment.put(ProfileStore.PROFILE_VARIABLE, "other");
        assertThat(errors("topic list")).contains("broker at " + other);
        assertThat(errors("topic list --profile prod")).contains("broker at " + prod);
        assertThat(errors("--profile prod topic list")).contains("broker at " + prod);
    }

    @Test
    void namesTheProfileBeforeACommandThatChangesSomething() {
        assertThat(errors("topic delete orders --yes")).startsWith("Using profile 'prod' (" + prod + ").");
        assertThat(errors("topic delete orders --yes -b " + other)).startsWith("Not using profile 'prod'");
    }

    @Test
    void rejectsAnotherAddressTogetherWithTheProfileOption() {
        for (String option : List.of("-b " + other, "-b " + prod + "," + other, "-X bootstrap.servers=" + other)) {
            assertThat(run("topic list --profile prod " + option)).isEqualTo(ExitCode.USAGE);
            assertThat(last.err()).contains("only to its own addresses");
        }
    }

    @Test
    void sendsCredentialsOnlyToTheHttpAddressOfTheProfile() throws IOException {
        List<String> received = new CopyOnWriteArrayList<>();
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            received.add(String.valueOf(exchange.getRequestHeaders().getFirst("Authorization")));
            exchange.sendResponseHeaders(404, -1);
            exchange.close();
        });
        server.start();
        try {
            String address = "127.0.0.1:" + server.getAddress().getPort();
            run("group history readers --http " + address);
            assertThat(received).containsOnly("null");
            run("profile create prod --replace --user ann --http " + address);
            run("group history readers");
        } finally {
            server.stop(0);
        }

        String login = Base64.getEncoder().encodeToString(("ann:" + PASSWORD).getBytes(StandardCharsets.UTF_8));
        // A late response makes a command send a second request, which asks about outages.
        assertThat(received.stream().distinct()).containsExactly("null", "Basic " + login);
    }

    @Test
    void skipsHttpAddressesWhoseBrokerIsDownFrozenOrStarting() throws IOException {
        HttpServer starting = serverThatResponds(503);
        HttpServer ready = serverThatResponds(200);
        try (ServerSocket frozen = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String down = "http://" + other;

            assertThat(chosenOf(down, "http://127.0.0.1:" + frozen.getLocalPort(), url(starting), url(ready)))
                    .isEqualTo(url(ready));
            assertThat(chosenOf(down, url(starting))).isEqualTo(url(starting));
            assertThat(chosenOf(down, "http://" + prod)).isEqualTo(down);
        } finally {
            starting.stop(0);
            ready.stop(0);
        }
    }

    private String chosenOf(String... addresses) {
        assertThat(run("profile create prod --replace --http " + String.join(",", addresses)))
                .isZero();
        return errors("token revoke 1 --yes").replaceFirst("(?s)^Using profile 'prod' \\((.*?)\\).*", "$1");
    }

    @Test
    void keepsThePathPrefixOfAProxy() throws IOException {
        HttpServer proxy = serverThatResponds(404);
        List<String> received = new CopyOnWriteArrayList<>();
        proxy.createContext("/millrace/", exchange -> {
            received.add(String.valueOf(exchange.getRequestHeaders().getFirst("Authorization")));
            exchange.sendResponseHeaders(404, -1);
            exchange.close();
        });
        try {
            assertThat(run("profile create prod --replace --user ann --http " + url(proxy) + "/millrace"))
                    .isZero();
            run("token list");
        } finally {
            proxy.stop(0);
        }

        assertThat(received).singleElement().asString().startsWith("Basic ");
    }

    private static String url(HttpServer server) {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    private static HttpServer serverThatResponds(int status) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(status, 0);
            exchange.getResponseBody().write("{}".getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
        server.start();
        return server;
    }

    @Test
    void neverFallsBackToTheDefaultAddress() {
        assertThat(run("group history readers")).isEqualTo(ExitCode.USAGE);
        assertThat(last.err()).contains("http.address", "prod.properties");

        environment.put(ProfileStore.PROFILE_VARIABLE, "prd");
        assertThat(run("topic list")).isEqualTo(ExitCode.USAGE);
        assertThat(last.err()).contains("MILLRACE_PROFILE", "Did you mean 'prod'?");
    }

    @Test
    void showsNoSecrets() {
        run("profile create full --user ann -b " + prod
                + " -X my.plugin.pin=canary -X sasl.oauthbearer.token.endpoint.url=https://a:canary@idp/t?k=canary");

        assertThat(run("profile show full")).isZero();

        assertThat(last.out()).contains(prod, "SCRAM-SHA-512", "idp/t").doesNotContain("canary", "s3");
    }

    @Test
    void keepsProfilesPrivate() throws IOException {
        Path directory = Path.of(environment.getOrDefault("HOME", ""), ".config/millrace/profiles");

        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(directory)))
                .isEqualTo("rwx------");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(directory.resolve("prod.properties"))))
                .isEqualTo("rw-------");
    }

    @Test
    void rejectsInvalidNamesAndAddressesAndKeepsAnExistingProfile() {
        assertThat(run("profile create ../up -b " + prod)).isEqualTo(ExitCode.USAGE);
        assertThat(run("profile create new -b nowhere")).isEqualTo(ExitCode.USAGE);
        assertThat(errors("profile create new --http https://ann:canary@host:1"))
                .contains("--user")
                .doesNotContain("canary");
        assertThat(run("profile create prod -b " + other)).isEqualTo(ExitCode.FAILED);

        run("profile list");
        assertThat(last.out().lines().skip(1).map(line -> line.replaceAll(" +", " ")))
                .containsExactly("other " + other + " -", "prod * " + prod + " -");
    }

    @Test
    void deletingTheCurrentProfileLeavesNoneCurrent() {
        assertThat(run("profile delete prod")).isZero();

        ProfileStore store = new ProfileStore(environment);
        assertThat(store.names()).containsExactly("other");
        assertThat(store.current()).isEmpty();
    }

    @Test
    void brokersIgnoreTheVariables() {
        assertThat(new ConfigSources()
                        .environment(
                                Map.of(ProfileStore.PROFILE_VARIABLE, "prod", ProfileStore.DIRECTORY_VARIABLE, "/tmp"))
                        .warnings())
                .isEmpty();
    }

    /** A default would look like an address that the user gave, and so take the place of the profile's. */
    @Test
    void everyCommandThatConnectsTakesAProfile() {
        List<CommandSpec> connecting = below(last.runner().commandLine())
                .filter(command -> !command.qualifiedName().startsWith("millrace profile"))
                .filter(command ->
                        command.findOption("--http") != null || command.findOption("--bootstrap-server") != null)
                .toList();

        assertThat(connecting).hasSizeGreaterThan(30).allSatisfy(command -> {
            assertThat(command.findOption("--profile"))
                    .as(command.qualifiedName())
                    .isNotNull();
            assertThat(command.options())
                    .filteredOn(option -> option.longestName().equals("--http"))
                    .as(command.qualifiedName())
                    .allMatch(option -> option.defaultValue() == null);
        });
    }

    private static Stream<CommandSpec> below(CommandLine line) {
        return Stream.concat(
                Stream.of(line.getCommandSpec()),
                line.getSubcommands().values().stream().flatMap(ProfilesTest::below));
    }
}
