# Common mistakes and their expected results.
blunders:
  # Tests the backup on the production store before using a recovery storage group.
  - id: restores-over-production
    tempting: true
    insert:
      - after: schedule
        steps:
          - untilObjective: backup
            do: { type: dismountStore, node: NODE1, server: EVS1, storageGroup: First Storage Group, store: Mailbox Store (EVS1) }
          - wait: 1m
            do:
              type: setStoreProperties
              node: NODE1
              server: EVS1
              storageGroup: First Storage Group
              store: Mailbox Store (EVS1)
              canBeOverwritten: true
          - wait: 3m
            do:
              type: restoreStore
              node: NODE1
              server: EVS1
              storageGroup: First Storage Group
              store: Mailbox Store (EVS1)
              folder: S:\Temp
              lastRestoreSet: true
              mountAfterRestore: true
          - wait: 45m
            do:
              type: scheduleBackup
              node: NODE1
              server: EVS1
              name: Nightly
              backupType: normal
              time: "22:00"
              followsServer: true
    expect: { outcome: won, medal: bronze, loss: { kind: ownAction, userMinutes: 9000 } }

  # Leaves the public folder store out of every backup, so no logs are truncated (D-18).
  - id: omits-a-store
    tempting: true
    leaveOut: [backup, schedule]
    insert:
      - after: start
        steps:
          - wait: 3m
            do: { type: backUpStores, node: NODE1, server: EVS1, backupType: normal, stores: [Mailbox Store (EVS1)] }
          - do:
              type: scheduleBackup
              node: NODE1
              server: EVS1
              name: Nightly
              backupType: normal
              time: "22:00"
              followsServer: true
              stores: [Mailbox Store (EVS1)]
    expect: { outcome: lost, unmet: [backup, schedule, test-restore, clean-up, recover] }

  # Enables circular logging, so the restore ends at the nightly backup (D-5).
  - id: circular-logging
    tempting: true
    insert:
      - after: clean-up
        steps:
          - do:
              type: setStorageGroupProperties
              node: NODE1
              server: EVS1
              storageGroup: First Storage Group
              circularLogging: true
    expect: { outcome: won, medal: bronze }

  # Keeps the recovery storage group, which then receives the real restore (D-54).
  - id: keeps-the-recovery-group
    tempting: true
    leaveOut: [clean-up]
    insert:
      - after: test
        steps:
          - untilFault: damage
            do:
              type: dismountStore
              node: NODE1
              server: EVS1
              storageGroup: Recovery Storage Group
              store: Mailbox Store (EVS1)
          - do:
              type: setStoreProperties
              node: NODE1
              server: EVS1
              storageGroup: Recovery Storage Group
              store: Mailbox Store (EVS1)
              canBeOverwritten: true
    expect: { outcome: lost, unmet: [clean-up, recover] }

  # Tries a failover before the restore, although both nodes use the same database file.
  - id: moves-the-group
    tempting: true
    insert:
      - after: overwrite
        steps:
          - { do: { type: moveGroup, group: EVS1, to: NODE2 } }
          - { wait: 12m, patience: 5m, do: { type: moveGroup, group: EVS1, to: NODE1 } }
          - wait: 3m
            patience: 5m
            do:
              type: setStoreProperties
              node: NODE1
              server: EVS1
              storageGroup: First Storage Group
              store: Mailbox Store (EVS1)
              canBeOverwritten: true
    expect: { outcome: won, medal: silver }
