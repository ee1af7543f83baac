<cib crm_feature_set='3.15.0' validate-with='pacemaker-3.7' epoch='1' num_updates='0'
 admin_epoch='0' have-quorum='1' execution-date='1750000000'>
<configuration><crm_config>
<cluster_property_set id='cib-bootstrap-options'>
<nvpair id='i0' name='stonith-enabled' value='false'/>
<nvpair id='i1' name='symmetric-cluster' value='true'/>
<nvpair id='i2' name='no-quorum-policy' value='ignore'/>
</cluster_property_set>
</crm_config><nodes>
<node id='1' uname='node9'>
<instance_attributes id='i3'>
<nvpair id='i4' name='site' value='b'/>
<nvpair id='i5' name='load' value='-1.5'/>
</instance_attributes>
</node>
<node id='2' uname='Bravo'>
<instance_attributes id='i6'>
<nvpair id='i7' name='site' value='a'/>
<nvpair id='i8' name='load' value='-0.5'/>
</instance_attributes>
</node>
</nodes>
<resources>
<primitive id='r0' class='ocf' provider='heartbeat' type='Dummy'>
<meta_attributes id='i9'>
<nvpair id='i10' name='migration-threshold' value='INFINITY'/>
</meta_attributes>
<operations>
<op id='i11' name='monitor' interval='10s' on-fail='standby'>
</op>
</operations>
</primitive>
<primitive id='a1' class='ocf' provider='heartbeat' type='aws-vpc-move-ip'>
<instance_attributes id='i12'>
<nvpair id='i13' name='ip' value='10.9.0.2'/>
<nvpair id='i14' name='routing_table' value='rtb-1'/>
</instance_attributes>
<operations>
<op id='i15' name='monitor' interval='10s' timeout='30'>
</op>
<op id='i16' interval='0' timeout='90s' name='stop'/>
</operations>
</primitive>
<group id='g2'>
<primitive id='m22' class='ocf' provider='heartbeat' type='nginx'>
<operations>
<op id='i17' name='monitor' interval='10s' timeout='30'>
</op>
</operations>
</primitive>
<primitive id='m21' class='ocf' provider='heartbeat' type='IPaddr2'>
<instance_attributes id='i18'>
<nvpair id='i19' name='ip' value='10.0.0.5'/>
</instance_attributes>
<operations>
<op id='i20' name='monitor' interval='10s' timeout='30'>
</op>
<op id='i21' interval='0' timeout='90s' name='reload'/>
</operations>
</primitive>
<primitive id='m20' class='systemd' type='haproxy'>
<meta_attributes id='i22'>
<nvpair id='i23' name='is-managed' value='false'/>
</meta_attributes>
<operations>
<op id='i24' name='monitor' interval='10s' timeout='30'>
</op>
</operations>
</primitive>
</group>
<primitive id='a3' class='ocf' provider='heartbeat' type='nginx'>
<meta_attributes id='i25'>
<nvpair id='i26' name='failure-timeout' value='2min'/>
<nvpair id='i27' name='critical' value='true'/>
</meta_attributes>
<operations>
</operations>
</primitive>
<group id='g4'>
<primitive id='m42' class='ocf' provider='heartbeat' type='awsvip'>
<instance_attributes id='i28'>
<nvpair id='i29' name='secondary_private_ip' value='10.0.0.9'/>
</instance_attributes>
<meta_attributes id='i30'>
<nvpair id='i31' name='resource-stickiness' value='-5'/>
</meta_attributes>
<operations>
<op id='i32' name='monitor' interval='10s' timeout='30'>
</op>
</operations>
</primitive>
<primitive id='m41' class='ocf' provider='heartbeat' type='nginx'>
<meta_attributes id='i33'>
<nvpair id='i34' name='resource-stickiness' value='0'/>
<nvpair id='i35' name='migration-threshold' value='2'/>
<nvpair id='i36' name='target-role' value='Started'/>
</meta_attributes>
<operations>
<op id='i37' name='monitor' interval='10s' enabled='false'>
</op>
</operations>
</primitive>
<primitive id='m40' class='ocf' provider='heartbeat' type='eip'>
<instance_attributes id='i38'>
<nvpair id='i39' name='elastic_ip' value='192.0.2.11'/>
<nvpair id='i40' name='private_ip' value='10.0.2.11'/>
</instance_attributes>
<meta_attributes id='i41'>
<nvpair id='i42' name='resource-stickiness' value='100'/>
</meta_attributes>
<operations>
<op id='i43' name='monitor' interval='10s' enabled='true'>
</op>
<op id='i44' interval='0' timeout='90s' name='stop'/>
</operations>
</primitive>
</group>
<clone id='gateway-clone'>
<primitive id='gateway' class='ocf' provider='pacemaker' type='ping'>
<instance_attributes id='i45'>
<nvpair id='i46' name='name' value='ping'/>
<nvpair id='i47' name='host_list' value='10.0.0.254'/>
<nvpair id='i48' name='multiplier' value='1000'/>
</instance_attributes>
<operations>
</operations>
</primitive>
<meta_attributes id='i49'>
<nvpair id='i50' name='priority' value='20'/>
<nvpair id='i51' name='clone-max' value='4'/>
<nvpair id='i52' name='promotable' value='false'/>
</meta_attributes>
</clone>
</resources><constraints>
<rsc_location id='i53' rsc='a3' node='Bravo' score='101'>
</rsc_location>
<rsc_location id='i54' rsc='m22'>
<rule id='rule0' score='-INFINITY' boolean-op='or'>
<expression id='i55' attribute='site' operation='defined'/>
<expression id='i56' attribute='site' operation='lt' value='B'/>
<expression id='i57' attribute='load' operation='lt' value='1'/>
</rule>
</rsc_location>
<rsc_location id='i58' rsc='m41' node='Bravo' score='-100'>
</rsc_location>
<rsc_colocation id='i59' with-rsc='a3' rsc='g2' score='10'/>
<rsc_order id='i60' first='g4' then='r0' kind='Optional' symmetrical='true'/>
<rsc_order id='i61' first='m40' then='m22'/>
<rsc_order id='i62' first='m21' then='r0' first-action='start' then-action='start'/>
<rsc_colocation id='i63' with-rsc='m41' rsc='m40' score='INFINITY'/>
</constraints>
<rsc_defaults>
</rsc_defaults><op_defaults>
<meta_attributes id='i64'>
<nvpair id='i65' name='timeout' value='45s'/>
</meta_attributes>
</op_defaults></configuration><status>
<node_state id='1' uname='node9'
 in_ccm='true' crmd='online' join='member' expected='member'><transient_attributes id='i66'>
