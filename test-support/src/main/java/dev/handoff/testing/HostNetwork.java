package dev.handoff.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/**
 * Marks a test that changes the addresses or interfaces of this machine, or that fails if they
 * change, as a request of Chromium does. {@code .ci/test} runs such classes one at a time.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@Tag("host-network")
public @interface HostNetwork {}
