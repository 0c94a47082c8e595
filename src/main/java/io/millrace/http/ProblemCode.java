package io.millrace.http;

/**
 * The errors of the HTTP API, each with an HTTP status and a more specific code. The first three digits of a code are
 * the status, and codes that Confluent's REST proxy defines keep their meaning. The constants from {@link
 * #SUBJECT_NOT_FOUND} on belong to the schema registry and use the codes its clients expect, some of which have a
 * different meaning elsewhere.
 */
public enum ProblemCode {
    BAD_REQUEST(40000, "Bad request"),
    BAD_JSON(40001, "Malformed JSON"),
    UNKNOWN_FIELD(40002, "Unknown field"),
    BAD_PARAMETER(40003, "Invalid parameter"),
    LOGIN_NEEDED(40101, "Authentication required"),
    READ_ONLY(40301, "Read-only"),
    POLICY_VIOLATION(40301, "Rejected by a limit or policy"),
    CROSS_SITE(40302, "Cross-site request"),
    NOT_ALLOWED(40303, "Not authorized"),
    NOT_PRIVATE(40304, "Secure connection required"),
    NO_SUCH_ROUTE(40400, "Resource not found"),
    TOPIC_NOT_FOUND(40401, "Topic not found"),
    PARTITION_NOT_FOUND(40402, "Partition not found"),
    CONSUMER_NOT_FOUND(40403, "Consumer instance not found"),
    GROUP_NOT_FOUND(40404, "Group not found"),
    BROKER_NOT_FOUND(40405, "Broker not found"),
    TRANSACTION_NOT_FOUND(40406, "Transactional ID not found"),
    USER_NOT_FOUND(40407, "User not found"),
    ROLE_NOT_FOUND(40408, "Role not found"),
    LINK_NOT_FOUND(40409, "Link not found"),
    TABLE_NOT_FOUND(40410, "Table not found"),
    NAMESPACE_NOT_FOUND(40411, "Namespace not found"),
    SCHEDULED_RECORD_NOT_FOUND(40412, "Scheduled record not found"),
    BACKUP_NOT_FOUND(40413, "Backup not found"),
    CERTIFICATE_NOT_FOUND(40414, "Certificate not found"),
    FAULT_NOT_FOUND(40420, "Fault not found"),
    METHOD_NOT_ALLOWED(40500, "Method not allowed"),
    FORMAT_MISMATCH(40601, "Format mismatch"),
    NOT_ACCEPTABLE(40602, "Not acceptable"),
    BODY_TOO_SLOW(40801, "Request body too slow"),
    ALREADY_SUBSCRIBED(40901, "Already subscribed or assigned"),
    CONSUMER_EXISTS(40902, "Consumer instance already exists"),
    ILLEGAL_STATE(40903, "Illegal state"),
    NOT_SUBSCRIBED(40903, "Not subscribed or assigned"),
    TOPIC_EXISTS(40904, "Topic already exists"),
    USER_EXISTS(40905, "User already exists"),
    NO_ACCESS_CONTROL(40906, "No authorizer configured"),
    ROLE_EXISTS(40907, "Role already exists"),
    IDEMPOTENCY_KEY_IN_USE(40920, "Idempotency key in use"),
    EVENT_ID_EXPIRED(40921, "Event ID expired"),
    BODY_TOO_LARGE(41301, "Request body too large"),
    RECORD_TOO_LARGE(41302, "Record too large"),
    TARGET_TOO_LONG(41401, "URI too long"),
    UNSUPPORTED_MEDIA_TYPE(41501, "Unsupported media type"),
    HOST_NOT_SERVED(42101, "Host not allowed"),
    OFFSET_OUT_OF_RANGE(41601, "Offset out of range"),
    UNPROCESSABLE(42200, "Unprocessable request"),
    BAD_RECORD(42203, "Record cannot be converted"),
    BAD_CONSUMER_CONFIG(42204, "Invalid consumer config"),
    BAD_BASE64(42206, "Invalid base64"),
    BAD_FILTER(42207, "Invalid filter"),
    REPLY_TOO_LARGE(42208, "Response too large"),
    IDEMPOTENCY_KEY_REUSED(42220, "Idempotency key reused"),
    TOO_MANY_CONSUMERS(42901, "Too many consumers"),
    THROTTLED(42902, "Too many requests"),
    HEADERS_TOO_LARGE(43101, "Headers too large"),
    INTERNAL(50001, "Internal error"),
    BROKER_ERROR(50002, "Broker error"),
    RETRIABLE(50003, "Retriable error"),
    NOT_READY(50301, "Not ready"),
    OUT_OF_MEMORY(50302, "Memory limit reached"),
    NO_LEADER(50303, "Leader not available"),
    NO_COORDINATOR(50304, "Coordinator not available"),
    NODE_NOT_AVAILABLE(50305, "Broker not available"),
    SOURCE_TROUBLE(50306, "Source cluster error"),
    NOT_ACKNOWLEDGED(50320, "Records not acknowledged"),
    TIMED_OUT(50401, "Timed out"),
    DISK_FULL(50701, "Disk full"),

    TOKEN_NOT_FOUND(40420, "API token not found"),
    SUBJECT_NOT_FOUND(40401, "Subject not found"),
    VERSION_NOT_FOUND(40402, "Version not found"),
    SCHEMA_NOT_FOUND(40403, "Schema not found"),
    SUBJECT_DELETED(40404, "Subject already soft-deleted"),
    SUBJECT_NOT_DELETED(40405, "Subject not soft-deleted"),
    VERSION_DELETED(40406, "Version already soft-deleted"),
    VERSION_NOT_DELETED(40407, "Version not soft-deleted"),
    NO_COMPATIBILITY(40408, "Compatibility level not configured"),
    NO_MODE(40409, "Mode not configured"),
    INCOMPATIBLE_SCHEMA(40901, "Incompatible schema"),
    INVALID_SCHEMA(42201, "Invalid schema"),
    INVALID_VERSION(42202, "Invalid version"),
    INVALID_COMPATIBILITY(42203, "Invalid compatibility level"),
    INVALID_MODE(42204, "Invalid mode"),
    NOT_PERMITTED(42205, "Operation not permitted"),
    REFERENCED(42206, "Referenced by other schemas"),
    ID_DOES_NOT_MATCH(42207, "Schema ID does not match"),
    INVALID_SUBJECT(42208, "Invalid subject"),
    SCHEMA_TOO_LARGE(42209, "Schema too large"),
    CONTEXT_NOT_EMPTY(42211, "Context not empty"),
    REGISTRY_STORE(50001, "Registry storage error"),
    REGISTRY_TIMED_OUT(50002, "Registry timed out"),
    REGISTRY_FORWARDING(50003, "No response from the registry leader"),
    NO_REGISTRY_LEADER(50004, "Registry leader not available");

    private final int code;
    private final String title;

    ProblemCode(int code, String title) {
        this.code = code;
        this.title = title;
    }

    /** Returns the five-digit code, such as {@code 40401}. */
    public int code() {
        return code;
    }

    /** The HTTP status. */
    public int status() {
        return code / 100;
    }

    /** Returns the human-readable title, which is the same for all problems with this code. */
    public String title() {
        return title;
    }
}
