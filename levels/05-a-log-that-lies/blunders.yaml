# Common mistakes and their expected results.
blunders:
  # Restarting the Cluster service does not repair the quorum log.
  - id: only-tries-again
    leaveOut: [reset]
    insert:
      - after: on
        steps:
          - { wait: 4m, patience: 5m, do: { type: startClusterService, node: NODE1 } }
          - { wait: 4m, patience: 5m, do: { type: startClusterService, node: NODE1 } }
    expect: { outcome: lost, unmet: [mail, redundancy] }

  # The correct start parameter is used after 20 minutes.
  - id: reads-for-long
    leaveOut: [reset, second]
    insert:
      - after: on
        steps:
          - { wait: 20m, patience: 5m, do: { type: startClusterService, node: NODE1, switches: /resetquorumlog } }
          - { wait: 1m, do: { type: pressPowerButton, device: NODE2 } }
    expect: { outcome: won, medal: silver, loss: { kind: diagnosis, userMinutes: 1000 } }

  # The correct start parameter is used after 30 minutes.
  - id: sleeps-over-it
    leaveOut: [reset, second]
    insert:
      - after: on
        steps:
          - { wait: 30m, patience: 5m, do: { type: startClusterService, node: NODE1, switches: /resetquorumlog } }
          - { wait: 1m, do: { type: pressPowerButton, device: NODE2 } }
    expect: { outcome: won, medal: bronze, loss: { kind: diagnosis, userMinutes: 4000 } }
