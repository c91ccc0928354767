# Common mistakes and their expected results.
blunders:
  # Moves the group to the other node, where it has the same problem.
  - id: moves-the-group
    tempting: true
    insert:
      - after: start
        steps:
          - { wait: 3m, do: { type: moveGroup, group: EVS2, to: NODE1 } }
          - { wait: 5m, patience: 5m, do: { type: moveGroup, group: EVS2, to: NODE2 } }
    expect: { outcome: won }

  # Restarts both nodes, which extends the outage to unaffected users.
  - id: restarts-both-servers
    for: offline
    insert:
      - after: start
        steps:
          - { wait: 1m, do: { type: restartComputer, node: NODE1 } }
          - { do: { type: restartComputer, node: NODE2 } }
          - { wait: 6m, do: { type: startClusterService, node: NODE1 } }
    expect: { outcome: won, medal: silver, loss: { kind: ownAction, userMinutes: 700 } }

  - id: looks-again
    insert:
      - after: start
        steps: [{ wait: 12m, do: { type: startClusterService, node: NODE1 } }]
    expect: { outcome: won, medal: silver }
