package io.millrace.kafka.api.audit;

import static io.millrace.security.access.Operation.ALTER;
import static io.millrace.security.access.ResourceKind.CLUSTER;
import static io.millrace.security.audit.Activity.PASSWORD_CHANGED;
import static io.millrace.security.audit.Activity.RIGHT_GRANTED;
import static io.millrace.security.audit.Activity.RIGHT_REVOKED;
import static io.millrace.security.audit.Activity.USER_DELETED;
import static io.millrace.security.audit.AuditKind.ADMIN;

import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import io.millrace.security.audit.Activity;
import io.millrace.security.audit.AuditedApi;
import io.millrace.security.audit.Privilege;
import io.millrace.security.login.ScramMechanism;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData;
import org.apache.kafka.common.message.AlterUserScramCredentialsResponseData;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.CreateAclsRequestData.AclCreation;
import org.apache.kafka.common.message.CreateAclsResponseData;
import org.apache.kafka.common.message.CreateDelegationTokenRequestData;
import org.apache.kafka.common.message.CreateDelegationTokenResponseData;
import org.apache.kafka.common.message.DeleteAclsRequestData;
import org.apache.kafka.common.message.DeleteAclsResponseData;
import org.apache.kafka.common.message.DeleteAclsResponseData.DeleteAclsMatchingAcl;
import org.apache.kafka.common.message.ExpireDelegationTokenRequestData;
import org.apache.kafka.common.message.ExpireDelegationTokenResponseData;
import org.apache.kafka.common.message.RenewDelegationTokenRequestData;
import org.apache.kafka.common.message.RenewDelegationTokenResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Extracts audit events for changes to users, ACLs and delegation tokens. For a credential, only its owner and mechanism are recorded.
 * Stateless.
 */
final class SecurityAuditExtractors {
    private static final AuditedApi GRANT = of(RIGHT_GRANTED, ApiKeys.CREATE_ACLS);
    private static final AuditedApi REVOKE = of(RIGHT_REVOKED, ApiKeys.DELETE_ACLS);

    private static final AuditedApi CREATE_TOKEN = ofToken(Activity.CREATED, ApiKeys.CREATE_DELEGATION_TOKEN);
    private static final AuditedApi RENEW_TOKEN = ofToken(Activity.UPDATED, ApiKeys.RENEW_DELEGATION_TOKEN);
    private static final AuditedApi EXPIRE_TOKEN = ofToken(Activity.DELETED, ApiKeys.EXPIRE_DELEGATION_TOKEN);

    private SecurityAuditExtractors() {}

    private static AuditedApi of(Activity activity, ApiKeys key) {
        return new AuditedApi(ADMIN, activity, key.name, ALTER, CLUSTER, "user");
    }

    static void addTo(RequestAudit audit) {
        audit.add(ApiKeys.ALTER_USER_SCRAM_CREDENTIALS, ADMIN, SecurityAuditExtractors::alterUsers);
        audit.add(ApiKeys.CREATE_ACLS, ADMIN, SecurityAuditExtractors::createAcls);
        audit.add(ApiKeys.DELETE_ACLS, ADMIN, SecurityAuditExtractors::deleteAcls);
        audit.add(ApiKeys.CREATE_DELEGATION_TOKEN, ADMIN, SecurityAuditExtractors::createToken);
        audit.add(ApiKeys.RENEW_DELEGATION_TOKEN, ADMIN, SecurityAuditExtractors::renewToken);
        audit.add(ApiKeys.EXPIRE_DELEGATION_TOKEN, ADMIN, SecurityAuditExtractors::expireToken);
    }

    private static AuditedApi ofToken(Activity activity, ApiKeys key) {
        return new AuditedApi(ADMIN, activity, key.name, Operation.ALL, ResourceKind.DELEGATION_TOKEN);
    }

