package dev.handoff.importer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.importer.draft.ImportResult;
import dev.handoff.importer.draft.ImportResult.Imported;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The scan finds the plain calls of a script, and marks what it cannot know. */
final class NotifyScriptScanTest {
  private static final String CONF =
      "vrrp_instance v {\nvirtual_ipaddress { 10.0.0.5 }\nnotify /etc/bin/n.sh\n}\n";
  private static final String ASSOCIATE = "aws ec2 associate-address --allocation-id ";
  private static final String MOVE = ASSOCIATE + "eipalloc-1";

  @TempDir Path folder = Path.of("");

  private void write(String name, String text) throws IOException {
    Files.writeString(Files.createDirectories(folder.resolve("bin")).resolve(name), text);
  }

  private ImportResult read(String script) throws IOException {
    write("n.sh", script.replace("MOVE", MOVE));
    Path file = Files.writeString(folder.resolve("k.conf"), CONF);
    return new Importer(file.toString(), "spec", null).read(file);
  }

  private Imported imported(String script) throws IOException {
    return assertInstanceOf(Imported.class, read(script));
  }

  private static List<String> losses(Imported imported) {
    return imported.remarks().stream()
        .filter(remark -> remark.matches(".*\\.sh:[0-9]+: not carried over.*"))
        .map(remark -> remark.replaceFirst("^\\S*/", ""))
        .toList();
  }

  private Imported assertMovesWithoutLoss(String script) throws IOException {
    Imported imported = imported(script);
    Samples.assertSpecContains(imported, "allocation: eipalloc-1");
    assertEquals(List.of(), losses(imported));
    return imported;
  }

