package io.quorate.core.lua.library;

import io.quorate.core.lua.Builtin;
import io.quorate.core.lua.Call;
import io.quorate.core.lua.Lua;
import io.quorate.core.lua.Op;
import io.quorate.core.lua.Table;
import java.util.function.DoubleBinaryOperator;
import java.util.function.DoubleUnaryOperator;

/// The library `math`.
///
/// @see <a href="https://www.lua.org/manual/5.1/manual.html#5.6">Lua 5.1 reference manual, section 5.6</a>
final class MathLibrary {
    private static final double RADIANS_PER_DEGREE = Math.PI / 180;

    /// Programs see the sign of NaN. Most functions of C give this one for an argument outside their domain.
    private static final double NEGATIVE_NAN = Math.copySign(Double.NaN, -1);

    private static final Lua.Key<Chance> CHANCE = new Lua.Key<>();

    /// The random numbers of one run: the same on every machine.
    ///
    /// @see <a href="https://pubs.opengroup.org/onlinepubs/9699919799/functions/drand48.html">POSIX, drand48</a>
    private static final class Chance {
        private static final long MULTIPLIER = 0x5DEECE66DL;
        private static final long INCREMENT = 0xB;
        private static final long MASK = (1L << 48) - 1;

        /// The lowest 16 bits of each seed.
        private static final long SEED_END = 0x330E;

        private long state = SEED_END;

        double next() {
            state = state * MULTIPLIER + INCREMENT & MASK;
            return (state >>> 17) % Integer.MAX_VALUE / (double) Integer.MAX_VALUE;
        }
    }

    private MathLibrary() {}

    static Table of(Lua lua) {
        return new Exports(lua, new Table(lua, 0, 28))
                .function("abs", call -> call.result(Math.abs(call.number(1))))
                .function("acos", unary(Math::acos, Double.NaN))
                .function("asin", unary(Math::asin, Double.NaN))
                .function("atan2", binary((y, x) -> Double.isNaN(x) ? x : Double.isNaN(y) ? y : Math.atan2(y, x)))
                .function("atan", unary(Math::atan, NEGATIVE_NAN))
                .function("ceil", call -> call.result(Math.ceil(call.number(1))))
                .function("cosh", unary(Math::cosh, NEGATIVE_NAN))
                .function("cos", unary(Math::cos, NEGATIVE_NAN))
                .function("deg", call -> call.result(call.number(1) / RADIANS_PER_DEGREE))
                .function("exp", unary(Math::exp, NEGATIVE_NAN))
                .function("floor", call -> call.result(Math.floor(call.number(1))))
                .function("fmod", binary(MathLibrary::remainder))
                .function("frexp", MathLibrary::mantissaAndExponent)
                .function("ldexp", call -> {
                    int exponent = call.integer(2);
                    return call.result(Math.scalb(call.number(1), exponent));
                })
                .function("log10", unary(Math::log10, Double.NaN))
                .function("log", unary(Math::log, Double.NaN))
                .function("max", call -> extreme(call, 1))
                .function("min", call -> extreme(call, -1))
                .function("modf", MathLibrary::wholeAndFraction)
                .function("pow", binary((base, exponent) -> Op.calculate(Op.POWER, base, exponent)))
                .function("rad", call -> call.result(call.number(1) * RADIANS_PER_DEGREE))
                .function("random", MathLibrary::random)
                .function("randomseed", call -> {
                    seed(call.lua(), call.whole(1));
                    return 0;
                })
                .function("sinh", unary(Math::sinh, NEGATIVE_NAN))
                .function("sin", unary(Math::sin, NEGATIVE_NAN))
                .function("sqrt", unary(Math::sqrt, NEGATIVE_NAN))
                .function("tanh", unary(Math::tanh, NEGATIVE_NAN))
                .function("tan", unary(Math::tan, NEGATIVE_NAN))
                .value("pi", Math.PI)
                .value("huge", Double.POSITIVE_INFINITY)
                .alias("mod", "fmod")
                .table();
    }

    /// @param invalid the result for a number outside the domain
    private static Builtin.Body unary(DoubleUnaryOperator function, double invalid) {
        return call -> {
            double x = call.number(1);
            double result = function.applyAsDouble(x);
            return call.result(Double.isNaN(x) ? x : Double.isNaN(result) ? invalid : result);
        };
    }

    /// The second argument is checked first, as C does on x86.
    private static Builtin.Body binary(DoubleBinaryOperator function) {
        return call -> {
            double second = call.number(2);
            return call.result(function.applyAsDouble(call.number(1), second));
        };
    }

    private static double remainder(double a, double b) {
        if (Double.isNaN(a) && Double.isNaN(b)) return Double.doubleToRawLongBits(a) < 0 ? b : a;
        if (Double.isNaN(a) || Double.isNaN(b)) return Double.isNaN(a) ? a : b;
        return Double.isNaN(a % b) ? NEGATIVE_NAN : a % b;
    }

    private static int extreme(Call call, int sign) {
        double best = call.number(1);
        for (int place = 2; place <= call.count(); place++) {
            double next = call.number(place);
            if (sign * next > sign * best) best = next;
        }
        return call.result(best);
    }

    private static int wholeAndFraction(Call call) {
        double x = call.number(1);
        double whole = x < 0 ? Math.ceil(x) : Math.floor(x);
        return call.results(whole, Math.copySign(Double.isInfinite(x) ? 0 : x - whole, x));
    }

    private static int mantissaAndExponent(Call call) {
        double x = call.number(1);
        if (x == 0 || !Double.isFinite(x)) return call.results(x, 0.0);
        int shift = Math.abs(x) < Double.MIN_NORMAL ? Double.PRECISION : 0;
        int exponent = Math.getExponent(Math.scalb(x, shift)) + 1 - shift;
        return call.results(Math.scalb(x, -exponent), (double) exponent);
    }

    static void seed(Lua lua, long seed) {
        lua.attachment(CHANCE, Chance::new).state = (seed & 0xFFFF_FFFFL) << 16 | Chance.SEED_END;
    }

    private static int random(Call call) {
        double drawn = call.lua().attachment(CHANCE, Chance::new).next();
        if (call.count() == 0) return call.result(drawn);
        if (call.count() > 2) throw call.lua().error("wrong number of arguments");
        double low = call.count() == 1 ? 1 : (double) call.whole(1);
        double high = (double) call.whole(call.count());
        if (low > high) throw call.bad(call.count(), "interval is empty");
        return call.result(Math.floor(drawn * (high - low + 1)) + low);
    }
}
