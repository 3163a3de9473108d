package io.quorate.server.config;

import java.util.LinkedHashMap;
import java.util.Map;

/// The limits of one address or one user. 0 means no limit.
///
/// @param requests per second
/// @param bytes of requests and replies, per second
public record Quota(long connections, long requests, long bytes) {
    private static final long UNSET = -1;
    private static final Quota NOTHING_SET = new Quota(UNSET, UNSET, UNSET);
    private static final String FORM = "must be names of users, each followed by connections=N, requests=N or bytes=N";

    /// The limits of every address.
    public static Quota ofAddress(Configuration configuration) {
        return new Quota(
                configuration.get(AbuseKeys.ADDRESS_CONNECTIONS),
                configuration.get(AbuseKeys.ADDRESS_REQUESTS),
                configuration.get(AbuseKeys.ADDRESS_BYTES));
    }

    /// The limits of a user whom `limits.users` does not name.
    public static Quota ofUser(Configuration configuration) {
        return new Quota(
                configuration.get(AbuseKeys.USER_CONNECTIONS),
                configuration.get(AbuseKeys.USER_REQUESTS),
                configuration.get(AbuseKeys.USER_BYTES));
    }

    /// The limits of the users whom `limits.users` names.
    public static Map<String, Quota> ofNamedUsers(Configuration configuration) {
        Quota usual = ofUser(configuration);
        Map<String, Quota> named = ofUsers(configuration.get(AbuseKeys.USERS));
        named.replaceAll((_, own) -> new Quota(
                own.connections == UNSET ? usual.connections : own.connections,
                own.requests == UNSET ? usual.requests : own.requests,
                own.bytes == UNSET ? usual.bytes : own.bytes));
        return named;
    }

    /// Reads a value of `limits.users`. A comma may follow a limit.
    static Map<String, Quota> ofUsers(String text) {
        Map<String, Quota> named = new LinkedHashMap<>();
        String user = "";
        for (String word : text.strip().split("\\s+", -1)) {
            int sign = word.indexOf('=');
            if (sign >= 0) {
                Quota before = named.get(user);
                if (before == null) throw new IllegalArgumentException(FORM);
                named.put(
                        user,
                        before.with(
                                word.substring(0, sign),
                                word.substring(sign + 1).replaceAll(",$", "")));
            } else if (!word.isEmpty()) {
                user = word;
                if (named.put(user, NOTHING_SET) != null)
                    throw new IllegalArgumentException("must name " + user + " once");
            }
        }
        if (named.containsValue(NOTHING_SET)) throw new IllegalArgumentException(FORM);
        return named;
    }

    private Quota with(String limit, String value) {
        return switch (limit) {
            case "connections" -> new Quota(AbuseKeys.COUNT.parse(value), requests, bytes);
            case "requests" -> new Quota(connections, AbuseKeys.COUNT.parse(value), bytes);
            case "bytes" -> new Quota(connections, requests, AbuseKeys.BYTES.parse(value));
            default -> throw new IllegalArgumentException(FORM);
        };
    }

    /// True if requests may have to wait.
    public boolean hasRate() {
        return requests > 0 || bytes > 0;
    }
}
