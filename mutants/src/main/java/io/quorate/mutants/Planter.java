package io.quorate.mutants;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.classfile.instruction.LineNumber;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Finds the possible mistakes in compiled classes, and writes classes that contain chosen ones.
final class Planter {
    private static final String PACKAGE = "io/quorate/core/";
    private static final ClassDesc SWITCH = ClassDesc.of("io.quorate.mutants.Switch");
    private static final MethodTypeDesc IS_ON = MethodTypeDesc.of(ConstantDescs.CD_boolean, ConstantDescs.CD_int);
    private static final MethodTypeDesc STEP = MethodTypeDesc.of(ConstantDescs.CD_void);

    /// Left out: text for people, and hash codes, of which any is right.
    private static final Set<String> METHODS_LEFT_OUT = Set.of("toString", "hashCode", "<clinit>", "values", "valueOf");

    private final List<Path> classes;
    private final List<Path> sources;
    private final Set<String> rooms;
    private final boolean isOfBranches;
    private final ClassFile format = ClassFile.of(ClassFile.ClassHierarchyResolverOption.of(
            ClassHierarchyResolver.ofResourceParsing(ClassLoader.getSystemClassLoader())));
    private final Map<Path, SourceText> texts = new HashMap<>();

    /// @param classes the folders with the classes of the core
    /// @param sources the folders with their sources
    /// @param rooms packages below `io.quorate.core` in which to plant mistakes, with their sub-packages
    /// @param isOfBranches true to plant each [Mistake.LostBranch], false for all other kinds
    Planter(List<Path> classes, List<Path> sources, Set<String> rooms, boolean isOfBranches) {
        this.classes = classes;
        this.sources = sources;
        this.rooms = rooms;
        this.isOfBranches = isOfBranches;
    }

    /// All possible mistakes, in an order that depends only on the classes.
    List<Mutant> find() throws IOException {
        List<Mutant> found = new ArrayList<>();
        Map<String, Integer> occurrences = new HashMap<>();
        for (Path file : classFiles()) {
            ClassModel type = format.parse(file);
            for (MethodModel method : type.methods()) {
                for (Site site : sites(type, method)) {
                    for (Mistake mistake : site.mistakes) {
                        Mutant first = site.mutant(mistake, 1);
                        found.add(site.mutant(mistake, occurrences.merge(first.key(), 1, Integer::sum)));
                    }
                }
            }
        }
        return found;
    }

    /// Writes all classes of `core` with the chosen mistakes, each behind the switch of its number.
    ///
    /// @param chosen numbers of the chosen mistakes, by their index in the result of [#find]
    void plant(Map<Integer, Integer> chosen, Path target) throws IOException {
        int[] next = {0};
        for (Path file : classFiles()) {
            ClassModel type = format.parse(file);
            byte[] planted = format.transformClass(type, planting(type, chosen, next));
            Path place = target.resolve(type.thisClass().asInternalName() + ".class");
            Files.createDirectories(place.getParent());
            Files.write(place, planted);
        }
    }

    private ClassTransform planting(ClassModel type, Map<Integer, Integer> chosen, int[] next) {
        return (builder, element) -> {
            if (!(element instanceof MethodModel method) || method.code().isEmpty()) {
                builder.with(element);
                return;
            }
            Map<Integer, List<Planted>> planted = new HashMap<>();
            for (Site site : sites(type, method)) {
                for (Mistake mistake : site.mistakes) {
                    Integer number = chosen.get(next[0]++);
                    if (number == null) continue;
                    planted.computeIfAbsent(site.index, _ -> new ArrayList<>()).add(new Planted(number, mistake));
                }
            }
            CodeModel code = method.code().get();
            builder.transformMethod(
                    method, MethodTransform.transformingCode(new Planting(planted, loopEnds(code.elementList()))));
        };
    }

    private List<Path> classFiles() throws IOException {
        var byName = new TreeMap<Path, Path>();
        for (Path root : classes) {
            try (Stream<Path> files = Files.walk(root.resolve(PACKAGE))) {
                files.filter(file -> file.toString().endsWith(".class") && !file.endsWith("package-info.class"))
                        .forEach(file -> byName.put(root.relativize(file), file));
            }
        }
        return List.copyOf(byName.values());
    }

