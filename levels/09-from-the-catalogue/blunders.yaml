# Common mistakes and their expected results.
blunders:
  # Both controllers use SCSI ID 7. When NODE2 starts, both nodes lose the disks and quorum is lost (T-15).
  - id: leaves-both-at-seven
    leaveOut: [id]
    expect: { outcome: lost, unmet: [cluster, exchange, mail] }

  # The array is terminated in the middle of the bus, so no disks are detected (T-15).
  - id: terminates-the-middle
    leaveOut: [between]
    expect: { outcome: lost, unmet: [cluster, mail] }

  # The server with onboard SCSI runs Standard Edition, which has no Cluster service (L-1, L-45).
  - id: buys-the-wrong-edition
    leaveOut: [server, id]
    insert:
      - after: cards
        steps:
          - { do: { type: placeDevice, model: server-2u-scsi, name: NODE2, rack: A, unit: 9 } }
          - { do: { type: setScsiId, port: NODE2/scsi1, id: 6 } }
    expect: { outcome: lost, unmet: [cluster, exchange], refused: analysis.failed }

  # The basic array works, but it is not certified as part of a cluster solution (L-49).
  - id: buys-the-plain-array
    leaveOut: [array]
    insert:
      - after: id
        steps:
          - { do: { type: placeDevice, model: storage-array-basic, name: ARRAY1, rack: A, unit: 5 } }
    expect: { outcome: won }

  # A valid alternative: iSCSI with an extra network card and a persistent target on each node (T-18).
  - id: leaves-the-bus
    leaveOut: [cards, server, id, array, between, bus, priority]
    insert:
      - after: start
        steps:
          - { do: { type: fitCard, device: NODE1, slot: 1, card: network } }
          - { do: { type: fitCard, device: NODE1, slot: 2, card: network } }
          - { do: { type: placeDevice, model: server-2u-pci, name: NODE2, rack: A, unit: 9 } }
          - { do: { type: fitCard, device: NODE2, slot: 1, card: network } }
          - { do: { type: fitCard, device: NODE2, slot: 2, card: network } }
          - { do: { type: placeDevice, model: storage-array-iscsi, name: ARRAY1, rack: A, unit: 5 } }
          - { do: { type: connectCable, cableKind: lan, from: NODE1/nic3, to: LAN-SW1/5 } }
          - { do: { type: connectCable, cableKind: lan, from: NODE2/nic3, to: LAN-SW1/6 } }
          - { do: { type: connectCable, cableKind: lan, from: ARRAY1/a0, to: LAN-SW1/7 } }
      - after: addresses
        steps:
          - do:
              type: configureConnection
              node: NODE1
              adapter: nic3
              name: iSCSI
              address: 192.168.130.1
              mask: 255.255.255.0
              gateway: ""
              dns: []
              registerInDns: false
              netbios: false
          - { do: { type: addTargetPortal, node: NODE1, address: 192.168.130.101 } }
          - { do: { type: logOnTarget, node: NODE1, target: ARRAY1, persistent: true } }
      - after: other-addresses
        steps:
          - do:
              type: configureConnection
              node: NODE2
              adapter: nic3
              name: iSCSI
              address: 192.168.130.2
              mask: 255.255.255.0
              gateway: ""
              dns: []
              registerInDns: false
              netbios: false
          - { do: { type: addTargetPortal, node: NODE2, address: 192.168.130.101 } }
          - { do: { type: logOnTarget, node: NODE2, target: ARRAY1, persistent: true } }
      - after: add
        steps:
          - { patience: 30m, do: { type: setNetworkProperties, network: iSCSI, role: disabled } }
          - { patience: 30m, do: { type: setNetworkPriority, networks: [Private, Public, iSCSI] } }
    expect: { outcome: won, medal: gold }

  # The iSCSI target on NODE2 is not persistent. After its restart, NODE2 has no shared disks and cannot be
  # added to the cluster (T-18).
  - id: logs-on-for-once
    leaveOut: [cards, server, id, array, between, bus, priority]
    insert:
      - after: start
        steps:
          - { do: { type: fitCard, device: NODE1, slot: 1, card: network } }
          - { do: { type: fitCard, device: NODE1, slot: 2, card: network } }
          - { do: { type: placeDevice, model: server-2u-pci, name: NODE2, rack: A, unit: 9 } }
          - { do: { type: fitCard, device: NODE2, slot: 1, card: network } }
          - { do: { type: fitCard, device: NODE2, slot: 2, card: network } }
          - { do: { type: placeDevice, model: storage-array-iscsi, name: ARRAY1, rack: A, unit: 5 } }
          - { do: { type: connectCable, cableKind: lan, from: NODE1/nic3, to: LAN-SW1/5 } }
          - { do: { type: connectCable, cableKind: lan, from: NODE2/nic3, to: LAN-SW1/6 } }
          - { do: { type: connectCable, cableKind: lan, from: ARRAY1/a0, to: LAN-SW1/7 } }
      - after: addresses
        steps:
          - do:
              type: configureConnection
              node: NODE1
              adapter: nic3
              name: iSCSI
              address: 192.168.130.1
              mask: 255.255.255.0
              gateway: ""
              dns: []
              registerInDns: false
              netbios: false
          - { do: { type: addTargetPortal, node: NODE1, address: 192.168.130.101 } }
          - { do: { type: logOnTarget, node: NODE1, target: ARRAY1, persistent: true } }
      - after: other-addresses
        steps:
          - do:
              type: configureConnection
              node: NODE2
              adapter: nic3
              name: iSCSI
              address: 192.168.130.2
              mask: 255.255.255.0
              gateway: ""
              dns: []
              registerInDns: false
              netbios: false
          - { do: { type: addTargetPortal, node: NODE2, address: 192.168.130.101 } }
          - { do: { type: logOnTarget, node: NODE2, target: ARRAY1, persistent: false } }
    expect: { outcome: lost, unmet: [cluster], refused: analysis.failed }

  # A valid alternative: a Fibre Channel loop. It supports two nodes, and I/O pauses whenever a device joins
  # or leaves (T-16).
  - id: takes-the-loop
    leaveOut: [cards, server, id, array, between, bus]
    insert:
      - after: start
        steps:
          - { do: { type: fitCard, device: NODE1, slot: 1, card: network } }
          - { do: { type: fitCard, device: NODE1, slot: 2, card: hba } }
          - { do: { type: placeDevice, model: server-2u-pci, name: NODE2, rack: A, unit: 9 } }
          - { do: { type: fitCard, device: NODE2, slot: 1, card: network } }
          - { do: { type: fitCard, device: NODE2, slot: 2, card: hba } }
          - { do: { type: placeDevice, model: storage-array, name: ARRAY1, rack: A, unit: 5 } }
          - { do: { type: placeDevice, model: fc-hub-8, name: FC-HUB1, rack: A, unit: 13 } }
          - { do: { type: connectCable, cableKind: power, from: PDU-A/out4, to: FC-HUB1/psu1 } }
          - { do: { type: connectCable, cableKind: fc, from: ARRAY1/a0, to: FC-HUB1/1 } }
          - { do: { type: connectCable, cableKind: fc, from: NODE1/hba1, to: FC-HUB1/2 } }
          - { do: { type: connectCable, cableKind: fc, from: NODE2/hba1, to: FC-HUB1/3 } }
    expect: { outcome: won, medal: gold }

  # A single failover test is good practice and does not affect the medal.
  - id: tries-it
    insert:
      - after: online
        steps:
          - { untilObjective: mail, wait: 3m, do: { type: moveGroup, group: EVS1, to: NODE2 } }
    expect: { outcome: won, medal: gold, loss: { kind: ownAction, userMinutes: 60 } }

  # The group is moved three times. Only the first round trip counts as a failover test.
  - id: tries-it-thrice
    insert:
      - after: online
        steps:
          - { untilObjective: mail, wait: 3m, do: { type: moveGroup, group: EVS1, to: NODE2 } }
          - { wait: 4m, patience: 5m, do: { type: moveGroup, group: EVS1, to: NODE1 } }
          - { wait: 4m, patience: 5m, do: { type: moveGroup, group: EVS1, to: NODE2 } }
    expect: { outcome: won, medal: silver, loss: { kind: ownAction, userMinutes: 600 } }

  # The group is left offline for several minutes during business hours.
  - id: takes-it-offline
    insert:
      - after: online
        steps:
          - { untilObjective: mail, wait: 3m, do: { type: offlineGroup, group: EVS1 } }
          - { wait: 8m, do: { type: onlineGroup, group: EVS1 } }
    expect: { outcome: won, medal: bronze, loss: { kind: ownAction, userMinutes: 1000 } }
