/** Settings and SDK clients for AWS. */
@NullMarked
package dev.handoff.aws.client;

import org.jspecify.annotations.NullMarked;
