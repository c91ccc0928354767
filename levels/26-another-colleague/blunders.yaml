# Common mistakes and their expected results.
blunders:
  # Overlooks the possible owners, so the group can run on only one node.
  - id: overlooks-the-owners
    for: disk-owners
    leaveOut: [owners]
    expect: { outcome: lost, unmet: [redundancy, survive] }

  # Leaves the node paused, so no group can fail over to it (N-7).
  - id: overlooks-the-pause
    for: paused
    leaveOut: [resume]
    expect: { outcome: lost, unmet: [redundancy, survive] }

  - id: overlooks-exchange
    for: no-exchange
    leaveOut: [exchange]
    expect: { outcome: lost, unmet: [redundancy, survive] }

  # Dismounts a mailbox store during business hours to inspect its files.
  - id: dismounts-the-store
    insert:
      - after: start
        steps:
          - { wait: 10m, do: { type: dismountStore, node: NODE1, server: EVS1, storageGroup: First Storage Group, store: Mailbox Store (EVS1) } }
          - { wait: 1m, do: { type: mountStore, node: NODE1, server: EVS1, storageGroup: First Storage Group, store: Mailbox Store (EVS1) } }
    expect: { outcome: won, medal: silver, loss: { kind: ownAction, userMinutes: 200 } }

  # Takes the group offline during business hours and is then distracted.
  - id: takes-it-offline
    insert:
      - after: start
        steps:
          - { wait: 10m, do: { type: offlineGroup, group: EVS1 } }
          - { wait: 8m, do: { type: onlineGroup, group: EVS1 } }
    expect: { outcome: won, medal: bronze, loss: { kind: ownAction, userMinutes: 2000 } }

  - id: tests-before-looking
    tempting: true
    insert:
      - after: start
        steps:
          - { wait: 2m, do: { type: holdPowerButton, device: NODE1 } }
          - { wait: 5m, do: { type: pressPowerButton, device: NODE1 } }
          - { wait: 6m, do: { type: onlineGroup, group: EVS1 } }
    expect: { outcome: won }
