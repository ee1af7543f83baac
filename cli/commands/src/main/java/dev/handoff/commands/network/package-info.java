/** Reads from EC2 what the preflight needs to know about a spec's network. */
@NullMarked
package dev.handoff.commands.network;

import org.jspecify.annotations.NullMarked;
