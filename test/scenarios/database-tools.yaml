# Eseutil and Isinteg at the command prompt.
certification: [70-284.storage]
cases:
  - id: D-74-the-header-shows-the-shutdown-state
    cites: [D-74, D-67]
    given: &standard { nodes: [A, B], evs: [{ name: EVS1, owner: A }] }
    steps:
      - refused: { step: { run: 'eseutil /mh E:\Exchsrvr\MDBDATA\priv1.edb' } }
      - run: 'eseutil /mk E:\Exchsrvr\MDBDATA\E00.chk | find "Checkpoint"'
      - &dismount { systemManager: { do: dismountStore, server: EVS1 } }
      - run: 'eseutil /mh E:\Exchsrvr\MDBDATA\priv1.edb | find "Clean Shutdown"'
      - &mount { systemManager: { do: mountStore, server: EVS1 } }
      - wait: 1m
      - fault: { kind: logMissing, evs: EVS1 }
      - run: 'eseutil /mh E:\Exchsrvr\MDBDATA\priv1.edb | find "Dirty Shutdown"'
      - run: 'eseutil /mh E:\Exchsrvr\MDBDATA\priv1.edb | find "Log Required"'

  - id: D-76-soft-recovery-makes-a-dirty-store-clean
    cites: [D-76]
    given: *standard
    steps:
      - fault: { kind: logMissing, evs: EVS1 }
      - wait: 1m
      - heal: { kind: logMissing, evs: EVS1 }
      - expect: { store: { evs: EVS1 }, mounted: false, shutdown: dirty }
      - run: eseutil /r E00
      - within: { time: 5m, expect: { store: { evs: EVS1 }, mounted: false, shutdown: clean, mail: all } }

  - id: D-83-the-tools-run-only-on-the-owner-node
    cites: [D-83, D-117, D-79]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A }, { name: EVS2, owner: B }] }
    steps:
      - systemManager: { do: dismountStore, server: EVS2 }
      - refused: { step: { run: { line: 'eseutil /g F:\Exchsrvr\MDBDATA\priv1.edb', on: A } } }
      - run: 'dir F:\Exchsrvr\MDBDATA'
      - run: 'eseutil /g F:\Exchsrvr\MDBDATA\priv1.edb'
      - always: { for: 55m, expect: { running: eseutil, on: B } }
      - expect: { running: eseutil, on: A, is: false }
      - within: { time: 70m, expect: { running: eseutil, is: false } }
      - run: isinteg -s EVS2 -fix -test alltests
      - expect: { running: isinteg, on: B }
      - within: { time: 7h, expect: { running: isinteg, is: false } }
      - expect: { store: { evs: EVS2 }, shutdown: clean, mail: all }

  - id: D-78-defragmentation-takes-four-hours-and-keeps-all-mail
    cites: [D-78, D-110]
    given: *standard
    steps:
      - refused: { step: &defragment { run: 'eseutil /d E:\Exchsrvr\MDBDATA\priv1.edb' } }
      - *dismount
      - *defragment
      - refused: { step: *mount }
      - always: { for: 3.9h, expect: { running: eseutil, on: A } }
      - within: { time: 15m, expect: { running: eseutil, is: false } }
      - expect: { volume: { resource: Disk (EVS1) }, free: { atLeast: 50GB } }
      - *mount
      - &allMail { within: { time: 5m, expect: { store: { evs: EVS1 }, mounted: true, mail: all } } }

  - id: D-78-defragmentation-needs-110-percent-free-space
    cites: [D-78]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A, free: 21GB, logDrive: 30GB }] }
    steps:
      - *dismount
      - refused: { step: *defragment }
      - run: 'eseutil /d E:\Exchsrvr\MDBDATA\priv1.edb /tF:\temp.edb'
      - expect: { running: eseutil, on: A }

  - id: D-77-a-repair-needs-20-percent-free-space
    cites: [D-77]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A, free: 3GB }] }
    steps:
      - &damage { fault: { kind: storeDamaged, evs: EVS1 } }
      - refused: { step: &repair { run: 'eseutil /p E:\Exchsrvr\MDBDATA\priv1.edb' } }

  - id: D-80-isinteg-needs-a-dismounted-store-and-an-online-information-store
    cites: [D-80, D-115]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: B }] }
    steps:
      - refused: { step: &isinteg { run: isinteg -s EVS1 -fix -test alltests } }
      - offline: { resource: IS (EVS1) }
      - wait: 5m
      - refused: { step: *isinteg }
      - online: { group: EVS1 }
      - wait: 5m
      - *dismount
      - *isinteg
      - always: { for: 3h, expect: { running: isinteg, on: B } }

  - id: D-83-a-move-interrupts-a-repair
    cites: [D-83]
    given: *standard
    steps:
      - *damage
      - colleague: { in: 1h, step: { move: { group: EVS1, to: B } } }
      - *repair
      - wait: 70m
      - expect: { running: eseutil, is: false }
      - wait: 6h
      - refused: { step: *mount }

  - id: D-81-an-older-backup-cannot-roll-forward-past-a-defragmentation
    cites: [D-81]
    given: *standard
    steps:
      - &backUp { backUp: { evs: EVS1 } }
      - wait: 1h
      - *dismount
      - *defragment
      - wait: 5h
      - *mount
      - wait: 1d
      - *damage
      - &allow { systemManager: { do: setStoreProperties, server: EVS1, canBeOverwritten: true } }
      - restore: { evs: EVS1 }
      - wait: 2h
      - *mount
      - &mailLost { within: { time: 5m, expect: { store: { evs: EVS1 }, mounted: true, mail: partLost } } }

  - id: D-81-a-new-full-backup-protects-a-defragmented-store
    cites: [D-81]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A }], longAgo: [*dismount, *defragment, *mount] }
    steps:
      - expect: { running: eseutil, is: false }
      - *backUp
      - wait: 1d
      - *damage
      - *allow
      - restore: { evs: EVS1 }
      - wait: 2h
      - *mount
      - *allMail

  - id: GX-38-an-older-backup-cannot-roll-forward-past-goexchange-maintenance
    cites: [GX-38, D-81]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A }], longAgo: [*backUp] }
    steps:
      - install: { node: A, software: goexchange }
      - goexchange: { do: createJob, node: A }
      - goexchange: { do: run, node: A }
      - within: { time: 1d, expect: { goexchange: { node: A }, result: Completed } }
      - wait: 1d
      - *damage
      - *allow
      - restore: { evs: EVS1 }
      - wait: 2h
      - *mount
      - *mailLost

  - id: D-82-a-repair-leaves-errors-for-isinteg
    cites: [D-82, D-80]
    given: *standard
    steps:
      - *damage
      - *repair
      - wait: 6h
      - refused:
          step: &noErrors
            run: 'isinteg -s EVS1 -test alltests > C:\result.txt & type C:\result.txt | find "Errors: 0."'
      - *isinteg
      - wait: 5h
      - *isinteg
      - wait: 5h
      - *noErrors

  - id: D-41-point-in-time-recovery-skips-the-later-logs
    cites: [D-41]
    given: *standard
    steps:
      - *backUp
      - wait: 1d
      - *dismount
      - *allow
      - restore: { evs: EVS1, lastRestoreSet: false }
      - wait: 1h
      - run: 'eseutil /cc E:\Restore /t'
      - wait: 15m
      - *mount
      - *mailLost
