# Limit each disk's possible owners to one pair, which restricts its entire group (T-4, P-20).
steps:
  - { name: owners, do: { type: setResourceProperties, resource: "Disk S:", possibleOwners: [NODE1, NODE2] } }
  - { name: owners, do: { type: setResourceProperties, resource: "Disk T:", possibleOwners: [NODE1, NODE2] } }
  - { name: owners, do: { type: setResourceProperties, resource: "Disk U:", possibleOwners: [NODE3, NODE4] } }
  - { name: restore, untilObjective: first, do: { type: connectCable, cableKind: power, from: NODE1/psu1, to: PDU-A/out1 } }
  - { name: restore, wait: 20s, do: { type: connectCable, cableKind: power, from: NODE1/psu2, to: UPS-A/out3 } }
  - { name: restore, wait: 10s, patience: 1m, do: { type: pressPowerButton, device: NODE1 } }
  - { name: again, untilObjective: other, do: { type: holdPowerButton, device: "{hit}" } }
  - { name: again, wait: 10s, do: { type: pressPowerButton, device: "{hit}" } }
