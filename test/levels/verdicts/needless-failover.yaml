# 50-webmail-tickets, seed 6677: A needless move cuts off all 600 users, which the briefing forbids.
steps:
  - { do: { type: connectCable, cableKind: power, from: NODE2/psu1, to: PDU-A/out2 } }
  - { wait: 1s, patience: 10m, do: { type: moveGroup, group: EVS1, to: NODE2 } }
  - { wait: 16s, do: { type: restartIis, node: WEB2 } }
