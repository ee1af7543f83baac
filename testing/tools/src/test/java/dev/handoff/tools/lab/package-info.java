@NullMarked
package dev.handoff.tools.lab;

import org.jspecify.annotations.NullMarked;
