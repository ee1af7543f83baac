package dev.handoff.importer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.importer.ImportResult.Imported;
import dev.handoff.importer.ImportResult.Refused;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class NotifyScriptSyntaxTest {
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

  @Test
  void anApostropheInACommentOfAnArrayOpensNoQuote() throws IOException {
    assertMovesWithoutLoss("A=(\n eipalloc-1 # the app's\n)\n" + ASSOCIATE + "${A[0]}");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "echo 'open",
        "echo \"open",
        "echo `open",
        "echo $(date",
        "echo ${A",
        "cat <<EOF",
        "if true; then",
        "f() {",
        "case a in a) :",
        "done",
        "echo a )",
        "select a in b; do :; done"
      })
  void reportsWhereTheTextCannotBeParsed(String line) throws IOException {
    assertLoses("true\n" + line + "\nMOVE\n", "n.sh:2: not carried over: the script from here on");
  }

  @Test
  void keepsTheCommandsBeforeASyntaxError() throws IOException {
    Samples.assertSpecContains(imported("MOVE\necho 'open"), "allocation: eipalloc-1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"( ", "$(", "${A:-", "\"$(", "{ ", "if ", "[[ ! ", "f() ", "$(("})
  void reportsNestingThatIsTooDeep(String opening) throws IOException {
    assertLoses(opening.repeat(5_000), "n.sh:1: not carried over: the script from here on");
  }

  @Test
  void refusesAScriptWithTooManySteps() throws IOException {
    String script = "for a in 1 2 3 4 5 6 7 8; do ".repeat(9) + ":" + "; done".repeat(9);

    assertTrue(assertInstanceOf(Refused.class, read(script)).why().contains("too long"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"case \"$3\"\nin\nMASTER) MOVE ;;\nesac", "case $3 in\n(MASTER) MOVE ;;\nesac"})
  void keepsTheFirstBranchOfACase(String script) throws IOException {
    assertMovesWithoutLoss(script);
  }

  @Test
  void aLocalVariableEndsWithItsFunction() throws IOException {
    assertMovesWithoutLoss("A=eipalloc-1; f() { local A=eipalloc-2; }; f; " + ASSOCIATE + "$A");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "[ $2 = w ] && [ $3 = MASTER ]",
        "[ $2 = w ] || [ $1 = GROUP ]",
        "! [ $2 = v ]",
        "[ -f /run/up ] && [[ $2 == w* ]]"
      })
  void evaluatesCombinedConditions(String condition) throws IOException {
    assertFalse(imported("if " + condition + "; then MOVE; fi").spec().contains("eipalloc-1"));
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
        "${SUDO:-}"
      })
  void findsTheCallBehindAWrapper(String wrapper) throws IOException {
    assertMovesWithoutLoss(wrapper + " MOVE");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "export A=eipalloc-2; sudo -u ha /etc/bin/take.sh",
        "A=eipalloc-2 env -i /etc/bin/take.sh",
        "export A=eipalloc-2; su - ha -c /etc/bin/take.sh"
      })
  void aWrapperMayDropExportedVariables(String script) throws IOException {
    write("take.sh", ASSOCIATE + "${A:-eipalloc-1}");

    assertMovesWithoutLoss(script);
  }

  @ParameterizedTest
  @ValueSource(strings = {"sudo -E", "sudo A=$A", "env -i A=$A", "sudo true;", "su ha -c"})
  void aWrapperMayPassVariablesOn(String wrapper) throws IOException {
    write("take.sh", ASSOCIATE + "$A");

    assertMovesWithoutLoss("export A=eipalloc-1; " + wrapper + " /etc/bin/take.sh");
  }

  @ParameterizedTest
  @ValueSource(strings = {"su - ha -c 'MOVE'", "runuser -l ha -c \"MOVE\""})
  void followsTheCommandOfAnotherUser(String script) throws IOException {
    assertMovesWithoutLoss(script);
  }

  @ParameterizedTest
  @ValueSource(strings = {"which aws", "command -v aws", "type -p aws"})
  void followsAProgramThatIsLookedUp(String lookup) throws IOException {
    assertMovesWithoutLoss("A=$(" + lookup + ")\n" + MOVE.replace("aws", "$A"));
  }

  @Test
  void anEmptyVariableGivesItsDefault() throws IOException {
    assertMovesWithoutLoss("A=\"\"\n" + ASSOCIATE + "${A:-eipalloc-1}");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "[ $# -eq 4 ] || exit 1; MOVE",
        "[ -f /a ] && exit; MOVE",
        "[ ${MODE:-a} = a ] || MOVE",
        "[ -f /a ] && A=1; [ \"$A\" = 1 ] || MOVE",
        "A=1; read A; [ \"$A\" = 1 ] || MOVE",
        "A=1; ((A++)); [ $A = 1 ] || MOVE",
        "A=1; while [ -f /a ]; do [ $A = 1 ] || MOVE; A=2; done",
        "set -- $(cat /a); [ -z \"$2\" ] || MOVE",
        "for a in {x,y}; do [ $a = y ] && MOVE; done",
        "if [ -f /a ]; then aws() { :; }; fi; MOVE"
      })
  void namesTheConditionOfACallThatMayRun(String script) throws IOException {
    String remarks = assertMovesWithoutLoss(script).remarks().toString();

    assertTrue(remarks.contains("under a condition"), remarks);
  }

  @Test
  void aRetryIsNoCondition() throws IOException {
    String script =
        "retry() { n=0; until \"$@\"; do n=$((n+1)); [ $n -ge 5 ] && return 1; done; }; retry MOVE";

    assertFalse(assertMovesWithoutLoss(script).remarks().toString().contains("under a condition"));
  }

  @Test
  void reportsScriptsThatAPatternNames() throws IOException {
    write("a.hook", "true");
    write("b.hook", MOVE);

    assertLoses("for f in /etc/bin/*.hook; do $f; done", "n.sh:1:");
  }
}
