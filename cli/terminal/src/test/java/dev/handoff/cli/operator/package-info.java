@NullMarked
package dev.handoff.cli.operator;

import org.jspecify.annotations.NullMarked;