<instance_attributes id='i67'>
<nvpair id='i68' name='ping' value='200'/>
<nvpair id='i69' name='fail-count-m22#monitor_10000' value='INFINITY'/>
<nvpair id='i70' name='last-failure-m22#monitor_10000' value='1749999963'/>
</instance_attributes>
</transient_attributes><lrm id='i71'><lrm_resources>
<lrm_resource id='r0' class='ocf' provider='heartbeat' type='Dummy'><lrm_rsc_op id='r0_last_0' operation_key='r0_start_0'
 operation='start' op-force-restart='' op-restart-digest='f2317cad3d54cec5d7d7aa7d0bf35cf8' interval='0' call-id='1' rc-code='0' op-status='0'
 transition-key='1:1:0:12345678-1234-1234-1234-123456789012'/></lrm_resource>

</lrm_resources></lrm></node_state>
<node_state id='2' uname='Bravo'
 in_ccm='true' crmd='online' join='member' expected='member'><transient_attributes id='i72'>
</transient_attributes><lrm id='i73'><lrm_resources>
<lrm_resource id='a1' class='ocf' provider='heartbeat' type='aws-vpc-move-ip'><lrm_rsc_op id='a1_last_0' operation_key='a1_start_0'
 operation='start' op-force-restart='' op-restart-digest='f2317cad3d54cec5d7d7aa7d0bf35cf8' interval='0' call-id='1' rc-code='0' op-status='0'
 transition-key='1:1:0:12345678-1234-1234-1234-123456789012'/></lrm_resource>

<lrm_resource id='m42' class='ocf' provider='heartbeat' type='awsvip'><lrm_rsc_op id='m42_last_0' operation_key='m42_start_0'
 operation='start' op-force-restart='' op-restart-digest='f2317cad3d54cec5d7d7aa7d0bf35cf8' interval='0' call-id='1' rc-code='0' op-status='0'
 transition-key='1:1:0:12345678-1234-1234-1234-123456789012'/></lrm_resource>

<lrm_resource id='m41' class='ocf' provider='heartbeat' type='nginx'><lrm_rsc_op id='m41_last_0' operation_key='m41_start_0'
 operation='start' op-force-restart='' op-restart-digest='f2317cad3d54cec5d7d7aa7d0bf35cf8' interval='0' call-id='1' rc-code='0' op-status='0'
 transition-key='1:1:0:12345678-1234-1234-1234-123456789012'/></lrm_resource>

<lrm_resource id='m40' class='ocf' provider='heartbeat' type='eip'><lrm_rsc_op id='m40_last_0' operation_key='m40_start_0'
 operation='start' op-force-restart='' op-restart-digest='f2317cad3d54cec5d7d7aa7d0bf35cf8' interval='0' call-id='1' rc-code='0' op-status='0'
 transition-key='1:1:0:12345678-1234-1234-1234-123456789012'/></lrm_resource>

<lrm_resource id='gateway' class='ocf' provider='pacemaker' type='ping'><lrm_rsc_op id='gateway_last_0' operation_key='gateway_start_0'
 operation='start' op-force-restart='' op-restart-digest='f2317cad3d54cec5d7d7aa7d0bf35cf8' interval='0' call-id='1' rc-code='0' op-status='0'
 transition-key='1:1:0:12345678-1234-1234-1234-123456789012'/></lrm_resource>

</lrm_resources></lrm></node_state>
</status></cib>
