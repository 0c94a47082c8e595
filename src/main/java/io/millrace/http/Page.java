package io.millrace.http;

import io.millrace.http.json.Doc;
import io.millrace.http.spec.Param;
import java.util.List;
import java.util.Locale;

/** The page of a list that a client requested. Immutable. */
public record Page(int number, int size, String search) {
    private static final int DEFAULT_SIZE = 100;
    private static final int MAX_SIZE = 10_000;

    public static final List<Param> QUERY = List.of(
            Param.number("page", "Page number, starting at 1"),
            Param.number("page_size", "Number of results per page"),
            Param.text("search", "Substring to match in the name"));

    /** The fields that every paginated response has. */
    public record Position(
            @Doc("Number of results on all pages") int total, int page, int pageSize) {}

    public Position in(List<?> all) {
        return new Position(all.size(), number, size);
    }

    public static Page of(ApiRequest request) {
        return new Page(
                (int) request.queryNumber("page", 1, 1, Integer.MAX_VALUE),
                (int) request.queryNumber("page_size", DEFAULT_SIZE, 1, MAX_SIZE),
                request.queryParameter("search").orElse("").toLowerCase(Locale.ROOT));
    }

    /** Returns whether a name contains the search text. */
    public boolean matches(String name) {
        return search.isEmpty() || name.toLowerCase(Locale.ROOT).contains(search);
    }

    /** How many elements this page and the pages before it hold. */
    public long end() {
        return (long) number * size;
    }

    /** The elements of this page. */
    public <T> List<T> of(List<T> all) {
        return all.stream().skip((long) (number - 1) * size).limit(size).toList();
    }
}
