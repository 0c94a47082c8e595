package io.millrace.feature.schemas.protobuf;

import com.google.protobuf.Descriptors.FieldDescriptor;

/**
 * Classes of wire-compatible field types. Types in one class encode a value identically, so one can be read as another.
 */
enum FieldKind {
    NUMBER,
    SIGNED_NUMBER,
    FIXED32,
    FIXED64,
    FLOAT,
    DOUBLE,
    TEXT,
    MESSAGE,
    GROUP,
    MAP;

    static FieldKind of(FieldDescriptor field) {
        return switch (field.getType()) {
            case INT32, INT64, UINT32, UINT64, BOOL, ENUM -> NUMBER;
            case SINT32, SINT64 -> SIGNED_NUMBER;
            case FIXED32, SFIXED32 -> FIXED32;
            case FIXED64, SFIXED64 -> FIXED64;
            case FLOAT -> FLOAT;
            case DOUBLE -> DOUBLE;
            case STRING, BYTES -> TEXT;
            case GROUP -> GROUP;
            case MESSAGE -> field.isMapField() ? MAP : MESSAGE;
        };
    }
}
