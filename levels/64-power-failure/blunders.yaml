# Common mistakes and their expected results.
blunders:
  # The battery is empty before power returns, and the nodes stay off (HW-30).
  - id: trusts-the-battery
    tempting: true
    leaveOut: [shed, passive, recable, restart]
    insert:
      - after: restart
        steps:
          - { untilFault: blackout, wait: 41m, do: { type: pressPowerButton, device: NODE1 } }
          - { wait: 1m, do: { type: pressPowerButton, device: NODE2 } }
    expect: { outcome: won, medal: bronze, loss: { kind: diagnosis, userMinutes: 1500 } }

  # Sheds the load by unplugging servers that are running.
  - id: pulls-the-cords
    for: test-servers
    leaveOut: [shed]
    expect: { outcome: won, medal: silver }

  # The next power failure would drain the battery again.
  - id: leaves-the-cords
    leaveOut: [recable]
    expect: { outcome: won, medal: silver }

  # Assumes that NODE2 is the passive node.
  - id: stops-the-active-node
    for: domain-controller
    tempting: true
    leaveOut: [passive, restart]
    insert:
      - after: passive
        steps:
          - { wait: 30s, do: { type: pressPowerButton, device: NODE2 } }
      - after: restart
        steps:
          - { wait: 1m, patience: 5m, do: { type: onlineGroup, group: EVS1 } }
          - { untilFault: blackout, wait: 41m, do: { type: pressPowerButton, device: NODE2 } }
    expect: { outcome: won, loss: { kind: ownAction, userMinutes: 300 } }
