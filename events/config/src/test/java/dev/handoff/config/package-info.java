@NullMarked
package dev.handoff.config;

import org.jspecify.annotations.NullMarked;
