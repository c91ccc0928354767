# Connect each node to both power feeds, both networks, and both array controllers (L-64, L-65).
steps:
  - { do: { type: connectCable, cableKind: power, from: NODE1/psu1, to: PDU-A/out1 } }
  - { name: second-feed, do: { type: connectCable, cableKind: power, from: NODE1/psu2, to: UPS-A/out3 } }
  - { do: { type: connectCable, cableKind: lan, from: NODE1/nic1, to: LAN-SW1/2 } }
  - { name: heartbeat, do: { type: connectCable, cableKind: crossover, from: NODE1/nic2, to: NODE2/nic2 } }
  - { do: { type: connectCable, cableKind: fc, from: NODE1/hba1, to: ARRAY1/a0 } }
  - { name: second-path, do: { type: connectCable, cableKind: fc, from: NODE1/hba2, to: ARRAY1/b0 } }

  - { untilObjective: first-node, do: { type: connectCable, cableKind: power, from: NODE2/psu1, to: PDU-A/out2 } }
  - { do: { type: connectCable, cableKind: power, from: NODE2/psu2, to: UPS-A/out4 } }
  - { do: { type: connectCable, cableKind: lan, from: NODE2/nic1, to: LAN-SW1/3 } }
  - { do: { type: connectCable, cableKind: fc, from: NODE2/hba1, to: ARRAY1/a1 } }
  - { do: { type: connectCable, cableKind: fc, from: NODE2/hba2, to: ARRAY1/b1 } }

  # Test the second power feed.
  - { untilObjective: second-node, do: { type: pressPowerButton, device: NODE1 } }
  - { name: test, untilObjective: start, do: { type: disconnectCable, port: NODE1/psu1 } }
  - { untilObjective: test, do: { type: connectCable, cableKind: power, from: NODE1/psu1, to: PDU-A/out1 } }
