# The debrief plots these designs after a success.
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
          - { name: UPS1, model: ups-large, rack: B, unit: 2 }
          - { name: UPS2, model: ups-large, rack: B, unit: 5 }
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
          - { kind: power, from: FEED1/out1, to: UPS1/psu1 }
          - { kind: power, from: UPS1/out1, to: DC1/psu1 }
          - { kind: power, from: UPS1/out2, to: NODE1/psu1 }
          - { kind: power, from: UPS1/out3, to: NODE2/psu1 }
          - { kind: power, from: UPS1/out4, to: NODE3/psu1 }
          - { kind: power, from: UPS1/out5, to: NODE4/psu1 }
          - { kind: power, from: UPS1/out6, to: NODE5/psu1 }
          - { kind: power, from: UPS1/out7, to: LAN-SW1/psu1 }
          - { kind: power, from: UPS1/out8, to: HUB1/psu1 }
          - { kind: power, from: UPS1/out9, to: ARRAY1/psu1 }
          - { kind: power, from: UPS1/out10, to: FC-SW1/psu1 }
          - { kind: power, from: FEED1/out2, to: UPS2/psu1 }
          - { kind: power, from: UPS2/out1, to: NODE1/psu2 }
          - { kind: power, from: UPS2/out2, to: NODE2/psu2 }
          - { kind: power, from: UPS2/out3, to: NODE3/psu2 }
          - { kind: power, from: UPS2/out4, to: NODE4/psu2 }
          - { kind: power, from: UPS2/out5, to: NODE5/psu2 }
          - { kind: power, from: UPS2/out6, to: DC2/psu1 }
          - { kind: power, from: UPS2/out7, to: LAN-SW2/psu1 }
          - { kind: power, from: UPS2/out8, to: ARRAY1/psu2 }
          - { kind: power, from: UPS2/out9, to: FC-SW1/psu2 }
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
  - { do: { type: submitDesign } }

