package io.millrace.cli.user;

import io.millrace.cli.client.ClientOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.common.text.NameSuggestions;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.admin.UserScramCredentialsDescription;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.resource.ResourcePatternFilter;

/** Manages the users of a cluster through Kafka's SCRAM credential requests. Owned by its command. */
record UserAccounts(Admin admin, boolean usesSha256) implements AutoCloseable {
    private static final int SCRAM_ITERATIONS = 8_192;

    static UserAccounts connect(ClientOptions client) {
        return new UserAccounts(
                client.admin(),
                "SCRAM-SHA-256".equals(client.properties(Map.of()).get(SaslConfigs.SASL_MECHANISM)));
    }

    /** All users by name. */
    TreeMap<String, UserScramCredentialsDescription> all() throws InterruptedException, ExecutionException {
        return new TreeMap<>(admin.describeUserScramCredentials().all().get());
    }

    /** Returns the named user. Fails with a suggestion if the user does not exist. */
    UserScramCredentialsDescription find(String name) throws InterruptedException, ExecutionException {
        TreeMap<String, UserScramCredentialsDescription> known = all();
        UserScramCredentialsDescription user = known.get(name);
        if (user == null) {
            throw CommandFailure.failed("User " + name + " does not exist." + NameSuggestions.hint(name, known.keySet())
                    + " Run 'millrace user list' to list users.");
        }
        return user;
    }

    /**
     * Sets the password for both SCRAM mechanisms, since clients choose. This takes two requests, because a request may
     * name a user only once. The mechanism of this connection is last, because the user may be the caller.
     */
    void setPassword(String user, String password) throws InterruptedException, ExecutionException {
        List<ScramMechanism> order = usesSha256
                ? List.of(ScramMechanism.SCRAM_SHA_512, ScramMechanism.SCRAM_SHA_256)
                : List.of(ScramMechanism.SCRAM_SHA_256, ScramMechanism.SCRAM_SHA_512);
        for (ScramMechanism mechanism : order) {
            alter(new UserScramCredentialUpsertion(
                    user, new ScramCredentialInfo(mechanism, SCRAM_ITERATIONS), password));
        }
    }

    void delete(UserScramCredentialsDescription user) throws InterruptedException, ExecutionException {
        for (ScramCredentialInfo credential : user.credentialInfos()) {
            alter(new UserScramCredentialDeletion(user.name(), credential.mechanism()));
        }
    }

    /** Returns the ACLs and role memberships of a user, or empty if authorization is disabled. */
    Optional<Collection<AclBinding>> acls(String user) throws InterruptedException, ExecutionException {
        try {
            return Optional.of(admin.describeAcls(aclsOf(user)).values().get());
        } catch (ExecutionException failure) {
            if (failure.getCause() instanceof SecurityDisabledException) {
                return Optional.empty();
            }
            throw failure;
        }
    }

    void deleteAcls(String user) throws InterruptedException, ExecutionException {
        admin.deleteAcls(List.of(aclsOf(user))).all().get();
    }

    private static AclBindingFilter aclsOf(String user) {
        return new AclBindingFilter(
                ResourcePatternFilter.ANY,
                new AccessControlEntryFilter("User:" + user, null, AclOperation.ANY, AclPermissionType.ANY));
    }

    private void alter(UserScramCredentialAlteration change) throws InterruptedException, ExecutionException {
        admin.alterUserScramCredentials(List.of(change)).all().get();
    }

    @Override
    public void close() {
        admin.close();
    }
}
