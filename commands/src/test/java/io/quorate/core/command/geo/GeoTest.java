package io.quorate.core.command.geo;

import io.quorate.core.command.Transcript;
import org.junit.jupiter.api.Test;

class GeoTest {
    @Test
    void positionsAreStoredAndMeasured() {
        Transcript.play("""
            > GEOADD sicily 13.361389 38.115556 Palermo 15.087269 37.502669 Catania
            (integer) 2
            > GEODIST sicily Palermo Catania
            "166274.1516"
            > GEODIST sicily Palermo Catania km
            "166.2742"
            > GEODIST sicily Palermo Rome
            (nil)
            > GEOHASH sicily Palermo Catania
            1) "sqc8b49rny0"
            2) "sqdtr74hyu0"
            > GEOPOS sicily Palermo
            1) 1) "13.36138933897018433"
               2) "38.11555639549629859"
            > ZSCORE sicily Palermo
            "3479099956230698"
            """);
    }

    @Test
    void aSearchFindsWhatIsNear() {
        Transcript.play("""
            > GEOADD sicily 13.361389 38.115556 Palermo 15.087269 37.502669 Catania 12.758489 38.788135 edge1
            (integer) 3
            > GEOSEARCH sicily FROMLONLAT 15 37 BYRADIUS 200 km ASC
            1) "Catania"
            2) "Palermo"
            > GEOSEARCH sicily FROMMEMBER Catania BYBOX 400 400 km DESC COUNT 1 WITHDIST
            1) 1) "Palermo"
               2) "166.2742"
            > GEOSEARCHSTORE near sicily FROMLONLAT 15 37 BYRADIUS 100 km STOREDIST
            (integer) 1
            > ZRANGE near 0 -1 WITHSCORES
            1) "Catania"
            2) "56.4412578701582"
            > GEORADIUS sicily 15 37 1 m STORE near
            (integer) 0
            > EXISTS near
            (integer) 0
            """);
    }
}
