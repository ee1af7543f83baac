/**
 * Implements {@code handoff doctor}, which finds problems that would prevent a failover and
 * suggests fixes. The checks are pure functions of the collected data, and change nothing.
 *
 * <p>Start reading at {@code DoctorCommand}.
 */
@NullMarked
package dev.handoff.commands.doctor;

import org.jspecify.annotations.NullMarked;
