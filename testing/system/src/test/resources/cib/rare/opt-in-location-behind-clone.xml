<cib crm_feature_set='3.15.0' validate-with='pacemaker-3.7' epoch='1' num_updates='0'
 admin_epoch='0' have-quorum='1' execution-date='1750000000'>
<configuration><crm_config>
<cluster_property_set id='cib-bootstrap-options'>
<nvpair id='i0' name='stonith-enabled' value='false'/>
<nvpair id='i1' name='symmetric-cluster' value='false'/>
<nvpair id='i2' name='no-quorum-policy' value='ignore'/>
</cluster_property_set>
</crm_config><nodes>
<node id='1' uname='node9'>
<instance_attributes id='i3'>
<nvpair id='i4' name='site' value='b'/>
<nvpair id='i5' name='load' value='-0.5'/>
</instance_attributes>
</node>
<node id='2' uname='Bravo'>
<instance_attributes id='i6'>
<nvpair id='i7' name='site' value='a'/>
<nvpair id='i8' name='load' value='1'/>
</instance_attributes>
</node>
<node id='3' uname='alpha'>
<instance_attributes id='i9'>
<nvpair id='i10' name='load' value='1'/>
</instance_attributes>
</node>
</nodes>
<resources>
<group id='g0'>
<meta_attributes id='i11'>
<nvpair id='i12' name='failure-timeout' value='1m30s'/>
</meta_attributes>
<primitive id='m01' class='ocf' provider='heartbeat' type='ocivip'>
<instance_attributes id='i13'>
<nvpair id='i14' name='secondary_private_ip' value='10.0.0.2'/>
</instance_attributes>
<operations>
<op id='i15' name='monitor' interval='10s' timeout='30'>
</op>
</operations>
</primitive>
<primitive id='m00' class='service' type='squid'>
<meta_attributes id='i16'>
<nvpair id='i17' name='migration-threshold' value='-1'/>
<nvpair id='i18' name='critical' value='true'/>
</meta_attributes>
<operations>
<op id='i19' interval='0' timeout='90s' name='start'/>
</operations>
</primitive>
</group>
<clone id='proxy-clone'>
<primitive id='proxy' class='ocf' provider='heartbeat' type='nginx'>
<operations>
<op id='i20' name='monitor' interval='10s' timeout='30' on-fail='stop'>
</op>
</operations>
</primitive>
<meta_attributes id='i21'>
<nvpair id='i22' name='priority' value='-5'/>
</meta_attributes>
</clone>
<clone id='gateway-clone'>
<primitive id='gateway' class='ocf' provider='pacemaker' type='ping'>
<instance_attributes id='i23'>
<nvpair id='i24' name='name' value='ping'/>
<nvpair id='i25' name='host_list' value='10.0.0.254'/>
<nvpair id='i26' name='multiplier' value='1000'/>
</instance_attributes>
<operations>
<op id='i27' name='monitor' interval='10s'>
</op>
</operations>
</primitive>
<meta_attributes id='i28'>
<nvpair id='i29' name='clone-max' value='4'/>
<nvpair id='i30' name='clone-node-max' value='1'/>
<nvpair id='i31' name='ordered' value='false'/>
</meta_attributes>
</clone>
</resources><constraints>
<rsc_location id='i32' rsc='proxy-clone' node='node9' score='0'/>
<rsc_location id='i33' rsc='proxy-clone' node='Bravo' score='0'/>
<rsc_location id='i34' rsc='proxy-clone' node='alpha' score='0'/>
<rsc_location id='i35' rsc='gateway-clone' node='node9' score='0'/>
<rsc_location id='i36' rsc='gateway-clone' node='Bravo' score='0'/>
<rsc_location id='i37' rsc='gateway-clone' node='alpha' score='0'/>
<rsc_colocation id='i38' rsc='g0' with-rsc='proxy-clone' score='INFINITY'/>
<rsc_order id='i39' first='proxy-clone' then='g0' kind='Optional'/>
<rsc_location id='i40' rsc='g0'>
<rule id='rule0' score='10' boolean-op='and'>
<rule id='i41' score='0'>
<date_expression id='i42' operation='in_range' end='2025-06-15T15:06:39Z'/>
<expression id='i43' attribute='ping' operation='gte' value='0' type='string'/>
<expression id='i44' attribute='ping' operation='eq' value='0' type='string'/>
</rule>
</rule>
</rsc_location>
<rsc_location id='i45' rsc='g0' node='node9' score='999999'>
</rsc_location>
<rsc_location id='i46' rsc='m01' node='node9' score='-999999'>
</rsc_location>
<rsc_colocation id='i47' score='-INFINITY'>
<resource_set id='i48'>
<resource_ref id='g0'/>
</resource_set>
</rsc_colocation>
</constraints>
<rsc_defaults>
<meta_attributes id='i49'>
<nvpair id='i50' name='migration-threshold' value='1'/>
</meta_attributes>
</rsc_defaults><op_defaults>
</op_defaults></configuration><status>
<node_state id='1' uname='node9'
 in_ccm='true' crmd='online' join='member' expected='member'><transient_attributes id='i51'>
