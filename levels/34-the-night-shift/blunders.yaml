# Common mistakes and their expected results.
blunders:
  # Restarts both nodes, which does not undo the overnight changes.
  - id: restarts-everything
    tempting: true
    insert:
      - after: start
        steps:
          - { wait: 3m, do: { type: restartComputer, node: NODE1 } }
          - { wait: 5m, do: { type: restartComputer, node: NODE2 } }
          - { wait: 5m, do: { type: startClusterService, node: NODE1 } }
    expect: { outcome: won }

  - id: looks-again
    insert:
      - after: start
        steps: [{ wait: 12m, do: { type: pauseNode, node: NODE1 } }, { do: { type: resumeNode, node: NODE1 } }]
    expect: { outcome: won, medal: silver }
