<cib crm_feature_set="3.0.14" validate-with="pacemaker-2.10" epoch="31" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="opt-quorum" name="no-quorum-policy" value="ignore"/>
        <nvpair id="opt-stonith" name="stonith-enabled" value="false"/>
        <nvpair id="opt-refresh" name="last-lrm-refresh" value="1588469590"/>
        <nvpair id="opt-watchdog" name="have-watchdog" value="false"/>
        <nvpair id="opt-version" name="dc-version" value="1.1.21-1.el7-f14e36f"/>
        <nvpair id="opt-stack" name="cluster-infrastructure" value="corosync"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="3232235721" uname="node1">
        <instance_attributes id="nodes-3232235721">
          <nvpair id="standby-1" name="standby" value="off"/>
        </instance_attributes>
      </node>
      <node id="3232235722" uname="node2">
        <instance_attributes id="nodes-3232235722">
          <nvpair id="standby-2" name="standby" value="off"/>
        </instance_attributes>
      </node>
    </nodes>
    <resources>
      <group id="web">
        <primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
          <instance_attributes id="vip-params">
            <nvpair id="vip-ip" name="ip" value="192.168.0.203"/>
            <nvpair id="vip-nic" name="nic" value="ens33"/>
            <nvpair id="vip-mask" name="cidr_netmask" value="24"/>
          </instance_attributes>
          <operations>
            <op id="vip-monitor-10s" name="monitor" interval="10s"/>
          </operations>
        </primitive>
        <primitive id="httpd" class="ocf" provider="heartbeat" type="apache">
          <instance_attributes id="httpd-params">
            <nvpair id="httpd-file" name="configfile" value="/etc/httpd/conf/httpd.conf"/>
            <nvpair id="httpd-url" name="statusurl" value="http://127.0.0.1/server-status"/>
          </instance_attributes>
          <operations>
            <op id="httpd-monitor-10s" name="monitor" interval="10s"/>
          </operations>
        </primitive>
      </group>
      <clone id="clone_ping">
        <primitive id="ping" class="ocf" provider="pacemaker" type="ping">
          <instance_attributes id="ping-params">
            <nvpair id="ping-name" name="name" value="default_ping_set"/>
            <nvpair id="ping-hosts" name="host_list" value="192.168.0.1"/>
            <nvpair id="ping-multiplier" name="multiplier" value="1000"/>
            <nvpair id="ping-dampen" name="dampen" value="5s"/>
          </instance_attributes>
          <operations>
            <op id="ping-monitor-10s" name="monitor" interval="10s"/>
          </operations>
        </primitive>
      </clone>
    </resources>
    <constraints>
      <rsc_location id="web_location" rsc="web">
        <rule id="web_location-rule" score="-INFINITY" boolean-op="or">
          <expression id="web_location-e1" operation="not_defined" attribute="default_ping_set"/>
          <expression id="web_location-e2" operation="lt" attribute="default_ping_set" value="1000"/>
        </rule>
      </rsc_location>
      <rsc_location id="cli-ban-web-on-node2" rsc="web" role="Started" node="node2" score="-INFINITY"/>
      <rsc_location id="cli-prefer-httpd" rsc="httpd" role="Started" node="node2" score="INFINITY"/>
      <rsc_location id="cli-prefer-web" rsc="web" role="Started" node="node1" score="INFINITY"/>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="rsc-options">
        <nvpair id="default-stickiness" name="resource-stickiness" value="INFINITY"/>
        <nvpair id="default-threshold" name="migration-threshold" value="3"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
</cib>
