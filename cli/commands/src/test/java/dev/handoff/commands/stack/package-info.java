/** Tests of the code that reads SAM configuration files. */
@NullMarked
package dev.handoff.commands.stack;

import org.jspecify.annotations.NullMarked;
