#!/bin/bash
# A clone runs on n1 and slightly prefers n2. When n2 joins, a cloned primitive runs on both nodes.
# A cloned group is stopped on n1: both of its instances are assigned to n2, although
# clone-node-max is 1. The result shown is that of this one transition.
# Hurt: the clients of the service on n1. Remedy: a stickiness above the location's score.
. "$(dirname "$0")/lib.sh"
packages pacemaker-cli-utils=2.1.5-1+deb12u1

nodes() { # CONTENT OF THE CLONE
  cat >/run/cib.xml <<END
<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.1"
    epoch="1" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config><cluster_property_set id="options">
      <nvpair id="fencing" name="stonith-enabled" value="false"/>
      <nvpair id="quorum" name="no-quorum-policy" value="ignore"/>
    </cluster_property_set></crm_config>
    <nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes>
    <resources><clone id="all">$1</clone></resources>
    <constraints><rsc_location id="wish" rsc="all" node="n2" score="50"/></constraints>
  </configuration>
  <status/>
</cib>
END
  crm_simulate --simulate --xml-file /run/cib.xml --node-up n1 --save-output /run/one.xml >/dev/null
  crm_simulate --run --xml-file /run/one.xml --node-up n2 |
    sed -nE 's/.*(Start|Move) +web.* (n[12]) +\).*/\2/p' | sort | xargs
}

look() {
  export CIB_shadow_dir=/run
  local web='<primitive id="web" class="ocf" provider="pacemaker" type="Dummy"/>'
  compare "instances of a primitive go to" "n1 n2" "n1 n2" "$(nodes "$web")"
  compare "instances of a group go to" "n1 n2" "n2 n2" "$(nodes "<group id='g'>$web</group>")"
}

machine look
