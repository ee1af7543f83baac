# Which permissions a verb includes, and which an operation asks for: Oracle's published tables, for the kinds of
# resources and the operations that this project has to do with. Sources, as of 2025, below
# https://docs.oracle.com/iaas/Content/Identity/policyreference/:
#   corepolicyreference_topic-Details_for_Verb__ResourceType_Combinations.htm
#   corepolicyreference_topic-Permissions_Required_for_Each_API_Operation.htm
#   objectstoragepolicyreference.htm, streamingpolicyreference.htm, functionspolicyreference.htm,
#   notificationpolicyreference.htm, monitoringpolicyreference.htm, iampolicyreference.htm
# Where the tables are silent, a comment says what is assumed instead.

# Each verb includes those before it: inspect, read, use, manage.
verbs:
  objects:
    inspect: [OBJECT_INSPECT]
    read: [OBJECT_READ]
    use: [OBJECT_OVERWRITE]
    manage: [OBJECT_CREATE, OBJECT_DELETE, OBJECT_VERSION_DELETE, OBJECT_RESTORE, OBJECT_UPDATE_TIER]
  buckets:
    inspect: [BUCKET_INSPECT]
    read: [BUCKET_READ]
    use: [BUCKET_UPDATE]
    manage: [BUCKET_CREATE, BUCKET_DELETE, PAR_MANAGE, RETENTION_RULE_MANAGE, RETENTION_RULE_LOCK]
  streams:
    inspect: [STREAM_INSPECT]
    read: [STREAM_READ]
    use: [STREAM_UPDATE, STREAM_MOVE, STREAM_PRODUCE, STREAM_CONSUME]
    manage: [STREAM_CREATE, STREAM_DELETE]
  stream-pull:
    use: [STREAM_CONSUME]
  stream-push:
    use: [STREAM_PRODUCE]
  fn-function:
    inspect: [FN_FUNCTION_LIST]
    read: [FN_FUNCTION_READ]
    manage: [FN_FUNCTION_CREATE, FN_FUNCTION_DELETE, FN_FUNCTION_UPDATE]
  fn-invocation:
    use: [FN_INVOCATION]
  ons-topics:
    inspect: [ONS_TOPIC_INSPECT]
    read: [ONS_TOPIC_READ]
    use: [ONS_TOPIC_PUBLISH, ONS_TOPIC_SUBSCRIBE]
    manage: [ONS_TOPIC_CREATE, ONS_TOPIC_MOVE, ONS_TOPIC_UPDATE, ONS_TOPIC_DELETE]
  tenancies:
    inspect: [TENANCY_INSPECT]
  compartments:
    inspect: [COMPARTMENT_INSPECT]
    manage: [COMPARTMENT_CREATE, COMPARTMENT_DELETE]
  dynamic-groups:
    inspect: [DYNAMIC_GROUP_INSPECT]
    manage: [DYNAMIC_GROUP_CREATE, DYNAMIC_GROUP_DELETE]
  policies:
    inspect: [POLICY_READ]
    manage: [POLICY_CREATE, POLICY_DELETE]
  stream-pools:
    read: [STREAM_POOL_READ]
    manage: [STREAM_POOL_CREATE, STREAM_POOL_DELETE]
  fn-app:
    read: [FN_APP_READ]
    manage: [FN_APP_CREATE, FN_APP_DELETE, FN_APP_UPDATE]
  repos:
    read: [REPOSITORY_READ]
  ons-subscriptions:
    inspect: [ONS_SUBSCRIPTION_INSPECT]
    manage: [ONS_TOPIC_SUBSCRIBE]
  alarms:
    read: [ALARM_READ]
    manage: [ALARM_CREATE, ALARM_DELETE]
  log-groups:
    inspect: [LOG_GROUP_INSPECT]
    read: [LOG_GROUP_READ]
    use: [LOG_GROUP_UPDATE]
    manage: [LOG_GROUP_CREATE, LOG_GROUP_DELETE]
  resource-schedule:
    read: [RESOURCE_SCHEDULE_READ]
    manage: [RESOURCE_SCHEDULE_CREATE, RESOURCE_SCHEDULE_DELETE]
  vcns:
    manage: [VCN_ATTACH, VCN_DETACH]
  vnic-attachments:
    inspect: [VNIC_ATTACHMENT_READ]
  network-security-groups:
    inspect: [NETWORK_SECURITY_GROUP_READ]
    use: [NETWORK_SECURITY_GROUP_LIST_SECURITY_RULES, NETWORK_SECURITY_GROUP_UPDATE_MEMBERS]
    manage: [NETWORK_SECURITY_GROUP_CREATE, NETWORK_SECURITY_GROUP_DELETE, NETWORK_SECURITY_GROUP_UPDATE_SECURITY_RULES]
  metrics:
    inspect: [METRIC_INSPECT]
    read: [METRIC_READ]
    use: [METRIC_WRITE]
  instances:
    inspect: [INSTANCE_INSPECT]
    read: [INSTANCE_READ]
    use: [INSTANCE_UPDATE, INSTANCE_CREATE_IMAGE, INSTANCE_POWER_ACTIONS, INSTANCE_ATTACH_VOLUME, INSTANCE_DETACH_VOLUME]
    manage: [INSTANCE_CREATE, INSTANCE_DELETE, INSTANCE_ATTACH_SECONDARY_VNIC, INSTANCE_DETACH_SECONDARY_VNIC, INSTANCE_MOVE]
  vnics:
    inspect: [VNIC_READ]
    # The table of verbs leaves out the last two. That of private-ips says that UpdatePrivateIp "also needs use vnics".
    use: [VNIC_ATTACH, VNIC_DETACH, VNIC_CREATE, VNIC_DELETE, VNIC_UPDATE, VNIC_ASSIGN, VNIC_UNASSIGN]
  subnets:
    inspect: [SUBNET_READ]
    use: [SUBNET_ATTACH, SUBNET_DETACH]
    manage: [SUBNET_CREATE, SUBNET_UPDATE, SUBNET_DELETE, SUBNET_MOVE]
  private-ips:
    inspect: [PRIVATE_IP_READ]
    use:
      - PRIVATE_IP_UPDATE
      - PRIVATE_IP_ASSIGN
      - PRIVATE_IP_UNASSIGN
      - PRIVATE_IP_CREATE
      - PRIVATE_IP_DELETE
      - PRIVATE_IP_ASSIGN_PUBLIC_IP
      - PRIVATE_IP_UNASSIGN_PUBLIC_IP
    manage: [PRIVATE_IP_ROUTE_TABLE_ATTACH, PRIVATE_IP_ROUTE_TABLE_DETACH]
  public-ips:
    read: [PUBLIC_IP_READ]
    use: [PUBLIC_IP_ASSIGN_PRIVATE_IP, PUBLIC_IP_UNASSIGN_PRIVATE_IP]
    manage: [PUBLIC_IP_UPDATE, PUBLIC_IP_CREATE, PUBLIC_IP_DELETE]
  ipv6s:
    read: [IPV6_READ]
    manage: [IPV6_UPDATE, IPV6_CREATE, IPV6_DELETE]
  route-tables:
    inspect: [ROUTE_TABLE_READ]
    manage: [ROUTE_TABLE_ATTACH, ROUTE_TABLE_DETACH, ROUTE_TABLE_UPDATE, ROUTE_TABLE_CREATE, ROUTE_TABLE_DELETE, ROUTE_TABLE_MOVE]
  internet-gateways:
    inspect: [INTERNET_GATEWAY_READ]
    manage: [INTERNET_GATEWAY_ATTACH, INTERNET_GATEWAY_DETACH, INTERNET_GATEWAY_UPDATE, INTERNET_GATEWAY_CREATE, INTERNET_GATEWAY_DELETE]
  nat-gateways:
    read: [NAT_GATEWAY_READ]
    use: [NAT_GATEWAY_ATTACH, NAT_GATEWAY_DETACH]
    manage: [NAT_GATEWAY_UPDATE, NAT_GATEWAY_CREATE, NAT_GATEWAY_DELETE]
  service-gateways:
    inspect: [SERVICE_GATEWAY_READ]
    use: [SERVICE_GATEWAY_ATTACH, SERVICE_GATEWAY_DETACH]
    manage: [SERVICE_GATEWAY_UPDATE, SERVICE_GATEWAY_CREATE, SERVICE_GATEWAY_DELETE]
  local-peering-gateways:
    inspect: [LOCAL_PEERING_GATEWAY_READ]
    manage: [LOCAL_PEERING_GATEWAY_ATTACH, LOCAL_PEERING_GATEWAY_DETACH, LOCAL_PEERING_GATEWAY_UPDATE, LOCAL_PEERING_GATEWAY_CREATE, LOCAL_PEERING_GATEWAY_DELETE]
  drgs:
    inspect: [DRG_READ]
    # One table has the first two in `use`; five others say that UpdateRouteTable needs `manage drgs`.
    manage: [DRG_ATTACH, DRG_DETACH, DRG_UPDATE, DRG_CREATE, DRG_DELETE]

