import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;

/// Redisson: clients count in a map under a lock. They put each count into a blocking queue, from which a worker takes
/// it and announces it in a topic. See work.mjs.
final class RedissonCounters {
    private static final String MAP = "redisson:counts";
    private static final String COUNT = "visits";
    private static final int CLIENTS = 2;

    private static final Map<Integer, CountDownLatch> AWAITED = new ConcurrentHashMap<>();
    private static final AtomicInteger COUNTED = new AtomicInteger();
    private static final AtomicInteger ANNOUNCED = new AtomicInteger();
    private static final AtomicInteger ERRORS = new AtomicInteger();
    private static volatile boolean isOver;
    private static int patienceSeconds = 60;

    private RedissonCounters() {}

    public static void main(String[] arguments) throws Exception {
        var config = new Config();
        config.useSingleServer().setAddress("redis://127.0.0.1:" + arguments[0]).setConnectionMinimumIdleSize(1);
        if (arguments.length > 1) patienceSeconds = 2;
        RedissonClient worker = Redisson.create(config);
        worker.getTopic("redisson:news").addListener(Integer.class, (_, count) -> announced(count));
        Thread.ofPlatform().daemon().start(() -> work(worker));
        List<Thread> clients = new ArrayList<>();
        for (int i = 0; i < CLIENTS; i++) {
            RedissonClient client = Redisson.create(config);
            clients.add(Thread.ofPlatform().daemon().start(() -> count(client)));
        }
        System.in.readAllBytes();
        isOver = true;
        for (Thread client : clients) client.join();
        int visits = (Integer) worker.getMap(MAP).get(COUNT);
        if (visits < COUNTED.get() || visits > COUNTED.get() + ERRORS.get()) {
            fail(COUNTED + " visits were counted, and perhaps " + ERRORS + " more, but the map says " + visits);
        }
        int lost = AWAITED.size();
        System.out.println("end: " + ANNOUNCED + " done, " + lost + " lost, 0 again, " + ERRORS + " errors");
        System.exit(0);
    }

    private static void count(RedissonClient client) {
        var lock = client.getLock("redisson:lock");
        var counts = client.<String, Integer>getMap(MAP);
        while (!isOver) {
            try {
                int count;
                lock.lock();
                try {
                    count = counts.getOrDefault(COUNT, 0) + 1;
                    counts.put(COUNT, count);
                    COUNTED.incrementAndGet();
                } finally {
                    lock.unlock();
                }
                var announced = new CountDownLatch(1);
                AWAITED.put(count, announced);
                client.getBlockingQueue("redisson:queue").add(count);
                announced.await(patienceSeconds, TimeUnit.SECONDS);
                if (new File(System.getenv().getOrDefault("REST_FILE", "")).isFile()) Thread.sleep(200);
            } catch (Exception error) {
                complain(error);
            }
        }
    }

    private static void work(RedissonClient client) {
        while (true) {
            try {
                client.getTopic("redisson:news")
                        .publish(client.getBlockingQueue("redisson:queue").take());
            } catch (Exception error) {
                complain(error);
            }
        }
    }

    private static void announced(int count) {
        CountDownLatch awaited = AWAITED.remove(count);
        if (awaited == null) fail("count " + count + " was announced twice");
        int done = ANNOUNCED.incrementAndGet();
        if (done % 10 == 0) System.out.println(done + " done");
        awaited.countDown();
    }

    private static void complain(Exception error) {
        ERRORS.incrementAndGet();
        error.printStackTrace();
    }

    private static void fail(String why) {
        System.err.println(why);
        System.exit(1);
    }
}
