@NullMarked
package dev.handoff.oci;

import org.jspecify.annotations.NullMarked;
