/** The lab's local HTTP server. The dashboard uses only its token generator. */
@NullMarked
package dev.handoff.ui.http;

import org.jspecify.annotations.NullMarked;
