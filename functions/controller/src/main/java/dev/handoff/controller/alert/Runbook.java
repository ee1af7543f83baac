package dev.handoff.controller.alert;

/** The steps of each alert. PagedEntryTest generates this file; edit docs/guides/paged.md. */
final class Runbook {

  /** For each entry a line with its name after {@code #}, and then its steps. */
  static final String STEPS =
      """
      # flapping
      1. Run 'handoff status' to see whether the problem is there now.
      2. Follow the steps in the first alert about the problem.
      3. Compare its times with scheduled jobs and with the load on the node. To list them:
          handoff history
      # move-failed
      1. Run 'handoff doctor', and then the command that it prints. If the cloud's API is down, wait until it is back.
      2. If only the dry run of a ban, a drain or a failback has failed, Handoff asks again each minute. If the group has returned, allow another attempt:
          handoff cleanup GROUP
      # all-unreachable
      1. Look at the instances in the cloud console, and start those that are stopped.
      2. If they run, log in to one and run 'sudo handoff-beacon wait'. It prints why the heartbeat does not arrive.
      3. Run 'handoff doctor' to check the nodes' permissions and the store, which is where they write their heartbeats.
      4. Handoff resumes by itself as soon as one node reports. The heartbeats come from the beacon, which is Handoff's program on each node. If it is not running on a node, start it there:
          sudo systemctl start handoff-beacon
      # not-reached
      1. Try the address as a client. If it answers, look for a fault between the nodes.
      2. On the owner, look at the firewall, the security group, and the address that the service listens on.
      3. If the group has not moved by itself, try another node:
          handoff move GROUP
      # ban
      1. Ask whether the ban is still needed.
      2. Then lift it:
          handoff clear GROUP NODE
      # handover-begun
      1. Wait for the next alert, which says that the group has moved, or why it has not.
      2. You need not do anything. To follow the move:
          handoff status --watch
      # fallback-begun
      1. Run 'handoff explain GROUP' to see what rules out each node.
      2. Start or repair at least one node.
      3. The route returns by itself when a node has been healthy for a minute. If failures of a service keep the node out, clear them:
          handoff cleanup GROUP
      # cannot-fail-over
      1. Run 'handoff explain GROUP' to see what rules out each of the other nodes.
      2. Start a node that is stopped. End a standby with 'handoff online NODE', and a ban with 'handoff clear GROUP'.
      3. If earlier failures rule a node out, fix their cause and clear them:
          handoff cleanup GROUP
      # cannot-leave
      1. Run 'handoff explain GROUP' to see why it cannot move.
      2. If no other node exists, launch one now. If one is on standby, run 'handoff online NODE'.
      3. If maintenance is on, end it, and the group moves at once:
          handoff maintenance off
      # start-failed
      1. Log in to that node and run 'sudo handoff-beacon check'.
      2. Read the service's log with 'journalctl -u UNIT', and fix the cause.
      3. Then allow the group on that node again:
          handoff cleanup GROUP NODE
      # several-primaries
      1. Find out which node is right, for example with 'patronictl list'.
      2. If the wrong one has the address, keep clients away from it:
          handoff ban GROUP NODE
      3. Demote it with the database's own tools. Then lift the ban with 'handoff clear GROUP'.
      # group-partially-active
      1. Run 'handoff explain GROUP'. It shows what rules out each node, and the command that lifts a ban or a standby.
      2. If the service has failed, read its log on a node with 'journalctl -u UNIT', and fix the cause.
      3. After a failure of the service, let Handoff start it again:
          handoff cleanup GROUP
      # several-copies
      1. If all copies may run, give the service 'runs: everywhere'. If it is a database with replicas, replace the service by 'follows'. Then apply the spec.
      2. Otherwise stop the spare copies by hand, or let Handoff stop those that the mail names:
          handoff apply cluster.yaml --yes
      # takeover-failed
      1. On that node, read the log of the service that the mail names, and fix the cause.
      2. Clear the failure. A reboot of the node does that too. If the spec prefers this node, the group then moves there.
          handoff cleanup GROUP NODE
      # never-reached
      1. Try the address as a client, to see whether the group is served at all.
      2. Compare the port or the URL in the mail with what the service listens on, and correct the spec.
      3. If they are right, allow that port between the nodes, in security groups and host firewalls. This then no longer says that the check has never passed:
          handoff doctor
      # record-behind
      1. Apply your current spec, which is the file 'cluster.yaml'. Handoff then creates a new record and accepts the services where they are running, without stopping any of them:
          handoff apply cluster.yaml
      2. Set bans, standby marks and maintenance again if you had any.
      # maintenance-ending
      1. Ask whether the work is done.
      2. If it is, do nothing. Otherwise extend the maintenance:
          handoff maintenance on --lifetime 1h
      # maintenance
      1. Run 'handoff history' to see who turned it on, and ask whether the work is done.
      2. Then end it:
          handoff maintenance off
      # owner-changed
      1. Run 'handoff status' to see whether another node could take over now.
      2. On the old node, read 'journalctl -u handoff-beacon' and your service's log, and fix the cause.
      3. If a service had failed on the old node, that node can take over again once those failures have expired. If you do not want to wait for that, clear them now:
          handoff cleanup GROUP
      # group-stopped
      1. Read the reason for each node under 'Why' in the mail, or run 'handoff explain GROUP'.
      2. If a node is on standby, run 'handoff online NODE'. If it is banned, run 'handoff clear GROUP'.
      3. If the service has failed, read its log on a node with 'journalctl -u UNIT', and fix the cause.
      4. After a failure of the service, let Handoff start it again:
          handoff cleanup GROUP
      # failsafe
      1. Look for a recent change to the node's routes, security groups or permissions, and undo it.
      2. Do not restart a beacon meanwhile, because that can end this mode and cause a failover.
      3. The alert ends with the node's next heartbeat. To see why that does not arrive, run this on the node:
          sudo handoff-beacon wait
      # fence-refused
      Warning: Remove a node from the spec only if you know that its machine is off. Handoff takes your word for it and starts the service elsewhere, so a machine that still runs would run it a second time.
      1. Stop the instance yourself in the cloud console. If it cannot be stopped, as with a one-time spot instance, terminate it.
      2. If the failover does not continue within a minute, remove the node ('handoff manual replace-node', under 'If the node is dead').
      3. Afterwards, find the missing permission or tag, so that the next failover does not need you:
          handoff doctor
      # stop-failed
      1. Log in to the node, and find out what hangs with 'systemctl status UNIT'.
      2. Kill the service there. The group then continues its move to another node:
          sudo systemctl kill --signal=KILL UNIT
      3. If you cannot log in, or the service survives even that, reboot the instance in the cloud console. If the machine does not come back, stop it there, and only then remove the node ('handoff manual replace-node', under 'If the node is dead').
      # backup-not-reached
      1. On the backup, look at the firewall and the security group. A rule that was never saved is lost at a reboot.
      2. If clients do reach it, look for a fault on the way from the owner, which the mail names.
      3. The warning ends when the check passes. If the service is stopped on a backup, or only the floating address was closed, no check can see the repair. Then clear the failure yourself:
          handoff cleanup GROUP NODE
      # fence-unconfirmed
      Warning: Remove a node from the spec only if you know that its machine is off. Handoff takes your word for it and starts the service elsewhere, so a machine that still runs would run it a second time.
      1. Look at the instance in the cloud console, and at your provider's status page.
      2. If you know that the machine is off, delete the node from 'cluster.yaml'. Otherwise wait: Handoff keeps asking.
      3. If you have deleted the node in step 2, apply the changed spec. The failover then continues at once:
          handoff apply cluster.yaml
      # standby
      1. Ask whether the work on the node is done.
      2. Then end the standby:
          handoff online NODE
      # node-unreachable
      1. Look at the instance in the cloud console, and start it if it is stopped.
      2. If it runs, log in and run 'sudo handoff-beacon wait'. It prints why the heartbeat does not arrive. A machine can also be unreachable because its disk hangs or has failed, or because its conntrack table is full; 'dmesg' shows both.
      3. If the machine is lost for good, replace it ('handoff manual replace-node', under 'If the node is dead').
      4. The alert ends with the node's next heartbeat. If its beacon is not running, start it there:
          sudo systemctl start handoff-beacon
      # owner-unreachable
      1. Run 'handoff explain GROUP' to see what rules out each of the others.
      2. If one is on standby, run 'handoff online NODE'. If it is banned, run 'handoff clear GROUP'.
      3. Look at the unreachable instance in the cloud console, and start it if it is stopped.
      4. If earlier failures rule the other node out, clear them, and the group moves there:
          handoff cleanup GROUP
      # plan-refused
      1. Read the node's reason under 'Why' in the mail.
      2. Allow the program ('handoff manual beacon', under 'Allowed programs') in 'beacon_settings', or take it out of the spec and apply that.
      3. After you have changed 'beacon_settings', roll that out ('handoff manual beacon', under 'Allowed programs') with 'handoff enroll'. If you write 'beacon.yaml' yourself, restart the beacon instead. Its services keep running:
          sudo systemctl restart handoff-beacon
      # cannot-start
      1. Read the reason under 'Why' in the mail, and repair the unit or its configuration on that node.
      2. The node checks again by itself. To confirm your fix there:
          sudo handoff-beacon check
      # cluster-destroyed
      1. Ask the person whom the mail names whether that was intended.
      2. If it was a mistake, create the cluster again. Handoff adopts the node that serves:
          handoff apply cluster.yaml
      # check-unavailable
      1. Log in to the node and run 'sudo handoff-beacon check'. It shows why.
      2. If the command is refused, allow it ('handoff manual beacon', under 'Allowed programs') in 'beacon_settings', and roll that out ('handoff manual beacon', under 'Allowed programs') with 'handoff enroll'.
      3. If the mistake is in the spec, correct it and apply it:
          handoff apply cluster.yaml
      # resource-recovered
      1. When you have time, read the service's log on that node with 'journalctl -u UNIT'.
      2. You need not do anything, because failures expire. To reset the count now:
          handoff cleanup SERVICE NODE
      # resource-failed
      1. On that node, read the service's log with 'journalctl -u UNIT', and fix the cause.
      2. With 'on-fail: block', check whether the service still runs there, because Handoff has not stopped it.
      3. Then clear the failure, so that Handoff manages the service again:
          handoff cleanup SERVICE NODE
      # failure-not-handled
      1. Ask whether somebody is working on the service.
      2. If the spec is the reason, start the service yourself with 'sudo systemctl start UNIT'.
      3. If maintenance is the reason, end it, and Handoff restarts the service:
          handoff maintenance off
      # never-passed
      1. The mail says who ran that 'apply', and when. 'handoff history' shows what it changed.
      2. If the spec is right, repair the service. Otherwise correct the spec:
          handoff apply cluster.yaml
      # fails-everywhere
      1. Look in the mail for 'The spec was changed shortly before'. A monitor with a wrong port or path makes a healthy service look failed. If so, correct the spec and run 'handoff apply cluster.yaml'.
      2. Otherwise log in to the node, run 'sudo handoff-beacon check', and read 'journalctl -u UNIT'.
      3. To stop the restarts while you work, run 'handoff maintenance on', and afterwards 'handoff maintenance off'.
      4. After the fix, clear the failures, so that the group can fail over again:
          handoff cleanup GROUP
      # cannot-restart
      1. Read the reason under 'Why' in the mail, and repair the configuration on that node. Do not restart the service before that.
      2. The node checks again within a minute. To confirm your fix:
          handoff status
      # drift-found
      1. Ask who has just run 'terraform apply' or used the cloud console. The cloud's audit log has the call.
      2. If it was Terraform, tell it to ignore the address ('handoff manual settings', under 'Keep Terraform from undoing a failover').
      3. The alert ends by itself. If you want the address on another node, move it through Handoff:
          handoff move GROUP NODE
      # address-contested
      1. Run 'handoff history --kind drift-found' to see where the address was found. The cloud's audit log names the caller.
      2. Look for Pacemaker, keepalived or a cron job on the nodes, for a pipeline that runs Terraform, and with 'handoff status --all' for a second cluster.
      3. Turn the other tool off. The alert ends half an hour after the last move. For keepalived, follow these steps ('handoff manual from-keepalived', under '4. Switch over'), and then check the address:
          handoff status
      # group-down
      1. Run 'handoff explain GROUP'. It shows what the group waits for, and the command that ends the wait.
      2. On the node that it names, read 'journalctl -u handoff-beacon' and your service's log, and fix the cause.
      3. If failures keep the group from starting, clear them:
          handoff cleanup GROUP
      # constraint-expiring
      1. Decide whether that node is ready to serve.
      2. If it is, do nothing. If it is not, keep the group away from it for another hour:
          handoff ban GROUP NODE --lifetime 1h
      # address-unreadable
      1. Run 'handoff doctor'. It names the resource.
      2. If the resource was deleted on purpose, remove it from 'cluster.yaml'. If it was created again, write its new ID there.
      3. Then apply the spec. After 'handoff init', run 'terraform apply' first, so that a new resource gets its permission:
          handoff apply cluster.yaml
      # move-refused
      1. Run 'handoff doctor', and then the command that it prints.
      2. Then make the node a candidate again:
          handoff cleanup GROUP NODE
      # address-move-refused
      1. Read the cloud's answer under 'Why' in the mail.
      2. Run 'handoff doctor'. It names the missing tag or permission, and prints the command that restores it.
      3. Run the command that it has printed. Handoff repeats the refused call by itself, and waits longer after each attempt. It also prefers other nodes to the one for which the move was refused, so clear that refusal after your fix:
          handoff cleanup GROUP
      # failover-denied
      1. If Terraform has removed the tag, tell it to ignore that tag ('handoff manual settings', under 'Keep Terraform from undoing a failover'), or it will do so again.
      2. Let 'doctor' find the resource that has lost its tag. It prints a command that restores the tag, which you then run:
          handoff doctor
      # record-too-large
      1. Run 'handoff doctor', and fix the alert topic if it reports a problem there.
      2. Otherwise remove groups or nodes from 'cluster.yaml'.
      3. Apply the smaller spec:
          handoff apply cluster.yaml
      # decision-loop
      1. Run 'handoff status' to see whether clients are served.
      2. Save the output of 'handoff history --json', and send it with a bug report.
      3. If the group keeps moving, pause Handoff, and move the address yourself in the cloud console:
          handoff maintenance on
      # move-limit-reached
      1. Run 'handoff history --group GROUP' to see why it kept moving, and fix that.
      2. The move limit ends by itself at the time that the mail gives. To end it now:
          handoff cleanup GROUP
      # member-changed
      1. Read the reason under 'Why' in the mail.
      2. If the instance has never sent a heartbeat, read '/var/log/cloud-init-output.log' on it. Usually the user data has failed to install the beacon.
      3. Correct the launch template, or go back to its former version.
      4. The next launch ends the alert. To watch for it:
          handoff status --watch
      # nodes-differ
      1. Read each node's value under 'Why' in the mail. On a node with 'no value', the probe's command fails.
      2. Find out which node has the right files, copy them to the others, and reload the service there.
      3. The warning ends when the values agree. To see them:
          handoff status
      # link-down
      1. Allow UDP port 7447 ('handoff manual peer-link', under 'Open the port') between the nodes, in their security groups and in their own firewalls.
      2. The alert ends by itself. To check each pair of nodes:
          handoff doctor
      """;

  private Runbook() {}
}
