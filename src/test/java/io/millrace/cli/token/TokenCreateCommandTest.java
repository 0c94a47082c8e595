package io.millrace.cli.token;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class TokenCreateCommandTest {
    @Test
    void warnsThatATokenCoversAllGroups() {
        assertThat(TokenCreateCommand.groupsMessage(List.of("page", "*"))).contains("Warning", "all groups", "--group");
    }

    @Test
    void namesTheGroupsThatATokenCovers() {
        assertThat(TokenCreateCommand.groupsMessage(List.of("page", "shop.*")))
                .contains("page, shop.*")
                .doesNotContain("Warning");
    }
}
