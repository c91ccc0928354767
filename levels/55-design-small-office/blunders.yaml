# Common mistakes and their expected results.
blunders:
  - id: only-a-cluster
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
                  - { name: LAN-SW1, model: uplink-switch-16, rack: A, unit: 18 }
                  - { name: ARRAY1, model: storage-array, rack: A, unit: 15 }
                  - { name: PDU1, model: pdu-12, rack: A, unit: 2 }
                cards:
                  - { device: NODE1, slot: 1, card: network }
                  - { device: NODE1, slot: 2, card: hba }
                  - { device: NODE2, slot: 1, card: network }
                  - { device: NODE2, slot: 2, card: hba }
                cables:
                  - { kind: lan, from: DC1/nic1, to: LAN-SW1/1 }
                  - { kind: lan, from: NODE1/nic1, to: LAN-SW1/2 }
                  - { kind: lan, from: NODE2/nic1, to: LAN-SW1/3 }
                  - { kind: crossover, from: NODE1/nic2, to: NODE2/nic2 }
                  - { kind: fc, from: NODE1/hba1, to: ARRAY1/a0 }
                  - { kind: fc, from: NODE2/hba1, to: ARRAY1/a1 }
                  - { kind: power, from: FEED1/out1, to: PDU1/psu1 }
                  - { kind: power, from: PDU1/out1, to: DC1/psu1 }
                  - { kind: power, from: PDU1/out2, to: NODE1/psu1 }
                  - { kind: power, from: PDU1/out3, to: NODE2/psu1 }
                  - { kind: power, from: PDU1/out4, to: LAN-SW1/psu1 }
                  - { kind: power, from: PDU1/out5, to: ARRAY1/psu1 }
                sheet:
                  quorum: disk
                  array: ARRAY1
                  mirror: null
                  virtualServers:
                    - { activeNode: NODE1, standbyNodes: [NODE2] }
                  failoverThreshold: 10
                  allowsFailback: false
                  consoleChanges: []
    expect: { outcome: lost, medal: none }
  - id: one-switch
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
                  - { name: LAN-SW1, model: uplink-switch-16, rack: A, unit: 18 }
                  - { name: ARRAY1, model: storage-array, rack: A, unit: 15 }
                  - { name: UPS1, model: ups-large, rack: A, unit: 2 }
                cards:
                  - { device: NODE1, slot: 1, card: network }
                  - { device: NODE1, slot: 2, card: hba }
                  - { device: NODE2, slot: 1, card: network }
                  - { device: NODE2, slot: 2, card: hba }
                cables:
                  - { kind: lan, from: DC1/nic1, to: LAN-SW1/1 }
                  - { kind: lan, from: NODE1/nic1, to: LAN-SW1/2 }
                  - { kind: lan, from: NODE2/nic1, to: LAN-SW1/3 }
                  - { kind: crossover, from: NODE1/nic2, to: NODE2/nic2 }
                  - { kind: fc, from: NODE1/hba1, to: ARRAY1/a0 }
                  - { kind: fc, from: NODE2/hba1, to: ARRAY1/a1 }
                  - { kind: power, from: FEED1/out1, to: UPS1/psu1 }
                  - { kind: power, from: UPS1/out1, to: DC1/psu1 }
                  - { kind: power, from: UPS1/out2, to: NODE1/psu1 }
                  - { kind: power, from: UPS1/out3, to: NODE2/psu1 }
                  - { kind: power, from: UPS1/out4, to: LAN-SW1/psu1 }
                  - { kind: power, from: UPS1/out5, to: ARRAY1/psu1 }
                sheet:
                  quorum: disk
                  array: ARRAY1
                  mirror: null
                  virtualServers:
                    - { activeNode: NODE1, standbyNodes: [NODE2] }
                  failoverThreshold: 10
                  allowsFailback: false
                  consoleChanges: []
    expect: { outcome: won, medal: bronze }
  # Three small UPSs cost less than a large one, but only the last battery in the chain is used.
  - id: chained-ups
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
                  - { name: DC2, model: server-1u, rack: A, unit: 18 }
                  - { name: LAN-SW1, model: uplink-switch-16, rack: A, unit: 17 }
                  - { name: LAN-SW2, model: uplink-switch-16, rack: A, unit: 16 }
                  - { name: ARRAY1, model: storage-array, rack: A, unit: 13 }
                  - { name: UPS1, model: ups-small, rack: A, unit: 2 }
                  - { name: UPS2, model: ups-small, rack: A, unit: 6 }
                  - { name: UPS3, model: ups-small, rack: A, unit: 10 }
                  - { name: PDU1, model: pdu-12, rack: A, unit: 5 }
                cards:
                  - { device: NODE1, slot: 1, card: network }
                  - { device: NODE1, slot: 2, card: hba }
                  - { device: NODE2, slot: 1, card: network }
                  - { device: NODE2, slot: 2, card: hba }
                cables:
                  - { kind: lan, from: LAN-SW1/1, to: LAN-SW2/1 }
                  - { kind: lan, from: DC1/nic1, to: LAN-SW1/2 }
                  - { kind: lan, from: NODE1/nic1, to: LAN-SW1/3 }
                  - { kind: lan, from: NODE2/nic1, to: LAN-SW2/2 }
                  - { kind: lan, from: DC2/nic1, to: LAN-SW2/3 }
                  - { kind: crossover, from: NODE1/nic2, to: NODE2/nic2 }
                  - { kind: fc, from: NODE1/hba1, to: ARRAY1/a0 }
                  - { kind: fc, from: NODE2/hba1, to: ARRAY1/a1 }
                  - { kind: power, from: FEED1/out1, to: UPS3/psu1 }
                  - { kind: power, from: UPS3/out1, to: UPS2/psu1 }
                  - { kind: power, from: UPS2/out1, to: UPS1/psu1 }
                  - { kind: power, from: UPS1/out1, to: DC1/psu1 }
                  - { kind: power, from: UPS1/out2, to: NODE1/psu1 }
                  - { kind: power, from: UPS1/out3, to: NODE2/psu1 }
                  - { kind: power, from: UPS1/out4, to: LAN-SW1/psu1 }
                  - { kind: power, from: UPS1/out5, to: ARRAY1/psu1 }
                  - { kind: power, from: FEED1/out2, to: PDU1/psu1 }
                  - { kind: power, from: PDU1/out1, to: NODE1/psu2 }
                  - { kind: power, from: PDU1/out2, to: NODE2/psu2 }
                  - { kind: power, from: PDU1/out3, to: DC2/psu1 }
                  - { kind: power, from: PDU1/out4, to: LAN-SW2/psu1 }
                  - { kind: power, from: PDU1/out5, to: ARRAY1/psu2 }
                sheet:
                  quorum: disk
                  array: ARRAY1
                  mirror: null
                  virtualServers:
                    - { activeNode: NODE1, standbyNodes: [NODE2] }
                  failoverThreshold: 10
                  allowsFailback: false
                  consoleChanges: []
    expect: { outcome: won, medal: bronze }
