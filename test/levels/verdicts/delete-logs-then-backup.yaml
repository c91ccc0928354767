# 31-half-the-house, seed 101: 18,364 committed logs are deleted and a full backup follows.
steps:
  - {
      wait: 2m,
      do:
        {
          type: deleteLogFiles,
          node: NODE2,
          server: EVS2,
          storageGroup: First Storage Group,
          logs: committed,
        },
    }
  - {
      wait: 10s,
      do:
        {
          type: mountStore,
          node: NODE2,
          server: EVS2,
          storageGroup: First Storage Group,
          store: "Mailbox Store (EVS2)",
        },
    }
  - {
      do:
        {
          type: mountStore,
          node: NODE2,
          server: EVS2,
          storageGroup: First Storage Group,
          store: Public Folder Store (EVS2),
        },
    }
  - { wait: 1m, do: { type: backUpStores, node: NODE2, server: EVS2, backupType: normal } }
  - {
      wait: 45m,
      patience: 10m,
      do: { type: setResourceProperties, resource: EVS1 Network Name, possibleOwners: [NODE1, NODE2] },
    }
