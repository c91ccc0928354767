# 43-log-drive-filling-up, seed 8124: A failed tape drive is reported as a hardware failure.
steps:
  - {
      name: cause,
      wait: 10m,
      do: { type: callTechnician, fault: tapeDrive, target: { kind: evs, evs: EVS1 } },
    }
  - { name: backup, wait: 32m, do: { type: backUpStores, node: NODE1, server: EVS1, backupType: normal } }
  - { do: { type: deleteStorageGroup, node: NODE1, server: EVS1, storageGroup: Recovery Storage Group } }
  - {
      name: overwrite,
      untilFault: failure,
      wait: 6m,
      do:
        {
          type: setStoreProperties,
          node: NODE1,
          server: EVS1,
          storageGroup: First Storage Group,
          store: Management,
          canBeOverwritten: true,
        },
    }
  - {
      name: restore,
      wait: 4m,
      do:
        {
          type: restoreStore,
          node: NODE1,
          server: EVS1,
          storageGroup: First Storage Group,
          store: Management,
          folder: "S:\\Temp",
          lastRestoreSet: true,
          mountAfterRestore: true,
        },
    }
  - { untilObjective: survive, do: { type: closeIncident, component: EVS1, cause: hardwareFailure } }
