package io.millrace.cli.client;

import io.millrace.common.config.source.Quantity;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses a byte size option with the same units as configs, such as {@code 50MB}. Stateless. */
public final class ByteCount implements ITypeConverter<Long> {
    @Override
    public Long convert(String value) {
        try {
            return Long.valueOf(Quantity.normalize("bytes.per.second", value));
        } catch (NumberFormatException notNumber) {
            throw new TypeConversionException("'" + value + "' is not a valid size, such as 1000000 or 50MB");
        }
    }

    /** The same for an option of type int. */
    public static final class AsInt implements ITypeConverter<Integer> {
        @Override
        public Integer convert(String value) {
            long bytes = new ByteCount().convert(value);
            if (bytes != (int) bytes) {
                throw new TypeConversionException("'" + value + "' is not a size below 2GB");
            }
            return (int) bytes;
        }
    }
}
