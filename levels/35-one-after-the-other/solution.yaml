# Repair the failed node as soon as failover completes, before the second failure occurs.
steps:
  - { for: first-hangs, name: repair, untilObjective: first, do: { type: holdPowerButton, device: NODE1 } }
  - { for: first-hangs, name: repair, patience: 1m, do: { type: pressPowerButton, device: NODE1 } }
  - { for: first-dark, name: repair, untilObjective: first, do: { type: connectCable, cableKind: power, from: NODE1/psu1, to: PDU-A/out1 } }
  - { for: first-dark, name: repair, do: { type: connectCable, cableKind: power, from: NODE1/psu2, to: UPS-A/out3 } }
  - { for: first-dark, name: repair, do: { type: pressPowerButton, device: NODE1 } }
  - { for: first-plug, name: repair, untilObjective: first, do: { type: connectCable, cableKind: lan, from: NODE1/nic1, to: LAN-SW1/2 } }
  - { for: first-disks, name: repair, untilObjective: first, do: { type: connectCable, cableKind: fc, from: NODE1/hba1, to: ARRAY1/a0 } }
  - { for: first-disks, name: repair, do: { type: connectCable, cableKind: fc, from: NODE1/hba2, to: ARRAY1/b0 } }
  - { for: first-adapter, name: repair, untilObjective: first, do: { type: callTechnician, fault: nic, target: { kind: port, port: NODE1/nic1 } } }
