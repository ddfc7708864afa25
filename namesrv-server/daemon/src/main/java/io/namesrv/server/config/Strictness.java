package io.namesrv.server.config;

/** Determines how the server treats questionable input. */
public enum Strictness {
    /** The input is accepted, and a warning is logged. */
    WARN,
    /** The input is rejected. */
    STRICT
}
