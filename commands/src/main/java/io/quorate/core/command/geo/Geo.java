package io.quorate.core.command.geo;

import static io.quorate.core.command.Command.Flag.DENYOOM;
import static io.quorate.core.command.Command.Flag.MOVABLEKEYS;
import static io.quorate.core.command.Command.Flag.READONLY;
import static io.quorate.core.command.Command.Flag.WRITE;
import static io.quorate.core.command.KeyRange.Use.ACCESS;
import static io.quorate.core.command.KeyRange.Use.OW;
import static io.quorate.core.command.KeyRange.Use.RO;
import static io.quorate.core.command.KeyRange.Use.RW;
import static io.quorate.core.command.KeyRange.Use.UPDATE;

import io.quorate.core.collection.Ranking;
import io.quorate.core.command.Command;
import io.quorate.core.command.CommandLimits;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Events;
import io.quorate.core.command.Execution;
import io.quorate.core.command.KeyRange;
import io.quorate.core.command.Leaderless.Reason;
import io.quorate.core.command.Numbers;
import io.quorate.core.command.OptionWords;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.command.geo.GeoSearch.From;
import io.quorate.core.command.number.Scores;
import io.quorate.core.command.zset.ScoreUpdate;
import io.quorate.core.command.zset.SortedSets;
import io.quorate.core.geo.GeoCell;
import io.quorate.core.geo.GeoPoint;
import io.quorate.core.store.KeyEvents;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.DoubleFunction;

/// Positions on the earth as members of sorted sets: the score is the number of a small cell of the map.
public final class Geo {
    private static final String SEARCH_COST =
            "O(N+log(M)) where N is the number of members in the cells around the area, and M that of all members";
    private static final String RESULTS = " [WITHCOORD] [WITHDIST] [WITHHASH] [COUNT count [ANY]] [ASC | DESC]";
    private static final String UNIT = "<M | KM | FT | MI>";

    private static final int DISTANCE_DECIMALS = 4;
    private static final double DISTANCE_UNITS = 1e4;
    private static final OptionWords ADD_OPTIONS = OptionWords.leading(2, List.of("NX", "XX"), List.of("CH"));

    private Geo() {}

    public static List<Command> commands(CommandLimits limits) {
        List<Command> all = new ArrayList<>(members());
        all.addAll(searches(limits));
        all.addAll(olderSearches(limits));
        return all;
    }

    private static Command.Declaration named(String name) {
        return Command.named(name).group("geo").categories(Command.Category.GEO).needsLeader(Reason.NEWEST);
    }

    private static List<Command> members() {
        return List.of(
                named("geoadd")
                        .arity(-5)
                        .flags(WRITE, DENYOOM)
                        .keys(KeyRange.one(1, RW, UPDATE))
                        .since("3.2.0")
                        .complexity("O(log(N)) for each member, where N is the size of the sorted set")
                        .summary("Adds members with their positions, or moves them; returns how many are new.")
                        .syntax("key [NX | XX] [CH] longitude latitude member [longitude latitude member ...]")
                        .examples("%geo %longitude %latitude %member", "%geo NX CH %longitude %latitude %value")
                        .announces(Events.ifWritten(KeyEvents.Type.SORTED_SET, "zadd"))
                        .does(Geo::add),
                ofMembers("geodist")
                        .arity(-4)
                        .summary("Returns the distance between two members.")
                        .syntax("key member1 member2 [M | KM | FT | MI]")
                        .examples("%geo %member %member KM")
                        .does(Geo::distance),
                ofMembers("geohash")
                        .arity(-2)
                        .complexity("O(1) for each member")
                        .summary("Returns the positions of members as geohashes.")
                        .syntax("key [member [member ...]]")
                        .examples("%geo %member %member")
                        .does(run -> each(run, Reply.NULL, score -> Reply.bulk(GeoCell.text(score)))),
                ofMembers("geopos")
                        .arity(-2)
                        .complexity("O(1) for each member")
                        .summary("Returns the positions of members as longitude and latitude.")
                        .syntax("key [member [member ...]]")
                        .examples("%geo %member %member")
                        .does(run -> each(run, Reply.NULL_ARRAY, score -> position(GeoCell.point(score)))));
    }

