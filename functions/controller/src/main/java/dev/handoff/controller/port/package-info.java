/**
 * The interfaces, called ports, through which the controller uses a cloud. The AWS and Oracle Cloud
 * modules implement them. All calls block, and contract tests check that the implementations behave
 * alike.
 *
 * <p>Start reading at {@code ClusterStore}.
 */
@NullMarked
package dev.handoff.controller.port;

import org.jspecify.annotations.NullMarked;
