package io.quorate.core.geo;

/// A cell of a grid over the map: the map is halved `steps` times in each direction.
///
/// The bits of both indices in turn make up the cell's number, so cells that lie in one larger cell have numbers in a
/// row. A sorted set holds each position under the number of its smallest cell.
///
/// @param column counted from the west
/// @param row counted from the south
public record GeoCell(long column, long row, int steps) {
    /// Steps of the smallest cells. Their numbers have 52 bits, and so are exact as scores.
    public static final int STEPS_MAX = 26;

    /// Standard geohashes divide the whole globe, and not only what Web Mercator shows.
    private static final double GLOBE_LATITUDE_MAX = 90;

    private static final String ALPHABET = "0123456789bcdefghjkmnpqrstuvwxyz";
    private static final long EVEN_BITS = 0x5555_5555_5555_5555L;
    private static final int TEXT_LENGTH = 11;
    private static final int BITS_PER_CHARACTER = 5;

    /// The cell of a position.
    public static GeoCell of(GeoPoint point, int steps) {
        return of(point, steps, GeoPoint.LATITUDE_MAX);
    }

    private static GeoCell of(GeoPoint point, int steps, double latitudeMax) {
        return new GeoCell(
                index(point.longitude(), GeoPoint.LONGITUDE_MAX, steps),
                index(point.latitude(), latitudeMax, steps),
                steps);
    }

    private static long index(double degrees, double max, int steps) {
        return (long) ((degrees + max) / (2 * max) * (1L << steps));
    }

    /// The smallest cell with a score.
    public static GeoCell ofScore(double score) {
        long bits = (long) score;
        return new GeoCell(Long.compress(bits >>> 1, EVEN_BITS), Long.compress(bits, EVEN_BITS), STEPS_MAX);
    }

    /// The position that a score stands for: the middle of its cell.
    public static GeoPoint point(double score) {
        GeoCell cell = ofScore(score);
        return new GeoPoint(
                clamped((cell.west() + cell.east()) / 2, GeoPoint.LONGITUDE_MAX),
                clamped((cell.south() + cell.north()) / 2, GeoPoint.LATITUDE_MAX));
    }

    private static double clamped(double degrees, double max) {
        return Math.clamp(degrees, -max, max);
    }

    /// The cell's number.
    public long number() {
        return Long.expand(column, EVEN_BITS) << 1 | Long.expand(row, EVEN_BITS);
    }

    /// The score of the first position in this cell.
    public double firstScore() {
        return number() << 2 * (STEPS_MAX - steps);
    }

    /// The score behind the last position in this cell.
    public double endScore() {
        return number() + 1 << 2 * (STEPS_MAX - steps);
    }

    /// The cell so many columns to the east and rows to the north. The map has no edge: west of the first column is the
    /// last one.
    GeoCell moved(int columns, int rows) {
        long mask = (1L << steps) - 1;
        return new GeoCell(columns == 0 ? column : column + columns & mask, rows == 0 ? row : row + rows & mask, steps);
    }

    double west() {
        return degrees(column, GeoPoint.LONGITUDE_MAX);
    }

    double east() {
        return degrees(column + 1, GeoPoint.LONGITUDE_MAX);
    }

    double south() {
        return degrees(row, GeoPoint.LATITUDE_MAX);
    }

    double north() {
        return degrees(row + 1, GeoPoint.LATITUDE_MAX);
    }

    private double degrees(long index, double max) {
        return -max + index * 1.0 / (1L << steps) * (2 * max);
    }

    /// The standard geohash of a score, of eleven characters. There are 52 bits, so the last character is always 0.
    public static String text(double score) {
        long bits = of(point(score), STEPS_MAX, GLOBE_LATITUDE_MAX).number();
        var text = new StringBuilder(TEXT_LENGTH);
        for (int left = 2 * STEPS_MAX - BITS_PER_CHARACTER; left > 0; left -= BITS_PER_CHARACTER) {
            text.append(ALPHABET.charAt((int) (bits >>> left) & (1 << BITS_PER_CHARACTER) - 1));
        }
        return text.append(ALPHABET.charAt(0)).toString();
    }
}
