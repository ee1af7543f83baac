#!/bin/bash
# A rule can compare an attribute as text: "release string:lt 9" holds for release 10. crmsh takes
# "string" for the default type and does not print it. But Pacemaker's default for lt, lte, gt and
# gte is a number. So the output of "crm configure show" describes another cluster: loaded again,
# it places the resource on another node.
# Hurt: people who keep or move their configuration as this text. Remedy: cibadmin --query.
. "$(dirname "$0")/lib.sh"
packages crmsh=4.4.1-1+deb12u1 pacemaker-cli-utils=2.1.5-1+deb12u1

cib() { # CONSTRAINTS
  cat <<END
<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.1" have-quorum="1"
    epoch="1" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config><cluster_property_set id="options">
      <nvpair id="fencing" name="stonith-enabled" value="false"/>
    </cluster_property_set></crm_config>
    <nodes><node id="1" uname="n1"/><node id="2" uname="n2"><instance_attributes id="a">
      <nvpair id="release" name="release" value="10"/></instance_attributes></node></nodes>
    <resources><primitive id="web" class="ocf" provider="pacemaker" type="Dummy"/></resources>
    <constraints>$1</constraints>
  </configuration>
  <status/>
</cib>
END
}

placed() { # FILE
  crm_simulate --simulate --xml-file "$1" --node-up n1 --node-up n2 | sed -nE 's/.*Started //p'
}

look() {
  export HOME=/run CIB_shadow_dir=/run
  mount -t tmpfs tmpfs /var/log
  mkdir /var/log/crmsh
  # crm gives its log to these, and the namespace has only the id 0.
  printf '%s:x:0:\n' root haclient >/run/group
  printf '%s:x:0:0::/run:/bin/sh\n' root hacluster >/run/passwd
  mount --bind /run/group /etc/group
  mount --bind /run/passwd /etc/passwd
  cib '<rsc_location id="l" rsc="web"><rule id="r" score="100">
    <expression id="e" attribute="release" operation="lt" value="9" type="string"/>
    </rule></rsc_location>' >/run/original.xml
  cib '' >/run/copy.xml
  CIB_file=/run/original.xml crm configure show l >/run/shown
  CIB_file=/run/copy.xml crm --force configure load update /run/shown
  compare "printed rule" "release string:lt 9" "release lt 9" "$(grep -o 'release.*' /run/shown)"
  compare "the original runs on" n2 n2 "$(placed /run/original.xml)"
  compare "the copy runs on" n2 n1 "$(placed /run/copy.xml)"
}

machine look
