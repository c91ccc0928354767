# yaml-language-server: $schema=../../public/scenario.schema.json
# Failover thresholds and the events that count toward them (P-1, P-2, P-7 to P-12).
certification: [70-223.cluster-service]
cases:
  - id: P-1-ten-failovers-and-no-more
    cites: [P-1, P-7, P-10]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1, threshold: 0 }, { name: R2 }] }]
    steps:
      - fail: R1
      - within: { time: 20s, expect: { group: G1, owner: B, state: Online } }
      - fail: R1
      - within: { time: 20s, expect: { group: G1, owner: A, state: Online } }
      - fail: R1
      - within: { time: 20s, expect: { group: G1, owner: B, state: Online } }
      - fail: R1
      - within: { time: 20s, expect: { group: G1, owner: A, state: Online } }
      - fail: R1
      - within: { time: 20s, expect: { group: G1, owner: B, state: Online } }
      - fail: R1
      - within: { time: 20s, expect: { group: G1, owner: A, state: Online } }
      - fail: R1
      - within: { time: 20s, expect: { group: G1, owner: B, state: Online } }
      - fail: R1
      - within: { time: 20s, expect: { group: G1, owner: A, state: Online } }
      - fail: R1
      - within: { time: 20s, expect: { group: G1, owner: B, state: Online } }
      - fail: R1
      - within: { time: 20s, expect: { group: G1, owner: A, state: Online } }
      - fail: R1
      - within: { time: 20s, expect: { group: G1, owner: A, state: Failed } }
      - always: { for: 1h, expect: { group: G1, owner: A, state: Failed } }
      - expect: { resource: R1, state: Failed }
      - expect: { resource: R2, state: Offline }
      - expect: { event: 1153, about: G1, count: 10, since: start }

  - id: P-2-the-period-is-six-hours
    cites: [P-2, P-8]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, failover: { threshold: 1 }, resources: [{ name: R1, threshold: 0 }] }]
    steps:
      - fail: R1
      - within: { time: 20s, expect: { group: G1, owner: B, state: Online } }
      - wait: 361m
      - fail: R1
      - within: { time: 20s, expect: { group: G1, owner: A, state: Online } }
      - wait: 5h
      - fail: R1
      - within: { time: 20s, expect: { group: G1, owner: A, state: Failed } }

  - id: P-8-the-period-slides
    cites: [P-8]
    given:
      nodes: [A, B]
      groups:
        - name: G1
          owner: A
          failover: { threshold: 2, period: 1h }
          resources: [{ name: R1, threshold: 0 }]
    steps:
      - fail: R1
      - within: { time: 20s, expect: { group: G1, owner: B, state: Online } }
      - at: 40m
      - fail: R1
      - within: { time: 20s, expect: { group: G1, owner: A, state: Online } }
      - at: 65m
      - fail: R1
      - within: { time: 20s, expect: { group: G1, owner: B, state: Online } }
      - at: 70m
      - fail: R1
      - within: { time: 20s, expect: { group: G1, owner: B, state: Failed } }

  - id: P-8-each-group-counts-for-itself
    cites: [P-8]
    given:
      nodes: [A, B]
      groups:
        - { name: G1, owner: A, failover: { threshold: 1 }, resources: [{ name: R1, threshold: 0 }] }
        - { name: G2, owner: A, failover: { threshold: 1 }, resources: [{ name: R2, threshold: 0 }] }
    steps:
      - fail: R1
      - within: { time: 20s, expect: { group: G1, owner: B, state: Online } }
      - fail: R1
      - within: { time: 20s, expect: { group: G1, owner: B, state: Failed } }
      - fail: R2
      - within: { time: 20s, expect: { group: G2, owner: B, state: Online } }

  - id: P-7-with-failover-threshold-0-nothing-moves
    cites: [P-7]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, failover: { threshold: 0 }, resources: [{ name: R1, threshold: 0 }] }]
    steps:
      - fail: R1
      - within: { time: 20s, expect: { group: G1, owner: A, state: Failed } }
      - always: { for: 10m, expect: { group: G1, owner: A, state: Failed } }

  - id: P-7-a-group-that-was-given-up-is-brought-online-by-hand
    cites: [P-7]
    given:
      nodes: [A, B]
      groups:
        - name: G1
          owner: A
          failover: { threshold: 1, period: 1h }
          resources: [{ name: R1, threshold: 0 }, { name: R2 }]
    steps:
      - fail: R1
      - within: { time: 20s, expect: { group: G1, owner: B, state: Online } }
      - fail: R1
      - within: { time: 20s, expect: { resource: R2, state: Offline } }
      - online: { group: G1 }
      - within: { time: 20s, expect: { group: G1, owner: B, state: Online } }
      - fail: R1
      - within: { time: 20s, expect: { group: G1, owner: B, state: Failed } }
      - wait: 1h
      - online: { group: G1 }
      - within: { time: 20s, expect: { group: G1, owner: B, state: Online } }
      - fail: R1
      - within: { time: 20s, expect: { group: G1, owner: A, state: Online } }

  - id: P-9-without-affect-the-group-the-others-stay-online
    cites: [P-9]
    given:
      nodes: [A, B]
      groups:
        - name: G1
          owner: A
          resources:
            - { name: R1 }
            - { name: R2, dependsOn: [R1], affectGroup: false, threshold: 0 }
            - { name: R3, dependsOn: [R2] }
    steps:
      - fail: R2
      - within: { time: 10s, expect: { resource: R3, state: Offline } }
      - always: { for: 1h, expect: { resource: R2, state: Failed, owner: A } }
      - expect: { resource: R1, state: Online, owner: A }
      - expect: { event: 1153, count: 0 }

  - id: P-10-failures-without-affect-the-group-are-no-failovers
    cites: [P-10, P-9]
    given:
      nodes: [A, B]
      groups:
        - name: G1
          owner: A
          failover: { threshold: 1 }
          resources: [{ name: R1, threshold: 0, affectGroup: false }, { name: R2, threshold: 0 }]
    steps:
      - fail: R1
      - within: { time: 10s, expect: { resource: R1, state: Failed } }
      - online: { resource: R1 }
      - within: { time: 10s, expect: { resource: R1, state: Online } }
      - fail: R1
      - within: { time: 10s, expect: { resource: R1, state: Failed } }
      - online: { resource: R1 }
      - within: { time: 10s, expect: { resource: R1, state: Online } }
      - fail: R2
      - within: { time: 20s, expect: { group: G1, owner: B, state: Online } }
      - fail: R2
      - within: { time: 20s, expect: { group: G1, owner: B, state: Failed } }

  - id: P-10-moves-by-hand-are-no-failovers
    cites: [P-10]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, failover: { threshold: 1 }, resources: [{ name: R1, threshold: 0 }] }]
    steps:
      - move: { group: G1, to: B }
      - within: { time: 20s, expect: { group: G1, owner: B, state: Online } }
      - move: { group: G1, to: A }
      - within: { time: 20s, expect: { group: G1, owner: A, state: Online } }
      - move: { group: G1, to: best }
      - within: { time: 20s, expect: { group: G1, owner: B, state: Online } }
      - fail: R1
      - within: { time: 20s, expect: { group: G1, owner: A, state: Online } }

  - id: P-10-restarts-in-place-are-no-failovers
    cites: [P-10]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, failover: { threshold: 1 }, resources: [{ name: R1 }] }]
    steps:
      - fail: R1
      - within: { time: 10s, expect: { group: G1, owner: A, state: Online } }
      - fail: R1
      - within: { time: 10s, expect: { group: G1, owner: A, state: Online } }
      - fail: R1
      - within: { time: 10s, expect: { group: G1, owner: A, state: Online } }
      - fail: R1
      - within: { time: 20s, expect: { group: G1, owner: B, state: Online } }

  - id: P-11-a-dead-node-uses-up-no-failover
    cites: [P-11, P-10]
    given:
      nodes: [A, B, C]
      groups: [{ name: G1, owner: A, failover: { threshold: 1 }, resources: [{ name: R1, threshold: 0 }] }]
    steps:
      - fail: R1
      - within: { time: 20s, expect: { group: G1, owner: B, state: Online } }
      - fault: { kind: power, node: B }
      - within: { time: 1m, expect: { group: G1, ownerIn: [A, C], state: Online } }

  - id: P-12-what-never-starts-goes-to-and-fro-until-it-is-given-up
    cites: [P-12, P-1]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1, behaviour: { online: fails } }] }]
    steps:
      - fail: R1
      - within: { time: 1m, expect: { group: G1, owner: B } }
      - expect: { event: 1069, about: R1, on: A, count: 4 }
      - within: { time: 1m, expect: { group: G1, owner: A } }
      - expect: { event: 1069, about: R1, on: B, count: 4 }
      - within: { time: 15m, expect: { event: 1153, about: G1, count: 10 } }
      - wait: 1m
      - expect: { event: 1205, about: G1, on: A }
      - always: { for: 5h, expect: { group: G1, owner: A, state: Failed } }
      - expect: { event: 1153, about: G1, count: 10 }
