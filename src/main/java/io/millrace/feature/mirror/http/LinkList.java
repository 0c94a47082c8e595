package io.millrace.feature.mirror.http;

import io.millrace.http.json.Doc;
import java.util.List;

/** All links, without their topics. Immutable. */
public record LinkList(
        List<LinkStatus> mirrors,

        @Doc("IDs of the brokers that did not respond. If any are listed, the result may be incomplete")
        List<Integer> unresponsiveBrokers) {}
