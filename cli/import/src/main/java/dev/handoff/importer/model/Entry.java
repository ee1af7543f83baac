package dev.handoff.importer.model;

import java.util.List;
import java.util.stream.Stream;

/** An entry in the resources section. */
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

  /** A single resource. */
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

    /** Returns this primitive with other meta-attributes. */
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

  /** Primitives that run together. */
  record Group(String id, int line, Settings meta, List<Primitive> members) implements Entry {
    public Group {
      members = List.copyOf(members);
    }
  }

  /**
   * An entry that runs on many nodes.
   *
   * @param promotable whether its instances have two roles
   */
  record Clone(String id, int line, Settings meta, boolean promotable, Entry clonedEntry)
      implements Entry {}

  /**
   * An operation of a primitive.
   *
   * @param name {@code start}, {@code stop}, {@code monitor} …
   * @param settings all its attributes, including its parameters
   * @param parameters its instance attributes; only a CIB tells them apart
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
