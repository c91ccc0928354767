# yaml-language-server: $schema=../../public/scenario.schema.json
# Quorum models and switching between them (Q-1 to Q-5).
certification: [70-293.plan-clusters]
cases:
  - id: Q-1-a-local-quorum-makes-a-cluster-of-one
    cites: [Q-1]
    given:
      nodes: [A]
      quorum: local
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }]
    steps:
      - expect: { quorum: {}, owner: A, held: true }
      - fault: { kind: array }
      - always: { for: 5m, expect: { group: G1, owner: A, state: Online } }
      - expect: { node: A, service: Running }

  - id: Q-1-a-local-quorum-for-several-nodes-is-error-87
    cites: [Q-1]
    given: { nodes: [A, B] }
    steps:
      - create: { resource: { name: LQ, type: Local Quorum }, group: Cluster Group }
      - online: { resource: LQ }
      - within: { time: 10s, expect: { resource: LQ, state: Online } }
      - refused: { step: { run: cluster /quorum:LQ }, code: 87 }

  - id: Q-2-one-node-with-the-disk-is-a-cluster
    cites: [Q-2]
    given:
      nodes: [A, B, C, D, E, F, G, H]
      groups: [{ name: "G{n}", count: 8, owner: B, resources: [{ name: "R{n}" }] }]
    steps:
      - fault: { kind: power, node: B }
      - fault: { kind: power, node: C }
      - fault: { kind: power, node: D }
      - fault: { kind: power, node: E }
      - fault: { kind: power, node: F }
      - fault: { kind: power, node: G }
      - fault: { kind: power, node: H }
      - within: { time: 30s, expect: { group: G8, owner: A, state: Online } }
      - within: { time: 10s, expect: { groups: "G*", allState: Online } }
      - always: { for: 10m, expect: { node: A, state: Up } }

  - id: Q-2-all-but-one-die-with-the-owner
    cites: [Q-2, Q-18]
    given:
      nodes: [A, B, C, D]
      groups: [{ name: G1, owner: B, resources: [{ name: R1 }] }]
    steps:
      - fault: { kind: power, node: A }
      - fault: { kind: power, node: B }
      - fault: { kind: power, node: C }
      - within: { time: 20s, expect: { quorum: {}, owner: D, held: true } }
      - within: { time: 20s, expect: { group: G1, owner: D, state: Online } }

  - id: Q-3-a-majority-node-set-needs-no-shared-disk
    cites: [Q-3]
    given:
      nodes: [A, B, C]
      quorum: mns
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }]
    steps:
      - fault: { kind: array }
      - always: { for: 5m, expect: { group: G1, owner: A, state: Online } }

  - id: Q-5-another-disk-becomes-the-quorum-of-a-live-cluster
    cites: [Q-5, Q-11]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: B, resources: [{ name: DR, type: Physical Disk }] }]
    steps:
      - run: cluster /quorum:DR
      - expect: { quorum: {}, owner: B, held: true }
      - fault: { kind: disk, resource: "Disk Q:" }
      - always: { for: 5m, expect: { node: A, state: Up } }
      - expect: { node: B, state: Up }
      - fault: { kind: power, node: B }
      - within: { time: 20s, expect: { quorum: {}, owner: A, held: true } }
      - within: { time: 30s, expect: { group: G1, owner: A, state: Online } }

  - id: Q-5-from-the-disk-to-a-majority-node-set-and-back
    cites: [Q-5, Q-3]
    given: { nodes: [A, B, C] }
    steps:
      - create: { resource: { name: MNS, type: Majority Node Set }, group: Cluster Group }
      - online: { resource: MNS }
      - within: { time: 10s, expect: { resource: MNS, state: Online } }
      - run: cluster /quorum:MNS
      - fault: { kind: power, node: A }
      - within: { time: 30s, expect: { group: Cluster Group, ownerNot: A } }
      - expect: { node: B, service: Running }
      - fault: { kind: power, node: B }
      - within: { time: 30s, expect: { node: C, service: Stopped } }

  - id: Q-5-only-what-is-online-and-able-becomes-the-quorum
    cites: [Q-5]
    given:
      nodes: [A, B]
      groups:
        - { name: G1, owner: A, resources: [{ name: DR, type: Physical Disk }, { name: R1 }] }
    steps:
      - refused: { step: { run: cluster /quorum:R1 }, code: 5025 }
      - offline: { resource: DR }
      - within: { time: 10s, expect: { resource: DR, state: Offline } }
      - refused: { step: { run: cluster /quorum:DR }, code: 5004 }
      - expect: { quorum: {}, owner: A, held: true }

  # Quorum disk arbitration

  - id: Q-22-the-quorum-depends-on-nothing
    cites: [Q-22]
    given:
      nodes: [A, B]
      groups:
        - name: G1
          owner: A
          resources: [{ name: R1 }, { name: D1, type: Physical Disk, dependsOn: [R1] }]
    steps:
      - refused: { step: { run: cluster /quorum:D1 }, code: 5069 }
