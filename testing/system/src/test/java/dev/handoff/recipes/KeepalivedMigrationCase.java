package dev.handoff.recipes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.handoff.manual.Excerpt;
import dev.handoff.testbed.TestBed;
import dev.handoff.testbed.VirtualMachine;

/** Follows "Migrate from keepalived", and its way back, with Debian's keepalived. */
abstract class KeepalivedMigrationCase extends MigrationCase {

  /** The guide's allow list has this name. */
  private static final String CHECK = "/etc/keepalived/check-haproxy.sh";

  /** Starts keepalived with a weighted check that runs these lines. The first node is preferred. */
  void startKeepalived(String check) throws Exception {
    for (VirtualMachine node : bed.nodes()) {
      boolean isPreferred = node.equals(bed.nodes().getFirst());
      node.write(
          "/etc/keepalived/keepalived.conf",
          Resources.read("migration/keepalived.conf")
              .replace("@NAME@", node.name())
              .replace("@PRIORITY@", isPreferred ? "110" : "100")
              .replace("@SELF@", node.host().primary())
              .replace("@PEER@", bed.peerOf(node).host().primary()));
      node.write(CHECK, "#!/bin/sh\n" + check + "\n");
      node.write(
          "/etc/keepalived/take.sh",
          Resources.read("migration/take.sh")
              .replace("@INTERFACE@", bed.account().interfaceOf(node.host())));
      node.write("/usr/bin/aws", Resources.read("migration/aws").replace("@EC2@", TestBed.EC2));
      node.sh("chmod +x /etc/keepalived/*.sh /usr/bin/aws; systemctl start keepalived");
      awaitAnswerOf(bed.nodes().getFirst());
    }
  }

  void migrateFailOverAndRollBack() throws Exception {
    assertNoRequestIsLost(() -> {
      follow(Excerpt.KEEPALIVED_CONVERT);
      prepareNodes(Excerpt.KEEPALIVED_ALLOW_LIST.text());
      assertFalse(namesAMissingEntry(follow(Excerpt.KEEPALIVED_CHECK)));
      follow(Excerpt.KEEPALIVED_SWITCH_OVER);
      awaitStatusOk();
    });
    assertFailsOver();
    awaitStatusOk();
    for (VirtualMachine node : bed.nodes()) {
      assertEquals("", node.run("pidof keepalived").output().strip(), "keepalived still runs");
    }

    Requests requests = new Requests(requestAnsweredBy("node-.", 1));
    try (requests) {
      follow(Excerpt.KEEPALIVED_ROLL_BACK);
      awaitAnswerOf(bed.nodes().getFirst());
    }
    System.out.println("the longest downtime on the way back: " + requests.gap());
    assertFailsOver();
  }
}
