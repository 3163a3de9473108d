package io.quorate.cli.released;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.command.Reply;
import io.quorate.core.identity.Versioned;
import io.quorate.core.log.MessageCodec;
import io.quorate.core.node.transport.ShardNumber;
import io.quorate.core.wire.ByteSink;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Older programs must read the messages of the current one, and the other way round.
///
/// The classes of both programs have the same names, so they are called by reflection. The samples come from each
/// codec's own test.
class ReleasedCodecsTest {
    private static final String CORE = "io.quorate.core.";
    private static final String SOURCE = CORE + "wire.ByteSource";
    private static final String SINK = CORE + "wire.ByteSink";
    /// Kind of the first passenger's messages, in every version.
    private static final int FIRST_PASSENGER = 130;

    /// A codec, with the samples of its own test.
    private record Codec(String name, String tests, String samples, String message) {}

    private static final List<Codec> CODECS = List.of(
            new Codec("control.ChangeCodec", "control.ChangeCodecTest", "changes", "control.Change"),
            new Codec(
                    "node.transport.ControlCodec",
                    "node.transport.ControlCodecTest",
                    "messages",
                    "node.transport.ControlMessage"),
            new Codec(
                    "membership.MembershipCodec",
                    "membership.MembershipCodecTest",
                    "messages",
                    "membership.MembershipMessage"));

    private static final List<Reply> REPLIES = List.of(
            Reply.OK,
            Reply.error("ERR no"),
            Reply.integer(-7),
            Reply.bulk("text"),
            Reply.NULL,
            Reply.NULL_ARRAY,
            Reply.array(List.of(Reply.integer(1), Reply.array(List.of()))),
            new Reply.Pairs(List.of(Reply.bulk("f"), Reply.bulk("v"))),
            new Reply.Members(List.of(Reply.bulk("m"))),
            new Reply.Couples(List.of(Reply.bulk("m"), new Reply.Real(1.5))),
            new Reply.Real(Double.NEGATIVE_INFINITY),
            new Reply.Bool(true),
            new Reply.Verbatim("txt", "text"));

    static List<Integer> levels() {
        return Released.levels();
    }

    @ParameterizedTest
    @MethodSource("levels")
    void messagesAndChangesAreReadByBoth(int level) throws Exception {
        try (URLClassLoader old = Released.program(level)) {
            for (Codec codec : CODECS) {
                for (Object sample : samples(codec)) {
                    if (!isSent(old, level, (Versioned) sample)) continue;
                    byte[] here = encode(getClass().getClassLoader(), codec, sample);
                    Object read = decode(old, codec, here);
                    byte[] there = encode(old, codec, read);
                    Object back = decode(getClass().getClassLoader(), codec, there);
                    assertThat(back.getClass()).as("%s", sample).isEqualTo(sample.getClass());
                    // Newer fields follow at the end.
                    assertThat(here).as("%s", sample).startsWith(there);
                }
            }
        }
    }

    @ParameterizedTest
    @MethodSource("levels")
    void messagesBetweenReplicasAreReadByBoth(int level) throws Exception {
        try (URLClassLoader old = Released.program(level)) {
            var codec = new Codec("log.MessageCodec", "log.MessageCodecTest", "framed", "");
            Method write = accessible(Class.forName(CORE + codec.tests())
                    .getDeclaredMethod("encode", Class.forName(CORE + "log.Framed")));
            for (Object sample : samples(codec)) {
                Versioned said =
                        sample instanceof MessageCodec.Addressed addressed ? addressed.message() : (Versioned) sample;
                if (!isSent(old, level, said)) continue;
                Object read = decode(old, codec, (byte[]) call(write, null, sample));
                assertThat(brief(read)).isEqualTo(brief(sample));
            }
        }
    }

    @ParameterizedTest
    @MethodSource("levels")
    void repliesAreReadByBoth(int level) throws Exception {
        try (URLClassLoader old = Released.program(level)) {
            var codec = new Codec(level == 0 ? "route.ReplyCodec" : "command.ReplyCodec", "", "", "command.Reply");
            var present = new Codec("command.ReplyCodec", "", "", "command.Reply");
            for (Reply reply : REPLIES) {
                byte[] here = encode(getClass().getClassLoader(), present, reply);
                byte[] there = encode(old, codec, decode(old, codec, here));
                assertThat(there).as("%s", reply).isEqualTo(here);
            }
        }
    }

    @ParameterizedTest
    @MethodSource("levels")
    void forwardedRequestsAreReadByBoth(int level) throws Exception {
        byte[] ofTheDefaultUser = {1, 2, 3, 4, 1, 1, 4, 'P', 'I', 'N', 'G'};
        byte[] ofAlice = {1, 2, 3, 4, 1, 1, 4, 'P', 'I', 'N', 'G', 5, 'a', 'l', 'i', 'c', 'e'};
        try (URLClassLoader old = Released.program(level)) {
            ClassLoader today = getClass().getClassLoader();
            assertThat(requestReadBy(old, requestReadBy(today, ofTheDefaultUser)))
                    .isEqualTo(ofTheDefaultUser);
            assertThat(requestReadBy(today, ofAlice)).isEqualTo(ofAlice);
            assertThat(requestReadBy(old, ofAlice)).isEqualTo(level == 0 ? ofTheDefaultUser : ofAlice);
        }
    }

