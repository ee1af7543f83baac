@NullMarked
package dev.handoff.lab;

import org.jspecify.annotations.NullMarked;
