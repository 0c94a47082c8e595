package io.millrace.metadata.runtime;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.memory.HeapAccount;
import io.millrace.common.text.WireStrings;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.delta.MetadataDelta;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Limits what a command may add to the metadata: the length of each string, and the heap usage estimated by {@link
 * MetadataFootprint}. Every command is checked, whichever API it came from. Thread-safe.
 */
public final class MetadataLimits implements ImageListener {
    private final HeapAccount account;

    public MetadataLimits(HeapAccount account) {
        this.account = account;
    }

    @Override
    public Future<Void> onImage(MetadataDelta delta) {
        account.add(MetadataFootprint.growthBytes(delta.previous(), delta.current()));
        return Future.succeededFuture();
    }

    /**
     * Returns the reason to reject a command; empty if it is within the limits. A command that adds nothing is never
     * rejected for heap usage.
     *
     * @param published the image that the memory accounting reflects
     * @param before the image after the earlier commands of the same batch
     * @param after the image with this command's changes
     */
    Optional<OperationError> check(
            List<MetadataChange> changes, ClusterImage published, ClusterImage before, ClusterImage after) {
        Optional<String> tooLong = changes.stream()
                .flatMap(MetadataLimits::clientStrings)
                .flatMap(text ->
                        WireStrings.lengthError("'" + text.substring(0, Math.min(40, text.length())) + "...'", text)
                                .stream())
                .findFirst();
        if (tooLong.isPresent()) {
            return Optional.of(new OperationError(Reason.INVALID_REQUEST, tooLong.get()));
        }
        if (MetadataFootprint.growthBytes(before, after) <= 0
                || account.admits(MetadataFootprint.growthBytes(published, after))) {
            return Optional.empty();
        }
        return Optional.of(new OperationError(Reason.POLICY_VIOLATION, account.reject("add to the cluster metadata")));
    }

    /**
     * The Kafka protocol limits these strings itself, but HTTP does not. Config changes are checked when they are
     * evaluated.
     */
    private static Stream<String> clientStrings(MetadataChange change) {
        return switch (change) {
            case MetadataChange.TopicCreated created -> created.topic().overrides().values().stream();
            case MetadataChange.ViewChanged changed ->
                changed.view().stream().flatMap(view -> view.overrides().values().stream());
            case MetadataChange.AclsChanged ruled ->
                ruled.acls().stream().flatMap(acl -> Stream.of(acl.pattern().name(), acl.principal(), acl.host()));
            case MetadataChange.UserChanged user when !user.credentials().isEmpty() -> Stream.of(user.user());
            case MetadataChange.RoleChanged role
            when !role.members().isEmpty() -> Stream.concat(Stream.of(role.role()), role.members().stream());
            case MetadataChange.QuotaChanged quota
            when !quota.limits().isEmpty() -> MetadataFootprint.names(quota.entity()).stream();
            default -> Stream.empty();
        };
    }
}
