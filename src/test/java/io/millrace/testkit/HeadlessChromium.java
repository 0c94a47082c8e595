package io.millrace.testkit;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.logging.Level;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.logging.LogType;
import org.openqa.selenium.logging.LoggingPreferences;

/**
 * Starts Chromium for a {@link BrowserSession}. Requires Debian's packages {@code chromium} and {@code chromium-driver}, or their paths in
 * {@code -Dmillrace.it.chromium} and {@code -Dmillrace.it.chromedriver}. Stateless.
 */
final class HeadlessChromium {
    private static final Path CHROMIUM = Path.of(System.getProperty("millrace.it.chromium", "/usr/bin/chromium"));
    private static final Path DRIVER = Path.of(System.getProperty("millrace.it.chromedriver", "/usr/bin/chromedriver"));

    private static final List<String> ARGUMENTS = List.of(
            "--headless=new",
            "--no-sandbox",
            "--disable-gpu",
            "--disable-quic",
            "--no-first-run",
            "--no-proxy-server",
            "--host-resolver-rules=MAP *.test 127.0.0.1", // Unlike localhost, such a site is not a secure context.
            "--disable-background-networking",
            "--disable-component-update",
            "--disable-sync",
            "--disable-dev-shm-usage",
            "--force-prefers-reduced-motion",
            "--window-size=1280,900");

    /** Fewer processes, and none of the pages that make up the browser's own interface. Chromium ignores features that it does not know. */
    private static final List<String> LESS_CPU = List.of(
            "--in-process-gpu",
            "--disable-software-rasterizer",
            "--disable-extensions",
            "--enable-features=NetworkServiceInProcess2",
            "--disable-features=BackForwardCache,RenderDocument,ProactivelySwapBrowsingInstance,"
                    + "SpareRendererForSitePerProcess,WebUIOmniboxPopup,WebUIOmniboxAimPopup,InitialWebUI,"
                    + "WebUIReloadButton,PreloadTopChromeWebUI,OptimizationHints,MediaRouter,Translate");

    private HeadlessChromium() {}

    /** @param profile a new directory for the browser's profile */
    static ChromeDriver start(Path profile) {
        FastTier.checkMayRun("chromedriver");
        for (Path program : List.of(CHROMIUM, DRIVER)) {
            if (!Files.isExecutable(program)) {
                throw new AssertionError(program + " is missing. Install it, for example with: "
                        + "apt-get install chromium chromium-driver");
            }
        }
        LoggingPreferences logging = new LoggingPreferences();
        logging.enable(LogType.BROWSER, Level.ALL);
        ChromeOptions options = new ChromeOptions();
        options.setBinary(CHROMIUM.toFile());
        options.setCapability("goog:loggingPrefs", logging);
        options.setAcceptInsecureCerts(true); // A broker may sign its own certificate.
        options.addArguments(ARGUMENTS).addArguments(LESS_CPU).addArguments("--user-data-dir=" + profile);
        ChromeDriverService service = new ChromeDriverService.Builder()
                .usingDriverExecutable(DRIVER.toFile())
                .usingAnyFreePort()
                .build();
        return new ChromeDriver(service, options);
    }
}
