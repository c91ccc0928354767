# Common mistakes and their expected results.
blunders:
  # Restores over the damaged database while all users wait (D-63).
  - id: restores-in-place
    tempting: true
    leaveOut: [dial-tone, dismount, allow, swap, mount, merge, finish-merge]
    insert:
      - after: start
        steps:
          - { wait: 7m, do: { type: setStoreProperties, node: NODE1, server: EVS1, storageGroup: First Storage Group, store: Mailbox Store (EVS1), canBeOverwritten: true } }
          - { wait: 3m, do: { type: restoreStore, node: NODE1, server: EVS1, storageGroup: First Storage Group, store: Mailbox Store (EVS1), folder: S:\Restore, lastRestoreSet: true, mountAfterRestore: true } }
          - { untilObjective: dial-tone, do: { type: setStoreProperties, node: NODE1, server: EVS1, storageGroup: First Storage Group, store: Mailbox Store (EVS1), canBeOverwritten: false } }
      - after: restore
        steps: [{ untilObjective: restore, do: { type: dismountStore, node: NODE1, server: EVS1, storageGroup: Recovery Storage Group, store: Mailbox Store (EVS1) } }]
    expect: { outcome: won, medal: bronze }

  # Repairs the database although a good backup exists, which takes all day and discards mail (D-77).
  - id: repairs-database
    tempting: true
    leaveOut: [dial-tone, restore, dismount, allow, swap, mount, merge, finish-merge, clean-up, backup]
    insert:
      - after: start
        steps:
          - { wait: 7m, do: { type: runDatabaseTool, node: NODE1, server: EVS1, storageGroup: First Storage Group, store: Mailbox Store (EVS1), tool: repair } }
          - { patience: 16h, do: { type: mountStore, node: NODE1, server: EVS1, storageGroup: First Storage Group, store: Mailbox Store (EVS1) } }
    expect: { outcome: lost, unmet: [restore, mail, clean-up, backup] }

  # Merges 60 GB of old mail into the dial-tone database instead of swapping (D-62).
  - id: merges-old-mail
    tempting: true
    leaveOut: [dismount, allow, swap, mount, merge]
    insert:
      - after: restore
        steps: [{ untilObjective: restore, do: { type: recoverMailboxData, node: NODE1, server: EVS1, store: Mailbox Store (EVS1) } }]
    expect: { outcome: won, medal: bronze }

  # Discards the dial-tone database, and with it the mail that arrived during the restore.
  - id: skips-merge
    tempting: true
    leaveOut: [merge, finish-merge]
    expect: { outcome: lost, unmet: [mail, clean-up, backup] }

  # Swaps the files first, and then needs ten minutes to find out why the store does not mount.
  - id: forgets-overwrite
    leaveOut: [allow]
    insert:
      - after: swap
        steps:
          - { wait: 10m, do: { type: setStoreProperties, node: NODE1, server: EVS1, storageGroup: First Storage Group, store: Mailbox Store (EVS1), canBeOverwritten: true } }
          - { wait: 1m, do: { type: setStoreProperties, node: NODE1, server: EVS1, storageGroup: Recovery Storage Group, store: Mailbox Store (EVS1), canBeOverwritten: true } }
    expect: { outcome: won, medal: silver }

  # Starts the restore an hour late, which leaves the mailboxes empty for longer.
  - id: delays-restore
    insert:
      - after: dial-tone
        steps: [{ wait: 1h, do: { type: setStoreProperties, node: NODE1, server: EVS1, storageGroup: First Storage Group, store: Mailbox Store (EVS1), canBeOverwritten: true } }]
    expect: { outcome: won, medal: silver }
