import java.io.File;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.RedisTemplate;
import org.springframework.data.redis.listener.ChannelTopic;
import org.springframework.data.redis.listener.PatternTopic;
import org.springframework.data.redis.listener.RedisMessageListenerContainer;
import org.springframework.data.redis.serializer.StringRedisSerializer;
import org.springframework.session.FindByIndexNameSessionRepository;
import org.springframework.session.data.redis.RedisIndexedSessionRepository;
import org.springframework.session.data.redis.config.ConfigureNotifyKeyspaceEventsAction;
import org.springframework.session.events.SessionDeletedEvent;

/// Spring Session with an index: users log in, are found by their name, and log out, of which the application hears by
/// a keyspace event. See work.mjs.
final class SpringSessions {
    private static final Map<String, CountDownLatch> AWAITED = new ConcurrentHashMap<>();
    private static int patienceSeconds = 60;
    private static volatile boolean isOver;
    private static int done;
    private static int lost;
    private static int errors;

    private SpringSessions() {}

    public static void main(String[] arguments) throws Exception {
        int port = Integer.parseInt(arguments[0]);
        if (arguments.length > 1) patienceSeconds = 2;
        var connections = new LettuceConnectionFactory(new RedisStandaloneConfiguration("127.0.0.1", port));
        connections.afterPropertiesSet();
        connections.start();
        try (var connection = connections.getConnection()) {
            new ConfigureNotifyKeyspaceEventsAction().configure(connection);
        }
        var template = new RedisTemplate<String, Object>();
        template.setConnectionFactory(connections);
        template.setKeySerializer(new StringRedisSerializer());
        template.setHashKeySerializer(new StringRedisSerializer());
        template.afterPropertiesSet();
        var sessions = new RedisIndexedSessionRepository(template);
        sessions.setApplicationEventPublisher(event -> {
            if (event instanceof SessionDeletedEvent deleted) loggedOut(deleted.getSessionId());
        });
        var listeners = new RedisMessageListenerContainer();
        listeners.setConnectionFactory(connections);
        listeners.addMessageListener(
                sessions,
                List.of(
                        new ChannelTopic(sessions.getSessionDeletedChannel()),
                        new ChannelTopic(sessions.getSessionExpiredChannel()),
                        new PatternTopic(sessions.getSessionCreatedChannelPrefix() + "*")));
        listeners.afterPropertiesSet();
        listeners.start();
        Thread.ofPlatform().daemon().start(SpringSessions::awaitEnd);
        for (int user = 0; !isOver; user++) {
            try {
                visit(sessions, "user-" + user);
                if (new File(System.getenv().getOrDefault("REST_FILE", "")).isFile()) Thread.sleep(50);
            } catch (Exception error) {
                errors++;
                error.printStackTrace();
            }
        }
        System.out.println("end: " + done + " done, " + lost + " lost, 0 again, " + errors + " errors");
        System.exit(0);
    }

    private static void awaitEnd() {
        try {
            System.in.readAllBytes();
        } catch (java.io.IOException closed) {
            // This is the end, too.
        }
        isOver = true;
    }

    private static void visit(RedisIndexedSessionRepository sessions, String user) throws InterruptedException {
        var session = sessions.createSession();
        session.setAttribute(FindByIndexNameSessionRepository.PRINCIPAL_NAME_INDEX_NAME, user);
        sessions.save(session);
        var found = sessions.findByPrincipalName(user).keySet();
        if (!found.contains(session.getId())) fail(user + " has the sessions " + found);
        var loggedOut = new CountDownLatch(1);
        AWAITED.put(session.getId(), loggedOut);
        sessions.deleteById(session.getId());
        if (sessions.findById(session.getId()) != null) fail(user + " is still there");
        if (!loggedOut.await(patienceSeconds, TimeUnit.SECONDS)) lost++;
        else if (++done % 10 == 0) System.out.println(done + " done");
    }

    private static void loggedOut(String session) {
        CountDownLatch awaited = AWAITED.remove(session);
        if (awaited != null) awaited.countDown();
    }

    private static void fail(String why) {
        System.err.println(why);
        System.exit(1);
    }
}
