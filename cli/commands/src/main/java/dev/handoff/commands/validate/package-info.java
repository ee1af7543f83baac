/** {@code handoff validate}. */
@NullMarked
package dev.handoff.commands.validate;

import org.jspecify.annotations.NullMarked;
