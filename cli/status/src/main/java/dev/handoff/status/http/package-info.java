/** The local HTTP server of the dashboard and the lab. */
@NullMarked
package dev.handoff.status.http;

import org.jspecify.annotations.NullMarked;
