# Add the second power feeds and storage paths without causing downtime.
steps:
  - { name: feeds, do: { type: connectCable, cableKind: power, from: NODE1/psu2, to: UPS-A/out3 } }
  - { name: feeds, do: { type: connectCable, cableKind: power, from: NODE2/psu2, to: UPS-A/out4 } }
  - { name: array-feed, do: { type: connectCable, cableKind: power, from: ARRAY1/psu2, to: UPS-A/out5 } }
  - { name: paths, do: { type: connectCable, cableKind: fc, from: NODE1/hba2, to: ARRAY1/b0 } }
  - { name: last-path, do: { type: connectCable, cableKind: fc, from: NODE2/hba2, to: ARRAY1/b1 } }
