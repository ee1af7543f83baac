/** Tests of what reads the files of SAM. */
@NullMarked
package dev.handoff.commands.stack;

import org.jspecify.annotations.NullMarked;
