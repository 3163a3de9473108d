package io.quorate.cli.dev;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import io.quorate.core.table.Division;
import io.quorate.core.table.TableOptions;
import io.quorate.storage.PrivateFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/// The number of nodes and their ports, kept in the cluster's folder so that the same cluster can be started again.
///
/// @param division that of the table `default`; empty if it begins whole
record Plan(Path folder, List<Place> places, Optional<Division> division, Spacing spacing) {
    private static final String FILE = "dev.conf";
    private static final String PARTITION = "partition";
    private static final String UNSET = "unset";
    private static final String REGIONS = "regions";
    private static final String DISTANCE = "distance-millis";

    /// Reads the plan from a folder, or makes a new one.
    ///
    /// @param nodes number of nodes, if the user sets it
    /// @param base first port, if the user sets it
    /// @param division that of the table `default`, if the user sets it
    /// @param wanted the regions and their distance, if the user sets them
    /// @throws DevException if the user's settings differ from the plan in the folder, the folder holds something
    ///     else, or ports are in use
    static Plan of(Path folder, OptionalInt nodes, OptionalInt base, Optional<Division> division, Spacing wanted)
            throws IOException {
        Files.createDirectories(folder);
        boolean isKnown = Files.exists(folder.resolve(FILE));
        Plan plan = isKnown
                ? read(folder).with(nodes, base, division, wanted)
                : new Plan(folder, chosen(folder, nodes.orElse(wanted.usualNodeCount()), base), division, wanted);
        var taken = Place.taken(plan.places);
        if (taken.isPresent()) {
            throw new DevException("port " + taken.get() + " is taken"
                    + (isKnown ? ", and the cluster in " + folder + " needs it" : ": set other ports with --port"));
        }
        plan.write();
        return plan;
    }

    private void write() throws IOException {
        PrivateFolder.close(folder);
        Files.writeString(
                folder.resolve(FILE),
                "nodes = " + places.size() + "\nport = " + places.getFirst().port() + "\n" + PARTITION + " = "
                        + division.map(TableOptions::word).orElse(UNSET) + "\n"
                        + (spacing.regions().isEmpty()
                                ? ""
                                : REGIONS + " = \"" + String.join(",", spacing.regions()) + "\"\n" + DISTANCE + " = "
                                        + spacing.distanceMillis() + "\n"));
    }

    private static Plan read(Path folder) throws DevException {
        Path file = folder.resolve(FILE);
        try {
            Config config = ConfigFactory.parseFile(file.toFile());
            String word = config.hasPath(PARTITION) ? config.getString(PARTITION) : TableOptions.word(Division.HASH);
            return new Plan(
                    folder,
                    Place.from(config.getInt("port"), config.getInt("nodes")),
                    word.equals(UNSET) ? Optional.empty() : Optional.of(TableOptions.division(word)),
                    config.hasPath(REGIONS)
                            ? new Spacing(List.of(config.getString(REGIONS).split(",", -1)), config.getInt(DISTANCE))
                            : Spacing.NONE);
        } catch (ConfigException | IllegalArgumentException damaged) {
            throw new DevException(file + " cannot be read: " + damaged.getMessage());
        }
    }

    /// This plan with the user's settings. Only the distance between the regions may change.
    private Plan with(OptionalInt nodes, OptionalInt base, Optional<Division> asked, Spacing wanted)
            throws DevException {
        List<String> regions = spacing.regions();
        if (!wanted.regions().isEmpty() && !wanted.regions().equals(regions)) {
            throw differs(
                    "--regions " + String.join(",", wanted.regions()),
                    regions.isEmpty() ? "none" : String.join(",", regions));
        }
        if (nodes.orElse(places.size()) != places.size()) throw differs("--nodes " + nodes.getAsInt(), places.size());
        int port = places.getFirst().port();
        if (base.orElse(port) != port) throw differs("--port " + base.getAsInt(), port);
        if (asked.isPresent() && !asked.equals(division)) {
            throw differs(
                    "--partition " + TableOptions.word(asked.get()),
                    division.map(TableOptions::word)
                            .orElse("begun whole: leave the option out, or name another folder"));
        }
        return wanted.regions().isEmpty() ? this : new Plan(folder, places, division, wanted);
    }

    private DevException differs(String option, Object known) {
        return new DevException(option + ": the cluster in " + folder + " has " + known);
    }

    private static List<Place> chosen(Path folder, int nodes, OptionalInt base) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            var other = files.findFirst();
            if (other.isPresent()) {
                throw new DevException("--data " + folder + ": holds "
                        + other.get().getFileName() + ", but no cluster of dev (must be an empty or a new folder)");
            }
        }
        return base.isPresent() ? Place.from(base.getAsInt(), nodes) : Place.free(nodes);
    }

    /// The region of a node; empty without regions.
    String regionOf(Place place) {
        return spacing.regionOf(place, places.size());
    }
}
