# Calls that no recording has, by policy. `made`: what Oracle's own services ask for on behalf of an installation; no local
# server plays them, so they are written from the pages that are named. `refused`: what a policy must not allow, whatever
# else is granted; every statement that is widened has to allow one of them.
#
# A call names its operation and what the request says of its target; `in` is the compartment (home, unless said
# otherwise), ${…} is filled in as in the policies.

made:
  # Resource Scheduler looks at a function before it invokes it (docs.oracle.com/iaas/Content/resource-scheduler/).
  schedule:
    - &hour {operation: GetFunction, request.principal.type: resourceschedule, request.principal.id: "${schedule}"}
    - {<<: *hour, operation: InvokeFunction, target.function.id: "${function}"}
  # Connector Hub, from a stream to a function (docs.oracle.com/iaas/Content/connector-hub/policies.htm).
  connector:
    - &connector
      operation: GetMessages
      target.stream.id: "${stream}"
      request.principal.type: serviceconnector
      request.principal.compartment.id: "${compartment}"
    - {<<: *connector, operation: GetStream}
    - {<<: *connector, operation: GetFunction}
    - {<<: *connector, operation: InvokeFunction, target.function.id: "${function}"}
  # Object Storage, for a rule that deletes (docs.oracle.com/iaas/Content/Object/Tasks/usinglifecyclepolicies.htm).
  lifecycle:
    - {operation: DeleteObject, target.bucket.name: "${bucket}"}

refused:
  function:
    - {operation: GetObject, target.bucket.name: payroll}
    - {operation: RestoreObjects, target.bucket.name: "${bucket}"}
    - {operation: DeleteBucket, target.bucket.name: "${bucket}"}
    - {operation: PutMessages, target.stream.id: "${stream}"}
    - {operation: DeleteStream, target.stream.id: "${stream}"}
    - {operation: ListStreams, in: others}
    - {operation: CreateSubscription}
    - {operation: DeleteTopic}
    - {operation: SummarizeMetricsData}
    - {operation: InvokeFunction, target.function.id: "${function}"}
    - {operation: InvokeFunction, target.function.id: "${operators}"}
  private-ips:
    - {operation: DeletePrivateIp, in: network}
    - {operation: UpdatePublicIp, in: network}
    - {operation: AttachVnic, in: network}
    - {operation: UpdateVnic, in: network}
    - {operation: UpdateSubnet, in: network}
    - {operation: UpdatePrivateIp, in: others}
    # Each permission by itself, as other calls ask for it, too.
    - {operation: TerminateInstance, in: network, permissions: [SUBNET_DETACH]}
    - {operation: UpdateInstance, in: network, permissions: [PRIVATE_IP_DELETE]}
  public-ips:
    - {operation: DeletePublicIp, in: network, permissions: [PUBLIC_IP_DELETE]}
    - {operation: CreatePublicIp, in: network, permissions: [PUBLIC_IP_CREATE]}
    - {operation: DeletePrivateIp, in: network, permissions: [PRIVATE_IP_DELETE]}
  routes:
    - {operation: DeleteRouteTable, in: network, permissions: [ROUTE_TABLE_DELETE]}
    - {operation: DeletePrivateIp, in: network, permissions: [PRIVATE_IP_DELETE]}
    - {operation: UpdateInternetGateway, in: network}
    - {operation: UpdateNatGateway, in: network, permissions: [NAT_GATEWAY_DETACH]}
    - {operation: UpdateServiceGateway, in: network, permissions: [SERVICE_GATEWAY_DETACH]}
    - {operation: UpdateDrg, in: network}
    - {operation: UpdateLocalPeeringGateway, in: network}
    - {operation: UpdateVnic, in: network}
  ipv6s:
    - {operation: DeleteIpv6, in: network, permissions: [IPV6_DELETE]}
    - {operation: UpdateVnic, in: network}
    - {operation: TerminateInstance, in: network, permissions: [SUBNET_DETACH]}
  fence:
    - {operation: UpdateInstance, in: network}
    - {operation: TerminateInstance, in: network}
    - {operation: InstanceAction, in: others}
  node:
    - {operation: PutMessages, target.stream.id: "${peer}"}
    - {operation: GetMessages, target.stream.id: "${peer}"}
    - {operation: GetObject, target.bucket.name: "${bucket}", target.object.name: nodes/web/srv-lb02/orders}
    - {operation: GetObject, target.bucket.name: "${bucket}", target.object.name: clusters/web/record}
    - {operation: GetObject, target.bucket.name: "${bucket}", target.object.name: specs/web}
    - {operation: GetObject, target.bucket.name: payroll, target.object.name: "${prefix}/plan"}
    - {operation: ListObjects, target.bucket.name: "${bucket}", target.object.name: "${prefix}/plan"}
    - {operation: PutObject, target.bucket.name: "${bucket}", target.object.name: "${prefix}/orders"}
    - {operation: InvokeFunction, target.function.id: "${operators}"}
    - {operation: InvokeFunction, target.function.id: ocid1.fnfunc.oc1..payroll}
    - {operation: PublishMessage}
    - {operation: UpdatePrivateIp, in: network}
  peers:
    - {operation: GetMessages, target.stream.id: ocid1.stream.oc1..payroll}
    - {operation: PutMessages, target.stream.id: "${peer}"}
  viewer:
    - {operation: GetObject, target.bucket.name: payroll}
    - {operation: PutObject, target.bucket.name: "${bucket}"}
    - {operation: DeleteObject, target.bucket.name: "${bucket}"}
    - {operation: DeleteStream}
    - {operation: PutMessages, target.stream.id: "${stream}"}
    - {operation: InvokeFunction, target.function.id: "${operators}"}
    - {operation: PublishMessage}
    - {operation: UpdatePrivateIp, in: network}
    - {operation: InstanceAction, in: network}
  operator:
    - {operation: InvokeFunction, target.function.id: ocid1.fnfunc.oc1..payroll}
    - {operation: PutObject, target.bucket.name: "${bucket}"}
    - {operation: UpdateFunction}
  schedule:
    - {<<: *hour, request.principal.id: ocid1.resourceschedule.oc1..payroll}
    - {<<: *hour, request.principal.type: user}
    - {<<: *hour, operation: UpdateFunction}
    - {<<: *hour, operation: InvokeFunction, target.function.id: "${operators}"}
    - &payrolls
      operation: InvokeFunction
      target.function.id: "${function}"
      request.principal.type: resourceschedule
      request.principal.id: ocid1.resourceschedule.oc1..payroll
    - {<<: *payrolls, request.principal.type: user, request.principal.id: "${schedule}"}
  connector:
    - {<<: *connector, request.principal.compartment.id: "${others}"}
    - {<<: *connector, request.principal.type: user}
    - {<<: *connector, target.stream.id: ocid1.stream.oc1..payroll}
    - {<<: *connector, operation: GetFunction, request.principal.compartment.id: "${others}"}
    - {<<: *connector, operation: GetFunction, request.principal.type: user}
    - &invocation {<<: *connector, operation: InvokeFunction, target.function.id: "${operators}"}
    - {<<: *invocation, target.function.id: "${function}", request.principal.compartment.id: "${others}"}
    - {<<: *invocation, target.function.id: "${function}", request.principal.type: user}
  lifecycle:
    - {operation: DeleteObject, target.bucket.name: payroll}
