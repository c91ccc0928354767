# Common mistakes and their expected results.
blunders:
  # Standard Edition does not include the Cluster service (L-1).
  - id: standard-edition
    leaveOut: [edition-1, edition-2]
    insert:
      - after: power
        steps:
          - patience: 1m
            do:
              type: installWindows
              node: NODE1
              edition: standard
              name: NODE1
              workgroup: WORKGROUP
              password: Adm1n-room
          - patience: 1m
            do:
              type: installWindows
              node: NODE2
              edition: standard
              name: NODE2
              workgroup: WORKGROUP
              password: Adm1n-room
    expect: { outcome: lost, unmet: [cluster, exchange, mail], refused: analysis.failed }

  # Datacenter and Enterprise nodes cannot be mixed in one cluster (L-45).
  - id: two-editions
    leaveOut: [edition-2]
    insert:
      - after: edition-1
        steps:
          - patience: 1m
            do:
              type: installWindows
              node: NODE2
              edition: datacenter
              name: NODE2
              workgroup: WORKGROUP
              password: Adm1n-room
    expect: { outcome: lost, unmet: [cluster, exchange, mail], refused: analysis.failed }

  # Clock skew prevents NODE2 from joining the domain, and therefore the cluster (F-31).
  - id: leaves-the-clock
    leaveOut: [clock]
    expect: { outcome: lost, unmet: [cluster, exchange, mail], refused: clock.skewed }

  # Both servers mount the Exchange disk before the cluster exists, which corrupts the volume (L-41, L-56).
  - id: both-at-the-disks
    leaveOut: [alone, second]
    insert:
      - after: join
        steps:
          - { do: { type: restartComputer, node: NODE2 } }
      - after: disks
        steps:
          - { wait: 1m, do: { type: changeDriveLetter, node: NODE2, disk: 2, letter: S } }
    expect: { outcome: lost, unmet: [mail], refused: resource.unknown }

  # Failover succeeds, but the unresponsive node is never restarted.
  - id: leaves-it-hanging
    leaveOut: [restore]
    expect: { outcome: lost, unmet: [redundancy] }

  # A single failover test is good practice and does not affect the medal.
  - id: tries-it
    insert:
      - after: online
        steps:
          - { untilObjective: mail, wait: 3m, do: { type: moveGroup, group: EVS1, to: NODE2 } }
    expect: { outcome: won, medal: gold, loss: { kind: ownAction, userMinutes: 50 } }

  # The group is moved three times. Only the first round trip counts as a failover test.
  - id: tries-it-thrice
    insert:
      - after: online
        steps:
          - { untilObjective: mail, wait: 2m, do: { type: moveGroup, group: EVS1, to: NODE2 } }
          - { wait: 4m, patience: 5m, do: { type: moveGroup, group: EVS1, to: NODE1 } }
          - { wait: 4m, patience: 5m, do: { type: moveGroup, group: EVS1, to: NODE2 } }
    expect: { outcome: won, medal: silver, loss: { kind: ownAction, userMinutes: 400 } }

  # The group is left offline for several minutes during business hours.
  - id: takes-it-offline
    insert:
      - after: online
        steps:
          - { untilObjective: mail, wait: 3m, do: { type: offlineGroup, group: EVS1 } }
          - { wait: 8m, do: { type: onlineGroup, group: EVS1 } }
    expect: { outcome: won, medal: bronze, loss: { kind: ownAction, userMinutes: 800 } }
