# Common mistakes and their expected results.
blunders:
  # Relies on random failover (P-16), which rarely selects three different nodes.
  - id: trusts-to-chance
    leaveOut: [of-node1, of-others]
    expect: { outcome: lost }

  # Uses one list for all groups, so they all fail over to a node that already hosts an Exchange Virtual
  # Server (P-23, T-13).
  - id: one-list-for-all
    leaveOut: [of-node1]
    insert:
      - after: start
        steps:
          - { do: { type: setGroupProperties, group: EVS1, preferredOwners: [NODE1, NODE2, NODE3, NODE4] } }
          - { do: { type: setGroupProperties, group: STOCK, preferredOwners: [NODE1, NODE2, NODE3, NODE4] } }
          - { do: { type: setGroupProperties, group: ORDERS, preferredOwners: [NODE1, NODE2, NODE3, NODE4] } }
    expect: { outcome: lost, unmet: [three-ways, second, evenly] }

  # Plans only for the first failure. The second failover follows node order and selects the node that hosts
  # EVS2 (P-13, P-23).
  - id: one-step-ahead
    insert:
      - after: of-node1
        steps:
          - { do: { type: setGroupProperties, group: EVS1, preferredOwners: [NODE1, NODE3] } }
    expect: { outcome: won, medal: silver }

  # Configures only the groups on NODE1. TILLS follows EVS1, leaving four groups on one node (T-13).
  - id: forgets-the-others
    leaveOut: [of-others]
    insert:
      - after: start
        steps:
          - { do: { type: setGroupProperties, group: TILLS, preferredOwners: [NODE3, NODE4] } }
    expect: { outcome: lost, unmet: [evenly] }

  # Tests each virtual server by moving it to another node and back. One test each is good practice.
  - id: tries-both-servers
    insert:
      - after: of-others
        steps:
          - { wait: 2m, do: { type: moveGroup, group: EVS1, to: NODE3 } }
          - { wait: 5m, patience: 10m, do: { type: moveGroup, group: EVS1, to: NODE1 } }
          - { wait: 5m, patience: 10m, do: { type: moveGroup, group: EVS2, to: NODE4 } }
          - { wait: 5m, patience: 10m, do: { type: moveGroup, group: EVS2, to: NODE2 } }
    expect: { outcome: won, medal: gold, loss: { kind: ownAction, userMinutes: 900 } }

  # Takes the group offline during business hours and is then distracted.
  - id: takes-it-offline
    insert:
      - after: of-others
        steps:
          - { wait: 2m, do: { type: offlineGroup, group: EVS1 } }
          - { wait: 10m, do: { type: onlineGroup, group: EVS1 } }
    expect: { outcome: won, medal: bronze, loss: { kind: ownAction, userMinutes: 2500 } }