    private static Command.Declaration ofMembers(String name) {
        return named(name).flags(READONLY).keys(KeyRange.one(1, RO, ACCESS)).since("3.2.0");
    }

    private static List<Command> searches(CommandLimits limits) {
        String where = " <FROMMEMBER member | FROMLONLAT longitude latitude> <BYRADIUS radius " + UNIT
                + " | BYBOX width height " + UNIT + ">";
        return List.of(
                named("geosearch")
                        .arity(-7)
                        .flags(READONLY)
                        .keys(KeyRange.one(1, RO, ACCESS))
                        .since("6.2.0")
                        .complexity(SEARCH_COST)
                        .summary("Returns the members in a circle or a box.")
                        .syntax("key" + where + " [ASC | DESC] [COUNT count [ANY]] [WITHCOORD] [WITHDIST] [WITHHASH]")
                        .examples(
                                "%geo FROMLONLAT %longitude %latitude BYRADIUS 50 KM ASC COUNT 10 WITHDIST",
                                "%geo FROMMEMBER %member BYBOX 80 80 KM DESC")
                        .does(new GeoSearch.Body(limits, From.OPTIONS, 1, false)),
                named("geosearchstore")
                        .arity(-8)
                        .flags(WRITE, DENYOOM)
                        .keys(KeyRange.one(1, OW, UPDATE))
                        .keys(KeyRange.one(2, RO, ACCESS))
                        .since("6.2.0")
                        .complexity(SEARCH_COST)
                        .summary("Stores the members in a circle or a box as a new sorted set, and returns their"
                                + " number.")
                        .syntax("destination source" + where + " [ASC | DESC] [COUNT count [ANY]] [STOREDIST]")
                        .examples("%geo %geo FROMLONLAT %longitude %latitude BYRADIUS 50 KM")
                        .announces(Events.ifStored(KeyEvents.Type.SORTED_SET, "geosearchstore", 1))
                        .does(new GeoSearch.Body(limits, From.OPTIONS, 2, true)));
    }

    private static List<Command> olderSearches(CommandLimits limits) {
        return List.of(
                storing("georadius", From.POSITION)
                        .syntax("key longitude latitude radius " + UNIT + RESULTS + " [STORE key | STOREDIST key]")
                        .examples("%geo %longitude %latitude 50 KM ASC", "%geo %longitude %latitude 50 KM STORE %geo")
                        .does(new GeoSearch.Body(limits, From.POSITION, 1, true)),
                storing("georadiusbymember", From.MEMBER)
                        .syntax("key member radius " + UNIT + RESULTS + " [STORE key | STOREDIST key]")
                        .examples("%geo %member 50 KM DESC", "%geo %member 50 KM STORE %geo")
                        .does(new GeoSearch.Body(limits, From.MEMBER, 1, true)),
                reading("georadius_ro", From.POSITION)
                        .syntax("key longitude latitude radius " + UNIT + RESULTS)
                        .examples("%geo %longitude %latitude 50 KM WITHCOORD ASC")
                        .does(new GeoSearch.Body(limits, From.POSITION, 1, false)),
                reading("georadiusbymember_ro", From.MEMBER)
                        .syntax("key member radius " + UNIT + RESULTS)
                        .examples("%geo %member 50 KM WITHHASH ASC")
                        .does(new GeoSearch.Body(limits, From.MEMBER, 1, false)));
    }

    private static Command.Declaration storing(String name, From from) {
        return older(name, from)
                .flags(WRITE, DENYOOM, MOVABLEKEYS)
                .keys(KeyRange.one(1, RO, ACCESS))
                .keys(KeyRange.found(new KeyRange.Search.Keyword("STORE", from.end, 0), "", OW, UPDATE))
                .keys(KeyRange.found(new KeyRange.Search.Keyword("STOREDIST", from.end, 0), "", OW, UPDATE))
                .announces(Events.of(run -> run.announceStored(KeyEvents.Type.SORTED_SET, "georadiusstore")))
                .since("3.2.0");
    }

