@NullMarked
package dev.handoff.lab.net;

import org.jspecify.annotations.NullMarked;
