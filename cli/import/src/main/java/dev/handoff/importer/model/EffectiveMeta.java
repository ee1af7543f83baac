package dev.handoff.importer.model;

import dev.handoff.events.spec.Score;
import dev.handoff.importer.model.Settings.Setting;
import org.jspecify.annotations.Nullable;

/**
 * The Pacemaker meta-attributes that apply to a resource after inheritance. Unset attributes have
 * Pacemaker's defaults.
 *
 * @param id the name by which messages refer to the resource
 * @param settings the resource's own meta-attributes, merged with those that it inherits
 */
public record EffectiveMeta(String id, Settings settings) {

  /**
   * Returns the effective meta-attributes of a child resource, whose own values override the values
   * inherited from this object.
   */
  public EffectiveMeta withChild(Entry child) {
    return new EffectiveMeta(child.id(), child.meta().withDefaults(settings));
  }

  /** Returns a meta-attribute, or null if it is absent or has the special value {@code default}. */
  public @Nullable Setting get(String name) {
    return Values.isDefault(settings.value(name, "default")) ? null : settings.get(name);
  }

  /**
   * Returns a meta-attribute such as {@code priority} or {@code resource-stickiness} as a score, or
   * 0 if it is not set.
   *
   * @throws MalformedConfigurationException if the value is neither a number nor an infinity
   */
  public Score score(String name) throws MalformedConfigurationException {
    return Values.parseScore(id + ": " + name, get(name));
  }

  /**
   * Returns the {@code migration-threshold}, or INFINITY if it is not set. A negative value is
   * treated as 1.
   *
   * @throws MalformedConfigurationException if the value is neither a number nor an infinity
   */
  public Score migrationThreshold() throws MalformedConfigurationException {
    Score threshold =
        get("migration-threshold") == null ? Score.INFINITY : score("migration-threshold");
    return threshold.value() < 0 ? Score.of(1) : threshold;
  }

  /**
   * Returns whether {@code is-managed} is on and {@code maintenance} is off.
   *
   * @throws MalformedConfigurationException if one of the two is neither true nor false
   */
  public boolean isManaged() throws MalformedConfigurationException {
    return parseBooleanAttribute("is-managed", true)
        && !parseBooleanAttribute("maintenance", false);
  }

  /**
   * Returns the value of the {@code critical} meta-attribute, which defaults to true.
   *
   * @throws MalformedConfigurationException if the value is neither true nor false
   */
  public boolean isCritical() throws MalformedConfigurationException {
    return parseBooleanAttribute("critical", true);
  }

  private boolean parseBooleanAttribute(String name, boolean defaultValue)
      throws MalformedConfigurationException {
    Setting setting = get(name);
    return setting != null ? Values.parseBoolean(id + ": " + name, setting) : defaultValue;
  }

  /**
   * Returns whether the {@code target-role} is a role that only promotable clones have, such as
   * Promoted.
   */
  public boolean hasCloneRole() {
    return settings.value("target-role", "").matches("(?i)promoted|unpromoted|master|slave");
  }

  /**
   * Returns whether the {@code target-role} is Stopped.
   *
   * @throws MalformedConfigurationException if the role is unknown
   */
  public boolean isStopped() throws MalformedConfigurationException {
    Setting role = get("target-role");
    if (role != null && !hasCloneRole() && !role.value().matches("(?i)started|stopped")) {
      throw new MalformedConfigurationException(
          role.line(), 0, id + ": unknown target-role " + Texts.truncate(role.value()));
    }
    return role != null && role.value().equalsIgnoreCase("stopped");
  }
}
