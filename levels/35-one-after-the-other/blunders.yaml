# Common mistakes and their expected results.
blunders:
  # Postpones the repair because failover has restored service.
  - id: leaves-it-for-monday
    tempting: true
    leaveOut: [repair]
    expect: { outcome: lost, unmet: [redundancy, second] }

  # Waits for the vendor to inspect the node. The second failure occurs in the meantime.
  - id: repairs-it-later
    for: then-hangs
    leaveOut: [repair]
    insert:
      - after: start
        steps:
          - { for: first-hangs, wait: 55m, do: { type: holdPowerButton, device: NODE1 } }
          - { for: first-hangs, patience: 1m, do: { type: pressPowerButton, device: NODE1 } }
          - { for: first-dark, wait: 55m, do: { type: connectCable, cableKind: power, from: NODE1/psu1, to: PDU-A/out1 } }
          - { for: first-dark, do: { type: connectCable, cableKind: power, from: NODE1/psu2, to: UPS-A/out3 } }
          - { for: first-dark, do: { type: pressPowerButton, device: NODE1 } }
          - { for: first-plug, wait: 55m, do: { type: connectCable, cableKind: lan, from: NODE1/nic1, to: LAN-SW1/2 } }
          - { for: first-disks, wait: 55m, do: { type: connectCable, cableKind: fc, from: NODE1/hba1, to: ARRAY1/a0 } }
          - { for: first-disks, do: { type: connectCable, cableKind: fc, from: NODE1/hba2, to: ARRAY1/b0 } }
          - { for: first-adapter, wait: 55m, do: { type: callTechnician, fault: nic, target: { kind: port, port: NODE1/nic1 } } }
          - { do: { type: holdPowerButton, device: NODE2 } }
          - { patience: 1m, do: { type: pressPowerButton, device: NODE2 } }
          - { wait: 5m, do: { type: onlineGroup, group: EVS1 } }
    expect: { outcome: won, medal: bronze, loss: { kind: diagnosis, userMinutes: 2000 } }

  # Moves EVS1 back to the repaired node during business hours, which counts as a test of the repair.
  - id: takes-the-mail-home
    for: then-hangs
    insert:
      - after: repair
        steps: [{ wait: 5m, patience: 5m, do: { type: moveGroup, group: EVS1, to: NODE1 } }]
    expect: { outcome: won, medal: gold, loss: { kind: ownAction, userMinutes: 200 } }
