# Common mistakes and their expected results.
blunders:
  # Power-cycles both nodes twice, which fixes none of the faults in this level.
  - id: restarts-everything
    tempting: true
    insert:
      - after: start
        steps:
          - { wait: 2m, do: { type: holdPowerButton, device: NODE1 } }
          - { do: { type: holdPowerButton, device: NODE2 } }
          - { wait: 5s, do: { type: pressPowerButton, device: NODE1 } }
          - { do: { type: pressPowerButton, device: NODE2 } }
          - { wait: 4m, do: { type: holdPowerButton, device: NODE1 } }
          - { do: { type: holdPowerButton, device: NODE2 } }
          - { wait: 5s, do: { type: pressPowerButton, device: NODE1 } }
          - { do: { type: pressPowerButton, device: NODE2 } }
    expect: { outcome: won, medal: silver, loss: { kind: diagnosis, userMinutes: 2000 } }

  # Resets the quorum log, although the real problem is a full disk.
  - id: resets-the-log
    for: disk-full
    leaveOut: [form]
    insert:
      - after: start
        steps: [{ wait: 4m, patience: 5m, do: { type: startClusterService, node: NODE1, switches: /resetquorumlog } }]
    expect: { outcome: lost, unmet: [mail, redundancy] }

  # Starts the service again and waits for it to fail.
  - id: tries-again
    insert:
      - after: start
        steps: [{ wait: 13m, do: { type: startClusterService, node: NODE2 } }]
    expect: { outcome: won, medal: silver }
