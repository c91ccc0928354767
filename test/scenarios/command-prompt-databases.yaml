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
