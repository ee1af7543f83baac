package dev.handoff.installation.terraform;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.commands.init.InitCommand;
import dev.handoff.installation.Infra;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import dev.handoff.testing.oci.Records;
import dev.handoff.testing.oci.Tenancy;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/**
 * Tries the lines that {@code handoff init} prints for a user's Terraform with Oracle's provider.
 */
@Requires(Tool.TERRAFORM)
class OwnTerraformOnOracleTest {

  private static final String BACKUP = "ocid1.vnic.oc1..backup";

  @TempDir Path folder;

  @Test
  void aSavedPlanNeitherUndoesAFailoverNorDeletesThePublicIp() throws IOException {
    Infra.copy(folder.resolve("infra"));
    Path module = Files.createDirectory(folder.resolve("own"));
    String text;
    try (var in = Objects.requireNonNull(getClass().getResourceAsStream("own-oci.tf"))) {
      text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
    Files.writeString(module.resolve("main.tf"), text);
    try (Tenancy tenancy = new Tenancy(Duration.ZERO, folder);
        Terraform own = Terraform.onOracle(tenancy, module)) {
      own.apply();
      own.with(Map.of("edited", "true"));
      assertEquals(
          Set.of(
              "oci_core_instance.node",
              "oci_core_private_ip.this",
              "oci_core_public_ip.this",
              "oci_core_route_table.this"),
          own.changes());

      String printed = init("public-ip --private-ip 10.0.0.50/24") + init("route --ip 192.168.9.9");
      for (var block :
          Pattern.compile("(?m)^(  # oci_.*\n)(  lifecycle .*\n)")
              .matcher(printed)
              .results()
              .toList()) {
        text = text.replaceFirst(Pattern.quote(block.group(1)), block.group(2));
      }
      Files.writeString(module.resolve("main.tf"), text);
      assertEquals(
          Set.of(), own.changes(), () -> own.run("show", "-no-color", "next.plan").output());
      tenancy.records.of("privateip").getFirst().addProperty("vnicId", BACKUP);
      tenancy.oci.policy(request -> request.method().equals("GET"));

      String applied = own.run("apply", "-no-color", "next.plan").output();

      assertTrue(applied.contains("0 added, 0 changed, 0 destroyed"), applied);
      assertEquals(
          List.of(BACKUP),
          tenancy.records.of("privateip").stream().map(ip -> Records.text(ip, "vnicId")).toList());
    }
  }

  private String init(String address) throws IOException {
    StringWriter printed = new StringWriter();
    InitCommand init =
        new InitCommand(
            (_, _, _) -> {
              throw new IOException("offline");
            },
            folder,
            Optional::empty);
    String options =
        "--cloud oci --offline --cluster web --node a,b --service none --address " + address;
    new CommandLine(init)
        .setOut(new PrintWriter(printed))
        .execute(
            (options.replace(' ', '\n') + "\n--output=" + Files.createTempDirectory(folder, "web"))
                .split("\n", -1));
    return printed.toString();
  }
}
