# Common mistakes and their expected results.
blunders:
  - id: one-passive-node
    leaveOut: [design]
    insert:
      - after: start
        steps:
          - name: design
            do:
              type: loadDesign
              design:
                devices:
                  - { name: NODE1, model: server-2u-pci, rack: A, unit: 21 }
                  - { name: NODE2, model: server-2u-pci, rack: A, unit: 19 }
                  - { name: NODE3, model: server-2u-pci, rack: A, unit: 17 }
                  - { name: NODE4, model: server-2u-pci, rack: A, unit: 15 }
                  - { name: DC2, model: server-1u, rack: A, unit: 14 }
                  - { name: LAN-SW1, model: uplink-switch-16, rack: A, unit: 13 }
                  - { name: LAN-SW2, model: uplink-switch-16, rack: A, unit: 12 }
                  - { name: HUB1, model: hub-8, rack: A, unit: 11 }
                  - { name: ARRAY1, model: storage-array, rack: A, unit: 8 }
                  - { name: UPS1, model: ups-large, rack: B, unit: 2 }
                  - { name: PDU1, model: pdu-12, rack: B, unit: 5 }
                cards:
                  - { device: NODE1, slot: 1, card: network }
                  - { device: NODE1, slot: 2, card: network }
                  - { device: NODE1, slot: 3, card: hba }
                  - { device: NODE2, slot: 1, card: network }
                  - { device: NODE2, slot: 2, card: network }
                  - { device: NODE2, slot: 3, card: hba }
                  - { device: NODE3, slot: 1, card: network }
                  - { device: NODE3, slot: 2, card: network }
                  - { device: NODE3, slot: 3, card: hba }
                  - { device: NODE4, slot: 1, card: network }
                  - { device: NODE4, slot: 2, card: network }
                  - { device: NODE4, slot: 3, card: hba }
                cables:
                  - { kind: lan, from: LAN-SW1/1, to: LAN-SW2/1 }
                  - { kind: lan, from: DC1/nic1, to: LAN-SW1/2 }
                  - { kind: lan, from: NODE1/nic1, to: LAN-SW1/3 }
                  - { kind: lan, from: NODE1/nic2, to: LAN-SW2/2 }
                  - { kind: lan, from: NODE2/nic1, to: LAN-SW2/3 }
                  - { kind: lan, from: NODE2/nic2, to: LAN-SW1/4 }
                  - { kind: lan, from: NODE3/nic1, to: LAN-SW1/5 }
                  - { kind: lan, from: NODE3/nic2, to: LAN-SW2/4 }
                  - { kind: lan, from: NODE4/nic1, to: LAN-SW2/5 }
                  - { kind: lan, from: NODE4/nic2, to: LAN-SW1/6 }
                  - { kind: lan, from: DC2/nic1, to: LAN-SW2/6 }
                  - { kind: lan, from: NODE1/nic3, to: HUB1/1 }
                  - { kind: lan, from: NODE2/nic3, to: HUB1/2 }
                  - { kind: lan, from: NODE3/nic3, to: HUB1/3 }
                  - { kind: lan, from: NODE4/nic3, to: HUB1/4 }
                  - { kind: fc, from: NODE1/hba1, to: ARRAY1/a0 }
                  - { kind: fc, from: NODE2/hba1, to: ARRAY1/a1 }
                  - { kind: fc, from: NODE3/hba1, to: ARRAY1/b0 }
                  - { kind: fc, from: NODE4/hba1, to: ARRAY1/b1 }
                  - { kind: power, from: FEED1/out1, to: UPS1/psu1 }
                  - { kind: power, from: UPS1/out1, to: DC1/psu1 }
                  - { kind: power, from: UPS1/out2, to: NODE1/psu1 }
                  - { kind: power, from: UPS1/out3, to: NODE2/psu1 }
                  - { kind: power, from: UPS1/out4, to: NODE3/psu1 }
                  - { kind: power, from: UPS1/out5, to: NODE4/psu1 }
                  - { kind: power, from: UPS1/out6, to: LAN-SW1/psu1 }
                  - { kind: power, from: UPS1/out7, to: HUB1/psu1 }
                  - { kind: power, from: UPS1/out8, to: ARRAY1/psu1 }
                  - { kind: power, from: FEED1/out2, to: PDU1/psu1 }
                  - { kind: power, from: PDU1/out1, to: NODE1/psu2 }
                  - { kind: power, from: PDU1/out2, to: NODE2/psu2 }
                  - { kind: power, from: PDU1/out3, to: NODE3/psu2 }
                  - { kind: power, from: PDU1/out4, to: NODE4/psu2 }
                  - { kind: power, from: PDU1/out5, to: DC2/psu1 }
                  - { kind: power, from: PDU1/out6, to: LAN-SW2/psu1 }
                  - { kind: power, from: PDU1/out7, to: ARRAY1/psu2 }
                sheet:
                  quorum: disk
                  array: ARRAY1
                  mirror: null
                  virtualServers:
                    - { activeNode: NODE1, standbyNodes: [NODE4] }
                    - { activeNode: NODE2, standbyNodes: [NODE4] }
                    - { activeNode: NODE3, standbyNodes: [NODE4] }
                  failoverThreshold: 10
                  allowsFailback: false
                  consoleChanges: []
    expect: { outcome: won, medal: bronze }
  # Each PDU carries half the load, until a feed fails and the other PDU trips.
  - id: two-small-pdus
    leaveOut: [design]
    insert:
      - after: start
        steps:
          - name: design
            do:
              type: loadDesign
              design:
                devices:
                  - { name: NODE1, model: server-2u-pci, rack: A, unit: 21 }
                  - { name: NODE2, model: server-2u-pci, rack: A, unit: 19 }
                  - { name: NODE3, model: server-2u-pci, rack: A, unit: 17 }
                  - { name: NODE4, model: server-2u-pci, rack: A, unit: 15 }
                  - { name: NODE5, model: server-2u-pci, rack: A, unit: 13 }
                  - { name: DC2, model: server-1u, rack: A, unit: 12 }
                  - { name: LAN-SW1, model: uplink-switch-16, rack: A, unit: 11 }
                  - { name: LAN-SW2, model: uplink-switch-16, rack: A, unit: 10 }
                  - { name: HUB1, model: hub-8, rack: A, unit: 9 }
                  - { name: ARRAY1, model: storage-array, rack: A, unit: 6 }
                  - { name: FC-SW1, model: fc-switch-16, rack: A, unit: 5 }
                  - { name: FEED2, model: building-feed, rack: B, unit: 2 }
                  - { name: PDU2, model: pdu-12, rack: B, unit: 3 }
                  - { name: PDU1, model: pdu-12, rack: B, unit: 5 }
                cards:
                  - { device: NODE1, slot: 1, card: network }
                  - { device: NODE1, slot: 2, card: network }
                  - { device: NODE1, slot: 3, card: hba }
                  - { device: NODE2, slot: 1, card: network }
                  - { device: NODE2, slot: 2, card: network }
                  - { device: NODE2, slot: 3, card: hba }
                  - { device: NODE3, slot: 1, card: network }
                  - { device: NODE3, slot: 2, card: network }
                  - { device: NODE3, slot: 3, card: hba }
                  - { device: NODE4, slot: 1, card: network }
                  - { device: NODE4, slot: 2, card: network }
                  - { device: NODE4, slot: 3, card: hba }
                  - { device: NODE5, slot: 1, card: network }
                  - { device: NODE5, slot: 2, card: network }
                  - { device: NODE5, slot: 3, card: hba }
                cables:
                  - { kind: lan, from: LAN-SW1/1, to: LAN-SW2/1 }
                  - { kind: lan, from: DC1/nic1, to: LAN-SW1/2 }
                  - { kind: lan, from: NODE1/nic1, to: LAN-SW1/3 }
                  - { kind: lan, from: NODE1/nic2, to: LAN-SW2/2 }
                  - { kind: lan, from: NODE2/nic1, to: LAN-SW2/3 }
                  - { kind: lan, from: NODE2/nic2, to: LAN-SW1/4 }
                  - { kind: lan, from: NODE3/nic1, to: LAN-SW1/5 }
                  - { kind: lan, from: NODE3/nic2, to: LAN-SW2/4 }
                  - { kind: lan, from: NODE4/nic1, to: LAN-SW2/5 }
                  - { kind: lan, from: NODE4/nic2, to: LAN-SW1/6 }
                  - { kind: lan, from: NODE5/nic1, to: LAN-SW1/7 }
                  - { kind: lan, from: NODE5/nic2, to: LAN-SW2/6 }
                  - { kind: lan, from: DC2/nic1, to: LAN-SW2/7 }
                  - { kind: lan, from: NODE1/nic3, to: HUB1/1 }
                  - { kind: lan, from: NODE2/nic3, to: HUB1/2 }
                  - { kind: lan, from: NODE3/nic3, to: HUB1/3 }
                  - { kind: lan, from: NODE4/nic3, to: HUB1/4 }
                  - { kind: lan, from: NODE5/nic3, to: HUB1/5 }
                  - { kind: fc, from: NODE1/hba1, to: FC-SW1/1 }
                  - { kind: fc, from: NODE2/hba1, to: FC-SW1/2 }
                  - { kind: fc, from: NODE3/hba1, to: FC-SW1/3 }
                  - { kind: fc, from: NODE4/hba1, to: FC-SW1/4 }
                  - { kind: fc, from: NODE5/hba1, to: FC-SW1/5 }
                  - { kind: fc, from: ARRAY1/a0, to: FC-SW1/6 }
                  - { kind: power, from: FEED2/out1, to: PDU2/psu1 }
                  - { kind: power, from: PDU2/out1, to: DC1/psu1 }
                  - { kind: power, from: PDU2/out2, to: NODE1/psu1 }
                  - { kind: power, from: PDU2/out3, to: NODE2/psu1 }
                  - { kind: power, from: PDU2/out4, to: NODE3/psu1 }
                  - { kind: power, from: PDU2/out5, to: NODE4/psu1 }
                  - { kind: power, from: PDU2/out6, to: NODE5/psu1 }
                  - { kind: power, from: PDU2/out7, to: LAN-SW1/psu1 }
                  - { kind: power, from: PDU2/out8, to: HUB1/psu1 }
                  - { kind: power, from: PDU2/out9, to: ARRAY1/psu1 }
                  - { kind: power, from: PDU2/out10, to: FC-SW1/psu1 }
                  - { kind: power, from: FEED1/out2, to: PDU1/psu1 }
                  - { kind: power, from: PDU1/out1, to: NODE1/psu2 }
                  - { kind: power, from: PDU1/out2, to: NODE2/psu2 }
                  - { kind: power, from: PDU1/out3, to: NODE3/psu2 }
                  - { kind: power, from: PDU1/out4, to: NODE4/psu2 }
                  - { kind: power, from: PDU1/out5, to: NODE5/psu2 }
                  - { kind: power, from: PDU1/out6, to: DC2/psu1 }
                  - { kind: power, from: PDU1/out7, to: LAN-SW2/psu1 }
                  - { kind: power, from: PDU1/out8, to: ARRAY1/psu2 }
                  - { kind: power, from: PDU1/out9, to: FC-SW1/psu2 }
                sheet:
                  quorum: majorityNodeSet
                  array: ARRAY1
                  mirror: null
                  virtualServers:
                    - { activeNode: NODE1, standbyNodes: [NODE4, NODE5] }
                    - { activeNode: NODE2, standbyNodes: [NODE4, NODE5] }
                    - { activeNode: NODE3, standbyNodes: [NODE4, NODE5] }
                  failoverThreshold: 10
                  allowsFailback: false
                  consoleChanges: []
    expect: { outcome: lost, medal: none }
