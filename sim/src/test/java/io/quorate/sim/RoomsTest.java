package io.quorate.sim;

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

/// Checks the dependencies of `sim`.
@Tag("slow")
class RoomsTest {
    private static final JavaClasses SIM = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages("io.quorate.sim");

    @TestFactory
    Stream<DynamicTest> packagesUseWhatTheirSignsName() {
        return Walls.of("sim");
    }

    @Test
    void simUsesOnlyCoreVerifyAndTheJdk() {
        classes()
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(
                        "io.quorate.sim..", "io.quorate.core..", "io.quorate.verify..", "java..", "org.jspecify..")
                .check(SIM);
    }

    @Test
    void theSimulatedWorldHasNoThreadFileOrSocket() {
        noClasses()
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("java.util.concurrent..", "java.nio.file..", "java.nio.channels..", "java.net..")
                .orShould()
                .dependOnClassesThat()
                .areAssignableTo(Thread.class)
                .check(SIM);
    }

    /// A class without a hash code of its own has its identity for one, which differs from run to run.
    @Test
    void nobodyAsksForAHashCodeThatMayBeAnIdentity() {
        noClasses().should().callMethod(Object.class, "hashCode").check(SIM);
    }
}
