package dev.handoff.config;

/** An element of a list with its origin, where the reader may have left out other elements. */
record Placed<T>(T value, Origin origin) {}
