# The shell's operators and redirection, and system tools that report the state of the cluster.
cases:
  - id: C-11-exit-codes-control-a-chain
    cites: [C-11]
    given: { nodes: [A, B], quorum: { kind: disk, owner: A } }
    steps:
      - run: "cluster node || cluster node B /pause"
      - run: 'cluster node B | find "Up"'
      - refused: { step: { run: "cluster group Missing && echo found" }, code: 5013 }
      - run: "cluster group Missing || cluster node B /pause"
      - run: 'cluster node B | find "Paused"'

  - id: C-2-a-redirected-listing-can-be-searched-later
    cites: [C-2]
    given: { nodes: [A, B], quorum: { kind: disk, owner: A } }
    steps:
      - run: 'cluster node > c:\status.txt 2>&1'
      - run: 'dir c:\status.txt && findstr /r /c:"^B .* Up" c:\status.txt'
      - refused: { step: { run: { line: 'type c:\status.txt', on: B } }, code: 1 }

  - id: C-13-a-chain-waits-for-the-service-and-sc-reports-it
    cites: [C-13]
    given: { nodes: [A, B], quorum: { kind: disk, owner: A } }
    steps:
      - run: sc query ClusSvc
      - run: { line: 'net stop clussvc && sc query clussvc | find "STOPPED"', on: B }
      - run: { line: 'net start clussvc && sc query clussvc | find "RUNNING"', on: B }

  - id: Q-9-the-quorum-log-is-visible-only-on-the-disk-owner
    cites: [Q-9, L-41]
    given: { nodes: [A, B], quorum: { kind: disk, owner: A } }
    steps:
      - run: { line: 'dir q:\mscs\quolog.log', on: A }
      - refused: { step: { run: { line: 'dir q:\mscs\quolog.log', on: B } }, code: 1 }

  - id: a-mapped-drive-leads-to-its-share-until-it-is-deleted
    cites: [H-36]
    given: { nodes: [A, B] }
    steps:
      - run: { line: 'net use w: \\B\c$ && net use | find "W:"', on: A }
      - run: { line: 'w: && md Notes && cd Notes && echo text> a.txt && cd | find "W:\Notes" && c:', on: A }
      - run: { line: 'type C:\Notes\a.txt', on: B }
      - refused: { step: { run: { line: 'dir w:\', on: B } } }
      - refused: { step: { run: { line: 'net use w: \\DC\Archive', on: A } }, code: 85 }
      - refused: { step: { run: { line: 'net use q: \\DC\Archive', on: A } }, code: 85 }
      - run: { line: 'net use * \\DC\Archive && dir z:\ & net use z: /delete && net use w: /delete', on: A }
      - refused: { step: { run: { line: 'dir w:\', on: A } } }