# Kinds that stand for several others.
families:
  object-family: [objects, buckets]
  stream-family: [streams, stream-pools, stream-pull, stream-push]
  functions-family: [fn-app, fn-function, fn-invocation]
  ons-family: [ons-topics, ons-subscriptions]
  resource-schedule-family: [resource-schedule]
  instance-family: [instances, vnic-attachments]
  virtual-network-family: [vcns, subnets, vnics, private-ips, public-ips, ipv6s, route-tables, network-security-groups]

# What each operation asks for. `if` and `unless` look at what a request has: a parameter (query X), a header (header X),
# a member of the body (body X), or the OCID of a resource of some kind in the body (to X).
operations:
  GetObject: [OBJECT_READ]
  # "OBJECT_READ or OBJECT_INSPECT"
  HeadObject: [OBJECT_READ]
  PutObject: [OBJECT_CREATE unless header if-match, OBJECT_OVERWRITE unless header if-none-match]
  DeleteObject: [OBJECT_DELETE]
  ListObjects: [OBJECT_INSPECT]
  RestoreObjects: [OBJECT_RESTORE]
  GetBucket: [BUCKET_READ]
  UpdateBucket: [BUCKET_UPDATE]
  DeleteBucket: [BUCKET_DELETE]

  ListStreams: [STREAM_INSPECT]
  GetStream: [STREAM_READ]
  UpdateStream: [STREAM_UPDATE]
  DeleteStream: [STREAM_DELETE]
  PutMessages: [STREAM_PRODUCE]
  GetMessages: [STREAM_CONSUME]
  CreateCursor: [STREAM_CONSUME]

  GetFunction: [FN_FUNCTION_READ]
  UpdateFunction: [FN_FUNCTION_UPDATE]
  InvokeFunction: [FN_INVOCATION]

  PostMetricData: [METRIC_WRITE]
  SummarizeMetricsData: [METRIC_INSPECT, METRIC_READ]

  GetTopic: [ONS_TOPIC_READ]
  ListSubscriptions: [ONS_SUBSCRIPTION_INSPECT]
  PublishMessage: [ONS_TOPIC_PUBLISH]
  CreateSubscription: [ONS_TOPIC_SUBSCRIBE]
  DeleteTopic: [ONS_TOPIC_DELETE]

  GetInstance: [INSTANCE_READ]
  InstanceAction: [INSTANCE_POWER_ACTIONS]
  UpdateInstance: [INSTANCE_UPDATE]
  TerminateInstance: [INSTANCE_DELETE, VNIC_DELETE, SUBNET_DETACH]

  GetVnic: [VNIC_READ]
  UpdateVnic: [VNIC_UPDATE, NETWORK_SECURITY_GROUP_UPDATE_MEMBERS if to networksecuritygroup]
  AttachVnic: [INSTANCE_ATTACH_SECONDARY_VNIC, VNIC_ATTACH, VNIC_CREATE, SUBNET_ATTACH]

  ListPrivateIps: [PRIVATE_IP_READ]
  GetPrivateIp: [PRIVATE_IP_READ]
  UpdatePrivateIp: [PRIVATE_IP_UPDATE, VNIC_ASSIGN, VNIC_UNASSIGN]
  CreatePrivateIp: [PRIVATE_IP_CREATE, PRIVATE_IP_ASSIGN, VNIC_ASSIGN, SUBNET_ATTACH]
  DeletePrivateIp: [PRIVATE_IP_DELETE, PRIVATE_IP_UNASSIGN, VNIC_UNASSIGN, SUBNET_DETACH]
  # Not in Oracle's tables: what DeletePrivateIp asks for, without the deletion.
  PrivateIpVnicDetach: [PRIVATE_IP_UNASSIGN, VNIC_UNASSIGN, SUBNET_DETACH]

  # One that is reserved asks for the first, an ephemeral one that is found in its place for the second.
  GetPublicIp: [PUBLIC_IP_READ, PRIVATE_IP_READ]
  GetPublicIpByPrivateIpId: [PUBLIC_IP_READ, PRIVATE_IP_READ]
  UpdatePublicIp:
    - PUBLIC_IP_UPDATE
    - PUBLIC_IP_ASSIGN_PRIVATE_IP
    - PUBLIC_IP_UNASSIGN_PRIVATE_IP
    - PRIVATE_IP_ASSIGN_PUBLIC_IP
    - PRIVATE_IP_UNASSIGN_PUBLIC_IP
  CreatePublicIp: [PUBLIC_IP_CREATE, PUBLIC_IP_ASSIGN_PRIVATE_IP, PRIVATE_IP_ASSIGN_PUBLIC_IP]
  DeletePublicIp: [PUBLIC_IP_DELETE, PUBLIC_IP_UNASSIGN_PRIVATE_IP, PRIVATE_IP_UNASSIGN_PUBLIC_IP]

  ListIpv6s: [IPV6_READ, SUBNET_READ if query subnetId, VNIC_READ if query vnicId]
  GetIpv6: [IPV6_READ]
  UpdateIpv6: [IPV6_UPDATE, VNIC_ASSIGN if body vnicId, VNIC_UNASSIGN if body vnicId]
  CreateIpv6: [IPV6_CREATE, VNIC_ASSIGN, SUBNET_ATTACH]
  DeleteIpv6: [IPV6_DELETE, VNIC_UNASSIGN, SUBNET_DETACH]
  # Not in Oracle's tables: what DeleteIpv6 asks for, with a change in the place of the deletion.
  Ipv6VnicDetach: [IPV6_UPDATE, VNIC_UNASSIGN, SUBNET_DETACH]

  GetRouteTable: [ROUTE_TABLE_READ]
  # "If creating" and "if deleting a route rule that uses …": a rule is replaced, so both.
  UpdateRouteTable:
    - ROUTE_TABLE_UPDATE
    - PRIVATE_IP_ROUTE_TABLE_ATTACH if to privateip
    - PRIVATE_IP_ROUTE_TABLE_DETACH if to privateip
    - INTERNET_GATEWAY_ATTACH if to internetgateway
    - INTERNET_GATEWAY_DETACH if to internetgateway
    - NAT_GATEWAY_ATTACH if to natgateway
    - NAT_GATEWAY_DETACH if to natgateway
    - SERVICE_GATEWAY_ATTACH if to servicegateway
    - SERVICE_GATEWAY_DETACH if to servicegateway
    - LOCAL_PEERING_GATEWAY_ATTACH if to localpeeringgateway
    - LOCAL_PEERING_GATEWAY_DETACH if to localpeeringgateway
    - DRG_ATTACH if to drg
    - DRG_DETACH if to drg
  CreateRouteTable: [ROUTE_TABLE_CREATE, VCN_ATTACH]
  DeleteRouteTable: [ROUTE_TABLE_DELETE, VCN_DETACH]
  GetSubnet: [SUBNET_READ]
  UpdateSubnet: [SUBNET_UPDATE]
  DeleteSubnet: [SUBNET_DELETE, VCN_DETACH]
  UpdateInternetGateway: [INTERNET_GATEWAY_UPDATE]
  GetNatGateway: [NAT_GATEWAY_READ]
  UpdateNatGateway: [NAT_GATEWAY_UPDATE]
  UpdateServiceGateway: [SERVICE_GATEWAY_UPDATE]
  UpdateLocalPeeringGateway: [LOCAL_PEERING_GATEWAY_UPDATE]
  UpdateDrg: [DRG_UPDATE]

  # What `handoff init` and Terraform call. Where we have no SDK, a name is made of the method and the path's collection.
  ListInstances: [INSTANCE_READ]
  ListVnicAttachments: [VNIC_ATTACHMENT_READ, INSTANCE_INSPECT]
  ListPublicIps: [PUBLIC_IP_READ]
  ListRouteTables: [ROUTE_TABLE_READ]
  GetRegionSubscription: [TENANCY_INSPECT]
  CreateCompartment: [COMPARTMENT_CREATE]
  GetCompartment: [COMPARTMENT_INSPECT]
  DeleteCompartment: [COMPARTMENT_DELETE]
  CreateDynamicGroup: [DYNAMIC_GROUP_CREATE]
  GetDynamicGroup: [DYNAMIC_GROUP_INSPECT]
  DeleteDynamicGroup: [DYNAMIC_GROUP_DELETE]
  CreatePolicy: [POLICY_CREATE]
  GetPolicy: [POLICY_READ]
  DeletePolicy: [POLICY_DELETE]
  CreateBucket: [BUCKET_CREATE]
  ListRetentionRules: [BUCKET_READ]
  PutObjectLifecyclePolicy: [BUCKET_UPDATE, OBJECT_CREATE, OBJECT_DELETE]
  GetObjectLifecyclePolicy: [BUCKET_READ]
  DeleteObjectLifecyclePolicy: [BUCKET_UPDATE]
  CreateStreamPool: [STREAM_POOL_CREATE]
  GetStreamPool: [STREAM_POOL_READ]
  DeleteStreamPool: [STREAM_POOL_DELETE]
  CreateStream: [STREAM_CREATE]
  CreateApplication: [FN_APP_CREATE, SUBNET_ATTACH]
  GetApplication: [FN_APP_READ]
  DeleteApplication: [FN_APP_DELETE]
  CreateFunction: [FN_FUNCTION_CREATE, REPOSITORY_READ]
  DeleteFunction: [FN_FUNCTION_DELETE]
  CreateTopic: [ONS_TOPIC_CREATE]
  GetSubscription: [ONS_TOPIC_SUBSCRIBE]
  DeleteSubscription: [ONS_TOPIC_SUBSCRIBE]
  CreateAlarm: [ALARM_CREATE, METRIC_READ]
  GetAlarm: [ALARM_READ, METRIC_READ]
  DeleteAlarm: [ALARM_DELETE]
  CreateLogGroup: [LOG_GROUP_CREATE]
  GetLogGroup: [LOG_GROUP_INSPECT]
  DeleteLogGroup: [LOG_GROUP_DELETE]
  CreateLog: [LOG_GROUP_UPDATE, FN_APP_UPDATE]
  GetLog: [LOG_GROUP_READ]
  DeleteLog: [LOG_GROUP_UPDATE]
  CreateSchedule: [RESOURCE_SCHEDULE_CREATE]
  GetSchedule: [RESOURCE_SCHEDULE_READ]
  DeleteSchedule: [RESOURCE_SCHEDULE_DELETE]
  CreateNetworkSecurityGroup: [NETWORK_SECURITY_GROUP_CREATE, VCN_ATTACH]
  GetNetworkSecurityGroup: [NETWORK_SECURITY_GROUP_READ]
  DeleteNetworkSecurityGroup: [NETWORK_SECURITY_GROUP_DELETE, VCN_DETACH]
  ListNetworkSecurityGroupSecurityRules: [NETWORK_SECURITY_GROUP_LIST_SECURITY_RULES]
  AddNetworkSecurityGroupSecurityRules: [NETWORK_SECURITY_GROUP_UPDATE_SECURITY_RULES]
  RemoveNetworkSecurityGroupSecurityRules: [NETWORK_SECURITY_GROUP_UPDATE_SECURITY_RULES]
