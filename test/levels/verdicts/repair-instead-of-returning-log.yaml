# 45-corrupt-database, seed 21: E00.log in quarantine: eseutil /p and isinteg instead of returning the log.
steps:
  - {
      wait: 2m,
      do:
        {
          type: runDatabaseTool,
          node: NODE1,
          server: EVS1,
          storageGroup: "First Storage Group",
          store: "Mailbox Store (EVS1)",
          tool: repair,
        },
    }
  - {
      wait: 1m,
      patience: 5h,
      do:
        {
          type: runDatabaseTool,
          node: NODE1,
          server: EVS1,
          storageGroup: "First Storage Group",
          store: "Public Folder Store (EVS1)",
          tool: repair,
        },
    }
  - {
      wait: 150m,
      patience: 3h,
      do:
        {
          type: moveLogFiles,
          node: NODE1,
          server: EVS1,
          storageGroup: "First Storage Group",
          logs: all,
          destination: "\\\\DC1\\Archive",
        },
    }
  - {
      wait: 1m,
      patience: 1h,
      do:
        {
          type: runDatabaseTool,
          node: NODE1,
          server: EVS1,
          storageGroup: "First Storage Group",
          store: "Mailbox Store (EVS1)",
          tool: fixTables,
        },
    }
  - {
      wait: 1m,
      patience: 1h,
      do:
        {
          type: runDatabaseTool,
          node: NODE1,
          server: EVS1,
          storageGroup: "First Storage Group",
          store: "Public Folder Store (EVS1)",
          tool: fixTables,
        },
    }
  - {
      wait: 1m,
      patience: 4h,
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
      wait: 1m,
      patience: 1h,
      do:
        {
          type: mountStore,
          node: NODE1,
          server: EVS1,
          storageGroup: "First Storage Group",
          store: "Public Folder Store (EVS1)",
        },
    }
  - { do: { type: connectCable, cableKind: fc, to: ARRAY1/b0, from: NODE1/hba2 } }
  - { wait: 2m, do: { type: backUpStores, node: NODE1, server: EVS1, backupType: normal } }
