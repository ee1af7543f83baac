package dev.handoff.importer.model;

import java.util.List;
import java.util.stream.Stream;

/** A resource of a Pacemaker configuration: a primitive, a group or a clone. */
public sealed interface Entry {

  String id();

  int line();

  Settings meta();

  /** Returns the primitives in this entry, in order. */
  default Stream<Primitive> primitives() {
    return switch (this) {
      case Primitive primitive -> Stream.of(primitive);
      case Group group -> group.members().stream();
      case Clone clone -> clone.clonedEntry().primitives();
    };
  }

  /** A single Pacemaker resource, which one resource agent runs. */
  record Primitive(
      String id,
      int line,
      Agent agent,
      Settings parameters,
      Settings meta,
      List<Operation> operations)
      implements Entry {
    public Primitive {
      operations = List.copyOf(operations);
    }

    /** Returns a copy of this primitive with its meta-attributes replaced. */
    public Primitive withMeta(Settings newMeta) {
      return new Primitive(id, line, agent, parameters, newMeta, operations);
    }

    /** Returns this primitive merged with its template. */
    public Primitive withTemplate(Primitive template) {
      List<Operation> all = new java.util.ArrayList<>(operations);
      template.operations().stream()
          .filter(op -> operations.stream().noneMatch(op::isOverriddenBy))
          .forEach(all::add);
      return new Primitive(
          id,
          line,
          template.agent(),
          parameters.withDefaults(template.parameters()),
          meta.withDefaults(template.meta()),
          all);
    }
  }

  /** A Pacemaker group, whose members run on the same node and start in order. */
  record Group(String id, int line, Settings meta, List<Primitive> members) implements Entry {
    public Group {
      members = List.copyOf(members);
    }
  }

  /**
   * A Pacemaker clone, which runs a primitive or group on several nodes.
   *
   * @param promotable whether an instance can be promoted, as the primary of a database is
   */
  record Clone(String id, int line, Settings meta, boolean promotable, Entry clonedEntry)
      implements Entry {}

  /**
   * An operation that is configured for a Pacemaker resource.
   *
   * @param name the action, such as {@code start}, {@code stop} or {@code monitor}
   * @param settings all attributes of the operation, including its parameters
   * @param parameters the operation's instance attributes. They are empty unless the input is a
   *     CIB, because only a CIB distinguishes them from the other attributes.
   */
  record Operation(String name, int line, Settings settings, Settings parameters) {
    /** Returns an operation that passes no parameters of its own to the agent. */
    public static Operation withoutParameters(String name, int line, Settings settings) {
      return new Operation(name, line, settings, Settings.NONE);
    }

    /** Returns whether a primitive's operation overrides this template operation. */
    boolean isOverriddenBy(Operation primitiveOperation) {
      return name.equals(primitiveOperation.name) && role().equals(primitiveOperation.role());
    }

    private String role() {
      return settings.value("role", "Started");
    }
  }

  /** A node of the cluster. */
  record Node(String name, int line, Settings attributes) {}
}
