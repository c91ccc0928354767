# Lines of the kind that administrators' scripts contain.
cases:
  - id: a-script-drains-the-node-in-a-variable-quietly
    cites: [WS-53]
    given: &three
      nodes: [A, B, C]
      quorum: { kind: dynamic, witness: share }
      fileServers: [{ name: FS1, owner: A }, { name: FS2, owner: B }]
    steps:
      - run: { line: "$node = $env:COMPUTERNAME", on: A }
      - run: { line: "Suspend-ClusterNode $node -Drain | Out-Null", on: A }
      - within: { time: 5m, expect: { group: FS1, ownerNot: A, state: Online } }

  - id: a-folder-in-a-share-can-be-the-witness
    cites: [WS-29]
    given: { nodes: [A, B], quorum: { kind: dynamic } }
    steps:
      - run: { line: 'Test-Path \\DC\witness, \\DC\witness\Files', prints: "True\nFalse" }
      - refused: { step: { run: 'Set-ClusterQuorum -FileShareWitness \\DC\witness\Files' }, code: 2 }
      - run: { line: 'mkdir \\DC\witness\Files', on: B }
      - run: { line: 'Set-ClusterQuorum -FileShareWitness \\DC\witness\Files', on: A }
      - within: { time: 1m, expect: { quorum: {}, votes: 3 } }

  - id: a-node-that-never-returns-can-be-evicted
    cites: [N-28]
    given: *three
    steps:
      - fault: { kind: power, node: C }
      - wait: 30m
      - run: Remove-ClusterNode C -Force
      - within: { time: 10m, expect: { node: C, state: Evicted } }
      - expect: { group: FS1, state: Online }

  - id: findstr-finds-a-quarantine-in-the-cluster-log
    cites: [WS-49]
    given: *three
    steps:
      - fault: { kind: serviceCrash, node: C }
      - wait: 10m
      - fault: { kind: serviceCrash, node: C }
      - wait: 10m
      - fault: { kind: serviceCrash, node: C }
      - wait: 10m
      - run: { line: 'type C:\Windows\Cluster\Reports\Cluster.log | findstr quarantined', on: B }
