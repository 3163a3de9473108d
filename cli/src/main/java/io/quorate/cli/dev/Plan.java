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
final class Plan {
    private static final String FILE = "dev.conf";
    private static final String PARTITION = "partition";
    private static final String UNSET = "unset";
    private static final String REGIONS = "regions";
    private static final String DISTANCE = "distance-millis";

    private final Path folder;
    private final List<Place> places;
    private final Optional<Division> division;

    private final Spacing spacing;

    private Plan(Path folder, List<Place> places, Optional<Division> division, Spacing spacing) {
        this.spacing = spacing;
        this.folder = folder;
        this.places = places;
        this.division = division;
    }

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
        Path file = folder.resolve(FILE);
        Spacing spacing = Files.exists(file) ? known(file, wanted) : wanted;
        List<Place> places = Files.exists(file)
                ? known(file, nodes, base)
                : chosen(folder, nodes.orElse(spacing.usualNodeCount()), base);
        var taken = Place.taken(places);
        if (taken.isPresent()) {
            throw new DevException("port " + taken.get() + " is taken"
                    + (Files.exists(file)
                            ? ", and the cluster in " + folder + " needs it"
                            : ": set other ports with --port"));
        }
        Optional<Division> its = Files.exists(file) ? known(file, division) : division;
        PrivateFolder.close(folder);
        Files.writeString(
                file,
                "nodes = " + places.size() + "\nport = " + places.getFirst().port() + "\n" + PARTITION + " = "
                        + its.map(TableOptions::word).orElse(UNSET) + "\n"
                        + (spacing.regions().isEmpty()
                                ? ""
                                : REGIONS + " = \"" + String.join(",", spacing.regions()) + "\"\n" + DISTANCE + " = "
                                        + spacing.distanceMillis() + "\n"));
        return new Plan(folder, places, its, spacing);
    }

    /// The regions stay as they are, and the distance may change.
    private static Spacing known(Path file, Spacing wanted) throws DevException {
        Spacing known;
        try {
            Config config = ConfigFactory.parseFile(file.toFile());
            known = config.hasPath(REGIONS)
                    ? new Spacing(List.of(config.getString(REGIONS).split(",", -1)), config.getInt(DISTANCE))
                    : Spacing.NONE;
        } catch (ConfigException | IllegalArgumentException damaged) {
            throw new DevException(file + " cannot be read: " + damaged.getMessage());
        }
        if (wanted.regions().isEmpty()) return known;
        if (wanted.regions().equals(known.regions())) return wanted;
        throw new DevException(
                "--regions " + String.join(",", wanted.regions()) + ": the cluster in " + file.getParent() + " has "
                        + (known.regions().isEmpty() ? "none" : String.join(",", known.regions())));
    }

    private static Optional<Division> known(Path file, Optional<Division> wanted) throws DevException {
        Optional<Division> known;
        try {
            Config config = ConfigFactory.parseFile(file.toFile());
            String word = config.hasPath(PARTITION) ? config.getString(PARTITION) : TableOptions.word(Division.HASH);
            known = word.equals(UNSET) ? Optional.empty() : Optional.of(TableOptions.division(word));
        } catch (ConfigException | IllegalArgumentException damaged) {
            throw new DevException(file + " cannot be read: " + damaged.getMessage());
        }
        if (wanted.isEmpty() || wanted.equals(known)) return known;
        throw new DevException("--partition " + TableOptions.word(wanted.get()) + ": the cluster in " + file.getParent()
                + known.map(its -> " has " + TableOptions.word(its))
                        .orElse(" has begun whole: leave the option out, or name another folder"));
    }

    private static List<Place> known(Path file, OptionalInt nodes, OptionalInt base) throws DevException {
        int count;
        int port;
        try {
            Config config = ConfigFactory.parseFile(file.toFile());
            count = config.getInt("nodes");
            port = config.getInt("port");
        } catch (ConfigException damaged) {
            throw new DevException(file + " cannot be read: " + damaged.getMessage());
        }
        if (nodes.orElse(count) != count) {
            throw new DevException(
                    "--nodes " + nodes.getAsInt() + ": the cluster in " + file.getParent() + " has " + count);
        }
        if (base.orElse(port) != port) {
            throw new DevException(
                    "--port " + base.getAsInt() + ": the cluster in " + file.getParent() + " has " + port);
        }
        return Place.from(port, count);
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

    Path folder() {
        return folder;
    }

    List<Place> places() {
        return places;
    }

    Spacing spacing() {
        return spacing;
    }

    /// The region of a node; empty without regions.
    String regionOf(Place place) {
        return spacing.regionOf(place, places.size());
    }

    /// Division of the table `default`; empty if it begins whole.
    Optional<Division> division() {
        return division;
    }
}
