package io.quorate.cli;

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

/// Checks the dependencies of `cli`.
@Tag("slow")
class RoomsTest {
    private static final JavaClasses CLI = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .withImportOption(location -> !location.contains("-tests.jar"))
            .importPackages("io.quorate.cli");

    @TestFactory
    Stream<DynamicTest> packagesUseWhatTheirSignsName() {
        return Walls.of("cli");
    }

    @Test
    void cliUsesWhatItsDoorSignSays() {
        classes()
                .should()
                .onlyDependOnClassesThat(or(resideOutsideOfPackage("io.quorate.."), resideInAnyPackage("io.quorate..")))
                .check(CLI);
    }

    @Test
    void heavyLibrariesStayBehindTheirModules() {
        noClasses()
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("org.rocksdb..", "io.netty..", "org.openjdk.jmh..")
                .check(CLI);
    }
}
