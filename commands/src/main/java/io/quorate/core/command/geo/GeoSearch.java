package io.quorate.core.command.geo;

import io.quorate.core.collection.Bound;
import io.quorate.core.collection.Filling;
import io.quorate.core.collection.RankRows;
import io.quorate.core.collection.Ranking;
import io.quorate.core.collection.Scored;
import io.quorate.core.collection.Walk;
import io.quorate.core.command.Command;
import io.quorate.core.command.CommandLimits;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.command.element.Building;
import io.quorate.core.command.number.Scores;
import io.quorate.core.geo.GeoCell;
import io.quorate.core.geo.GeoPoint;
import io.quorate.core.geo.GeoShape;
import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.Transaction;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A search for members near a position: `GEOSEARCH`, `GEORADIUS` and their kind.
final class GeoSearch {
    /// How a command names the centre.
    enum From {
        /// By options, as it does the area.
        OPTIONS(2, "centre"),
        /// By longitude and latitude, which the radius follows.
        POSITION(6, "position"),
        /// By a member, which the radius follows.
        MEMBER(5, "member");

        /// Place of the first option, if the sorted set is the first argument.
        final int end;

        final String word;

        From(int end, String word) {
            this.end = end;
            this.word = word;
        }
    }

    /// The body of a command.
    ///
    /// @param source place of the sorted set
    /// @param mayStore whether the result may be stored: under the first key, or under one that an option names
    record Body(CommandLimits limits, From from, int source, boolean mayStore) implements Command.Body {
        @Override
        public Reply execute(Execution execution) {
            return new GeoSearch(execution, this).reply();
        }
    }

    /// A member in the area.
    ///
    /// @param metres distance from the centre
    private record Found(Scored scored, double metres) {}

    private static final Comparator<Found> NEAREST = Comparator.comparingDouble(Found::metres);

    private final Execution execution;
    private final Body body;
    private final boolean isStoring;
    /// The sorted set; null if there is none. The arguments are checked nevertheless.
    private final @Nullable Ranking ranking;

    private @Nullable GeoPoint centre;
    /// The option that has named the centre; empty if none has.
    private String centreOption = "";

    private boolean hasArea;
    private boolean isBox;
    /// Width and height of a box, or twice the radius, in the unit that the client names.
    private double width;

    private double height;
    /// Metres in that unit.
    private double unit = 1;

    private boolean withDistance;
    private boolean withHash;
    private boolean withPosition;
    private @Nullable Comparator<Found> order;
    private long count;
    private boolean isAny;
    private @Nullable Key destination;
    private boolean storesDistance;

    private GeoSearch(Execution execution, Body body) {
        this.execution = execution;
        this.body = body;
        isStoring = body.from() == From.OPTIONS && body.mayStore();
        Head head = execution.read(execution.key(body.source()), Head.SORTED_SET);
        ranking = head == null ? null : new Ranking(execution.transaction(), execution.key(body.source()), head);
        if (isStoring) destination = execution.key(1);
    }

    // ---- Arguments ----

    private Reply reply() {
        int place = readFixed();
        while (place < execution.count()) place = readOption(place);
        refuseContradictions();
        if (ranking == null) return nothing();
        if (order == null && count > 0 && !isAny) order = NEAREST;
        List<Found> found = search(ranking, shape());
        if (order != null) found.sort(order);
        if (count > 0 && found.size() > count) found = found.subList(0, (int) count);
        Key to = destination;
        if (to == null) return Reply.array(found.stream().map(this::reply).toList());
        List<Scored> scored = found.stream()
                .map(each -> storesDistance ? new Scored(each.scored().member(), each.metres() / unit) : each.scored())
                .toList();
        Filling<?> filling = RankRows.filling(to, new Listed(scored));
        return Building.inPlaceOf(execution, body.limits(), body, List.of(execution.key(body.source())), filling);
    }

    private Reply nothing() {
        if (destination == null) return Reply.EMPTY_ARRAY;
        execution.transaction().remove(destination);
        return Reply.ZERO;
    }

    /// Reads the arguments at fixed places.
    ///
    /// @return place of the first option
    private int readFixed() {
        int end = body.from().end + body.source() - 1;
        switch (body.from()) {
            case OPTIONS -> {}
            case POSITION -> {
                centre = Geo.point(execution, 2);
                readRadius(end - 2);
            }
            case MEMBER -> {
                if (ranking == null) break; // the reply depends on the options only
                centre = member(ranking, 2);
                readRadius(end - 2);
            }
        }
        return end;
    }

    private GeoPoint member(Ranking of, int place) {
        Double score = of.score(execution.argument(place));
        if (score == null) throw new Refusal("ERR could not decode requested zset member");
        return GeoCell.point(score);
    }

