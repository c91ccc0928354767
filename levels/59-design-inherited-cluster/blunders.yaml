# Common mistakes and their expected results.
blunders:
  - id: buys-nothing
    leaveOut: [design]
    insert:
      - after: start
        steps:
          - name: design
            do:
              type: loadDesign
              design:
                devices: []
                cards: []
                cables:
                  - { kind: lan, from: NODE1/nic1, to: LAN-SW1/1 }
                  - { kind: lan, from: NODE2/nic1, to: LAN-SW1/2 }
                  - { kind: lan, from: DC1/nic1, to: LAN-SW1/3 }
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
                  - { kind: power, from: FEED1/out2, to: PDU1/psu1 }
                  - { kind: power, from: PDU1/out1, to: NODE1/psu2 }
                  - { kind: power, from: PDU1/out2, to: NODE2/psu2 }
                  - { kind: power, from: PDU1/out3, to: ARRAY1/psu2 }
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
