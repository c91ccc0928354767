# yaml-language-server: $schema=../../public/scenario.schema.json
# A damaged or missing copy of the cluster database (Q-10, V-22, A-11).
certification: [70-293.recover-nodes]
cases:
  - id: V-22-no-switch-starts-a-node-with-a-damaged-database
    cites: [V-22, Q-41]
    given: &bStopped { nodes: [A, { name: B, state: serviceStopped }] }
    steps:
      - stopService: A
      - wait: 2m
      - &damage { run: { line: 'echo text> C:\Windows\Cluster\CLUSDB', on: B } }
      - startService: { node: B, switches: /fixquorum }
      - &staysDown { never: { for: 3m, expect: { node: B, state: Up } } }
      - expect: { event: 1057, on: B }

  - id: A-11-the-checkpoint-file-replaces-a-damaged-database
    cites: [A-11, V-22]
    given: *bStopped
    steps:
      - *damage
      - startService: B
      - *staysDown
      - stopService: B
      - run: { line: 'copy /y Q:\MSCS\chk3E1.tmp \\B\c$\Windows\Cluster\CLUSDB', on: A }
      - startService: B
      - &joins { within: { time: 1m, expect: { node: B, state: Up } } }

  - id: A-11-the-files-can-be-copied-and-renamed-in-steps
    cites: [A-11, V-22]
    given: *bStopped
    steps:
      - *damage
      - run: { line: 'cd \Windows\Cluster && ren CLUSDB CLUSDB.old && copy \\A\q$\MSCS\chk*.tmp', on: B }
      - startService: B
      - *staysDown
      - stopService: B
      - run: { line: ren chk3E1.tmp CLUSDB, on: B }
      - startService: B
      - *joins

  - id: A-11-a-node-without-a-database-can-be-evicted-and-added
    cites: [A-11]
    given: *bStopped
    steps:
      - run: { line: 'del C:\Windows\Cluster\CLUSDB', on: B }
      - startService: B
      - *staysDown
      - evict: B
      - add: B
      - within: { time: 10m, expect: { node: B, state: Up } }

  - id: Q-10-the-running-service-locks-its-database
    cites: [Q-10]
    given: { nodes: [A, B] }
    steps:
      - refused: { step: *damage }
      - refused: { step: { run: { line: 'del C:\Windows\Cluster\CLUSDB', on: B } } }
      - refused: { step: { run: { line: 'copy /y Q:\MSCS\chk3E1.tmp C:\Windows\Cluster\CLUSDB', on: A } } }
