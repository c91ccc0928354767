# Waiting for quorum and forcing it in current clusters.
cases:
  - id: WS-35-the-first-node-waits-for-a-majority
    cites: [WS-35, WS-45, WS-78, WS-75, WS-36]
    given:
      nodes: [A, B, C]
      quorum: dynamic
      fileServers: [{ name: FS1, owner: A }]
    steps:
      - run: Stop-Cluster -Force
      - wait: 2m
      - expect: { quorum: {}, held: false, votes: 3 }
      - startService: A
      - wait: 30m
      - expect: { node: A, state: Joining }
      - run: { line: "Start-Cluster", on: A }
      - wait: 1m
      - expect: { group: FS1, owner: A, state: Online }

  - id: WS-38-the-forced-state-ends-when-a-majority-is-present
    cites: [WS-38, WS-37, WS-80, WS-40]
    given:
      nodes: [A, B, C]
      quorum: dynamic
      fileServers: [{ name: FS1, owner: A }]
    steps:
      - fault: { kind: power, node: A }
      - fault: { kind: power, node: B }
      - wait: 3m
      - startService: { node: C, switches: /fq }
      - wait: 1m
      - expect: { quorum: {}, held: true, forced: true, votes: 3 }
      - expect: { group: FS1, owner: C, state: Online }
      - heal: { kind: power, node: A }
      - heal: { kind: power, node: B }
      - wait: 5m
      - expect: { quorum: {}, forced: false }
      - expect: { node: A, state: Up }
      - fault: { kind: power, node: A }
      - fault: { kind: power, node: B }
      - wait: 5m
      - expect: { quorum: {}, held: false }

  - id: WS-39-nodes-that-prevent-quorum-only-join
    cites: [WS-39]
    given:
      nodes: [A, B, C]
      quorum: dynamic
      fileServers: [{ name: FS1, owner: A }]
    steps:
      - run: Stop-Cluster -Force
      - wait: 2m
      - startService: { node: A, switches: /pq }
      - startService: { node: B, switches: /pq }
      - wait: 5m
      - expect: { quorum: {}, held: false }
      - run: { line: "net start clussvc /fq", on: C }
      - wait: 1m
      - expect: { node: A, state: Up }

  - id: WS-41-an-outdated-node-cannot-form-the-cluster-with-a-share
    cites: [WS-41, WS-79, WS-27]
    given:
      nodes: [A, B]
      quorum: { kind: dynamic, witness: share }
      fileServers: [{ name: FS1, owner: A }]
    steps:
      - shutdown: B
      - wait: 3m
      - run: (Get-Cluster).QuarantineThreshold = 4
      - shutdown: A
      - wait: 3m
      - powerOn: B
      - wait: 10m
      - expect: { quorum: {}, held: false }
      - expect: { event: 1561, on: B, count: 9 }
      - powerOn: A
      - wait: 5m
      - expect: { node: B, state: Up }

  - id: WS-42-an-outdated-node-reads-the-configuration-from-the-disk
    cites: [WS-42, WS-27]
    given:
      nodes: [A, B]
      quorum: { kind: dynamic, witness: disk }
      fileServers: [{ name: FS1, owner: A }]
    steps:
      - shutdown: B
      - wait: 3m
      - run: (Get-Cluster).QuarantineThreshold = 4
      - shutdown: A
      - wait: 3m
      - powerOn: B
      - wait: 10m
      - expect: { group: FS1, owner: B, state: Online }

  - id: WS-44-a-recovery-site-without-votes-needs-forced-quorum
    cites: [WS-44]
    given:
      nodes: [A, B, C]
      quorum: dynamic
      fileServers: [{ name: FS1, owner: A }]
    steps:
      - run: (Get-ClusterNode C).NodeWeight = 0
      - fault: { kind: power, node: A }
      - fault: { kind: power, node: B }
      - wait: 3m
      - run: { line: "Start-ClusterNode -ForceQuorum", on: C }
      - wait: 1m
      - run: (Get-ClusterNode C).NodeWeight = 1
      - run: (Get-ClusterNode A).NodeWeight = 0
      - run: (Get-ClusterNode B).NodeWeight = 0
      - expect: { quorum: {}, held: true, forced: false, votes: 1 }

  - id: WS-81-quorum-cannot-be-forced-while-another-side-is-running
    cites: [WS-81, WS-80]
    given:
      nodes: [A, B, C]
      quorum: dynamic
      fileServers: [{ name: FS1, owner: A }]
    steps:
      - fault: { kind: cut, network: private, between: [[A, B], [C]] }
      - fault: { kind: cut, network: public, between: [[A, B], [C]] }
      - wait: 3m
      - refused: { step: { run: { line: "Start-ClusterNode -ForceQuorum", on: C } } }
      - refused: { step: { run: { line: "Start-ClusterNode -ForceQuorum", on: A } } }

  - id: WS-78-the-witness-starts-on-a-node-that-can-reach-it
    cites: [WS-78]
    given:
      nodes: [A, B, C]
      quorum: { kind: dynamic, witness: share }
    steps:
      - run: (Get-ClusterNode B).NodeWeight = 0
      - run: Suspend-ClusterNode B
      - run: Stop-Cluster -Force
      - wait: 2m
      - fault: { kind: nic, node: A, network: public }
      - startService: A
      - startService: B
      - wait: 10m
      - expect: { node: A, state: Up }
      - expect: { resource: File Share Witness, state: Online }
      - expect: { group: Cluster Group, owner: B }

  - id: WS-75-a-stopping-cluster-accepts-no-change-to-its-votes
    cites: [WS-75]
    given:
      nodes: [A, B, C]
      quorum: dynamic
    steps:
      - shutdown: A
      - shutdown: B
      - shutdown: C
      - refused: { step: { run: (Get-ClusterNode C).NodeWeight = 0 }, code: node.stopping }
      - refused: { step: { run: 'Set-ClusterQuorum -FileShareWitness \\DC\witness' }, code: node.stopping }
