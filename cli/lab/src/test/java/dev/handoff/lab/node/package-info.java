@NullMarked
package dev.handoff.lab.node;

import org.jspecify.annotations.NullMarked;
