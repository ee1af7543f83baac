package dev.handoff.beacon.transport.oci;

import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import org.slf4j.Logger;

/**
 * The clock, executor and logger that the Oracle Cloud transport uses.
 *
 * @param nanoClock a monotonic clock
 * @param background runs slow work in the background
 * @param log receives errors and recoveries, from many threads
 */
record HostEnvironment(LongSupplier nanoClock, Executor background, Logger log) {}
