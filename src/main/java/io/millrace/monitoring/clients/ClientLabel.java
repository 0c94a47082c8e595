package io.millrace.monitoring.clients;

/** The client attributes that a metrics subscription can match on. */
public enum ClientLabel {
    CLIENT_ID,
    CLIENT_INSTANCE_ID,
    CLIENT_SOFTWARE_NAME,
    CLIENT_SOFTWARE_VERSION,
    CLIENT_SOURCE_ADDRESS,
    CLIENT_SOURCE_PORT
}
