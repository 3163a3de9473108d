package io.quorate.mutants;

import io.quorate.mutants.Mistake.Replacement;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.Instruction;
import java.lang.classfile.Opcode;
import java.lang.classfile.PseudoInstruction;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.IncrementInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.classfile.instruction.OperatorInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The kinds of mistakes, for each instruction of a method.
final class Mistakes {
    /// Larger constants are settings, for which one more is just as right.
    private static final long CONSTANT_MAX = 16;

    private static final ClassDesc RULES = ClassDesc.of("io.quorate.core.rule.Rules");
    private static final ClassDesc MATH = ClassDesc.of("java.lang.Math");
    private static final ClassDesc LIST = ClassDesc.of("java.util.List");
    private static final ClassDesc OPTIONAL = ClassDesc.of("java.util.Optional");
    private static final ClassDesc OPTIONAL_LONG = ClassDesc.of("java.util.OptionalLong");
    private static final ClassDesc OPTIONAL_INT = ClassDesc.of("java.util.OptionalInt");

    private static final Set<String> EMPTY = Set.of("empty", "of");

    private static final Map<Opcode, Opcode> NEGATED = pairs(
            Opcode.IFEQ, Opcode.IFNE,
            Opcode.IFLT, Opcode.IFGE,
            Opcode.IFGT, Opcode.IFLE,
            Opcode.IFNULL, Opcode.IFNONNULL,
            Opcode.IF_ICMPEQ, Opcode.IF_ICMPNE,
            Opcode.IF_ICMPLT, Opcode.IF_ICMPGE,
            Opcode.IF_ICMPGT, Opcode.IF_ICMPLE,
            Opcode.IF_ACMPEQ, Opcode.IF_ACMPNE);

    private static final Map<Opcode, Opcode> SHIFTED = pairs(
            Opcode.IFLT, Opcode.IFLE,
            Opcode.IFGT, Opcode.IFGE,
            Opcode.IF_ICMPLT, Opcode.IF_ICMPLE,
            Opcode.IF_ICMPGT, Opcode.IF_ICMPGE);

    private static final Map<Opcode, Opcode> SWAPPED = pairs(
            Opcode.IADD, Opcode.ISUB,
            Opcode.LADD, Opcode.LSUB,
            Opcode.DADD, Opcode.DSUB,
            Opcode.IMUL, Opcode.IDIV,
            Opcode.LMUL, Opcode.LDIV,
            Opcode.DMUL, Opcode.DDIV,
            Opcode.IAND, Opcode.IOR,
            Opcode.LAND, Opcode.LOR,
            Opcode.ISHL, Opcode.ISHR,
            Opcode.LSHL, Opcode.LSHR);

    private Mistakes() {}

    /// The mistakes that can replace one instruction.
    ///
    /// @param code all elements of the method
    /// @param index index of the instruction among them
    /// @param type type of the method
    /// @param isConstructor whether the method is a constructor: its assignments initialize fields
    static List<Mistake> at(List<CodeElement> code, int index, MethodTypeDesc type, boolean isConstructor) {
        return switch (code.get(index)) {
            case BranchInstruction branch -> condition(branch);
            case InvokeInstruction call -> call(call, next(code, index));
            case FieldInstruction field
            when field.opcode() == Opcode.PUTFIELD && !isConstructor ->
                List.of(new Replacement("assignment to " + field.name().stringValue() + " left out", builder -> {
                    pop(builder, field.typeSymbol());
                    builder.pop();
                }));
            case ReturnInstruction _ when !isEmptyAlready(code, index) -> result(type.returnType());
            case ConstantInstruction constant -> constant(constant, next(code, index));
            case OperatorInstruction operator
            when SWAPPED.containsKey(operator.opcode()) -> {
                Opcode other = SWAPPED.get(operator.opcode());
                yield List.of(new Replacement(
                        name(operator.opcode()) + " becomes " + name(other),
                        builder -> builder.with(OperatorInstruction.of(other))));
            }
            case IncrementInstruction increment ->
                List.of(new Replacement(
                        "step reversed", builder -> builder.iinc(increment.slot(), -increment.constant())));
            default -> List.of();
        };
    }

    /// The two branches of a condition; none for other instructions, and for the simulator's own switches.
    static List<Mistake> branchesAt(List<CodeElement> code, int index) {
        if (!(code.get(index) instanceof BranchInstruction branch) || !NEGATED.containsKey(branch.opcode()))
            return List.of();
        if (code.get(index - 1) instanceof InvokeInstruction call
                && call.owner().asSymbol().equals(RULES)) return List.of();
        // For a record pattern the compiler tests the constant `true`.
        if (branch.opcode() == Opcode.IFEQ && code.get(index - 1) instanceof ConstantInstruction) return List.of();
        return List.of(new Mistake.LostBranch(false), new Mistake.LostBranch(true));
    }

    private static List<Mistake> condition(BranchInstruction branch) {
        List<Mistake> mistakes = new ArrayList<>();
        Opcode negated = NEGATED.get(branch.opcode());
        if (negated != null) {
            mistakes.add(new Replacement(
                    "condition negated", builder -> builder.with(BranchInstruction.of(negated, branch.target()))));
        }
        Opcode shifted = SHIFTED.get(branch.opcode());
        if (shifted != null) {
            mistakes.add(new Replacement(
                    "boundary shifted", builder -> builder.with(BranchInstruction.of(shifted, branch.target()))));
        }
        return mistakes;
    }

