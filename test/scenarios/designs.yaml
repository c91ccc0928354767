# yaml-language-server: $schema=../../public/scenario.schema.json
# Cluster models and failover topologies, tested by where groups move when nodes fail (T-1 to T-14).
certification: [70-285.availability]
cases:
  - id: T-1-one-node-restarts-and-has-nobody-to-fail-over-to
    cites: [T-1, Q-1, P-22]
    given:
      nodes: [A]
      quorum: local
      groups: [{ name: G1, owner: A, resources: [{ name: R1, threshold: 1 }] }]
    steps:
      - fail: R1
      - within: { time: 10s, expect: { group: G1, owner: A, state: Online } }
      - fail: R1
      - never: { for: 5m, expect: { group: G1, state: Online } }
      - expect: { group: G1, owner: A, state: Failed }

  - id: T-1-a-cluster-of-one-with-a-disk-grows
    cites: [T-1, T-2, R-52]
    given:
      nodes: [A]
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }]
    steps:
      - add: B
      - within: { time: 10m, expect: { node: B, state: Up } }
      - fault: { kind: power, node: A }
      - within: { time: 1m, expect: { group: G1, owner: B, state: Online } }

  - id: T-1-a-local-quorum-takes-nobody-in
    cites: [T-1, Q-1]
    given: { nodes: [A], quorum: local }
    steps:
      - refused: { step: { add: B }, code: quorum.localNeedsOneNode }

  - id: T-2-one-disk-makes-a-cluster-of-whoever-is-left
    cites: [T-2, Q-2, Q-46]
    given:
      nodes: [A, B, C]
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }]
    steps:
      - fault: { kind: power, node: A }
      - fault: { kind: power, node: B }
      - within: { time: 1m, expect: { group: G1, owner: C, state: Online } }
      # The quorum disk is the single point of failure.
      - fault: { kind: disk, resource: "Disk Q:" }
      - within: { time: 1m, expect: { node: C, service: Stopped } }

  - id: T-3-two-sites-the-larger-goes-on
    cites: [T-3, Q-4, Q-31]
    given:
      nodes: [A, B, C]
      quorum: { kind: mns, owner: C }
      groups: [{ name: G1, owner: C, resources: [{ name: R1 }] }]
    steps:
      - fault: { kind: cut, network: public, between: [[A, B], [C]] }
      - fault: { kind: cut, network: private, between: [[A, B], [C]] }
      - within: { time: 15s, expect: { node: C, service: Stopped } }
      - within: { time: 30s, expect: { group: G1, ownerIn: [A, B], state: Online } }
      - expect: { node: A, state: Up }
      - expect: { node: B, state: Up }

  - id: T-3-no-disk-is-shared-and-none-is-missed
    cites: [T-3, Q-3]
    given:
      nodes: [A, B, C]
      quorum: mns
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }]
    steps:
      - fault: { kind: array }
      - fault: { kind: power, node: A }
      - within: { time: 1m, expect: { group: G1, ownerIn: [B, C], state: Online } }

  - id: T-4-pairs-by-possible-owners
    cites: [T-4, T-11, P-20]
    given:
      nodes: [A, B, C, D]
      groups:
        - { name: G1, owner: A, resources: [{ name: R1, possibleOwners: [A, B] }] }
        - { name: G2, owner: C, resources: [{ name: R2, possibleOwners: [C, D] }] }
    steps:
      - fault: { kind: power, node: A }
      - within: { time: 1m, expect: { group: G1, owner: B, state: Online } }
      - fault: { kind: power, node: C }
      - within: { time: 1m, expect: { group: G2, owner: D, state: Online } }

  - id: T-11-a-pair-does-not-outlive-both-of-its-nodes
    cites: [T-11, T-4, P-22]
    given:
      nodes: [A, B, C, D]
      groups: [{ name: G1, owner: A, resources: [{ name: R1, possibleOwners: [A, B] }] }]
    steps:
      - fault: { kind: power, node: A }
      - within: { time: 1m, expect: { group: G1, owner: B, state: Online } }
      - fault: { kind: power, node: B }
      - wait: 30s
      - never: { for: 10m, expect: { group: G1, state: Online } }
      - expect: { node: C, state: Up }
      - heal: { kind: power, node: A }
      - within: { time: 5m, expect: { group: G1, owner: A, state: Online } }

  - id: T-5-a-hot-standby-for-two-at-work
    cites: [T-5, P-14]
    given:
      nodes: [A, B, C]
      groups:
        - { name: G1, owner: A, preferredOwners: [A, C], resources: [{ name: R1, possibleOwners: [A, C] }] }
        - { name: G2, owner: B, preferredOwners: [B, C], resources: [{ name: R2, possibleOwners: [B, C] }] }
    steps:
      - fault: { kind: power, node: B }
      - within: { time: 1m, expect: { group: G2, owner: C, state: Online } }
      - expect: { group: G1, owner: A, state: Online }
      - fault: { kind: power, node: A }
      - within: { time: 1m, expect: { group: G1, owner: C, state: Online } }

  - id: T-12-one-standby-covers-one-failure
    cites: [T-12, T-5, E-62]
    given:
      nodes: [A, B, C]
      evs:
        - { name: EVS1, owner: A, antiAffinity: [EVS] }
        - { name: EVS2, owner: B, antiAffinity: [EVS] }
    steps:
      - fault: { kind: power, node: A }
      - within: { time: 5m, expect: { group: EVS1, owner: C, state: Online } }
      - fault: { kind: power, node: B }
      - wait: 30s
      - never: { for: 20m, expect: { group: EVS2, state: Online } }
      - expect: { group: EVS1, owner: C, state: Online }

  - id: T-6-in-a-ring-the-next-node-takes-over
    cites: [T-6, P-13, P-14]
    given: &ring
      nodes: [A, B, C, D]
      groups:
        - { name: G1, owner: A, preferredOwners: [A, B, C, D], resources: [{ name: R1 }] }
        - { name: G2, owner: B, preferredOwners: [B, C, D, A], resources: [{ name: R2 }] }
        - { name: G3, owner: C, preferredOwners: [C, D, A, B], resources: [{ name: R3 }] }
        - { name: G4, owner: D, preferredOwners: [D, A, B, C], resources: [{ name: R4 }] }
    steps:
      - fault: { kind: power, node: D }
      - within: { time: 1m, expect: { group: G4, owner: A, state: Online } }
      - heal: { kind: power, node: D }
      - within: { time: 5m, expect: { node: D, state: Up } }
      - fault: { kind: power, node: C }
      - within: { time: 1m, expect: { group: G3, owner: D, state: Online } }
      - expect: { group: G2, owner: B, state: Online }

  - id: T-14-the-second-failure-puts-three-on-one-node
    cites: [T-14, T-6]
    given: *ring
    steps:
      - fault: { kind: power, node: A }
      - within: { time: 1m, expect: { group: G1, owner: B, state: Online } }
      - fault: { kind: power, node: B }
      - within: { time: 1m, expect: { group: G1, owner: C, state: Online } }
      - within: { time: 1m, expect: { group: G2, owner: C, state: Online } }
      - expect: { group: G3, owner: C, state: Online }
      - expect: { group: G4, owner: D, state: Online }

  - id: T-7-without-a-list-chance-decides
    cites: [T-7, P-16]
    given:
      nodes: [A, B, C, D]
      groups: [{ name: "G{n}", count: 30, owner: A, resources: [{ name: "R{n}" }] }]
    steps:
      - fault: { kind: power, node: A }
      - within: { time: 1m, expect: { groups: "G*", ownersAtLeast: 3, allState: Online } }

  - id: T-8-the-groups-of-one-node-go-three-ways
    cites: [T-8, T-13, P-14]
    given:
      nodes: [A, B, C, D]
      groups:
        - { name: G1, owner: A, preferredOwners: [A, B], resources: [{ name: R1 }] }
        - { name: G2, owner: A, preferredOwners: [A, C], resources: [{ name: R2 }] }
        - { name: G3, owner: A, preferredOwners: [A, D], resources: [{ name: R3 }] }
    steps:
      - fault: { kind: power, node: A }
      - within: { time: 1m, expect: { group: G1, owner: B, state: Online } }
      - within: { time: 1m, expect: { group: G2, owner: C, state: Online } }
      - within: { time: 1m, expect: { group: G3, owner: D, state: Online } }

  - id: T-9-two-nodes-at-work-one-takes-both
    cites: [T-9, E-65, L-8]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A, storageGroups: 2 }, { name: EVS2, owner: B, storageGroups: 2 }]
    steps:
      - fault: { kind: power, node: A }
      - within: { time: 5m, expect: { group: EVS1, owner: B, state: Online } }
      - expect: { group: EVS2, owner: B, state: Online }
      - wait: 1m
      - expect: { lostUserMinutes: { evs: EVS2 }, is: 0 }

  - id: T-9-five-storage-groups-are-too-many-for-the-one-that-is-left
    cites: [T-9, L-5, L-6]
    given:
      nodes: [A, B]
      evs:
        [{ name: EVS1, owner: A, users: 300, storageGroups: 3 }, { name: EVS2, owner: B, storageGroups: 2 }]
    steps:
      - fault: { kind: power, node: A }
      - within: { time: 5m, expect: { group: EVS1, owner: B, state: Online } }
      - wait: 100m
      # Of the 300 users, 100 still cannot access their mailboxes.
      - expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 10000 }

  - id: T-10-with-an-idle-node-both-keep-all-their-storage-groups
    cites: [T-10, E-61, L-9]
    given:
      nodes: [A, B, C]
      evs:
        - { name: EVS1, owner: A, users: 300, storageGroups: 3, antiAffinity: [EVS] }
        - { name: EVS2, owner: B, storageGroups: 2, antiAffinity: [EVS] }
    steps:
      - fault: { kind: power, node: A }
      - within: { time: 5m, expect: { group: EVS1, owner: C, state: Online } }
      - wait: 100m
      - expect: { lostUserMinutes: { evs: EVS1 }, atMost: 1500 }
