/**
 * Reads the YAML of a cluster spec. Works on the tree of nodes that the YAML library composes,
 * never on constructed objects: each node knows its line and column, and no tag in a file can name
 * a class to be loaded.
 *
 * <p>The classes named {@code …Reader} check shapes and types, and build the spec's records. {@link
 * dev.handoff.config.SpecChecks} and the other {@code …Checks} hold the ranges, forms and rules,
 * for YAML and JSON alike.
 */
@NullMarked
package dev.handoff.config;

import org.jspecify.annotations.NullMarked;
