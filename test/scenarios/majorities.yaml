# yaml-language-server: $schema=../../public/scenario.schema.json
# Majority node sets, their file shares and the file share witness (Q-4, Q-31 to Q-37).
certification: [70-293.plan-clusters]
cases:
  - id: Q-32-two-nodes-none-may-fail
    cites: [Q-31, Q-32, Q-36]
    given:
      nodes: [A, B]
      quorum: mns
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }]
    steps:
      - fault: { kind: power, node: B }
      - within: { time: 15s, expect: { node: A, service: Stopped } }
      - expect: { group: G1, state: Offline }

  - id: Q-32-three-nodes-one-may-fail
    cites: [Q-31, Q-32, Q-36]
    given:
      nodes: [A, B, C]
      quorum: mns
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }]
    steps:
      - fault: { kind: power, node: A }
      - within: { time: 20s, expect: { group: G1, ownerIn: [B, C], state: Online } }
      - always: { for: 5m, expect: { node: B, state: Up } }
      - fault: { kind: power, node: B }
      - within: { time: 15s, expect: { node: C, service: Stopped } }
      - expect: { group: G1, state: Offline }

  - id: Q-32-four-nodes-one-may-fail
    cites: [Q-31, Q-32]
    given: { nodes: [A, B, C, D], quorum: mns }
    steps:
      - fault: { kind: power, node: D }
      - always: { for: 5m, expect: { node: A, service: Running } }
      - fault: { kind: power, node: C }
      - within: { time: 15s, expect: { node: A, service: Stopped } }
      - expect: { node: B, service: Stopped }

  - id: Q-32-five-nodes-two-may-fail
    cites: [Q-31, Q-32]
    given: { nodes: [A, B, C, D, E], quorum: mns }
    steps:
      - fault: { kind: power, node: A }
      - fault: { kind: power, node: B }
      - always: { for: 5m, expect: { node: C, service: Running } }
      - fault: { kind: power, node: E }
      - within: { time: 15s, expect: { node: C, service: Stopped } }
      - expect: { node: D, service: Stopped }

  - id: Q-32-eight-nodes-three-may-fail
    cites: [Q-31, Q-32]
    given: { nodes: [A, B, C, D, E, F, G, H], quorum: mns }
    steps:
      - fault: { kind: power, node: F }
      - fault: { kind: power, node: G }
      - fault: { kind: power, node: H }
      - always: { for: 5m, expect: { node: A, service: Running } }
      - fault: { kind: power, node: A }
      - within: { time: 15s, expect: { node: B, service: Stopped } }
      - expect: { node: E, service: Stopped }

  - id: Q-32-seven-nodes-lose-three-then-a-fourth
    cites: [Q-31, Q-32]
    given: { nodes: [A, B, C, D, E, F, G], quorum: mns }
    steps:
      - fault: { kind: power, node: A }
      - fault: { kind: power, node: C }
      - fault: { kind: power, node: E }
      - always: { for: 2m, expect: { node: B, service: Running } }
      - expect: { node: G, state: Up }
      - fault: { kind: power, node: G }
      - within: { time: 15s, expect: { node: B, service: Stopped } }

  - id: Q-4-five-in-two-and-three-the-shares-decide
    cites: [Q-4, Q-31, W-26]
    given:
      nodes: [A, B, C, D, E]
      quorum: { kind: mns, owner: A }
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }]
    steps:
      - fault: { kind: cut, network: public, between: [[A, B], [C, D, E]] }
      - fault: { kind: cut, network: private, between: [[A, B], [C, D, E]] }
      - within: { time: 15s, expect: { node: A, service: Stopped } }
      - expect: { node: B, service: Stopped }
      - within: { time: 20s, expect: { group: G1, ownerIn: [C, D, E], state: Online } }
      - expect: { quorum: {}, ownerIn: [C, D, E], held: true }
      - heal: { kind: cut, network: private, between: [[A, B], [C, D, E]] }
      - within: { time: 2m, expect: { node: A, state: Up } }

  - id: Q-31-four-in-two-halves-nobody-lives
    cites: [Q-31, Q-36, W-26]
    given:
      nodes: [A, B, C, D]
      quorum: mns
      groups: [{ name: G1, owner: C, resources: [{ name: R1 }] }]
    steps:
      - fault: { kind: cut, network: public, between: [[A, B], [C, D]] }
      - fault: { kind: cut, network: private, between: [[A, B], [C, D]] }
      - within: { time: 15s, expect: { node: A, service: Stopped } }
      - expect: { node: B, service: Stopped }
      - expect: { node: C, service: Stopped }
      - expect: { node: D, service: Stopped }
      - never: { for: 5m, expect: { group: G1, state: Online } }
      - heal: { kind: cut, network: public, between: [[A, B], [C, D]] }
      - within: { time: 3m, expect: { group: G1, state: Online } }

  - id: Q-31-five-in-three-parts-nobody-lives
    cites: [Q-31, Q-36]
    given: { nodes: [A, B, C, D, E], quorum: mns }
    steps:
      - fault: { kind: cut, network: public, between: [[A], [B, C], [D, E]] }
      - fault: { kind: cut, network: private, between: [[A], [B, C], [D, E]] }
      - wait: 15s
      - expect: { node: A, service: Stopped }
      - expect: { node: B, service: Stopped }
      - expect: { node: C, service: Stopped }
      - expect: { node: D, service: Stopped }
      - expect: { node: E, service: Stopped }

  - id: Q-34-without-a-majority-nothing-can-be-changed
    cites: [Q-34]
    given:
      nodes: [A, B, C]
      quorum: mns
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }]
    steps:
      - fault: { kind: power, node: C }
      - wait: 30s
      - set: { resource: R1, threshold: 5 }
      - fault: { kind: power, node: B }
      - within: { time: 15s, expect: { node: A, service: Stopped } }
      - refused: { step: { set: { resource: R1, threshold: 6 } }, code: 1722 }
      - refused: { step: { create: { group: G2 } }, code: 1722 }

  - id: Q-35-a-booted-node-counts-although-its-service-is-stopped
    cites: [Q-35]
    given: { nodes: [A, B, C], quorum: mns }
    steps:
      - stopService: B
      - stopService: C
      - within: { time: 20s, expect: { node: C, service: Stopped } }
      - always: { for: 10m, expect: { node: A, service: Running } }
      - fault: { kind: power, node: B }
      - always: { for: 5m, expect: { node: A, service: Running } }
      - fault: { kind: power, node: C }
      - within: { time: 15s, expect: { node: A, service: Stopped } }

  - id: Q-35-one-node-forms-with-the-shares-of-the-booted-others
    cites: [Q-35]
    given: { nodes: [A, B, C], quorum: mns }
    steps:
      - stopService: A
      - stopService: B
      - stopService: C
      - within: { time: 1m, expect: { node: C, service: Stopped } }
      - wait: 10s
      - startService: B
      - within: { time: 1m, expect: { node: B, state: Up } }
      - expect: { node: A, service: Stopped }

  - id: Q-35-a-hung-node-has-no-share
    cites: [Q-35]
    given: { nodes: [A, B, C], quorum: mns }
    steps:
      - stopService: C
      - within: { time: 20s, expect: { node: C, service: Stopped } }
      - fault: { kind: hang, node: C }
      - always: { for: 1m, expect: { node: A, service: Running } }
      - fault: { kind: hang, node: B }
      - within: { time: 15s, expect: { node: A, service: Stopped } }

  - id: Q-36-below-the-majority-all-stop-and-try-again-each-minute
    cites: [Q-36]
    given:
      nodes: [A, B, C]
      quorum: mns
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }]
    steps:
      - fault: { kind: power, node: B }
      - fault: { kind: power, node: C }
      - within: { time: 15s, expect: { node: A, service: Stopped } }
      - expect: { group: G1, state: Offline }
      - never: { for: 10m, expect: { node: A, service: Running } }
      - heal: { kind: power, node: B }
      - within: { time: 4m, expect: { group: G1, ownerIn: [A, B], state: Online } }
      - within: { time: 2m, expect: { node: A, state: Up } }
      - expect: { node: B, state: Up }

  - id: Q-37-with-a-witness-one-of-two-may-fail
    cites: [Q-37]
    given:
      nodes: [A, B]
      quorum: { kind: mns, witness: true }
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }]
    steps:
      - fault: { kind: power, node: A }
      - within: { time: 20s, expect: { group: G1, owner: B, state: Online } }
      - always: { for: 5m, expect: { node: B, state: Up } }

  - id: Q-37-the-witness-may-be-lost-but-not-a-node-with-it
    cites: [Q-37]
    given: { nodes: [A, B], quorum: { kind: mns, witness: true } }
    steps:
      - fault: { kind: domainController }
      - always: { for: 5m, expect: { node: A, service: Running } }
      - expect: { node: B, service: Running }
      - fault: { kind: power, node: B }
      - within: { time: 15s, expect: { node: A, service: Stopped } }

  - id: Q-37-for-more-than-two-nodes-the-witness-counts-for-nothing
    cites: [Q-37, Q-31]
    given: { nodes: [A, B, C, D], quorum: { kind: mns, witness: true } }
    steps:
      - fault: { kind: power, node: C }
      - fault: { kind: power, node: D }
      - within: { time: 15s, expect: { node: A, service: Stopped } }
      - expect: { node: B, service: Stopped }

  - id: Q-37-both-see-the-witness-the-owner-keeps-it
    cites: [Q-37, W-26]
    given: { nodes: [A, B], quorum: { kind: mns, witness: true, owner: B } }
    steps:
      - fault: { kind: cut, network: public, between: [[A], [B]] }
      - fault: { kind: cut, network: private, between: [[A], [B]] }
      - within: { time: 20s, expect: { node: A, service: Stopped } }
      - always: { for: 5m, expect: { node: B, state: Up } }
      - expect: { quorum: {}, owner: B, held: true }

  - id: Q-37-the-node-that-sees-the-witness-lives
    cites: [Q-37]
    given: { nodes: [A, B], quorum: { kind: mns, witness: true, owner: A } }
    steps:
      - fault: { kind: cable, node: A, network: public }
      - fault: { kind: cable, node: A, network: private }
      - within: { time: 20s, expect: { node: A, service: Stopped } }
      - expect: { node: B, service: Running }
      - within: { time: 10s, expect: { quorum: {}, owner: B, held: true } }
