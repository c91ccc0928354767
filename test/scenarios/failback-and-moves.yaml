# yaml-language-server: $schema=../../public/scenario.schema.json
# Failback and the sequence of steps in a group move (P-27 to P-34).
certification: [70-293.plan-clusters]
cases:
  - id: P-27-inside-the-window-failback-is-at-once
    cites: [P-27]
    given:
      nodes: [A, B]
      startsAt: "23:30"
      groups:
        - {
            name: G1,
            owner: A,
            preferredOwners: [A],
            failback: { from: 22, to: 4 },
            resources: [{ name: R1 }],
          }
    steps:
      - fault: { kind: power, node: A }
      - within: { time: 1m, expect: { group: G1, owner: B, state: Online } }
      - clock: "02:10"
      - heal: { kind: power, node: A }
      - within: { time: 5m, expect: { node: A, state: Up } }
      - within: { time: 20s, expect: { group: G1, owner: A, state: Online } }

  - id: P-27-whoever-comes-after-the-window-waits-for-the-next
    cites: [P-27, P-28]
    given:
      nodes: [A, B]
      startsAt: "23:30"
      groups:
        - {
            name: G1,
            owner: A,
            preferredOwners: [A],
            failback: { from: 22, to: 4 },
            resources: [{ name: R1 }],
          }
    steps:
      - fault: { kind: power, node: A }
      - within: { time: 1m, expect: { group: G1, owner: B, state: Online } }
      - clock: "04:05"
      - heal: { kind: power, node: A }
      - within: { time: 5m, expect: { node: A, state: Up } }
      - always: { for: 17h, expect: { group: G1, owner: B, state: Online } }
      - clock: "22:00"
      - within: { time: 1m, expect: { group: G1, owner: A, state: Online } }

  - id: P-27-a-window-in-the-morning
    cites: [P-4, P-27]
    given:
      nodes: [A, B]
      startsAt: "20:00"
      groups:
        - {
            name: G1,
            owner: A,
            preferredOwners: [A],
            failback: { from: 1, to: 3 },
            resources: [{ name: R1 }],
          }
    steps:
      - fault: { kind: power, node: A }
      - within: { time: 1m, expect: { group: G1, owner: B, state: Online } }
      - heal: { kind: power, node: A }
      - within: { time: 5m, expect: { node: A, state: Up } }
      - always: { for: 4h, expect: { group: G1, owner: B, state: Online } }
      - clock: "01:00"
      - within: { time: 1m, expect: { group: G1, owner: A, state: Online } }

  - id: P-27-a-node-that-is-gone-when-the-window-opens-gets-nothing-until-it-is-back
    cites: [P-27, P-29]
    given:
      nodes: [A, B]
      startsAt: "20:00"
      groups:
        - {
            name: G1,
            owner: A,
            preferredOwners: [A],
            failback: { from: 22, to: 4 },
            resources: [{ name: R1 }],
          }
    steps:
      - fault: { kind: power, node: A }
      - within: { time: 1m, expect: { group: G1, owner: B, state: Online } }
      - heal: { kind: power, node: A }
      - within: { time: 5m, expect: { node: A, state: Up } }
      - stopService: A
      - clock: "22:30"
      - expect: { group: G1, owner: B, state: Online }
      - startService: A
      - within: { time: 1m, expect: { group: G1, owner: A, state: Online } }

  - id: P-29-inside-or-outside-of-the-window-a-failure-moves-the-group
    cites: [P-29]
    given:
      nodes: [A, B]
      startsAt: "12:00"
      groups:
        - name: G1
          owner: A
          preferredOwners: [A]
          failback: { from: 22, to: 4 }
          resources: [{ name: R1, threshold: 0 }]
    steps:
      - fail: R1
      - within: { time: 20s, expect: { group: G1, owner: B, state: Online } }

  - id: P-30-the-best-preferred-owner-of-those-that-are-there
    cites: [P-30]
    given:
      nodes: [A, B, C, D]
      groups:
        - name: G1
          owner: A
          preferredOwners: [A, B, C]
          failback: immediate
          resources: [{ name: R1, possibleOwners: [A, B, C, D] }]
    steps:
      - fault: { kind: power, node: B }
      - fault: { kind: power, node: C }
      - wait: 30s
      - fault: { kind: power, node: A }
      - within: { time: 1m, expect: { group: G1, owner: D, state: Online } }
      - heal: { kind: power, node: C }
      - within: { time: 3m, expect: { group: G1, owner: C, state: Online } }
      - heal: { kind: power, node: A }
      - within: { time: 3m, expect: { group: G1, owner: A, state: Online } }
      - heal: { kind: power, node: B }
      - within: { time: 3m, expect: { node: B, state: Up } }
      - always: { for: 10m, expect: { group: G1, owner: A, state: Online } }

  - id: P-30-failback-is-a-planned-move-in-order
    cites: [P-30, P-33]
    given:
      nodes: [A, B]
      groups:
        - name: G1
          owner: A
          preferredOwners: [A]
          failback: immediate
          resources: [{ name: R1 }, { name: R2, dependsOn: [R1] }]
    steps:
      - stopService: A
      - within: { time: 20s, expect: { group: G1, owner: B, state: Online } }
      - startService: A
      - within: { time: 1m, expect: { event: 1154, about: G1, on: A } }
      - within: { time: 20s, expect: { group: G1, owner: A, state: Online } }
      - expect: { started: [R1, R2] }
      - expect: { event: 1153, about: G1, count: 0 }
      - expect: { event: 1069, count: 0 }

  - id: P-30-failback-is-no-failover
    cites: [P-10, P-30]
    given:
      nodes: [A, B]
      groups:
        - name: G1
          owner: A
          preferredOwners: [A]
          failback: immediate
          failover: { threshold: 1 }
          resources: [{ name: R1, threshold: 0 }]
    steps:
      - stopService: A
      - within: { time: 20s, expect: { group: G1, owner: B, state: Online } }
      - startService: A
      - within: { time: 1m, expect: { group: G1, owner: A, state: Online } }
      - fail: R1
      - within: { time: 20s, expect: { group: G1, owner: B, state: Online } }

  - id: P-31-a-node-that-comes-back-paused-gets-nothing-until-resumed
    cites: [P-31]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, preferredOwners: [A], failback: immediate, resources: [{ name: R1 }] }]
    steps:
      - pause: A
      - fault: { kind: power, node: A }
      - within: { time: 1m, expect: { group: G1, owner: B, state: Online } }
      - heal: { kind: power, node: A }
      - within: { time: 5m, expect: { node: A, state: Paused } }
      - always: { for: 1h, expect: { group: G1, owner: B, state: Online } }
      - resume: A
      - within: { time: 20s, expect: { group: G1, owner: A, state: Online } }

  - id: P-32-a-group-moved-away-by-hand-stays-until-the-preferred-node-comes-anew
    cites: [P-32]
    given:
      nodes: [A, B, C]
      groups: [{ name: G1, owner: A, preferredOwners: [A], failback: immediate, resources: [{ name: R1 }] }]
    steps:
      - move: { group: G1, to: B }
      - within: { time: 20s, expect: { group: G1, owner: B, state: Online } }
      - always: { for: 2h, expect: { group: G1, owner: B, state: Online } }
      - stopService: C
      - wait: 1m
      - startService: C
      - within: { time: 1m, expect: { node: C, state: Up } }
      - always: { for: 10m, expect: { group: G1, owner: B, state: Online } }
      - reboot: A
      - wait: 1m
      - within: { time: 5m, expect: { group: G1, owner: A, state: Online } }

  # Group moves
  - id: P-33-dependents-first-then-the-owner-then-dependencies-first
    cites: [P-33]
    given:
      nodes: [A, B]
      groups:
        - name: G1
          owner: A
          resources: [{ name: R1 }, { name: R2, dependsOn: [R1], behaviour: { offlineAfter: 30s } }]
    steps:
      - move: { group: G1, to: B }
      - always: { for: 29s, expect: { resource: R1, stateNot: Offline, owner: A } }
      - expect: { resource: R2, state: Offline Pending }
      - within: { time: 5s, expect: { group: G1, owner: B } }
      - within: { time: 10s, expect: { group: G1, owner: B, state: Online } }
      - expect: { started: [R1, R2] }

  - id: P-33-what-does-not-stop-is-ended-and-the-group-moves-on
    cites: [P-33]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1, behaviour: { offline: silent } }] }]
    steps:
      - move: { group: G1, to: B }
      - always: { for: 179s, expect: { resource: R1, state: Offline Pending, owner: A } }
      - within: { time: 10s, expect: { group: G1, owner: B, state: Online } }

  - id: P-33-nothing-is-taken-offline-on-a-dead-node
    cites: [P-33, P-34]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: B, resources: [{ name: R1, behaviour: { offline: silent } }] }]
    steps:
      - fault: { kind: power, node: B }
      - within: { time: 15s, expect: { group: G1, owner: A, state: Online } }
      - expect: { event: 1203, about: G1, count: 0 }

  - id: P-34-three-things-move-a-group
    cites: [P-34]
    given:
      nodes: [A, B, C]
      groups: [{ name: G1, owner: A, resources: [{ name: R1, threshold: 0 }] }]
    steps:
      - move: { group: G1, to: B }
      - within: { time: 10s, expect: { group: G1, owner: B, state: Online } }
      - fail: R1
      - within: { time: 10s, expect: { group: G1, owner: C, state: Online } }
      - fault: { kind: power, node: C }
      - within: { time: 15s, expect: { group: G1, ownerIn: [A, B], state: Online } }
