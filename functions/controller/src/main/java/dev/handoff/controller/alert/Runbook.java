package dev.handoff.controller.alert;

/** The steps of each alert. PagedEntryTest generates this file; edit docs/guides/paged.md. */
final class Runbook {

  /** For each entry a line with its name after {@code #}, and then its steps. */
  static final String STEPS =
      """
      # group-down
      1. Acknowledge the page, but do not resolve it manually. Handoff usually resolves it one to three minutes after a confirmed recovery, and does not send it again if the outage returns before then.
      2. If the email says 'its outside-check fails', suspect the owner's firewall or security group. Leave that node with 'handoff move GROUP', and test the address as a client would. If the old owner cannot reach the new one either, the command exits with 1, and the page stays open until you have repaired the old owner.
      3. If the email says 'has failed the outside-check itself', test the address as a client would. If it does not answer, run 'handoff move GROUP'. If it answers, repair the former owner's firewall or shut that node down, and then run 'handoff cleanup GROUP'.
      4. Run 'handoff explain GROUP' to see what is blocking the group.
      5. On the node named in the output, read 'journalctl -u handoff-beacon' and the service's log with 'journalctl -u UNIT', and fix the cause. If a start is making progress, as in a crash recovery, let it finish. If it hangs, go to another node with 'handoff move GROUP'.
      6. If you need to move the address and the services manually, first run 'handoff maintenance on', and then reassign the address ('handoff manual manual-takeover', under '3. Reassign the addresses'). Stop an exclusive service on the old node, even if it is still starting, before you start it on the new one. 'handoff status' warns if you have missed one. When you run 'handoff maintenance off', Handoff adopts the node that has the address and runs the services. It returns the group to its old owner if another node still runs an exclusive service, or cannot report that it does not.
      7. Clear the failures only after the fix. During an overload, clearing them causes more failovers:
          handoff cleanup GROUP
      # all-unreachable
      1. Look at the instances in the cloud console, and start those that are stopped.
      2. If the instances are running, log in to one of them and run 'sudo handoff-beacon wait'. It prints why the heartbeat does not arrive.
      3. Run 'handoff doctor' to check the nodes' permissions and the state store, where the nodes write their heartbeats.
      4. Handoff resumes automatically as soon as one node sends a heartbeat. Heartbeats come from the beacon, Handoff's agent on each node. If the beacon is not running, start it:
          sudo systemctl start handoff-beacon
      # drain-blocked
      1. Run 'handoff explain GROUP' to see why the group cannot move.
      2. If no other node exists, launch one now. If another node is on standby, run the command that 'explain' shows for it.
      3. If maintenance mode is on, turn it off so that the group can move immediately:
          handoff maintenance off
      # several-primaries
      1. Find out which node should be the primary, for example with 'patronictl list'.
      2. If the address points to the wrong node, keep clients away from it. This command bans the node that has the address:
          handoff ban GROUP
      3. Demote the wrong primary with the database's own tools. Then lift the ban with 'handoff clear GROUP'.
      # record-behind
      1. Apply your current spec, which is the file 'cluster.yaml'. Handoff then creates a new record and accepts the services where they are running, without stopping any of them:
          handoff apply cluster.yaml
      2. If you had banned nodes, put nodes on standby or turned on maintenance mode, run those commands again.
      # source-check-on
      1. Turn the check off with the command under 'Why' in the email. 'handoff doctor' prints the same command.
      2. If the email says 'It is the owner', and you cannot turn the check off at once, run 'handoff status'. If it shows a backup that can take over, run 'handoff move GROUP'.
      3. If Terraform manages the node, set 'source_dest_check = false' on its 'aws_instance' or 'aws_network_interface', or on Oracle Cloud 'skip_source_dest_check = true' on its VNIC. Otherwise Terraform will turn the check on again.
      4. If a switchover to NODE was refused in the meantime, clear that refusal:
          handoff cleanup GROUP
      # address-contested
      1. Run 'handoff history --kind drift-found' to see where the address was found. The cloud's audit log names the caller.
      2. Look for Pacemaker, keepalived or a cron job on the nodes, and for a pipeline that runs Terraform. Run 'handoff status --all' to check whether a second cluster uses the same address.
      3. Turn the other tool off. The alert ends half an hour after the last move. For keepalived, follow these steps ('handoff manual from-keepalived', under '5. Switch over'), and then check the address:
          handoff status
      # address-unreadable
      1. Run 'handoff doctor'. It names the resource.
      2. If the resource was deleted on purpose, remove it from 'cluster.yaml'. If it was created again, write its new ID there.
      3. If you set up the cluster with 'handoff init', run 'terraform apply' so that the controller gets permission to use the new resource. Then apply the spec:
          handoff apply cluster.yaml
      # failover-denied
      1. If Terraform has removed the tag, tell it to ignore that tag ('handoff manual settings', under 'Keep Terraform from undoing a failover'). Otherwise Terraform will remove the tag again.
      2. Find the resource that has lost its tag with the following command. Then run the suggested command to restore the tag:
          handoff doctor
      # record-too-large
      1. Run 'handoff doctor', and fix the alert topic if it reports a problem there.
      2. Otherwise remove groups or nodes from 'cluster.yaml'.
      3. Apply the smaller spec:
          handoff apply cluster.yaml
      # decision-loop
      1. Run 'handoff status' to see whether clients are served.
      2. Save the output of 'handoff history --json', and send it with a bug report.
      3. If the group keeps moving, pause Handoff with the following command. Then move the address in the cloud console, and the services on the nodes. When maintenance ends, Handoff adopts the node that has the address and runs the services.
          handoff maintenance on
      # cloud-check-failed
      1. Carry out the fix that the alert names. If Terraform manages the resource, change it there, or its next run undoes the fix.
      2. Repeat the checks. The warning ends within two minutes of the repair.
          handoff doctor
      # unknown-event
      1. Look the event up in the manual of the later version, and check the cluster:
          handoff status
      # unknown-warning
      1. Look the warning up in the manual of the later version, fix its cause, and check the cluster:
          handoff doctor
      # flapping
      1. Run 'handoff status' to see whether the problem is there now.
      2. Follow the steps in the first alert about the problem.
      3. Check whether the problem coincides with scheduled jobs or with high load on the node. To see when it occurred:
          handoff history
      # route-table-missing
      1. Remove the table from the route's 'tables' in 'cluster.yaml', or write the ID of its replacement there. Do the same in the setting 'dynamodb_route_tables' ('handoff manual settings', under 'On AWS'), or 'EndpointRouteTables' with SAM, if that lists the table.
      2. If you set up the cluster with 'handoff init', run 'terraform apply', or 'handoff enroll' with SAM. Then apply the spec:
          handoff apply cluster.yaml
      # move-failed
      1. Run 'handoff doctor', and then run the command that it suggests. If the cloud's API is down, wait until it is back.
      2. Handoff tests the move with a dry run first. If that dry run failed for a ban, a drain or a failback, Handoff retries every minute. If the move itself failed and was rolled back, allow another attempt:
          handoff cleanup GROUP
      # outside-check-failed
      1. Connect to the address as a client would. If the service responds, look for a network problem between the nodes.
      2. On the owner, look at the firewall, the security group, and the address that the service listens on.
      3. If the group has not moved automatically, try another node:
          handoff move GROUP
      4. After the move, test the address as a client again, because a failed outside check does not roll this move back. Until you repair the old node, it may wrongly report that the new owner cannot be reached.
      # ban
      1. Ask whether the ban is still needed.
      2. If the ban is no longer needed, remove it:
          handoff clear GROUP NODE
      # node-powered-off
      1. If the email says 'until you start it', start the instance of NODE with the command under 'Why', or in the cloud console. The node returns as a backup. Then read the log of its last boot, and fix the cause:
          sudo journalctl --boot -1 --pager-end
      2. Check that the cluster can fail over again:
          handoff status
      # handover-begun
      1. Wait for the next alert, which says that the group has moved, or why it has not.
      2. No action is needed. To follow the move:
          handoff status --watch
      # fallback-begun
      1. Run 'handoff explain GROUP' to see why each node is ineligible.
      2. Start or repair at least one node.
      3. Handoff moves the route back when a node has been healthy for a minute. If a node is ineligible because of earlier service failures, fix their cause and then clear them:
          handoff cleanup GROUP
      # cannot-fail-over
      1. Run 'handoff explain GROUP' to see why the other nodes cannot take over.
      2. If a node is stopped, start it. If it is on standby or banned, run the command that 'explain' shows for it.
      3. If a node is ineligible because of earlier failures, fix the cause and then clear the failures:
          handoff cleanup GROUP
      # start-failed
      1. Log in to NODE and run 'sudo handoff-beacon check'.
      2. Read the service's log with 'journalctl -u UNIT', and fix the cause.
      3. Then allow the group on NODE again:
          handoff cleanup GROUP NODE
      # group-partially-active
      1. Run 'handoff explain GROUP'. It shows why each node is ineligible, and the command that lifts a ban or a standby.
      2. If the service has failed, read its log on a node with 'journalctl -u UNIT', and fix the cause.
      3. After you have fixed the service, clear its failures so that Handoff starts it again:
          handoff cleanup GROUP
      # optional-service-down
      1. Run 'handoff status' to see why the service is down.
      2. On NODE, read the service's log with 'journalctl -u UNIT', and fix the cause. If you do not need the service, set 'target-role: stopped' on it in the spec instead.
      3. After the fix, clear its failures so that Handoff starts it now:
          handoff cleanup GROUP NODE
      # multiple-active
      1. If the service can safely run on all nodes, set 'runs: everywhere' on it. If it is a database with replicas, replace the service with 'follows'. Then apply the spec.
      2. To keep only the copy on the node that already has the address, you can stop the other copies manually. You cannot keep the copy on a different node in this way, because Handoff cannot distinguish a manual stop from a restart.
      3. Otherwise, run 'handoff status' to see which copy Handoff would keep. Then allow Handoff to stop the other copies:
          handoff apply cluster.yaml --yes
      # takeover-failed
      1. On NODE, read the service's log with 'journalctl -u UNIT', and fix the cause.
      2. If the email says 'outside-check', look at the firewall and the security group of NODE, and at the address that the service listens on.
      3. After the fix, clear the failure with the following command, or by rebooting the node. If the spec prefers this node, the group then moves to it.
          handoff cleanup GROUP NODE
      # outside-check-never-passed
      1. Connect to the address as a client would, to see whether the group is served at all.
      2. Compare the port or the URL in the email with what the service listens on, and correct the spec.
      3. If the spec is correct, allow that port between the nodes in the security groups and host firewalls. Then confirm that the problem is no longer reported:
          handoff doctor
      # maintenance-ending
      1. Find out whether the maintenance work is finished.
      2. If it is, do nothing. Otherwise extend the maintenance:
          handoff maintenance on --lifetime 1h
      # maintenance
      1. Run 'handoff history' to see who turned it on, and ask whether the work is done.
      2. If the work is done, turn maintenance mode off:
          handoff maintenance off
      # owner-changed
      1. Run 'handoff status' to see whether another node could take over now.
      2. Find out what went wrong on NODE, and fix it. If the machine is running, read 'journalctl -u handoff-beacon' there, and the service's log with 'journalctl -u UNIT'.
      3. If a service failed there, that node can take over again after the failures expire. To clear them after the fix:
          handoff cleanup GROUP
      # group-stopped
      1. Read the reason for each node under 'Why' in the email, or run 'handoff explain GROUP'.
      2. If a node is on standby or banned, run the command that is shown as its fix.
      3. If the service has failed, read its log on a node with 'journalctl -u UNIT', and fix the cause.
      4. After you have fixed the service, clear its failures so that Handoff starts it again:
          handoff cleanup GROUP
      # failsafe
      1. Look for a recent change to the node's routes, security groups or permissions, and undo it.
      2. Do not restart the beacon on any node while this alert is open. A restart can end failsafe mode and cause a failover.
      3. The alert ends with the node's next heartbeat. To see why heartbeats are not arriving, run this on NODE:
          sudo handoff-beacon wait
      # cannot-stop
      1. Read the reason under 'Why' in the email. Log in to NODE, and end the service yourself or repair its stop action. Once a 'command' service has ended, delete '/run/handoff/services/SERVICE.stopping' if that file exists.
      2. The beacon tries again within seconds, and then stops the rest of the group. To confirm your fix:
          handoff status
      3. If the service cannot be ended, reboot NODE.
      # fence-refused
      Warning: Remove a node from the spec only if you know that its machine is off. Handoff does not verify this before it starts the service on another node. If the machine is still running, the service will run on both nodes.
      1. Stop the instance of NODE yourself in the cloud console. If it cannot be stopped, as with a one-time spot instance, terminate it.
      2. If the failover does not continue within a minute, remove the node ('handoff manual replace-node', under 'If the node is dead').
      3. Afterwards, find the missing permission or tag, so that the next failover completes automatically:
          handoff doctor
      # stop-failed
      1. If 'on-fail: block' has left the service running, run 'handoff cleanup GROUP', so that Handoff may stop it. Otherwise, log in to NODE, and find the hanging process with 'systemctl status UNIT'.
      2. Kill the hanging service with 'sudo systemctl kill --signal=KILL UNIT'. For a 'command' service, end its processes, and then delete its file in '/run/handoff/services' whose name ends in 'stopping', if there is one. The group then continues its move to another node. To follow it:
          handoff status --watch
      3. If you cannot log in, or the service cannot be killed, reboot the instance in the cloud console. If the machine does not come back, stop it in the console, and only then remove the node ('handoff manual replace-node', under 'If the node is dead').
      # backup-outside-check-failed
      1. On NODE, look at the firewall and the security group. A host firewall rule that was not saved is lost when the node reboots.
      2. If clients can reach the backup, look for a network problem between the backup and the active node. The email names both nodes.
      3. The warning ends when the check passes. The check cannot detect your fix if the service does not run on backups, or if only the floating IP was blocked. In those cases, clear the failure manually:
          handoff cleanup GROUP NODE
      # fence-unconfirmed
      Warning: Remove a node from the spec only if you know that its machine is off. Handoff does not verify this before it starts the service on another node. If the machine is still running, the service will run on both nodes.
      1. Look at the instance of NODE in the cloud console, and at your provider's status page.
      2. If you know that the machine is off, delete NODE from 'cluster.yaml'. Otherwise, wait while Handoff keeps retrying.
      3. If you have deleted the node in step 2, apply the changed spec. The failover then continues at once:
          handoff apply cluster.yaml
      # standby
      1. Ask whether the work on the node is done.
      2. If the work is done, bring the node back online:
          handoff online NODE
      # node-unreachable
      1. Look at the instance of NODE in the cloud console, and start it if it is stopped.
      2. If the instance is running, log in and run 'sudo handoff-beacon wait'. It prints why the heartbeat does not arrive. A machine can also be unreachable because its disk hangs or has failed, or because its conntrack table is full; 'dmesg' shows these faults.
      3. If the machine is permanently lost, replace it ('handoff manual replace-node', under 'If the node is dead').
      4. The alert ends with the node's next heartbeat. If its beacon is not running, start it there:
          sudo systemctl start handoff-beacon
      # owner-unreachable
      1. Run 'handoff explain GROUP' to see why the other nodes cannot take over.
      2. If another node is on standby or banned, run the command that 'explain' shows for it.
      3. Look at the instance of NODE in the cloud console, and start it if it is stopped.
      4. If another node is ineligible because of earlier failures, fix their cause. Then clear the failures so that the group can move to it:
          handoff cleanup GROUP
      # plan-refused
      1. Read the node's reason under 'Why' in the email.
      2. Allow the program ('handoff manual beacon', under 'Allowed programs') in 'beacon_settings', or remove the program from the spec and apply the spec again.
      3. After you have changed 'beacon_settings', deploy the change ('handoff manual beacon', under 'Allowed programs') with 'handoff enroll'. If you write 'beacon.yaml' yourself, restart the beacon instead. Your services keep running during the restart:
          sudo systemctl restart handoff-beacon
      # cannot-restart
      1. Read the reason under 'Why' in the email, and repair the unit, the program or its configuration on NODE. Do not restart the service until the fault is fixed.
      2. The node checks again within a minute. To confirm your fix:
          handoff status
      # cannot-start
      1. Read the reason under 'Why' in the email, and repair the unit, the program or its configuration on NODE.
      2. The node checks again automatically. To confirm your fix there:
          sudo handoff-beacon check
      # cluster-destroyed
      1. The email says who ran the command. Ask that person whether it was intended.
      2. If it was a mistake, create the cluster again. Handoff adopts the services on the node where they are running:
          handoff apply cluster.yaml
      # probe-fails
      1. Log in to NODE and run 'sudo handoff-beacon check'. It shows what the probe checks.
      2. Repair or start that service. Handoff restarts nothing for a failed probe.
      3. If the email says 'a manual move holds the group there', run 'handoff clear GROUP', so that the probe can move the group again.
      4. If the probe passes on another node, you can move the group away:
          handoff move GROUP
      # check-unavailable
      1. Log in to NODE and run 'sudo handoff-beacon check'. It shows why the check cannot run.
      2. If the command is refused, allow it ('handoff manual beacon', under 'Allowed programs') in 'beacon_settings', and deploy the change ('handoff manual beacon', under 'Allowed programs') with 'handoff enroll'.
      3. If the mistake is in the spec, correct it and apply it:
          handoff apply cluster.yaml
      # resource-recovered
      1. When you have time, read the service's log on NODE with 'journalctl -u UNIT'.
      2. No further action is needed, because failures expire. To reset the count now:
          handoff cleanup SERVICE NODE
      # resource-failed
      1. On NODE, read the service's log with 'journalctl -u UNIT', and fix the cause.
      2. If the email says 'on-fail: block', check whether the service still runs there, because Handoff has not stopped it.
      3. Then clear the failure, so that Handoff manages the service again:
          handoff cleanup SERVICE NODE
      # fails-everywhere
      1. If the email says 'The spec was changed shortly before', review the change of the spec. A monitor with the wrong port or path reports a healthy service as failed. If you find a mistake, correct the spec and run 'handoff apply cluster.yaml'.
      2. If the email says 'still starting after its start-timeout', read the service's log on NODE with 'journalctl -u UNIT'. If the unit is making progress, as in a crash recovery, wait: Handoff lets it finish, but an apply that changes the service may begin the start again. If it hangs, stop it with 'sudo systemctl stop UNIT', and Handoff retries.
      3. If the service runs and only fails its monitor, suspect overload, which a failover cannot fix. Check the load on NODE, and look in the log for a limit on connections, such as 'worker_connections' in nginx or 'MaxRequestWorkers' in Apache. Both write it to their error log in '/var/log'. Then look for a shared dependency of the monitor, such as a database or a host behind a tunnel.
      4. Otherwise log in to NODE, run 'sudo handoff-beacon check', and read the service's log with 'journalctl -u UNIT'.
      5. To stop the restarts while you work, run 'handoff maintenance on', and afterwards 'handoff maintenance off'.
      6. Only after the fix, clear the failures, so that the group can fail over again. During an overload, clearing them causes more failovers:
          handoff cleanup GROUP
      # failure-not-handled
      1. Ask whether someone is working on the service.
      2. If the spec is the reason, start the service yourself on NODE with 'sudo systemctl start UNIT'.
      3. If maintenance mode is the reason, turn it off so that Handoff restarts the service:
          handoff maintenance off
      # never-passed
      1. The email says who applied the change, and when. Run 'handoff history' to see what changed.
      2. If the spec is right, repair the service. Otherwise correct the spec:
          handoff apply cluster.yaml
      # resource-killed
      1. On NODE, read the service's log with 'journalctl -u UNIT'. It shows whether the service was hung or still working.
      2. If it was still working, raise its 'stop-timeout' in the spec. A failover from a hung service then takes longer. Apply the change:
          handoff apply cluster.yaml
      # drift-found
      1. Ask who has just run 'terraform apply' or used the cloud console. The cloud's audit log shows who made the API call, and 'handoff history --kind drift-found' shows each time that it has happened, and the repair.
      2. If it was Terraform, tell it to ignore the address ('handoff manual settings', under 'Keep Terraform from undoing a failover').
      3. The alert ends automatically. If you want the address on another node, move it through Handoff:
          handoff move GROUP
      # constraint-expiring
      1. If the group may go where the spec places it, do nothing.
      2. If the email says 'The manual ban', you can instead keep the group away from NODE for another hour:
          handoff ban GROUP NODE --lifetime 1h
      3. If the email says 'The manual move', you can instead keep the group on NODE for another hour:
          handoff move GROUP NODE --lifetime 1h
      # move-refused
      1. Run 'handoff doctor', and then run the command that it suggests.
      2. Then clear the failure, so that the group can move to this node again:
          handoff cleanup GROUP NODE
      # address-move-refused
      1. Read the cloud's answer under 'Why' in the email.
      2. Run 'handoff doctor'. It names the missing tag or permission, and prints the command that restores it.
      3. Run the suggested command. Handoff retries the refused call automatically, with increasing delays. Handoff also avoids the node that the address could not move to, so clear the failure after your fix:
          handoff cleanup GROUP
      # move-limit-reached
      1. Run 'handoff history --group GROUP' to see why it kept moving, and fix that.
      2. The move limit ends automatically at the time that the email gives. To end it now:
          handoff cleanup GROUP
      # member-changed
      1. Read the reason under 'Why' in the email.
      2. If the instance has never sent a heartbeat, read '/var/log/cloud-init-output.log' on it. Usually the user data has failed to install the beacon.
      3. Correct the launch template, or go back to its previous version.
      4. The next launch ends the alert. To watch for it:
          handoff status --watch
      # nodes-differ
      1. Read each node's value under 'Why' in the email.
      2. Find out which node has the right files, copy them to the others, and reload the service there.
      3. The warning ends when the values agree. To see them:
          handoff status
      # link-down
      1. Allow UDP port 7447 ('handoff manual peer-link', under 'Open the port') between the nodes, in their security groups and in their own firewalls.
      2. The alert ends automatically. To check each pair of nodes:
          handoff doctor
      """;

  private Runbook() {}
}