    private static Command.Declaration reading(String name, From from) {
        return older(name, from)
                .flags(READONLY)
                .keys(KeyRange.one(1, RO, ACCESS))
                .since("3.2.10");
    }

    private static Command.Declaration older(String name, From from) {
        String instead = from == From.MEMBER
                ? "`GEOSEARCH` with the `BYRADIUS` and `FROMMEMBER` arguments"
                : "`GEOSEARCH` with the `BYRADIUS` argument";
        return named(name)
                .arity(-from.end)
                .complexity(SEARCH_COST)
                .deprecated("6.2.0", instead)
                .summary("Returns the members in a circle around a " + from.word + ".");
    }

    // ---- Members ----

    /// `GEOADD` is a `ZADD` with scores made of positions.
    private static Reply add(Execution execution) {
        byte[][] arguments = execution.arguments();
        int from = ADD_OPTIONS.end(arguments);
        boolean isBoth = ADD_OPTIONS.has(arguments, "NX") && ADD_OPTIONS.has(arguments, "XX");
        if ((execution.count() - from) % 3 != 0 || isBoth) throw new Refusal(Errors.SYNTAX);
        List<byte[]> scored = new ArrayList<>();
        scored.add("ZADD".getBytes(StandardCharsets.US_ASCII));
        for (int place = 1; place < from; place++) scored.add(execution.argument(place));
        for (int place = from; place < execution.count(); place += 3) {
            scored.add(Numbers.bytes(
                    GeoCell.of(point(execution, place), GeoCell.STEPS_MAX).number()));
            scored.add(execution.argument(place + 2));
        }
        Execution adding = execution.part(scored.toArray(new byte[0][]));
        Reply reply = new ScoreUpdate(adding).carryOut();
        execution.effect(adding::takeEffect);
        return reply;
    }

    private static Reply distance(Execution execution) {
        double metres = 1;
        if (execution.count() == 5) metres = metresIn(execution, 4);
        else if (execution.count() > 5) throw new Refusal(Errors.SYNTAX);
        Ranking ranking = SortedSets.read(execution, 1);
        Double one = ranking.score(execution.argument(2));
        Double other = ranking.score(execution.argument(3));
        if (one == null || other == null) return Reply.NULL;
        return distance(GeoCell.point(one).metresTo(GeoCell.point(other)) / metres);
    }

    private static Reply each(Execution execution, Reply missing, DoubleFunction<Reply> of) {
        Ranking ranking = SortedSets.read(execution, 1);
        List<byte[]> members = List.of(execution.arguments()).subList(2, execution.count());
        List<Reply> replies = new ArrayList<>();
        for (Double score : ranking.scores(members)) replies.add(score == null ? missing : of.apply(score));
        return Reply.array(replies);
    }

    // ---- Arguments ----

    /// The position that two arguments give.
    static GeoPoint point(Execution execution, int place) {
        var point = new GeoPoint(Scores.of(execution, place), Scores.of(execution, place + 1));
        if (point.isValid()) return point;
        throw new Refusal(String.format(
                Locale.ROOT, "ERR invalid longitude,latitude pair %f,%f", point.longitude(), point.latitude()));
    }

    /// The metres in the unit that an argument names.
    static double metresIn(Execution execution, int place) {
        if (execution.says(place, "M")) return 1;
        if (execution.says(place, "KM")) return 1_000;
        if (execution.says(place, "FT")) return 0.3048;
        if (execution.says(place, "MI")) return 1_609.34;
        throw new Refusal("ERR unsupported unit provided. please use M, KM, FT, MI");
    }

    // ---- Replies ----

    static Reply distance(double value) {
        long units = (long) Math.rint(value * DISTANCE_UNITS);
        return Reply.bulk(BigDecimal.valueOf(units, DISTANCE_DECIMALS).toPlainString());
    }

    static Reply position(GeoPoint point) {
        return Reply.array(List.of(coordinate(point.longitude()), coordinate(point.latitude())));
    }

    private static Reply coordinate(double degrees) {
        return new Reply.Decimal(Degrees.text(degrees));
    }
}