alternatives:
  - id: two-fabrics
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
                  - { name: LAN-SW1, model: core-switch-24, rack: A, unit: 11 }
                  - { name: HUB1, model: hub-8, rack: A, unit: 10 }
                  - { name: ARRAY1, model: storage-array, rack: A, unit: 7 }
                  - { name: FC-SW1, model: fc-switch-8, rack: A, unit: 6 }
                  - { name: FC-SW2, model: fc-switch-8, rack: A, unit: 5 }
                  - { name: UPS1, model: ups-large, rack: B, unit: 2 }
                  - { name: UPS2, model: ups-large, rack: B, unit: 5 }
                cards:
                  - { device: NODE1, slot: 1, card: network }
                  - { device: NODE1, slot: 2, card: hba }
                  - { device: NODE1, slot: 3, card: hba }
                  - { device: NODE2, slot: 1, card: network }
                  - { device: NODE2, slot: 2, card: hba }
                  - { device: NODE2, slot: 3, card: hba }
                  - { device: NODE3, slot: 1, card: network }
                  - { device: NODE3, slot: 2, card: hba }
                  - { device: NODE3, slot: 3, card: hba }
                  - { device: NODE4, slot: 1, card: network }
                  - { device: NODE4, slot: 2, card: hba }
                  - { device: NODE4, slot: 3, card: hba }
                  - { device: NODE5, slot: 1, card: network }
                  - { device: NODE5, slot: 2, card: hba }
                  - { device: NODE5, slot: 3, card: hba }
                cables:
                  - { kind: lan, from: DC1/nic1, to: LAN-SW1/1 }
                  - { kind: lan, from: NODE1/nic1, to: LAN-SW1/2 }
                  - { kind: lan, from: NODE2/nic1, to: LAN-SW1/3 }
                  - { kind: lan, from: NODE3/nic1, to: LAN-SW1/4 }
                  - { kind: lan, from: NODE4/nic1, to: LAN-SW1/5 }
                  - { kind: lan, from: NODE5/nic1, to: LAN-SW1/6 }
                  - { kind: lan, from: DC2/nic1, to: LAN-SW1/7 }
                  - { kind: lan, from: NODE1/nic2, to: HUB1/1 }
                  - { kind: lan, from: NODE2/nic2, to: HUB1/2 }
                  - { kind: lan, from: NODE3/nic2, to: HUB1/3 }
                  - { kind: lan, from: NODE4/nic2, to: HUB1/4 }
                  - { kind: lan, from: NODE5/nic2, to: HUB1/5 }
                  - { kind: fc, from: NODE1/hba1, to: FC-SW1/1 }
                  - { kind: fc, from: NODE2/hba1, to: FC-SW1/2 }
                  - { kind: fc, from: NODE3/hba1, to: FC-SW1/3 }
                  - { kind: fc, from: NODE4/hba1, to: FC-SW1/4 }
                  - { kind: fc, from: NODE5/hba1, to: FC-SW1/5 }
                  - { kind: fc, from: ARRAY1/a0, to: FC-SW1/6 }
                  - { kind: fc, from: NODE1/hba2, to: FC-SW2/1 }
                  - { kind: fc, from: NODE2/hba2, to: FC-SW2/2 }
                  - { kind: fc, from: NODE3/hba2, to: FC-SW2/3 }
                  - { kind: fc, from: NODE4/hba2, to: FC-SW2/4 }
                  - { kind: fc, from: NODE5/hba2, to: FC-SW2/5 }
                  - { kind: fc, from: ARRAY1/a1, to: FC-SW2/6 }
                  - { kind: power, from: FEED1/out1, to: UPS1/psu1 }
                  - { kind: power, from: UPS1/out1, to: DC1/psu1 }
                  - { kind: power, from: UPS1/out2, to: NODE1/psu1 }
                  - { kind: power, from: UPS1/out3, to: NODE2/psu1 }
                  - { kind: power, from: UPS1/out4, to: NODE3/psu1 }
                  - { kind: power, from: UPS1/out5, to: NODE4/psu1 }
                  - { kind: power, from: UPS1/out6, to: NODE5/psu1 }
                  - { kind: power, from: UPS1/out7, to: LAN-SW1/psu1 }
                  - { kind: power, from: UPS1/out8, to: HUB1/psu1 }
                  - { kind: power, from: UPS1/out9, to: ARRAY1/psu1 }
                  - { kind: power, from: UPS1/out10, to: FC-SW1/psu1 }
                  - { kind: power, from: FEED1/out2, to: UPS2/psu1 }
                  - { kind: power, from: UPS2/out1, to: NODE1/psu2 }
                  - { kind: power, from: UPS2/out2, to: NODE2/psu2 }
                  - { kind: power, from: UPS2/out3, to: NODE3/psu2 }
                  - { kind: power, from: UPS2/out4, to: NODE4/psu2 }
                  - { kind: power, from: UPS2/out5, to: NODE5/psu2 }
                  - { kind: power, from: UPS2/out6, to: DC2/psu1 }
                  - { kind: power, from: UPS2/out7, to: LAN-SW1/psu2 }
                  - { kind: power, from: UPS2/out8, to: ARRAY1/psu2 }
                  - { kind: power, from: UPS2/out9, to: FC-SW2/psu1 }
                sheet:
                  quorum: disk
                  array: ARRAY1
                  mirror: null
                  virtualServers:
                    - { activeNode: NODE1, standbyNodes: [NODE4, NODE5] }
                    - { activeNode: NODE2, standbyNodes: [NODE4, NODE5] }
                    - { activeNode: NODE3, standbyNodes: [NODE4, NODE5] }
                  failoverThreshold: 10
                  allowsFailback: false
                  consoleChanges: []
  - id: majority-node-set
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
                  - { name: ARRAY1, model: storage-array, rack: A, unit: 6 }
                  - { name: DC2, model: server-1u, rack: A, unit: 12 }
                  - { name: FC-SW1, model: fc-switch-16, rack: A, unit: 5 }
                  - { name: HUB1, model: hub-8, rack: A, unit: 9 }
                  - { name: LAN-SW1, model: uplink-switch-16, rack: A, unit: 11 }
                  - { name: LAN-SW2, model: uplink-switch-16, rack: A, unit: 10 }
                  - { name: NODE1, model: server-2u-pci, rack: A, unit: 21 }
                  - { name: NODE2, model: server-2u-pci, rack: A, unit: 19 }
                  - { name: NODE3, model: server-2u-pci, rack: A, unit: 17 }
                  - { name: NODE4, model: server-2u-pci, rack: A, unit: 15 }
                  - { name: NODE5, model: server-2u-pci, rack: A, unit: 13 }
                  - { name: UPS1, model: ups-large, rack: B, unit: 2 }
                  - { name: UPS2, model: ups-large, rack: B, unit: 5 }
                cards:
                  - { device: NODE1, slot: 3, card: hba }
                  - { device: NODE1, slot: 1, card: network }
                  - { device: NODE1, slot: 2, card: network }
                  - { device: NODE2, slot: 3, card: hba }
                  - { device: NODE2, slot: 1, card: network }
                  - { device: NODE2, slot: 2, card: network }
                  - { device: NODE3, slot: 3, card: hba }
                  - { device: NODE3, slot: 1, card: network }
                  - { device: NODE3, slot: 2, card: network }
                  - { device: NODE4, slot: 3, card: hba }
                  - { device: NODE4, slot: 1, card: network }
                  - { device: NODE4, slot: 2, card: network }
                  - { device: NODE5, slot: 3, card: hba }
                  - { device: NODE5, slot: 1, card: network }
                cables:
                  - { kind: fc, from: ARRAY1/a0, to: FC-SW1/6 }
                  - { kind: fc, from: ARRAY1/a1, to: FC-SW1/10 }
                  - { kind: power, from: ARRAY1/psu1, to: UPS1/out9 }
                  - { kind: power, from: ARRAY1/psu2, to: UPS2/out8 }
                  - { kind: lan, from: DC1/nic1, to: LAN-SW1/2 }
                  - { kind: power, from: DC1/psu1, to: UPS1/out1 }
                  - { kind: lan, from: DC2/nic1, to: LAN-SW2/7 }
                  - { kind: power, from: DC2/psu1, to: UPS2/out6 }
                  - { kind: fc, from: FC-SW1/1, to: NODE1/hba1 }
                  - { kind: fc, from: FC-SW1/2, to: NODE2/hba1 }
                  - { kind: fc, from: FC-SW1/3, to: NODE3/hba1 }
                  - { kind: fc, from: FC-SW1/4, to: NODE4/hba1 }
                  - { kind: fc, from: FC-SW1/5, to: NODE5/hba1 }
                  - { kind: power, from: FC-SW1/psu1, to: UPS1/out10 }
                  - { kind: power, from: FC-SW1/psu2, to: UPS2/out9 }
                  - { kind: power, from: FEED1/out1, to: UPS1/psu1 }
                  - { kind: power, from: FEED1/out2, to: UPS2/psu1 }
                  - { kind: lan, from: HUB1/1, to: NODE1/nic3 }
                  - { kind: lan, from: HUB1/2, to: NODE2/nic3 }
                  - { kind: lan, from: HUB1/3, to: NODE3/nic3 }
                  - { kind: lan, from: HUB1/4, to: NODE4/nic3 }
                  - { kind: lan, from: HUB1/5, to: NODE5/nic2 }
                  - { kind: power, from: HUB1/psu1, to: UPS1/out8 }
                  - { kind: lan, from: LAN-SW1/1, to: LAN-SW2/1 }
                  - { kind: lan, from: LAN-SW1/3, to: NODE1/nic1 }
                  - { kind: lan, from: LAN-SW1/4, to: NODE2/nic2 }
                  - { kind: lan, from: LAN-SW1/5, to: NODE3/nic1 }
                  - { kind: lan, from: LAN-SW1/6, to: NODE4/nic2 }
                  - { kind: lan, from: LAN-SW1/7, to: NODE5/nic1 }
                  - { kind: power, from: LAN-SW1/psu1, to: UPS1/out7 }
                  - { kind: lan, from: LAN-SW2/2, to: NODE1/nic2 }
                  - { kind: lan, from: LAN-SW2/3, to: NODE2/nic1 }
                  - { kind: lan, from: LAN-SW2/4, to: NODE3/nic2 }
                  - { kind: lan, from: LAN-SW2/5, to: NODE4/nic1 }
                  - { kind: power, from: LAN-SW2/psu1, to: UPS2/out7 }
                  - { kind: power, from: NODE1/psu1, to: UPS1/out2 }
                  - { kind: power, from: NODE1/psu2, to: UPS2/out1 }
                  - { kind: power, from: NODE2/psu1, to: UPS1/out3 }
                  - { kind: power, from: NODE2/psu2, to: UPS2/out2 }
                  - { kind: power, from: NODE3/psu1, to: UPS1/out4 }
                  - { kind: power, from: NODE3/psu2, to: UPS2/out3 }
                  - { kind: power, from: NODE4/psu1, to: UPS1/out5 }
                  - { kind: power, from: NODE4/psu2, to: UPS2/out4 }
                  - { kind: power, from: NODE5/psu1, to: UPS1/out6 }
                  - { kind: power, from: NODE5/psu2, to: UPS2/out5 }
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
