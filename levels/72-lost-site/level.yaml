# yaml-language-server: $schema=../../public/level.schema.json
id: 72-lost-site
chapter: cases
course: { minutes: 15, difficulty: 3, skills: [diagnosis, quorum], buildsOn: [71-failed-witness] }
generation: current
weekday: thursday
starts: "10:00"
deadline: 4h
horizon: 720h
users: 300
certification: [server-plus.recovery, server-plus.troubleshooting]
examLab: false
monitoring: alarms
tools: [failover-cluster-manager, powershell]

# The users work at Hilltop. Rack C stands for mirrored storage, which survives the loss of either site.
sites: { Riverside: [A], Hilltop: [B] }
devices:
  - { name: LAN-SW1, model: lan-switch-16, rack: A, unit: 14, on: true }
  - { name: NODE1, model: server-2u, rack: A, unit: 11, on: true }
  - { name: NODE2, model: server-2u, rack: A, unit: 9, on: true }
  - { name: DC2, model: server-1u, rack: A, unit: 7, on: true }
  - { name: PDU-A, model: power-strip-8, rack: A, unit: 4, on: true }
  - { name: UPS-A, model: ups-2u, rack: A, unit: 1, on: true }
  - { name: LAN-SW2, model: lan-switch-16, rack: B, unit: 14, on: true, uplink: true }
  - { name: NODE3, model: server-2u, rack: B, unit: 11, on: true }
  - { name: NODE4, model: server-2u, rack: B, unit: 9, on: true }
  - { name: DC1, model: server-1u, rack: B, unit: 7, on: true }
  - { name: PDU-B, model: power-strip-8, rack: B, unit: 4, on: true }
  - { name: UPS-B, model: ups-2u, rack: B, unit: 1, on: true }
  - { name: FC-SW1, model: fc-switch-8, rack: C, unit: 14, on: true }
  - { name: FC-SW2, model: fc-switch-8, rack: C, unit: 12, on: true }
  - { name: ARRAY1, model: storage-array, rack: C, unit: 7, on: true }
  - { name: PDU-C, model: power-strip-8, rack: C, unit: 4, on: true }
  - { name: UPS-C, model: ups-2u, rack: C, unit: 1, on: true }

cables:
  - { kind: power, from: UPS-A/out3, to: LAN-SW1/psu1 }
  - { kind: power, from: UPS-A/out4, to: DC2/psu1 }
  - { kind: lan, from: DC2/nic1, to: LAN-SW1/1 }
  - { kind: power, from: PDU-A/out1, to: NODE1/psu1 }
  - { kind: power, from: UPS-A/out1, to: NODE1/psu2 }
  - { kind: lan, from: NODE1/nic1, to: LAN-SW1/2 }
  - { kind: lan, from: NODE1/nic2, to: LAN-SW1/12 }
  - { kind: fc, from: NODE1/hba1, to: FC-SW1/1 }
  - { kind: fc, from: NODE1/hba2, to: FC-SW2/1 }
  - { kind: power, from: PDU-A/out2, to: NODE2/psu1 }
  - { kind: power, from: UPS-A/out2, to: NODE2/psu2 }
  - { kind: lan, from: NODE2/nic1, to: LAN-SW1/3 }
  - { kind: lan, from: NODE2/nic2, to: LAN-SW1/13 }
  - { kind: fc, from: NODE2/hba1, to: FC-SW1/2 }
  - { kind: fc, from: NODE2/hba2, to: FC-SW2/2 }
  - { kind: power, from: UPS-B/out3, to: LAN-SW2/psu1 }
  - { kind: power, from: UPS-B/out4, to: DC1/psu1 }
  - { kind: lan, from: DC1/nic1, to: LAN-SW2/1 }
  - { kind: power, from: PDU-B/out1, to: NODE3/psu1 }
  - { kind: power, from: UPS-B/out1, to: NODE3/psu2 }
  - { kind: lan, from: NODE3/nic1, to: LAN-SW2/2 }
  - { kind: lan, from: NODE3/nic2, to: LAN-SW2/12 }
  - { kind: fc, from: NODE3/hba1, to: FC-SW1/3 }
  - { kind: fc, from: NODE3/hba2, to: FC-SW2/3 }
  - { kind: power, from: PDU-B/out2, to: NODE4/psu1 }
  - { kind: power, from: UPS-B/out2, to: NODE4/psu2 }
  - { kind: lan, from: NODE4/nic1, to: LAN-SW2/3 }
  - { kind: lan, from: NODE4/nic2, to: LAN-SW2/13 }
  - { kind: fc, from: NODE4/hba1, to: FC-SW1/4 }
  - { kind: fc, from: NODE4/hba2, to: FC-SW2/4 }
  - { kind: power, from: PDU-C/out1, to: ARRAY1/psu1 }
  - { kind: power, from: UPS-C/out1, to: ARRAY1/psu2 }
  - { kind: power, from: PDU-C/out2, to: FC-SW1/psu1 }
  - { kind: power, from: UPS-C/out2, to: FC-SW2/psu1 }
  - { kind: fc, from: ARRAY1/a0, to: FC-SW1/8 }
  - { kind: fc, from: ARRAY1/b0, to: FC-SW2/8 }
  - { kind: lan, from: LAN-SW1/16, to: LAN-SW2/16 }

