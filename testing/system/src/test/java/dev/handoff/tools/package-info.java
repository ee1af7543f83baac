@NullMarked
package dev.handoff.tools;

import org.jspecify.annotations.NullMarked;
