# yaml-language-server: $schema=../../public/scenario.schema.json
# Quorum disk arbitration (challenge and defense) and network partitions (Q-14 to Q-28, W-26).
certification: [70-293.plan-clusters]
cases:
  - id: Q-17-the-challenger-is-refused-after-seven-seconds
    cites: [Q-4, Q-14, Q-15, Q-16, Q-17, Q-28, W-26, W-27]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: B, resources: [{ name: R1 }] }]
    steps:
      - fault: { kind: cut, network: public, between: [[A], [B]] }
      - fault: { kind: cut, network: private, between: [[A], [B]] }
      - always: { for: 14.1s, expect: { node: B, service: Running } }
      - within: { time: 500ms, expect: { node: B, service: Stopped } }
      - expect: { quorum: {}, owner: A, held: true }
      - expect: { event: 1177, on: B, count: 1 }
      - within: { time: 5s, expect: { group: G1, owner: A, state: Online } }
      - always: { for: 10m, expect: { quorum: {}, owner: A, held: true } }

  - id: Q-28-dead-switches-leave-the-owner-the-winner
    cites: [Q-28]
    given:
      nodes: [A, B, C]
      quorum: { kind: disk, owner: B }
    steps:
      - fault: { kind: switch, network: private }
      - fault: { kind: switch, network: public }
      - always: { for: 1m, expect: { quorum: {}, owner: B, held: true } }
      - expect: { node: A, service: Stopped }
      - expect: { node: C, service: Stopped }
      - expect: { node: B, service: Running }

  - id: Q-27-an-owner-that-lost-all-its-cables-gives-way
    cites: [Q-27]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }]
    steps:
      - fault: { kind: cable, node: A, network: private }
      - fault: { kind: cable, node: A, network: public }
      - within: { time: 20s, expect: { node: A, service: Stopped } }
      - within: { time: 15s, expect: { quorum: {}, owner: B, held: true } }
      - within: { time: 20s, expect: { group: G1, owner: B, state: Online } }
      - always: { for: 10m, expect: { node: A, service: Stopped } }
      - heal: { kind: cable, node: A, network: public }
      - within: { time: 2m, expect: { node: A, state: Up } }

  - id: Q-27-one-dead-adapter-is-not-all
    cites: [Q-27, Q-29]
    given: { nodes: [A, B] }
    steps:
      - fault: { kind: nic, node: A, network: private }
      - always: { for: 5m, expect: { quorum: {}, owner: A, held: true } }
      - expect: { node: A, state: Up }
      - expect: { node: B, state: Up }

  - id: Q-27-a-deaf-owner-beside-nodes-that-hear-each-other
    cites: [Q-27, W-26]
    given:
      nodes: [A, B, C]
      quorum: { kind: disk, owner: C }
    steps:
      - fault: { kind: nic, node: C, network: private }
      - fault: { kind: nic, node: C, network: public }
      - within: { time: 20s, expect: { node: C, service: Stopped } }
      - within: { time: 15s, expect: { quorum: {}, ownerIn: [A, B], held: true } }
      - always: { for: 5m, expect: { node: A, state: Up } }
      - expect: { node: B, state: Up }

  - id: Q-19-arbitration-is-over-in-twenty-seconds
    cites: [Q-19]
    given: { nodes: [A, B, C] }
    steps:
      - fault: { kind: hang, node: A }
      - wait: 7.2s
      - within: { time: 20s, expect: { quorum: {}, ownerIn: [B, C], held: true } }

  - id: Q-21-nobody-challenges-whoever-said-goodbye
    cites: [Q-21]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }]
    steps:
      - shutdown: A
      - within: { time: 2m, expect: { node: A, state: Down } }
      - expect: { quorum: {}, owner: B, held: true }
      - expect: { event: 1135, count: 0, since: start }
      - expect: { event: 1177, count: 0, since: start }
      - within: { time: 5s, expect: { group: G1, owner: B, state: Online } }

  - id: Q-22-the-quorum-disk-is-the-first-thing-online
    cites: [Q-22]
    given:
      nodes: [A]
      groups: [{ name: G1, owner: A, resources: [{ name: DR, type: Physical Disk }, { name: R1 }] }]
    steps:
      - stopService: A
      - within: { time: 1m, expect: { node: A, service: Stopped } }
      - startService: A
      - within: { time: 1m, expect: { resource: "Disk Q:", state: Online } }
      - expect: { resource: Cluster IP Address, stateNot: Online }
      - expect: { resource: DR, stateNot: Online }
      - expect: { resource: R1, stateNot: Online }
      - within: { time: 1m, expect: { group: G1, state: Online } }

  - id: Q-23-an-offline-cluster-disk-is-closed-on-all-nodes
    cites: [Q-23]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: DR, type: Physical Disk }] }]
    steps:
      - run: { line: "chkdsk E:", on: A }
      - refused: { step: { run: { line: "chkdsk E:", on: B } } }
      - offline: { resource: DR }
      - within: { time: 10s, expect: { resource: DR, state: Offline } }
      - refused: { step: { run: { line: "chkdsk E:", on: A } } }
      - refused: { step: { run: { line: "chkdsk E:", on: B } } }

  - id: Q-24-an-owner-that-misses-its-defence-stops-and-joins-again
    cites: [Q-20, Q-24, V-12]
    given: { nodes: [A, B] }
    steps:
      - fault: { kind: hba, node: A }
      - within: { time: 3s, expect: { node: A, service: Stopped } }
      - expect: { event: 1038, on: A }
      - within: { time: 30s, expect: { quorum: {}, owner: B, held: true } }
      - heal: { kind: hba, node: A }
      - within: { time: 2m, expect: { node: A, state: Up } }
      - expect: { quorum: {}, owner: B, held: true }

  - id: Q-14-one-of-two-paths-is-enough-to-defend
    cites: [Q-14]
    given: { nodes: [A, B] }
    steps:
      - fault: { kind: path, node: A }
      - always: { for: 5m, expect: { quorum: {}, owner: A, held: true } }
      - expect: { event: 1038, count: 0 }

  # Partitions in clusters with more than two nodes
  - id: W-26-five-in-two-and-three-the-disk-decides
    cites: [W-26, Q-4]
    given:
      nodes: [A, B, C, D, E]
      groups: [{ name: "G{n}", count: 6, owner: D, resources: [{ name: "R{n}" }] }]
    steps:
      - fault: { kind: cut, network: public, between: [[A, B], [C, D, E]] }
      - fault: { kind: cut, network: private, between: [[A, B], [C, D, E]] }
      - within: { time: 20s, expect: { node: C, service: Stopped } }
      - expect: { node: D, service: Stopped }
      - expect: { node: E, service: Stopped }
      - within: { time: 30s, expect: { group: G1, ownerIn: [A, B], state: Online } }
      - within: { time: 30s, expect: { groups: "G*", allState: Online } }
      - expect: { node: A, state: Up }
      - expect: { node: B, state: Up }
      - heal: { kind: cut, network: public, between: [[A, B], [C, D, E]] }
      - within: { time: 2m, expect: { node: E, state: Up } }
      - expect: { node: C, state: Up }

  - id: W-26-five-in-three-parts-the-owner-s-lives
    cites: [W-26, W-27]
    given:
      nodes: [A, B, C, D, E]
      quorum: { kind: disk, owner: D }
    steps:
      - fault: { kind: cut, network: public, between: [[A], [B, C], [D, E]] }
      - fault: { kind: cut, network: private, between: [[A], [B, C], [D, E]] }
      - always: { for: 1m, expect: { quorum: {}, owner: D, held: true } }
      - expect: { node: A, service: Stopped }
      - expect: { node: B, service: Stopped }
      - expect: { node: C, service: Stopped }
      - expect: { node: D, state: Up }
      - expect: { node: E, state: Up }

  - id: W-26-one-owner-against-four
    cites: [W-26, Q-17]
    given:
      nodes: [A, B, C, D, E]
      quorum: { kind: disk, owner: E }
    steps:
      - fault: { kind: cut, network: public, between: [[A, B, C, D], [E]] }
      - fault: { kind: cut, network: private, between: [[A, B, C, D], [E]] }
      - wait: 1m
      - expect: { quorum: {}, owner: E, held: true }
      - expect: { node: E, state: Up }
      - expect: { node: A, service: Stopped }
      - expect: { node: D, service: Stopped }

  - id: W-26-when-the-owner-dies-in-a-split-one-part-takes-all
    cites: [W-26, W-27, Q-18]
    given:
      nodes: [A, B, C, D, E]
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }]
    steps:
      - fault: { kind: cut, network: public, between: [[B, C], [D, E]] }
      - fault: { kind: cut, network: private, between: [[B, C], [D, E]] }
      - fault: { kind: power, node: A }
      - within: { time: 25s, expect: { quorum: {}, ownerIn: [B, C, D, E], held: true } }
      - within: { time: 30s, expect: { group: G1, ownerIn: [B, C, D, E], state: Online } }
      - expect: { event: 1177, count: 2, since: start }
