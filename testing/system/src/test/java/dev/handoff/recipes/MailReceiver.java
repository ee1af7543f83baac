package dev.handoff.recipes;

import dev.handoff.testbed.Host;
import dev.handoff.testbed.TestBed;
import dev.handoff.testbed.VirtualMachine;
import java.util.List;

/** A Postfix that accepts mail only from the floating address, as a partner's server would. */
record MailReceiver(VirtualMachine machine) {
  static VirtualMachine boot(TestBed bed, String packages) throws Exception {
    VirtualMachine machine = FarEnd.boot(bed, Host.SERVERS, packages);
    machine.sh(
        """
        postconf -e myhostname=receiver.example.org mydestination= mynetworks=10.0.1.50/32 \\
          smtpd_client_restrictions=permit_mynetworks,reject default_transport=discard \\
          smtpd_peername_lookup=no inet_interfaces=all inet_protocols=ipv4
        systemctl restart postfix@- || systemctl restart postfix
        """);
    return machine;
  }

  /** Waits until the owner has sent all its mail, and returns what the receiver has refused. */
  List<String> complaints(VirtualMachine owner) throws Exception {
    owner.await(
        "an empty queue", () -> owner.sh("postqueue -f; sleep 0.5; postqueue -j").isEmpty());
    String log = machine.sh("journalctl --unit='postfix*'  --output=cat");
    return log.contains("status=sent")
        ? log.lines().filter(line -> line.contains("reject:")).limit(1).toList()
        : List.of("the receiver has got no mail");
  }
}
