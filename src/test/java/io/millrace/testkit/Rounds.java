package io.millrace.testkit;

/** How often a test repeats a random fault: a few times in every run, and more often with {@code bin/test --long}. */
public final class Rounds {
    private static final boolean LONG = Boolean.getBoolean("millrace.test.long");

    private Rounds() {}

    /** Returns the value of the system property if it is set, and otherwise the count for this kind of run. */
    public static int of(String property, int shortForm, int longForm) {
        return Integer.getInteger(property, LONG ? longForm : shortForm);
    }
}
