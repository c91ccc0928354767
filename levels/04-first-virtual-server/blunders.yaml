# Common mistakes and their expected results.
blunders:
  # Failover succeeds, but the unresponsive node is never restarted.
  - id: leaves-it-frozen
    leaveOut: [restart]
    expect: { outcome: lost, unmet: [redundancy] }

  # A data directory on the local drive is rejected because other nodes cannot access it (E-32).
  - id: data-on-the-local-drive
    insert:
      - after: build
        steps:
          - do:
              type: createResource
              resource: EVS1 System Attendant 2
              description: ""
              resourceType: Microsoft Exchange System Attendant
              group: EVS1
              separateMonitor: false
              possibleOwners: []
              dependsOn: [EVS1 Network Name, "Disk S:"]
              parameters:
                administrativeGroup: First Administrative Group
                routingGroup: First Routing Group
                dataDirectory: C:\Exchsrvr
    expect: { outcome: won, refused: exchange.dataDirectoryNotShared }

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
