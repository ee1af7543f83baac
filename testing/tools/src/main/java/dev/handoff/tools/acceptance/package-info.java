/** An acceptance run causes and measures failovers on a cluster that Terraform has created. */
@NullMarked
package dev.handoff.tools.acceptance;

import org.jspecify.annotations.NullMarked;
