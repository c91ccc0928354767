# yaml-language-server: $schema=../../public/scenario.schema.json
# Events logged for nodes, networks, IP addresses and network names (V-2 to V-38).
certification: [70-223.cluster-service]
cases:
  - id: V-2-a-node-that-is-cut-off-during-a-regroup-is-left-out
    cites: [V-2, V-27, W-25]
    given: { nodes: [A, B, C] }
    steps:
      - fault: { kind: cut, network: public, between: [[A, C], [B]] }
      - fault: { kind: cut, network: private, between: [[A, C], [B]] }
      - wait: 10s
      - fault: { kind: cut, network: public, between: [[A], [C]] }
      - fault: { kind: cut, network: private, between: [[A], [C]] }
      - within: { time: 20s, expect: { event: 1006, source: ClusSvc, on: C } }
      - expect: { event: 1073, on: C }
      - expect: { node: C, service: Stopped }
      - expect: { node: A, state: Up }
      - expect: { quorum: {}, owner: A, held: true }

  - id: V-3-a-node-that-finds-neither-members-nor-the-quorum
    cites: [V-3, V-29]
    given: { nodes: [A, { name: B, state: serviceStopped }] }
    steps:
      - fault: { kind: cut, network: public, between: [[A], [B]] }
      - fault: { kind: cut, network: private, between: [[A], [B]] }
      - startService: B
      - within: { time: 1m, expect: { event: 1009, source: ClusSvc, on: B } }
      - expect: { event: 1079, on: B }
      - expect: { node: B, service: Stopped }
      - expect: { quorum: {}, owner: A, held: true }

  - id: V-9-a-dead-data-disk-is-missed-by-the-disk-driver
    cites: [V-9, V-10, V-12, V-25, V-55]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: DR, type: Physical Disk }] }]
    steps:
      - fault: { kind: disk, resource: DR }
      - within: { time: 4s, expect: { event: 1038, on: A, about: DR } }
      - expect: { event: 1069, on: A, about: DR, log: System }
      - within: { time: 1m, expect: { event: 1034, source: ClusDisk, on: A } }
      - expect: { event: 1035, source: ClusSvc, on: A }
      - within: { time: 1m, expect: { event: 1034, source: ClusDisk, on: B } }
      - within: { time: 10m, expect: { group: G1, state: Failed } }

  - id: V-15-an-address-does-not-start-on-a-dead-adapter
    cites: [V-15]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: IP1, type: IP Address, possibleOwners: [A] }] }]
    steps:
      - offline: { resource: IP1 }
      - wait: 10s
      - fault: { kind: nic, node: A, network: public }
      - online: { resource: IP1 }
      - within: { time: 20s, expect: { event: 1048, source: ClusSvc, on: A, about: IP1 } }
      - within: { time: 1m, expect: { group: G1, owner: A, state: Failed } }

  - id: V-15-addresses-and-masks-that-cannot-be-are-refused-before
    cites: [V-15]
    given: { nodes: [A, B] }
    steps:
      - create: { group: G1 }
      - refused:
          step:
            run: cluster res IP1 /create /group:G1 /type:"IP Address" /priv Address=10.1.999.1 SubnetMask=255.255.0.0 Network=public
          code: address.invalid
      - refused:
          step:
            run: cluster res IP1 /create /group:G1 /type:"IP Address" /priv Address=10.1.1.77 SubnetMask=255.0.255.0 Network=public
          code: mask.invalid

  - id: V-16-another-machine-has-the-address
    cites: [V-16, V-25, V-54]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: IP1, type: IP Address }] }]
    steps:
      - fault: { kind: duplicateAddress, resource: IP1 }
      - within: { time: 6s, expect: { event: 1049, source: ClusSvc, on: A, about: IP1 } }
      - expect: { event: 4199, source: Tcpip, on: A }
      - within: { time: 1m, expect: { event: 1049, on: B } }
      - within: { time: 10m, expect: { group: G1, state: Failed } }

  - id: V-17-a-network-name-may-not-be-that-of-a-node
    cites: [V-17]
    given:
      nodes: [A, NODE2]
      groups: [{ name: G1, owner: A, resources: [{ name: IP1, type: IP Address }] }]
    steps:
      - refused:
          step: { create: { resource: { name: NODE-2, type: Network Name, dependsOn: [] }, group: G1 } }
          code: resource.dependencyMissing
      - refused:
          step: { create: { resource: { name: node2, type: Network Name, dependsOn: [IP1] }, group: G1 } }
          code: name.taken

  - id: V-18-without-netbios-a-name-needs-dns
    cites: [V-18]
    given:
      nodes: [A]
      groups:
        - name: G1
          owner: A
          resources: [{ name: IP1, type: IP Address }, { name: N1, type: Network Name, dependsOn: [IP1] }]
    steps:
      - offline: { group: G1 }
      - wait: 10s
      - run: cluster res IP1 /priv EnableNetBIOS=0
      - fault: { kind: dns }
      - online: { group: G1 }
      - within: { time: 20s, expect: { event: 1051, source: ClusSvc, on: A, about: N1 } }
      - within: { time: 1m, expect: { resource: N1, state: Failed } }
      - expect: { resource: IP1, state: Online }

  - id: V-19-another-machine-has-the-name
    cites: [V-19, V-25]
    given:
      nodes: [A, B]
      groups:
        - name: G1
          owner: A
          resources: [{ name: IP1, type: IP Address }, { name: N1, type: Network Name, dependsOn: [IP1] }]
    steps:
      - fault: { kind: duplicateName, resource: N1 }
      - move: { group: G1, to: B }
      - within: { time: 30s, expect: { event: 1052, source: ClusSvc, on: B, about: N1 } }
      - expect: { event: 1069, on: B, about: N1 }

  - id: V-20-a-share-that-fails-its-check
    cites: [V-20]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: S1, type: File Share }] }]
    steps:
      - fault: { kind: sick, resource: S1, seenBy: isAlive }
      - within: { time: 61s, expect: { event: 1055, source: ClusSvc, on: A, about: S1 } }
      - expect: { event: 1069, on: A, about: S1 }

  - id: V-20-a-share-that-cannot-be-made
    cites: [V-20]
    given:
      nodes: [A, B]
      groups:
        - { name: G1, owner: A, resources: [{ name: S1, type: File Share, behaviour: { onlineOn: [A] } }] }
    steps:
      - move: { group: G1, to: B }
      - within: { time: 20s, expect: { event: 1053, source: ClusSvc, on: B, about: S1 } }
      - within: { time: 1m, expect: { group: G1, owner: A, state: Online } }

  - id: V-20-a-share-whose-folder-is-not-there
    cites: [V-20]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: S1, type: File Share, restart: false }] }]
    steps:
      - offline: { resource: S1 }
      - within: { time: 10s, expect: { resource: S1, state: Offline } }
      - refused: { step: { run: "cluster res S1 /priv Path=Public" }, code: parameter.noPath }
      - run: 'cluster res S1 /priv Path="X:\Public"'
      - online: { resource: S1 }
      - within: { time: 20s, expect: { event: 1053, source: ClusSvc, on: A, about: S1 } }
      - expect: { resource: S1, state: Failed }
      - run: 'cluster res S1 /priv Path="C:\Public" MaxUsers=20'
      - online: { resource: S1 }
      - within: { time: 20s, expect: { resource: S1, state: Online } }

  - id: V-23-formed-joined-stopped
    cites: [V-23]
    given: { nodes: [A, B] }
    steps:
      - stopService: B
      - within: { time: 20s, expect: { event: 1063, source: ClusSvc, on: B, log: System } }
      - stopService: A
      - within: { time: 20s, expect: { event: 1063, on: A } }
      - wait: 10s
      - startService: A
      - within: { time: 1m, expect: { event: 1061, on: A } }
      - expect: { event: 1062, count: 0 }
      - startService: B
      - within: { time: 1m, expect: { event: 1062, on: B } }
      - expect: { event: 1061, count: 1 }

  - id: V-25-a-failure-names-resource-and-group
    cites: [V-25]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: B, resources: [{ name: R1 }, { name: R2, dependsOn: [R1] }] }]
    steps:
      - fail: R1
      - expect: { event: 1069, source: ClusSvc, log: System, on: B, about: R1, count: 1 }
      - expect: { event: 1069, about: G1, count: 1 }
      - expect: { event: 1069, about: R2, count: 0 }
      - offline: { group: G1 }
      - within: { time: 10s, expect: { group: G1, state: Offline } }
      - expect: { event: 1069, count: 1 }

  - id: V-26-a-node-that-is-not-taken-in
    cites: [V-26, V-3]
    given: { nodes: [A, { name: B, state: serviceStopped }] }
    steps:
      - stopService: A
      - within: { time: 1m, expect: { node: A, service: Stopped } }
      - startService: { node: A, switches: /fixquorum }
      - within: { time: 1m, expect: { node: A, state: Up } }
      - startService: B
      - within: { time: 1m, expect: { event: 1070, source: ClusSvc, on: B } }
      - expect: { event: 1009, on: B }

  - id: V-28-the-interface-under-an-address-fails
    cites: [V-28, V-35, V-62]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: IP1, type: IP Address }] }]
    steps:
      - fault: { kind: cable, node: A, network: public }
      - within: { time: 6s, expect: { event: 1077, source: ClusSvc, on: A, about: IP1 } }
      - expect: { event: 4202, source: Tcpip, on: A }
      - expect: { event: 1127, on: A }
      - heal: { kind: cable, node: A, network: public }
      - within: { time: 1s, expect: { event: 4201, source: Tcpip, on: A } }

  - id: V-29-no-member-can-be-reached-over-an-internal-network
    cites: [V-29]
    given:
      nodes: [A, B]
      networks: { public: { role: client }, private: { role: internal } }
    steps:
      - fault: { kind: switch, network: private }
      - within: { time: 20s, expect: { node: B, service: Stopped } }
      - within: { time: 90s, expect: { event: 1079, source: ClusSvc, on: B } }
      - expect: { event: 1009, on: B }
      - expect: { event: 1079, on: A, count: 0 }

  - id: V-32-lost-and-found-again
    cites: [V-32, V-33]
    given: { nodes: [A, B, C] }
    steps:
      - fault: { kind: cable, node: B, network: private }
      - wait: 5s
      - expect: { event: 1123, on: A, about: B, source: ClusSvc }
      - expect: { event: 1123, on: C, about: private }
      - heal: { kind: cable, node: B, network: private }
      - within: { time: 5s, expect: { event: 1122, on: A, about: B } }
      - expect: { event: 1122, on: C, about: private }

  - id: V-36-partitioned-is-not-down
    cites: [V-34, V-36]
    given: { nodes: [A, B, C, D] }
    steps:
      - fault: { kind: cut, network: private, between: [[A, B], [C, D]] }
      - within: { time: 5s, expect: { event: 1129, source: ClusSvc, on: A, about: private } }
      - expect: { event: 1126, on: A }
      - wait: 1m
      - expect: { event: 1130, count: 0 }
      - expect: { network: private, state: Partitioned }

  - id: V-37-a-dead-switch-takes-the-network-down
    cites: [V-37]
    given: { nodes: [A, B] }
    steps:
      - fault: { kind: switch, network: public }
      - within: { time: 5s, expect: { event: 1130, source: ClusSvc, on: A, about: public } }
      - expect: { event: 1130, on: B, about: public }

  - id: V-38-each-survivor-notes-the-removal
    cites: [V-38, V-58]
    given: { nodes: [A, B, C] }
    steps:
      - fault: { kind: power, node: B }
      - within: { time: 11s, expect: { event: 1135, source: ClusSvc, on: A, about: B } }
      - expect: { event: 1135, on: C, about: B }
      - expect: { event: 1135, count: 2 }
      - heal: { kind: power, node: B }
      - within: { time: 5m, expect: { event: 6008, source: EventLog, on: B } }
