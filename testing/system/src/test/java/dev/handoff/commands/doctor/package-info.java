@NullMarked
package dev.handoff.commands.doctor;

import org.jspecify.annotations.NullMarked;
