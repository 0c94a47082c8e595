package io.millrace.feature.schemas.avro;

import io.millrace.feature.schemas.type.Cell;
import io.millrace.feature.schemas.type.SchemaMismatchException;

/**
 * Reads Avro arrays and maps, which are encoded in blocks.
 *
 * @param hasKeys whether each value is preceded by a string key
 */
record AvroBlocks(AvroPart.Reader value, boolean hasKeys) implements AvroPart.Reader {
    /** Limits zero-length elements, whose count the input size does not bound. */
    private static final int MAX_EMPTY_ELEMENTS = 10_000;

    @Override
    public void read(AvroInput input, Cell cell, int level) throws SchemaMismatchException {
        int index = 0;
        int emptyElements = 0;
        for (long left = input.readBlockSize(); left > 0; left = input.readBlockSize()) {
            for (; left > 0; left--, index++) {
                int before = input.position();
                int elementLevel = index == 0 ? level : cell.elementLevel();
                try {
                    if (hasKeys) {
                        cell.key().put(elementLevel, input.readBytes());
                    }
                    value.read(input, cell.element(), elementLevel);
                } catch (SchemaMismatchException misfit) {
                    throw misfit.atIndex(index);
                }
                if (input.position() == before && ++emptyElements > MAX_EMPTY_ELEMENTS) {
                    throw new SchemaMismatchException("more than " + MAX_EMPTY_ELEMENTS + " zero-length elements");
                }
            }
        }
        if (index == 0) {
            cell.putEmpty(level);
        }
    }
}
