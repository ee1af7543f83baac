#!/bin/bash
# "Started" is the role of every ordinary resource, and a location that names a node applies with
# role="Started". A location rule with role="Started" is valid too, but it is never applied.
# Hurt: clusters whose rule should keep a resource off a node. Remedy: remove the role.
. "$(dirname "$0")/lib.sh"
packages pacemaker-cli-utils=2.1.5-1+deb12u1

node() { # REST OF THE LOCATION
  cat >/run/cib.xml <<END
<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.1"
    epoch="1" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config><cluster_property_set id="options">
      <nvpair id="fencing" name="stonith-enabled" value="false"/>
      <nvpair id="quorum" name="no-quorum-policy" value="ignore"/>
    </cluster_property_set></crm_config>
    <nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes>
    <resources><primitive id="web" class="ocf" provider="pacemaker" type="Dummy"/></resources>
    <constraints><rsc_location id="ban" rsc="web" $1</rsc_location></constraints>
  </configuration>
  <status/>
</cib>
END
  crm_simulate --simulate --xml-file /run/cib.xml --node-up n1 --node-up n2 |
    sed -nE 's/.* web +start on //p'
}

look() {
  export CIB_shadow_dir=/run
  local test='<expression id="e" attribute="#uname" operation="eq" value="n1"/></rule>'
  compare "ban of n1, role=Started" n2 n2 "$(node 'node="n1" score="-INFINITY" role="Started">')"
  compare "ban by a rule" n2 n2 "$(node "><rule id='r' score='-INFINITY'>$test")"
  compare "ban by a rule, role=Started" n2 n1 \
    "$(node "><rule id='r' score='-INFINITY' role='Started'>$test")"
}

machine look
