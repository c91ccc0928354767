# yaml-language-server: $schema=../../public/scenario.schema.json
# Lost, corrupt and full quorum disks (Q-46 to Q-50).
certification: [70-293.recover-nodes]
cases:
  - id: Q-46-without-its-disk-the-cluster-goes-down-although-data-disks-are-healthy
    cites: [Q-46]
    given:
      nodes: [A, B, C]
      groups: [{ name: G1, owner: C, resources: [{ name: DR, type: Physical Disk }] }]
    steps:
      - fault: { kind: disk, resource: "Disk Q:" }
      - within: { time: 3s, expect: { node: A, service: Stopped } }
      - expect: { event: 1038, on: A }
      - within: { time: 1m, expect: { node: B, service: Stopped } }
      - expect: { node: C, service: Stopped }
      - expect: { group: G1, stateNot: Online }
      - never: { for: 10m, expect: { group: G1, state: Online } }

  - id: Q-47-without-its-log-the-service-does-not-start
    cites: [Q-47, V-41]
    given: { nodes: [A, B] }
    steps:
      - fault: { kind: quorumLogMissing }
      - always: { for: 10m, expect: { node: A, state: Up } }
      - stopService: B
      - stopService: A
      - within: { time: 1m, expect: { node: A, service: Stopped } }
      - startService: A
      - within: { time: 1m, expect: { event: 1147, on: A } }
      - never: { for: 3m, expect: { node: A, state: Up } }

  - id: Q-48-with-a-corrupt-log-the-service-does-not-start
    cites: [Q-48, V-5, V-41]
    given: { nodes: [A] }
    steps:
      - fault: { kind: quorumLogCorrupt }
      - stopService: A
      - within: { time: 1m, expect: { node: A, service: Stopped } }
      - startService: A
      - within: { time: 1m, expect: { event: 1148, on: A } }
      - expect: { event: 1019, on: A, source: ClusSvc }
      - never: { for: 3m, expect: { node: A, state: Up } }

  - id: Q-48-a-joining-node-needs-no-quorum-log
    cites: [Q-48, Q-47]
    given: { nodes: [A, B] }
    steps:
      - fault: { kind: quorumLogCorrupt }
      - stopService: B
      - wait: 1m
      - startService: B
      - within: { time: 1m, expect: { node: B, state: Up } }

  - id: Q-50-a-full-quorum-disk-runs-on-but-takes-no-change
    cites: [Q-50, V-4, V-6, V-30]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }]
    steps:
      - fault: { kind: quorumFull }
      - expect: { event: 1021, source: ClusSvc, on: A }
      - expect: { event: 1080, source: ClusSvc, on: A }
      - expect: { event: 1016, source: ClusSvc, on: A }
      - always: { for: 10m, expect: { group: G1, owner: A, state: Online } }
      - refused: { step: { create: { group: G2 } }, code: quorum.databaseFull }
      - refused: { step: { set: { resource: R1, threshold: 5 } }, code: quorum.databaseFull }

  - id: Q-50-with-a-full-quorum-disk-the-cluster-does-not-form
    cites: [Q-50, V-1, V-3, V-7, V-23]
    given: { nodes: [A, B] }
    steps:
      - fault: { kind: quorumFull }
      - stopService: B
      - stopService: A
      - within: { time: 1m, expect: { node: A, service: Stopped } }
      - startService: A
      - within: { time: 1m, expect: { event: 1022, on: A } }
      - expect: { event: 1000, on: A, source: ClusSvc }
      - expect: { event: 1009, on: A }
      - expect: { event: 1063, on: A }
      - never: { for: 5m, expect: { node: A, state: Up } }
      - heal: { kind: quorumFull }
      - within: { time: 2m, expect: { node: A, state: Up } }

  - id: F-14-the-second-path-goes-after-the-first
    cites: [F-14, F-15]
    given:
      nodes: [A, B]
      quorum: { kind: disk, owner: A }
      groups:
        [
          {
            name: G1,
            owner: B,
            resources: [{ name: D1, type: Physical Disk }, { name: R1, dependsOn: [D1] }],
          },
        ]
    steps:
      - fault: { kind: path, node: B }
      - always: { for: 5m, expect: { group: G1, owner: B, state: Online } }
      - fault: { kind: hba, node: B } # fails the remaining storage path
      - within: { time: 3m, expect: { group: G1, owner: A, state: Online } }
      - heal: { kind: hba, node: B }
      - move: { group: G1, to: B }
      - within: { time: 1m, expect: { group: G1, owner: B, state: Online } }