  private void assertLoses(String script, String remark) throws IOException {
    Imported imported = imported(script);
    assertTrue(
        losses(imported).stream().anyMatch(loss -> loss.startsWith(remark)),
        imported.remarks().toString());
    assertFalse(imported.complete());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "f() {\necho a | while read -r l; do echo $l; done\n}\nMOVE",
        "case $3 in\nBACKUP) echo a | while read l; do :; done ;;\nMASTER) MOVE ;;\nesac"
      })
  void readsOnAfterALoopInAPipeline(String script) throws IOException {
    assertMovesWithoutLoss(script);
  }

  @Test
  void anApostropheInAHereDocumentOpensNoQuote() throws IOException {
    assertMovesWithoutLoss("usage() {\ncat <<EOF\nDon't.\nEOF\n}\nMOVE");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"echo 'open", "echo \"open", "echo `open", "echo $(date", "(echo a", "cat <<EOF"})
  void reportsWhereTheTextCannotBeParsed(String line) throws IOException {
    assertLoses("true\n" + line + "\nMOVE\n", "n.sh:2: not carried over: the script from here on");
  }

  @Test
  void keepsTheCommandsBeforeASyntaxError() throws IOException {
    Samples.assertSpecContains(imported("MOVE\necho 'open"), "allocation: eipalloc-1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"( ", "$(", "\"$(", "$(("})
  void reportsNestingThatIsTooDeep(String opening) throws IOException {
    assertLoses(opening.repeat(5_000), "n.sh:1: not carried over: the script from here on");
  }

  @Test
  void aScriptThatCallsItselfEndsWithAMark() throws IOException {
    assertLoses("/etc/bin/n.sh; /etc/bin/n.sh", "n.sh:1:");
  }

  @Test
  void aValueThatKeepsDoublingIsUnknown() throws IOException {
    StringBuilder script = new StringBuilder("A0=eipalloc-1\n");
    for (int i = 1; i <= 64; i++) {
      script.append("A%d=$A%d$A%d\n".formatted(i, i - 1, i - 1));
    }
    assertLoses(script + ASSOCIATE + "$A64", "n.sh:66:");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "case \"$3\"\nin\nMASTER) MOVE ;;\nBACKUP|FAULT) ;;\nesac",
        "if [[ $2 = v && $3 = MASTER ]]; then MOVE; fi",
        "R=$(MOVE 2>&1) || logger \"$R\"",
        "echo \"result: `MOVE`\"",
        "function up { MOVE; }\nup",
        "up() { MOVE; }; up",
        "n=0; until MOVE; do n=$((n+1)); ((n > 5)) && break; done",
        "sh -c 'MOVE'",
        "A=$(which aws); $A ec2 associate-address --allocation-id eipalloc-1",
        "P=eipalloc; export A=\"${P}-1\" # it's ours\n" + ASSOCIATE + "\\\n$A"
      })
  void findsACallWhereverItStands(String script) throws IOException {
    assertMovesWithoutLoss(script);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "A=eipalloc-1; f() { local A=eipalloc-2; }; f; CALL $A",
        "A=eipalloc-1; CALL $A; A=eipalloc-2",
        "A=eipalloc-1; A+=2; CALL $A",
        "A=eipalloc-1; read A; CALL $A",
        "A=eipalloc-1; for A in a b; do CALL $A; done",
        "A=eipalloc-$(cat /etc/id); CALL $A",
        "A=(eipalloc-1 eipalloc-2); CALL ${A[1]}",
        "CALL ${A:-eipalloc-1}"
      })
  void anIdThatIsNotPlainIsLeftToFillIn(String script) throws IOException {
    Imported imported = imported(script.replace("CALL", ASSOCIATE));
    Samples.assertSpecContains(imported, "allocation: eipalloc-FILL-IN");
    Samples.assertSpecContains(imported, "--allocation-id: its value is not written");
  }

  @ParameterizedTest
  @ValueSource(strings = {"shift; CALL $1", "f() { CALL $1; }; f $2", "set -- $2; CALL $1"})
  void anArgumentThatMayBeAnotherIsLeftToFillIn(String script) throws IOException {
    write("take.sh", script.replace("CALL", ASSOCIATE));
    Samples.assertSpecContains(
        imported("/etc/bin/take.sh eipalloc-1 eipalloc-2"), "allocation: eipalloc-FILL-IN");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        ". \"$(dirname \"$0\")/vars\"",
        "source ${0%/*}/vars",
        "cd `dirname $0`; . ./vars",
        "D=$(cd \"$(dirname \"${BASH_SOURCE[0]}\")\" && pwd); . $D/vars",
        ". \"$(dirname \"$(readlink -f \"$0\")\")/vars\"",
        "[ -f /etc/bin/vars ] && . /etc/bin/vars"
      })
  void followsAFileBesideTheScript(String line) throws IOException {
    write("vars", "A=eipalloc-1\n");

    assertMovesWithoutLoss(line + "\n" + ASSOCIATE + "$A");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "echo \"$(date) $(hostname)\"",
        "logger \"state -> $3\"",
        "LOG=/var/log/a; echo a | tee -a $LOG",
        "exec >>/var/log/a 2>&1"
      })
  void loggingIsNoLoss(String line) throws IOException {
    assertMovesWithoutLoss(line + "\nMOVE");
  }

  @ParameterizedTest
  @ValueSource(strings = {"echo a | tee /etc/a", "{ echo a; } >/etc/a", ">/etc/a"})
  void reportsAWrittenFile(String line) throws IOException {
    assertLoses(line, "n.sh:1:");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "timeout 30",
        "/usr/bin/timeout -k 5 --signal=TERM 30s",
        "sudo -E -u root",
        "nohup nice -n 5",
        "env -i A=b",
        "flock -w 5 /run/a.lock",
        "$SUDO"
      })
  void findsTheCallBehindAWrapper(String wrapper) throws IOException {
    assertMovesWithoutLoss(wrapper + " MOVE");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "su - ha -c 'MOVE'",
        "eval \"$CALL\"",
        "sudo mysql -e stop",
        "R=$(mysql -e stop)",
        "echo ${A:-$(mysql -e stop)}",
        "retry() { \"$@\"; }; retry mysql",
        "bash <<EOF\nMOVE\nEOF"
      })
  void reportsAnyOtherCommand(String script) throws IOException {
    assertLoses(script, "n.sh:1:");
  }

  @Test
  void reportsScriptsThatAPatternNames() throws IOException {
    write("a.hook", "true");
    write("b.hook", MOVE);

    assertLoses("for f in /etc/bin/*.hook; do $f; done", "n.sh:1:");
  }
}
