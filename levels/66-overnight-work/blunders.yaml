# Common mistakes and their expected results.
blunders:
  # NODE1 depends on the same switch.
  - id: restarts-the-switch
    tempting: true
    insert:
      - after: start
        steps:
          - { wait: 2m, do: { type: disconnectCable, port: LAN-SW1/psu1 } }
          - { wait: 2m, do: { type: connectCable, cableKind: power, from: UPS-A/out1, to: LAN-SW1/psu1 } }
    expect: { outcome: won, loss: { kind: ownAction, userMinutes: 300 } }

  - id: leaves-the-node-paused
    tempting: true
    leaveOut: [resume]
    expect: { outcome: lost, unmet: [redundancy] }

  - id: only-resumes
    leaveOut: [repair]
    expect: { outcome: lost, unmet: [redundancy] }
