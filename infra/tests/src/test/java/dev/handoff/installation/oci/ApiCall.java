package dev.handoff.installation.oci;

import java.util.Map;
import java.util.Set;

/**
 * A request, as Oracle's authorization sees it.
 *
 * @param subject who asks, as a policy names him
 * @param operation such as {@code UpdatePrivateIp}
 * @param permissions that the operation asks for; all of them are needed
 * @param compartment of what it is about
 * @param variables what the request says beside that, such as {@code target.stream.id}
 */
record ApiCall(
    String subject,
    String operation,
    Set<String> permissions,
    String compartment,
    Map<String, String> variables) {}
