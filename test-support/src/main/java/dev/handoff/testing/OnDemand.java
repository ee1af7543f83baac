package dev.handoff.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/**
 * Marks a test that belongs to neither level, because it takes ten minutes or needs input from
 * outside the repository. Name it with {@code -Pfull,on-demand -Dtest=NAME}.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@Tag("on-demand")
public @interface OnDemand {}
