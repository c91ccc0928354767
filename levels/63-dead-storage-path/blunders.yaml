# Common mistakes and their expected results.
blunders:
  # Borrows the cable of the only working path to test the dead one.
  - id: swaps-the-cables
    tempting: true
    insert:
      - after: start
        steps:
          - { wait: 2m, do: { type: disconnectCable, port: NODE1/hba2 } }
          - { wait: 1m, do: { type: connectCable, cableKind: fc, from: NODE1/hba2, to: FC-SW2/1 } }
          - { wait: 8m, patience: 5m, do: { type: moveGroup, group: EVS1, to: NODE1 } }
    expect: { outcome: won, medal: bronze, loss: { kind: ownAction, userMinutes: 300 } }

  # The link is up, but the new adapter is not in its zone.
  - id: forgets-the-zones
    for: card
    tempting: true
    leaveOut: [zones]
    expect: { outcome: lost, unmet: [redundancy] }

  # Reseating does not repair a cable (HW-28).
  - id: only-reseats
    for: cable
    leaveOut: [cable]
    expect: { outcome: lost, unmet: [redundancy] }
