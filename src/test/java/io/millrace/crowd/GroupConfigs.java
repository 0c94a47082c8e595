package io.millrace.crowd;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.memory.HeapUse;
import io.millrace.testkit.Clients;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;

/** Configs for many groups, which need not exist. */
final class GroupConfigs implements Crowd {
    private static final String KEY = "share.auto.offset.reset";
    private static final int PER_REQUEST = 100;

    private final int groups;
    private final int floor;
    private final Admissions admissions = new Admissions(HeapUse.METADATA);

    GroupConfigs(int groups, int floor) {
        this.groups = groups;
        this.floor = floor;
    }

    @Override
    public String run(CrowdCluster cluster) throws Exception {
        CrowdClient.forEach(cluster, groups / PER_REQUEST, admissions::isAtBound, (client, batch) -> {
            var request = new IncrementalAlterConfigsRequestData();
            IntStream.range(0, PER_REQUEST)
                    .forEach(index -> request.resources().add(resource(batch * PER_REQUEST + index)));
            var results = client.call(batch % cluster.size() + 1, 1, request, IncrementalAlterConfigsResponseData.class)
                    .responses();
            for (int index = 0; index < PER_REQUEST; index++) {
                admissions.record(
                        batch * PER_REQUEST + index,
                        results.get(index).errorCode(),
                        results.get(index).errorMessage());
            }
        });
        return admissions.summary(floor, "group configs");
    }

    private static IncrementalAlterConfigsRequestData.AlterConfigsResource resource(int index) {
        var resource = new IncrementalAlterConfigsRequestData.AlterConfigsResource()
                .setResourceType(ConfigResource.Type.GROUP.id())
                .setResourceName(groupId(index));
        resource.configs()
                .add(new IncrementalAlterConfigsRequestData.AlterableConfig()
                        .setName(KEY)
                        .setValue("earliest"));
        return resource;
    }

    @Override
    public void verify(CrowdCluster cluster) throws Exception {
        try (Admin admin = Clients.admin(cluster.bootstrap())) {
            for (int first = 0; first < groups; first += PER_REQUEST) {
                List<ConfigResource> resources = IntStream.range(first, first + PER_REQUEST)
                        .filter(admissions::isAccepted)
                        .mapToObj(index -> new ConfigResource(ConfigResource.Type.GROUP, groupId(index)))
                        .toList();
                assertThat(admin.describeConfigs(resources).all().get().values())
                        .hasSameSizeAs(resources)
                        .allMatch(config -> config.get(KEY).value().equals("earliest"));
            }
        }
    }

    private static String groupId(int index) {
        return "configured-" + index;
    }
}
