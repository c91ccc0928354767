# Common mistakes and their expected results.
blunders:
  # Keeps the quorum on the failing disk, so the cluster stops when the disk fails (T-2, Q-46).
  - id: keeps-the-disk
    leaveOut: [local, quorum, tidy]
    expect: { outcome: lost, unmet: [disk], loss: { kind: diagnosis, userMinutes: 10000 } }

  # Creates the Local Quorum resource but does not designate it as the quorum (Q-5).
  - id: makes-it-only
    leaveOut: [quorum, tidy]
    expect: { outcome: lost, unmet: [disk] }

  # Leaves the failed disk in the Cluster Group.
  - id: leaves-the-disk-behind
    leaveOut: [tidy]
    expect: { outcome: lost, unmet: [calm] }

  # Tries to switch to a local quorum before evicting the second node (Q-1).
  - id: quorum-first
    leaveOut: [local, quorum]
    insert:
      - after: start
        steps:
          - do:
              type: createResource
              resource: Local Quorum
              description: ""
              resourceType: Local Quorum
              group: Cluster Group
              separateMonitor: false
              possibleOwners: []
              dependsOn: []
              parameters: {}
          - { do: { type: onlineResource, resource: Local Quorum } }
          - { patience: 1m, do: { type: setQuorum, resource: Local Quorum } }
      - after: evict
        steps:
          - { do: { type: setQuorum, resource: Local Quorum } }
    expect: { outcome: won, medal: gold, refused: quorum.localNeedsOneNode }

  # Waits for a failover that cannot happen instead of restoring power.
  - id: waits-for-a-failover
    leaveOut: [restore]
    expect: { outcome: lost, unmet: [again] }

  # Turns off the node while it still hosts EVS1.
  - id: pulls-it-out-from-under
    leaveOut: [move, stop]
    insert:
      - after: start
        steps:
          - { do: { type: holdPowerButton, device: NODE2 } }
    expect: { outcome: won, loss: { kind: ownAction, userMinutes: 190 } }

  # Ignores the pager for 30 minutes.
  - id: has-lunch
    leaveOut: [restore]
    insert:
      - after: tidy
        steps:
          - { untilObjective: service, patience: 4h, do: { type: connectCable, cableKind: power, from: NODE1/psu1, to: PDU-A/out1 } }
          - { wait: 30m, do: { type: connectCable, cableKind: power, from: NODE1/psu2, to: UPS-A/out3 } }
          - { wait: 10s, patience: 1m, do: { type: pressPowerButton, device: NODE1 } }
    expect: { outcome: won, medal: bronze }

  # Takes 20 minutes to reach the rack room.
  - id: walks-slowly
    leaveOut: [restore]
    insert:
      - after: tidy
        steps:
          - { untilObjective: service, patience: 4h, do: { type: connectCable, cableKind: power, from: NODE1/psu1, to: PDU-A/out1 } }
          - { wait: 20m, do: { type: connectCable, cableKind: power, from: NODE1/psu2, to: UPS-A/out3 } }
          - { wait: 10s, patience: 1m, do: { type: pressPowerButton, device: NODE1 } }
    expect: { outcome: won, medal: silver }

  # Waits until the disk has failed, and then uses /fixquorum to change the quorum (Q-41, Q-46).
  - id: after-the-fact
    leaveOut: [local, quorum, tidy]
    insert:
      - after: evict
        steps:
          - { untilObjective: alone, wait: 81m, patience: 5m, do: { type: startClusterService, node: NODE1, switches: /fixquorum } }
          - patience: 5m
            do:
              type: createResource
              resource: Local Quorum
              description: ""
              resourceType: Local Quorum
              group: Cluster Group
              separateMonitor: false
              possibleOwners: []
              dependsOn: []
              parameters: {}
          - { patience: 5m, do: { type: onlineResource, resource: Local Quorum } }
          - { patience: 5m, do: { type: setQuorum, resource: Local Quorum } }
          - { patience: 5m, do: { type: deleteResource, resource: "Disk Q:" } }
          - { patience: 5m, do: { type: stopClusterService, node: NODE1 } }
          - { patience: 5m, do: { type: startClusterService, node: NODE1 } }
    expect: { outcome: won }