    /// Leaves out calls that are statements: those of `void` methods, and those whose result is dropped.
    private static List<Mistake> call(InvokeInstruction call, Optional<Instruction> next) {
        String name = call.name().stringValue();
        MethodTypeDesc type = call.typeSymbol();
        // The compiler adds null checks where a class or a switch needs them.
        if (name.equals("<init>") || name.equals("requireNonNull")) return List.of();
        if (call.owner().asSymbol().equals(MATH) && (name.equals("min") || name.equals("max"))) {
            String other = name.equals("min") ? "max" : "min";
            return List.of(
                    new Replacement(name + " becomes " + other, builder -> builder.invokestatic(MATH, other, type)));
        }
        boolean isVoid = type.returnType().equals(ConstantDescs.CD_void);
        boolean isDropped = next.map(Instruction::opcode)
                .filter(opcode -> opcode == Opcode.POP || opcode == Opcode.POP2)
                .isPresent();
        if (!isVoid && !isDropped) return List.of();
        return List.of(new Replacement("call of " + name + " left out", builder -> {
            for (int parameter = type.parameterCount() - 1; parameter >= 0; parameter--) {
                pop(builder, type.parameterType(parameter));
            }
            if (call.opcode() != Opcode.INVOKESTATIC) builder.pop();
            if (!isVoid) zero(builder, type.returnType());
        }));
    }

    /// True if the method returns `Optional.empty()` or `List.of()`.
    private static boolean isEmptyAlready(List<CodeElement> code, int end) {
        return code.get(end - 1) instanceof InvokeInstruction call
                && call.opcode() == Opcode.INVOKESTATIC
                && call.typeSymbol().parameterCount() == 0
                && EMPTY.contains(call.name().stringValue());
    }

    private static List<Mistake> result(ClassDesc type) {
        if (type.equals(ConstantDescs.CD_boolean)) {
            return List.of(new Replacement(
                    "result negated", builder -> builder.iconst_1().ixor().ireturn(), true));
        }
        if (type.equals(ConstantDescs.CD_int)) {
            return List.of(new Replacement(
                    "result one more", builder -> builder.iconst_1().iadd().ireturn(), true));
        }
        if (type.equals(ConstantDescs.CD_long)) {
            return List.of(new Replacement(
                    "result one more", builder -> builder.lconst_1().ladd().lreturn(), true));
        }
        if (type.equals(LIST)) return List.of(empty(type, "of", true));
        if (type.equals(OPTIONAL) || type.equals(OPTIONAL_LONG) || type.equals(OPTIONAL_INT)) {
            return List.of(empty(type, "empty", false));
        }
        return List.of();
    }

    private static Mistake empty(ClassDesc type, String factory, boolean isInterface) {
        return new Replacement(
                "result empty",
                builder -> builder.pop()
                        .invokestatic(type, factory, MethodTypeDesc.of(type), isInterface)
                        .areturn(),
                true);
    }

    /// Only for constants in a calculation or comparison: elsewhere the constant may be a `boolean`.
    private static List<Mistake> constant(ConstantInstruction constant, Optional<Instruction> next) {
        boolean isNumber = next.filter(after -> after instanceof OperatorInstruction
                        || after instanceof BranchInstruction branch
                                && branch.opcode().name().startsWith("IF_ICMP"))
                .isPresent();
        if (!isNumber) return List.of();
        return switch (constant.constantValue()) {
            case Integer value
            when Math.abs(value) <= CONSTANT_MAX ->
                List.of(new Replacement(value + " becomes " + (value + 1), builder -> builder.loadConstant(value + 1)));
            case Long value
            when Math.abs(value) <= CONSTANT_MAX ->
                List.of(new Replacement(value + " becomes " + (value + 1), builder -> builder.loadConstant(value + 1)));
            default -> List.of();
        };
    }

    /// The instruction that always follows; empty if a jump may lead there.
    private static Optional<Instruction> next(List<CodeElement> code, int index) {
        for (int next = index + 1; next < code.size(); next++) {
            CodeElement element = code.get(next);
            if (element instanceof Instruction instruction) return Optional.of(instruction);
            if (element instanceof LabelTarget || !(element instanceof PseudoInstruction)) return Optional.empty();
        }
        return Optional.empty();
    }

    private static void pop(CodeBuilder builder, ClassDesc type) {
        if (TypeKind.from(type).slotSize() == 2) {
            builder.pop2();
        } else {
            builder.pop();
        }
    }

    private static void zero(CodeBuilder builder, ClassDesc type) {
        switch (TypeKind.from(type).asLoadable()) {
            case INT -> builder.iconst_0();
            case LONG -> builder.lconst_0();
            case FLOAT -> builder.fconst_0();
            case DOUBLE -> builder.dconst_0();
            default -> builder.aconst_null();
        }
    }

    private static String name(Opcode opcode) {
        return switch (opcode) {
            case IADD, LADD, DADD -> "+";
            case ISUB, LSUB, DSUB -> "-";
            case IMUL, LMUL, DMUL -> "*";
            case IDIV, LDIV, DDIV -> "/";
            case IAND, LAND -> "&";
            case IOR, LOR -> "|";
            case ISHL, LSHL -> "<<";
            default -> ">>";
        };
    }

    private static Map<Opcode, Opcode> pairs(Opcode... opcodes) {
        Map<Opcode, Opcode> pairs = new EnumMap<>(Opcode.class);
        for (int index = 0; index < opcodes.length; index += 2) {
            pairs.put(opcodes[index], opcodes[index + 1]);
            pairs.put(opcodes[index + 1], opcodes[index]);
        }
        return pairs;
    }
}
