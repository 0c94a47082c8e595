package io.millrace.http.records;

import io.millrace.filter.FilterCompilation;
import io.millrace.filter.RecordFilter;
import io.millrace.filter.cel.CelFilters;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;

/** Compiles the filter expressions of requests. Stateless. */
public final class FilterExpressions {
    private FilterExpressions() {}

    /** Returns the filter, or rejects the request. It is too slow for an event loop. */
    public static RecordFilter compile(String expression) {
        return switch (CelFilters.compile(expression)) {
            case FilterCompilation.Invalid invalid ->
                throw new RequestRejectedException(
                        ProblemCode.BAD_FILTER,
                        "Invalid filter at line " + invalid.line() + ", column " + invalid.column() + ": "
                                + invalid.message());
            case FilterCompilation.Compiled compiled -> compiled.filter();
        };
    }
}
