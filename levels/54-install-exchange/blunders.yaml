# Common mistakes and their expected results.
blunders:
  # Exchange is installed on only one node, so a virtual server could not fail over.
  - id: one-node-only
    leaveOut: [second-node]
    expect: { outcome: lost, unmet: [second-node] }

  # A running server is forced off instead of being shut down.
  - id: forces-power-off
    insert:
      - after: start
        steps:
          - { do: { type: holdPowerButton, device: NODE1 } }
          - { wait: 10s, do: { type: pressPowerButton, device: NODE1 } }
    expect: { outcome: won, medal: silver }
