/** Reads {@code keepalived.conf} and the shell scripts that it names. Nothing is executed. */
@NullMarked
package dev.handoff.pacemaker.keepalived;

import org.jspecify.annotations.NullMarked;
