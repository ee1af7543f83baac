@NullMarked
package dev.handoff.lab.scenario;

import org.jspecify.annotations.NullMarked;
