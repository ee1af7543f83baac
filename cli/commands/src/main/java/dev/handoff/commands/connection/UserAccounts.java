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

/** Opens an account for {@code handoff init}, with the credentials that all commands use. */
public record UserAccounts(Map<String, String> environment) implements CloudAccount.Opener {

  @Override
  public CloudAccount open(CloudName cloud, @Nullable String region, String compartment)
      throws InvalidInputException, IOException {
    try {
      return cloud == CloudName.aws ? aws(region) : oci(region, compartment);
    } catch (IllegalArgumentException e) {
      // The SDKs report a missing key file or a malformed endpoint as an illegal argument.
      throw new IOException(e.getMessage(), e);
    }
  }

  private CloudAccount aws(@Nullable String given)
      throws InvalidInputException, NoCredentialsException {
    AwsAccess access = AwsAccess.of(environment);
    access.check();
    Region region =
        given == null ? access.region().orElseThrow(UserAccounts::noRegion) : Region.of(given);
    return new Ec2Inventory(region, access::endpoint, access.credentials());
  }

  private CloudAccount oci(@Nullable String given, String compartment)
      throws InvalidInputException, NoCredentialsException {
    var credentials = OciAccess.credentials(environment);
    String region = given;
    if (region == null
        && credentials instanceof RegionProvider provider
        && provider.getRegion() != null) {
      region = provider.getRegion().getRegionId();
    }
    if (region == null) {
      throw noRegion();
    }
    Map<String, String> profile = new HashMap<>(OciAccess.forTerraform(environment, credentials));
    OciAccess.profileFault(environment).ifPresent(fault -> profile.put("profile_fault", fault));
    return new OciInventory(
        region,
        environment.getOrDefault("HANDOFF_OCI_ENDPOINT", ""),
        compartment,
        credentials,
        profile);
  }

  private static InvalidInputException noRegion() {
    return new InvalidInputException("your profile names no region; add --region");
  }
}
