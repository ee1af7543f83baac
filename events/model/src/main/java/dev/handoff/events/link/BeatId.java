package dev.handoff.events.link;

/** Identifies one beat of a node. */
public record BeatId(String boot, long sequence) {}
