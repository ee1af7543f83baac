package dev.handoff.testbed;

/**
 * An alert that was published to the topic.
 *
 * @param event its attribute of that name, such as {@code owner-changed}
 * @param severity {@code info}, {@code warning} or {@code critical}
 */
public record Mail(String event, String severity, String subject, String text) {}
