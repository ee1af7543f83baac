package dev.handoff.events.json;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a boolean component that is rarely true. It is written only if it is true, and is read as
 * false if it is missing. This keeps heartbeats and orders small, because DynamoDB bills each write
 * by the kilobyte.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface OmittedIfFalse {}
