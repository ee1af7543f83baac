<cib crm_feature_set="3.0.14" validate-with="pacemaker-2.10" epoch="9" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="opt-version" name="dc-version" value="1.1.19-1.el7-c3c624e"/>
        <nvpair id="opt-quorum" name="no-quorum-policy" value="ignore"/>
        <nvpair id="opt-stonith" name="stonith-enabled" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="haproxy1"/>
      <node id="2" uname="haproxy2"/>
    </nodes>
    <resources>
      <group id="proxyGroup">
        <primitive id="ckVIP" class="ocf" provider="heartbeat" type="VIPcheck">
          <instance_attributes id="ckVIP-params">
            <nvpair id="ckVIP-target" name="target_ip" value="192.168.10.80"/>
            <nvpair id="ckVIP-count" name="count" value="1"/>
            <nvpair id="ckVIP-wait" name="wait" value="5"/>
          </instance_attributes>
          <operations>
            <op id="ckVIP-start" name="start" interval="0s" timeout="60s" on-fail="restart" start-delay="2s"/>
          </operations>
        </primitive>
        <primitive id="vIP_10" class="ocf" provider="heartbeat" type="IPaddr2">
          <instance_attributes id="vIP_10-params">
            <nvpair id="vIP_10-ip" name="ip" value="192.168.10.80"/>
            <nvpair id="vIP_10-nic" name="nic" value="eth0"/>
            <nvpair id="vIP_10-mask" name="cidr_netmask" value="24"/>
          </instance_attributes>
          <operations>
            <op id="vIP_10-monitor" name="monitor" interval="5s"/>
          </operations>
        </primitive>
        <primitive id="haproxyd" class="ocf" provider="heartbeat" type="haproxy">
          <meta_attributes id="haproxyd-meta">
            <nvpair id="haproxyd-threshold" name="migration-threshold" value="1"/>
          </meta_attributes>
          <operations>
            <op id="haproxyd-monitor" name="monitor" interval="5s"/>
          </operations>
        </primitive>
      </group>
    </resources>
    <constraints/>
    <rsc_defaults>
      <meta_attributes id="rsc-options">
        <nvpair id="default-stickiness" name="resource-stickiness" value="INFINITY"/>
        <nvpair id="default-threshold" name="migration-threshold" value="1"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
</cib>
