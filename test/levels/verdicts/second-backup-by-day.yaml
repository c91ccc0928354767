# 42-set-up-backups, seed 1: A second full backup is scheduled during office hours.
steps:
  - name: backup
    wait: 3m
    do:
      type: backUpStores
      node: NODE1
      server: EVS1
      backupType: normal
  - name: schedule
    wait: 3m
    do:
      type: scheduleBackup
      node: NODE1
      server: EVS1
      name: Nightly
      backupType: normal
      time: "22:00"
      followsServer: true
  - do:
      type: scheduleBackup
      name: Extra
      backupType: normal
      time: "10:00"
      followsServer: true
      node: NODE1
      server: EVS1
  - name: recovery-group
    untilObjective: backup
    do:
      type: createRecoveryStorageGroup
      node: NODE1
      server: EVS1
      logPath: S:\Exchsrvr\Recovery Storage Group
      systemPath: S:\Exchsrvr\Recovery Storage Group
  - name: recovery-group
    wait: 1m
    do:
      type: addToRecovery
      node: NODE1
      server: EVS1
      storageGroup: First Storage Group
      store: Mailbox Store (EVS1)
  - name: test
    wait: 3m
    do:
      type: restoreStore
      node: NODE1
      server: EVS1
      storageGroup: First Storage Group
      store: Mailbox Store (EVS1)
      folder: S:\Temp
      lastRestoreSet: true
      mountAfterRestore: true
  - name: clean-up
    untilObjective: test-restore
    do:
      type: dismountStore
      node: NODE1
      server: EVS1
      storageGroup: Recovery Storage Group
      store: Mailbox Store (EVS1)
  - name: clean-up
    do:
      type: deleteStore
      node: NODE1
      server: EVS1
      storageGroup: Recovery Storage Group
      store: Mailbox Store (EVS1)
  - name: clean-up
    do:
      type: deleteStorageGroup
      node: NODE1
      server: EVS1
      storageGroup: Recovery Storage Group
  - name: overwrite
    untilFault: damage
    wait: 6m
    do:
      type: setStoreProperties
      node: NODE1
      server: EVS1
      storageGroup: First Storage Group
      store: Mailbox Store (EVS1)
      canBeOverwritten: true
  - name: restore
    wait: 4m
    do:
      type: restoreStore
      node: NODE1
      server: EVS1
      storageGroup: First Storage Group
      store: Mailbox Store (EVS1)
      folder: S:\Temp
      lastRestoreSet: true
      mountAfterRestore: true
