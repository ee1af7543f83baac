/** {@code handoff validate}. */
@NullMarked
package dev.handoff.console.validate;

import org.jspecify.annotations.NullMarked;
