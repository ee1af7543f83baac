@NullMarked
package dev.handoff.status;

import org.jspecify.annotations.NullMarked;
