package io.quorate.bench.applications;

import io.quorate.bench.peer.ServerCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// The programs that run the rows.
///
/// @param folder the folder with the scripts
record Programs(Path folder) {
    // Debian's packages are for Debian's interpreters, which need not be the first on the path.
    private static final String RUBY = "/usr/bin/ruby";
    private static final String PYTHON = "/usr/bin/python3";

    static List<String> command(ApplicationRow row) {
        return switch (row) {
            case SIDEKIQ -> List.of(RUBY, "sidekiq_jobs.rb");
            case CELERY -> List.of(PYTHON, "celery_jobs.py");
            default -> List.of("node", "loads.js");
        };
    }

    /// Installs a row's packages for Node.js, and looks for its other programs.
    ///
    /// @return what the user has to do first; empty if the row can run
    Optional<String> prepare(ApplicationRow row) throws IOException, InterruptedException {
        if (!Files.isDirectory(folder)) return Optional.of("run this command in a checkout of Quorate");
        if (row == ApplicationRow.SIDEKIQ)
            return unless(
                    succeeds(RUBY, "-e", "gem 'sidekiq', '~> 6'"), "install Sidekiq 6 (apt-get install ruby-sidekiq)");
        if (row == ApplicationRow.CELERY)
            return unless(
                    succeeds(PYTHON, "-c", "import celery, redis"), "apt-get install python3-celery python3-redis");
        if (row == ApplicationRow.PIPE && !succeeds("redis-cli", "--version"))
            return Optional.of("apt-get install redis-tools");
        if (!succeeds("node", "--version")) return Optional.of("install Node.js 26");
        return unless(installPackages(), "run npm ci in " + folder + " to see why it fails");
    }

    private boolean installPackages() throws IOException, InterruptedException {
        Path wanted = folder.resolve("package-lock.json");
        Path installed = folder.resolve("node_modules/installed-lock.json");
        if (Files.exists(installed) && Files.mismatch(wanted, installed) < 0) return true;
        if (!succeeds("npm", "ci", "--no-audit", "--no-fund", "--ignore-scripts")) return false;
        Files.write(installed, Files.readAllBytes(wanted));
        return true;
    }

    boolean succeeds(String... command) throws InterruptedException {
        return ServerCommand.succeeds(new ProcessBuilder(command).directory(folder.toFile()));
    }

    private static Optional<String> unless(boolean isPresent, String remedy) {
        return isPresent ? Optional.empty() : Optional.of(remedy);
    }
}
