# yaml-language-server: $schema=../../public/scenario.schema.json
# The default backup job, single database files, and what a failed mount logs.
cases:
  - id: D-18-the-default-job-keeps-the-log-drive-from-filling
    cites: [D-6, D-18]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A, logDrive: 3GB, backups: nightly }] }
    steps:
      - clock: "21:00"
      - expect: { volume: { resource: Logs (EVS1) }, free: { atMost: 2.2GB } }
      - wait: 2h
      - expect: { event: 224, source: ESE, since: start }
      - expect: { volume: { resource: Logs (EVS1) }, free: { atLeast: 2.9GB } }
      - always: { for: 10d, expect: { store: { evs: EVS1 }, mounted: true } }

  - id: D-40-the-backup-of-the-default-job-can-be-restored
    cites: [D-40]
    given: { nodes: [A, B], backups: nightly, evs: [{ name: EVS1, owner: A, storeSize: 2GB }] }
    steps:
      - wait: 1d
      - fault: { kind: storeDamaged, evs: EVS1 }
      # A failed run must not reuse the tape that has the last good copy.
      - wait: 2d
      - systemManager: { do: setStoreProperties, server: EVS1, canBeOverwritten: true }
      - restore: { evs: EVS1 }
      - wait: 2h
      - systemManager: { do: mountStore, server: EVS1 }
      - expect: { store: { evs: EVS1 }, mounted: true, mail: all }

  - id: D-100-only-defragmentation-reclaims-the-space-of-moved-mailboxes
    cites: [D-100]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A, users: 20, storeSize: 2GB, free: 5GB }, { name: EVS2, owner: B }]
    steps:
      - systemManager: { do: moveMailboxes, server: EVS1, toServer: EVS2, skipCorrupt: 100 }
      - within: { time: 6h, expect: { store: { evs: EVS1 }, mailboxes: 0 } }
      - expect: { volume: { resource: Disk (EVS1) }, free: { atMost: 5GB } }
      - systemManager: { do: dismountStore, server: EVS1 }
      - run: { line: 'eseutil /d E:\Exchsrvr\MDBDATA\priv1.edb', on: A }
      - within: { time: 2h, expect: { volume: { resource: Disk (EVS1) }, free: { atLeast: 6.8GB } } }

  - id: D-119-log-replay-creates-the-empty-database-again
    cites: [D-119]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A, storeSize: 2GB }] }
    steps:
      - backUp: { evs: EVS1 }
      - wait: 2h
      - fault: { kind: storeDamaged, evs: EVS1 }
      - files: { evs: EVS1, do: move, which: database }
      - systemManager: { do: mountStore, server: EVS1 }
      - wait: 1h
      - systemManager: { do: dismountStore, server: EVS1 }
      - systemManager: { do: setStoreProperties, server: EVS1, canBeOverwritten: true }
      - restore: { evs: EVS1 }
      - wait: 2h
      - expect: { store: { evs: EVS1 }, mail: none }
      # Without the later logs, the store returns to the time of the backup.
      - systemManager: { do: setStoreProperties, server: EVS1, canBeOverwritten: true }
      - restore: { evs: EVS1, lastRestoreSet: false }
      - wait: 2h
      - run: { line: 'eseutil /cc E:\Restore /t', on: A }
      - within: { time: 1h, expect: { store: { evs: EVS1 }, shutdown: clean, mail: partLost } }

  - id: D-120-a-new-streaming-file-lets-the-store-mount-but-loses-mail
    cites: [D-120]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A, storeSize: 2GB }] }
    steps:
      - systemManager: { do: dismountStore, server: EVS1 }
      - run: { line: 'del E:\Exchsrvr\MDBDATA\priv1.stm', on: A }
      - refused: { step: { systemManager: { do: mountStore, server: EVS1 } }, code: database.streamMissing }
      - refused: { step: { run: { line: 'eseutil /p E:\Exchsrvr\MDBDATA\priv1.edb', on: A } } }
      - run: { line: 'eseutil /p E:\Exchsrvr\MDBDATA\priv1.edb /createstm', on: A }
      - within: { time: 2h, expect: { running: eseutil, on: A, is: false } }
      - systemManager: { do: mountStore, server: EVS1 }
      - expect: { store: { evs: EVS1 }, mounted: true, mail: partLost }

  - id: D-77-a-copy-cannot-be-added-to-the-recovery-group-during-its-repair
    cites: [D-77]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A, storeSize: 2GB }] }
    steps:
      - systemManager: { do: dismountStore, server: EVS1 }
      - run: { line: 'md E:\RSG && copy E:\Exchsrvr\MDBDATA\priv1.* E:\RSG >nul', on: A }
      - run: { line: 'eseutil /p E:\RSG\priv1.edb', on: A }
      - systemManager:
          { do: createRecoveryStorageGroup, server: EVS1, logPath: 'E:\RSG', systemPath: 'E:\RSG' }
      - refused: { step: { systemManager: { do: addToRecovery, server: EVS1 } }, code: file.inUse }
      - within: { time: 2h, expect: { running: eseutil, on: A, is: false } }
      - systemManager: { do: addToRecovery, server: EVS1 }
      - systemManager: { do: mountStore, server: EVS1, storageGroup: Recovery Storage Group }
      - expect: { store: { evs: EVS1, storageGroup: Recovery Storage Group }, mounted: true }

  - id: D-121-every-mount-before-hard-recovery-is-logged
    cites: [D-121]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A, storeSize: 2GB }] }
    steps:
      - backUp: { evs: EVS1 }
      - wait: 1h
      - systemManager: { do: dismountStore, server: EVS1 }
      - systemManager: { do: setStoreProperties, server: EVS1, canBeOverwritten: true }
      - restore: { evs: EVS1, lastRestoreSet: false }
      - wait: 1h
      - colleague: { in: 1s, step: { systemManager: { do: mountStore, server: EVS1 } } }
      - colleague: { in: 1m, step: { systemManager: { do: mountStore, server: EVS1 } } }
      - wait: 2m
      - expect: { event: 619, source: ESE, since: start, count: 2 }

  - id: D-76-soft-recovery-works-on-copies-while-the-store-stays-dirty
    cites: [D-76]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A, storeSize: 2GB }] }
    steps:
      - wait: 1h
      - fault: { kind: logMissing, evs: EVS1 }
      - heal: { kind: logMissing, evs: EVS1 }
      - run: { line: 'md E:\Copy && copy E:\Exchsrvr\MDBDATA\*.* E:\Copy', on: A }
      - run: { line: 'eseutil /r E00 /lE:\Copy /dE:\Copy', on: A }
      - run: { line: 'eseutil /mh E:\Copy\priv1.edb | find "Clean Shutdown"', on: A }
      - expect: { store: { evs: EVS1 }, shutdown: dirty }

  - id: D-54-a-clean-copy-can-be-mounted-in-the-recovery-storage-group
    cites: [D-54]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A, storeSize: 2GB }] }
    steps:
      - systemManager:
          { do: createRecoveryStorageGroup, server: EVS1, logPath: 'E:\RSG', systemPath: 'E:\RSG' }
      - systemManager: { do: dismountStore, server: EVS1 }
      - run: { line: 'copy E:\Exchsrvr\MDBDATA\priv1.* E:\RSG', on: A }
      - systemManager: { do: mountStore, server: EVS1 }
      - systemManager: { do: addToRecovery, server: EVS1 }
      - systemManager: { do: mountStore, server: EVS1, storageGroup: Recovery Storage Group }
      - expect: { store: { evs: EVS1, storageGroup: Recovery Storage Group }, mounted: true, mail: all }
      - expect: { store: { evs: EVS1 }, mounted: true, mail: all }
  - id: D-23-an-older-copy-needs-a-full-backup-of-its-own
    cites: [D-23]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A, storeSize: 2GB }], backups: none }
    steps:
      - systemManager: { do: dismountStore, server: EVS1 }
      - run: { line: 'cd /d E:\Exchsrvr\MDBDATA && md E:\Old && copy priv1.* E:\Old', on: A }
      - systemManager: { do: mountStore, server: EVS1 }
      - wait: 5m
      - backUp: { evs: EVS1 }
      - wait: 3h
      - systemManager: { do: dismountStore, server: EVS1 }
      - run: { line: 'copy /y E:\Old\priv1.* .', on: A }
      - run: { line: 'eseutil /mh priv1.edb | find "Full Backup: None"', on: A }
      - systemManager: { do: mountStore, server: EVS1 }
      - wait: 5m
      - backUp: { evs: EVS1, kind: incremental }
      - wait: 20m
      - expect: { backup: { evs: EVS1 }, state: Errors }
  - id: D-1-another-servers-database-prevents-a-mount-until-a-restore-overwrites-it
    cites: [D-1, D-60]
    given: { nodes: [A, B], evs: [{ name: EVS1, storeSize: 2GB }, { name: EVS2, storeSize: 1GB, owner: A }] }
    steps:
      - backUp: { evs: EVS2 }
      - wait: 10m
      - systemManager: { do: dismountStore, server: EVS1 }
      - systemManager: { do: dismountStore, server: EVS2 }
      - run: { line: 'copy /y E:\Exchsrvr\MDBDATA\priv1.* F:\Exchsrvr\MDBDATA', on: A }
      - refused: { step: { systemManager: { do: mountStore, server: EVS2 } }, code: database.foreignFile }
      - colleague: { step: { systemManager: { do: mountStore, server: EVS2 } }, in: 1s }
      - wait: 1s
      - expect: { event: 9519, source: msexchangeis, on: a, about: evs2, count: 1 }
      - systemManager: { do: setStoreProperties, server: EVS2, canBeOverwritten: true }
      - restore: { evs: EVS2 }
      - wait: 20m
      - systemManager: { do: mountStore, server: EVS2 }
      - expect: { store: { evs: EVS2 }, mounted: true, mail: all }
      - run: { line: 'dir F:\Exchsrvr\MDBDATA\priv1.* | find "2 File(s)"', on: A }
  - id: D-67-two-servers-logs-need-separate-folders
    cites: [D-67]
    given: { nodes: [A, B], evs: [{ name: EVS1 }, { name: EVS2, owner: A }] }
    steps:
      - run: { line: 'copy E:\Exchsrvr\MDBDATA\E0000001.log \\DC\Archive', on: A }
      - refused: { step: { run: { line: 'copy F:\Exchsrvr\MDBDATA\E0000001.log \\DC\Archive', on: A } } }
      - run:
          { line: 'md \\DC\Archive\EVS2 && copy F:\Exchsrvr\MDBDATA\E0000001.log \\DC\Archive\EVS2', on: A }
  - id: D-44-a-partly-restored-database-is-dirty
    cites: [D-44, D-74]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A, storeSize: 2GB }] }
    steps:
      - backUp: { evs: EVS1 }
      - wait: 30m
      - systemManager: { do: dismountStore, server: EVS1 }
      - systemManager: { do: setStoreProperties, server: EVS1, canBeOverwritten: true }
      - restore: { evs: EVS1 }
      - wait: 2m
      - move: { group: EVS1, to: B }
      - wait: 5m
      - expect: { store: { evs: EVS1 }, mounted: false, shutdown: dirty }
      - refused: { step: { systemManager: { do: mountStore, server: EVS1 } }, code: store.damaged }
