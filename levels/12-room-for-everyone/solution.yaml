# Create a storage group with a dedicated log disk (A-37), move 120 mailboxes, and stop monitoring the MTA on
# EVS2 (E-72).
steps:
  - name: group
    do:
      type: createStorageGroup
      node: NODE2
      server: EVS2
      storageGroup: Second Storage Group
      logPath: U:\Exchsrvr\Second Storage Group
      systemPath: U:\Exchsrvr\Second Storage Group
  - name: store
    do:
      type: createMailboxStore
      node: NODE2
      server: EVS2
      storageGroup: Second Storage Group
      store: Sales
      database: T:\Exchsrvr\Second Storage Group\Sales.edb
  - name: mount
    do: { type: mountStore, node: NODE2, server: EVS2, storageGroup: Second Storage Group, store: Sales }
  - name: move
    do:
      type: moveMailboxes
      node: NODE2
      server: EVS1
      storageGroup: First Storage Group
      store: Mailbox Store (EVS1)
      toServer: EVS2
      toStorageGroup: Second Storage Group
      toStore: Sales
      mailboxes: 120
      skipCorrupt: 5
  - { name: watch, do: { type: setMonitoring, node: NODE2, server: EVS2, watchMta: false } }
