# The waits allow time to read the event logs and to work in the consoles.
steps:
  # Restore the store while the Information Store stays online (D-35, D-36). The logs roll it forward (D-40).
  - for: damaged
    name: overwrite
    wait: 7m
    do: { type: setStoreProperties, node: NODE1, server: EVS1, storageGroup: First Storage Group, store: Mailbox Store (EVS1), canBeOverwritten: true }
  - for: damaged
    name: restore
    wait: 3m
    do: { type: restoreStore, node: NODE1, server: EVS1, storageGroup: First Storage Group, store: Mailbox Store (EVS1), folder: S:\Restore, lastRestoreSet: true, mountAfterRestore: true }

  # Delete the recovery storage group first, or it receives the restore (D-54).
  - { for: recovery-group, name: clean-up, wait: 7m, do: { type: deleteStore, node: NODE1, server: EVS1, storageGroup: Recovery Storage Group, store: Mailbox Store (EVS1) } }
  - { for: recovery-group, name: clean-up, wait: 1m, do: { type: deleteStorageGroup, node: NODE1, server: EVS1, storageGroup: Recovery Storage Group } }
  - for: recovery-group
    name: overwrite
    wait: 1m
    do: { type: setStoreProperties, node: NODE1, server: EVS1, storageGroup: First Storage Group, store: Mailbox Store (EVS1), canBeOverwritten: true }
  - for: recovery-group
    name: restore
    wait: 3m
    do: { type: restoreStore, node: NODE1, server: EVS1, storageGroup: First Storage Group, store: Mailbox Store (EVS1), folder: S:\Restore, lastRestoreSet: true, mountAfterRestore: true }

  # Move E00.log back. Mounting the stores then runs soft recovery (K-7, D-75).
  - for: quarantine
    name: return-log
    wait: 9m
    do:
      type: moveLogFiles
      node: NODE1
      server: EVS1
      storageGroup: First Storage Group
      folder: C:\Quarantine
      logs: all
      destination: L:\Exchsrvr\mdbdata
  - { for: quarantine, name: mount, wait: 2m, do: { type: mountStore, node: NODE1, server: EVS1, storageGroup: First Storage Group, store: Mailbox Store (EVS1) } }
  - for: quarantine
    name: mount-public
    wait: 30s
    do: { type: mountStore, node: NODE1, server: EVS1, storageGroup: First Storage Group, store: Public Folder Store (EVS1) }

  # Move the mailboxes to a new store, which affects only one user at a time (D-95).
  - for: bad-page
    name: move
    wait: 8m
    do:
      type: createMailboxStore
      node: NODE1
      server: EVS1
      storageGroup: First Storage Group
      store: Sales
      database: S:\Exchsrvr\MDBDATA\sales.edb
  - { for: bad-page, name: move, wait: 30s, do: { type: mountStore, node: NODE1, server: EVS1, storageGroup: First Storage Group, store: Sales } }
  - for: bad-page
    name: move
    wait: 2m
    do:
      type: moveMailboxes
      node: NODE1
      server: EVS1
      storageGroup: First Storage Group
      store: Mailbox Store (EVS1)
      toServer: EVS1
      toStorageGroup: First Storage Group
      toStore: Sales
      skipCorrupt: 10
  - { for: bad-page, name: move, wait: 90m, do: { type: dismountStore, node: NODE1, server: EVS1, storageGroup: First Storage Group, store: Mailbox Store (EVS1) } }
  - { for: bad-page, name: move, wait: 30s, do: { type: deleteStore, node: NODE1, server: EVS1, storageGroup: First Storage Group, store: Mailbox Store (EVS1) } }

  # The database is intact and needs only free space (D-70).
  - for: drive-full
    name: free-space
    wait: 9m
    do: { type: moveDataFile, node: NODE1, server: EVS1, path: S:\Exchsrvr\MDBDATA\Backup.bkf, destination: \\DC1\Archive\Backup.bkf }
  - { for: drive-full, name: mount, wait: 2m, do: { type: mountStore, node: NODE1, server: EVS1, storageGroup: First Storage Group, store: Mailbox Store (EVS1) } }

  - { for: node1-path, do: { type: connectCable, cableKind: fc, from: NODE1/hba2, to: ARRAY1/b0 } }
  - { for: node2-path, do: { type: connectCable, cableKind: fc, from: NODE2/hba1, to: ARRAY1/a1 } }
  - { for: array-feed, do: { type: connectCable, cableKind: power, from: ARRAY1/psu2, to: UPS-A/out5 } }
  - { for: log-disk-owners, do: { type: setResourceProperties, resource: "Disk L:", possibleOwners: [NODE1, NODE2] } }

  - { name: backup, wait: 2m, untilObjective: mail, do: { type: backUpStores, node: NODE1, server: EVS1, backupType: normal } }
