package io.millrace.kafka.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.requests.AbstractResponse;
import org.junit.jupiter.api.Test;

class ResponseErrorsTest {
    @Test
    void countsTheResponseOfEveryApiAsKafkaDoes() {
        for (ApiKeys api : ApiKeys.clientApis()) {
            for (short version : api.allVersions()) {
                ApiMessage response = api.messageType.newResponse();
                Map<Errors, Integer> counts = new HashMap<>();

                ResponseErrors.count(response, version, (error, count) -> counts.merge(error, count, Integer::sum));

                AbstractResponse parsed = AbstractResponse.parseResponse(
                        api, MessageUtil.toByteBufferAccessor(response, version), version);
                assertThat(counts).as("%s v%d", api, version).isEqualTo(parsed.errorCounts());
            }
        }
    }
}
