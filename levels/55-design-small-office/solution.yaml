# The debrief plots these designs after a success.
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
          - { name: UPS1, model: ups-large, rack: A, unit: 2 }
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
          - { kind: power, from: FEED1/out1, to: UPS1/psu1 }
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
  - { do: { type: submitDesign } }

alternatives:
  - id: two-feeds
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
                  - { name: FEED2, model: building-feed, rack: A, unit: 2 }
                  - { name: PDU1, model: pdu-12, rack: A, unit: 3 }
                  - { name: PDU2, model: pdu-12, rack: A, unit: 4 }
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
                  - { kind: power, from: FEED1/out1, to: PDU1/psu1 }
                  - { kind: power, from: PDU1/out1, to: DC1/psu1 }
                  - { kind: power, from: PDU1/out2, to: NODE1/psu1 }
                  - { kind: power, from: PDU1/out3, to: NODE2/psu1 }
                  - { kind: power, from: PDU1/out4, to: LAN-SW1/psu1 }
                  - { kind: power, from: PDU1/out5, to: ARRAY1/psu1 }
                  - { kind: power, from: FEED2/out1, to: PDU2/psu1 }
                  - { kind: power, from: PDU2/out1, to: NODE1/psu2 }
                  - { kind: power, from: PDU2/out2, to: NODE2/psu2 }
                  - { kind: power, from: PDU2/out3, to: DC2/psu1 }
                  - { kind: power, from: PDU2/out4, to: LAN-SW2/psu1 }
                  - { kind: power, from: PDU2/out5, to: ARRAY1/psu2 }
                sheet:
                  quorum: disk
                  array: ARRAY1
                  mirror: null
                  virtualServers:
                    - { activeNode: NODE1, standbyNodes: [NODE2] }
                  failoverThreshold: 10
                  allowsFailback: false
                  consoleChanges: []
  - id: core-switch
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
                  - { name: LAN-SW1, model: core-switch-24, rack: A, unit: 17 }
                  - { name: ARRAY1, model: storage-array, rack: A, unit: 14 }
                  - { name: UPS1, model: ups-large, rack: A, unit: 2 }
                  - { name: PDU1, model: pdu-12, rack: A, unit: 5 }
                cards:
                  - { device: NODE1, slot: 1, card: network }
                  - { device: NODE1, slot: 2, card: hba }
                  - { device: NODE2, slot: 1, card: network }
                  - { device: NODE2, slot: 2, card: hba }
                cables:
                  - { kind: lan, from: DC1/nic1, to: LAN-SW1/1 }
                  - { kind: lan, from: NODE1/nic1, to: LAN-SW1/2 }
                  - { kind: lan, from: NODE2/nic1, to: LAN-SW1/3 }
                  - { kind: lan, from: DC2/nic1, to: LAN-SW1/4 }
                  - { kind: crossover, from: NODE1/nic2, to: NODE2/nic2 }
                  - { kind: fc, from: NODE1/hba1, to: ARRAY1/a0 }
                  - { kind: fc, from: NODE2/hba1, to: ARRAY1/a1 }
                  - { kind: power, from: FEED1/out1, to: UPS1/psu1 }
                  - { kind: power, from: UPS1/out1, to: DC1/psu1 }
                  - { kind: power, from: UPS1/out2, to: NODE1/psu1 }
                  - { kind: power, from: UPS1/out3, to: NODE2/psu1 }
                  - { kind: power, from: UPS1/out4, to: LAN-SW1/psu1 }
                  - { kind: power, from: UPS1/out5, to: ARRAY1/psu1 }
                  - { kind: power, from: FEED1/out2, to: PDU1/psu1 }
                  - { kind: power, from: PDU1/out1, to: NODE1/psu2 }
                  - { kind: power, from: PDU1/out2, to: NODE2/psu2 }
                  - { kind: power, from: PDU1/out3, to: DC2/psu1 }
                  - { kind: power, from: PDU1/out4, to: LAN-SW1/psu2 }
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
  - id: most-reliable
    record: true
    leaveOut: [design]
    insert:
      - after: start
        steps:
          - name: design
            do:
              type: loadDesign
              design:
                devices:
                  - { name: ARRAY1, model: storage-array, rack: A, unit: 13 }
                  - { name: DC2, model: server-1u, rack: A, unit: 18 }
                  - { name: LAN-SW1, model: uplink-switch-16, rack: A, unit: 17 }
                  - { name: LAN-SW2, model: uplink-switch-16, rack: A, unit: 16 }
                  - { name: NODE1, model: server-2u-pci, rack: A, unit: 21 }
                  - { name: NODE2, model: server-2u-pci, rack: A, unit: 19 }
                  - { name: PDU1, model: pdu-12, rack: A, unit: 5 }
                  - { name: UPS1, model: ups-large, rack: A, unit: 2 }
                cards:
                  - { device: NODE1, slot: 2, card: hba }
                  - { device: NODE1, slot: 1, card: network }
                  - { device: NODE2, slot: 2, card: hba }
                  - { device: NODE2, slot: 1, card: network }
                cables:
                  - { kind: fc, from: ARRAY1/a0, to: NODE1/hba1 }
                  - { kind: fc, from: ARRAY1/a1, to: NODE2/hba1 }
                  - { kind: power, from: ARRAY1/psu1, to: UPS1/out5 }
                  - { kind: power, from: ARRAY1/psu2, to: PDU1/out5 }
                  - { kind: lan, from: DC1/nic1, to: LAN-SW1/2 }
                  - { kind: power, from: DC1/psu1, to: UPS1/out1 }
                  - { kind: lan, from: DC2/nic1, to: LAN-SW2/3 }
                  - { kind: power, from: DC2/psu1, to: PDU1/out3 }
                  - { kind: power, from: FEED1/out1, to: UPS1/psu1 }
                  - { kind: power, from: FEED1/out2, to: PDU1/psu1 }
                  - { kind: lan, from: LAN-SW1/1, to: LAN-SW2/1 }
                  - { kind: lan, from: LAN-SW1/3, to: NODE1/nic1 }
                  - { kind: power, from: LAN-SW1/psu1, to: UPS1/out4 }
                  - { kind: lan, from: LAN-SW2/2, to: NODE2/nic1 }
                  - { kind: power, from: LAN-SW2/psu1, to: PDU1/out4 }
                  - { kind: crossover, from: NODE1/nic2, to: NODE2/nic2 }
                  - { kind: power, from: NODE1/psu1, to: UPS1/out2 }
                  - { kind: power, from: NODE1/psu2, to: PDU1/out1 }
                  - { kind: power, from: NODE2/psu1, to: UPS1/out3 }
                  - { kind: power, from: NODE2/psu2, to: PDU1/out2 }
                sheet:
                  quorum: disk
                  array: ARRAY1
                  mirror: null
                  raid: "6"
                  hasHotSpare: true
                  virtualServers:
                    - { activeNode: NODE1, standbyNodes: [NODE2] }
                  failoverThreshold: 10
                  allowsFailback: false
                  consoleChanges: []
