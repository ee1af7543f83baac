/** Tests of acceptance runs. */
@NullMarked
package dev.handoff.tools.acceptance.terraform;

import org.jspecify.annotations.NullMarked;
