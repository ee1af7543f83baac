/** Tests of what an acceptance run does on AWS. */
@NullMarked
package dev.handoff.tools.acceptance.aws;

import org.jspecify.annotations.NullMarked;
