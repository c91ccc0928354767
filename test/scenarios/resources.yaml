# yaml-language-server: $schema=../../public/scenario.schema.json
# Resource and group states, start order and restart policies (R-3 to R-50, G-1 to G-12).
certification: [70-223.cluster-service]
cases:
  - id: R-20-dependencies-come-first
    cites: [R-10, R-11, R-20, R-24]
    given:
      nodes: [A, B]
      groups:
        - name: G1
          owner: A
          resources: [{ name: Base }, { name: Top, dependsOn: [Base] }]
    steps:
      - offline: { group: G1 }
      - within: { time: 10s, expect: { group: G1, state: Offline } }
      - online: { resource: Top }
      - expect: { resource: Base, state: Online Pending }
      - within: { time: 5s, expect: { resource: Base, state: Online } }
      - within: { time: 5s, expect: { resource: Top, state: Online } }
      - expect: { group: G1, state: Online }

  - id: R-24-dependents-stay-offline
    cites: [R-24, G-4]
    given:
      nodes: [A, B]
      groups:
        - name: G1
          owner: A
          resources: [{ name: Base }, { name: Top, dependsOn: [Base] }]
    steps:
      - offline: { group: G1 }
      - within: { time: 10s, expect: { group: G1, state: Offline } }
      - online: { resource: Base }
      - within: { time: 5s, expect: { resource: Base, state: Online } }
      - always: { for: 1m, expect: { resource: Top, state: Offline } }
      - expect: { group: G1, state: Partially Online }

  - id: R-23-offline-takes-the-dependents-along
    cites: [R-13, R-14, R-20, R-23, R-29]
    given:
      nodes: [A, B]
      groups:
        - name: G1
          owner: A
          resources: [{ name: Base }, { name: Top, dependsOn: [Base] }]
    steps:
      - offline: { resource: Base }
      - expect: { resource: Top, state: Offline Pending }
      - within: { time: 10s, expect: { resource: Base, state: Offline } }
      - expect: { resource: Top, state: Offline }
      - always: { for: 5m, expect: { group: G1, owner: A, state: Offline } }

  - id: R-22-a-failure-takes-dependents-offline-and-back
    cites: [R-16, R-17, R-22]
    given:
      nodes: [A, B]
      groups:
        - name: G1
          owner: A
          resources: [{ name: Base }, { name: Top, dependsOn: [Base] }]
    steps:
      - fail: Base
      - never: { for: 10s, expect: { resource: Top, state: Failed } }
      - expect: { group: G1, owner: A, state: Online }
      - expect: { event: 1069, source: ClusSvc, on: A, about: Base, since: start, count: 1 }

  - id: R-30-the-fourth-failure-moves-the-group
    cites: [R-18, R-30, R-40, R-41]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }]
    steps:
      - fail: R1
      - within: { time: 10s, expect: { resource: R1, state: Online, owner: A } }
      - fail: R1
      - within: { time: 10s, expect: { resource: R1, state: Online, owner: A } }
      - fail: R1
      - within: { time: 10s, expect: { resource: R1, state: Online, owner: A } }
      - fail: R1
      - within: { time: 20s, expect: { group: G1, owner: B, state: Online } }

  - id: R-30a-threshold-0-moves-the-group-at-once
    cites: [R-30a]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1, threshold: 0 }] }]
    steps:
      - fail: R1
      - within: { time: 10s, expect: { group: G1, owner: B, state: Online } }

  - id: R-49-the-period-slides
    cites: [R-41, R-49]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1, threshold: 1, period: 60s }] }]
    steps:
      - fail: R1
      - wait: 61s
      - fail: R1
      - wait: 61s
      - fail: R1
      - wait: 30s
      - expect: { group: G1, owner: A, state: Online }
      - fail: R1
      - within: { time: 10s, expect: { group: G1, owner: B, state: Online } }

  - id: R-48-without-affect-the-group-only-the-resource-stays-failed
    cites: [R-39, R-48, R-50, P-9]
    given:
      nodes: [A, B]
      groups:
        - name: G1
          owner: A
          resources: [{ name: R1, threshold: 0, affectGroup: false }, { name: R2 }]
    steps:
      - fail: R1
      - wait: 10m
      - expect: { resource: R1, state: Failed, owner: A }
      - expect: { resource: R2, state: Online, owner: A }
      - expect: { group: G1, state: Failed }

  - id: R-39-do-not-restart
    cites: [R-39]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1, restart: false }] }]
    steps:
      - fail: R1
      - wait: 10m
      - expect: { resource: R1, state: Failed, owner: A }

  - id: G-9-an-empty-group-reads-offline
    cites: [G-2, G-9]
    given:
      nodes: [A, B]
      groups: [{ name: Empty, owner: A }]
    steps:
      - expect: { group: Empty, state: Offline }

  - id: G-3-one-failure-makes-a-group-failed
    cites: [G-3]
    given:
      nodes: [A, B]
      groups:
        - name: G1
          owner: A
          resources: [{ name: R1, restart: false }, { name: R2 }]
    steps:
      - fail: R1
      - within: { time: 5s, expect: { group: G1, state: Failed } }
      - expect: { resource: R2, state: Online }

  - id: G-12-offline-persists-across-a-failover
    cites: [G-11, G-12]
    given:
      nodes: [A, B]
      groups:
        - name: G1
          owner: A
          resources: [{ name: R1 }, { name: R2 }]
    steps:
      - offline: { resource: R2 }
      - within: { time: 10s, expect: { resource: R2, state: Offline } }
      - fault: { kind: power, node: A }
      - within: { time: 1m, expect: { resource: R1, state: Online, owner: B } }
      - always: { for: 5m, expect: { resource: R2, state: Offline } }

  - id: R-25-dependencies-change-only-offline-and-never-in-a-ring
    cites: [R-25]
    given:
      nodes: [A, B]
      groups:
        - name: G1
          owner: A
          resources: [{ name: Base }, { name: Top, dependsOn: [Base] }]
    steps:
      - refused: { step: { set: { resource: Base, dependsOn: [Top] } }, code: resource.notOffline }
      - offline: { group: G1 }
      - within: { time: 10s, expect: { group: G1, state: Offline } }
      - refused: { step: { set: { resource: Base, dependsOn: [Top] } }, code: resource.cycle }

  - id: R-21-no-dependency-across-groups
    cites: [R-21]
    given:
      nodes: [A, B]
      groups:
        - { name: G1, owner: A, resources: [{ name: R1 }] }
        - { name: G2, owner: A, resources: [{ name: R2 }] }
    steps:
      - offline: { group: G1 }
      - within: { time: 10s, expect: { group: G1, state: Offline } }
      - refused: { step: { set: { resource: R1, dependsOn: [R2] } }, code: resource.otherGroup }
