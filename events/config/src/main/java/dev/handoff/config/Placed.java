package dev.handoff.config;

/**
 * A parsed list element with its position in the file. The element's index cannot identify that
 * position, because the reader skips elements that it cannot read.
 */
record Placed<T>(T value, Origin origin) {}
