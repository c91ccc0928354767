# Common mistakes and their expected results.
blunders:
  # Failover succeeds, but the failed node is never repaired.
  - id: nobody-repairs
    leaveOut: [restore, second-feed]
    expect: { outcome: lost, unmet: [redundancy] }

  # The failed node is reconnected to only one power feed.
  - id: one-feed
    leaveOut: [second-feed]
    expect: { outcome: lost, unmet: [redundancy] }

  # The active node is forced off during business hours to test failover.
  - id: pulls-the-plug
    insert:
      - after: online
        steps:
          - { untilObjective: mail, wait: 2m, do: { type: holdPowerButton, device: NODE1 } }
          - { wait: 10m, patience: 5m, do: { type: pressPowerButton, device: NODE1 } }
    expect: { outcome: won, loss: { kind: ownAction, userMinutes: 500 } }

  # A deliberate resource failure restarts the Information Store and interrupts 500 users.
  - id: tries-a-failure
    insert:
      - after: online
        steps:
          - { untilObjective: mail, wait: 2m, patience: 5m, do: { type: failResource, resource: Exchange Information Store Instance - (EVS1) } }
    expect: { outcome: won, loss: { kind: ownAction, userMinutes: 50 } }

  # The private network is never connected, so the cluster has no redundant heartbeat path.
  - id: no-heartbeat
    leaveOut: [heartbeat]
    expect: { outcome: lost, unmet: [redundancy] }

  # The active node's network cable is briefly unplugged during business hours.
  - id: tidies-cables
    insert:
      - after: online
        steps:
          - { untilObjective: mail, wait: 2m, do: { type: disconnectCable, port: NODE1/nic1 } }
          - { wait: 15s, do: { type: connectCable, cableKind: lan, from: NODE1/nic1, to: LAN-SW1/2 } }
    expect: { outcome: won, loss: { kind: ownAction, userMinutes: 50 } }
