# Common mistakes and their expected results.
blunders:
  # The array still has only one power feed, so it goes down when PDU-A fails.
  - id: forgets-the-array
    leaveOut: [array-feed]
    expect: { outcome: lost, unmet: [redundancy, survive] }

  # Both power supplies of the active node are on PDU-A, so it goes down with the power strip.
  - id: same-power-strip
    leaveOut: [feeds]
    insert:
      - after: start
        steps:
          - { do: { type: connectCable, cableKind: power, from: NODE1/psu2, to: PDU-A/out4 } }
          - { do: { type: connectCable, cableKind: power, from: NODE2/psu2, to: UPS-A/out4 } }
    expect: { outcome: lost, unmet: [redundancy, survive] }

  # The active node's only power cable is moved to another outlet during business hours.
  - id: moves-the-only-plug
    insert:
      - after: start
        steps:
          - { wait: 2m, do: { type: disconnectCable, port: NODE1/psu1 } }
          - { do: { type: connectCable, cableKind: power, from: NODE1/psu1, to: PDU-A/out8 } }
          - { wait: 5s, do: { type: pressPowerButton, device: NODE1 } }
    expect: { outcome: won, medal: silver, loss: { kind: ownAction, userMinutes: 20 } }

  # The array's only power cable is moved. Both nodes lose the disks, and the Cluster service stops (Q-46).
  - id: moves-the-plug-of-the-array
    insert:
      - after: start
        steps:
          - { wait: 2m, do: { type: disconnectCable, port: ARRAY1/psu1 } }
          - { wait: 20s, do: { type: connectCable, cableKind: power, from: ARRAY1/psu1, to: PDU-A/out8 } }
    expect: { outcome: won, medal: bronze, loss: { kind: ownAction, userMinutes: 100 } }
