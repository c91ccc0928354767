# yaml-language-server: $schema=../../public/scenario.schema.json
# Resource states, start and stop order, and dependencies (R-3 to R-27).
certification: [70-223.cluster-service]
cases:
  - id: R-3-states-on-the-way-up-and-down
    cites: [R-3, R-4, R-7, R-8, R-11, R-14]
    given:
      nodes: [A, B]
      groups:
        - {
            name: G1,
            owner: A,
            resources: [{ name: R1, behaviour: { onlineAfter: 30s, offlineAfter: 20s } }],
          }
    steps:
      - expect: { resource: R1, state: Online }
      - offline: { resource: R1 }
      - always: { for: 19s, expect: { resource: R1, state: Offline Pending } }
      - within: { time: 2s, expect: { resource: R1, state: Offline } }
      - online: { resource: R1 }
      - always: { for: 29s, expect: { resource: R1, state: Online Pending } }
      - within: { time: 2s, expect: { resource: R1, state: Online } }

  - id: R-5-failed-is-not-offline
    cites: [R-5, R-4, R-16]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1, restart: false }, { name: R2 }] }]
    steps:
      - fail: R1
      - offline: { resource: R2 }
      - within: { time: 10s, expect: { resource: R2, state: Offline } }
      - expect: { resource: R1, state: Failed }
      - expect: { event: 1069, source: ClusSvc, on: A, about: R1, since: start, count: 1 }
      - expect: { event: 1069, about: R2, since: start, count: 0 }
      - refused: { step: { fail: R2 }, code: resource.notOnline } # only online resources can fail

  - id: R-10-a-failed-resource-comes-online-on-request
    cites: [R-10, R-50]
    given:
      nodes: [A, B]
      groups:
        [
          {
            name: G1,
            owner: A,
            resources: [{ name: Base, restart: false }, { name: Top, dependsOn: [Base] }],
          },
        ]
    steps:
      - fail: Base
      - within: { time: 5s, expect: { resource: Top, state: Offline } }
      - always: { for: 30m, expect: { resource: Base, state: Failed } }
      - online: { resource: Top } # also starts its dependencies, including failed ones
      - within: { time: 10s, expect: { group: G1, owner: A, state: Online } }
      - expect: { started: [Base, Top] }

  - id: R-12-a-reported-failure
    cites: [R-12]
    given:
      nodes: [A, B]
      groups:
        [{ name: G1, owner: A, resources: [{ name: R1, restart: false, behaviour: { online: fails } }] }]
    steps:
      - offline: { resource: R1 }
      - within: { time: 10s, expect: { resource: R1, state: Offline } }
      - online: { resource: R1 }
      - within: { time: 10s, expect: { resource: R1, state: Failed } }
      - expect: { event: 1069, about: R1, since: start, count: 1 }
      - expect: { event: 1145, about: R1, since: start, count: 0 }

  - id: R-12-a-silent-resource-fails-after-its-pending-timeout
    cites: [R-12, R-43]
    given:
      nodes: [A, B]
      groups:
        [{ name: G1, owner: A, resources: [{ name: R1, restart: false, behaviour: { online: silent } }] }]
    steps:
      - offline: { resource: R1 }
      - within: { time: 10s, expect: { resource: R1, state: Offline } }
      - online: { resource: R1 }
      - always: { for: 179s, expect: { resource: R1, state: Online Pending } }
      - within: { time: 2s, expect: { resource: R1, state: Failed } }
      - expect: { event: 1145, source: ClusSvc, on: A, about: R1, since: start }
      - expect: { event: 1069, source: ClusSvc, on: A, about: R1, since: start }

  - id: R-12-three-restarts-of-a-silent-resource-take-twelve-minutes
    cites: [R-12, R-17, R-18, R-43]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1, behaviour: { online: silent } }] }]
    steps:
      - fail: R1 # three restarts of 180 s each follow
      - always: { for: 539s, expect: { resource: R1, owner: A } }
      - within: { time: 3s, expect: { resource: R1, owner: B } }
      - expect: { event: 1145, on: A, about: R1, since: start, count: 3 }

  - id: R-13-an-offline-request-ends-an-online-request
    cites: [R-13, R-7]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1, behaviour: { onlineAfter: 2m } }] }]
    steps:
      - offline: { resource: R1 }
      - within: { time: 10s, expect: { resource: R1, state: Offline } }
      - online: { resource: R1 }
      - wait: 30s
      - expect: { resource: R1, state: Online Pending }
      - offline: { group: G1 }
      - within: { time: 10s, expect: { resource: R1, state: Offline } }
      - always: { for: 5m, expect: { resource: R1, state: Offline } }
      - expect: { event: 1069, about: R1, since: start, count: 0 }

  - id: R-15-a-stop-without-an-answer-is-ended-by-force
    cites: [R-15, R-8]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1, behaviour: { offline: silent } }] }]
    steps:
      - offline: { resource: R1 }
      - always: { for: 179s, expect: { resource: R1, state: Offline Pending } }
      - within: { time: 2s, expect: { resource: R1, state: Offline } }
      - expect: { group: G1, owner: A, state: Offline }

  - id: R-15-a-move-waits-for-the-forced-end
    cites: [R-15, P-33]
    given:
      nodes: [A, B]
      groups:
        - name: G1
          owner: A
          resources: [{ name: R1, pendingTimeout: 60s, behaviour: { offline: silent } }, { name: R2 }]
    steps:
      - move: { group: G1, to: B }
      - always: { for: 59s, expect: { group: G1, owner: A, state: Pending } }
      - expect: { resource: R2, state: Offline }
      - within: { time: 10s, expect: { group: G1, owner: B, state: Online } }

  - id: R-15-what-hangs-is-ended-by-force
    cites: [R-15]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1, pendingTimeout: 30s }] }]
    steps:
      - fault: { kind: hangs, resource: R1 }
      - offline: { group: G1 }
      - always: { for: 29s, expect: { resource: R1, state: Offline Pending } }
      - within: { time: 2s, expect: { resource: R1, state: Offline } }

  - id: R-20-a-diamond-of-dependencies
    cites: [R-20, R-26]
    given:
      nodes: [A, B]
      groups:
        - name: G1
          owner: A
          resources:
            - { name: Base }
            - { name: Left, dependsOn: [Base] }
            - { name: Right, dependsOn: [Base], behaviour: { onlineAfter: 40s, offlineAfter: 30s } }
            - { name: Top, dependsOn: [Left, Right] }
    steps:
      - offline: { group: G1 }
      - always: { for: 29s, expect: { resource: Base, stateNot: Offline } } # Base waits for Right
      - within: { time: 5s, expect: { group: G1, state: Offline } }
      - online: { group: G1 }
      - always: { for: 39s, expect: { resource: Top, state: Online Pending } }
      - within: { time: 10s, expect: { group: G1, state: Online } }
      - expect: { started: [Base, Left, Top] }
      - expect: { started: { together: [Left, Right] } }

  - id: R-22-a-failure-reaches-the-whole-tree-above
    cites: [R-22, R-20]
    given:
      nodes: [A, B]
      groups:
        - name: G1
          owner: A
          resources:
            - { name: Base, restart: false }
            - { name: Middle, dependsOn: [Base] }
            - { name: Top, dependsOn: [Middle] }
            - { name: Other }
    steps:
      - fail: Base
      - within: { time: 10s, expect: { resource: Middle, state: Offline } }
      - expect: { resource: Top, state: Offline }
      - expect: { resource: Base, state: Failed }
      - always: { for: 5m, expect: { resource: Other, state: Online, owner: A } }
      - expect: { event: 1069, about: Top, since: start, count: 0 }
      - online: { resource: Base }
      - within: { time: 15s, expect: { group: G1, owner: A, state: Online } } # dependents are restarted too

  - id: R-22-who-was-offline-stays-offline
    cites: [R-22, R-24, G-12]
    given:
      nodes: [A, B]
      groups:
        - name: G1
          owner: A
          resources: [{ name: Base }, { name: One, dependsOn: [Base] }, { name: Two, dependsOn: [Base] }]
    steps:
      - offline: { resource: Two }
      - within: { time: 5s, expect: { resource: Two, state: Offline } }
      - fail: Base
      - wait: 10s
      - expect: { resource: Base, state: Online }
      - expect: { resource: One, state: Online }
      - always: { for: 1m, expect: { resource: Two, state: Offline } }

  - id: R-22-a-failure-while-the-dependent-is-on-its-way-up
    cites: [R-22, R-12]
    given:
      nodes: [A, B]
      groups:
        - name: G1
          owner: A
          resources: [{ name: Base }, { name: Top, dependsOn: [Base], behaviour: { onlineAfter: 60s } }]
    steps:
      - offline: { resource: Top }
      - within: { time: 5s, expect: { resource: Top, state: Offline } }
      - online: { resource: Top }
      - wait: 50s
      - fail: Base
      - never: { for: 60s, expect: { resource: Top, state: Online } } # Top starts over after Base restarts
      - within: { time: 10s, expect: { group: G1, owner: A, state: Online } }
      - expect: { event: 1069, about: Top, since: start, count: 0 }

  - id: R-26-siblings-start-at-the-same-time
    cites: [R-26]
    given:
      nodes: [A, B]
      groups:
        - name: G1
          owner: A
          resources:
            - { name: S1, behaviour: { onlineAfter: 30s, offlineAfter: 30s } }
            - { name: S2, behaviour: { onlineAfter: 30s, offlineAfter: 30s } }
            - { name: S3, behaviour: { onlineAfter: 30s, offlineAfter: 30s } }
    steps:
      - offline: { group: G1 }
      - within: { time: 31s, expect: { group: G1, state: Offline } } # the resources stop in parallel
      - online: { group: G1 }
      - within: { time: 31s, expect: { group: G1, state: Online } }
      - expect: { started: { together: [S1, S2, S3] } }

  - id: R-26-exchange-resources-start-side-by-side
    cites: [R-26, E-20]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A }] }
    steps:
      - move: { group: EVS1, to: B }
      - within: { time: 5m, expect: { group: EVS1, owner: B, state: Online } }
      - expect: { started: ["IP (EVS1)", "Name (EVS1)", "SA (EVS1)", "IS (EVS1)", "Search (EVS1)"] }
      - expect:
          {
            started:
              { together: ["IS (EVS1)", "MTA (EVS1)", "Routing (EVS1)", "SMTP (EVS1)", "HTTP (EVS1)"] },
          }
      - expect: { started: { together: ["IP (EVS1)", "Disk (EVS1)"] } }

  - id: R-27-deleting-takes-the-dependents-along
    cites: [R-27, R-28]
    given:
      nodes: [A, B]
      groups:
        - name: G1
          owner: A
          resources:
            - { name: Base }
            - { name: Middle, dependsOn: [Base] }
            - { name: Top, dependsOn: [Middle] }
            - { name: Other }
    steps:
      - refused: { step: { delete: { resource: Base } }, code: resource.notOffline }
      - offline: { resource: Base }
      - within: { time: 10s, expect: { resource: Base, state: Offline } }
      - delete: { resource: Base }
      - expect: { exists: { resource: Base }, is: false }
      - expect: { exists: { resource: Middle }, is: false }
      - expect: { exists: { resource: Top }, is: false }
      - expect: { exists: { resource: Other }, is: true }
      - expect: { group: G1, state: Online }

  - id: R-16-a-failed-state-is-seen-though-it-lasts-no-time
    cites: [R-16, R-17, R-35]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }]
    steps:
      - fault: { kind: sick, resource: R1, seenBy: looksAlive }
      - within: { time: 5s, expect: { resource: R1, state: Failed, owner: A } }
      - within: { time: 2s, expect: { resource: R1, state: Online } }
      - fail: R1
      - within: { time: 1s, expect: { resource: R1, state: Failed } } # the restart begins at the same time
      - never: { for: 30s, expect: { resource: R1, state: Failed } }
