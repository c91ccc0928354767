# Common mistakes and their expected results.
blunders:
  # Runs Setup on the active node. The command is rejected and causes no downtime (E-76).
  - id: the-busy-node-first
    insert:
      - after: start
        steps:
          - do:
              type: installExchange
              node: NODE1
              components: [messaging, systemManagement]
              path: C:\Program Files\Exchsrvr
    expect: { outcome: won, medal: gold, refused: exchange.evsOnNode }

  # Stops halfway, leaving only one node that can run the virtual server (E-77).
  - id: leaves-it-half-done
    leaveOut: [other]
    expect: { outcome: lost, unmet: [both-nodes, survive] }

  # Moves the virtual server without upgrading it, so it can run only on its original node (E-77).
  - id: forgets-the-virtual-server
    leaveOut: [upgrade]
    expect: { outcome: lost, unmet: [both-nodes] }

  # Moves the virtual server while it is online. It fails on the upgraded node until it is taken offline
  # (E-77).
  - id: moves-it-online
    leaveOut: [offline, move]
    insert:
      - after: idle
        steps:
          - { untilObjective: first-node, do: { type: moveGroup, group: EVS1, to: NODE2 } }
          - { wait: 1m, patience: 10m, do: { type: offlineGroup, group: EVS1 } }
    expect: { outcome: won }

  # Moves EVS1 three more times after the upgrade is complete.
  - id: goes-home
    insert:
      - after: other
        steps:
          - { untilObjective: whole, do: { type: moveGroup, group: EVS1, to: NODE1 } }
          - { wait: 5m, patience: 10m, do: { type: moveGroup, group: EVS1, to: NODE2 } }
          - { wait: 5m, patience: 10m, do: { type: moveGroup, group: EVS1, to: NODE1 } }
    expect: { outcome: won, medal: silver, loss: { kind: ownAction, userMinutes: 1500 } }

  # Takes the virtual server offline before running Setup and leaves it offline until Setup finishes.
  - id: offline-first
    leaveOut: [offline, move]
    insert:
      - after: start
        steps:
          - { do: { type: offlineGroup, group: EVS1 } }
      - after: idle
        steps:
          - { untilObjective: first-node, do: { type: moveGroup, group: EVS1, to: NODE2 } }
    expect: { outcome: won, medal: bronze, loss: { kind: ownAction, userMinutes: 3000 } }
