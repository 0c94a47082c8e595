package io.millrace.feature.iceberg.http;

import io.millrace.http.json.Doc;
import java.util.List;

/** The tables that the caller may see. Immutable. */
public record TableList(
        List<TableSummary> tables,

        @Doc("IDs of the brokers that did not respond. If any are listed, the result may be incomplete")
        List<Integer> unresponsiveBrokers) {}
