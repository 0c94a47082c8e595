package io.millrace.testkit;

import java.util.Locale;
import java.util.TimeZone;
import java.util.regex.Pattern;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Runs the fast unit tests of stored names and wire text with Persian digits, Turkish letter case, and a time zone whose offset is not a
 * whole hour. JUnit registers it for all tests. The classes of one process run one after the other.
 */
public final class LocaleExtension implements BeforeAllCallback, AfterAllCallback {
    private static final Pattern CLASSES =
            Pattern.compile("io\\.millrace\\.(log|kafka\\.protocol|feature\\.(tiering|iceberg|backup))\\.[\\w.]+Test");
    private static final Locale LOCALE = Locale.forLanguageTag("tr-TR-u-nu-arabext");
    private static final TimeZone ZONE = TimeZone.getTimeZone("Pacific/Chatham");

    private final Locale usualLocale = Locale.getDefault();
    private final TimeZone usualZone = TimeZone.getDefault();

    @Override
    public void beforeAll(ExtensionContext context) {
        if (appliesTo(context)) {
            Locale.setDefault(LOCALE);
            TimeZone.setDefault(ZONE);
        }
    }

    @Override
    public void afterAll(ExtensionContext context) {
        if (appliesTo(context)) {
            Locale.setDefault(usualLocale);
            TimeZone.setDefault(usualZone);
        }
    }

    private static boolean appliesTo(ExtensionContext context) {
        return !context.getTags().contains("slow")
                && CLASSES.matcher(context.getRequiredTestClass().getName()).matches();
    }
}
