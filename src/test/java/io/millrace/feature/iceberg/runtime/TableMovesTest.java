package io.millrace.feature.iceberg.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.feature.iceberg.coordinator.TableEvent;
import io.millrace.feature.iceberg.coordinator.TableHead;
import io.millrace.feature.iceberg.table.TableColumns;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A standalone broker calls itself without serialization, so its tests do not cover these messages. */
class TableMovesTest {
    private static final TopicId TOPIC = new TopicId(1, 2);

    @Test
    void aTableReachesAnotherBrokerUnchanged() throws Exception {
        TableEvent head = new TableEvent.TopicSet(
                TOPIC,
                new TableHead("before", "orders", "rows", "rejected", 1, 2, 3, 4, true, new TreeMap<>(), Set.of()));
        TableEvent columns = new TableEvent.ColumnsSet("rows", 0, TableColumns.INITIAL);
        TableMoves.Adoption sent =
                new TableMoves.Adoption("before", TableMoves.encode(head), List.of(TableMoves.encode(columns)));

        TableMoves.Adoption received = TableMoves.ADOPT.decodeRequest(TableMoves.ADOPT.encodeRequest(sent));

        assertThat(TableMoves.decode(received.head())).isEqualTo(head);
        assertThat(received.contents()).map(TableMoves::decode).containsExactly(columns);
    }

    @Test
    void theNamesOfTablesReachAnotherBrokerUnchanged() throws Exception {
        Outcome<TableMoves.Found> found = Outcome.done(new TableMoves.Found(Set.of(0, 5), List.of("orders")));

        assertThat(TableMoves.FIND.decodeRequest(TableMoves.FIND.encodeRequest(TOPIC)))
                .isEqualTo(TOPIC);
        assertThat(TableMoves.FIND.decodeResponse(TableMoves.FIND.encodeResponse(found)))
                .isEqualTo(found);
    }
}
