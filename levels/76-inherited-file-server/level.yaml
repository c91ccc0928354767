# yaml-language-server: $schema=../../public/level.schema.json
id: 76-inherited-file-server
chapter: cases
course: { minutes: 15, difficulty: 2, skills: [diagnosis, cluster, cabling], buildsOn: [69-two-nodes-and-a-witness] }
generation: current
weekday: monday
starts: "09:00"
deadline: 4h
horizon: 720h
users: 300
certification: [server-plus.availability, server-plus.troubleshooting]
examLab: false
monitoring: none
tools: [failover-cluster-manager, powershell]

devices:
  - { name: LAN-SW1, model: lan-switch-16, rack: A, unit: 15, on: true, uplink: true }
  - { name: LAN-SW2, model: lan-switch-16, rack: A, unit: 14, on: true }
  - { name: NODE1, model: server-2u, rack: A, unit: 11, on: true }
  - { name: NODE2, model: server-2u, rack: A, unit: 9, on: true }
  - { name: DC1, model: server-1u, rack: A, unit: 8, on: true }
  - { name: ARRAY1, model: storage-array, rack: A, unit: 5, on: true }
  - { name: PDU-A, model: power-strip-8, rack: A, unit: 4, on: true }
  - { name: UPS-A, model: ups-2u, rack: A, unit: 1, on: true }

cables:
  - { kind: power, from: UPS-A/out1, to: LAN-SW1/psu1 }
  - { kind: power, from: PDU-A/out4, to: LAN-SW2/psu1 }
  - { kind: power, from: UPS-A/out2, to: DC1/psu1 }
  - { kind: power, from: PDU-A/out1, to: NODE1/psu1 }
  - { kind: power, from: UPS-A/out3, to: NODE1/psu2 }
  - { kind: power, from: PDU-A/out2, to: NODE2/psu1 }
  - { kind: power, from: UPS-A/out4, to: NODE2/psu2 }
  - { kind: power, from: PDU-A/out3, to: ARRAY1/psu1 }
  - { kind: power, from: UPS-A/out5, to: ARRAY1/psu2 }
  - { kind: lan, from: DC1/nic1, to: LAN-SW1/1 }
  - { kind: lan, from: NODE1/nic1, to: LAN-SW1/2 }
  - { kind: lan, from: NODE2/nic1, to: LAN-SW1/3 }
  - { kind: lan, from: NODE1/nic2, to: LAN-SW2/1 }
  - { kind: lan, from: NODE2/nic2, to: LAN-SW2/2 }
  - { kind: fc, from: NODE1/hba1, to: ARRAY1/a0 }
  - { kind: fc, from: NODE1/hba2, to: ARRAY1/b0 }
  - { kind: fc, from: NODE2/hba1, to: ARRAY1/a1 }
  - { kind: fc, from: NODE2/hba2, to: ARRAY1/b1 }

disks:
  - { array: ARRAY1, number: 1, size: 1GB }
  - { array: ARRAY1, number: 2, size: 500GB }

computers:
  - { name: NODE1, device: NODE1 }
  - { name: NODE2, device: NODE2 }

directory:
  domain: corp.example
  netbiosName: CORP
  controller: DC1
  controllerAddress: 10.1.0.10
  gateway: 10.1.0.1

past:
  presets: [addresses-and-account, file-server-disks, file-server-cluster]
  lasts: 48h

# Each run has one weakness in the rack, one in the quorum and one in the failover configuration.
twists:
  - draw: 1
    from:
      - id: same-feed # L-64
        past:
          - { wait: 2m, do: { type: disconnectCable, port: NODE2/psu2 } }
          - { do: { type: connectCable, cableKind: power, from: NODE2/psu2, to: PDU-A/out6 } }
      - id: one-path # L-65
        past: [{ wait: 2m, do: { type: disconnectCable, port: NODE2/hba2 } }]
      - id: private-cable # WS-59
        past: [{ wait: 2m, do: { type: disconnectCable, port: NODE2/nic2 } }]

  - draw: 1
    from:
      - id: no-witness # WS-20
        past: [{ wait: 2m, do: { type: setWitness, witness: { kind: none } } }]
      - id: witness-offline # WS-16
        past: [{ wait: 2m, do: { type: offlineResource, resource: Cluster Disk 1 } }]
      - id: no-vote # WS-5
        past: [{ wait: 2m, do: { type: setNodeWeight, node: NODE2, weight: 0 } }]

  - draw: 1
    from:
      - id: paused # WS-56
        past: [{ wait: 2m, do: { type: pauseNode, node: NODE2 } }]
      - id: disk-owners # R-52
        past: [{ wait: 2m, do: { type: setResourceProperties, resource: Cluster Disk 2, possibleOwners: [NODE1] } }]
      - id: name-owners
        past: [{ wait: 2m, do: { type: setResourceProperties, resource: FS1, possibleOwners: [NODE1] } }]

