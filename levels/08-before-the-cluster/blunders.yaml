# Common mistakes and their expected results.
blunders:
  # NODE2 remains in a workgroup and cannot be added to the cluster (L-46).
  - id: forgets-the-domain
    leaveOut: [join]
    expect: { outcome: lost, unmet: [cluster, exchange, mail] }

  # The forest is not prepared, so Exchange Setup fails on both nodes (E-39b).
  - id: forgets-the-forest
    leaveOut: [prepare]
    expect: { outcome: lost, unmet: [exchange, mail], refused: exchange.forestNotPrepared }

  # The disks remain dynamic and cannot be used as cluster disks (L-31).
  - id: keeps-them-dynamic
    leaveOut: [basic]
    expect: { outcome: lost, unmet: [mail] }

  # A single failover test is good practice and does not affect the medal.
  - id: tries-it
    insert:
      - after: online
        steps:
          - { untilObjective: mail, wait: 3m, do: { type: moveGroup, group: EVS1, to: NODE2 } }
    expect: { outcome: won, medal: gold, loss: { kind: ownAction, userMinutes: 60 } }

  # The group is moved three times. Only the first round trip counts as a failover test.
  - id: tries-it-thrice
    insert:
      - after: online
        steps:
          - { untilObjective: mail, wait: 3m, do: { type: moveGroup, group: EVS1, to: NODE2 } }
          - { wait: 5m, patience: 5m, do: { type: moveGroup, group: EVS1, to: NODE1 } }
          - { wait: 5m, patience: 5m, do: { type: moveGroup, group: EVS1, to: NODE2 } }
    expect: { outcome: won, medal: silver, loss: { kind: ownAction, userMinutes: 600 } }

  # The group is left offline for several minutes during business hours.
  - id: takes-it-offline
    insert:
      - after: online
        steps:
          - { untilObjective: mail, wait: 3m, do: { type: offlineGroup, group: EVS1 } }
          - { wait: 8m, do: { type: onlineGroup, group: EVS1 } }
    expect: { outcome: won, medal: bronze, loss: { kind: ownAction, userMinutes: 1000 } }
