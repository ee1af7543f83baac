package dev.handoff.importer.keepalived;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs scripts with bash and an {@code aws} that records its arguments, and compares the trace. */
final class ShellDifferentialTest {
  private static final int SCRIPTS = Integer.getInteger("handoff.shell-differential", 100);

  @TempDir Path folder = Path.of("");

  @BeforeEach
  void writeOtherScripts() throws IOException {
    write("aws", "#!/bin/sh\n{ printf '<%s>' \"$@\"; echo; } >>\"$CALLS\"\n");
    write("vars", "V=sourced\ng() { aws g \"$@\"; }\nreturn\naws never\n");
    write("child", "#!/bin/bash\naws child \"${E:-none}\" \"${N:-none}\" \"$@\"\nE=2\nexit 1\n");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "f() { echo a | while read -r l; do :; done; }; f; aws a",
        "case $3 in BACKUP) echo | while read l; do :; done;; MASTER) aws a;; esac",
        "cat <<EOF; cat <<'END'\nDon't $(aws a)\nEOF\n$(aws b)\nEND\naws c",
        "A=$(cat <<EOF\n) it's\nEOF\n); aws a",
        "T=(\n a # the app's\n 'b c'\n); for t in \"${T[@]}\" ${T[*]}; do aws \"$t\"; done",
        "( # it's\n aws a ); : $(case a in a) aws b;; esac)",
        "R=a; g() { aws $R; R=c; }; f() { local R=$1; g; aws $R; }; f b; aws $R",
        "f() { declare A=1; declare -g B=2; export C=3; }; A=0; f; aws $A $B $C",
        "f() { local A; aws \"$A\"; }; A=a; f; A=b f",
        "f() { exit; }; aws a; (f); aws b; f; aws c",
        "f() { [ $1 = a ]; }; f a && aws a; f b || aws b; ! f b && aws c",
        "E=; aws ${E:-a} ${E-b} \"${E:+c}\" ${U:-d e} ${U:-\"f g\"} ${E:=h} $E",
        "V=10.0.0.5/24; aws ${V%/*} ${V#*/} ${V%%.*} ${V##*.} ${3,,}",
        ". \"$(dirname \"$0\")/vars\"; g $V; aws $(basename $0)",
        "export E=1; N=1; ${0%/*}/child a || aws $E; N=2 bash -e ${0%/*}/child",
        "bash -c 'aws $1 \"$0\"' a b; eval \"A=c; aws \\$A\"; sh -ec \"aws $3\"",
        "timeout -k 1 30 aws a; nohup aws b; env -u X Y=1 nice -n 1 aws c; time aws d",
        "aws() { command aws --region r \"$@\"; }; aws a; exec aws b; aws c",
        "while [ $# -gt 0 ]; do aws $1; shift; done",
        "for a; do aws $a; done; for a in; do aws never; done",
        "IFS=,; A=a,b; aws $A c,d \"$*\"",
        "aws $'a\\tb' \"\\$a \\a \\\"\" 'a'\"b\"\\c \"`echo \\\"d\\\"`\" $ {} [ a\\\nb",
        "aws a >/dev/null b 2>&1 <<<c; cat <(aws d); aws e & wait",
        "[[ $3 =~ ^(MASTER|a b)$ ]]; (( 1 < (2) )); : $((1 << 2)); aws a",
        "case 'a*' in a\\?) aws a;; \"a*\") aws b;; esac; [[ ab == \"a*\" ]] || aws c",
        "function f() ( aws a ); g-h ()\n{ aws b; }; f; g-h"
      })
  void tracesTheCallsOfEachForm(String script) throws Exception {
    assertSameCalls(script);
  }

  @Test
  void tracesTheCallsOfNestedForms() throws Exception {
    for (int seed = 0; seed < SCRIPTS; seed++) {
      assertSameCalls(RandomScript.of(seed));
    }
  }

  private void assertSameCalls(String script) throws Exception {
    String line = write("notify", "#!/bin/bash\n" + script + "\n") + " INSTANCE VI_1 MASTER";
    List<ShellCommand> traced =
        ShellTrace.of(new Directive("conf", 1, List.of()), line, this::find);

    assertFalse(traced.stream().anyMatch(ShellCommand::unreadable), script);
    assertEquals(
        callsOfBash(line),
        traced.stream()
            .filter(command -> command.program().equals("aws"))
            .map(command ->
                command.words().stream().skip(1).collect(Collectors.joining("><", "<", ">")))
            .toList(),
        script);
  }

  private List<String> callsOfBash(String line) throws IOException, InterruptedException {
    Path calls = Files.writeString(folder.resolve("calls"), "");
    ProcessBuilder builder =
        new ProcessBuilder("bash", "-c", "bash " + line)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD);
    builder.environment().clear();
    builder.environment().put("PATH", folder + ":" + System.getenv("PATH"));
    builder.environment().put("CALLS", calls.toString());
    Process bash = builder.start();
    try {
      bash.getOutputStream().close();
      assertTrue(bash.waitFor(60, TimeUnit.SECONDS), "bash did not end");
    } finally {
      bash.destroyForcibly();
    }
    return Files.readAllLines(calls);
  }

  private List<Source> find(String from, String path) {
    try {
      return List.of(new Source(path, Files.readString(folder.resolve(from).resolveSibling(path))));
    } catch (IOException e) {
      return List.of();
    }
  }

  private Path write(String name, String text) throws IOException {
    Path file = Files.writeString(folder.resolve(name), text);
    return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
  }
}
