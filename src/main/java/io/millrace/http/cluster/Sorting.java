package io.millrace.http.cluster;

import io.millrace.http.ApiRequest;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import java.util.Comparator;
import java.util.List;

/** The requested sort order of a list, from the {@code sort} and {@code order} parameters. Immutable. */
public record Sorting(String by, boolean descending) {
    /** Parses the sort order. The first of the known fields is the default. */
    public static Sorting of(ApiRequest request, List<String> known) {
        String by = request.queryParameter("sort").orElse(known.get(0));
        String order = request.queryParameter("order").orElse("asc");
        if (!known.contains(by)) {
            throw new RequestRejectedException(
                    ProblemCode.BAD_PARAMETER,
                    "Invalid parameter sort=" + by + ". Valid values: " + String.join(", ", known) + ".");
        }
        if (!List.of("asc", "desc").contains(order)) {
            throw new RequestRejectedException(
                    ProblemCode.BAD_PARAMETER, "Invalid parameter order=" + order + ". Valid values: asc, desc.");
        }
        return new Sorting(by, order.equals("desc"));
    }

    public <T> Comparator<T> directed(Comparator<T> ascending) {
        return descending ? ascending.reversed() : ascending;
    }
}
