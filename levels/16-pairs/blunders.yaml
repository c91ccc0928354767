# Common mistakes and their expected results.
blunders:
  # Possible owners are not restricted, so an EVS can fail over to a node that cannot access its disk.
  - id: lets-them-roam
    leaveOut: [owners]
    expect: { outcome: lost, unmet: [pairs, first] }

  # Preferred owners set the failover order but do not exclude nodes (P-13).
  - id: prefers-only
    leaveOut: [owners]
    insert:
      - after: start
        steps:
          - { do: { type: setGroupProperties, group: EVS1, preferredOwners: [NODE1, NODE2] } }
          - { do: { type: setGroupProperties, group: EVS2, preferredOwners: [NODE3, NODE4] } }
    expect: { outcome: lost, unmet: [pairs] }

  # Disk S has only one possible owner, so EVS1 cannot fail over (E-66, P-22).
  - id: one-owner-only
    insert:
      - after: owners
        steps:
          - { do: { type: setResourceProperties, resource: "Disk S:", possibleOwners: [NODE1] } }
    expect: { outcome: lost, unmet: [first] }

  # The failed nodes are not repaired (T-11).
  - id: leaves-half-a-pair
    leaveOut: [restore, again]
    expect: { outcome: lost, unmet: [pair-again, partner] }

  # Testing each EVS with one round trip is good practice and does not affect the medal.
  - id: tries-the-pairs
    insert:
      - after: owners
        steps:
          - { wait: 2m, do: { type: moveGroup, group: EVS1, to: NODE2 } }
          - { wait: 5m, patience: 10m, do: { type: moveGroup, group: EVS1, to: NODE1 } }
          - { wait: 5m, patience: 10m, do: { type: moveGroup, group: EVS2, to: NODE4 } }
          - { wait: 5m, patience: 10m, do: { type: moveGroup, group: EVS2, to: NODE3 } }
    expect: { outcome: won, medal: gold, loss: { kind: ownAction, userMinutes: 1200 } }

  # EVS2 is tested twice. The second round trip affects the medal.
  - id: tries-one-pair
    insert:
      - after: owners
        steps:
          - { wait: 2m, do: { type: moveGroup, group: EVS2, to: NODE4 } }
          - { wait: 5m, patience: 10m, do: { type: moveGroup, group: EVS2, to: NODE3 } }
          - { wait: 5m, patience: 10m, do: { type: moveGroup, group: EVS2, to: NODE4 } }
          - { wait: 5m, patience: 10m, do: { type: moveGroup, group: EVS2, to: NODE3 } }
    expect: { outcome: won, medal: silver, loss: { kind: ownAction, userMinutes: 1000 } }

  # The group is left offline for several minutes during business hours.
  - id: takes-it-offline
    insert:
      - after: owners
        steps:
          - { wait: 2m, do: { type: offlineGroup, group: EVS1 } }
          - { wait: 10m, do: { type: onlineGroup, group: EVS1 } }
    expect: { outcome: won, medal: bronze, loss: { kind: ownAction, userMinutes: 3000 } }
