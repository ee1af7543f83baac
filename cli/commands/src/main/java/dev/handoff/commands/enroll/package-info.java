/**
 * {@code handoff enroll}: installs the beacon on the nodes, or removes it.
 *
 * <p>Start reading at {@code EnrollCommand}.
 */
@NullMarked
package dev.handoff.commands.enroll;

import org.jspecify.annotations.NullMarked;
