package dev.handoff.installation.oci;

import java.util.Map;
import java.util.Set;

/**
 * A request to authorize.
 *
 * @param subject the caller, as named in policies
 * @param operation such as {@code UpdatePrivateIp}
 * @param permissions all required permissions
 * @param compartment the target's compartment
 * @param variables request variables, such as {@code target.stream.id}
 */
record ApiCall(
    String subject,
    String operation,
    Set<String> permissions,
    String compartment,
    Map<String, String> variables) {}
