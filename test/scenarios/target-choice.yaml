# yaml-language-server: $schema=../../public/scenario.schema.json
# Failover target selection (P-6, P-13 to P-23).
certification: [70-293.plan-clusters]
cases:
  - id: P-14-the-list-is-walked-down-and-round
    cites: [P-13, P-14]
    given:
      nodes: [A, B, C, D, E, F]
      groups: [{ name: G1, owner: C, preferredOwners: [A, C, E], resources: [{ name: R1, threshold: 0 }] }]
    steps:
      - fail: R1
      - within: { time: 20s, expect: { group: G1, owner: E, state: Online } }
      - fail: R1
      - within: { time: 20s, expect: { group: G1, owner: B, state: Online } }
      - fail: R1
      - within: { time: 20s, expect: { group: G1, owner: D, state: Online } }
      - fail: R1
      - within: { time: 20s, expect: { group: G1, owner: F, state: Online } }
      - fail: R1
      - within: { time: 20s, expect: { group: G1, owner: A, state: Online } }
      - fail: R1
      - within: { time: 20s, expect: { group: G1, owner: C, state: Online } }

  - id: P-14-the-last-of-the-list-goes-to-its-top
    cites: [P-13, P-14]
    given:
      nodes: [A, B, C]
      groups: [{ name: G1, owner: B, preferredOwners: [C, A], resources: [{ name: R1, threshold: 0 }] }]
    steps:
      - fault: { kind: power, node: B }
      - within: { time: 1m, expect: { group: G1, owner: C, state: Online } }

  - id: P-13-preferred-owners-are-an-order-not-a-fence
    cites: [P-13]
    given:
      nodes: [A, B, C]
      groups: [{ name: G1, owner: A, preferredOwners: [A], resources: [{ name: R1, threshold: 0 }] }]
    steps:
      - fail: R1
      - within: { time: 20s, expect: { group: G1, owner: B, state: Online } }
      - fail: R1
      - within: { time: 20s, expect: { group: G1, owner: C, state: Online } }

  - id: P-15-eight-nodes-and-round
    cites: [P-15]
    given:
      nodes: [A, B, C, D, E, F, G, H]
      groups: [{ name: G1, owner: G, resources: [{ name: R1, threshold: 0 }] }]
    steps:
      - fail: R1
      - within: { time: 20s, expect: { group: G1, owner: H, state: Online } }
      - fail: R1
      - within: { time: 20s, expect: { group: G1, owner: A, state: Online } }

  - id: P-15-the-order-is-that-of-joining
    cites: [P-15]
    given:
      nodes: [C, A, B]
      groups: [{ name: G1, owner: C, resources: [{ name: R1, threshold: 0 }] }]
    steps:
      - expect: { node: C, nodeId: 1 }
      - fail: R1
      - within: { time: 20s, expect: { group: G1, owner: A, state: Online } }
      - fail: R1
      - within: { time: 20s, expect: { group: G1, owner: B, state: Online } }

  - id: P-16-with-a-list-all-groups-of-a-dead-node-go-the-same-way
    cites: [P-14, P-16]
    given:
      nodes: [A, B, C, D]
      groups:
        - { name: "G{n}", count: 12, owner: A, preferredOwners: [A, C], resources: [{ name: "R{n}" }] }
    steps:
      - fault: { kind: power, node: A }
      - within: { time: 2m, expect: { group: G1, owner: C } }
      - within: { time: 2m, expect: { groups: "G*", allState: Online } }
      - expect: { group: G7, owner: C }
      - expect: { group: G12, owner: C }

  - id: P-17-best-possible-skips-what-is-not-there
    cites: [P-17]
    given:
      nodes: [A, { name: B, state: paused }, C, D]
      groups: [{ name: G1, owner: D, preferredOwners: [B, D, C, A], resources: [{ name: R1 }] }]
    steps:
      - move: { group: G1, to: best }
      - within: { time: 20s, expect: { group: G1, owner: C, state: Online } }

  - id: P-17-without-any-preferred-owner-chance-decides-among-the-others
    cites: [P-17]
    given:
      nodes: [A, B, C, { name: D, state: "off" }]
      groups: [{ name: G1, owner: A, preferredOwners: [D, A], resources: [{ name: R1 }] }]
    steps:
      - move: { group: G1, to: best }
      - within: { time: 20s, expect: { group: G1, ownerIn: [B, C], state: Online } }

  - id: P-18-best-possible-without-a-list-is-any-active-node
    cites: [P-18]
    given:
      nodes: [A, B, { name: C, state: paused }, { name: D, state: serviceStopped }, E]
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }]
    steps:
      - run: cluster group G1 /moveto
      - within: { time: 20s, expect: { group: G1, ownerIn: [B, E], state: Online } }

  - id: P-19-the-cluster-group-goes-with-the-quorum-not-with-its-list
    cites: [P-19]
    given: { nodes: [A, B, C] }
    steps:
      - set: { group: Cluster Group, preferredOwners: [A, C] }
      - fault: { kind: power, node: A }
      - within: { time: 30s, expect: { quorum: {}, owner: B, held: true } }
      - within: { time: 30s, expect: { group: Cluster Group, owner: B, state: Online } }
      - always: { for: 5m, expect: { group: Cluster Group, owner: B } }

  - id: P-20-paused-down-and-impossible-owners-are-passed-over
    cites: [P-20]
    given:
      nodes: [A, { name: B, state: paused }, C, { name: D, state: "off" }, E]
      groups:
        - name: G1
          owner: A
          preferredOwners: [A, B, C, D]
          resources: [{ name: R1, threshold: 0 }, { name: R2, possibleOwners: [A, B, D, E] }]
    steps:
      - fail: R1
      - within: { time: 20s, expect: { group: G1, owner: E, state: Online } }
      - refused: { step: { move: { group: G1, to: C } }, code: owner.notPossible }
      - refused: { step: { move: { group: G1, to: B } }, code: 70 }
      - refused: { step: { move: { group: G1, to: D } }, code: 5005 }

  - id: P-21-a-node-with-a-like-group-is-passed-over
    cites: [P-6, P-21]
    given:
      nodes: [A, B, C, D]
      groups:
        - { name: G1, owner: A, antiAffinity: [Mail], resources: [{ name: R1, threshold: 0 }] }
        - { name: G2, owner: B, antiAffinity: [Files, Mail], resources: [{ name: R2 }] }
        - { name: G3, owner: C, antiAffinity: [Files], resources: [{ name: R3 }] }
    steps:
      - fail: R1
      - within: { time: 20s, expect: { group: G1, owner: C, state: Online } }

  - id: P-21-when-every-node-has-one-the-classes-count-for-nothing
    cites: [P-21]
    given:
      nodes: [A, B, C]
      groups:
        - {
            name: G1,
            owner: A,
            preferredOwners: [A, C, B],
            antiAffinity: [Mail],
            resources: [{ name: R1, threshold: 0 }],
          }
        - { name: G2, owner: B, antiAffinity: [Mail], resources: [{ name: R2 }] }
        - { name: G3, owner: C, antiAffinity: [Mail], resources: [{ name: R3 }] }
    steps:
      - fail: R1
      - within: { time: 20s, expect: { group: G1, owner: C, state: Online } }

  - id: P-21-like-groups-of-one-dead-node-part
    cites: [P-21]
    given:
      nodes: [A, B, C]
      groups:
        - { name: G1, owner: A, preferredOwners: [A, B], antiAffinity: [Mail], resources: [{ name: R1 }] }
        - { name: G2, owner: A, preferredOwners: [A, B], antiAffinity: [Mail], resources: [{ name: R2 }] }
    steps:
      - fault: { kind: power, node: A }
      - within: { time: 1m, expect: { groups: "G*", ownersAtLeast: 2, allState: Online } }

  - id: P-6-anti-affinity-is-set-at-the-prompt-and-empty-at-first
    cites: [P-6]
    given:
      nodes: [A, B, C]
      groups:
        - { name: G1, owner: A, resources: [{ name: R1, threshold: 0 }] }
        - { name: G2, owner: B, resources: [{ name: R2 }] }
    steps:
      - fail: R1
      - within: { time: 20s, expect: { group: G1, owner: B, state: Online } }
      - move: { group: G1, to: A }
      - within: { time: 20s, expect: { group: G1, owner: A, state: Online } }
      - run: cluster group G1 /prop AntiAffinityClassNames="Mail"
      - run: cluster group G2 /prop AntiAffinityClassNames="Mail"
      - fail: R1
      - within: { time: 20s, expect: { group: G1, owner: C, state: Online } }

  - id: P-21-a-move-by-hand-to-a-named-node-is-not-held-up
    cites: [P-21]
    given:
      nodes: [A, B, C]
      groups:
        - { name: G1, owner: A, antiAffinity: [Mail], resources: [{ name: R1 }] }
        - { name: G2, owner: B, antiAffinity: [Mail], resources: [{ name: R2 }] }
    steps:
      - move: { group: G1, to: B }
      - within: { time: 20s, expect: { group: G1, owner: B, state: Online } }

  - id: P-22-without-a-target-a-failed-group-stays-failed
    cites: [P-22]
    given:
      nodes: [A, { name: B, state: paused }]
      groups: [{ name: G1, owner: A, resources: [{ name: R1, threshold: 0 }] }]
    steps:
      - fail: R1
      - within: { time: 10s, expect: { group: G1, owner: A, state: Failed } }
      - always: { for: 1h, expect: { group: G1, owner: A, state: Failed } }
      - expect: { event: 1153, count: 0 }

  - id: P-22-a-group-that-only-a-dead-node-may-own-waits-for-it
    cites: [P-20, P-22]
    given:
      nodes: [A, B, C]
      groups: [{ name: G1, owner: B, resources: [{ name: R1, possibleOwners: [B] }] }]
    steps:
      - fault: { kind: power, node: B }
      - within: { time: 12s, expect: { node: B, state: Down } }
      - wait: 1s
      - always: { for: 10m, expect: { group: G1, ownerNot: B, state: Offline } }
      - heal: { kind: power, node: B }
      - within: { time: 3m, expect: { group: G1, owner: B, state: Online } }

  - id: P-23-a-node-with-an-exchange-virtual-server-takes-no-second
    cites: [P-23]
    given:
      nodes: [A, B, C]
      evs: [{ name: EVS1, owner: A, users: 100 }, { name: EVS2, owner: B, users: 100 }]
    steps:
      - move: { group: EVS2, to: A }
      - within: { time: 3m, expect: { event: 1069, about: SA (EVS2), on: A } }
      - never: { for: 15m, expect: { resource: SA (EVS2), state: Online, owner: A } }
      - within: { time: 1m, expect: { group: EVS2, state: Online, ownerIn: [B, C] } }
      - expect: { group: EVS1, owner: A, state: Online }

  - id: P-23-with-two-nodes-both-may-be-on-one
    cites: [P-23]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A, users: 100 }, { name: EVS2, owner: B, users: 100 }]
    steps:
      - fault: { kind: power, node: B }
      - within: { time: 8m, expect: { group: EVS2, owner: A, state: Online } }
      - expect: { group: EVS1, owner: A, state: Online }

  # Storage group limits

  - id: L-6-a-node-mounts-four-storage-groups
    cites: [L-5, L-6, V-76, E-65]
    given:
      nodes: [A, B]
      evs:
        [{ name: EVS1, owner: A, storageGroups: 3 }, { name: EVS2, owner: B, storageGroups: 3, users: 300 }]
    steps:
      - fault: { kind: power, node: B }
      - wait: 10m
      - expect: { group: EVS2, owner: A, state: Online }
      - expect: { event: 9518, source: MSExchangeIS, log: Application, on: A, about: EVS2 }
      - wait: 20m # 200 users are in storage groups that cannot be mounted
      - expect: { lostUserMinutes: { evs: EVS2 }, atLeast: 5600, atMost: 6700 }
      - expect: { lostUserMinutes: { evs: EVS1 }, is: 0 }
      - powerOn: B
      - within: { time: 10m, expect: { node: B, state: Up } }
      - move: { group: EVS2, to: B }
      - wait: 5m
      - expect: { group: EVS2, owner: B, state: Online }
      - expect: { event: 9518, on: B, since: start, count: 0 }

  - id: L-5-two-and-two-fit
    cites: [L-5]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A, storageGroups: 2 }, { name: EVS2, owner: B, storageGroups: 2 }]
    steps:
      - fault: { kind: power, node: B }
      - wait: 30m
      - expect: { event: 9518, count: 0 }
      - expect: { lostUserMinutes: { evs: EVS2 }, atMost: 2500 }
