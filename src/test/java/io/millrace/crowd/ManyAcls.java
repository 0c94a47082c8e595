package io.millrace.crowd;

import io.millrace.common.memory.HeapUse;
import io.millrace.testkit.Clients;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.CreateAclsResponseData;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;

/** ACLs for many principals and topics, created a hundred to a request. */
final class ManyAcls implements Crowd {
    private static final int PER_REQUEST = 100;

    private final int acls;
    private final int floor;
    private final Admissions admissions = new Admissions(HeapUse.METADATA);

    ManyAcls(int acls, int floor) {
        this.acls = acls;
        this.floor = floor;
    }

    @Override
    public Map<String, String> settings() {
        return Map.of(
                "authorizer.class.name",
                "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "allow.everyone.if.no.acl.found",
                "true");
    }

    @Override
    public String run(CrowdCluster cluster) throws Exception {
        CrowdClient.forEach(cluster, acls / PER_REQUEST, admissions::isAtBound, (client, batch) -> {
            var request = new CreateAclsRequestData();
            IntStream.range(0, PER_REQUEST)
                    .forEach(index -> request.creations().add(creation(batch * PER_REQUEST + index)));
            var results = client.call(batch % cluster.size() + 1, 3, request, CreateAclsResponseData.class)
                    .results();
            for (int index = 0; index < PER_REQUEST; index++) {
                admissions.record(
                        batch * PER_REQUEST + index,
                        results.get(index).errorCode(),
                        results.get(index).errorMessage());
            }
        });
        return admissions.summary(floor, "ACLs");
    }

    private static CreateAclsRequestData.AclCreation creation(int index) {
        return new CreateAclsRequestData.AclCreation()
                .setResourceType(ResourceType.TOPIC.code())
                .setResourceName("tenant-" + index / 4 + ".events")
                .setResourcePatternType((index % 8 < 4 ? PatternType.LITERAL : PatternType.PREFIXED).code())
                .setPrincipal(principal(index))
                .setHost("*")
                .setOperation(AclOperation.READ.code())
                .setPermissionType(AclPermissionType.ALLOW.code());
    }

    @Override
    public void verify(CrowdCluster cluster) throws Exception {
        try (Admin admin = Clients.admin(cluster.bootstrap())) {
            var found = admin.describeAcls(AclBindingFilter.ANY).values().get().stream()
                    .map(acl -> acl.entry().principal());
            admissions.assertAccepted(found, ManyAcls::principal);
        }
    }

    private static String principal(int index) {
        return "User:service-" + index;
    }
}
