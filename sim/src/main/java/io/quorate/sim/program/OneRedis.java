package io.quorate.sim.program;

import io.quorate.verify.model.Model;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;

/// A single Redis as a sequential specification. All keys of a program are one object.
final class OneRedis implements Model<Database, OneRedis.Operation, OneRedis.Result> {
    /// A request that was sent.
    ///
    /// @param number differs from that of all other operations
    /// @param predecessors the numbers of the operations that must take effect first
    /// @param watch for a transaction, the number of the `WATCH` that guards it
    /// @param isRead true if it changes no state
    record Operation(int number, Request request, BitSet predecessors, OptionalInt watch, boolean isRead) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Operation its && number == its.number;
        }

        @Override
        public int hashCode() {
            return number;
        }

        @Override
        public String toString() {
            return "#" + number;
        }
    }

    /// The evidence that a request took effect.
    ///
    /// @param answer empty if only a message tells of the request
    /// @param messages those of its messages that the subscriber received
    record Result(Optional<Answer> answer, List<String> messages) {}

    @Override
    public Database initial() {
        return Database.EMPTY;
    }

    @Override
    public Database after(Database state, Operation operation) {
        var step = new Step(state);
        var _ = run(step, operation);
        return step.after();
    }

    @Override
    public boolean allows(Database state, Operation operation, Result result) {
        var step = new Step(state);
        Predicate<Answer> isRight = run(step, operation);
        return result.answer().stream().allMatch(isRight) && step.messages().containsAll(result.messages());
    }

    private static Predicate<Answer> run(Step step, Operation operation) {
        if (operation.request() instanceof Request.Command(List<String> words)
                && words.getFirst().equals("WATCH")) {
            step.watch(operation.number(), words.subList(1, words.size()));
            return answer -> answer.text().equals("+OK");
        }
        if (operation.watch().isPresent() && !step.unwatch(operation.watch().getAsInt()))
            return answer -> answer.text().equals(Answer.NIL);
        return step.run(operation.request());
    }

    @Override
    public boolean isObservation(Database state, Operation operation, Result result) {
        return operation.isRead();
    }

    @Override
    public boolean follows(Operation later, Operation earlier) {
        return later.predecessors().get(earlier.number());
    }

    @Override
    public String print(Database state) {
        return state.keys().size() + " keys";
    }
}
