@NullMarked
package dev.handoff.tools.acceptance;

import org.jspecify.annotations.NullMarked;
