package io.quorate.server.config;

import io.quorate.server.config.Kind.Bytes;
import io.quorate.server.config.Kind.Checked;
import io.quorate.server.config.Kind.Count;
import io.quorate.server.config.Kind.Flag;
import io.quorate.server.config.Kind.Text;
import io.quorate.server.config.Kind.Time;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/// The keys that defend a node against its clients: limits, the audit log, and access to the admin port.
public final class AbuseKeys {
    static final KeyGroup KEYS = new KeyGroup();

    static final Count COUNT = new Count(0, 1_000_000_000);
    static final Bytes BYTES = new Bytes(0, 1L << 40);

    public static final Key<Long> ADDRESS_CONNECTIONS = KEYS.live("limits.address-connections", COUNT, 0L, """
        Most connections of clients from one address: see [limits](security.md#limits-on-clients). 0: no limit.\
        """);
    public static final Key<Long> ADDRESS_REQUESTS = KEYS.live("limits.address-requests", COUNT, 0L, """
        Most requests a second from one address. Further requests wait. 0: no limit.\
        """);
    public static final Key<Long> ADDRESS_BYTES = KEYS.live("limits.address-bytes", BYTES, 0L, """
        Most bytes a second of the requests and replies of one address. Further requests wait. 0: no limit.\
        """);
    public static final Key<Long> USER_CONNECTIONS =
            KEYS.live("limits.user-connections", COUNT, 0L, "Most connections of one user to this node. 0: no limit.");
    public static final Key<Long> USER_REQUESTS =
            KEYS.live("limits.user-requests", COUNT, 0L, "As `limits.address-requests`, for one user.");
    public static final Key<Long> USER_BYTES =
            KEYS.live("limits.user-bytes", BYTES, 0L, "As `limits.address-bytes`, for one user.");
    public static final Key<String> USERS =
            KEYS.live("limits.users", new Checked("users, each with its limits", Quota::ofUsers), "", """
                Other limits for single users, such as `batch requests=500 bytes=10mb admin connections=0`.\
                """);
    public static final Key<Long> KEY_BYTES_MAX =
            KEYS.live("limits.key-bytes", new Bytes(1L << 10, 512L << 20), 64L << 10, """
        Longest key that a request may name. A node copies keys into its indexes, events and messages, so much longer \
        keys need much more memory. Raise it to reach longer keys that are stored already.\
        """);
    public static final Key<Duration> OVERLOAD_WAIT = KEYS.live(
            "limits.overload-wait",
            new Time(Time.Unit.MS, Duration.ZERO, Duration.ofMinutes(1)),
            Duration.ofMillis(500),
            """
            Wait after which a cluster's node refuses requests in an [overload](security.md#overload). \
            0: they wait on, as they always do on a single node.\
            """);
    public static final Key<Duration> LOGIN_DELAY = KEYS.live(
            "limits.login-delay",
            new Time(Time.Unit.MS, Duration.ZERO, Duration.ofSeconds(30)),
            Duration.ofSeconds(2),
            """
            Longest wait of a login after [failed logins](security.md#failed-logins) from its address. \
            0: no wait.\
            """);
    public static final Key<Duration> LOGIN_TIMEOUT = KEYS.live(
            "limits.login-timeout",
            new Time(Time.Unit.S, Duration.ZERO, Duration.ofDays(1)),
            Duration.ofSeconds(60),
            "Time in which a client must log in, or it is disconnected. 0: no limit.");

    public static final Key<String> AUDIT_LOG = KEYS.fixed("audit-log", new Text("a file"), "", """
        File of the [audit log](security.md#the-audit-log): logins, refusals and administrative \
        commands. Empty: none.\
        """);
    public static final Key<Long> AUDIT_LOG_BYTES =
            KEYS.fixed("audit-log-bytes", new Bytes(64 << 10, 1L << 40), 64L << 20, """
        Size at which the audit log is renamed to `<file>.1`, and a new file begins.\
        """);
    public static final Key<Long> AUDIT_LOG_FILES =
            KEYS.fixed("audit-log-files", new Count(1, 1_000), 4L, "Number of renamed audit logs that are kept.");

    public static final Key<Boolean> ADMIN_TRUSTS_LOOPBACK = KEYS.live("admin-trusts-loopback", new Flag(), true, """
        Whether the [admin port](security.md#the-admin-port) serves loopback without a login: the health \
        checks always, the other paths while `default` needs no password. Other addresses log in.\
        """);
    public static final Key<String> DEV_TOKEN_FILE = KEYS.fixed("dev-token-file", new Kind.Text("a file"), "", """
        File with the password by which the `quorate dev` that runs this node, and sets this key, gets `/cluster`, \
        `/metrics` and `/faults` from loopback. Empty: there is none.\
        """);
    public static final Key<String> ADMIN_OPEN_PATHS =
            KEYS.live("admin-open-paths", new Checked("`/healthz`, `/readyz`, or both", AbuseKeys::openPaths), "", """
                Paths of the admin port that everybody may ask for without a login, separated by spaces.\
                """);

    public static final Key<String> ADMIN_HOSTS =
            KEYS.live("admin-hosts", new Checked("names, separated by commas", AbuseKeys::hosts), "", """
            Further host names under which browsers may open the [console](../operate/console.md#access), such as \
            `db.example.com` or `*.db.example.com`.\
            """);

    private AbuseKeys() {}

    /// True if a key with this name exists, and its value is no secret.
    public static boolean isPlain(String name) {
        return Keys.all().stream().anyMatch(key -> key.name().equals(name) && !key.isSecret());
    }

    /// The names in a value of `admin-hosts`, in lower case.
    public static List<String> hosts(String text) {
        List<String> names = Arrays.stream(text.toLowerCase(Locale.ROOT).split("[\\s,]+", -1))
                .filter(word -> !word.isEmpty())
                .toList();
        if (names.stream().allMatch(name -> name.matches("(\\*\\.)?[a-z0-9_][a-z0-9_.-]*"))) return names;
        throw new IllegalArgumentException("must be host names without a port, each perhaps behind '*.'");
    }

    /// The paths in a value of `admin-open-paths`.
    public static List<String> openPaths(String text) {
        List<String> paths = Arrays.stream(text.split("[\\s,]+", -1))
                .filter(word -> !word.isEmpty())
                .toList();
        if (List.of("/healthz", "/readyz").containsAll(paths)) return paths;
        throw new IllegalArgumentException("must be /healthz, /readyz, or both with a space between");
    }
}
