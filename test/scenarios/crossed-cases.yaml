# yaml-language-server: $schema=../../public/scenario.schema.json
# Edge cases in which node, resource and group rules interact (the N, R and G facts).
cases:
  - id: N-9-a-paused-node-whose-service-hangs-comes-back-paused
    cites: [N-9, N-34]
    given: { nodes: [A, { name: B, state: paused }] }
    steps:
      - fault: { kind: serviceHang, node: B }
      - within: { time: 61s, expect: { node: B, service: Stopped } }
      - never: { for: 5m, expect: { node: B, state: Up } }
      - expect: { node: B, state: Paused, service: Running }

  - id: N-17-both-nodes-start-at-once
    cites: [N-17, W-27]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }]
    steps:
      - fault: { kind: power, node: A }
      - fault: { kind: power, node: B }
      - wait: 1m
      - heal: { kind: power, node: A }
      - heal: { kind: power, node: B }
      - within: { time: 6m, expect: { node: A, state: Up } }
      - within: { time: 3m, expect: { node: B, state: Up } }
      - expect: { event: 1061, source: ClusSvc, since: start, count: 1 } # one node forms the cluster
      - expect: { event: 1062, source: ClusSvc, since: start, count: 1 } # the other node joins it
      - within: { time: 30s, expect: { group: G1, state: Online } }

  - id: N-24-the-only-node-that-forms-takes-all-groups
    cites: [N-24, P-34]
    given:
      nodes: [A, B]
      quorum: { kind: disk, owner: A }
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }]
    steps:
      - shutdown: B
      - within: { time: 3m, expect: { node: B, state: Down } }
      - wait: 3m
      - fault: { kind: power, node: A }
      - powerOn: B
      - within: { time: 5m, expect: { node: B, state: Up } }
      - within: { time: 30s, expect: { group: G1, owner: B, state: Online } }
      - expect: { quorum: {}, owner: B, held: true }

  - id: N-7-a-resource-that-failed-waits-even-when-a-node-is-resumed
    cites: [N-7, R-50, P-22]
    given:
      nodes: [A, { name: B, state: paused }]
      groups: [{ name: G1, owner: A, resources: [{ name: R1, threshold: 0 }] }]
    steps:
      - fail: R1
      - always: { for: 2m, expect: { group: G1, owner: A, state: Failed } }
      - resume: B
      - always: { for: 10m, expect: { group: G1, owner: A, state: Failed } }
      - move: { group: G1, to: B } # the failed group requires manual intervention
      - within: { time: 10s, expect: { group: G1, owner: B, state: Online } }

  - id: R-30-each-node-has-its-three-restarts
    cites: [R-30, R-18, P-12]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }]
    steps:
      - fail: R1
      - within: { time: 10s, expect: { resource: R1, state: Online } }
      - fail: R1
      - within: { time: 10s, expect: { resource: R1, state: Online } }
      - fail: R1
      - within: { time: 10s, expect: { resource: R1, state: Online } }
      - fail: R1
      - within: { time: 10s, expect: { group: G1, owner: B, state: Online } }
      - fail: R1
      - within: { time: 10s, expect: { group: G1, owner: B, state: Online } }
      - fail: R1
      - within: { time: 10s, expect: { group: G1, owner: B, state: Online } }
      - fail: R1
      - within: { time: 10s, expect: { group: G1, owner: B, state: Online } }
      - fail: R1
      - within: { time: 10s, expect: { group: G1, owner: A, state: Online } }

  - id: R-18-it-starts-on-one-node-only
    cites: [R-18, R-12, P-12]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1, behaviour: { onlineOn: [A] } }] }]
    steps:
      - move: { group: G1, to: B }
      - within: { time: 2m, expect: { group: G1, owner: A, state: Online } } # after four failures on B
      - expect: { event: 1069, on: B, about: R1, since: start, count: 4 }
      - always: { for: 5m, expect: { group: G1, owner: A, state: Online } }

  - id: R-12-what-depends-on-a-failed-start-is-not-left-pending
    cites: [R-12, R-10, R-22]
    given:
      nodes: [A, B]
      groups:
        - name: G1
          owner: A
          resources:
            [
              { name: Base, affectGroup: false, behaviour: { online: fails } },
              { name: Top, dependsOn: [Base] },
            ]
    steps:
      - offline: { group: G1 }
      - within: { time: 10s, expect: { group: G1, state: Offline } }
      - online: { group: G1 }
      - within: { time: 30s, expect: { group: G1, state: Failed } }
      - wait: 30s
      - expect: { resource: Base, state: Failed }
      - expect: { resource: Top, state: Offline }
      - expect: { event: 1069, about: Base, since: start, count: 4 }
      - expect: { event: 1069, about: Top, since: start, count: 0 }
      - set: { resource: Base, behaviour: {} }
      - online: { resource: Top }
      - within: { time: 10s, expect: { group: G1, state: Online } }

  - id: R-22-the-restart-waits-for-a-dependent-that-does-not-stop
    cites: [R-22, R-15]
    given:
      nodes: [A, B]
      groups:
        - name: G1
          owner: A
          resources:
            [
              { name: Base },
              { name: Top, dependsOn: [Base], pendingTimeout: 60s, behaviour: { offline: silent } },
            ]
    steps:
      - fail: Base
      - always: { for: 59s, expect: { resource: Top, state: Offline Pending } }
      - expect: { resource: Base, stateNot: Online }
      - within: { time: 10s, expect: { group: G1, owner: A, state: Online } }

  - id: R-30-two-failures-at-once-are-one-failover
    cites: [R-30a, G-8, P-14]
    given:
      nodes: [A, B, C]
      groups:
        - name: G1
          owner: A
          failover: { threshold: 2 }
          preferredOwners: [A, B, C]
          resources: [{ name: R1, threshold: 0 }, { name: R2, threshold: 0 }]
    steps:
      - offline: { group: G1 }
      - within: { time: 10s, expect: { group: G1, state: Offline } }
      - online: { group: G1 }
      - within: { time: 10s, expect: { group: G1, state: Online } }
      - fault: { kind: crash, resource: R1 } # both resources are polled at the same time
      - fault: { kind: crash, resource: R2 }
      - within: { time: 10s, expect: { group: G1, owner: B, state: Online } }
      - always: { for: 1m, expect: { group: G1, owner: B, state: Online } }
      - fail: R1 # the second of two allowed failovers
      - within: { time: 10s, expect: { group: G1, owner: C, state: Online } }

  - id: R-53-no-restart-where-it-may-not-run
    cites: [R-53, R-52]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }, { name: R2 }] }]
    steps:
      - offline: { group: G1 }
      - within: { time: 10s, expect: { group: G1, state: Offline } }
      - set: { resource: R2, possibleOwners: [B] }
      - online: { resource: R1 }
      - within: { time: 10s, expect: { resource: R1, owner: A, state: Online } }
      - fail: R1
      - within: { time: 20s, expect: { resource: R1, owner: B, state: Online } }

  - id: R-52-no-start-where-it-may-not-run
    cites: [R-52]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }, { name: R2 }] }]
    steps:
      - offline: { group: G1 }
      - within: { time: 10s, expect: { group: G1, state: Offline } }
      - set: { resource: R1, possibleOwners: [B] }
      - refused: { step: { online: { resource: R1 } }, code: owner.notPossible }
      - online: { resource: R2 }
      - within: { time: 10s, expect: { group: G1, owner: A, state: Partially Online } }
      - move: { group: G1, to: B }
      - within: { time: 10s, expect: { resource: R2, state: Online, owner: B } }
      - online: { resource: R1 }
      - within: { time: 10s, expect: { group: G1, owner: B, state: Online } }

  - id: R-54-monitor-crashes-count-as-failures
    cites: [R-54, R-30]
    given:
      nodes: [A, B]
      quorum: { kind: disk, owner: B }
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }, { name: R2, separateMonitor: true }] }]
    steps:
      - fault: { kind: monitorCrash, node: A }
      - within: { time: 10s, expect: { group: G1, owner: A, state: Online } }
      - fault: { kind: monitorCrash, node: A }
      - within: { time: 10s, expect: { group: G1, owner: A, state: Online } }
      - fault: { kind: monitorCrash, node: A }
      - within: { time: 10s, expect: { group: G1, owner: A, state: Online } }
      - fault: { kind: monitorCrash, node: A }
      - within: { time: 20s, expect: { group: G1, owner: B, state: Online } }

  - id: R-54-a-dependent-in-a-monitor-of-its-own-goes-offline
    cites: [R-54, R-44, R-22]
    given:
      nodes: [A, B]
      groups:
        - name: G1
          owner: A
          resources:
            [
              { name: Base },
              { name: Top, dependsOn: [Base], separateMonitor: true, behaviour: { onlineAfter: 20s } },
            ]
    steps:
      - fault: { kind: monitorCrash, node: A }
      - never: { for: 20s, expect: { resource: Top, state: Failed } }
      - within: { time: 10s, expect: { group: G1, owner: A, state: Online } }
      - expect: { event: 1069, about: Base, count: 1 }
      - expect: { event: 1069, about: Top, count: 0 }

  - id: R-49-a-threshold-that-is-lowered-counts-what-was
    cites: [R-49, R-40]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }]
    steps:
      - fail: R1
      - at: 1m
      - fail: R1
      - at: 2m
      - set: { resource: R1, threshold: 2 }
      - fail: R1 # the third failure in 15 minutes exceeds the threshold of two
      - within: { time: 10s, expect: { group: G1, owner: B, state: Online } }

  - id: R-25-a-dependency-on-itself
    cites: [R-25]
    given:
      nodes: [A, B]
      groups:
        - {
            name: G1,
            owner: A,
            resources: [{ name: R1 }, { name: R2, dependsOn: [R1] }, { name: R3, dependsOn: [R2] }],
          }
    steps:
      - refused: { step: { addDependency: { from: R1, on: R3 } }, code: resource.notOffline }
      - offline: { group: G1 }
      - within: { time: 10s, expect: { group: G1, state: Offline } }
      - refused: { step: { addDependency: { from: R1, on: R1 } }, code: resource.cycle }
      - refused: { step: { addDependency: { from: R1, on: R3 } }, code: resource.cycle }
      - addDependency: { from: R3, on: R1 } # two paths to one resource do not form a cycle
      - online: { resource: R3 }
      - within: { time: 10s, expect: { group: G1, state: Online } }
      - expect: { started: [R1, R2, R3] }

  - id: G-8-the-target-dies-while-the-group-is-stopping
    cites: [G-8, P-20, P-33]
    given:
      nodes: [A, B, C]
      quorum: { kind: disk, owner: A }
      groups: [{ name: G1, owner: A, resources: [{ name: R1, behaviour: { offlineAfter: 60s } }] }]
    steps:
      - move: { group: G1, to: B }
      - wait: 5s
      - fault: { kind: power, node: B }
      - within: { time: 80s, expect: { group: G1, ownerIn: [A, C], state: Online } }

  - id: G-8-the-owner-dies-while-the-group-is-leaving
    cites: [G-8, N-21]
    given:
      nodes: [A, B]
      quorum: { kind: disk, owner: B }
      groups: [{ name: G1, owner: A, resources: [{ name: R1, behaviour: { offlineAfter: 60s } }] }]
    steps:
      - move: { group: G1, to: B }
      - wait: 5s
      - fault: { kind: power, node: A }
      - always: { for: 7.1s, expect: { group: G1, ownerNot: B } } # the failure is not detected yet
      - within: { time: 20s, expect: { group: G1, owner: B, state: Online } }

  - id: G-8-the-new-owner-dies-while-the-group-comes-online
    cites: [G-8, N-21, R-7]
    given:
      nodes: [A, B]
      quorum: { kind: disk, owner: A }
      groups: [{ name: G1, owner: A, resources: [{ name: R1, behaviour: { onlineAfter: 60s } }] }]
    steps:
      - move: { group: G1, to: B }
      - within: { time: 5s, expect: { resource: R1, state: Online Pending, owner: B } }
      - fault: { kind: power, node: B }
      - within: { time: 15s, expect: { group: G1, owner: A } }
      - within: { time: 65s, expect: { group: G1, owner: A, state: Online } }

  - id: G-12-an-administrator-stops-a-resource-that-is-being-restarted
    cites: [G-12, R-29, R-17]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1, behaviour: { onlineAfter: 60s } }] }]
    steps:
      - fail: R1
      - wait: 30s
      - expect: { resource: R1, state: Online Pending }
      - offline: { group: G1 }
      - within: { time: 10s, expect: { resource: R1, state: Offline } }
      - always: { for: 10m, expect: { resource: R1, state: Offline, owner: A } }

  - id: R-48-the-quiet-resource-comes-back-with-a-move
    cites: [R-48, R-50]
    given:
      nodes: [A, B]
      groups:
        [{ name: G1, owner: A, resources: [{ name: R1, threshold: 0, affectGroup: false }, { name: R2 }] }]
    steps:
      - fail: R1
      - wait: 1m
      - expect: { group: G1, state: Failed }
      - move: { group: G1, to: B }
      - within: { time: 10s, expect: { group: G1, owner: B, state: Online } }

  - id: R-39-a-node-failure-moves-what-is-not-restarted
    cites: [R-39, P-34, P-11]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, failover: { threshold: 0 }, resources: [{ name: R1, restart: false }] }]
    steps:
      - fault: { kind: power, node: A }
      - within: { time: 40s, expect: { group: G1, owner: B, state: Online } }

  - id: N-31-what-named-the-evicted-node-does-not-name-it-again
    cites: [N-31, N-28, P-13]
    given:
      nodes: [A, B, C]
      groups:
        [
          {
            name: G1,
            owner: A,
            preferredOwners: [A, B, C],
            resources: [{ name: R1, threshold: 0, possibleOwners: [A, B] }],
          },
        ]
    steps:
      - stopService: B
      - within: { time: 30s, expect: { node: B, state: Down } }
      - evict: B
      - add: B
      - within: { time: 10m, expect: { node: B, state: Up, nodeId: 4 } }
      - refused: { step: { move: { group: G1, to: B } }, code: owner.notPossible }
      - fail: R1
      - always: { for: 1m, expect: { group: G1, owner: A, state: Failed } }

  - id: N-34-what-came-to-a-hung-node-starts-when-it-recovers
    cites: [N-34, N-21]
    given:
      nodes: [A, B]
      quorum: { kind: disk, owner: A }
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }]
    steps:
      - fault: { kind: serviceHang, node: B }
      - fault: { kind: power, node: A }
      - wait: 40s
      - heal: { kind: serviceHang, node: B }
      - within: { time: 1m, expect: { group: G1, owner: B, state: Online } }
      - within: { time: 20s, expect: { group: Cluster Group, owner: B, state: Online } }

  - id: R-32-a-check-brought-forward-by-a-trouble-that-passed-comes-at-its-own-time
    cites: [R-32, Q-14]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: B, resources: [{ name: D1, type: Physical Disk, restart: false }] }]
    steps:
      - fault: { kind: sick, resource: D1, seenBy: isAlive }
      - fault: { kind: hba, node: B }
      - heal: { kind: hba, node: B }
      - within: { time: 61s, expect: { resource: D1, state: Failed } }
