package io.quorate.core.geo;

import java.util.ArrayList;
import java.util.List;

/// An area around a position: a circle or a box.
///
/// @param width of the box, metres; twice the radius of a circle
/// @param height of the box, metres; twice the radius of a circle
public record GeoShape(GeoPoint centre, double width, double height, boolean isCircle) {
    /// Half the length of the equator on the map, metres.
    private static final double HALF_EQUATOR_METRES = 20_037_726.37;

    /// The neighbours in the order in which Redis looks at them: columns to the east, rows to the north.
    private static final int[][] WAYS = {{0, 1}, {0, -1}, {1, 0}, {-1, 0}, {1, 1}, {-1, 1}, {1, -1}, {-1, -1}};

    /// More than the rounding of any distance.
    private static final double MARGIN_METRES = 1;

    /// Returned by [#metresTo] for positions outside.
    public static final double OUTSIDE = -1;

    public static GeoShape circle(GeoPoint centre, double radius) {
        return new GeoShape(centre, 2 * radius, 2 * radius, true);
    }

    public static GeoShape box(GeoPoint centre, double width, double height) {
        return new GeoShape(centre, width, height, false);
    }

    /// The distance of a position from the centre; [#OUTSIDE] if the position is not in the area.
    public double metresTo(GeoPoint point) {
        if (isCircle) {
            if (point.metresNorthTo(centre) > height / 2 + MARGIN_METRES) return OUTSIDE; // needs no sine
            double metres = centre.metresTo(point);
            return metres <= width / 2 ? metres : OUTSIDE;
        }
        if (point.metresNorthTo(centre) > height / 2) return OUTSIDE;
        double across = point.metresTo(new GeoPoint(centre.longitude(), point.latitude()));
        return across > width / 2 ? OUTSIDE : centre.metresTo(point);
    }

    /// Cells that together contain the area: that of the centre first, then its neighbours, as far as they are needed.
    public List<GeoCell> cells() {
        Bounds bounds = bounds();
        int steps = steps();
        GeoCell middle = GeoCell.of(centre, steps);
        if (steps > 1 && !bounds.areAround(middle)) middle = GeoCell.of(centre, steps - 1);
        boolean areAllNeeded = middle.steps() < 2; // the neighbours overlap
        List<GeoCell> cells = new ArrayList<>();
        cells.add(middle);
        for (int[] way : WAYS) {
            boolean isNeeded = (way[0] >= 0 || middle.west() >= bounds.west())
                    && (way[0] <= 0 || middle.east() <= bounds.east())
                    && (way[1] >= 0 || middle.south() >= bounds.south())
                    && (way[1] <= 0 || middle.north() <= bounds.north());
            if (!areAllNeeded && !isNeeded) continue;
            GeoCell next = middle.moved(way[0], way[1]);
            if (!next.equals(cells.getLast())) cells.add(next);
        }
        return cells;
    }

    /// The number of steps at which a cell and its neighbours are likely to contain the area.
    private int steps() {
        double reach = isCircle ? width / 2 : Math.sqrt(width / 2 * (width / 2) + height / 2 * (height / 2));
        if (reach == 0) return GeoCell.STEPS_MAX;
        int steps = -1;
        for (double metres = reach; metres < HALF_EQUATOR_METRES; metres *= 2) steps++;
        // Towards the poles a degree of longitude is shorter.
        if (Math.abs(centre.latitude()) > 66) steps--;
        if (Math.abs(centre.latitude()) > 80) steps--;
        return Math.clamp(steps, 1, GeoCell.STEPS_MAX);
    }

    private Bounds bounds() {
        double up = GeoPoint.degreesNorth(height / 2);
        // The side nearer to the pole spans more degrees.
        double widest = centre.latitude() < 0 ? centre.latitude() - up : centre.latitude() + up;
        double across = GeoPoint.degreesEast(width / 2, widest);
        return new Bounds(
                centre.longitude() - across,
                centre.latitude() - up,
                centre.longitude() + across,
                centre.latitude() + up);
    }

    /// A box of longitudes and latitudes around the area.
    private record Bounds(double west, double south, double east, double north) {
        /// True if a cell and its neighbours reach as far as these bounds.
        boolean areAround(GeoCell middle) {
            return middle.moved(0, 1).north() >= north
                    && middle.moved(0, -1).south() <= south
                    && middle.moved(1, 0).east() >= east
                    && middle.moved(-1, 0).west() <= west;
        }
    }
}
