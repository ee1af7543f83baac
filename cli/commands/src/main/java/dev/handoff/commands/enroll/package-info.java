/** {@code handoff enroll}: installs the beacon on the nodes, or removes it. */
@NullMarked
package dev.handoff.commands.enroll;

import org.jspecify.annotations.NullMarked;
