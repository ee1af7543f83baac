/** Cluster status, for users and scripts. */
@NullMarked
package dev.handoff.status;

import org.jspecify.annotations.NullMarked;
