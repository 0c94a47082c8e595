package io.millrace.cli.client;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.config.ConfigDef;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** Options shared by all commands that produce records. Confined to its command. */
public final class ProducerOptions {

    /** The producer's {@code acks} setting. */
    enum Acks {
        NONE("0"),
        LEADER("1"),
        ALL("all");

        private final String setting;

        Acks(String setting) {
            this.setting = setting;
        }

        /** Parses the value as Kafka spells it. */
        static Acks of(String text) {
            return switch (text) {
                case "0" -> NONE;
                case "1" -> LEADER;
                case "all", "-1" -> ALL;
                default -> throw new TypeConversionException("'" + text + "' is not one of 0, 1, all");
            };
        }
    }

    /** The compression codecs that a producer supports. */
    enum Codec {
        NONE,
        GZIP,
        SNAPPY,
        LZ4,
        ZSTD
    }

    @Option(
            names = "--acks",
            paramLabel = "0|1|all",
            defaultValue = "all",
            converter = AcksConverter.class,
            description = "Required acknowledgments: 0 (none), 1 (the leader) or all (all in-sync replicas). Default:"
                    + " ${DEFAULT-VALUE}.")
    private Acks acks = Acks.ALL;

    @Option(
            names = "--compression",
            paramLabel = "codec",
            defaultValue = "none",
            description = "Compression codec: none, gzip, snappy, lz4 or zstd. Default: ${DEFAULT-VALUE}.")
    private Codec compression = Codec.NONE;

    /** Returns a new map, which the caller may modify. */
    public Map<String, Object> properties(int timeoutMs) {
        Map<String, Object> properties = new HashMap<>();
        properties.put(ProducerConfig.ACKS_CONFIG, acks.setting);
        properties.put(
                ProducerConfig.COMPRESSION_TYPE_CONFIG, compression.name().toLowerCase(Locale.ROOT));
        properties.put(ProducerConfig.MAX_BLOCK_MS_CONFIG, timeoutMs);
        properties.put(ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG, timeoutMs);
        // The client requires the delivery timeout to cover one request timeout plus the linger time.
        properties.put(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, 2 * timeoutMs);
        return properties;
    }

    /** Returns the delivery timeout and lifts it, for a command that applies it only to the time without progress. */
    public static int takeDeliveryTimeoutMs(Map<String, Object> properties) {
        String key = ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG;
        return (Integer) ConfigDef.parseType(key, properties.put(key, Integer.MAX_VALUE), ConfigDef.Type.INT);
    }

    /** Fails for a transactional ID. The producer would reject the first record, and then wait a whole timeout for it when it closes. */
    public static void requireNotTransactional(Map<String, Object> properties) {
        if (properties.containsKey(ProducerConfig.TRANSACTIONAL_ID_CONFIG)) {
            throw new InvalidSetting(
                    ProducerConfig.TRANSACTIONAL_ID_CONFIG,
                    "This command does not use transactions. Remove the setting.");
        }
    }

    /** The Picocli converter for {@link Acks#of}. */
    static final class AcksConverter implements ITypeConverter<Acks> {
        @Override
        public Acks convert(String text) {
            return Acks.of(text);
        }
    }
}
