package dev.handoff.installation;

import dev.handoff.testing.Program;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Users copy the play into repositories whose pipelines run ansible-lint. */
@Requires(Tool.ANSIBLE_LINT)
final class AnsibleLintTest {

  @Test
  void thePlayPassesTheStrictestProfile(@TempDir Path folder) throws IOException {
    Files.copy(Policies.root().resolve("infra/ansible/patch.yaml"), folder.resolve("patch.yaml"));
    // It calls the other programs of its own Ansible.
    String path = Tool.ANSIBLE_LINT.path().toRealPath().getParent() + ":" + System.getenv("PATH");

    Program.of(Tool.ANSIBLE_LINT, "--offline", "--strict", "--profile=production", "patch.yaml")
        .with(Map.of("PATH", path, "LC_ALL", "C.UTF-8"))
        .run(folder)
        .orFail();
  }
}
