@NullMarked
package dev.handoff.commands.installation;

import org.jspecify.annotations.NullMarked;
