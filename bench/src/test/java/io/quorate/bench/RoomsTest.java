package io.quorate.bench;

import static com.tngtech.archunit.base.DescribedPredicate.or;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.quorate.core.Walls;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/// The permitted dependencies between the packages of `bench`.
@Tag("slow")
class RoomsTest {
    private static final JavaClasses BENCH = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages("io.quorate.bench");

    @TestFactory
    Stream<DynamicTest> packagesUseWhatTheirSignsName() {
        return Walls.of("bench");
    }

    @Test
    void benchUsesOnlyCoreStorageAndServer() {
        classes()
                .should()
                .onlyDependOnClassesThat(or(
                        resideOutsideOfPackage("io.quorate.."),
                        resideInAnyPackage(
                                "io.quorate.bench..",
                                "io.quorate.core..",
                                "io.quorate.storage..",
                                "io.quorate.server..")))
                .check(BENCH);
    }

    @Test
    void theCommandLineStaysInCli() {
        noClasses()
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("picocli..")
                .check(BENCH);
    }
}
