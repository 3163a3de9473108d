package io.quorate.core.geo;

/// A position on the earth, in degrees. Distances are those on a sphere, in metres.
public record GeoPoint(double longitude, double latitude) {
    /// Highest longitude; the lowest is its negative.
    public static final double LONGITUDE_MAX = 180;
    /// Highest latitude that Web Mercator (EPSG:3857) shows; the lowest is its negative.
    public static final double LATITUDE_MAX = 85.05112878;

    /// The radius with which Redis calculates.
    private static final double EARTH_RADIUS_METRES = 6_372_797.560856;

    /// True if the point can be stored.
    public boolean isValid() {
        return Math.abs(longitude) <= LONGITUDE_MAX && Math.abs(latitude) <= LATITUDE_MAX;
    }

    /// The distance along a great circle, by the haversine formula.
    public double metresTo(GeoPoint other) {
        double halfWay = StrictMath.sin((radians(other.longitude) - radians(longitude)) / 2);
        if (halfWay == 0) return metresNorthTo(other);
        double halfUp = StrictMath.sin((radians(other.latitude) - radians(latitude)) / 2);
        double squared = halfUp * halfUp
                + StrictMath.cos(radians(latitude)) * StrictMath.cos(radians(other.latitude)) * halfWay * halfWay;
        return 2 * EARTH_RADIUS_METRES * StrictMath.asin(Math.sqrt(squared));
    }

    /// The distance between the circles of latitude.
    double metresNorthTo(GeoPoint other) {
        return EARTH_RADIUS_METRES * Math.abs(radians(other.latitude) - radians(latitude));
    }

    /// Degrees of latitude that a distance spans.
    static double degreesNorth(double metres) {
        return degrees(metres / EARTH_RADIUS_METRES);
    }

    /// Degrees of longitude that a distance spans at a latitude.
    static double degreesEast(double metres, double latitude) {
        return degrees(metres / EARTH_RADIUS_METRES / StrictMath.cos(radians(latitude)));
    }

    private static double radians(double degrees) {
        return degrees * (Math.PI / 180);
    }

    private static double degrees(double radians) {
        return radians / (Math.PI / 180);
    }
}