disks:
  - { array: ARRAY1, number: 1, size: 1GB }
  - { array: ARRAY1, number: 2, size: 500GB }

computers:
  - { name: NODE1, device: NODE1 }
  - { name: NODE2, device: NODE2 }
  - { name: NODE3, device: NODE3 }
  - { name: NODE4, device: NODE4 }

directory:
  domain: corp.example
  netbiosName: CORP
  controller: DC1
  controllerAddress: 10.1.0.10
  otherControllers: [{ device: DC2, address: 10.1.0.11 }]
  gateway: 10.1.0.1

past:
  presets: [four-addresses, file-server-disks]
  steps:
    - patience: 20m
      do: { type: createFailoverCluster, cluster: FILECLUS, nodes: [NODE1, NODE2, NODE3, NODE4], address: 10.1.0.30 }
    - { patience: 20m, do: { type: addFileServerRole, group: FS1, address: 10.1.0.40, disks: [Cluster Disk 2] } }
  lasts: 2h

twists:
  # From Hilltop, all variants look alike (WS-24, WS-44). If only the network has failed, repairing it
  # is safer than forcing quorum (WS-36, WS-81).
  - draw: 1
    from:
      - id: witness-lost
        past:
          - { wait: 2m, do: { type: setWitness, witness: { kind: share, path: '\\DC2\witness' } } }
        faults: [{ id: outage, kind: site, target: { kind: site, site: Riverside }, delay: [10s, 10s] }]
      - id: no-votes
        past:
          - { wait: 2m, do: { type: setWitness, witness: { kind: cloud, account: corpwitness, accessKey: Key-One } } }
          - { do: { type: setNodeWeight, node: NODE3, weight: 0 } }
          - { do: { type: setNodeWeight, node: NODE4, weight: 0 } }
        faults: [{ id: outage, kind: site, target: { kind: site, site: Riverside }, delay: [10s, 10s] }]
      - id: link
        past:
          - { wait: 2m, do: { type: setWitness, witness: { kind: share, path: '\\DC2\witness' } } }
        faults: [{ id: outage, kind: cable, target: { kind: port, port: LAN-SW2/16 }, delay: [10s, 10s] }]
      - id: port
        past:
          - { wait: 2m, do: { type: setWitness, witness: { kind: share, path: '\\DC2\witness' } } }
        faults: [{ id: outage, kind: nic, target: { kind: port, port: LAN-SW2/16 }, delay: [10s, 10s] }]
      - id: switch
        past:
          - { wait: 2m, do: { type: setWitness, witness: { kind: share, path: '\\DC2\witness' } } }
        faults: [{ id: outage, kind: power, target: { kind: device, device: LAN-SW1 }, delay: [10s, 10s] }]

  - draw: 1
    from:
      - id: one-path
        past:
          - { wait: 1m, do: { type: disconnectCable, port: NODE4/hba2 } }
      - id: same-feed
        past:
          - { wait: 1m, do: { type: disconnectCable, port: NODE4/psu2 } }
          - { do: { type: connectCable, cableKind: power, from: PDU-B/out3, to: NODE4/psu2 } }
      - id: paused
        past:
          - { wait: 1m, do: { type: pauseNode, node: NODE4 } }
      - id: one-feed
        past:
          - { wait: 1m, do: { type: disconnectCable, port: NODE3/psu2 } }

plan:
  - { kind: powerCords, devices: [NODE1, NODE2, DC2, LAN-SW1], sources: [PDU-A, UPS-A] }
  - { kind: powerCords, devices: [NODE3, NODE4, DC1, LAN-SW2], sources: [PDU-B, UPS-B] }
  - { kind: powerCords, devices: [ARRAY1, FC-SW1, FC-SW2], sources: [PDU-C, UPS-C] }
  - { kind: cables, from: [NODE1/nic1, NODE1/nic2, NODE2/nic1, NODE2/nic2, DC2/nic1], to: [LAN-SW1] }
  - { kind: cables, from: [NODE3/nic1, NODE3/nic2, NODE4/nic1, NODE4/nic2, DC1/nic1], to: [LAN-SW2] }
  - { kind: cables, from: [NODE1/hba1, NODE2/hba1, NODE3/hba1, NODE4/hba1], to: [FC-SW1] }
  - { kind: cables, from: [NODE1/hba2, NODE2/hba2, NODE3/hba2, NODE4/hba2], to: [FC-SW2] }
  - { kind: setting, property: quarantineThreshold, value: 3 }
  - { kind: setting, property: quarantineDurationSeconds, value: 7200 }

