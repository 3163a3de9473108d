package io.quorate.core.command;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/// A value of any type, small or large, as the commands that create it at `key`.
public final class RandomValue {
    private static final String[] ADDING = {"SET", "RPUSH", "SADD", "HSET", "ZADD", "SADD"};
    private static final int[] COUNTS = {1, 2, 5, 100, 600};
    private static final String[] SCORES = {"0", "-1", "1.5", "0.1", "inf", "-inf", "1e300", "17", "1234567890123456789"
    };
    private static final long[] BOUNDS = {16, 128, 4096, 1 << 15, 1 << 23, 1L << 31, Long.MAX_VALUE};

    private final SplittableRandom random;
    private final List<byte[][]> commands = new ArrayList<>();

    public RandomValue(SplittableRandom random) {
        this.random = random;
        int type = random.nextInt(ADDING.length);
        boolean isNumbers = type == ADDING.length - 1;
        int count = type == 0 ? 1 : COUNTS[random.nextInt(COUNTS.length)];
        for (int i = 0; i < count; i++) {
            List<byte[]> command = new ArrayList<>(List.of(bytes(ADDING[type]), bytes("key")));
            if (type == 4) command.add(bytes(SCORES[random.nextInt(SCORES.length)]));
            command.add(isNumbers ? number() : string());
            if (type == 3) command.add(string());
            commands.add(command.toArray(byte[][]::new));
        }
    }

    public List<byte[][]> commands() {
        return commands;
    }

    private byte[] string() {
        return switch (random.nextInt(8)) {
            case 0, 1, 2 -> number();
            case 3 -> bytes("abc".repeat(random.nextInt(60)));
            case 4 -> random.nextInt(20) == 0 ? any(20_000) : any(100);
            case 5 -> random.nextInt(20) == 0 ? bytes("long ".repeat(random.nextInt(10_000))) : any(300);
            default -> any(20);
        };
    }

    private byte[] number() {
        long bound = BOUNDS[random.nextInt(BOUNDS.length)];
        return bytes("" + random.nextLong(-bound, bound));
    }

    private byte[] any(int lengthMax) {
        byte[] any = new byte[random.nextInt(lengthMax)];
        random.nextBytes(any);
        return any;
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    @Override
    public String toString() {
        var text = new StringBuilder();
        for (byte[][] command : commands.subList(0, Math.min(10, commands.size()))) {
            for (byte[] word : command)
                text.append(Transcript.print(Reply.bulk(word))).append(' ');
            text.append('\n');
        }
        return text + "(" + commands.size() + " commands)";
    }
}
