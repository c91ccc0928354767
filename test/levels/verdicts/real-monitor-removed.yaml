# 12-room-for-everyone, seed 11: The MTA monitor is also removed from EVS1, where the MTA runs.
steps:
  - {
      do:
        {
          type: createStorageGroup,
          node: NODE2,
          server: EVS2,
          storageGroup: Second Storage Group,
          logPath: "U:\\Exchsrvr\\Second Storage Group",
          systemPath: "U:\\Exchsrvr\\Second Storage Group",
        },
    }
  - {
      do:
        {
          type: createMailboxStore,
          node: NODE2,
          server: EVS2,
          storageGroup: Second Storage Group,
          store: Sales,
          database: "T:\\Exchsrvr\\Second Storage Group\\Sales.edb",
        },
    }
  - { do: { type: mountStore, node: NODE2, server: EVS2, storageGroup: Second Storage Group, store: Sales } }
  - {
      do:
        {
          type: moveMailboxes,
          node: NODE2,
          server: EVS1,
          storageGroup: First Storage Group,
          store: Mailbox Store (EVS1),
          toServer: EVS2,
          toStorageGroup: Second Storage Group,
          toStore: Sales,
          mailboxes: 120,
          skipCorrupt: 5,
        },
    }
  - { do: { type: setMonitoring, node: NODE2, server: EVS2, watchMta: false } }
  - { do: { type: setMonitoring, node: NODE1, server: EVS1, watchMta: false } }
