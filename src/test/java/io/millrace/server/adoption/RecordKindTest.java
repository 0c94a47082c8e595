package io.millrace.server.adoption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.log.record.CorruptRecordException;
import io.millrace.metadata.imported.KafkaRecord;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each kind of record as Kafka 4.4's own classes write it. */
class RecordKindTest {
    private static final String TOPIC = "TopicId=AAAAAAAAAAEAAAAAAAAAAg";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            010200076f72646572730000000000000001000000000000000200 | TopicRecord {Name=orders, TopicId=AAAAAAAAAAEAAAAAAAAAAg}
            01040002076f72646572730d726574656e74696f6e2e6d73032d3100 | ConfigRecord {Name=retention.ms, ResourceName=orders, ResourceType=2, Value=-1}
            0104000401116c6f672e726574656e74696f6e2e6d730000 | ConfigRecord {Name=log.retention.ms, ResourceName=, ResourceType=4}
            010a0007557365723a6107557365723a620207557365723a63000000000000000100000000000000020000000000000003027400 | DelegationTokenRecord {ExpirationTimestamp=3, IssueTimestamp=1, MaxTimestamp=2, Owner=User:a, Renewers.0=User:c, Requester=User:b, TokenId=t}
            010b0004616e6e01030102020302040000100000 | UserScramCredentialRecord {Iterations=4096, Mechanism=1, Name=ann, Salt=AQI=, ServerKey=BA==, StoredKey=Aw==}
            010c00116d657461646174612e76657273696f6e001e00 | FeatureLevelRecord {FeatureLevel=30, Name=metadata.version}
            010e0003057573657200000a636c69656e742d69640263001370726f64756365725f627974655f726174653ff80000000000000000 | ClientQuotaRecord {Entity.0.EntityType=user, Entity.1.EntityName=c, Entity.1.EntityType=client-id, Key=producer_byte_rate, Remove=false, Value=1.5}
            010f000000000100000000000000050000000000000bb800 | ProducerIdsRecord {BrokerEpoch=5, BrokerId=1, NextProducerId=3000}
            0112000000000000000001000000000000000202076f72646572730309557365723a616e6e022a030300 | AccessControlEntryRecord {Host=*, Id=AAAAAAAAAAEAAAAAAAAAAg, Operation=3, PatternType=3, PermissionType=3, Principal=User:ann, ResourceName=orders, ResourceType=2}
            0113000000000000000001000000000000000200 | RemoveAccessControlEntryRecord {Id=AAAAAAAAAAEAAAAAAAAAAg}
            01160004616e6e0100 | RemoveUserScramCredentialRecord {Mechanism=1, Name=ann}
            01170001001212426f6f747374726170207265636f726473 | BeginTransactionRecord {}
            01180000 | EndTransactionRecord {}
            01190001000404776879 | AbortTransactionRecord {}
            011a00027400 | RemoveDelegationTokenRecord {TokenId=t}
            """)
    void decodesWhatKafkaWrites(String hex, String expected) throws CorruptRecordException {
        assertThat(decoded(hex)).isEqualTo(expected);
    }

    @Test
    void decodesPartitionsOfEachVersion() throws CorruptRecordException {
        String ofVersion0 = "Isr.0=1, Leader=1, LeaderEpoch=7, PartitionEpoch=9, PartitionId=3, Replicas.0=1, " + TOPIC;
        assertThat(decoded("010300000000030000000000000001000000000000000202000000010200000001010100000001000000"
                        + "070000000900"))
                .isEqualTo("PartitionRecord {" + ofVersion0 + "}");
        assertThat(
                        decoded(
                                "0103020000000300000000000000010000000000000002030000000100000002020000000101010000000100000007"
                                        + "000000090300000000000000010000000000000002000000000000000100000000000000020101050200000002"))
                .contains("Directories.1=AAAAAAAAAAEAAAAAAAAAAg", "LeaderEpoch=7", "Replicas.1=2");
        assertThat(decoded(
                        "01050100000003000000000000000100000000000000020400090300000001000000020104000000010205020000"
                                + "000108110200000000000000010000000000000002"))
                .isEqualTo("PartitionChangeRecord {Leader=1, PartitionId=3, Replicas.0=1, " + TOPIC + "}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"01140000", "010003000000010000000000000000000000"})
    void passesOverWhatDoesNotOutliveAKafka(String hex) throws CorruptRecordException {
        assertThat(RecordKind.decode(ByteBuffer.wrap(HexFormat.of().parseHex(hex))))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            02180000 | frame version 2
            01630000 | record type 99
            01180100 | EndTransactionRecord of version 1
            0118000000 | 1 trailing bytes
            01160004616e6e | truncated in the middle of a field
            01160009616e6e0100 | 8 bytes, but only 5
            """)
    void saysWhatItDoesNotUnderstand(String hex, String complaint) {
        assertThatThrownBy(() -> decoded(hex))
                .isInstanceOf(CorruptRecordException.class)
                .hasMessageContaining(complaint);
    }

    private static String decoded(String hex) throws CorruptRecordException {
        KafkaRecord record =
                RecordKind.decode(ByteBuffer.wrap(HexFormat.of().parseHex(hex))).orElseThrow();
        Map<String, String> fields = new TreeMap<>(record.fields());
        return record.kind() + " " + fields;
    }
}
