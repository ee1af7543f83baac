package dev.handoff.init.account;

import dev.handoff.cli.CloudName;
import dev.handoff.cli.InvalidInputException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A read-only view of one region of an account. A lookup throws an {@link IOException} with the
 * cloud's message if the cloud denies it or does not answer.
 */
public interface CloudAccount extends AutoCloseable {

  /** Opens an account with the user's credentials. */
  interface Opener {
    /**
     * Opens an account.
     *
     * @param region null for the region of the user's profile
     * @param compartment the OCID of the compartment to read; empty on AWS
     * @throws InvalidInputException if the region is unknown
     * @throws IOException if there are no credentials
     */
    CloudAccount open(CloudName cloud, @Nullable String region, String compartment)
        throws InvalidInputException, IOException;
  }

  /** Returns the instances that are not terminated. */
  List<CloudResource> instances() throws IOException;

  /** Returns the primary network interface of an instance. */
  PrimaryInterface primaryInterface(String instance) throws IOException;

  /** Returns the Elastic IPs or the reserved public IPs. */
  List<CloudResource> publicIps() throws IOException;

  /** Returns the route tables of a VPC or VCN. */
  List<CloudResource> routeTables(String network) throws IOException;

  /** Returns the Terraform variables that identify the account, such as {@code region}. */
  Map<String, String> variables();

  @Override
  void close();
}
