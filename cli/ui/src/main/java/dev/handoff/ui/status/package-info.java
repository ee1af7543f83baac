/** Cluster status, for users and scripts. */
@NullMarked
package dev.handoff.ui.status;

import org.jspecify.annotations.NullMarked;
