# What the Terraform provider oracle/oci knows of the resources that infra/terraform uses, written
# from its published documentation (website/docs in oracle/terraform-provider-oci) and, where that
# leaves a type open, from its source; read in November 2026. It is an extract, and it stands in for
# the provider in tests: Terraform itself checks names, required arguments and types against it.
# It cannot show what only the provider or Oracle Cloud checks: values, defaults, limits, permissions.
#
# An attribute is "WHAT TYPE": `required`, `optional`, `either` (optional, and computed where it is
# not given), `computed`; string, number, bool, list, set, map (of strings), objects (a list of
# objects, with their attributes). Numbers that the provider keeps as strings (int64) are strings.
# A block is a mapping with `block: list` or `block: set`, and its bounds where it has them.
# Each resource also has `id` and `timeouts`. `partial: true`: arguments that nobody uses here are left out.
resources:

  oci_identity_compartment:
    compartment_id: required string
    description: required string
    name: required string
    enable_delete: optional bool
    defined_tags: either map
    freeform_tags: either map
    inactive_state: computed string
    is_accessible: computed bool
    state: computed string
    time_created: computed string

  oci_identity_dynamic_group:
    compartment_id: required string
    description: required string
    matching_rule: required string
    name: required string
    defined_tags: either map
    freeform_tags: either map
    inactive_state: computed string
    state: computed string
    time_created: computed string

  oci_identity_policy:
    compartment_id: required string
    description: required string
    name: required string
    statements: required list
    defined_tags: either map
    freeform_tags: either map
    version_date: either string
    inactive_state: computed string
    state: computed string
    time_created: computed string

  oci_streaming_stream_pool:
    compartment_id: required string
    name: required string
    defined_tags: either map
    freeform_tags: either map
    security_attributes: either map
    custom_encryption_key: {block: list 0..1, kms_key_id: required string, key_state: computed string}
    kafka_settings:
      block: list 0..1
      auto_create_topics_enable: either bool
      bootstrap_servers: either string
      log_retention_hours: either number
      num_partitions: either number
    private_endpoint_settings:
      block: list 0..1
      nsg_ids: either set
      private_endpoint_ip: either string
      subnet_id: either string
    endpoint_fqdn: computed string
    is_private: computed bool
    lifecycle_state_details: computed string
    state: computed string
    time_created: computed string

  oci_streaming_stream:
    name: required string
    partitions: required number
    compartment_id: either string
    defined_tags: either map
    freeform_tags: either map
    retention_in_hours: either number
    stream_pool_id: either string
    lifecycle_state_details: computed string
    messages_endpoint: computed string
    state: computed string
    time_created: computed string

  oci_objectstorage_bucket:
    compartment_id: required string
    name: required string
    namespace: required string
    access_type: optional string
    auto_tiering: either string
    defined_tags: either map
    freeform_tags: either map
    kms_key_id: either string
    metadata: optional map
    object_events_enabled: either bool
    storage_tier: either string
    versioning: either string
    retention_rules:
      block: set
      display_name: required string
      duration: {block: list 0..1, time_amount: required string, time_unit: required string}
      time_rule_locked: optional string
      retention_rule_id: computed string
      time_created: computed string
      time_modified: computed string
    approximate_count: computed string
    approximate_size: computed string
    bucket_id: computed string
    created_by: computed string
    etag: computed string
    is_read_only: computed bool
    object_lifecycle_policy_etag: computed string
    replication_enabled: computed bool
    time_created: computed string

  oci_objectstorage_object_lifecycle_policy:
    bucket: required string
    namespace: required string
    rules:
      block: set
      action: required string
      is_enabled: required bool
      name: required string
      time_amount: required string
      time_unit: required string
      target: either string
      object_name_filter:
        block: list 0..1
        exclusion_patterns: optional set
        inclusion_patterns: optional set
        inclusion_prefixes: optional set
    time_created: computed string

  oci_functions_application:
    compartment_id: required string
    display_name: required string
    subnet_ids: required list
    config: either map
    defined_tags: either map
    freeform_tags: either map
    network_security_group_ids: optional set
    shape: either string
    syslog_url: either string
    image_policy_config:
      block: list 0..1
      is_policy_enabled: required bool
      key_details: {block: list, kms_key_id: required string}
    trace_config: {block: list 0..1, domain_id: either string, is_enabled: either bool}
    state: computed string
    time_created: computed string
    time_updated: computed string

  oci_functions_function:
    application_id: required string
    display_name: required string
    memory_in_mbs: required string
    config: either map
    defined_tags: either map
    freeform_tags: either map
    image: either string
    image_digest: either string
    timeout_in_seconds: either number
    provisioned_concurrency_config: {block: list 0..1, strategy: required string, count: either number}
    source_details: {block: list 0..1, pbf_listing_id: required string, source_type: required string}
    trace_config: {block: list 0..1, is_enabled: either bool}
    compartment_id: computed string
    invoke_endpoint: computed string
    state: computed string
    time_created: computed string
    time_updated: computed string

  oci_ons_notification_topic:
    compartment_id: required string
    name: required string
    defined_tags: either map
    description: either string
    freeform_tags: either map
    api_endpoint: computed string
    etag: computed string
    state: computed string
    time_created: computed string
    topic_id: computed string

  oci_ons_subscription:
    compartment_id: required string
    endpoint: required string
    protocol: required string
    topic_id: required string
    defined_tags: either map
    delivery_policy: either string
    freeform_tags: either map
    metadata: optional string
    created_time: computed string
    etag: computed string
    state: computed string

  oci_monitoring_alarm:
    compartment_id: required string
    destinations: required list
    display_name: required string
    is_enabled: required bool
    metric_compartment_id: required string
    namespace: required string
    query: required string
    severity: required string
    body: either string
    defined_tags: either map
    freeform_tags: either map
    message_format: either string
    metric_compartment_id_in_subtree: either bool
    pending_duration: either string
    repeat_notification_duration: either string
    resolution: either string
    resource_group: either string
    suppression:
      block: list 0..1
      time_suppress_from: required string
      time_suppress_until: required string
      description: either string
    state: computed string
    time_created: computed string
    time_updated: computed string

  oci_resource_scheduler_schedule:
    partial: true  # parameters of a resource: the documentation does not tell their type
    action: required string
    compartment_id: required string
    recurrence_details: required string
    recurrence_type: required string
    defined_tags: either map
    description: either string
    display_name: either string
    freeform_tags: either map
    state: either string
    time_ends: either string
    time_starts: either string
    resource_filters:
      block: list
      attribute: required string
      condition: either string
      should_include_child_compartments: either bool
      value: {block: list, namespace: either string, tag_key: either string, value: either string}
    resources: {block: list, id: required string, metadata: either map}
    system_tags: computed map
    time_created: computed string
    time_last_run: computed string
    time_next_run: computed string
    time_updated: computed string

  oci_sch_service_connector:
    partial: true  # sources and targets of other kinds
    compartment_id: required string
    display_name: required string
    defined_tags: either map
    description: either string
    freeform_tags: either map
    state: either string
    source:
      block: list 1..1
      kind: required string
      stream_id: either string
      cursor: {block: list 0..1, kind: either string}
    target:
      block: list 1..1
      kind: required string
      compartment_id: either string
      function_id: either string
      stream_id: either string
      topic_id: either string
    tasks:
      block: list
      kind: required string
      batch_size_in_kbs: either number
      batch_time_in_sec: either number
      condition: either string
      function_id: either string
    lifecyle_details: computed string
    system_tags: computed map
    time_created: computed string
    time_updated: computed string

  oci_logging_log_group:
    compartment_id: required string
    display_name: required string
    defined_tags: either map
    description: either string
    freeform_tags: either map
    state: computed string
    time_created: computed string
    time_last_modified: computed string

  oci_logging_log:
    display_name: required string
    log_group_id: required string
    log_type: required string
    defined_tags: either map
    freeform_tags: either map
    is_enabled: either bool
    retention_duration: either number
    configuration:
      block: list 0..1
      compartment_id: either string
      source:
        block: list 1..1
        category: required string
        resource: required string
        service: required string
        source_type: required string
        parameters: either map
    compartment_id: computed string
    state: computed string
    tenancy_id: computed string
    time_created: computed string
    time_last_modified: computed string

  oci_core_vcn:
    compartment_id: required string
    cidr_block: either string
    cidr_blocks: either list
    defined_tags: either map
    display_name: either string
    dns_label: either string
    freeform_tags: either map
    is_ipv6enabled: either bool
    default_dhcp_options_id: computed string
    default_route_table_id: computed string
    default_security_list_id: computed string
    ipv6cidr_blocks: computed list
    state: computed string
    time_created: computed string
    vcn_domain_name: computed string

  oci_core_internet_gateway:
    compartment_id: required string
    vcn_id: required string
    defined_tags: either map
    display_name: either string
    enabled: optional bool
    freeform_tags: either map
    route_table_id: either string
    state: computed string
    time_created: computed string

  oci_core_route_table:
    compartment_id: required string
    vcn_id: required string
    defined_tags: either map
    display_name: either string
    freeform_tags: either map
    route_rules:
      block: set
      network_entity_id: required string
      cidr_block: either string
      description: either string
      destination: either string
      destination_type: either string
    state: computed string
    time_created: computed string

  oci_core_security_list:
    partial: true  # rules for ICMP and UDP, source ports
    compartment_id: required string
    vcn_id: required string
    defined_tags: either map
    display_name: either string
    freeform_tags: either map
    egress_security_rules:
      block: set
      destination: required string
      protocol: required string
      description: either string
      destination_type: either string
      stateless: either bool
      tcp_options: {block: list 0..1, max: optional number, min: optional number}
    ingress_security_rules:
      block: set
      protocol: required string
      source: required string
      description: either string
      source_type: either string
      stateless: either bool
      tcp_options: {block: list 0..1, max: optional number, min: optional number}
    state: computed string
    time_created: computed string

  oci_core_network_security_group:
    partial: true  # tags
    compartment_id: required string
    vcn_id: required string
    display_name: either string

  oci_core_network_security_group_security_rule:
    partial: true  # TCP, source ports, description, stateless
    network_security_group_id: required string
    direction: required string
    protocol: required string
    destination: either string
    destination_type: either string
    source: optional string
    source_type: either string
    icmp_options: {block: list 0..1, type: required number, code: optional number}
    udp_options:
      block: list 0..1
      destination_port_range: {block: list 0..1, max: required number, min: required number}

  oci_core_subnet:
    cidr_block: required string
    compartment_id: required string
    vcn_id: required string
    availability_domain: either string
    defined_tags: either map
    dhcp_options_id: either string
    display_name: either string
    dns_label: either string
    freeform_tags: either map
    prohibit_public_ip_on_vnic: either bool
    route_table_id: either string
    security_list_ids: either set
    state: computed string
    subnet_domain_name: computed string
    time_created: computed string
    virtual_router_ip: computed string
    virtual_router_mac: computed string

  oci_core_instance:
    partial: true  # its documentation is 62,000 characters long
    availability_domain: required string
    compartment_id: required string
    shape: required string
    defined_tags: either map
    display_name: either string
    fault_domain: either string
    freeform_tags: either map
    hostname_label: either string
    metadata: either map
    preserve_boot_volume: optional bool
    agent_config:
      block: list 0..1
      are_all_plugins_disabled: either bool
      is_management_disabled: either bool
      is_monitoring_disabled: either bool
    create_vnic_details:
      block: list 0..1
      assign_private_dns_record: either bool
      assign_public_ip: either string
      defined_tags: either map
      display_name: either string
      freeform_tags: either map
      hostname_label: either string
      nsg_ids: either set
      private_ip: either string
      skip_source_dest_check: either bool
      subnet_id: either string
    instance_options: {block: list 0..1, are_legacy_imds_endpoints_disabled: either bool}
    shape_config:
      block: list 0..1
      baseline_ocpu_utilization: either string
      memory_in_gbs: either number
      ocpus: either number
    source_details:
      block: list 0..1
      source_type: required string
      source_id: either string
      boot_volume_size_in_gbs: either string
      kms_key_id: either string
    boot_volume_id: computed string
    private_ip: computed string
    public_ip: computed string
    region: computed string
    state: either string
    time_created: computed string

  oci_core_private_ip:
    vnic_id: required string
    defined_tags: either map
    display_name: either string
    freeform_tags: either map
    hostname_label: either string
    ip_address: either string
    availability_domain: computed string
    compartment_id: computed string
    is_primary: computed bool
    subnet_id: computed string
    time_created: computed string

  oci_core_public_ip:
    compartment_id: required string
    lifetime: required string
    defined_tags: either map
    display_name: either string
    freeform_tags: either map
    private_ip_id: either string
    public_ip_pool_id: either string
    assigned_entity_id: computed string
    assigned_entity_type: computed string
    availability_domain: computed string
    ip_address: computed string
    scope: computed string
    state: computed string
    time_created: computed string

  oci_objectstorage_object:
    partial: true
    bucket: required string
    namespace: required string
    object: required string
    content: optional string
    source: optional string
    content_type: either string
    metadata: optional map
    content_length: computed string
    content_md5: computed string
    state: computed string

  oci_objectstorage_preauthrequest:
    access_type: required string
    bucket: required string
    name: required string
    namespace: required string
    time_expires: required string
    object: either string
    access_uri: computed string
    par_id: computed string
    time_created: computed string

data:

  oci_objectstorage_namespace:
    compartment_id: optional string
    namespace: computed string

  oci_identity_availability_domains:
    compartment_id: required string
    availability_domains: {objects: computed, compartment_id: string, id: string, name: string}

  oci_core_images:
    partial: true  # what an image tells beside its name
    compartment_id: required string
    display_name: optional string
    operating_system: optional string
    operating_system_version: optional string
    shape: optional string
    state: optional string
    sort_by: optional string
    sort_order: optional string
    images: {objects: computed, id: string, display_name: string, operating_system: string}

  oci_core_subnet:
    partial: true
    subnet_id: required string
    vcn_id: computed string

  oci_core_vnic:
    partial: true
    vnic_id: required string
    nsg_ids: computed list
    subnet_id: computed string

  oci_core_vnic_attachments:
    compartment_id: required string
    availability_domain: optional string
    instance_id: optional string
    vnic_id: optional string
    vnic_attachments:
      objects: computed
      availability_domain: string
      compartment_id: string
      display_name: string
      id: string
      instance_id: string
      nic_index: number
      state: string
      subnet_id: string
      time_created: string
      vlan_tag: number
      vnic_id: string
