/** The local HTTP server of the dashboard and the lab. */
@NullMarked
package dev.handoff.ui.http;

import org.jspecify.annotations.NullMarked;
