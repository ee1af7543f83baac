/** Tests of {@code handoff enroll} that need no machine. */
@NullMarked
package dev.handoff.commands.enroll;

import org.jspecify.annotations.NullMarked;
