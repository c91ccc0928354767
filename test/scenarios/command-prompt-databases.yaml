cases:
  - id: prompt-database-tools-run-on-the-disk-owner
    cites: [D-78, D-83]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: B }]
    steps:
      - run: 'dir E:\Exchsrvr\MDBDATA\priv1.edb'
      - run: "chkdsk E:"
      - refused: { step: { run: 'eseutil /d E:\Exchsrvr\MDBDATA\priv1.edb' }, code: database.mounted }
      - systemManager: { do: dismountStore, server: EVS1 }
      - refused:
          step: { run: { line: 'eseutil /d E:\Exchsrvr\MDBDATA\priv1.edb', on: A } }
          code: file.pathUnreachable
      - run: 'eseutil /d E:\Exchsrvr\MDBDATA\priv1.edb'
      - expect: { running: eseutil, on: B }
      - within: { time: 5h, expect: { running: eseutil, is: false } }

  - id: prompt-a-script-is-not-asked-any-questions
    cites: [D-77, D-80]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: B }]
    steps:
      - fault: { kind: storeDamaged, evs: EVS1 }
      - run: eseutil /mk E00.chk
      - run: eseutil /p priv1.edb && isinteg -s EVS1 -fix -test alltests
      - expect: { running: isinteg, on: B }

  - id: D-78-a-defragmented-copy-can-replace-the-original
    cites: [D-78]
    given: &smallStore { nodes: [A, B], evs: [{ name: EVS1, owner: A, users: 100, storeSize: 2GB }] }
    steps:
      - &dismountSmallStore { systemManager: { do: dismountStore, server: EVS1 } }
      - refused:
          { step: { run: { line: 'eseutil /d E:\Exchsrvr\MDBDATA\priv1.edb /tE:\new.tmp /p', on: A } } }
      - run:
          {
            line: 'cd /d E:\Exchsrvr\MDBDATA && eseutil /d priv1.edb /tE:\new.edb /p && dir priv1.edb',
            on: A,
          }
      - run: { line: 'move /y E:\new.edb priv1.edb && move /y E:\new.stm priv1.stm', on: A }
      - systemManager: { do: mountStore, server: EVS1 }
      - within: { time: 1m, expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } }

  - id: D-78-the-temporary-database-can-be-on-a-mapped-drive
    cites: [D-78]
    given: *smallStore
    steps:
      - *dismountSmallStore
      - run: { line: 'net use w: \\DC\Archive', on: A }
      - run:
          {
            line: 'eseutil /d E:\Exchsrvr\MDBDATA\priv1.edb /tw:\work.edb /p && dir \\DC\Archive\work.edb',
            on: A,
          }
