@NullMarked
package dev.handoff.oci.local;

import org.jspecify.annotations.NullMarked;
