# Restores and hard recovery.
certification: [70-284.storage]
cases:
  - id: D-40-a-restore-rolls-forward-to-the-time-of-the-failure
    cites: [D-40, D-38, D-107, D-36]
    given: &standard { nodes: [A, B], evs: [{ name: EVS1, owner: A, logDrive: 10GB }] }
    steps:
      - &backUp { backUp: { evs: EVS1 } }
      - wait: 1d
      - &damage { fault: { kind: storeDamaged, evs: EVS1 } }
      - &allow { systemManager: { do: setStoreProperties, server: EVS1, canBeOverwritten: true } }
      - *allow
      - &restore { restore: { evs: EVS1 } }
      - wait: 55m
      - refused: { step: &mount { systemManager: { do: mountStore, server: EVS1 } } }
      - wait: 10m
      - *mount
      - &allMail { within: { time: 5m, expect: { store: { evs: EVS1 }, mounted: true, mail: all } } }
      - &dismount { systemManager: { do: dismountStore, server: EVS1 } }
      - refused: { step: *restore }

  - id: D-35-restoring-one-store-leaves-the-others-in-use
    cites: [D-35, D-43, D-116]
    given:
      nodes: [A, B, C]
      evs: [{ name: EVS1, owner: C }, { name: EVS2, owner: A, storageGroups: 2 }]
    steps:
      - backUp: { evs: EVS2 }
      - wait: 2h
      - fault: { kind: power, node: A }
      - wait: 10m
      - fault: { kind: storeDamaged, evs: EVS2, storageGroup: Second Storage Group }
      - systemManager:
          { do: setStoreProperties, server: EVS2, store: Mailbox Store 2 (EVS2), canBeOverwritten: true }
      - refused: { step: { restore: { evs: EVS2 } } }
      - restore: { evs: EVS2, storageGroup: Second Storage Group }
      - always: { for: 2h, expect: { store: { evs: EVS2 }, mounted: true } }
      - systemManager: { do: mountStore, server: EVS2, storageGroup: Second Storage Group }
      - within: { time: 5m, expect: { usersWithMail: {}, atLeast: 100 } }

  - id: D-37-a-restore-needs-a-backup-and-a-separate-folder
    cites: [D-37, D-43]
    given: &oneDisk { nodes: [A, B], evs: [{ name: EVS1, owner: A }] }
    steps:
      - *dismount
      - *allow
      - refused: { step: *restore }
      - *mount
      - wait: 1m
      - backUp: { evs: EVS1, stores: [Public Folder Store (EVS1)] }
      - wait: 10m
      - backUp: { evs: EVS1, kind: copy }
      - wait: 1h
      - *dismount
      - refused: { step: { restore: { evs: EVS1, backup: 1 } } }
      - refused: { step: { restore: { evs: EVS1, backup: 3 } } }
      - refused: { step: { restore: { evs: EVS1, backup: 2, folder: 'E:\Exchsrvr\MDBDATA' } } }
      - restore: { evs: EVS1, backup: 2, folder: 'E:\Temp' }
      - wait: 1h
      - *mount
      - *allMail

  - id: D-38-a-full-backup-is-followed-by-its-incremental-backups
    cites: [D-38, D-23]
    given: *standard
    steps:
      - *backUp
      - wait: 1d
      - &incremental { backUp: { evs: EVS1, kind: incremental } }
      - wait: 1d
      - *incremental
      - wait: 2h
      - *damage
      - *allow
      - &restoreFirstSet { restore: { evs: EVS1, backup: 1, lastRestoreSet: false } }
      - wait: 1h
      - restore: { evs: EVS1, backup: 2, lastRestoreSet: false }
      - wait: 30m
      - refused: { step: *mount }
      - restore: { evs: EVS1, backup: 3 }
      - wait: 1h
      - *mount
      - *allMail

  - id: D-42-skipping-an-incremental-backup-leaves-a-gap
    cites: [D-42, K-15]
    given: *standard
    steps:
      - *backUp
      - wait: 1d
      - *incremental
      - wait: 1d
      - *incremental
      - wait: 2h
      - *damage
      - *allow
      - *restoreFirstSet
      - wait: 1h
      - restore: { evs: EVS1, backup: 3 }
      - wait: 1h
      - expect: { event: 452, source: ESE }
      - expect: { event: 454, source: ESE }
      - refused: { step: *mount }

  - id: D-24-only-the-latest-differential-backup-is-needed
    cites: [D-24, D-38]
    given: *standard
    steps:
      - *backUp
      - wait: 1d
      - backUp: { evs: EVS1, kind: differential }
      - wait: 1d
      - backUp: { evs: EVS1, kind: differential }
      - wait: 1h
      - *damage
      - *allow
      - *restoreFirstSet
      - wait: 1h
      - restore: { evs: EVS1, backup: 3 }
      - wait: 1h
      - *mount
      - *allMail

  - id: D-5-with-circular-logging-a-restore-ends-at-the-backup
    cites: [D-5]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A, circularLogging: true }] }
    steps:
      - *backUp
      - wait: 1d
      - *damage
      - *allow
      - *restore
      - wait: 2h
      - *mount
      - &mailLost { within: { time: 5m, expect: { store: { evs: EVS1 }, mounted: true, mail: partLost } } }

  - id: D-44-a-move-interrupts-a-restore
    cites: [D-44]
    given: *oneDisk
    steps:
      - *backUp
      - wait: 1h
      - *dismount
      - *allow
      - *restore
      - colleague: { in: 20m, step: { move: { group: EVS1, to: B } } }
      - wait: 2h
      - expect: { group: EVS1, state: Online, owner: B }
      - refused: { step: *mount }
      - *allow
      - *restore
      - wait: 2h
      - *mount
      - *allMail

  - id: D-40-a-restore-replaces-deleted-database-files
    cites: [D-40]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A }], longAgo: [*backUp] }
    steps:
      - *dismount
      - files: { evs: EVS1, do: delete, which: database }
      - expect: { volume: { resource: Disk (EVS1) }, free: { atLeast: 69GB } }
      - *allow
      - *restore
      - wait: 2h
      - *mount
      - *allMail

  - id: D-40-a-nightly-job-from-long-ago-has-left-a-usable-backup
    cites: [D-40, D-11]
    given:
      nodes: [{ name: A, state: "off" }, B]
      evs: [{ name: EVS1, owner: B, logDrive: 10GB }]
      longAgo: [{ backUp: { evs: EVS1, daily: "22:00" } }]
    steps:
      - expect: { volume: { resource: Logs (EVS1) }, free: { atLeast: 9.7GB } }
      - colleague: { when: { complaint: noMailbox, about: EVS1 }, step: *allow }
      - *damage
      - wait: 1m
      - refused: { step: *restore }
      - wait: 5m
      - *restore
      - wait: 1h
      - *mount
      - *allMail

  - id: D-42-truncated-logs-prevent-rolling-an-older-backup-forward
    cites: [D-42, D-21]
    given: *oneDisk
    steps:
      - *backUp
      - wait: 1d
      - *backUp
      - wait: 1d
      - *damage
      - *allow
      - restore: { evs: EVS1, backup: 1 }
      - within: { time: 2h, expect: { event: 9518, source: MSExchangeIS } }
      - refused: { step: *mount }
      - *allow
      - *restore
      - wait: 2h
      - *mount
      - *allMail

  - id: A-18-a-rebuilt-evs-can-be-restored-under-its-original-name
    cites: [A-18, D-43]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A }], longAgo: [*backUp] }
    steps:
      - *damage
      - offline: { group: EVS1 }
      - wait: 5m
      - delete: { resource: IP (EVS1) }
      - delete: { resource: Disk (EVS1) }
      - delete: { group: EVS1 }
      - create: { evs: { name: EVS1, owner: B } }
      - within: { time: 5m, expect: { group: EVS1, state: Online } }
      - *allow
      - *restore
      - wait: 2h
      - *mount
      - *allMail

  - id: D-60-a-dial-tone-database-and-a-restore-affect-only-the-selected-store
    cites: [D-60, D-35]
    given:
      nodes: [A, B]
      profile: exchange2003
      seed: 7
      evs: [{ name: EVS1, owner: A, storageGroups: 2, storeSize: 2GB }]
    steps:
      - backUp: { evs: EVS1, kind: normal }
      - wait: 1h
      - fault: { kind: storeDamaged, evs: EVS1, storageGroup: Second Storage Group }
      - wait: 500ms
      - files:
          {
            evs: EVS1,
            do: move,
            which: database,
            storageGroup: Second Storage Group,
            store: Mailbox Store 2 (EVS1),
          }
      - &mountSecond { systemManager: { do: mountStore, server: EVS1, store: Mailbox Store 2 (EVS1) } }
      - within:
          {
            time: 5m,
            expect: { store: { evs: EVS1, store: Mailbox Store 2 (EVS1) }, mounted: true, mail: none },
          }
      - expect: { event: 9523, since: lastFault, count: 1 }
      - systemManager: { do: dismountStore, server: EVS1, store: Mailbox Store 2 (EVS1) }
      - systemManager:
          { do: setStoreProperties, server: EVS1, store: Mailbox Store 2 (EVS1), canBeOverwritten: true }
      - restore: { evs: EVS1, store: Mailbox Store 2 (EVS1) }
      - always: { for: 30m, expect: { store: { evs: EVS1 }, mounted: true, mail: all } }
      - *mountSecond
      - within: { time: 5m, expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } }
      - expect: { complaint: mailGone, is: false }
