package io.millrace.service;

import io.millrace.common.OperationError;
import io.millrace.security.access.Caller;
import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import java.util.Optional;

/** What the caller of a service may do under the current ACLs. Thread-safe. */
public interface Permissions {
    /** Returns the error for a caller who lacks this permission. */
    Optional<OperationError> denial(Operation operation, ResourceKind kind, String name);

    /** Returns the error for a caller who may create neither this topic nor any topic. */
    Optional<OperationError> creationDenial(String topic);

    /** Returns the message that names a permission as missing, also for a resource that the caller may not see. */
    String denialMessage(Operation operation, ResourceKind kind, String name);

    boolean canSeeTopic(String name);

    boolean mayRead(String topic);

    /** Returns the caller, whose principal is empty if it is a broker. */
    Caller caller();
}