objectives:
  - id: restore
    need: { kind: faultSurvived, fault: outage }
  - id: majority
    need: { kind: majorityPresent }
    after: [restore]
  - id: witness
    need: { kind: witnessOnline }
    after: [restore]

causes:
  - id: witness-lost
    for: witness-lost
    role: root
    kind: witnessLocation
    fault: outage
    components: [File Share Witness, DC2]
    fixed: [{ kind: majorityPresent }, { kind: witnessOnline }]
    required: true
    clues:
      - { kind: powerLight, name: DC2 }
      - { kind: command, computer: NODE3, line: "Get-ClusterResource | where State -ne Online", shows: File Share Witness }
  - id: no-votes
    for: no-votes
    role: root
    kind: nodeVotes
    fault: outage
    components: [NODE3, NODE4]
    fixed: [{ kind: noWeakness, weakness: voteRemoved, subject: NODE3 }, { kind: noWeakness, weakness: voteRemoved, subject: NODE4 }]
    required: true
    clues:
      - { kind: command, computer: NODE3, line: "Get-ClusterNode | where NodeWeight -eq 0", shows: NODE4 }
  - id: link
    for: link
    role: root
    kind: cableUnplugged
    otherKinds: [networkPartition]
    fault: outage
    components: [LAN-SW2, LAN-SW1, Public, Private]
    fixed: [{ kind: devicesLinked, from: LAN-SW1, to: LAN-SW2 }]
    required: true
    clues:
      - { kind: command, computer: NODE1, line: "Get-ClusterNode | where State -ne Up", shows: NODE3 }
      - { kind: emptyPort, name: LAN-SW2/16 }
  # Both ends of the link look the same, so the report accepts either switch.
  - id: port
    for: port
    role: root
    kind: hardwareFailure
    otherKinds: [networkPartition]
    fault: outage
    components: [LAN-SW2, LAN-SW1, Public, Private]
    fixed: [{ kind: devicesLinked, from: LAN-SW1, to: LAN-SW2 }]
    required: true
    clues:
      - { kind: command, computer: NODE1, line: "Get-ClusterNode | where State -ne Up", shows: NODE3 }
      - { kind: linkLight, name: LAN-SW2/16 }
  - id: switch
    for: switch
    role: root
    kind: powerLoss
    otherKinds: [cableUnplugged, networkPartition]
    fault: outage
    components: [LAN-SW1]
    fixed: [{ kind: devicesLinked, from: LAN-SW1, to: LAN-SW2 }]
    required: true
    clues:
      - { kind: command, computer: NODE1, line: "Get-NetAdapter", shows: Disconnected }
      - { kind: powerLight, name: LAN-SW1 }
      - { kind: emptyPort, name: LAN-SW1/psu1 }
  - id: paused
    for: paused
    role: contributing
    kind: nodePaused
    components: [NODE4]
    fixed: [{ kind: noWeakness, weakness: nodePaused, subject: NODE4 }]
    required: true
    clues:
      - { kind: command, computer: NODE3, line: "Get-ClusterNode", shows: Paused }
  - id: one-feed
    for: one-feed
    role: contributing
    kind: singlePowerFeed
    otherKinds: [cableUnplugged]
    components: [NODE3]
    fixed: [{ kind: powerFeeds, node: NODE3 }]
    required: true
    clues:
      - { kind: event, id: 3120, computer: NODE3 }
      - { kind: emptyPort, name: NODE3/psu2 }
  - id: one-path
    for: one-path
    role: contributing
    kind: cableUnplugged
    components: [NODE4, FC-SW2]
    fixed: [{ kind: nodeCabled, node: NODE4, cables: storage }]
    required: true
    clues:
      - { kind: event, id: 11, computer: NODE4 }
      - { kind: emptyPort, name: NODE4/hba2 }
  - id: same-feed
    for: same-feed
    role: contributing
    kind: singlePowerFeed
    components: [NODE4, PDU-B]
    fixed: [{ kind: powerFeeds, node: NODE4 }]
    required: true
    clues:
      - { kind: event, id: 3120, computer: NODE4 }
      - { kind: sharedFeed, name: NODE4 }
  - { id: flood-witness-lost, for: witness-lost, role: trigger, kind: powerLoss, fault: outage, components: [NODE1, NODE2, PDU-A, UPS-A] }
  - { id: flood-no-votes, for: no-votes, role: trigger, kind: powerLoss, fault: outage, components: [NODE1, NODE2, PDU-A, UPS-A] }
