# Online backups: types, log truncation, schedules and damaged pages.
certification: [70-284.storage]
cases:
  - id: D-21-a-normal-backup-saves-every-store-and-truncates-the-logs
    cites: [D-21, D-25, D-26, D-28, D-106, D-20]
    given: &logDrive { nodes: [A, B], evs: [{ name: EVS1, owner: A, logDrive: 10GB }] }
    steps:
      - wait: 2d
      - &backUp { backUp: { evs: EVS1 } }
      - always: { for: 32m, expect: { backup: { evs: EVS1 }, state: Running } }
      - expect: { event: 8000, source: NTBackup, log: Application }
      - expect: { event: 210, source: ESE }
      - &logsKept { expect: { volume: { resource: Logs (EVS1) }, free: { atMost: 8.2GB } } }
      - within: { time: 8m, expect: { backup: { evs: EVS1 }, state: Completed } }
      - expect: { backup: { evs: EVS1 }, holds: [Mailbox Store (EVS1), Public Folder Store (EVS1)] }
      - expect: { event: 8001, source: NTBackup }
      - expect: { event: 8019, source: NTBackup, count: 1 }
      - expect: { event: 213, source: ESE }
      - expect: { event: 224, source: ESE }
      - expect: { event: 225, count: 0 }
      - &logsTruncated { expect: { volume: { resource: Logs (EVS1) }, free: { atLeast: 9.7GB } } }
      - expect: { lostUserMinutes: { evs: EVS1 }, is: 0 }

  - id: D-22-a-copy-backup-keeps-the-logs
    cites: [D-22]
    given: *logDrive
    steps:
      - wait: 2d
      - backUp: { evs: EVS1, kind: copy }
      - wait: 1h
      - &completed { expect: { backup: { evs: EVS1 }, state: Completed, holds: [Mailbox Store (EVS1)] } }
      - *logsKept

  - id: D-23-incremental-backups-truncate-the-logs-and-differential-backups-do-not
    cites: [D-23, D-24]
    given: *logDrive
    steps:
      - *backUp
      - wait: 50h
      - backUp: { evs: EVS1, kind: differential }
      - wait: 10m
      - *completed
      - *logsKept
      - backUp: { evs: EVS1, kind: incremental }
      - wait: 10m
      - expect: { backup: { evs: EVS1, number: 3 }, state: Completed }
      - *logsTruncated

  - id: D-5-circular-logging-allows-only-normal-and-copy-backups
    cites: [D-5, D-21, D-22, D-23, D-24]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A, circularLogging: true }] }
    steps:
      - *backUp
      - wait: 1h
      - *completed
      - refused: { step: { backUp: { evs: EVS1, kind: incremental } } }
      - refused: { step: { backUp: { evs: EVS1, kind: differential } } }
      - backUp: { evs: EVS1, kind: copy }
      - wait: 1h
      - *completed

  - id: D-11-a-nightly-job-follows-the-evs-after-a-node-failure
    cites: [D-11, D-10, A-19]
    given: *logDrive
    steps:
      - backUp: { evs: EVS1, daily: "22:00" }
      - never: { for: 12h, expect: { backup: { evs: EVS1 } } }
      - fault: { kind: power, node: A }
      - wait: 3d
      - expect: { backup: { evs: EVS1, number: 3 }, state: Completed }
      - expect: { volume: { resource: Logs (EVS1) }, free: { atLeast: 8.7GB } }

  - id: D-116-backup-runs-on-any-node
    cites: [D-116, D-10, D-15]
    given: &twoServers
      nodes: [A, B, C]
      evs: [{ name: EVS1, owner: A, storageGroups: 2 }, { name: EVS2, owner: B }]
    steps:
      - backUp: { evs: EVS1, storageGroup: First Storage Group, on: C }
      - refused: { step: { backUp: { evs: EVS1, storageGroup: First Storage Group, on: A } } }
      - refused: { step: { backUp: { evs: EVS1 } } }
      - backUp: { evs: EVS2 }
      - wait: 1h
      - expect: { backup: { evs: EVS1, number: 1 }, state: Completed, without: [Mailbox Store 2 (EVS1)] }
      - expect: { backup: { evs: EVS2, number: 1 }, state: Completed, holds: [Mailbox Store (EVS2)] }

  - id: D-15-different-storage-groups-can-be-backed-up-together
    cites: [D-15]
    given: *twoServers
    steps:
      - backUp: { evs: EVS1, storageGroup: First Storage Group }
      - backUp: { evs: EVS1, storageGroup: Second Storage Group }
      - backUp: { evs: EVS2, on: A }
      - wait: 3h
      - expect: { backup: { evs: EVS1, number: 1 }, state: Completed, holds: [Mailbox Store (EVS1)] }
      - expect: { backup: { evs: EVS1, number: 2 }, state: Completed, holds: [Mailbox Store 2 (EVS1)] }
      - expect: { backup: { evs: EVS2 }, state: Completed }

  - id: D-12-a-dismounted-store-is-skipped
    cites: [D-12, D-18, D-28]
    given: *logDrive
    steps:
      - wait: 2d
      - systemManager: { do: dismountStore, server: EVS1, store: Public Folder Store (EVS1) }
      - *backUp
      - wait: 1h
      - expect:
          backup: { evs: EVS1 }
          state: Errors
          holds: [Mailbox Store (EVS1)]
          without: [Public Folder Store (EVS1)]
      - expect: { event: 225, source: ESE }
      - *logsKept

  - id: D-18-logs-are-truncated-once-every-store-is-backed-up
    cites: [D-18]
    given: *logDrive
    steps:
      - wait: 2d
      - backUp: { evs: EVS1, stores: [Mailbox Store (EVS1)] }
      - wait: 1h
      - *completed
      - *logsKept
      - backUp: { evs: EVS1, stores: [Public Folder Store (EVS1)] }
      - wait: 10m
      - *logsTruncated

  - id: D-18-two-nightly-jobs-can-share-a-storage-group
    cites: [D-18]
    given: *logDrive
    steps:
      - backUp: { evs: EVS1, daily: "22:00", stores: [Mailbox Store (EVS1)] }
      - backUp: { evs: EVS1, daily: "23:00", stores: [Public Folder Store (EVS1)] }
      - wait: 2d
      - clock: "23:30"
      - *logsTruncated

  - id: D-17-a-move-interrupts-the-backup
    cites: [D-17]
    given: *logDrive
    steps:
      - wait: 2d
      - colleague: { in: 10m, step: { move: { group: EVS1, to: B } } }
      - *backUp
      - wait: 1h
      - &failed { expect: { backup: { evs: EVS1 }, state: Errors, without: [Mailbox Store (EVS1)] } }
      - *logsKept
      - *backUp
      - wait: 1h
      - *logsTruncated

  - id: D-17-a-failover-interrupts-a-backup-that-runs-on-another-node
    cites: [D-17]
    given: *logDrive
    steps:
      - wait: 2d
      - fault: { kind: power, node: A, when: { backup: { evs: EVS1 }, state: Running } }
      - backUp: { evs: EVS1, on: B, daily: "22:00" }
      - clock: "23:00"
      - *failed
      - *logsKept
      - clock: "23:00"
      - *completed

  - id: D-15-a-colleague-backup-blocks-a-second-one
    cites: [D-15]
    given: *logDrive
    steps:
      - colleague: { in: 1m, step: { backUp: { evs: EVS1, kind: copy, on: B } } }
      - wait: 5m
      - refused: { step: *backUp }
      - wait: 1h
      - *backUp

  - id: D-16-a-backup-interrupts-online-defragmentation
    cites: [D-16]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A, storeSize: 200GB }] }
    steps:
      - backUp: { evs: EVS1, daily: "00:30" }
      - clock: "08:00"
      - *completed
      - expect: { event: 701, count: 0 }

  - id: D-14-a-damaged-page-fails-the-backup-of-one-store
    cites: [D-14, D-93, D-96]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A, storageGroups: 2 }] }
    steps:
      - fault: { kind: badPage, evs: EVS1 }
      - *backUp
      - wait: 2h
      - *failed
      - expect: { backup: { evs: EVS1 }, holds: [Mailbox Store 2 (EVS1)] }
      - expect: { event: 474, source: ESE, on: A }
      - expect: { lostUserMinutes: { evs: EVS1 }, is: 0 }
      - move: { group: EVS1, to: B }
      - wait: 10m
      - *backUp
      - wait: 2h
      - expect: { event: 474, on: B }

  - id: D-94-a-damaged-page-eventually-fills-the-log-drive
    cites: [D-94]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A, logDrive: 3GB }]
      longAgo: [{ backUp: { evs: EVS1, daily: "22:00" } }]
    steps:
      - fault: { kind: badPage, evs: EVS1, when: { backup: { evs: EVS1 }, state: Completed } }
      - always: { for: 2d, expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } }
      - *failed
      - within: { time: 2d, expect: { usersWithMail: { evs: EVS1 }, atMost: 0 } }
      - expect: { group: EVS1, state: Online, owner: A }

  - id: D-95-restoring-the-last-good-backup-removes-the-damaged-page
    cites: [D-95, D-40]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A }]
      longAgo: [*backUp, { fault: { kind: badPage, evs: EVS1 } }]
    steps:
      - expect: { backup: { evs: EVS1, number: 1 }, state: Completed }
      - expect: { event: 8019, count: 0, since: start }
      - *backUp
      - wait: 1h
      - *failed
      - systemManager: { do: dismountStore, server: EVS1 }
      - systemManager: { do: setStoreProperties, server: EVS1, canBeOverwritten: true }
      - restore: { evs: EVS1 }
      - wait: 2h
      - systemManager: { do: mountStore, server: EVS1 }
      - within: { time: 5m, expect: { store: { evs: EVS1 }, mounted: true, mail: all } }
      - *backUp
      - wait: 1h
      - *completed
