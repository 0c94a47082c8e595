package io.millrace.security.access;

/** The permissions that both an API token's scope and its owner have. Thread-safe because its components are. */
record ScopedAccess(Access owner, TokenScope scope, TopicLinks links) implements Access {
    @Override
    public int authorizedOperations(ResourceKind kind, String name) {
        int granted = owner.authorizedOperations(kind, name)
                & scope.operationsOn(kind, name)
                & SourceLimit.of(links, kind, name, this::scopeOn);
        return isTargetExcluded(kind, name) ? granted & ~Operation.WRITE.bit() : granted;
    }

    private int scopeOn(String topic) {
        return scope.operationsOn(ResourceKind.TOPIC, topic);
    }

    /** Otherwise a schedule topic would let the token write to a topic outside its scope. */
    private boolean isTargetExcluded(ResourceKind kind, String name) {
        String target = kind == ResourceKind.TOPIC ? links.targetOf(name) : "";
        return !target.isEmpty() && !scope.includes(Operation.WRITE, kind, target);
    }

    @Override
    public String deniedResource(Operation operation, ResourceKind kind, String name) {
        if (isOutOfScope(operation, kind, name)) {
            return name;
        }
        if (operation == Operation.READ && owner.allows(operation, kind, name)) {
            return SourceLimit.unreadableSource(links, kind, name, this::scopeOn);
        }
        return operation == Operation.WRITE && owner.allows(operation, kind, name) && isTargetExcluded(kind, name)
                ? links.targetOf(name)
                : owner.deniedResource(operation, kind, name);
    }

    @Override
    public boolean isOutOfScope(Operation operation, ResourceKind kind, String name) {
        return !scope.includes(operation, kind, name);
    }

    /** A token is valid only for requests that name their resources. */
    @Override
    public boolean allowsByResourceType(Operation operation, ResourceKind kind) {
        return false;
    }
}
