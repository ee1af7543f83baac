<cib crm_feature_set="3.0.6" validate-with="pacemaker-1.2" epoch="7" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="opt-stack" name="cluster-infrastructure" value="openais"/>
        <nvpair id="opt-votes" name="expected-quorum-votes" value="2"/>
        <nvpair id="opt-quorum" name="no-quorum-policy" value="ignore"/>
        <nvpair id="opt-stonith" name="stonith-enabled" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="ip-10-0-0-192" uname="ip-10-0-0-192" type="normal"/>
      <node id="ip-10-0-1-86" uname="ip-10-0-1-86" type="normal"/>
    </nodes>
    <resources>
      <primitive id="associate-nat" class="lsb" type="associate-nat"/>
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
