/**
 * Reads and validates a cluster spec ({@code cluster.yaml}). The readers work on the YAML syntax
 * tree, so errors can name a line and column, and a YAML tag can never load a class.
 *
 * <p>The {@code …Reader} classes check structure and types, and build the spec's records. {@link
 * dev.handoff.config.SpecChecks} and the other {@code …Checks} classes validate the values, whether
 * the spec came from YAML or JSON.
 *
 * <p>Start reading at {@code SpecReader}.
 */
@NullMarked
package dev.handoff.config;

import org.jspecify.annotations.NullMarked;