</transient_attributes><lrm id='i52'><lrm_resources>
<lrm_resource id='proxy' class='ocf' provider='heartbeat' type='nginx'><lrm_rsc_op id='proxy_last_0' operation_key='proxy_start_0'
 operation='start' op-force-restart='' op-restart-digest='f2317cad3d54cec5d7d7aa7d0bf35cf8' interval='0' call-id='1' rc-code='0' op-status='0'
 transition-key='1:1:0:12345678-1234-1234-1234-123456789012'/></lrm_resource>

<lrm_resource id='gateway' class='ocf' provider='pacemaker' type='ping'><lrm_rsc_op id='gateway_last_0' operation_key='gateway_start_0'
 operation='start' op-force-restart='' op-restart-digest='f2317cad3d54cec5d7d7aa7d0bf35cf8' interval='0' call-id='1' rc-code='0' op-status='0'
 transition-key='1:1:0:12345678-1234-1234-1234-123456789012'/></lrm_resource>

</lrm_resources></lrm></node_state>
<node_state id='2' uname='Bravo'
 in_ccm='true' crmd='online' join='member' expected='member'><transient_attributes id='i53'>
<instance_attributes id='i54'>
<nvpair id='i55' name='ping' value='0'/>
</instance_attributes>
</transient_attributes><lrm id='i56'><lrm_resources>
<lrm_resource id='proxy' class='ocf' provider='heartbeat' type='nginx'><lrm_rsc_op id='proxy_last_0' operation_key='proxy_start_0'
 operation='start' op-force-restart='' op-restart-digest='f2317cad3d54cec5d7d7aa7d0bf35cf8' interval='0' call-id='1' rc-code='0' op-status='0'
 transition-key='1:1:0:12345678-1234-1234-1234-123456789012'/></lrm_resource>

<lrm_resource id='gateway' class='ocf' provider='pacemaker' type='ping'><lrm_rsc_op id='gateway_last_0' operation_key='gateway_start_0'
 operation='start' op-force-restart='' op-restart-digest='f2317cad3d54cec5d7d7aa7d0bf35cf8' interval='0' call-id='1' rc-code='0' op-status='0'
 transition-key='1:1:0:12345678-1234-1234-1234-123456789012'/></lrm_resource>

</lrm_resources></lrm></node_state>
<node_state id='3' uname='alpha'
 in_ccm='true' crmd='online' join='member' expected='member'><transient_attributes id='i57'>
<instance_attributes id='i58'>
<nvpair id='i59' name='fail-count-m00#monitor_10000' value='1'/>
<nvpair id='i60' name='last-failure-m00#monitor_10000' value='1749999942'/>
</instance_attributes>
</transient_attributes><lrm id='i61'><lrm_resources>
</lrm_resources></lrm></node_state>
</status></cib>
