@NullMarked
package dev.handoff.lab.client;

import org.jspecify.annotations.NullMarked;
