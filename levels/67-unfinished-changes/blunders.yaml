# Common mistakes and their expected results.
blunders:
  - id: restarts-the-active-node
    tempting: true
    insert:
      - after: start
        steps:
          - { wait: 2m, do: { type: restartComputer, node: NODE1 } }
    expect: { outcome: won, loss: { kind: ownAction, userMinutes: 200 } }

  - id: only-moves-the-cable
    tempting: true
    leaveOut: [address]
    expect: { outcome: lost, unmet: [heartbeats] }

  - id: only-restarts
    leaveOut: [cable, address]
    insert:
      - after: start
        steps:
          - { wait: 2m, do: { type: restartComputer, node: NODE2 } }
          - { wait: 10m, do: { type: restartComputer, node: NODE1 } }
    expect: { outcome: lost, unmet: [verify] }

  - id: only-changes-the-address
    leaveOut: [cable]
    expect: { outcome: lost, unmet: [heartbeats] }
