# Common mistakes and their expected results.
blunders:
  # Dismounts a mailbox store early in the shift to inspect its files.
  - id: dismounts-the-store
    insert:
      - after: start
        steps:
          - { wait: 5s, do: { type: dismountStore, node: NODE1, server: EVS1, storageGroup: First Storage Group, store: Mailbox Store (EVS1) } }
          - { wait: 20s, do: { type: mountStore, node: NODE1, server: EVS1, storageGroup: First Storage Group, store: Mailbox Store (EVS1) } }
    expect: { outcome: won, loss: { kind: ownAction, userMinutes: 100 } }

  # Handles every failure but forgets the planned work.
  - id: forgets-the-planned-work
    leaveOut: [work]
    expect: { outcome: lost, unmet: [work] }
