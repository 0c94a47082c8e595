package io.millrace.http.alert;

import io.vertx.core.Future;

/** An external receiver of alert notifications. */
interface AlertReceiver {
    /** Sends a notification. Fails if it was not delivered, in which case it is retried. */
    Future<Void> send(AlertNotification news, String clusterId);

    /** Closes the receiver's connections. No more notifications are sent. */
    void close();

    /** Identifies the receiver in logs, without passwords. */
    @Override
    String toString();
}
