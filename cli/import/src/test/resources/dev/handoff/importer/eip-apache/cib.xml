<cib crm_feature_set="3.0.10" validate-with="pacemaker-2.3" epoch="14" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="opt-watchdog" name="have-watchdog" value="false"/>
        <nvpair id="opt-version" name="dc-version" value="1.1.13-10.el7_2.4-44eb2dd"/>
        <nvpair id="opt-stack" name="cluster-infrastructure" value="corosync"/>
        <nvpair id="opt-name" name="cluster-name" value="clustername"/>
        <nvpair id="opt-stonith" name="stonith-enabled" value="false"/>
        <nvpair id="opt-quorum" name="no-quorum-policy" value="ignore"/>
        <nvpair id="opt-delay" name="crmd-transition-delay" value="0s"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="srv-lb01"/>
      <node id="2" uname="srv-lb02"/>
    </nodes>
    <resources>
      <group id="GP_LB">
        <primitive id="res-eip" class="ocf" provider="heartbeat" type="eip">
          <instance_attributes id="res-eip-instance_attributes">
            <nvpair id="res-eip-ip" name="elastic_ip" value="203.0.113.7"/>
          </instance_attributes>
          <operations>
            <op id="res-eip-start" name="start" interval="0s" timeout="60s" on-fail="stop"/>
            <op id="res-eip-monitor" name="monitor" interval="10s" timeout="60s" on-fail="restart"/>
            <op id="res-eip-stop" name="stop" interval="0s" timeout="60s" on-fail="block"/>
          </operations>
        </primitive>
        <primitive id="res-httpd" class="systemd" type="httpd">
          <operations>
            <op id="res-httpd-monitor" name="monitor" interval="5s" timeout="3s"/>
          </operations>
        </primitive>
      </group>
    </resources>
    <constraints>
      <rsc_colocation id="colocation-res-eip-res-httpd-INFINITY" rsc="res-eip" with-rsc="res-httpd" score="INFINITY"/>
      <rsc_location id="cli-ban-GP_LB-on-srv-lb01" rsc="GP_LB" role="Started" node="srv-lb01" score="-INFINITY"/>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="rsc_defaults-options">
        <nvpair id="default-stickiness" name="resource-stickiness" value="200"/>
        <nvpair id="default-threshold" name="migration-threshold" value="2"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status/>
</cib>
