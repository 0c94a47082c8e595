package io.millrace.cli.client;

import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.text.DecimalFormatSymbols;
import java.util.Locale;
import org.apache.kafka.clients.admin.Admin;

/**
 * Does slow initializations of the JDK on another core, while the command line is parsed. It runs no static initializer of a library,
 * because those can deadlock with the command's thread, or create a logger. Stateless.
 */
public final class ClientWarmUp {
    private ClientWarmUp() {}

    public static void start() {
        Thread.ofPlatform().name("millrace-warm-up").daemon().start(ClientWarmUp::run);
    }

    /** The steps are in the order in which a command needs them. */
    @SuppressWarnings({"ReturnValueIgnored", "CheckReturnValue"}) // The JDK caches the results.
    private static void run() {
        ClassLoader loader = ClientWarmUp.class.getClassLoader();
        loader.getResource("META-INF/MANIFEST.MF"); // Classes from a CDS archive leave the jar unopened.
        DecimalFormatSymbols.getInstance(Locale.ENGLISH);
        InetAddress.getLoopbackAddress();
        Proxy.newProxyInstance(loader, new Class<?>[] {Admin.class}, (proxy, method, arguments) -> null);
    }
}
