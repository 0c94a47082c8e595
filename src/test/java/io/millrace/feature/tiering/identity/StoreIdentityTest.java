package io.millrace.feature.tiering.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.common.config.RemoteAccessConfig.CredentialProvider;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The choice of a provider and its endpoint. These tests only compute URLs, and have no client that could use them. */
class StoreIdentityTest {
    private static final String AUTO = "credentials.provider=auto ";
    private static final String WEB_VARIABLES = "AWS_ROLE_ARN=r AWS_WEB_IDENTITY_TOKEN_FILE=f ";
    private static final String WEB = AUTO + WEB_VARIABLES;
    private static final String FULL_URI = AUTO + "AWS_CONTAINER_CREDENTIALS_FULL_URI=";
    private static final String RELATIVE_URI = AUTO + "AWS_CONTAINER_CREDENTIALS_RELATIVE_URI=";

    /** Splits pairs at spaces. Lower-case names are configs without their prefix, and the others are variables. */
    private static Map<String, String> pairs(String text, boolean configs) {
        Map<String, String> pairs = new HashMap<>();
        for (String pair : text.split(" ", -1)) {
            String[] parts = pair.split("=", 2);
            if (parts.length == 2 && Character.isLowerCase(pair.charAt(0)) == configs) {
                pairs.put((configs ? "remote.store." : "") + parts[0], parts[1]);
            }
        }
        return pairs;
    }

    private static StoreIdentity identity(String text) {
        return new StoreIdentity(
                MockCloud.broker(pairs(text, true)).remoteStore().orElseThrow(), pairs(text, false));
    }

    @ParameterizedTest
    @CsvSource({
        "'', STATIC",
        WEB_VARIABLES + "AWS_CONTAINER_CREDENTIALS_RELATIVE_URI=/a, STATIC",
        AUTO + "AWS_EC2_METADATA_SERVICE_ENDPOINT=http://127.0.0.1 GCE_METADATA_HOST=127.0.0.1, STATIC",
        WEB + "AWS_ACCESS_KEY_ID=k, STATIC",
        WEB + "credentials.file=f, STATIC",
        WEB + "credentials.provider=static, STATIC",
        WEB + "AWS_ACCESS_KEY_ID= " + RELATIVE_URI + "/a, WEB_IDENTITY",
        "AWS_ACCESS_KEY_ID=k role.arn=r, WEB_IDENTITY",
        "AWS_ROLE_ARN=r " + RELATIVE_URI + "/a, CONTAINER",
        WEB + "AWS_ACCESS_KEY_ID=k credentials.provider=instance, INSTANCE"
    })
    void selectsTheProvider(String settings, CredentialProvider expected) {
        assertThat(identity(settings).provider()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        WEB + ", https://sts.eu-north-1.amazonaws.com",
        WEB + "AWS_DEFAULT_REGION=cn-north-1, https://sts.cn-north-1.amazonaws.com.cn",
        WEB + "AWS_ENDPOINT_URL_STS=https://a.invalid credentials.endpoint=https://b.invalid, https://b.invalid",
        RELATIVE_URI + "/v2/a " + FULL_URI + "https://a.invalid, http://169.254.170.2/v2/a",
        "credentials.provider=instance, http://169.254.169.254",
        "credentials.provider=instance AWS_EC2_METADATA_SERVICE_ENDPOINT_MODE=IPv6, http://[fd00:ec2::254]",
        "credentials.provider=instance AWS_EC2_METADATA_SERVICE_ENDPOINT=http://127.0.0.1:1/, http://127.0.0.1:1/",
        "credentials.provider=gcp, http://metadata.google.internal",
        "credentials.provider=gcp GCE_METADATA_HOST=127.0.0.1:1, http://127.0.0.1:1"
    })
    void computesTheEndpoint(String settings, String expected) throws IOException {
        assertThat(identity(settings).issuer("eu-north-1").orElseThrow().endpoint())
                .hasToString(expected);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "http://169.254.170.23/v1/credentials", "http://[fd00:ec2::23]/v1/credentials", "http://127.0.0.2:1/a",
                "http://[::1]/a", "http://localhost/a", "https://agent.invalid/a"
            })
    void allowsTheContainerEndpointsThatTheSdksAllow(String url) throws IOException {
        assertThat(identity(FULL_URI + url).issuer("eu-north-1").orElseThrow().endpoint())
                .hasToString(url);
    }

    @ParameterizedTest
    @CsvSource({
        FULL_URI + "http://agent.invalid/a, plain HTTP",
        FULL_URI + "http://192.0.2.1/a, plain HTTP",
        FULL_URI + "http://127.0.0.1.invalid/a, plain HTTP",
        FULL_URI + "http://user:hush@127.0.0.1/a, without credentials",
        RELATIVE_URI + ".invalid/a, start with a slash",
        "credentials.provider=container, AWS_CONTAINER_CREDENTIALS_FULL_URI",
        "credentials.provider=web-identity, AWS_ROLE_ARN",
        "role.arn=r, AWS_WEB_IDENTITY_TOKEN_FILE",
        WEB + "AWS_REGION=a.invalid/, Invalid AWS region",
        WEB + "credentials.endpoint=sts, remote.store.credentials.endpoint",
        "credentials.provider=instance AWS_EC2_METADATA_DISABLED=TRUE, AWS_EC2_METADATA_DISABLED"
    })
    void rejectsIncompleteOrUnsafeSettings(String settings, String expected) {
        assertThatThrownBy(() -> identity(settings).issuer("eu-north-1"))
                .isInstanceOf(IOException.class)
                .hasMessageContaining(expected)
                .hasMessageNotContaining("hush");
    }
}
