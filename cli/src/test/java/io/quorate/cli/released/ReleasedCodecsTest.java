package io.quorate.cli.released;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.command.Reply;
import io.quorate.core.control.metadata.Change;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.URLClassLoader;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// The last release must read the messages of the current one, and the other way round.
///
/// The classes of both programs have the same names, so they are called by reflection. The samples come from each
/// codec's own test.
class ReleasedCodecsTest {
    private static final String CORE = "io.quorate.core.";
    private static final String SOURCE = CORE + "wire.ByteSource";
    private static final String SINK = CORE + "wire.ByteSink";

    /// A codec, with the samples of its own test.
    private record Codec(String name, String tests, String samples, String message) {}

    private static final List<Codec> CODECS = List.of(
            new Codec(
                    "control.metadata.ChangeCodec",
                    "control.metadata.ChangeCodecTest",
                    "changes",
                    "control.metadata.Change"),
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

    @Test
    void messagesAndChangesAreReadByBoth() throws Exception {
        try (URLClassLoader old = Released.program()) {
            for (Codec codec : CODECS) {
                for (Object sample : samples(codec)) {
                    if (sample instanceof Change.RaisedByMajority) continue; // the last release is never sent it
                    byte[] here = encode(getClass().getClassLoader(), codec, sample);
                    Object read = decode(old, codec, here);
                    byte[] there = encode(old, codec, read);
                    Object back = decode(getClass().getClassLoader(), codec, there);
                    assertThat(back.getClass()).as("%s", sample).isEqualTo(sample.getClass());
                    // Newer fields follow at the end. The last release has shorter forms for a new cluster.
                    if (sample instanceof Change.Formed) assertThat(back).isEqualTo(sample);
                    else assertThat(here).as("%s", sample).startsWith(there);
                }
            }
        }
    }

    @Test
    void messagesBetweenReplicasAreReadByBoth() throws Exception {
        try (URLClassLoader old = Released.program()) {
            var codec = new Codec("log.MessageCodec", "log.MessageCodecTest", "framed", "");
            Method write = accessible(Class.forName(CORE + codec.tests())
                    .getDeclaredMethod("encode", Class.forName(CORE + "log.Framed")));
            for (Object sample : samples(codec)) {
                Object read = decode(old, codec, (byte[]) call(write, null, sample));
                assertThat(brief(read)).isEqualTo(brief(sample));
            }
        }
    }

    @Test
    void repliesAreReadByBoth() throws Exception {
        try (URLClassLoader old = Released.program()) {
            var codec = new Codec("command.ReplyCodec", "", "", "command.Reply");
            for (Reply reply : REPLIES) {
                byte[] here = encode(getClass().getClassLoader(), codec, reply);
                byte[] there = encode(old, codec, decode(old, codec, here));
                assertThat(there).as("%s", reply).isEqualTo(here);
            }
        }
    }

    @Test
    void forwardedRequestsAreReadByBoth() throws Exception {
        byte[] ofTheDefaultUser = {1, 2, 3, 4, 1, 1, 4, 'P', 'I', 'N', 'G'};
        byte[] ofAlice = {1, 2, 3, 4, 1, 1, 4, 'P', 'I', 'N', 'G', 5, 'a', 'l', 'i', 'c', 'e'};
        try (URLClassLoader old = Released.program()) {
            ClassLoader today = getClass().getClassLoader();
            assertThat(requestReadBy(old, requestReadBy(today, ofTheDefaultUser)))
                    .isEqualTo(ofTheDefaultUser);
            assertThat(requestReadBy(today, ofAlice)).isEqualTo(ofAlice);
            assertThat(requestReadBy(old, ofAlice)).isEqualTo(ofAlice);
        }
    }

    /// Reads a request between routers, and writes it again.
    private static byte[] requestReadBy(ClassLoader program, byte[] bytes) throws ReflectiveOperationException {
        Class<?> type = program.loadClass(CORE + "route.Ask");
        Object read = call(accessible(type.getDeclaredMethod("decode", byte[].class)), null, (Object) bytes);
        return (byte[]) call(accessible(type.getDeclaredMethod("encoded")), read);
    }

    /// A message's name and its first fields; newer fields follow after them.
    private static String brief(Object message) {
        String text = message.toString();
        return text.substring(0, Math.min(text.length(), 60)).replaceAll("\\[B@.*", "");
    }

    // ---- Reflection ----

    /// Loads a class by its present name: the last release has `control` undivided.
    private static Class<?> load(ClassLoader program, String name) throws ClassNotFoundException {
        boolean isDivided = program.getResource("io/quorate/core/control/metadata/Change.class") != null;
        return program.loadClass(isDivided ? name : name.replace(".control.metadata.", ".control."));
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
