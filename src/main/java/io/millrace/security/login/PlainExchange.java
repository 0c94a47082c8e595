package io.millrace.security.login;

import io.millrace.common.Secret;

/** SASL/PLAIN (RFC 4616): a single message, {@code [authzid] NUL authcid NUL password}. */
public final class PlainExchange implements LoginExchange {
    private final PasswordCheck check;

    public PlainExchange(PasswordCheck check) {
        this.check = check;
    }

    @Override
    public LoginStep evaluateResponse(String message) {
        String[] parts = message.split("\0", -1);
        if (parts.length != 3) {
            return new LoginStep.Failure("", "invalid SASL/PLAIN message");
        }
        String user = parts[1];
        if (user.isEmpty() || parts[2].isEmpty()) {
            return new LoginStep.Failure(user, "the user name or password is empty");
        }
        if (!parts[0].isEmpty() && !parts[0].equals(user)) {
            return new LoginStep.Failure(user, "the authorization ID differs from the user name");
        }
        return check.verify(user, Secret.of(parts[2]))
                .<LoginStep>map(verified -> new LoginStep.Success(verified, ""))
                .orElseGet(() -> new LoginStep.Failure(user, "invalid user name or password"));
    }

    @Override
    public boolean isSlow() {
        return true;
    }
}
