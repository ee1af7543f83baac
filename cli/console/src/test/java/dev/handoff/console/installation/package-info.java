@NullMarked
package dev.handoff.console.installation;

import org.jspecify.annotations.NullMarked;
