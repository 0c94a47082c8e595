package io.millrace.feature.search.query;

import java.util.Locale;

/** The order in which records are searched and returned. */
enum SearchOrder {
    OLDEST,
    NEWEST;

    /** Returns a sort key that increases in this order. */
    long rank(long timestampMs) {
        return this == OLDEST ? timestampMs : -timestampMs;
    }

    String lowerName() {
        return name().toLowerCase(Locale.ROOT);
    }
}
