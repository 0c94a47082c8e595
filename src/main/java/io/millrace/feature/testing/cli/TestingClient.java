package io.millrace.feature.testing.cli;

import io.millrace.cli.client.BrokerHttpClient;
import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.feature.testing.await.RecordWait;
import io.millrace.feature.testing.fault.FaultList;
import io.millrace.http.ProblemCode;
import io.millrace.http.json.ApiJson;
import java.time.Duration;

/** Calls the routes under {@code /testing}. Immutable. */
record TestingClient(NodeOptions options) {
    /** Longer than any wait, so that the user sees the broker's error. */
    private static final Duration TIMEOUT =
            Duration.ofMillis(RecordWait.MAX_TIMEOUT_MS).plusMinutes(1);

    /** The error code for a route that does not exist. */
    private static final int NO_SUCH_ROUTE = ProblemCode.NO_SUCH_ROUTE.code();

    /** Fails the command if the broker has no testing API. */
    void requireApi() throws InterruptedException {
        send("GET", "/faults", "", FaultList.class);
    }

    <T> T post(String path, Object body, Class<T> result) throws InterruptedException {
        return send("POST", path, ApiJson.text(body), result);
    }

    <T> T send(String method, String path, String body, Class<T> result) throws InterruptedException {
        BrokerHttpClient client = options.httpClient().withTimeout(TIMEOUT);
        BrokerHttpClient.Response response = client.send(method, "/testing" + path, body);
        if (response.errorCode() == NO_SUCH_ROUTE) {
            throw CommandFailure.failed(
                    "This broker has no testing API. Only 'millrace start --dev' and 'millrace dev-cluster' have one.");
        }
        return client.read(response, result);
    }
}