constraints: [{ kind: noInterruption }]

plan:
  - { kind: powerCords, devices: [NODE1, NODE2, ARRAY1], sources: [PDU-A, UPS-A] }
  - { kind: powerCords, devices: [LAN-SW1], sources: [UPS-A] }
  - { kind: powerCords, devices: [LAN-SW2], sources: [PDU-A] }
  - { kind: cables, from: [NODE1/nic1, NODE2/nic1], to: [LAN-SW1] }
  - { kind: cables, from: [NODE1/nic2, NODE2/nic2], to: [LAN-SW2] }
  - { kind: cables, from: [LAN-SW2], to: [NODE1/nic2, NODE2/nic2] }
  - { kind: setting, property: quarantineThreshold, value: 3 }
  - { kind: setting, property: quarantineDurationSeconds, value: 7200 }

objectives:
  - id: quorum
    need: { kind: witnessOnline }
    plan:
      - { kind: setting, object: NODE1, property: nodeWeight, value: 1 }
      - { kind: setting, object: NODE2, property: nodeWeight, value: 1 }
  - id: redundancy
    need: { kind: redundancyRestored }
  - id: test
    need: { kind: groupOnline, group: FS1, on: [NODE2], moved: true }
    after: [quorum, redundancy]

causes:
  - id: same-feed
    for: same-feed
    role: root
    kind: singlePowerFeed
    components: [NODE2]
    fixed: [{ kind: noWeakness, weakness: singleFeed, subject: NODE2 }]
    required: true
    clues:
      - { kind: sharedFeed, name: NODE2 }
      - { kind: event, id: 3120, computer: NODE2 }
  - id: one-path
    for: one-path
    role: root
    kind: cableUnplugged
    components: [NODE2, ARRAY1]
    fixed: [{ kind: noWeakness, weakness: singlePath, subject: NODE2 }]
    required: true
    clues:
      - { kind: emptyPort, name: NODE2/hba2 }
      - { kind: event, id: 11, computer: NODE2 }
  - id: private-cable
    for: private-cable
    role: root
    kind: cableUnplugged
    components: [NODE2, LAN-SW2, Private]
    fixed: [{ kind: heartbeatPath, network: Private }]
    required: true
    clues:
      - { kind: emptyPort, name: NODE2/nic2 }
      - { kind: command, computer: NODE1, line: "Get-NetAdapter Private -CimSession NODE2", shows: Disconnected }
  - id: no-witness
    for: no-witness
    role: root
    kind: nodeVotes
    components: [Cluster Group, Cluster Disk 1]
    fixed: [{ kind: witnessOnline }]
    required: true
    clues: [{ kind: command, computer: NODE1, line: Get-ClusterQuorum, lacks: Cluster Disk 1 }]
  - id: witness-offline
    for: witness-offline
    role: root
    kind: takenOffline
    otherKinds: [nodeVotes]
    components: [Cluster Disk 1, Cluster Group]
    fixed: [{ kind: witnessOnline }]
    required: true
    clues:
      - { kind: resource, name: Cluster Disk 1, state: Offline }
      - { kind: command, computer: NODE1, line: Get-ClusterResource, shows: Offline }
  - id: no-vote
    for: no-vote
    role: root
    kind: nodeVotes
    components: [NODE2]
    fixed: [{ kind: noWeakness, weakness: voteRemoved, subject: NODE2 }]
    required: true
    clues: [{ kind: command, computer: NODE1, line: "Get-ClusterNode | where NodeWeight -eq 0", shows: NODE2 }]
  - id: paused
    for: paused
    role: root
    kind: nodePaused
    components: [NODE2]
    fixed: [{ kind: nodeReady, node: NODE2 }]
    required: true
    clues:
      - { kind: node, name: NODE2, state: Paused }
      - { kind: command, computer: NODE1, line: Get-ClusterNode, shows: Paused }
  - id: disk-owners
    for: disk-owners
    role: root
    kind: possibleOwners
    components: [Cluster Disk 2, FS1]
    fixed: [{ kind: noWeakness, weakness: ownerExcluded, subject: Cluster Disk 2 }]
    required: true
    clues: [{ kind: command, computer: NODE1, line: 'Get-ClusterOwnerNode -Resource "Cluster Disk 2"', lacks: NODE2 }]
  - id: name-owners
    for: name-owners
    role: root
    kind: possibleOwners
    components: [FS1]
    fixed: [{ kind: noWeakness, weakness: ownerExcluded, subject: FS1 }]
    required: true
    clues: [{ kind: command, computer: NODE1, line: Get-ClusterOwnerNode -Resource FS1, lacks: NODE2 }]
