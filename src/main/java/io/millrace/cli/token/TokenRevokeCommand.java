package io.millrace.cli.token;

import io.millrace.cli.client.BrokerHttpClient;
import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.terminal.ChangeOptions;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.http.user.ApiTokenJson.ApiTokenDescription;
import io.millrace.security.delegation.ApiTokenSecret;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Revokes an API token, which also ends its streams. */
@Command(name = "revoke", description = "Revoke an API token.")
final class TokenRevokeCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private NodeOptions node = new NodeOptions();

    @Parameters(paramLabel = "id", description = "ID of the token, or the token itself.")
    private String id = "";

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    TokenRevokeCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException {
        String path = TokenCommand.ROUTE + "/" + BrokerHttpClient.urlEncode(ApiTokenSecret.idOf(id));
        ApiTokenDescription token =
                node.httpClient().delete(path + "?" + change.dryRunParameter(), ApiTokenDescription.class);
        String subject = "token " + token.id() + " (" + token.name() + ") of " + token.owner() + ".";
        change.stopIfDryRun("Revoke " + subject);
        console.printErr("Revoked " + subject);
        return ExitCode.OK;
    }
}
