# Common mistakes and their expected results.
blunders:
  # Restarts the healthy node, the last one that was still logged on with the old password.
  - id: brings-them-in-line
    for: password
    leaveOut: [password]
    insert:
      - after: start
        steps:
          - { wait: 5m, do: { type: restartComputer, node: NODE1 } }
          - { wait: 5m, do: { type: startClusterService, node: NODE1 } }
    expect: { outcome: lost, unmet: [redundancy, survive], loss: { kind: ownAction, userMinutes: 50000 } }

  # Restarts the healthy node in any variant. The outage lasts until the node is back or a technician has
  # restored the password.
  - id: restarts-the-healthy-one
    tempting: true
    leaveOut: [start-service]
    insert:
      - after: start
        steps:
          - { wait: 5m, do: { type: restartComputer, node: NODE1 } }
          - { wait: 5m, do: { type: startClusterService, node: NODE1 } }
          - { for: password, do: { type: callTechnician, fault: passwordChanged, target: { kind: cluster } } }
          - { for: password, wait: 21m, do: { type: startClusterService, node: NODE1 } }
      - after: start-service
        steps:
          - { wait: 5s, do: { type: startClusterService, node: NODE2 } }
          - { wait: 30s, do: { type: onlineGroup, group: EVS1 } }
    expect: { outcome: won }

  # Dismounts a healthy store to inspect its database.
  - id: dismounts-the-store
    insert:
      - after: start
        steps:
          - { wait: 10m, do: { type: dismountStore, node: NODE1, server: EVS1, storageGroup: First Storage Group, store: Mailbox Store (EVS1) } }
          - { wait: 45s, do: { type: mountStore, node: NODE1, server: EVS1, storageGroup: First Storage Group, store: Mailbox Store (EVS1) } }
    expect: { outcome: won, medal: silver, loss: { kind: ownAction, userMinutes: 200 } }
