# 43-log-drive-filling-up, seed 21: Log drive full: logs of the storage group relocated to database drive S (one disk for both) and left there.
steps:
  - {
      wait: 8m,
      do:
        {
          type: setStorageGroupPaths,
          node: NODE1,
          server: EVS1,
          storageGroup: "First Storage Group",
          logPath: "S:\\Exchsrvr\\Logs",
          systemPath: "S:\\Exchsrvr\\Logs",
        },
    }
  - {
      wait: 1m,
      patience: 30m,
      do:
        {
          type: mountStore,
          node: NODE1,
          server: EVS1,
          storageGroup: "First Storage Group",
          store: "Mailbox Store (EVS1)",
        },
    }
  - {
      wait: 20s,
      do:
        {
          type: mountStore,
          node: NODE1,
          server: EVS1,
          storageGroup: "First Storage Group",
          store: Management,
        },
    }
  - {
      wait: 20s,
      do:
        {
          type: mountStore,
          node: NODE1,
          server: EVS1,
          storageGroup: "First Storage Group",
          store: "Public Folder Store (EVS1)",
        },
    }
  - { wait: 2m, do: { type: callTechnician, fault: tapeDrive, target: { kind: evs, evs: EVS1 } } }
  - { wait: 32m, do: { type: backUpStores, node: NODE1, server: EVS1, backupType: normal } }
  - { do: { type: connectCable, cableKind: fc, to: ARRAY1/b0, from: NODE1/hba2 } }
  - {
      untilFault: failure,
      wait: 6m,
      do:
        {
          type: setStoreProperties,
          node: NODE1,
          server: EVS1,
          storageGroup: "First Storage Group",
          store: Management,
          canBeOverwritten: true,
        },
    }
  - {
      wait: 4m,
      do:
        {
          type: restoreStore,
          node: NODE1,
          server: EVS1,
          storageGroup: "First Storage Group",
          store: Management,
          folder: "S:\\Temp",
          lastRestoreSet: true,
          mountAfterRestore: true,
        },
    }
