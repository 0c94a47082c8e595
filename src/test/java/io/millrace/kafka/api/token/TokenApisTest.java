package io.millrace.kafka.api.token;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.config.BrokerConfig;
import io.millrace.kafka.api.ApiTable;
import io.millrace.testkit.ComposedApis;
import io.millrace.testkit.FakeDataServices;
import io.millrace.testkit.FakeMetadata;
import io.millrace.testkit.FakeRequestContext;
import org.apache.kafka.common.message.CreateDelegationTokenRequestData;
import org.apache.kafka.common.message.CreateDelegationTokenResponseData;
import org.apache.kafka.common.message.DescribeDelegationTokenRequestData;
import org.apache.kafka.common.message.DescribeDelegationTokenResponseData;
import org.apache.kafka.common.message.ExpireDelegationTokenRequestData;
import org.apache.kafka.common.message.ExpireDelegationTokenResponseData;
import org.apache.kafka.common.message.RenewDelegationTokenRequestData;
import org.apache.kafka.common.message.RenewDelegationTokenResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class TokenApisTest {
    private final ApiTable apis = ComposedApis.of(new FakeMetadata(BrokerConfig.defaults()), new FakeDataServices());

    private ApiMessage ask(ApiKeys key, ApiMessage request) {
        return apis.find(key)
                .orElseThrow()
                .handle(new FakeRequestContext(2), request)
                .result();
    }

    @Test
    void withoutASecretKeyThereAreNoTokens() {
        short disabled = Errors.DELEGATION_TOKEN_AUTH_DISABLED.code();

        assertThat(ask(ApiKeys.CREATE_DELEGATION_TOKEN, new CreateDelegationTokenRequestData()))
                .isInstanceOfSatisfying(CreateDelegationTokenResponseData.class, answer -> {
                    assertThat(answer.errorCode()).isEqualTo(disabled);
                    assertThat(answer.principalName()).isEqualTo("ANONYMOUS");
                });
        assertThat(ask(ApiKeys.RENEW_DELEGATION_TOKEN, new RenewDelegationTokenRequestData()))
                .isInstanceOfSatisfying(
                        RenewDelegationTokenResponseData.class,
                        answer -> assertThat(answer.errorCode()).isEqualTo(disabled));
        assertThat(ask(ApiKeys.EXPIRE_DELEGATION_TOKEN, new ExpireDelegationTokenRequestData()))
                .isInstanceOfSatisfying(
                        ExpireDelegationTokenResponseData.class,
                        answer -> assertThat(answer.errorCode()).isEqualTo(disabled));
        assertThat(ask(ApiKeys.DESCRIBE_DELEGATION_TOKEN, new DescribeDelegationTokenRequestData()))
                .isInstanceOfSatisfying(
                        DescribeDelegationTokenResponseData.class,
                        answer -> assertThat(answer.errorCode()).isEqualTo(disabled));
    }
}
