package io.namesrv.core;

/** Formats quantities in messages for operators. */
public final class Plurals {
    private Plurals() {}

    /** Formats a number with a regular English noun: {@code 1 topic}, {@code 2 topics}. */
    public static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }
}
