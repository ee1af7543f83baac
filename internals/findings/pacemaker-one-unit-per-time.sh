#!/bin/bash
# An operator who writes systemd's units writes "1m30s" for Pacemaker, too, or "0.5s" or "1d". Its
# documentation has numbers with one unit, and ISO 8601 (PT1M30S). What does not fit is not
# refused: the first number and unit count, the rest is dropped. So a start that may last 1m30s is
# given up after 60 seconds. With 0.5s, or a unit that it does not know, the monitor never runs
# again and no crash is noticed. crm_verify accepts all of them.
# Hurt: slow services, and services without a monitor although the configuration has one.
. "$(dirname "$0")/lib.sh"
packages pacemaker-cli-utils=2.1.5-1+deb12u1

look() {
  export CIB_shadow_dir=/run
  local interval expected surprise number=0 resources=
  while read -r interval _; do
    number=$((number + 1))
    resources+="<primitive id='r$number' class='ocf' provider='pacemaker' type='Dummy'><operations>
      <op id='r$number-m' name='monitor' interval='$interval'/>
      <op id='r$number-s' name='start' interval='0' timeout='$interval'/></operations></primitive>"
  done < <(table)
  cat >/run/cib.xml <<END
<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.1"
    epoch="1" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config><cluster_property_set id="options">
      <nvpair id="fencing" name="stonith-enabled" value="false"/>
      <nvpair id="quorum" name="no-quorum-policy" value="ignore"/>
    </cluster_property_set></crm_config>
    <nodes><node id="1" uname="n1"/></nodes>
    <resources>$resources</resources>
    <constraints/>
  </configuration>
  <status/>
</cib>
END
  compare "crm_verify" "names the wrong ones" "accepts all" \
    "$(crm_verify --xml-file /run/cib.xml >/dev/null 2>&1 && echo "accepts all")"
  crm_simulate --simulate --xml-file /run/cib.xml --node-up n1 \
    --save-graph /run/graph.xml >/run/plan
  number=0
  while read -r interval expected surprise; do
    number=$((number + 1))
    compare "monitor interval=$interval" "$expected" "$surprise" "$(planned "r$number")"
  done < <(table)
  compare "start timeout=1m30s" 90000ms 60000ms \
    "$(grep -A3 r2_start_0 /run/graph.xml | sed -nE 's/.*CRM_meta_timeout="([0-9]+)".*/\1ms/p')"
}

table() { # interval, expected, surprise
  cat <<'END'
PT1M30S 90000ms 90000ms
1m30s 90000ms 60000ms
1h30m 5400000ms 3600000ms
1.5m 90000ms 60000ms
0.5s 500ms never
1d 86400000ms never
END
}

planned() { # RESOURCE
  sed -nE "s/.* $1 +monitor=([0-9]+) on n1/\1ms/p" /run/plan | grep . || echo never
}

machine look
