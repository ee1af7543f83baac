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
<nvpair id='i4' name='site' value='a'/>
</instance_attributes>
</node>
<node id='2' uname='Bravo'>
<instance_attributes id='i5'>
<nvpair id='i6' name='site' value='b'/>
</instance_attributes>
</node>
<node id='3' uname='alpha'>
<instance_attributes id='i7'>
<nvpair id='i8' name='site' value='a'/>
</instance_attributes>
</node>
<node id='4' uname='node10'>
</node>
</nodes><resources>
<template id='shape0' class='systemd' type='postfix'>
<meta_attributes id='i9'>
<nvpair id='i10' name='failure-timeout' value='60'/>
</meta_attributes>
</template><primitive id='t0' template='shape0'/>
<primitive id='a1' class='ocf' provider='heartbeat' type='Dummy'>
<meta_attributes id='i11'>
<nvpair id='i12' name='failure-timeout' value='1m30s'/>
</meta_attributes>
<operations><op id='i13' name='monitor' interval='10s' timeout='30'>
</op>
</operations></primitive>
<primitive id='r2' class='service' type='squid'>
<operations><op id='i14' name='monitor' interval='10s' timeout='30'>
</op>
</operations></primitive>
<clone id='gateway-clone'>
<primitive id='gateway' class='ocf' provider='pacemaker' type='ping'>
<instance_attributes id='i15'>
<nvpair id='i16' name='name' value='ping'/>
<nvpair id='i17' name='host_list' value='10.0.0.254'/>
<nvpair id='i18' name='multiplier' value='1000'/>
</instance_attributes>
<operations><op id='i19' name='monitor' interval='10s' timeout='30'>
</op>
</operations></primitive>
<meta_attributes id='i20'>
<nvpair id='i21' name='priority' value='-6'/>
</meta_attributes>
</clone>
</resources><constraints>
<rsc_location id="loc0" rsc="t0" node="alpha" score="INFINITY"/>
<rsc_location id="loc1" rsc="a1" node="alpha" score="999999"/>
<rsc_location id="loc2" rsc="a1" node="alpha" score="INFINITY"/>
<rsc_location id="loc3" rsc="r2">
<rule id="rule4" score="-100" boolean-op="or">
<expression id="ex5" attribute="ping" operation="ne" value="0" type="version"/>
<date_expression id="ex6" operation="in_range" end="2025-06-15T16:06:40Z"/>
</rule></rsc_location>
<rsc_colocation id="col7" rsc="a1" with-rsc="t0" score="INFINITY"/>
<rsc_order id="ord8" first="a1" then="t0" kind="Mandatory"/>
<rsc_order id="ord9" first="r2" then="t0" kind="Mandatory"/>
<rsc_order id="ords10" kind="Optional">
<resource_set id="set11" sequential="true">
<resource_ref id="a1"/>
<resource_ref id="t0"/>
</resource_set>
</rsc_order>
</constraints><rsc_defaults>
</rsc_defaults><op_defaults>
</op_defaults></configuration><status>
<node_state id='1' uname='node9'
 in_ccm='true' crmd='online' join='member' expected='member'><transient_attributes id='i22'>
<instance_attributes id='i23'>
<nvpair id='i24' name='ping' value='1000'/>
<nvpair id='i25' name='standby' value='on'/>
<nvpair id='i26' name='fail-count-r2#monitor_10000' value='INFINITY'/>
<nvpair id='i27' name='last-failure-r2#monitor_10000' value='1749999987'/>
</instance_attributes>
</transient_attributes><lrm id='i28'><lrm_resources>
<lrm_resource id='gateway' class='ocf' provider='pacemaker' type='ping'><lrm_rsc_op id='gateway_last_0' operation_key='gateway_start_0'
 operation='start' op-force-restart='' op-restart-digest='f2317cad3d54cec5d7d7aa7d0bf35cf8' interval='0' call-id='1' rc-code='0' op-status='0'
 transition-key='1:1:0:12345678-1234-1234-1234-123456789012'/></lrm_resource>

</lrm_resources></lrm></node_state>
<node_state id='2' uname='Bravo'
 in_ccm='false' crmd='offline' join='down' expected='down'/>
<node_state id='3' uname='alpha'
 in_ccm='false' crmd='offline' join='down' expected='down'/>
<node_state id='4' uname='node10'
 in_ccm='true' crmd='online' join='member' expected='member'><transient_attributes id='i29'>
<instance_attributes id='i30'>
<nvpair id='i31' name='ping' value='1000'/>
</instance_attributes>
</transient_attributes><lrm id='i32'><lrm_resources>
<lrm_resource id='gateway' class='ocf' provider='pacemaker' type='ping'><lrm_rsc_op id='gateway_last_0' operation_key='gateway_start_0'
 operation='start' op-force-restart='' op-restart-digest='f2317cad3d54cec5d7d7aa7d0bf35cf8' interval='0' call-id='1' rc-code='0' op-status='0'
 transition-key='1:1:0:12345678-1234-1234-1234-123456789012'/></lrm_resource>

</lrm_resources></lrm></node_state>
</status></cib>
