/** Publishes the controller's alerts to an SNS topic. */
@NullMarked
package dev.handoff.aws.sns;

import org.jspecify.annotations.NullMarked;
