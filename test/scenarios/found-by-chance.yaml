# yaml-language-server: $schema=../../public/scenario.schema.json
# Minimal regression scenarios for bugs that randomized runs found.
cases:
  - id: P-34-a-service-that-answers-again-starts-what-fell-to-it-meanwhile
    cites: [P-34]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }]
    steps:
      - fault: { kind: serviceHang, node: B }
      - fault: { kind: power, node: A }
      - wait: 18s
      - heal: { kind: serviceHang, node: B }
      - within: { time: 2m, expect: { group: G1, owner: B, state: Online } }
      - within: { time: 60s, expect: { group: Cluster Group, owner: B, state: Online } }

  - id: Q-41-a-start-without-the-quorum-makes-no-second-cluster
    cites: [W-26]
    given: { nodes: [A, B] }
    steps:
      - stopService: B
      - wait: 10s
      - fault: { kind: cut, network: public, between: [[A], [B]] }
      - fault: { kind: cut, network: private, between: [[A], [B]] }
      - startService: { node: B, switches: /fixquorum }
      - always: { for: 5m, expect: { node: B, state: Down } }
      - expect: { node: A, state: Up }
