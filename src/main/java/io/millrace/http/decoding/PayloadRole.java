package io.millrace.http.decoding;

/** Whether a payload is a record's key or its value. */
public enum PayloadRole {
    KEY,
    VALUE
}
