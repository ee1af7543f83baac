package dev.handoff.tools.simulate;

import dev.handoff.importer.cib.Element;
import dev.handoff.importer.model.Entry;
import dev.handoff.importer.model.MalformedConfigurationException;
import dev.handoff.importer.model.Settings;
import dev.handoff.importer.model.UnsupportedFeatureException;
import java.util.Locale;

/** The reaction to a failed operation, from mildest to most severe. */
enum OnFail {
  IGNORE,
  RECOVER,
  MIGRATE,
  BLOCK,
  STOP,
  STANDBY;

  /** Returns whether the reaction persists after a later success. */
  boolean isPersistent() {
    return this == MIGRATE || this == STOP || this == STANDBY;
  }

  /** Returns the operation's setting, else the op_defaults value, else the default for its kind. */
  static OnFail of(Cib cib, CibResource resource, Operation operation)
      throws MalformedConfigurationException, UnsupportedFeatureException {
    Entry.Operation configured = resource.operation(operation.key());
    boolean own = configured != null && configured.settings().get("on-fail") != null;
    Settings meta = cib.settings(configured);
    if (meta.get("role_after_failure") != null) {
      throw new UnsupportedFeatureException("role_after_failure");
    }
    boolean stop = operation.task().equals("stop");
    String value = meta.value("on-fail", "").toLowerCase(Locale.ROOT);
    if (stop && (value.equals("standby") || value.equals("demote") || value.equals("stop"))) {
      value = "";
    }
    return switch (value) {
      case "" -> byDefault(cib, resource, stop);
      case "restart" -> RECOVER;
      case "ignore", "nothing" -> IGNORE;
      case "stop" -> STOP;
      case "standby" -> STANDBY;
      case "migrate" -> MIGRATE;
      case "block" -> block(resource, own);
      case "fence" -> {
        if (cib.fencing()) {
          throw new UnsupportedFeatureException("on-fail=fence of resource " + resource.id());
        }
        yield STOP;
      }
      default ->
          throw new UnsupportedFeatureException(
              "on-fail=%s of resource %s".formatted(value, resource.id()));
    };
  }

  private static OnFail byDefault(Cib cib, CibResource resource, boolean stop)
      throws UnsupportedFeatureException {
    if (stop && cib.fencing()) {
      throw new UnsupportedFeatureException("a failed stop of resource " + resource.id());
    }
    return stop ? BLOCK : RECOVER;
  }

  /** Pacemaker disables the failure-timeout only if the operation itself sets block. */
  private static OnFail block(CibResource resource, boolean own)
      throws UnsupportedFeatureException {
    if (!own && resource.settings().meta().failureTimeout().isPositive()) {
      throw new UnsupportedFeatureException("failure-timeout with on-fail=block as a default");
    }
    return BLOCK;
  }

  /** Returns whether a history entry is a failure of an operation that itself sets block. */
  static boolean blocks(CibResource resource, Element operation)
      throws MalformedConfigurationException {
    String key = resource.key(operation);
    String id = operation.get("id", "");
    boolean failed = Operation.targetRc(operation) != Operation.rc(operation);
    Entry.Operation op = resource.operation(key);
    return op != null
        && op.settings().value("on-fail", "").equals("block")
        && (id.equalsIgnoreCase(resource.id() + "_last_failure_0")
            || (id.equalsIgnoreCase(key) && failed));
  }
}
