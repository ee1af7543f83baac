package dev.handoff.commands.connection;

import com.oracle.bmc.auth.RegionProvider;
import dev.handoff.commands.account.CloudAccount;
import dev.handoff.commands.account.Ec2Inventory;
import dev.handoff.commands.account.OciInventory;
import dev.handoff.commands.installation.AwsAccess;
import dev.handoff.commands.installation.NoCredentialsException;
import dev.handoff.commands.installation.OciAccess;
import dev.handoff.ui.CloudName;
import dev.handoff.ui.InvalidInputException;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.regions.Region;

/**
 * Opens an account for {@code handoff init} and {@code handoff enroll}, with the credentials that
 * all commands use.
 */
public record UserAccounts(Map<String, String> environment) implements CloudAccount.Opener {

  @Override
  public CloudAccount open(CloudName cloud, @Nullable String region, String compartment)
      throws InvalidInputException, IOException {
    try {
      return cloud == CloudName.aws ? openAwsAccount(region) : openOciAccount(region, compartment);
    } catch (IllegalArgumentException e) {
      // Convert the exception, so that it is not reported as a crash. The SDKs throw
      // IllegalArgumentException for setup errors, such as a missing key file or a malformed
      // endpoint.
      throw new IOException(e.getMessage(), e);
    }
  }

  private CloudAccount openAwsAccount(@Nullable String requestedRegion)
      throws InvalidInputException, NoCredentialsException {
    AwsAccess access = AwsAccess.of(environment);
    access.requireCredentials();
    Region region =
        requestedRegion == null
            ? access.region().orElseThrow(UserAccounts::missingRegionError)
            : Region.of(requestedRegion);
    return new Ec2Inventory(region, access::endpoint, access.credentials());
  }

  private CloudAccount openOciAccount(@Nullable String requestedRegion, String compartment)
      throws InvalidInputException, NoCredentialsException {
    var credentials = OciAccess.loadCredentials(environment);
    String region = requestedRegion;
    if (region == null
        && credentials instanceof RegionProvider provider
        && provider.getRegion() != null) {
      region = provider.getRegion().getRegionId();
    }
    if (region == null) {
      throw missingRegionError();
    }
    Map<String, String> profile =
        new HashMap<>(OciAccess.terraformProviderSettings(environment, credentials));
    OciAccess.findTerraformProfileProblem(environment)
        .ifPresent(fault -> profile.put("profile_fault", fault));
    return new OciInventory(
        region,
        environment.getOrDefault("HANDOFF_OCI_ENDPOINT", ""),
        compartment,
        credentials,
        profile);
  }

  private static InvalidInputException missingRegionError() {
    return new InvalidInputException("your profile names no region; add --region");
  }
}
