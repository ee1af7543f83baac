/** What beats, orders and datagrams say about the peer link; see docs/explanation/peer-link.md. */
@NullMarked
package dev.handoff.events.link;

import org.jspecify.annotations.NullMarked;
