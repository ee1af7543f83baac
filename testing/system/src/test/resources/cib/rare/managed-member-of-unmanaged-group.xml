<cib crm_feature_set='3.15.0' validate-with='pacemaker-3.7' epoch='1' num_updates='0'
 admin_epoch='0' have-quorum='1' execution-date='1750000000'>
<configuration><crm_config>
<cluster_property_set id='cib-bootstrap-options'>
<nvpair id='i0' name='stonith-enabled' value='false'/>
<nvpair id='i1' name='symmetric-cluster' value='true'/>
<nvpair id='i2' name='cluster-name' value='shop'/>
</cluster_property_set>
</crm_config><nodes>
<node id='1' uname='node9'>
<instance_attributes id='i3'>
<nvpair id='i4' name='site' value='b'/>
</instance_attributes>
</node>
<node id='2' uname='Bravo'>
</node>
<node id='3' uname='alpha'>
<instance_attributes id='i5'>
<nvpair id='i6' name='site' value='a'/>
</instance_attributes>
</node>
<node id='4' uname='node10'>
<instance_attributes id='i7'>
<nvpair id='i8' name='site' value='b'/>
</instance_attributes>
</node>
</nodes><resources>
<group id='g0'>
<meta_attributes id='i9'>
<nvpair id='i10' name='is-managed' value='false'/>
</meta_attributes>
<primitive id='m00' class='ocf' provider='heartbeat' type='aws-vpc-move-ip'>
<instance_attributes id='i11'>
<nvpair id='i12' name='ip' value='10.9.0.2'/>
<nvpair id='i13' name='routing_table' value='rtb-1'/>
</instance_attributes>
<meta_attributes id='i14'>
<nvpair id='i15' name='resource-stickiness' value='5'/>
<nvpair id='i16' name='is-managed' value='true'/>
</meta_attributes>
<operations><op id='i17' name='monitor' interval='10s' on-fail='block'>
</op>
</operations></primitive>
</group>
<primitive id='r1' class='systemd' type='haproxy'>
<meta_attributes id='i18'>
<nvpair id='i19' name='resource-stickiness' value='INFINITY'/>
<nvpair id='i20' name='failure-timeout' value='60'/>
</meta_attributes>
<operations><op id='i21' name='monitor' interval='10s'>
</op>
</operations></primitive>
<clone id='gateway-clone'>
<primitive id='gateway' class='ocf' provider='pacemaker' type='ping'>
<instance_attributes id='i22'>
<nvpair id='i23' name='name' value='ping'/>
<nvpair id='i24' name='host_list' value='10.0.0.254'/>
<nvpair id='i25' name='attempts' value='2'/>
</instance_attributes>
<operations><op id='i26' name='monitor' interval='10s' timeout='30'>
</op>
</operations></primitive>
<meta_attributes id='i27'>
<nvpair id='i28' name='priority' value='-6'/>
<nvpair id='i29' name='clone-max' value='4'/>
</meta_attributes>
</clone>
</resources><constraints>
<rsc_location id="loc0" rsc="m00">
<rule id="rule1" score="50" boolean-op="or">
<expression id="ex2" attribute="site" operation="eq" value="a"/>
<expression id="ex3" attribute="ping" operation="gt" value="200" type="string"/>
</rule></rsc_location>
<rsc_location id="loc4" rsc="m00" node="node9" score="0"/>
<rsc_location id="loc5" rsc="m00">
<rule id="rule6" score="-100" boolean-op="or">
<expression id="ex7" attribute="ping" operation="ne" value="200" type="version"/>
</rule></rsc_location>
<rsc_location id="loc8" rsc="m00">
<rule id="rule9" score="50" boolean-op="or">
<expression id="ex10" attribute="#uname" operation="eq" value="node9"/>
</rule></rsc_location>
</constraints><rsc_defaults>
<meta_attributes id='i30'>
<nvpair id='i31' name='resource-stickiness' value='100'/>
</meta_attributes>
</rsc_defaults><op_defaults>
<meta_attributes id='i32'>
<nvpair id='i33' name='timeout' value='45s'/>
</meta_attributes>
</op_defaults></configuration><status>
<node_state id='1' uname='node9'
 in_ccm='true' crmd='online' join='member' expected='member'><transient_attributes id='i34'>
<instance_attributes id='i35'>
<nvpair id='i36' name='ping' value='0'/>
</instance_attributes>
</transient_attributes><lrm id='i37'><lrm_resources>
<lrm_resource id='m00' class='ocf' provider='heartbeat' type='aws-vpc-move-ip'><lrm_rsc_op id='m00_last_0' operation_key='m00_start_0'
 operation='start' op-force-restart='' op-restart-digest='f2317cad3d54cec5d7d7aa7d0bf35cf8' interval='0' call-id='1' rc-code='0' op-status='0'
 transition-key='1:1:0:12345678-1234-1234-1234-123456789012'/></lrm_resource>

</lrm_resources></lrm></node_state>
<node_state id='2' uname='Bravo'
 in_ccm='false' crmd='offline' join='down' expected='down'/>
<node_state id='3' uname='alpha'
 in_ccm='true' crmd='online' join='member' expected='member'><transient_attributes id='i38'>
<instance_attributes id='i39'>
<nvpair id='i40' name='fail-count-r1#monitor_10000' value='2'/>
<nvpair id='i41' name='last-failure-r1#monitor_10000' value='1749999941'/>
</instance_attributes>
</transient_attributes><lrm id='i42'><lrm_resources>
<lrm_resource id='gateway' class='ocf' provider='pacemaker' type='ping'><lrm_rsc_op id='gateway_last_0' operation_key='gateway_start_0'
 operation='start' op-force-restart='' op-restart-digest='f2317cad3d54cec5d7d7aa7d0bf35cf8' interval='0' call-id='1' rc-code='0' op-status='0'
 transition-key='1:1:0:12345678-1234-1234-1234-123456789012'/></lrm_resource>

</lrm_resources></lrm></node_state>
<node_state id='4' uname='node10'
 in_ccm='true' crmd='online' join='member' expected='member'><transient_attributes id='i43'>
<instance_attributes id='i44'>
<nvpair id='i45' name='ping' value='200'/>
</instance_attributes>
</transient_attributes><lrm id='i46'><lrm_resources>
<lrm_resource id='gateway' class='ocf' provider='pacemaker' type='ping'><lrm_rsc_op id='gateway_last_0' operation_key='gateway_start_0'
 operation='start' op-force-restart='' op-restart-digest='f2317cad3d54cec5d7d7aa7d0bf35cf8' interval='0' call-id='1' rc-code='0' op-status='0'
 transition-key='1:1:0:12345678-1234-1234-1234-123456789012'/></lrm_resource>

</lrm_resources></lrm></node_state>
</status></cib>
