package io.millrace.model.read;

import io.millrace.model.cluster.Action;
import io.millrace.model.cluster.Life;
import io.millrace.model.state.Reading;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.apache.kafka.clients.admin.NewTopic;

/** Reads a filtered view as a consumer group. */
public final class ViewRead implements Action {
    @Override
    public void run(Life life, Random random) throws Exception {
        ConsumerGroup group = life.state("view", () -> {
            String prefix = Action.oneOf(random, List.of("u", "k", "k1"));
            String view = create(life, life.topic() + "-view", "key_text.startsWith('" + prefix + "')");
            return new ConsumerGroup(
                    life,
                    view,
                    view,
                    new Reading(life.model(), Action.anyIsolation(random))
                            .only(message -> message.key().startsWith(prefix)));
        });
        if (random.nextInt(3) == 0) {
            group.reset(random);
        }
        group.consume(random);
    }

    static String create(Life life, String name, String filter) {
        life.log(filter);
        return life.create(new NewTopic(name, Optional.empty(), Optional.empty())
                .configs(Map.of("view.of", life.topic(), "view.filter", filter, "view.tombstones.enable", "false")));
    }
}
