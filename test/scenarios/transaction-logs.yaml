# Log growth, circular logging, full drives and missing logs.
certification: [70-284.storage]
cases:
  - id: D-6-500-users-write-about-1-gb-of-logs-a-day
    cites: [D-6, D-2]
    given: &logDrive { nodes: [A, B], evs: [{ name: EVS1, owner: A, logDrive: 10GB }] }
    steps:
      - expect: { volume: { resource: Logs (EVS1) }, free: { atLeast: 9.95GB, atMost: 10.05GB } }
      - expect: { volume: { resource: Disk (EVS1) }, free: { atLeast: 49.9GB, atMost: 50.1GB } }
      - clock: "11:00"
      - expect: { volume: { resource: Logs (EVS1) }, free: { atLeast: 9.7GB, atMost: 9.8GB } }
      - clock: "09:00"
      - expect: { volume: { resource: Logs (EVS1) }, free: { atLeast: 8.8GB, atMost: 9.1GB } }
      - expect: { volume: { resource: Disk (EVS1) }, free: { atLeast: 49GB } }

  - id: D-6-logs-share-the-database-disk-by-default
    cites: [D-6]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A, free: 50GB }] }
    steps:
      - expect: { volume: { resource: Disk (EVS1) }, free: { atLeast: 49.9GB, atMost: 50.1GB } }
      - wait: 2d
      - expect: { volume: { resource: Disk (EVS1) }, free: { atLeast: 47.5GB, atMost: 48.2GB } }

  - id: D-6-moving-mailboxes-fills-the-target-log-drive
    cites: [D-6, D-66]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A, storeSize: 4GB }, { name: EVS2, owner: B, users: 10, logDrive: 2GB }]
    steps:
      - systemManager: { do: moveMailboxes, server: EVS1, toServer: EVS2, mailboxes: 500 }
      - within: { time: 12h, expect: { store: { evs: EVS2 }, mounted: false } }
      - expect: { store: { evs: EVS1 }, mounted: true }

  - id: D-5-circular-logging-keeps-the-log-drive-from-filling
    cites: [D-5, D-7]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A, logDrive: 1GB, circularLogging: true }] }
    steps:
      - fault: { kind: mailLoop, evs: EVS1, writes: 5GB }
      - always: { for: 3d, expect: { store: { evs: EVS1 }, mounted: true } }
      - expect: { volume: { resource: Logs (EVS1) }, free: { atLeast: 900MB } }

  - id: D-5-circular-logging-can-be-enabled-and-disabled
    cites: [D-5]
    given: *logDrive
    steps:
      - wait: 2d
      - systemManager: { do: setStorageGroupProperties, server: EVS1, circularLogging: true }
      - systemManager: { do: setStorageGroupProperties, server: EVS1, circularLogging: true }
      - &moveToB { move: { group: EVS1, to: B } }
      - wait: 1h
      - expect: { volume: { resource: Logs (EVS1) }, free: { atLeast: 9.8GB } }
      - refused: { step: { backUp: { evs: EVS1, kind: incremental } } }
      - systemManager: { do: setStorageGroupProperties, server: EVS1, circularLogging: false }
      - move: { group: EVS1, to: A }
      - wait: 1d
      - expect: { volume: { resource: Logs (EVS1) }, free: { atMost: 9.2GB } }

  - id: D-7-a-mail-loop-writes-its-logs-within-an-hour
    cites: [D-7]
    given: *logDrive
    steps:
      - fault: { kind: mailLoop, evs: EVS1, writes: 5GB }
      - wait: 30m
      - expect: { volume: { resource: Logs (EVS1) }, free: { atLeast: 7GB, atMost: 8GB } }
      - wait: 2h
      - expect: { volume: { resource: Logs (EVS1) }, free: { atLeast: 4.5GB, atMost: 5GB } }
      - expect: { lostUserMinutes: { evs: EVS1 }, is: 0 }

  - id: D-66-a-full-log-drive-dismounts-only-the-stores-that-use-it
    cites: [D-66, D-3, D-1, D-29, H-16]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A }, { name: EVS2, owner: B, storageGroups: 2, logDrive: 2GB }]
    steps:
      - fault: { kind: mailLoop, evs: EVS2, writes: 5GB }
      - within: { time: 1h, expect: { event: 2013, source: Srv, log: System, on: B } }
      - expect: { store: { evs: EVS2 }, mounted: true }
      - within: { time: 1h, expect: { usersWithMail: { evs: EVS2 }, atMost: 0 } }
      - expect: { event: 428, source: ESE, on: B }
      - expect: { event: 2013, on: A, count: 0 }
      - expect: { store: { evs: EVS2, storageGroup: Second Storage Group }, mounted: false, shutdown: clean }
      - expect: { complaint: noMailbox, about: EVS2, is: false }
      - always: { for: 15m, expect: { group: EVS2, state: Online, owner: B } }
      - expect: { complaint: noMailbox, about: EVS2 }
      - expect: { complaint: noMailbox, about: EVS1, is: false }
      - refused: { step: { systemManager: { do: mountStore, server: EVS2 } } }
      - files: { evs: EVS2, do: move, which: committedLogs }
      - wait: 1h
      - systemManager: { do: mountStore, server: EVS2 }
      - systemManager: { do: mountStore, server: EVS2, storageGroup: Second Storage Group }
      - within: { time: 5m, expect: { usersWithMail: { evs: EVS2 }, atLeast: 100 } }
      - expect: { complaint: noMailbox, about: EVS2, is: false }

  - id: D-68-a-full-backup-prevents-the-outage
    cites: [D-68, H-16]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A, logDrive: 3GB }] }
    steps:
      - within: { time: 4d, expect: { event: 2013, on: A } }
      - backUp: { evs: EVS1 }
      - wait: 1h
      - expect: { volume: { resource: Logs (EVS1) }, free: { atLeast: 2.7GB } }
      - expect: { lostUserMinutes: { evs: EVS1 }, is: 0 }

  - id: D-66-healing-a-full-log-drive-mounts-the-stores
    cites: [D-66]
    given: *logDrive
    steps:
      - fault: { kind: logDriveFull, evs: EVS1, in: 5m }
      - always: { for: 4m, expect: { store: { evs: EVS1 }, mounted: true } }
      - wait: 2m
      - expect: { volume: { resource: Logs (EVS1) }, free: { atMost: 20MB } }
      - expect: { store: { evs: EVS1, store: Public Folder Store (EVS1) }, mounted: false }
      - heal: { kind: logDriveFull, evs: EVS1 }
      - within: { time: 5m, expect: { store: { evs: EVS1 }, mounted: true, mail: all } }
      - always: { for: 4h, expect: { store: { evs: EVS1 }, mounted: true } }

  - id: D-67-committed-logs-can-be-moved-while-the-stores-are-mounted
    cites: [D-67, D-4]
    given: *logDrive
    steps:
      - files: { evs: EVS1, do: move, which: committedLogs }
      - wait: 1d
      - refused: { step: { files: { evs: EVS1, do: move, which: database } } }
      - files: { evs: EVS1, do: move, which: committedLogs }
      - expect: { volume: { resource: Logs (EVS1) }, free: { atLeast: 9.9GB } }
      - fault: { kind: power, node: A }
      - wait: 10m
      - expect: { store: { evs: EVS1 }, mounted: true, mail: all }

  - id: D-75-a-failover-replays-only-the-logs-after-the-checkpoint
    cites: [D-75, D-4]
    given: *logDrive
    steps:
      - wait: 3d
      - fault: { kind: power, node: A }
      - wait: 5s
      - expect: { store: { evs: EVS1 }, mounted: false, shutdown: dirty }
      - within: { time: 4m, expect: { store: { evs: EVS1 }, mounted: true, mail: all } }
      - expect: { event: 300, source: ESE, on: B }
      - expect: { event: 301, source: ESE, on: B }
      - expect: { event: 302, source: ESE, on: B }

  - id: D-69-clean-stores-mount-without-logs
    cites: [D-69, D-74, D-29]
    given: *logDrive
    steps:
      - systemManager: { do: dismountStore, server: EVS1 }
      - systemManager: { do: dismountStore, server: EVS1, store: Public Folder Store (EVS1) }
      - wait: 1m
      - expect: { event: 9539, source: MSExchangeIS }
      - expect: { store: { evs: EVS1 }, shutdown: clean }
      - files: { evs: EVS1, do: delete, which: allLogs }
      - &mount { systemManager: { do: mountStore, server: EVS1 } }
      - &mounted { within: { time: 5m, expect: { store: { evs: EVS1 }, mounted: true, mail: all } } }
      - expect: { event: 9523, source: MSExchangeIS }

  - id: D-69-logs-can-be-deleted-while-the-information-store-is-offline
    cites: [D-69, D-115]
    given: *logDrive
    steps:
      - offline: { resource: IS (EVS1) }
      - wait: 5m
      - expect: { store: { evs: EVS1 }, mounted: false, shutdown: clean }
      - files: { evs: EVS1, do: delete, which: allLogs }
      - online: { group: EVS1 }
      - *mounted

  - id: D-69-a-dirty-store-needs-its-logs
    cites: [D-69, K-7]
    given: *logDrive
    steps:
      - fault: { kind: logMissing, evs: EVS1 }
      - wait: 1m
      - files: { evs: EVS1, do: delete, which: allLogs }
      - heal: { kind: logMissing, evs: EVS1 }
      - refused: { step: *mount }
      - *moveToB
      - wait: 10m
      - expect: { store: { evs: EVS1 }, mounted: false, shutdown: dirty }

  - id: D-69-deleting-the-logs-of-a-mounted-store-prevents-crash-recovery
    cites: [D-69, D-42, F2-5]
    given: *logDrive
    steps:
      - wait: 1h
      - files: { evs: EVS1, do: delete, which: allLogs }
      - fault: { kind: power, node: A }
      - wait: 10m
      - expect: { group: EVS1, state: Online, owner: B }
      - expect: { store: { evs: EVS1 }, mounted: false, shutdown: dirty }
      - expect: { event: 9518, on: B }
      - expect: { event: 454, on: B }

  - id: K-7-a-quarantined-log-affects-one-storage-group
    cites: [K-7, D-2, D-1]
    given: &twoGroups { nodes: [A, B], evs: [{ name: EVS1, owner: A, storageGroups: 2 }] }
    steps:
      - fault: { kind: logMissing, evs: EVS1, storageGroup: Second Storage Group }
      - wait: 5m
      - expect: { event: 455, source: ESE }
      - expect: { event: 9518, source: MSExchangeIS }
      - expect: { usersWithMail: { evs: EVS1, storageGroup: First Storage Group }, atLeast: 100 }
      - expect: { usersWithMail: { evs: EVS1, storageGroup: Second Storage Group }, atMost: 0 }
      - fault: { kind: power, node: A }
      - wait: 10m
      - expect: { store: { evs: EVS1, storageGroup: Second Storage Group }, mounted: false, shutdown: dirty }
      - heal: { kind: logMissing, evs: EVS1, storageGroup: Second Storage Group }
      - systemManager: { do: mountStore, server: EVS1, storageGroup: Second Storage Group }
      - within: { time: 5m, expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } }

  - id: D-70-a-full-database-drive-dismounts-one-store
    cites: [D-70]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A, storageGroups: 2, logDrive: 10GB }] }
    steps:
      - fault: { kind: dataDriveFull, evs: EVS1 }
      - wait: 1h
      - expect: { store: { evs: EVS1 }, mounted: false }
      - expect: { store: { evs: EVS1, store: Public Folder Store (EVS1) }, mounted: true }
      - expect: { usersWithMail: { evs: EVS1 }, atLeast: 50, atMost: 50 }
      - expect: { volume: { resource: Disk (EVS1) }, free: { atMost: 500MB } }
      - refused: { step: *mount }
      - heal: { kind: dataDriveFull, evs: EVS1 }
      - *mount
      - *mounted

  - id: D-70-other-stores-stay-mounted-when-logs-share-the-drive
    cites: [D-70]
    given: *twoGroups
    steps:
      - fault: { kind: dataDriveFull, evs: EVS1, storageGroup: Second Storage Group }
      - wait: 1m
      - always: { for: 1h, expect: { usersWithMail: { evs: EVS1 }, atLeast: 50, atMost: 50 } }
      - expect: { store: { evs: EVS1 }, mounted: true }

  - id: D-114-a-dismounted-store-does-not-affect-the-cluster
    cites: [D-114]
    given: *twoGroups
    steps:
      - systemManager: { do: dismountStore, server: EVS1, on: B }
      - always: { for: 30m, expect: { resource: IS (EVS1), state: Online, owner: A } }
      - expect: { usersWithMail: { evs: EVS1 }, atLeast: 50, atMost: 50 }

  - id: D-118-a-new-log-disk-must-be-a-system-attendant-dependency
    cites: [D-118, D-108]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A, storeSize: 20GB }] }
    steps:
      - create: { group: EVS1, resource: { name: New Disk, type: Physical Disk } }
      - online: { resource: New Disk }
      - wait: 1m
      - refused:
          step: &movePath { systemManager: { do: setStorePath, server: EVS1, database: 'F:\Data\priv1.edb' } }
      - offline: { resource: SA (EVS1) }
      - wait: 3m
      - addDependency: { from: SA (EVS1), on: New Disk }
      - online: { group: EVS1 }
      - wait: 5m
      - *movePath
      - wait: 1s
      - always: { for: 18m, expect: { store: { evs: EVS1 }, mounted: false } }
      - *mounted

  - id: D-99-online-maintenance-runs-at-night-without-downtime
    cites: [D-99, D-71, D-100]
    given: *logDrive
    steps:
      - clock: "23:59"
      - expect: { event: 700, count: 0 }
      - clock: "06:00"
      - expect: { event: 700, source: ESE }
      - expect: { event: 701, source: ESE }
      - expect: { event: 1221 }
      - expect: { volume: { resource: Disk (EVS1) }, free: { atMost: 50.1GB } }
      - expect: { lostUserMinutes: { evs: EVS1 }, is: 0 }

  - id: D-101-a-failover-during-maintenance-loses-nothing
    cites: [D-101]
    given: *logDrive
    steps:
      - clock: "02:00"
      - fault: { kind: power, node: A }
      - wait: 10m
      - expect: { store: { evs: EVS1 }, mounted: true, mail: all }
      - within: { time: 28h, expect: { event: 701, on: B } }
