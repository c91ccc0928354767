# 36-fifteen-minutes, seed 24: Failback allowed for the tick and prevented again a minute later.
steps:
  - { do: { type: setGroupProperties, group: EVS1, failback: { kind: window, from: 2, to: 4 } } }
  - { wait: 1m, do: { type: setGroupProperties, group: EVS1, failback: { kind: prevent } } }
  - { untilFault: first, wait: 60s, do: { type: holdPowerButton, device: NODE1 } }
  - { wait: 5s, patience: 1m, do: { type: pressPowerButton, device: NODE1 } }
  - {
      untilFault: second,
      wait: 60s,
      do: { type: connectCable, cableKind: power, to: PDU-A/out2, from: NODE2/psu1 },
    }
  - { wait: 10s, do: { type: connectCable, cableKind: power, to: UPS-A/out4, from: NODE2/psu2 } }
  - { wait: 5s, patience: 1m, do: { type: pressPowerButton, device: NODE2 } }
