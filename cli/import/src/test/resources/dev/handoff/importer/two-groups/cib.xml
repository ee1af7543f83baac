<cib crm_feature_set="3.16.2" validate-with="pacemaker-3.8" epoch="40" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="opt-name" name="cluster-name" value="two-groups"/>
        <nvpair id="opt-symmetric" name="symmetric-cluster" value="false"/>
        <nvpair id="opt-maintenance" name="maintenance-mode" value="true"/>
        <nvpair id="opt-quorum" name="no-quorum-policy" value="stop"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="a.example.com">
        <instance_attributes id="nodes-1">
          <nvpair id="nodes-1-rack" name="rack" value="1"/>
          <nvpair id="nodes-1-zone" name="zone" value="east a"/>
        </instance_attributes>
      </node>
      <node id="2" uname="b.example.com">
        <instance_attributes id="nodes-2">
          <nvpair id="nodes-2-standby" name="standby" value="on"/>
        </instance_attributes>
      </node>
    </nodes>
    <resources>
      <primitive id="db" class="ocf" provider="heartbeat" type="pgsql">
        <instance_attributes id="db-params">
          <nvpair id="db-options" name="start_opt" value="-p 5432 -c &quot;x=1&quot;"/>
        </instance_attributes>
        <meta_attributes id="db-meta">
          <nvpair id="db-timeout" name="failure-timeout" value="10min"/>
          <nvpair id="db-managed" name="is-managed" value="false"/>
          <nvpair id="db-priority" name="priority" value="10"/>
          <nvpair id="db-restart" name="multiple-active" value="block"/>
        </meta_attributes>
        <operations>
          <op id="db-monitor-30s" name="monitor" interval="30s" timeout="20s" on-fail="standby"/>
          <op id="db-monitor-60s" name="monitor" interval="60s" on-fail="fence"/>
          <op id="db-start" name="start" interval="0s" timeout="120"/>
          <op id="db-stop" name="stop" interval="0s" timeout="2min"/>
        </operations>
      </primitive>
      <primitive id="fence" class="stonith" type="fence_aws">
        <instance_attributes id="fence-params">
          <nvpair id="fence-key" name="secret_key" value="hunter2"/>
        </instance_attributes>
      </primitive>
      <group id="front">
        <meta_attributes id="front-meta">
          <nvpair id="front-role" name="target-role" value="Stopped"/>
          <nvpair id="front-stickiness" name="resource-stickiness" value="100"/>
        </meta_attributes>
        <primitive id="route" class="ocf" provider="heartbeat" type="aws-vpc-move-ip">
          <instance_attributes id="route-params">
            <nvpair id="route-interface" name="interface" value="eth0"/>
            <nvpair id="route-ip" name="ip" value="192.168.1.1"/>
            <nvpair id="route-table" name="routing_table" value="rtb-0a,rtb-0b"/>
          </instance_attributes>
        </primitive>
        <primitive id="proxy" class="systemd" type="haproxy">
          <meta_attributes id="proxy-meta">
            <nvpair id="proxy-threshold" name="migration-threshold" value="2"/>
          </meta_attributes>
          <operations>
            <op id="proxy-monitor" name="monitor" interval="5s"/>
          </operations>
        </primitive>
        <primitive id="agent" class="service" type="agentd">
          <meta_attributes id="agent-meta">
            <nvpair id="agent-threshold" name="migration-threshold" value="5"/>
          </meta_attributes>
          <operations>
            <op id="agent-monitor" name="monitor" interval="5s"/>
          </operations>
        </primitive>
      </group>
      <clone id="cache-clone">
        <meta_attributes id="cache-clone-meta">
          <nvpair id="cache-interleave" name="interleave" value="true"/>
        </meta_attributes>
        <primitive id="cache" class="systemd" type="memcached">
          <operations>
            <op id="cache-monitor" name="monitor" interval="60s"/>
          </operations>
        </primitive>
      </clone>
    </resources>
    <constraints>
      <rsc_location id="l-db" rsc="db" node="a.example.com" score="50"/>
      <rsc_location id="l-front" rsc="front">
        <rule id="l-front-rule" score="200">
          <expression id="l-front-e" attribute="zone" operation="eq" value="east a"/>
        </rule>
      </rsc_location>
      <rsc_location id="l-gone" rsc="db" node="c.example.com" score="50"/>
      <rsc_colocation id="c-front-db" rsc="front" with-rsc="db" score="-INFINITY"/>
      <rsc_colocation id="c-front-cache" rsc="front" with-rsc="cache-clone" score="INFINITY"/>
      <rsc_order id="o-db-front" first="db" then="front" kind="Optional" first-action="start" then-action="start"/>
      <rsc_order id="o-front-db" first="front" then="db" kind="Mandatory" first-action="start" then-action="start"/>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="rsc-options">
        <nvpair id="default-stickiness" name="resource-stickiness" value="1"/>
      </meta_attributes>
    </rsc_defaults>
    <op_defaults>
      <meta_attributes id="op-options">
        <nvpair id="default-timeout" name="timeout" value="45s"/>
      </meta_attributes>
    </op_defaults>
  </configuration>
</cib>
