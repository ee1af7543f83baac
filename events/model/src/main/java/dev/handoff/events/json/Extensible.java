package dev.handoff.events.json;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a type to which a later version of Handoff may add variants, without making stored data
 * unreadable for this version. Use it only if no decision has to depend on the variant.
 *
 * <p>The type must declare {@code public static T unknown(Map<String, String> members)}. If a JSON
 * object contains an unknown variant or enum constant, the reader passes the object's scalar
 * members to that method, and uses the result as a placeholder.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Extensible {}
