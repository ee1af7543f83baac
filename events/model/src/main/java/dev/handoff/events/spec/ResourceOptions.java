package dev.handoff.events.spec;

import dev.handoff.events.spec.GroupSpec.TargetRole;

/**
 * The effective Pacemaker meta-attributes of one resource. The resource's own value overrides its
 * group's value, which overrides the cluster's default.
 *
 * @param managed whether Handoff controls the resource, as opposed to only monitoring it
 * @param critical whether the whole group leaves a node on which this resource may not run. If
 *     false, this resource stops instead, and the resources listed before it stay on the node
 */
public record ResourceOptions(
    Meta meta, TargetRole targetRole, boolean managed, boolean critical) {}
