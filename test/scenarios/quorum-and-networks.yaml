# yaml-language-server: $schema=../../public/scenario.schema.json
# Quorum arbitration, heartbeats and network interfaces (Q-13 to Q-30, W-5 to W-20).
certification: [70-293.plan-clusters]
cases:
  - id: Q-18-a-dead-owner-loses-the-quorum
    cites: [Q-15, Q-16, Q-18, P-19]
    given: { nodes: [A, B] }
    steps:
      - expect: { quorum: {}, owner: A, held: true }
      - fault: { kind: power, node: A }
      - never: { for: 14s, expect: { quorum: {}, owner: B } }
      - within: { time: 5s, expect: { quorum: {}, owner: B, held: true } }
      - within: { time: 30s, expect: { group: Cluster Group, owner: B, state: Online } }

  - id: Q-46-without-its-disk-the-quorum-owner-stops
    cites: [Q-14, Q-20, Q-46]
    given: { nodes: [A, B] }
    steps:
      - fault: { kind: array }
      - within: { time: 3s, expect: { node: A, service: Stopped } }
      - within: { time: 1m, expect: { node: B, service: Stopped } }

  - id: Q-29-the-public-network-backs-the-heartbeat-up
    cites: [Q-29]
    given: { nodes: [A, B] }
    steps:
      - fault: { kind: switch, network: private }
      - always: { for: 5m, expect: { node: A, state: Up } }
      - expect: { node: B, state: Up, service: Running }

  - id: Q-30-client-access-only-carries-no-heartbeat
    cites: [Q-30, W-2]
    given:
      nodes: [A, B]
      networks: { public: { role: client }, private: { role: internal } }
    steps:
      - fault: { kind: switch, network: private }
      - within: { time: 20s, expect: { node: B, service: Stopped } }
      - expect: { node: A, state: Up, service: Running }

  - id: W-5-two-missed-heartbeats-are-logged
    cites: [W-5]
    given: { nodes: [A, B] }
    steps:
      - fault: { kind: cable, node: B, network: private }
      - wait: 2.4s
      - expect: { event: 1123, source: ClusSvc, on: A }
      - heal: { kind: cable, node: B, network: private }
      - within: { time: 5s, expect: { event: 1122, source: ClusSvc, on: A } }

  - id: W-20-a-pulled-public-cable-moves-the-group
    cites: [W-12, W-13, W-18, W-20]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: IP1, type: IP Address }] }]
    steps:
      - fault: { kind: cable, node: A, network: public }
      - within: { time: 10s, expect: { interface: { node: A, network: public }, state: Failed } }
      - within: { time: 2m, expect: { group: G1, owner: B, state: Online } }

  - id: W-19-a-dead-public-switch-moves-nothing
    cites: [W-8, W-14, W-19]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: IP1, type: IP Address }] }]
    steps:
      - fault: { kind: switch, network: public }
      - within: { time: 10s, expect: { interface: { node: A, network: public }, state: Unreachable } }
      - always: { for: 10m, expect: { group: G1, owner: A, state: Online } }
