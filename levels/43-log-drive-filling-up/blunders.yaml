# Common mistakes and their expected results.
blunders:
  # Moves the group to the other node and back. The log drive moves with it.
  - id: moves-the-group
    tempting: true
    insert:
      - after: start
        steps:
          - { wait: 3m, do: { type: moveGroup, group: EVS1, to: NODE2 } }
          - { wait: 5m, patience: 5m, do: { type: moveGroup, group: EVS1, to: NODE1 } }
    expect: { outcome: won }

  # Frees the drive with circular logging instead of a backup, so the restore loses mail (D-5).
  - id: circular-logging
    tempting: true
    leaveOut: [archive, backup]
    insert:
      - after: start
        steps:
          - wait: 10m
            do:
              type: setStorageGroupProperties
              node: NODE1
              server: EVS1
              storageGroup: First Storage Group
              circularLogging: true
    expect: { outcome: won, medal: bronze }

  # Deletes logs that no backup contains. Recovery stops at the gap, and the restore loses mail (D-42).
  - id: deletes-logs
    tempting: true
    leaveOut: [archive, backup]
    insert:
      - after: start
        steps:
          - wait: 10m
            do: { type: deleteLogFiles, node: NODE1, server: EVS1, storageGroup: First Storage Group, logs: committed }
      - after: restore
        steps:
          - wait: 15m
            patience: 30m
            do:
              type: runDatabaseTool
              node: NODE1
              server: EVS1
              storageGroup: First Storage Group
              store: Management
              tool: hardRecoveryToBackup
          - wait: 2m
            patience: 30m
            do: { type: mountStore, node: NODE1, server: EVS1, storageGroup: First Storage Group, store: Management }
    expect: { outcome: won, medal: bronze }

  # Waits for the nightly job after the repair, so the drive fills up first (D-66).
  - id: waits-for-tonight
    for: tape-drive
    tempting: true
    leaveOut: [backup]
    expect: { outcome: lost, unmet: [space, survive] }

  # Repeats the job with the same selection, which truncates nothing (D-18).
  - id: repeats-the-job
    for: store-omitted
    tempting: true
    leaveOut: [cause, backup]
    insert:
      - after: start
        steps:
          - wait: 10m
            do:
              type: backUpStores
              node: NODE1
              server: EVS1
              backupType: normal
              stores: [Mailbox Store (EVS1), Public Folder Store (EVS1)]
    expect: { outcome: lost, unmet: [space, survive] }

  # Takes one normal backup but leaves the job unchanged, so the drive will fill up again.
  - id: leaves-the-job
    for: copy-backups
    leaveOut: [cause]
    expect: { outcome: won, medal: silver }
