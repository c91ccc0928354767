# Common mistakes and their expected results.
blunders:
  # Deleting the System Attendant leaves the server object in Active Directory (E-70).
  - id: deletes-what-it-should-remove
    leaveOut: [remove, clear]
    insert:
      - after: stop
        steps:
          - { patience: 5m, do: { type: deleteResource, resource: EVS3 System Attendant } }
    expect: { outcome: lost, unmet: [server] }

  # EVS3 cannot be removed while it holds server roles (E-68).
  - id: forgets-what-the-others-need
    leaveOut: [roles]
    expect: { outcome: lost, unmet: [server], refused: exchange.isRoutingMaster }

  # Setup cannot uninstall Exchange from a node that hosts an EVS (E-71).
  - id: begins-with-the-program
    insert:
      - after: start
        steps:
          - { do: { type: removeExchange, node: NODE3 } }
    expect: { outcome: won, medal: gold, refused: exchange.evsOnNode }

  # EVS1 hosts the MTA and must be removed last (E-67). The attempt interrupts its users.
  - id: begins-with-the-mta
    insert:
      - after: start
        steps:
          - { do: { type: offlineResource, resource: EVS1 System Attendant } }
          - { wait: 2m, do: { type: removeVirtualServer, resource: EVS1 System Attendant } }
          - { do: { type: onlineGroup, group: EVS1 } }
    expect: { outcome: won, medal: bronze, loss: { kind: ownAction, userMinutes: 600 }, refused: exchange.mtaLast }

  # The wrong System Attendant is briefly taken offline.
  - id: takes-the-wrong-one
    insert:
      - after: start
        steps:
          - { do: { type: offlineResource, resource: EVS2 System Attendant } }
          - { wait: 5s, patience: 1m, do: { type: onlineGroup, group: EVS2 } }
    expect: { outcome: won, medal: silver }

  # NODE3 is not evicted, so it remains a failover target without Exchange.
  - id: leaves-the-node-in
    leaveOut: [evict]
    expect: { outcome: lost, unmet: [node, survive] }

  # The empty group stays, with its anti-affinity class.
  - id: leaves-the-group
    leaveOut: [clear]
    expect: { outcome: lost, unmet: [server] }
