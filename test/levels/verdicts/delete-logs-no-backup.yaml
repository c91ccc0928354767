# 31-half-the-house, seed 101: 18,364 committed logs are deleted and no backup follows.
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
      patience: 10m,
      do: { type: setResourceProperties, resource: EVS1 Network Name, possibleOwners: [NODE1, NODE2] },
    }