    /// Reads a request between routers, and writes it again.
    private static byte[] requestReadBy(ClassLoader program, byte[] bytes) throws ReflectiveOperationException {
        Class<?> type = program.loadClass(CORE + "route.Ask");
        Object read = call(accessible(type.getDeclaredMethod("decode", byte[].class)), null, (Object) bytes);
        return (byte[]) call(accessible(type.getDeclaredMethod("encoded")), read);
    }

    /// Every frame begins with the number of its shard, and older programs have only one shard.
    @ParameterizedTest
    @ValueSource(ints = {0, 3})
    void olderProgramsSkipTheShardNumberOfAFrame(int level) throws Exception {
        var frame = new ByteSink(64);
        ShardNumber.FIRST.put(frame);
        frame.putBytes(new byte[] {(byte) FIRST_PASSENGER, 0, 0, 0, 1, 7});
        try (URLClassLoader old = Released.program(level)) {
            List<Object> received = new ArrayList<>();
            Class<?> passenger = old.loadClass(CORE + "node.Passenger");
            Object replicas = replicas(old);
            call(
                    replicas.getClass().getMethod("carry", passenger),
                    replicas,
                    answering(passenger, arguments -> received.add(arguments[1])));
            Class<?> node = old.loadClass(CORE + "identity.NodeId");
            call(
                    replicas.getClass().getMethod("receive", node, byte[].class),
                    replicas,
                    node.getConstructor(long.class).newInstance(2),
                    frame.toByteArray());
            assertThat(received)
                    .singleElement()
                    .satisfies(message -> assertThat(call(message.getClass().getMethod("getByte"), message))
                            .isEqualTo(7));
        }
    }

    /// The replicas of an older program's node, in surroundings that do nothing.
    private static Object replicas(ClassLoader program) throws ReflectiveOperationException {
        Class<?> type = program.loadClass(CORE + "node.Replicas");
        Class<?> node = program.loadClass(CORE + "identity.NodeId");
        Class<?> process = program.loadClass(CORE + "identity.ProcessId");
        Constructor<?> made = type.getConstructors()[0];
        Class<?>[] parts = made.getParameterTypes();
        Object one = node.getConstructor(long.class).newInstance(1);
        return made.newInstance(
                process.getConstructor(node, long.class).newInstance(one, 1),
                answering(parts[1], _ -> {}),
                parts[2].getField("NONE").get(null),
                parts[3].getField("ALL").get(null),
                answering(parts[4], _ -> {}),
                answering(parts[5], _ -> {}));
    }

    /// An object that passes the arguments of each call on, and returns null.
    private static Object answering(Class<?> type, Consumer<Object[]> calls) {
        return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (_, _, arguments) -> {
            calls.accept(arguments);
            return null;
        });
    }

    /// True if a message is sent to that program. A kind that is unknown there must name the level that it needs.
    private static boolean isSent(ClassLoader program, int level, Versioned said) {
        assertThat(isThere(program, said.getClass().getName()) || said.levelNeeded() > level)
                .as("%s says which level it needs", said)
                .isTrue();
        return said.levelNeeded() <= level;
    }

    private static boolean isThere(ClassLoader program, String name) {
        try {
            return load(program, name) != null;
        } catch (ClassNotFoundException _) {
            return false;
        }
    }

    /// A message's name and its first fields; newer fields follow after them.
    private static String brief(Object message) {
        String text = message.toString();
        return text.substring(0, Math.min(text.length(), 60)).replaceAll("\\[B@.*", "");
    }

    // ---- Reflection ----

    /// Loads a class by its present name: older programs have `node` undivided.
    private static Class<?> load(ClassLoader program, String name) throws ClassNotFoundException {
        boolean isDivided = program.getResource("io/quorate/core/node/transport/ControlCodec.class") != null;
        return program.loadClass(isDivided ? name : name.replace(".node.transport.", ".node."));
    }

    private static List<?> samples(Codec codec) throws ReflectiveOperationException {
        Object samples = call(accessible(Class.forName(CORE + codec.tests()).getDeclaredMethod(codec.samples())), null);
        return samples instanceof Stream<?> stream ? stream.toList() : List.copyOf((Collection<?>) samples);
    }

    private static byte[] encode(ClassLoader program, Codec codec, Object message) throws ReflectiveOperationException {
        Class<?> sinkType = program.loadClass(SINK);
        Object sink = sinkType.getConstructor(int.class).newInstance(64);
        Method encode = load(program, CORE + codec.name())
                .getDeclaredMethod("encode", load(program, CORE + codec.message()), sinkType);
        call(accessible(encode), null, message, sink);
        return (byte[]) call(sinkType.getMethod("toByteArray"), sink);
    }

    private static Object decode(ClassLoader program, Codec codec, byte[] bytes) throws ReflectiveOperationException {
        Class<?> sourceType = program.loadClass(SOURCE);
        Object source = sourceType.getConstructor(byte[].class).newInstance((Object) bytes);
        return call(
                accessible(load(program, CORE + codec.name()).getDeclaredMethod("decode", sourceType)), null, source);
    }

    private static Method accessible(Method method) {
        method.setAccessible(true);
        return method;
    }

    private static Object call(Method method, @Nullable Object on, Object... arguments)
            throws ReflectiveOperationException {
        try {
            return method.invoke(on, arguments);
        } catch (InvocationTargetException thrown) {
            throw new AssertionError(method + " of " + Arrays.toString(arguments), thrown.getCause());
        }
    }
}
