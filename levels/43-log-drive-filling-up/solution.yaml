# Allow ten minutes for each diagnosis. Fix the cause, and then let a normal backup truncate the logs (D-68).
steps:
  # An online backup needs mounted stores, so a full drive must be relieved first (D-67).
  - for: drive-full
    name: archive
    wait: 12m
    do:
      type: moveLogFiles
      node: NODE1
      server: EVS1
      storageGroup: First Storage Group
      logs: committed
      destination: \\DC1\Archive
  - for: drive-full
    name: mount
    wait: 2m
    do: { type: mountStore, node: NODE1, server: EVS1, storageGroup: First Storage Group, store: Mailbox Store (EVS1) }
  - for: drive-full
    name: mount
    wait: 20s
    do: { type: mountStore, node: NODE1, server: EVS1, storageGroup: First Storage Group, store: Management }
  - for: drive-full
    name: mount
    wait: 20s
    do: { type: mountStore, node: NODE1, server: EVS1, storageGroup: First Storage Group, store: Public Folder Store (EVS1) }
  - for: drive-full
    name: cause
    wait: 5m
    do: { type: callTechnician, fault: tapeDrive, target: { kind: evs, evs: EVS1 } }
  - for: drive-full
    name: backup
    wait: 32m
    do: { type: backUpStores, node: NODE1, server: EVS1, backupType: normal }

  - for: tape-drive
    name: cause
    wait: 10m
    do: { type: callTechnician, fault: tapeDrive, target: { kind: evs, evs: EVS1 } }
  - for: tape-drive
    name: backup
    wait: 32m
    do: { type: backUpStores, node: NODE1, server: EVS1, backupType: normal }

  - for: store-dismounted
    name: cause
    wait: 10m
    do: { type: mountStore, node: NODE1, server: EVS1, storageGroup: First Storage Group, store: Public Folder Store (EVS1) }
  - for: store-dismounted
    name: backup
    wait: 2m
    do: { type: backUpStores, node: NODE1, server: EVS1, backupType: normal }

  - for: store-omitted
    name: cause
    wait: 10m
    do: { type: scheduleBackup, node: NODE1, server: EVS1, name: Nightly, backupType: normal, time: "22:00", followsServer: true }
  - for: store-omitted
    name: backup
    wait: 2m
    do: { type: backUpStores, node: NODE1, server: EVS1, backupType: normal }

  - for: copy-backups
    name: cause
    wait: 10m
    do: { type: scheduleBackup, node: NODE1, server: EVS1, name: Nightly, backupType: normal, time: "22:00", followsServer: true }
  - for: copy-backups
    name: backup
    wait: 2m
    do: { type: backUpStores, node: NODE1, server: EVS1, backupType: normal }

  - for: mail-loop
    name: backup
    wait: 10m
    do: { type: backUpStores, node: NODE1, server: EVS1, backupType: normal }

  - for: recovery-group
    do: { type: deleteStorageGroup, node: NODE1, server: EVS1, storageGroup: Recovery Storage Group }
  - { for: heartbeat-cable, do: { type: connectCable, cableKind: crossover, from: NODE1/nic2, to: NODE2/nic2 } }
  - { for: node1-path, do: { type: connectCable, cableKind: fc, from: NODE1/hba2, to: ARRAY1/b0 } }
  - { for: array-feed, do: { type: connectCable, cableKind: power, from: ARRAY1/psu2, to: UPS-A/out5 } }

  - name: overwrite
    untilFault: failure
    wait: 6m
    do:
      type: setStoreProperties
      node: NODE1
      server: EVS1
      storageGroup: First Storage Group
      store: Management
      canBeOverwritten: true
  - name: restore
    wait: 4m
    do:
      type: restoreStore
      node: NODE1
      server: EVS1
      storageGroup: First Storage Group
      store: Management
      folder: S:\Temp
      lastRestoreSet: true
      mountAfterRestore: true
