package io.millrace.common.config;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The validation of the identity, encryption and proxy configs of remote storage. */
class RemoteAccessConfigTest {
    @ParameterizedTest
    @CsvSource({
        "credentials.provider=instance credentials.file=f, different credentials",
        "credentials.provider=container role.arn=r, different credentials",
        "access.key=k secret.key=hush role.arn=r, different credentials",
        "sse.kms.key.id=k, requires remote.store.sse=kms",
        "sse=kms credentials.provider=gcp, requires remote.store.sse.kms.key.id",
        "storage.class=glacier, without a restore",
        "storage.class=DEEP_ARCHIVE, without a restore",
        "proxy.url=http://user:hush@127.0.0.1, must not contain credentials",
        "proxy.password=hush, set together"
    })
    void rejectsContradictoryConfigs(String settings, String expected) {
        BrokerConfig config = BrokerConfig.defaults()
                .with("remote.log.storage.system.enable", "true")
                .with("remote.store.bucket", "records");
        for (String pair : settings.split(" ", -1)) {
            String[] parts = pair.split("=", 2);
            config = config.with("remote.store." + parts[0], parts[1]);
        }

        assertThat(config.validationErrors().get(0)).contains(expected).doesNotContain("hush");
    }
}
