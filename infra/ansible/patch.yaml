# Patches and reboots the nodes of one Handoff cluster, one at a time and the backups first.
# It stops at the first failure. The hosts of the group 'handoff' are the cluster's nodes.
#
#   patch_tasks    a file with your own tasks; by default, all packages are upgraded
#   ready_timeout  how long a node may take to be ready after its reboot; by default, 5m

- name: Check the cluster, and find the backups
  hosts: handoff
  become: true
  any_errors_fatal: true
  tasks:
    # With a name from the inventory, one mistake there would empty one node and reboot the other.
    - name: Read the beacon's configuration
      ansible.builtin.slurp: {src: /etc/handoff/beacon.yaml}
      register: beacon
    - name: Note the names of the cluster and the node
      ansible.builtin.set_fact:
        handoff_cluster: "{{ (beacon.content | b64decode | from_yaml).cluster }}"
        handoff_node: "{{ (beacon.content | b64decode | from_yaml).node }}"

    - name: Ask Handoff
      delegate_to: localhost
      become: false
      run_once: true
      check_mode: false
      block:
        - name: Read the spec
          ansible.builtin.command: handoff spec --cluster {{ handoff_cluster }}
          register: spec
          changed_when: false
        - name: Refuse a cluster that follows a primary
          ansible.builtin.assert:
            that: (spec.stdout | from_yaml)['groups'].values() | selectattr('follows', 'defined') | list == []
            fail_msg: A group has 'follows', so the database's own switchover must come first. Patch this cluster by hand.
            quiet: true
        - name: Check that everything is served
          ansible.builtin.command: handoff status --json --cluster {{ handoff_cluster }}
          register: before
          changed_when: false

    - name: Check what would stop the play halfway
      ansible.builtin.assert: {that: item.holds, fail_msg: "{{ item.otherwise }}", quiet: true}
      vars:
        status: "{{ before.stdout | from_json }}"
        nodes: "{{ status.nodes | map(attribute='name') | list }}"
        on_standby: "{{ status.nodes | selectattr('standby') | map(attribute='name') | list }}"
      loop:
        - holds: "{{ handoff_cluster == status.cluster and handoff_node in nodes and groups.handoff | length == nodes | length }}"
          otherwise: "The group 'handoff' must have one host for each node of {{ status.cluster }}: {{ nodes | join(', ') }}."
        # The play would put that node online, whatever somebody is doing there.
        - holds: "{{ on_standby == [] }}"
          otherwise: "{{ on_standby | join(', ') }} is on standby. When it may serve again, run 'handoff online'."
        - holds: "{{ not status.maintenance and 'hold' not in status }}"
          otherwise: The cluster is in maintenance or on hold, so no group would move. See 'handoff status'.
        - holds: "{{ patch_tasks is undefined or query('first_found', patch_tasks, skip=true) != [] }}"
          otherwise: "There is no file {{ patch_tasks | default('') }}."
      loop_control: {label: "{{ handoff_node }}"}

    - name: Tell the backups from the owners
      ansible.builtin.group_by:
        key: handoff_{{ 'owners' if handoff_node in (before.stdout | from_json)['groups'] | map(attribute='owner', default='') else 'backups' }}
      changed_when: false

- name: Patch and reboot
  hosts: handoff_backups:handoff_owners
  become: true
  gather_facts: false
  serial: 1
  any_errors_fatal: true
  tasks:
    - name: Empty the node
      delegate_to: localhost
      become: false
      block:
        - name: Move its groups away, and wait until they are served
          ansible.builtin.command: handoff standby {{ handoff_node }} --cluster {{ handoff_cluster }}
        # 'standby' also succeeds for a group that it may not move, such as an unmanaged one.
        - name: Check that other nodes serve everything
          ansible.builtin.command: handoff status --json --cluster {{ handoff_cluster }}
          register: emptied
          changed_when: false
          failed_when: emptied.rc != 0 or handoff_node in (emptied.stdout | from_json)['groups'] | map(attribute='owner', default='')
      # This node has no patch yet, and may be the only one that works.
      rescue:
        - name: End the standby
          ansible.builtin.command: handoff online {{ handoff_node }} --cluster {{ handoff_cluster }}
        - name: Stop
          ansible.builtin.fail:
            msg: "{{ handoff_node }} was not patched, because it could not be emptied. The first error above says why."

    - name: Upgrade all packages
      ansible.builtin.package: {name: "*", state: latest, update_cache: true}
      when: patch_tasks is undefined

    - name: Run your own tasks
      ansible.builtin.include_tasks: "{{ patch_tasks }}"
      when: patch_tasks is defined

    # A handler would otherwise restart a service after the node was found ready.
    - name: Run their handlers
      ansible.builtin.meta: flush_handlers

    - name: Reboot
      ansible.builtin.reboot:

    - name: Wait until the node could take over
      ansible.builtin.command: handoff online {{ handoff_node }} --wait --timeout {{ ready_timeout | default('5m') }} --cluster {{ handoff_cluster }}
      delegate_to: localhost
      become: false
