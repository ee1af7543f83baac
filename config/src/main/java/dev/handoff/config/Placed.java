package dev.handoff.config;

/** A value with its position in the file. */
record Placed<T>(T value, Place place) {}
