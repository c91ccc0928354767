# 44-dial-tone-recovery, seed 1: The damaged database is moved aside and deleted before any restore has worked.
steps:
  - name: dial-tone
    wait: 7m
    do:
      type: moveDataFile
      node: NODE1
      server: EVS1
      path: S:\Exchsrvr\MDBDATA\priv1.edb
      destination: S:\Damaged\priv1.edb
  - do:
      type: deleteDataFile
      path: S:\Damaged\priv1.edb
      node: NODE1
      server: EVS1
  - name: dial-tone
    wait: 2m
    do:
      type: mountStore
      node: NODE1
      server: EVS1
      storageGroup: First Storage Group
      store: Mailbox Store (EVS1)
  - name: restore
    wait: 3m
    do:
      type: createRecoveryStorageGroup
      node: NODE1
      server: EVS1
      logPath: S:\RSG
      systemPath: S:\RSG
  - name: restore
    wait: 1m
    do:
      type: addToRecovery
      node: NODE1
      server: EVS1
      storageGroup: First Storage Group
      store: Mailbox Store (EVS1)
  - name: restore
    wait: 4m
    do:
      type: restoreStore
      node: NODE1
      server: EVS1
      storageGroup: First Storage Group
      store: Mailbox Store (EVS1)
      folder: S:\Restore
      lastRestoreSet: true
      mountAfterRestore: true
  - name: dismount
    untilObjective: restore
    do:
      type: dismountStore
      node: NODE1
      server: EVS1
      storageGroup: Recovery Storage Group
      store: Mailbox Store (EVS1)
  - name: allow
    wait: 1m
    do:
      type: setStoreProperties
      node: NODE1
      server: EVS1
      storageGroup: Recovery Storage Group
      store: Mailbox Store (EVS1)
      canBeOverwritten: true
  - name: allow
    wait: 1m
    do:
      type: setStoreProperties
      node: NODE1
      server: EVS1
      storageGroup: First Storage Group
      store: Mailbox Store (EVS1)
      canBeOverwritten: true
  - name: dismount
    wait: 4m
    do:
      type: dismountStore
      node: NODE1
      server: EVS1
      storageGroup: First Storage Group
      store: Mailbox Store (EVS1)
  - name: swap
    wait: 2m
    do:
      type: moveDataFile
      node: NODE1
      server: EVS1
      path: S:\Exchsrvr\MDBDATA\priv1.edb
      destination: S:\Swap\priv1.edb
  - name: swap
    wait: 90s
    do:
      type: moveDataFile
      node: NODE1
      server: EVS1
      path: S:\RSG\priv1.edb
      destination: S:\Exchsrvr\MDBDATA\priv1.edb
  - name: swap
    wait: 90s
    do:
      type: moveDataFile
      node: NODE1
      server: EVS1
      path: S:\Swap\priv1.edb
      destination: S:\RSG\priv1.edb
  - name: mount
    wait: 1m
    do:
      type: mountStore
      node: NODE1
      server: EVS1
      storageGroup: First Storage Group
      store: Mailbox Store (EVS1)
  - name: merge
    wait: 1m
    do:
      type: mountStore
      node: NODE1
      server: EVS1
      storageGroup: Recovery Storage Group
      store: Mailbox Store (EVS1)
  - name: merge
    wait: 2m
    do:
      type: recoverMailboxData
      node: NODE1
      server: EVS1
      store: Mailbox Store (EVS1)
  - name: finish-merge
    untilObjective: mail
    do:
      type: dismountStore
      node: NODE1
      server: EVS1
      storageGroup: Recovery Storage Group
      store: Mailbox Store (EVS1)
  - name: clean-up
    wait: 1m
    do:
      type: deleteStore
      node: NODE1
      server: EVS1
      storageGroup: Recovery Storage Group
      store: Mailbox Store (EVS1)
  - name: clean-up
    wait: 1m
    do:
      type: deleteStorageGroup
      node: NODE1
      server: EVS1
      storageGroup: Recovery Storage Group
  - name: backup
    wait: 2m
    do:
      type: backUpStores
      node: NODE1
      server: EVS1
      backupType: normal