    /// @return place of the next option
    private int readOption(int place) {
        int left = execution.count() - place - 1;
        if (execution.says(place, "WITHDIST")) {
            withDistance = true;
        } else if (execution.says(place, "WITHHASH")) {
            withHash = true;
        } else if (execution.says(place, "WITHCOORD")) {
            withPosition = true;
        } else if (execution.says(place, "ANY")) {
            isAny = true;
        } else if (execution.says(place, "ASC")) {
            order = NEAREST;
        } else if (execution.says(place, "DESC")) {
            order = NEAREST.reversed();
        } else if (execution.says(place, "COUNT") && left >= 1) {
            count = execution.integer(place + 1);
            if (count <= 0) throw new Refusal("ERR COUNT must be > 0");
            return place + 2;
        } else if (body.from() == From.OPTIONS) {
            return readWhere(place, left);
        } else if (body.mayStore()
                && left >= 1
                && (execution.says(place, "STORE") || execution.says(place, "STOREDIST"))) {
            destination = execution.key(place + 1);
            storesDistance = execution.says(place, "STOREDIST");
            return place + 2;
        } else {
            throw new Refusal(Errors.SYNTAX);
        }
        return place + 1;
    }

    /// Reads the options that name the centre and the area.
    private int readWhere(int place, int left) {
        // An option may be repeated: the last one counts.
        boolean mayHaveCentre = centreOption.isEmpty() || execution.says(place, centreOption);
        if (execution.says(place, "FROMMEMBER") && left >= 1 && mayHaveCentre) {
            if (ranking != null) centre = member(ranking, place + 1);
            centreOption = "FROMMEMBER";
            return place + 2;
        }
        if (execution.says(place, "FROMLONLAT") && left >= 2 && mayHaveCentre) {
            centre = Geo.point(execution, place + 1);
            centreOption = "FROMLONLAT";
            return place + 3;
        }
        if (execution.says(place, "BYRADIUS") && left >= 2 && !(hasArea && isBox)) {
            readRadius(place + 1);
            return place + 3;
        }
        if (execution.says(place, "BYBOX") && left >= 3 && !(hasArea && !isBox)) {
            readBox(place + 1);
            return place + 4;
        }
        if (!isStoring || !execution.says(place, "STOREDIST")) throw new Refusal(Errors.SYNTAX);
        storesDistance = true;
        return place + 1;
    }

    private void readRadius(int place) {
        double radius = length(place, "need numeric radius");
        if (radius < 0) throw new Refusal("ERR radius cannot be negative");
        unit = Geo.metresIn(execution, place + 1);
        width = 2 * radius;
        height = 2 * radius;
        hasArea = true;
        isBox = false;
    }

    private void readBox(int place) {
        width = length(place, "need numeric width");
        height = length(place + 1, "need numeric height");
        if (width < 0 || height < 0) throw new Refusal("ERR height or width cannot be negative");
        unit = Geo.metresIn(execution, place + 2);
        hasArea = true;
        isBox = true;
    }

    private double length(int place, String otherwise) {
        Double length = Scores.parse(execution.argument(place));
        if (length == null) throw new Refusal("ERR " + otherwise);
        return length;
    }

    private void refuseContradictions() {
        if (destination != null && (withDistance || withHash || withPosition)) {
            throw new Refusal("ERR " + (isStoring ? "GEOSEARCHSTORE" : "STORE option in GEORADIUS")
                    + " is not compatible with WITHDIST, WITHHASH and WITHCOORD options");
        }
        if (body.from() == From.OPTIONS) {
            String name = Errors.quoted(execution.argument(0));
            if (centreOption.isEmpty()) {
                throw new Refusal("ERR exactly one of FROMMEMBER or FROMLONLAT can be specified for " + name);
            }
            if (!hasArea) throw new Refusal("ERR exactly one of BYRADIUS and BYBOX can be specified for " + name);
        }
        if (isAny && count == 0) throw new Refusal("ERR the ANY argument requires COUNT argument");
    }

    // ---- The search ----

    private GeoShape shape() {
        GeoPoint middle = centre;
        if (middle == null) throw new IllegalStateException("a search without a centre");
        return isBox ? GeoShape.box(middle, width * unit, height * unit) : GeoShape.circle(middle, width / 2 * unit);
    }

    private List<Found> search(Ranking members, GeoShape shape) {
        List<Found> found = new ArrayList<>();
        for (GeoCell cell : shape.cells()) {
            for (Scored scored : members.between(Bound.before(cell.firstScore()), Bound.before(cell.endScore()))) {
                if (isAny && found.size() >= count) return found;
                double metres = shape.metresTo(GeoCell.point(scored.score()));
                if (metres != GeoShape.OUTSIDE) found.add(new Found(scored, metres));
            }
        }
        return found;
    }

    private Reply reply(Found found) {
        Reply member = Reply.bulk(found.scored().member());
        if (!withDistance && !withHash && !withPosition) return member;
        List<Reply> parts = new ArrayList<>();
        parts.add(member);
        if (withDistance) parts.add(Geo.distance(found.metres() / unit));
        if (withHash) parts.add(Reply.integer((long) found.scored().score()));
        if (withPosition) parts.add(Geo.position(GeoCell.point(found.scored().score())));
        return Reply.array(parts);
    }

    /// Members in memory, for a new sorted set.
    private record Listed(List<Scored> members) implements Walk<Scored> {
        @Override
        public Portion<Scored> next(Transaction transaction, int countMax) {
            int taken = Math.min(countMax, members.size());
            List<Scored> left = members.subList(taken, members.size());
            return new Portion<>(members.subList(0, taken), left.isEmpty() ? null : new Listed(left));
        }
    }
}
