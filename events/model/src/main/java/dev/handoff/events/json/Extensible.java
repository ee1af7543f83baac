package dev.handoff.events.json;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a type to which a later version may add kinds, and on whose kind no decision has to depend.
 * An object of this type that contains an unknown name is replaced by the result of the type's
 * method {@code public static T unknown(Map<String, String> members)}, which gets the object's
 * scalar members.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Extensible {}
