package io.quorate.server.script;

import java.nio.ByteBuffer;

/// The settings of `cjson`, which a script may change for itself.
final class JsonSettings {
    /// Values of a setting for numbers that JSON does not have.
    static final int OFF = 0;

    static final int ON = 1;

    /// Digits that Lua itself gives a number.
    static final int USUAL_DIGITS = 14;

    int sparseIsObject;
    int sparseRatio;
    int sparseSafe;
    int encodeDepthMax;
    int decodeDepthMax;
    int encodesInvalid;
    int decodesInvalid;
    int keepsBuffer;
    int digits;

    JsonSettings() {
        reset();
    }

    /// @param encoded a result of [#encoded]
    static JsonSettings of(byte[] encoded) {
        ByteBuffer in = ByteBuffer.wrap(encoded);
        var settings = new JsonSettings();
        settings.sparseIsObject = in.getInt();
        settings.sparseRatio = in.getInt();
        settings.sparseSafe = in.getInt();
        settings.encodeDepthMax = in.getInt();
        settings.decodeDepthMax = in.getInt();
        settings.encodesInvalid = in.getInt();
        settings.decodesInvalid = in.getInt();
        settings.keepsBuffer = in.getInt();
        settings.digits = in.getInt();
        return settings;
    }

    /// The settings as a string for Lua.
    byte[] encoded() {
        int[] all = {
            sparseIsObject,
            sparseRatio,
            sparseSafe,
            encodeDepthMax,
            decodeDepthMax,
            encodesInvalid,
            decodesInvalid,
            keepsBuffer,
            digits
        };
        ByteBuffer out = ByteBuffer.allocate(all.length * Integer.BYTES);
        out.asIntBuffer().put(all);
        return out.array();
    }

    /// Forgets the settings of the last script.
    void reset() {
        sparseIsObject = OFF;
        sparseRatio = 2;
        sparseSafe = 10;
        encodeDepthMax = 1_000;
        decodeDepthMax = 1_000;
        encodesInvalid = OFF;
        decodesInvalid = ON;
        keepsBuffer = ON;
        digits = USUAL_DIGITS;
    }
}
