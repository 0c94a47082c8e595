package io.millrace.console;

import io.millrace.testkit.Await;
import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** An nginx process on a loopback port. Owned by one test thread. */
record Nginx(ChildProcess process, int port) implements AutoCloseable {
    /** The name under which the browser reaches it. */
    static final String HOST = "proxy.test";

    private static final Path DEBIAN = Path.of("/usr/sbin/nginx");

    /** Returns one of the configurations in the manual. */
    static String recipe(int index) throws IOException {
        return Pattern.compile("(?s)```nginx\n(.*?)```")
                .matcher(Files.readString(Path.of("docs/guides/proxy.md")))
                .results()
                .toList()
                .get(index)
                .group(1);
    }

    /** @param http the contents of the {@code http} block, whose server has {@code listen 80;} */
    static Nginx start(Path home, String http) throws IOException {
        int port = FreePorts.next();
        Path config = Files.writeString(
                home.resolve("nginx.conf"), """
                daemon off; master_process off; pid nginx.pid; events {}
                http {
                access_log off;
                client_body_temp_path t1; proxy_temp_path t2; fastcgi_temp_path t3; uwsgi_temp_path t4; scgi_temp_path t5;
                """ + http.replace("listen 80;", "listen 127.0.0.1:" + port + ";") + "}");
        String program = Files.isExecutable(DEBIAN) ? DEBIAN.toString() : "nginx";
        ChildProcess process = ChildProcess.start(
                "nginx", List.of(program, "-e", "stderr", "-p", home.toString(), "-c", config.toString()));
        Await.until("nginx listens", () -> {
            if (!process.isAlive()) {
                throw new AssertionError(process.story());
            }
            try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
                return socket.isConnected();
            } catch (IOException starting) {
                return false;
            }
        });
        return new Nginx(process, port);
    }

    /** The origin for a browser, which sends no Sec-Fetch-Site there. */
    String site() {
        return "http://" + HOST + ":" + port;
    }

    /** The origin for other clients. */
    String address() {
        return "http://127.0.0.1:" + port;
    }

    @Override
    public void close() {
        process.close();
    }
}