    private List<Site> sites(ClassModel type, MethodModel method) {
        String name = type.thisClass().asInternalName();
        String folder = name.substring(PACKAGE.length(), Math.max(PACKAGE.length(), name.lastIndexOf('/')));
        String file = name.substring(name.lastIndexOf('/') + 1).replaceFirst("\\$.*", "");
        String room = folder.replace('/', '.');
        if (rooms.stream().noneMatch(chosen -> Mutant.isWithin(room, chosen))
                || method.code().isEmpty()
                || isLeftOut(type, method)) return List.of();

        SourceText text = text(sources.stream()
                .map(root -> root.resolve(PACKAGE + folder + "/" + file + ".java"))
                .filter(Files::exists)
                .findFirst()
                .orElseThrow());
        boolean isConstructor = method.methodName().equalsString("<init>");
        List<CodeElement> code = method.code().get().elementList();
        List<Site> sites = new ArrayList<>();
        int line = 0;
        for (int index = 0; index < code.size(); index++) {
            if (code.get(index) instanceof LineNumber number) line = number.line();
            if (line == 0 || text.isLeftOut(line)) continue;
            if (code.get(index) instanceof BranchInstruction && text.isPlainCase(line)) continue;
            List<Mistake> mistakes = isOfBranches
                    ? Mistakes.branchesAt(code, index)
                    : Mistakes.at(code, index, method.methodTypeSymbol(), isConstructor);
            if (!mistakes.isEmpty())
                sites.add(new Site(room, file, line, text.text(line), text.isGuard(line), index, mistakes));
        }
        return sites;
    }

    /// True for code that the compiler generates, such as the accessors and `equals` of records.
    private static boolean isLeftOut(ClassModel type, MethodModel method) {
        String name = method.methodName().stringValue();
        boolean isOfRecord = type.findAttribute(Attributes.record()).isPresent();
        return METHODS_LEFT_OUT.contains(name)
                || method.flags().has(AccessFlag.BRIDGE)
                || isOfRecord && name.equals("equals") && isGenerated(method)
                || type.findAttribute(Attributes.record())
                        .filter(_ -> method.methodTypeSymbol().parameterCount() == 0)
                        .filter(record -> record.components().stream()
                                .anyMatch(component -> component.name().equalsString(name)))
                        .isPresent();
    }

    private static boolean isGenerated(MethodModel method) {
        return method.code().stream()
                .flatMap(code -> code.elementStream())
                .anyMatch(InvokeDynamicInstruction.class::isInstance);
    }

    private SourceText text(Path file) {
        return texts.computeIfAbsent(file, _ -> {
            try {
                return SourceText.read(file);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    /// Indices of the jumps that lead back.
    private static Set<Integer> loopEnds(List<CodeElement> code) {
        Set<Integer> ends = new HashSet<>();
        Set<Label> passed = new HashSet<>();
        for (int index = 0; index < code.size(); index++) {
            if (code.get(index) instanceof LabelTarget target) passed.add(target.label());
            if (code.get(index) instanceof BranchInstruction branch && passed.contains(branch.target()))
                ends.add(index);
        }
        return ends;
    }

    private record Site(
            String room, String type, int line, String source, boolean isGuard, int index, List<Mistake> mistakes) {
        Mutant mutant(Mistake mistake, int occurrence) {
            return new Mutant(room, type, line, source, isGuard, mistake.name(), occurrence);
        }
    }

    private record Planted(int number, Mistake mistake) {}

    /// Copies a method. At a planted mistake, its switch chooses between the instruction and the wrong code.
    private static final class Planting implements CodeTransform {
        private final Map<Integer, List<Planted>> planted;
        private final Set<Integer> loopEnds;

        /// Index of the next element of the method.
        private int index;

        Planting(Map<Integer, List<Planted>> planted, Set<Integer> loopEnds) {
            this.planted = planted;
            this.loopEnds = loopEnds;
        }

        @Override
        public void accept(CodeBuilder builder, CodeElement element) {
            if (loopEnds.contains(index)) builder.invokestatic(SWITCH, "step", STEP);
            List<Planted> here = planted.getOrDefault(index++, List.of());
            if (here.isEmpty()) {
                builder.with(element);
                return;
            }
            Label end = builder.newLabel();
            for (Planted one : here) {
                if (!(one.mistake instanceof Mistake.Replacement wrong)) continue;
                Label right = builder.newLabel();
                isOn(builder, one).ifeq(right);
                wrong.instead().accept(builder);
                if (!wrong.returns()) builder.goto_(end);
                builder.labelBinding(right);
            }
            if (element instanceof BranchInstruction branch) branch(builder, branch, here, end);
            else builder.with(element);
            builder.labelBinding(end);
        }

        /// Evaluates a condition first, and then asks the switch of the branch that it has chosen.
        private static void branch(CodeBuilder builder, BranchInstruction branch, List<Planted> here, Label end) {
            Label jumps = builder.newLabel();
            builder.branch(branch.opcode(), jumps);
            for (Planted one : here) {
                if (one.mistake.equals(new Mistake.LostBranch(false)))
                    isOn(builder, one).ifne(branch.target());
            }
            builder.goto_(end).labelBinding(jumps);
            for (Planted one : here) {
                if (one.mistake.equals(new Mistake.LostBranch(true)))
                    isOn(builder, one).ifne(end);
            }
            builder.goto_(branch.target());
        }

        private static CodeBuilder isOn(CodeBuilder builder, Planted one) {
            return builder.loadConstant(one.number).invokestatic(SWITCH, "isOn", IS_ON);
        }
    }
}
