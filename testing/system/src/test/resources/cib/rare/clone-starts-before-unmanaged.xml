<cib crm_feature_set='3.15.0' validate-with='pacemaker-3.7' epoch='1' num_updates='0' admin_epoch='0' have-quorum='1' execution-date='1750000000'>
<configuration>
<crm_config>
<cluster_property_set id='cib-bootstrap-options'>
<nvpair id='i0' name='stonith-enabled' value='true'>
</nvpair>
<nvpair id='i1' name='symmetric-cluster' value='true'>
</nvpair>
</cluster_property_set>
</crm_config>
<nodes>
<node id='1' uname='node9'>
<instance_attributes id='i2'>
<nvpair id='i3' name='site' value='a'>
</nvpair>
<nvpair id='i4' name='load' value='1.7'>
</nvpair>
</instance_attributes>
</node>
<node id='2' uname='Bravo'>
<instance_attributes id='i5'>
<nvpair id='i6' name='site' value='b'>
</nvpair>
</instance_attributes>
</node>
</nodes>
<resources>
<group id='g2'>
<meta_attributes id='i20'>
<nvpair id='i23' name='is-managed' value='false'>
</nvpair>
</meta_attributes>
<primitive id='m20' class='service' type='squid'>
</primitive>
</group>
<group id='g4'>
<primitive id='m41' class='ocf' provider='heartbeat' type='IPaddr'>
<instance_attributes id='i39'>
<nvpair id='i40' name='ip' value='10.0.0.10'>
</nvpair>
</instance_attributes>
</primitive>
</group>
<clone id='gateway-clone'>
<primitive id='gateway' class='ocf' provider='pacemaker' type='ping'>
<instance_attributes id='i51'>
<nvpair id='i52' name='name' value='ping'>
</nvpair>
<nvpair id='i53' name='host_list' value='10.0.0.254'>
</nvpair>
</instance_attributes>
</primitive>
</clone>
<primitive id='fence' class='stonith' type='fence_aws'>
</primitive>
</resources>
<constraints>
<rsc_order id='i56' first='gateway-clone' then='m20'>
</rsc_order>
<rsc_order id='i63' first='g2' then='g4' first-action='start'>
</rsc_order>
</constraints>
</configuration>
<status>
<node_state id='1' uname='node9' in_ccm='true' crmd='online' join='member' expected='member'>
</node_state>
<node_state id='2' uname='Bravo' in_ccm='true' crmd='online' join='member' expected='member'>
<lrm id='i74'>
<lrm_resources>
<lrm_resource id='m21' class='ocf' provider='heartbeat' type='IPaddr2'>
<lrm_rsc_op id='m21_last_0' operation_key='m21_start_0' operation='start' interval='0' call-id='1' rc-code='0' op-status='0' transition-key='1:1:0:12345678-1234-1234-1234-123456789012'>
</lrm_rsc_op>
</lrm_resource>
<lrm_resource id='m20' class='service' type='squid'>
<lrm_rsc_op id='m20_last_0' operation_key='m20_start_0' operation='start' interval='0' call-id='1' rc-code='0' op-status='0' transition-key='1:1:0:12345678-1234-1234-1234-123456789012'>
</lrm_rsc_op>
</lrm_resource>
</lrm_resources>
</lrm>
</node_state>
</status>
</cib>
