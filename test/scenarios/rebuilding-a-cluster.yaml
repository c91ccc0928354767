# yaml-language-server: $schema=../../public/scenario.schema.json
# Recovering or replacing a cluster that can no longer start.
certification: [70-293.recover-nodes]
cases:
  - id: N-28-a-dead-cluster-is-cleaned-up-and-rebuilt
    cites: [N-28, N-32]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: D1, type: Physical Disk }] }]
    steps:
      - fault: { kind: disk, resource: "Disk Q:" }
      - within: { time: 2m, expect: { node: A, service: Stopped } }
      - wait: 30s
      - refused:
          step:
            {
              run:
                { line: "cluster NEW /create /ipaddr:10.1.0.99 /user:svc-cluster /pass:Heart-8eat", on: A },
            }
          code: cluster.exists
      - run: { line: cluster node B /forcecleanup, on: B }
      - refused: { step: { run: { line: cluster node B /forcecleanup, on: B } }, code: node.nothingToCleanUp }
      - always: { for: 5m, expect: { node: B, service: Stopped } }
      - run: { line: cluster node A /forcecleanup, on: A }
      - expect: { exists: { group: G1 }, is: false }
      - run: { line: "cluster NEW /create /ipaddr:10.1.0.99 /user:svc-cluster /pass:Heart-8eat", on: A }
      - within: { time: 10m, expect: { group: Cluster Group, state: Online, owner: A } }
      - add: B
      - within: { time: 10m, expect: { node: B, state: Up, nodeId: 2 } }

  - id: N-28-a-new-cluster-replaces-a-dead-one-whose-other-node-is-off
    cites: [N-28, N-32a]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: D1, type: Physical Disk }] }]
    steps:
      - fault: { kind: disk, resource: "Disk Q:" }
      - within: { time: 2m, expect: { node: A, service: Stopped } }
      - wait: 30s
      - fault: { kind: power, node: A }
      - run: { line: cluster node B /forcecleanup, on: B }
      - run: { line: "cluster NEW /create /ipaddr:10.1.0.99 /user:svc-cluster /pass:Heart-8eat", on: B }
      - within: { time: 10m, expect: { node: B, state: Up, nodeId: 1 } }
      - expect: { exists: { group: G1 }, is: false }
      - heal: { kind: power, node: A }
      - always: { for: 10m, expect: { node: A, state: Evicted } }
      - add: A
      - within: { time: 10m, expect: { node: A, state: Up, nodeId: 2 } }

  - id: N-28-the-other-members-can-still-recover-the-cluster-after-a-cleanup
    cites: [N-28, A-15]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: D1, type: Physical Disk }] }]
    steps:
      - fault: { kind: disk, resource: "Disk Q:" }
      - within: { time: 2m, expect: { node: A, service: Stopped } }
      - wait: 30s
      - run: { line: cluster node B /forcecleanup, on: B }
      - heal: { kind: disk, resource: "Disk Q:" }
      - within: { time: 5m, expect: { group: G1, state: Online, owner: A } }
      - refused: { step: { startService: B }, code: node.lacksConfiguration }
      - refused:
          step:
            {
              run:
                { line: "cluster NEW /create /ipaddr:10.1.0.99 /user:svc-cluster /pass:Heart-8eat", on: B },
            }
          code: cluster.exists
      - evict: B
      - add: B
      - within: { time: 10m, expect: { node: B, state: Up, nodeId: 3 } }

  - id: Q-48-a-system-state-restore-replaces-a-corrupt-quorum-log
    cites: [Q-48, A-10]
    given: { nodes: [A] }
    steps:
      - backUp: { node: A, kind: systemState, media: Tape }
      - wait: 26m
      - stopService: A
      - wait: 1m
      - fault: { kind: quorumLogCorrupt }
      - startService: A
      - never: { for: 3m, expect: { node: A, state: Up } }
      - stopService: A
      - restoreState: { node: A, backup: 1 }
      - wait: 30m
      - startService: A
      - within: { time: 2m, expect: { node: A, state: Up } }
