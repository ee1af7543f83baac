# Beacon configuration: this node's identity and where it sends beats. Services and monitors are
# defined in the cluster's spec, which the beacon fetches. See handoff-beacon(8).
#
# 'handoff enroll' writes /etc/handoff/beacon.yaml. To do that by hand, copy this example there,
# uncomment and fill in the settings, and run:   systemctl enable --now handoff-beacon

# The cluster and node names from the spec. Required.
#cluster: web
#node: srv-lb01

# Absolute path for the state (plan, failures, running processes). Required. The packages
# own this folder: their removal with 'purge' deletes it.
#state-directory: /var/lib/handoff

# How to reboot this machine if it is cut off and the spec says 'self-fencing: {do: reboot}'.
# Default: no reboot; self-fencing only stops the groups.
#reboot: [systemctl, reboot, --force]

# Limits what a spec may run on this machine, because specs are remote input and the beacon is root.
# Default: nothing is allowed. Allowing an interpreter such as sh allows everything.
# So does a program or an agent that takes the path of a program or a configuration file,
# and so may a variable or a parameter without a fixed value.
#allow:
#  # What processes, commands, monitors and probes may run; or: any
#  commands:
#    # Only this command line.
#    - [/usr/sbin/nginx, -t]
#    # A script of your own with any arguments; with '/' at the end, all in that folder and below.
#    - /usr/local/lib/handoff/
#  # Variables that a spec may set for processes: NAME=VALUE. A bare NAME allows any value; or: any
#  # Never write a password here: its file's path stands for it, as in the spec.
#  environment: [PORT=8080, DB_PASSWORD=/etc/handoff/secrets/db]
#  # Certificates and keys that https checks may read, written like the programs; or: any
#  files: [/etc/handoff/tls/]
#  # Resource agents, or: any
#  agents: [heartbeat:apache]
#  # Agent parameters that a spec may set, written like the variables; or: any
#  parameters: ["statusurl=http://127.0.0.1/server-status", configfile=/etc/apache2/apache2.conf]
#  # Where they are installed.
#  agent-root: /usr/lib/ocf

# The network interface for private IPs. Default: the one in their subnet.
#interface: ens5

# Addresses for the peer link, if the spec has one. Each is IP or IP:PORT, never a floating address.
#link:
#  # Default: the source address of the default route, and the port from the spec.
#  listen: 10.0.1.5
#  # Where the peers send to, for example through NAT. Default: as listen.
#  advertise: 10.0.1.5:7447

# This node's key in the store. Default: the instance's ARN (on DynamoDB, with the instance's own
# credentials), else CLUSTER/NODE. Not on Oracle Cloud, where it is the OCID of the node's stream.
#key: arn:aws:ec2:eu-central-1:123456789012:instance/i-0123456789abcdef0

# Overrides the kernel's boot id, for nodes that boot without their machine. Leave it unset.
#boot: ...

# Where beats go. Required.
#transport:
#  type: dynamodb
#  # SAM: the output NodesTable. Terraform: nodes_table.
#  table: handoff-nodes
#  region: eu-central-1
#  # Default: AWS's own in that region.
#  endpoint: https://dynamodb.eu-central-1.amazonaws.com
#  # instance (default): those of the instance's role, by its metadata service.
#  # static: access-key and secret-key below, or else AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY and
#  # AWS_SESSION_TOKEN of the environment. For a lab: only with a store on loopback.
#  credentials: instance
#  # URL of the instance metadata service. Default: http://169.254.169.254
#  metadata: http://169.254.169.254
#  # Network interfaces to try for the table, in order, so that a flooded network does not block
#  # the heartbeat. The machine needs a routing rule for each one's address. Default: as it is routed.
#  paths: [ens6, ens5]
#
# On Oracle Cloud instead:
#transport:
#  type: oci
#  region: eu-frankfurt-1
#  # This node's stream, and the messages endpoint of the pool that it shares with its peers.
#  stream: ocid1.stream.oc1.eu-frankfurt-1....
#  messages: https://cell-1.streaming.eu-frankfurt-1.oci.oraclecloud.com
#  # Where orders and plans are: the tenancy's namespace in Object Storage, and the bucket.
#  namespace: frabcdefghij
#  bucket: handoff
#  # The function that accepts events, and its invoke endpoint: `controller` in Terraform's output `deployment`.
#  function: ocid1.fnfunc.oc1.eu-frankfurt-1....
#  invoke: https://abcdefg.eu-frankfurt-1.functions.oci.oraclecloud.com
#  # How often to call it when nothing changes, so that it checks deadlines. 0s: never. Default: 1m
#  evaluation-interval: 1m
#  # Default: https://objectstorage.REGION.DOMAIN and https://auth.REGION.DOMAIN, with the domain of 'messages',
#  # http://169.254.169.254. Regions of other realms have other domains.
#  objects: https://objectstorage.eu-frankfurt-1.oraclecloud.com
#  federation: https://auth.eu-frankfurt-1.oraclecloud.com
#  metadata: http://169.254.169.254
#  # instance (default): the instance itself, by its metadata service and the identity service.
#  # api-key: tenancy, user, fingerprint and key-file (PEM) below. Only with stores on loopback.
#  credentials: instance
#  # As above.
#  paths: [ens6, ens5]
#
# The lab's embedded cloud speaks plain HTTP instead:
#transport: {type: http, url: "http://127.0.0.1:8080", token: ...}