    private static void createToken(
            CreateDelegationTokenRequestData request,
            CreateDelegationTokenResponseData answer,
            RequestAuditRecorder requestAuditRecorder) {
        String owner =
                answer.principalName().isEmpty() ? "" : "of " + answer.principalType() + ":" + answer.principalName();
        requestAuditRecorder.add(CREATE_TOKEN, answer.tokenId(), answer.errorCode(), owner);
    }

    /** Requests identify a token by its secret, so the event does not say which token it is. */
    private static void renewToken(
            RenewDelegationTokenRequestData request,
            RenewDelegationTokenResponseData answer,
            RequestAuditRecorder requestAuditRecorder) {
        requestAuditRecorder.add(RENEW_TOKEN, "", answer.errorCode());
    }

    private static void expireToken(
            ExpireDelegationTokenRequestData request,
            ExpireDelegationTokenResponseData answer,
            RequestAuditRecorder requestAuditRecorder) {
        requestAuditRecorder.add(EXPIRE_TOKEN, "", answer.errorCode());
    }

    private static void alterUsers(
            AlterUserScramCredentialsRequestData request,
            AlterUserScramCredentialsResponseData answer,
            RequestAuditRecorder requestAuditRecorder) {
        Map<String, String> details = new HashMap<>();
        Set<String> deleted = new HashSet<>();
        request.upsertions().forEach(set -> details.put(set.name(), "set " + credential(set.mechanism())));
        request.deletions().forEach(deletion -> {
            details.put(deletion.name(), "removed " + credential(deletion.mechanism()));
            deleted.add(deletion.name());
        });
        answer.results().forEach(result -> {
            String user = result.user();
            Activity activity = requestAuditRecorder
                    .activityOf(user)
                    .orElse(deleted.contains(user) ? USER_DELETED : PASSWORD_CHANGED);
            requestAuditRecorder.add(
                    of(activity, ApiKeys.ALTER_USER_SCRAM_CREDENTIALS),
                    user,
                    result.errorCode(),
                    details.getOrDefault(user, ""));
        });
    }

    private static String credential(byte mechanism) {
        return "the "
                + ScramMechanism.ofCode(mechanism)
                        .map(ScramMechanism::mechanismName)
                        .orElse("SCRAM") + " credential";
    }

    private static void createAcls(
            CreateAclsRequestData request, CreateAclsResponseData answer, RequestAuditRecorder requestAuditRecorder) {
        for (int index = 0;
                index < request.creations().size() && index < answer.results().size();
                index++) {
            AclCreation wanted = request.creations().get(index);
            requestAuditRecorder.add(
                    GRANT,
                    wanted.principal(),
                    answer.results().get(index).errorCode(),
                    formatAcl(
                            wanted.permissionType(),
                            wanted.operation(),
                            wanted.resourceType(),
                            wanted.resourcePatternType(),
                            wanted.resourceName(),
                            wanted.host()));
        }
    }

    private static void deleteAcls(
            DeleteAclsRequestData request, DeleteAclsResponseData answer, RequestAuditRecorder requestAuditRecorder) {
        answer.filterResults().forEach(result -> {
            if (result.errorCode() != 0) {
                requestAuditRecorder.add(REVOKE, "", result.errorCode());
            }
            result.matchingAcls()
                    .forEach(deleted -> requestAuditRecorder.add(
                            REVOKE, deleted.principal(), deleted.errorCode(), formatAcl(deleted)));
        });
    }

    private static String formatAcl(DeleteAclsMatchingAcl deleted) {
        return formatAcl(
                deleted.permissionType(),
                deleted.operation(),
                deleted.resourceType(),
                deleted.patternType(),
                deleted.resourceName(),
                deleted.host());
    }

    private static String formatAcl(
            byte permission, byte operation, byte kind, byte pattern, String name, String host) {
        return new Privilege(
                        AclPermissionType.fromCode(permission).name(),
                        AclOperation.fromCode(operation).name(),
                        ResourceType.fromCode(kind).name(),
                        name,
                        pattern == PatternType.PREFIXED.code(),
                        host)
                .toString();
    }
}
