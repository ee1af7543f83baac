@NullMarked
package dev.handoff.lab.cloud;

import org.jspecify.annotations.NullMarked;
