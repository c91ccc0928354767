# Common mistakes and their expected results.
blunders:
  # The logs and the database share a disk, so one disk failure would destroy both (A-37).
  - id: one-disk-for-all
    leaveOut: [group]
    insert:
      - after: start
        steps:
          - do:
              type: createStorageGroup
              node: NODE2
              server: EVS2
              storageGroup: Second Storage Group
              logPath: T:\Exchsrvr\Second Storage Group
              systemPath: T:\Exchsrvr\Second Storage Group
    expect: { outcome: lost, unmet: [room, moved, survive] }

  # A log path on another virtual server's disk is rejected (E-2, E-4).
  - id: borrows-a-disk
    insert:
      - after: start
        steps:
          - do:
              type: createStorageGroup
              node: NODE2
              server: EVS2
              storageGroup: Logs on S
              logPath: S:\Logs
              systemPath: T:\Exchsrvr\Logs on S
    expect: { outcome: won, medal: gold, refused: path.notOnServersDisk }

  # Extra storage groups exceed the limit of four per node after the failover (L-6).
  - id: a-group-for-everybody
    insert:
      - after: mount
        steps:
          - do:
              type: createStorageGroup
              node: NODE2
              server: EVS2
              storageGroup: Marketing
              logPath: U:\Exchsrvr\Marketing
              systemPath: U:\Exchsrvr\Marketing
          - do:
              type: createStorageGroup
              node: NODE2
              server: EVS2
              storageGroup: Research
              logPath: U:\Exchsrvr\Research
              systemPath: U:\Exchsrvr\Research
    expect: { outcome: lost, unmet: [survive] }

  # The source store is unnecessarily dismounted for a minute before the move.
  - id: dismounts-first
    insert:
      - after: mount
        steps:
          - do: { type: dismountStore, node: NODE1, server: EVS1, storageGroup: First Storage Group, store: Mailbox Store (EVS1) }
          - { wait: 1m, do: { type: mountStore, node: NODE1, server: EVS1, storageGroup: First Storage Group, store: Mailbox Store (EVS1) } }
    expect: { outcome: won, medal: silver, loss: { kind: ownAction, userMinutes: 300 } }

  # Moving the EVS1 database during business hours causes a 12-minute outage.
  - id: moves-the-database
    insert:
      - after: mount
        steps:
          - do:
              type: setStorePath
              node: NODE1
              server: EVS1
              storageGroup: First Storage Group
              store: Mailbox Store (EVS1)
              database: S:\Databases\priv1.edb
          - { wait: 20m, do: { type: mountStore, node: NODE1, server: EVS1, storageGroup: First Storage Group, store: Public Folder Store (EVS1) } }
    expect: { outcome: won, medal: bronze, loss: { kind: ownAction, userMinutes: 3500 }, refused: store.alreadyMounted }

  # The false MTA alarm on EVS2 is not resolved (E-72).
  - id: lives-with-the-alarm
    leaveOut: [watch]
    expect: { outcome: lost, unmet: [watched, survive] }
