package io.quorate.mutants;

import java.lang.classfile.CodeBuilder;
import java.util.function.Consumer;

/// A mistake that can replace one instruction.
sealed interface Mistake {
    /// Kind of the mistake, such as `condition negated`.
    String name();

    /// Other code in place of the instruction.
    ///
    /// @param instead writes the wrong code, which has the same effect on the stack as the instruction
    /// @param returns whether the wrong code ends the method
    record Replacement(String name, Consumer<CodeBuilder> instead, boolean returns) implements Mistake {
        Replacement(String name, Consumer<CodeBuilder> instead) {
            this(name, instead, false);
        }
    }

    /// A branch of a condition that is never taken. It counts as reached only where the right code takes it.
    ///
    /// @param isJump true for the branch that jumps; in a plain `if`, the jump skips the body
    record LostBranch(boolean isJump) implements Mistake {
        @Override
        public String name() {
            return isJump ? "never jumps" : "always jumps";
        }
    }
}
