# Common mistakes and their expected results.
blunders:
  # The cluster remains active/active, so the surviving node cannot mount the fifth storage group (L-6).
  - id: two-are-enough
    leaveOut: [join, setup, apart, restore]
    expect: { outcome: lost, unmet: [room, first] }

  # NODE3 joins the cluster but cannot host an EVS because Exchange is not installed (E-66).
  - id: forgets-setup
    leaveOut: [setup, restore]
    expect: { outcome: lost, unmet: [room] }

  # Without anti-affinity, the cluster can try a node that already hosts an EVS (E-60).
  - id: lets-them-meet
    leaveOut: [apart]
    insert:
      - after: restore
        steps:
          - untilFault: second-node
            wait: 30m
            do: { type: setGroupProperties, group: EVS1, antiAffinityClasses: [Microsoft Exchange Virtual Server] }
          - do: { type: setGroupProperties, group: EVS2, antiAffinityClasses: [Microsoft Exchange Virtual Server] }
    expect: { outcome: won }

  # NODE1 is not repaired, so no passive node is available for the second failure (T-10, T-12).
  - id: leaves-the-node-dead
    leaveOut: [restore]
    expect: { outcome: lost, unmet: [idle-again, second] }

  # Testing each EVS with one round trip is good practice and does not affect the medal.
  - id: tries-it
    insert:
      - after: apart
        steps:
          - { wait: 20m, do: { type: moveGroup, group: EVS2, to: NODE3 } }
          - { wait: 5m, patience: 10m, do: { type: moveGroup, group: EVS2, to: NODE2 } }
          - { wait: 5m, patience: 10m, do: { type: moveGroup, group: EVS1, to: NODE3 } }
          - { wait: 5m, patience: 10m, do: { type: moveGroup, group: EVS1, to: NODE1 } }
    expect: { outcome: won, medal: gold, loss: { kind: ownAction, userMinutes: 900 } }

  # The group is moved three times. Only the first round trip counts as a failover test.
  - id: moves-it
    insert:
      - after: apart
        steps:
          - { wait: 20m, do: { type: moveGroup, group: EVS2, to: NODE3 } }
          - { wait: 5m, patience: 10m, do: { type: moveGroup, group: EVS2, to: NODE2 } }
          - { wait: 5m, patience: 10m, do: { type: moveGroup, group: EVS2, to: NODE3 } }
    expect: { outcome: won, medal: silver, loss: { kind: ownAction, userMinutes: 800 } }

  # The group is left offline for several minutes during business hours.
  - id: takes-it-offline
    insert:
      - after: apart
        steps:
          - { wait: 20m, do: { type: offlineGroup, group: EVS1 } }
          - { wait: 10m, do: { type: onlineGroup, group: EVS1 } }
    expect: { outcome: won, medal: bronze, loss: { kind: ownAction, userMinutes: 2500 } }
