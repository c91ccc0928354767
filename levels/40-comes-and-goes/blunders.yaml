# Common mistakes and their expected results.
blunders:
  - id: restarts-both-nodes
    tempting: true
    insert:
      - after: start
        steps:
          - { wait: 4m, do: { type: restartComputer, node: NODE1 } }
          - { wait: 4m, do: { type: onlineGroup, group: EVS1 } }
          - { wait: 4m, do: { type: restartComputer, node: NODE2 } }
          - { wait: 4m, do: { type: onlineGroup, group: EVS1 } }
      # A node that restarted during the fault could not reach a domain controller and has not rejoined.
      - after: call
        steps:
          - { untilObjective: cause, wait: 10s, do: { type: startClusterService, node: NODE1 } }
          - { do: { type: startClusterService, node: NODE2 } }
          - { untilFault: failure, wait: 1m, do: { type: onlineGroup, group: EVS1 } }
    expect: { outcome: won }

  # Calls the technician too late to prevent Tom's move. Par does not cover that outage.
  - id: calls-too-late
    for: public-frames
    insert:
      - after: start
        steps:
          - { wait: 40m, do: { type: onlineGroup, group: EVS1 } }
    expect: { outcome: won, medal: silver }

  # Closes the ticket because the fault was not present during the check.
  - id: closes-the-ticket
    leaveOut: [call]
    expect: { outcome: lost, unmet: [cause, survive] }
