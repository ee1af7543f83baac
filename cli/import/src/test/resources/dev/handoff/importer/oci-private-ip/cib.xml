<cib crm_feature_set="3.0.14" validate-with="pacemaker-2.10" epoch="6" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="opt-version" name="dc-version" value="1.1.20-5.el7-3c4c782f70"/>
        <nvpair id="opt-name" name="cluster-name" value="vip-failover-test"/>
        <nvpair id="opt-stonith" name="stonith-enabled" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1"/>
      <node id="2" uname="node2"/>
    </nodes>
    <resources>
      <primitive id="Cluster_VIP" class="ocf" provider="heartbeat" type="IPaddr2">
        <instance_attributes id="Cluster_VIP-instance_attributes">
          <nvpair id="Cluster_VIP-mask" name="cidr_netmask" value="24"/>
          <nvpair id="Cluster_VIP-ip" name="ip" value="10.0.0.200"/>
        </instance_attributes>
        <operations>
          <op id="Cluster_VIP-monitor-interval-10s" name="monitor" interval="10s"/>
          <op id="Cluster_VIP-start-interval-0s" name="start" interval="0s" timeout="20s"/>
          <op id="Cluster_VIP-stop-interval-0s" name="stop" interval="0s" timeout="20s"/>
        </operations>
      </primitive>
    </resources>
    <constraints/>
  </configuration>
</cib>
