# yaml-language-server: $schema=../../public/scenario.schema.json
# Behavior that differs between Windows Server 2003 and earlier or later versions (Z-1 to Z-10).
certification: [70-285.upgrade]
cases:
  - id: Z-2-two-nodes-allow-ten-failovers-not-one
    cites: [Z-2, P-1]
    given: { nodes: [A, B], groups: [{ name: G1, owner: A, resources: [{ name: R1, threshold: 0 }] }] }
    steps:
      - fail: R1
      - within: { time: 20s, expect: { group: G1, owner: B, state: Online } }
      - fail: R1
      - within: { time: 20s, expect: { group: G1, owner: A, state: Online } }
      - fail: R1
      - within: { time: 20s, expect: { group: G1, owner: B, state: Online } }

  - id: Z-3-three-restarts-in-place-not-one
    cites: [Z-3, R-40]
    given: { nodes: [A, B], groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }] }
    steps:
      - fail: R1
      - within: { time: 20s, expect: { resource: R1, state: Online, owner: A } }
      - fail: R1
      - within: { time: 20s, expect: { resource: R1, state: Online, owner: A } }
      - fail: R1
      - within: { time: 20s, expect: { resource: R1, state: Online, owner: A } }
      - fail: R1
      - within: { time: 20s, expect: { resource: R1, state: Online, owner: B } }

  - id: Z-4-what-failed-is-not-tried-again-after-an-hour
    cites: [Z-4, R-42]
    given: { nodes: [A], groups: [{ name: G1, owner: A, resources: [{ name: R1, threshold: 0 }] }] }
    steps:
      - fail: R1
      - within: { time: 10s, expect: { resource: R1, state: Failed } }
      - always: { for: 5h, expect: { resource: R1, state: Failed } }

  - id: Z-5-heartbeats-are-missed-after-2400-ms-in-a-cluster-and-5-s-in-load-balancing
    cites: [Z-5, W-5, B-4]
    given: { nodes: [A, B], nlb: { hosts: [H1, H2] } }
    steps:
      - fault: { kind: cable, node: B, network: private }
      - fault: { kind: cable, node: H2, network: public }
      - wait: 2.4s
      - expect: { event: 1123, on: A }
      - expect: { nlbHost: H1, state: Converged }
      - wait: 2.5s
      - expect: { nlbHost: H1, state: Converged }
      - within: { time: 200ms, expect: { nlbHost: H1, state: Converging } }

  - id: Z-6-fq-starts-without-the-quorum-and-forces-nothing
    cites: [Z-6, Q-41]
    given: { nodes: [A] }
    steps:
      - stopService: A
      - within: { time: 1m, expect: { node: A, service: Stopped } }
      - fault: { kind: disk, resource: "Disk Q:" }
      - startService: { node: A, switches: /FQ }
      - within: { time: 1m, expect: { node: A, state: Up } }
      - expect: { resource: "Disk Q:", stateNot: Online }

  - id: Z-9-the-source-is-clussvc
    cites: [Z-9]
    given: { nodes: [A, B], groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }] }
    steps:
      - fail: R1
      - expect: { event: 1069, source: ClusSvc, on: A, about: R1, count: 1 }
      - expect: { event: 1069, source: FailoverClustering, on: A, count: 0 }
