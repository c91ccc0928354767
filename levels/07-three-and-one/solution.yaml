# Configure anti-affinity (E-64), and repair NODE1 before the second failure (E-62).
steps:
  - { name: apart, do: { type: setGroupProperties, group: EVS1, antiAffinityClasses: [Microsoft Exchange Virtual Server] } }
  - { name: apart, do: { type: setGroupProperties, group: EVS2, antiAffinityClasses: [Microsoft Exchange Virtual Server] } }
  - { name: apart, do: { type: setGroupProperties, group: EVS3, antiAffinityClasses: [Microsoft Exchange Virtual Server] } }
  - { name: restore, untilObjective: first, do: { type: connectCable, cableKind: power, from: NODE1/psu1, to: PDU-A/out6 } }
  - { name: restore, wait: 20s, do: { type: connectCable, cableKind: power, from: NODE1/psu2, to: UPS-A/out1 } }
  - { name: restore, wait: 10s, patience: 1m, do: { type: pressPowerButton, device: NODE1 } }
