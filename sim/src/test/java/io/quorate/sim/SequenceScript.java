package io.quorate.sim;

import io.quorate.core.command.CommandRunner;
import io.quorate.core.command.ComparableReply;
import io.quorate.core.command.RandomSequence;
import io.quorate.core.command.RedisVersion;
import io.quorate.core.command.Reply;
import io.quorate.sim.workload.Exchange;
import io.quorate.sim.workload.Script;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/// Random commands over a few keys of all types. Their replies must be those that the same commands get on rows in
/// memory, without any fault.
///
/// A request of unknown outcome may or may not have been executed. From then on there are two possible courses,
/// and each reply rules out the courses that do not lead to it.
final class SequenceScript implements Script {
    private static final int LENGTH = 50;
    private static final long VALUE_BYTES_MAX = 1 << 20;
    /// Most courses that are followed; there are more if no request tells them apart.
    private static final int COURSES_MAX = 256;

    private static final List<String> NOT_DONE =
            List.of("TRYAGAIN", "MISCONF", "LOADING", "CLUSTERDOWN", "BUSY ", "ERR cannot read the data");

    /// Commands that may be all that were executed, and the rows that they left.
    private static final class Course {
        private final List<byte[][]> done = new ArrayList<>();
        private final CommandRunner runner = new CommandRunner(CommandRunner.Where.STORE, VALUE_BYTES_MAX);

        Course(List<byte[][]> done) {
            done.forEach(this::run);
        }

        String run(byte[][] command) {
            done.add(command);
            return ComparableReply.of(command, runner.run(command));
        }
    }

    private final RandomSequence sequence;
    private final Deque<byte[][]> commands = new ArrayDeque<>();
    private List<Course> courses = List.of(new Course(List.of()));
    private int answeredCount;
    private int unknownCount;
    private Optional<String> violation = Optional.empty();
    /// True if acknowledged writes were lost by right, so that no reply can be checked any more.
    private boolean isOver;

    SequenceScript(long seed) {
        sequence = new RandomSequence(seed, RedisVersion.V7_4);
    }

    @Override
    public Exchange next() {
        while (commands.isEmpty()) {
            commands.addAll(sequence.next(LENGTH));
            commands.removeIf(SequenceScript::isAboutAllKeys);
        }
        byte[][] command = commands.remove();
        return new Exchange(command, reply -> answered(command, reply), () -> mayBeDone(command), () -> isOver = true);
    }

    private static boolean isAboutAllKeys(byte[][] command) {
        return new String(command[0], StandardCharsets.ISO_8859_1).equalsIgnoreCase("dbsize");
    }

    private void answered(byte[][] command, Reply reply) {
        if (reply instanceof Reply.Error(String text)) {
            if (NOT_DONE.stream().anyMatch(text::startsWith)) return;
            if (text.startsWith("UNCERTAIN")) {
                mayBeDone(command);
                return;
            }
        }
        if (isOver) return;
        answeredCount++;
        String answer = ComparableReply.of(command, reply);
        List<Course> possible = new ArrayList<>();
        String expected = "";
        for (Course course : courses) {
            expected = course.run(command);
            if (expected.equals(answer)) possible.add(course);
        }
        if (possible.isEmpty()) {
            violation = Optional.of("answered " + answer + " in place of " + expected + " at the end of\n"
                    + ComparableReply.lines(courses.getLast().done));
            isOver = true;
        }
        courses = possible;
    }

    private void mayBeDone(byte[][] command) {
        if (isOver) return;
        unknownCount++;
        List<Course> both = new ArrayList<>(courses);
        for (Course course : courses) {
            var other = new Course(course.done);
            other.run(command);
            both.add(other);
        }
        courses = both;
        if (courses.size() > COURSES_MAX) isOver = true;
    }

    /// The first reply that no course leads to.
    Optional<String> violation() {
        return violation;
    }

    int answeredCount() {
        return answeredCount;
    }

    int unknownCount() {
        return unknownCount;
    }
}
