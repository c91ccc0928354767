# The debrief plots these designs after a success.
steps:
  - name: design
    do:
      type: loadDesign
      design:
        devices:
          - { name: LAN-SW2, model: uplink-switch-16, rack: A, unit: 24 }
          - { name: UPS2, model: ups-large, rack: A, unit: 5 }
        cards: []
        cables:
          - { kind: lan, from: LAN-SW1/1, to: LAN-SW2/1 }
          - { kind: lan, from: NODE1/nic1, to: LAN-SW1/2 }
          - { kind: lan, from: NODE2/nic1, to: LAN-SW2/2 }
          - { kind: lan, from: DC1/nic1, to: LAN-SW1/3 }
          - { kind: lan, from: DC1/nic2, to: LAN-SW2/3 }
          - { kind: crossover, from: NODE1/nic2, to: NODE2/nic2 }
          - { kind: fc, from: NODE1/hba1, to: ARRAY1/a0 }
          - { kind: fc, from: NODE2/hba1, to: ARRAY1/a1 }
          - { kind: fc, from: NODE1/hba2, to: ARRAY1/b0 }
          - { kind: fc, from: NODE2/hba2, to: ARRAY1/b1 }
          - { kind: power, from: FEED1/out1, to: UPS2/psu1 }
          - { kind: power, from: UPS2/out1, to: LAN-SW1/psu1 }
          - { kind: power, from: UPS2/out2, to: NODE1/psu1 }
          - { kind: power, from: UPS2/out3, to: NODE2/psu1 }
          - { kind: power, from: UPS2/out4, to: DC1/psu1 }
          - { kind: power, from: UPS2/out5, to: ARRAY1/psu1 }
          - { kind: power, from: FEED1/out2, to: PDU1/psu1 }
          - { kind: power, from: PDU1/out1, to: NODE1/psu2 }
          - { kind: power, from: PDU1/out2, to: NODE2/psu2 }
          - { kind: power, from: PDU1/out3, to: ARRAY1/psu2 }
          - { kind: power, from: PDU1/out4, to: LAN-SW2/psu1 }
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
  - id: second-controller
    leaveOut: [design]
    insert:
      - after: start
        steps:
          - name: design
            do:
              type: loadDesign
              design:
                devices:
                  - { name: DC2, model: server-1u, rack: A, unit: 23 }
                  - { name: LAN-SW2, model: uplink-switch-16, rack: A, unit: 22 }
                  - { name: UPS2, model: ups-small, rack: A, unit: 5 }
                cards: []
                cables:
                  - { kind: lan, from: LAN-SW1/1, to: LAN-SW2/1 }
                  - { kind: lan, from: NODE1/nic1, to: LAN-SW1/2 }
                  - { kind: lan, from: NODE2/nic1, to: LAN-SW2/2 }
                  - { kind: lan, from: DC1/nic1, to: LAN-SW1/3 }
                  - { kind: lan, from: DC2/nic1, to: LAN-SW2/3 }
                  - { kind: crossover, from: NODE1/nic2, to: NODE2/nic2 }
                  - { kind: fc, from: NODE1/hba1, to: ARRAY1/a0 }
                  - { kind: fc, from: NODE2/hba1, to: ARRAY1/a1 }
                  - { kind: fc, from: NODE1/hba2, to: ARRAY1/b0 }
                  - { kind: fc, from: NODE2/hba2, to: ARRAY1/b1 }
                  - { kind: power, from: FEED1/out1, to: UPS1/psu1 }
                  - { kind: power, from: UPS1/out1, to: LAN-SW1/psu1 }
                  - { kind: power, from: UPS1/out2, to: NODE1/psu1 }
                  - { kind: power, from: UPS1/out3, to: NODE2/psu1 }
                  - { kind: power, from: UPS1/out4, to: DC1/psu1 }
                  - { kind: power, from: UPS1/out5, to: ARRAY1/psu1 }
                  - { kind: power, from: FEED1/out2, to: UPS2/psu1 }
                  - { kind: power, from: UPS2/out1, to: NODE1/psu2 }
                  - { kind: power, from: UPS2/out2, to: NODE2/psu2 }
                  - { kind: power, from: UPS2/out3, to: ARRAY1/psu2 }
                  - { kind: power, from: UPS2/out4, to: DC2/psu1 }
                  - { kind: power, from: UPS2/out5, to: LAN-SW2/psu1 }
                sheet:
                  quorum: disk
                  array: ARRAY1
                  mirror: null
                  virtualServers:
                    - { activeNode: NODE1, standbyNodes: [NODE2] }
                  failoverThreshold: 10
                  allowsFailback: false
                  consoleChanges: []
  - id: cheapest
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
                  - { name: DC2, model: server-1u, rack: A, unit: 23 }
                  - { name: LAN-SW2, model: uplink-switch-16, rack: A, unit: 22 }
                  - { name: UPS2, model: pdu-12, rack: A, unit: 5 }
                cards: []
                cables:
                  - { kind: fc, from: ARRAY1/a0, to: NODE1/hba1 }
                  - { kind: fc, from: ARRAY1/a1, to: NODE2/hba1 }
                  - { kind: fc, from: ARRAY1/b0, to: NODE1/hba2 }
                  - { kind: fc, from: ARRAY1/b1, to: NODE2/hba2 }
                  - { kind: power, from: ARRAY1/psu1, to: UPS1/out5 }
                  - { kind: power, from: ARRAY1/psu2, to: UPS2/out3 }
                  - { kind: lan, from: DC1/nic1, to: LAN-SW1/3 }
                  - { kind: power, from: DC1/psu1, to: UPS1/out4 }
                  - { kind: lan, from: DC2/nic1, to: LAN-SW2/3 }
                  - { kind: lan, from: DC2/nic2, to: LAN-SW2/12 }
                  - { kind: power, from: DC2/psu1, to: UPS2/out4 }
                  - { kind: power, from: FEED1/out1, to: UPS1/psu1 }
                  - { kind: power, from: FEED1/out2, to: UPS2/psu1 }
                  - { kind: lan, from: LAN-SW1/1, to: LAN-SW2/1 }
                  - { kind: lan, from: LAN-SW1/2, to: NODE1/nic1 }
                  - { kind: power, from: LAN-SW1/psu1, to: UPS1/out1 }
                  - { kind: lan, from: LAN-SW2/2, to: NODE2/nic1 }
                  - { kind: power, from: LAN-SW2/psu1, to: UPS2/out5 }
                  - { kind: crossover, from: NODE1/nic2, to: NODE2/nic2 }
                  - { kind: power, from: NODE1/psu1, to: UPS1/out2 }
                  - { kind: power, from: NODE1/psu2, to: UPS2/out1 }
                  - { kind: power, from: NODE2/psu2, to: UPS2/out2 }
                  - { kind: power, from: PDU1/psu1, to: UPS1/out3 }
                sheet:
                  quorum: disk
                  array: ARRAY1
                  mirror: null
                  raid: "5"
                  hasHotSpare: true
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
                  - { name: DC2, model: server-1u, rack: A, unit: 23 }
                  - { name: LAN-SW2, model: uplink-switch-16, rack: A, unit: 22 }
                  - { name: UPS2, model: ups-small, rack: A, unit: 5 }
                cards: []
                cables:
                  - { kind: fc, from: ARRAY1/a0, to: NODE1/hba1 }
                  - { kind: fc, from: ARRAY1/a1, to: NODE2/hba1 }
                  - { kind: fc, from: ARRAY1/b0, to: NODE1/hba2 }
                  - { kind: fc, from: ARRAY1/b1, to: NODE2/hba2 }
                  - { kind: power, from: ARRAY1/psu1, to: UPS1/out5 }
                  - { kind: power, from: ARRAY1/psu2, to: UPS2/out3 }
                  - { kind: lan, from: DC1/nic1, to: LAN-SW1/3 }
                  - { kind: power, from: DC1/psu1, to: UPS1/out4 }
                  - { kind: lan, from: DC2/nic1, to: LAN-SW2/3 }
                  - { kind: lan, from: DC2/nic2, to: LAN-SW2/12 }
                  - { kind: power, from: DC2/psu1, to: UPS2/out4 }
                  - { kind: power, from: FEED1/out1, to: UPS1/psu1 }
                  - { kind: power, from: FEED1/out2, to: UPS2/psu1 }
                  - { kind: lan, from: LAN-SW1/1, to: LAN-SW2/1 }
                  - { kind: lan, from: LAN-SW1/2, to: NODE1/nic1 }
                  - { kind: power, from: LAN-SW1/psu1, to: UPS1/out1 }
                  - { kind: lan, from: LAN-SW2/2, to: NODE2/nic1 }
                  - { kind: power, from: LAN-SW2/psu1, to: UPS2/out5 }
                  - { kind: crossover, from: NODE1/nic2, to: NODE2/nic2 }
                  - { kind: power, from: NODE1/psu1, to: UPS1/out2 }
                  - { kind: power, from: NODE1/psu2, to: UPS2/out1 }
                  - { kind: power, from: NODE2/psu2, to: UPS2/out2 }
                  - { kind: power, from: PDU1/psu1, to: UPS1/out3 }
                sheet:
                  quorum: disk
                  array: ARRAY1
                  mirror: null
                  raid: "5"
                  hasHotSpare: true
                  virtualServers:
                    - { activeNode: NODE1, standbyNodes: [NODE2] }
                  failoverThreshold: 10
                  allowsFailback: false
                  consoleChanges: []
