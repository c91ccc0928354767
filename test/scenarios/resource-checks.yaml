# yaml-language-server: $schema=../../public/scenario.schema.json
# Resource Monitors, health checks, possible owners and resource types (R-28 to R-38, R-52 to R-58).
certification: [70-223.cluster-service]
cases:
  - id: R-28-a-separate-monitor-takes-effect-at-the-next-start
    cites: [R-28, R-44, R-54]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }]
    steps:
      - set: { resource: R1, separateMonitor: true }
      - fault: { kind: monitorCrash, node: A } # the resource is still in the shared monitor
      - expect: { event: 1069, about: R1, count: 1 }
      - within: { time: 20s, expect: { group: G1, owner: A, state: Online } }
      - fault: { kind: monitorCrash, node: A } # the resource restarted in a separate monitor
      - always: { for: 1m, expect: { resource: R1, state: Online } }

  - id: R-28-kerberos-requires-an-offline-resource
    cites: [R-28]
    given:
      nodes: [A, B]
      groups:
        - name: G1
          owner: A
          resources: [{ name: IP1, type: IP Address }, { name: NN1, type: Network Name, dependsOn: [IP1] }]
    steps:
      - refused: { step: { run: cluster res NN1 /priv RequireKerberos=1 }, code: resource.notOffline }
      - offline: { resource: NN1 }
      - within: { time: 10s, expect: { resource: NN1, state: Offline } }
      - run: cluster res NN1 /priv RequireKerberos=1
      - online: { resource: NN1 }
      - within: { time: 10s, expect: { resource: NN1, state: Online } }

  - id: R-29-taking-offline-by-hand-is-no-failure
    cites: [R-29]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1, threshold: 0 }] }]
    steps:
      - offline: { resource: R1 }
      - within: { time: 10s, expect: { resource: R1, state: Offline } }
      - online: { resource: R1 }
      - within: { time: 10s, expect: { resource: R1, state: Online } }
      - run: 'cluster res "R1" /offline /wait'
      - within: { time: 10s, expect: { resource: R1, state: Offline } }
      - run: 'cluster res "R1" /online /wait'
      - within: { time: 10s, expect: { group: G1, owner: A, state: Online } }
      - expect: { event: 1069, about: R1, since: start, count: 0 }

  - id: R-31-the-cursory-check-comes-every-5-seconds
    cites: [R-31, R-34, R-38]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1, restart: false }] }]
    steps:
      - offline: { resource: R1 }
      - within: { time: 10s, expect: { resource: R1, state: Offline } }
      - online: { resource: R1 }
      - within: { time: 10s, expect: { resource: R1, state: Online } }
      - wait: 5.5s # between two polls
      - fault: { kind: sick, resource: R1, seenBy: looksAlive }
      - always: { for: 4.4s, expect: { resource: R1, state: Online } }
      - within: { time: 200ms, expect: { resource: R1, state: Failed } } # IsAlive runs immediately
      - expect: { event: 1069, source: ClusSvc, on: A, about: R1, count: 1 }

  - id: R-32-the-thorough-check-comes-every-60-seconds
    cites: [R-32, R-35, R-38]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1, restart: false }] }]
    steps:
      - offline: { resource: R1 }
      - within: { time: 10s, expect: { resource: R1, state: Offline } }
      - online: { resource: R1 }
      - within: { time: 10s, expect: { resource: R1, state: Online } }
      - wait: 61s # just after a poll
      - fault: { kind: sick, resource: R1, seenBy: isAlive }
      - always: { for: 58s, expect: { resource: R1, state: Online } }
      - within: { time: 2s, expect: { resource: R1, state: Failed } }

  - id: R-33-a-resources-own-interval
    cites: [R-33]
    given:
      nodes: [A, B]
      groups:
        - name: G1
          owner: A
          resources:
            - { name: Often, restart: false, isAlive: 10s }
            - { name: Seldom, restart: false, isAlive: 10m }
            - { name: Lazy, restart: false, looksAlive: 40s }
            - { name: Usual, restart: false }
    steps:
      - offline: { group: G1 }
      - within: { time: 10s, expect: { group: G1, state: Offline } }
      - online: { group: G1 }
      - within: { time: 10s, expect: { group: G1, state: Online } }
      - fault: { kind: sick, resource: Often, seenBy: isAlive }
      - fault: { kind: sick, resource: Seldom, seenBy: isAlive }
      - fault: { kind: sick, resource: Lazy, seenBy: looksAlive }
      - fault: { kind: sick, resource: Usual, seenBy: isAlive }
      - within: { time: 11s, expect: { resource: Often, state: Failed } }
      - expect: { resource: Usual, state: Online }
      - at: 45s
      - expect: { resource: Lazy, state: Failed }
      - expect: { resource: Usual, state: Online }
      - at: 63s
      - expect: { resource: Usual, state: Failed }
      - expect: { resource: Seldom, state: Online }
      - at: 590s
      - expect: { resource: Seldom, state: Online }
      - at: 603s
      - expect: { resource: Seldom, state: Failed }

  - id: R-33-an-interval-may-change-while-the-resource-is-online
    cites: [R-33]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1, restart: false, isAlive: 1h, looksAlive: 1h }] }]
    steps:
      - fault: { kind: sick, resource: R1, seenBy: isAlive }
      - set: { resource: R1, isAlive: 20s }
      - within: { time: 20s, expect: { resource: R1, state: Failed } }

  - id: R-35-a-bad-check-fails-the-resource-and-restarts-it
    cites: [R-35, R-16, R-17]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: Base }, { name: Top, dependsOn: [Base] }] }]
    steps:
      - fault: { kind: sick, resource: Base, seenBy: isAlive }
      - within: { time: 60s, expect: { event: 1069, about: Base, count: 1 } }
      - within: { time: 10s, expect: { group: G1, owner: A, state: Online } }
      - always: { for: 5m, expect: { group: G1, owner: A, state: Online } } # the faulty process has exited
      - expect: { event: 1069, since: start, count: 1 }

  - id: R-36-a-store-that-crashes-signals-at-once
    cites: [R-36, E-40, E-45]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A }] }
    steps:
      - fault: { kind: crash, resource: "IS (EVS1)" }
      - within: { time: 1s, expect: { resource: "IS (EVS1)", stateNot: Online } } # detected without polling
      - expect: { event: 1069, on: A, about: "IS (EVS1)", count: 1 }
      - within: { time: 5m, expect: { group: EVS1, owner: A, state: Online } }

  - id: R-36-a-polled-resource-that-crashes-waits-for-its-poll
    cites: [R-36, R-38, R-31]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1, restart: false }] }]
    steps:
      - offline: { resource: R1 }
      - within: { time: 10s, expect: { resource: R1, state: Offline } }
      - online: { resource: R1 }
      - within: { time: 10s, expect: { resource: R1, state: Online } }
      - wait: 10.5s
      - fault: { kind: crash, resource: R1 }
      - always: { for: 4.4s, expect: { resource: R1, state: Online } }
      - within: { time: 200ms, expect: { resource: R1, state: Failed } }

  - id: R-52-only-where-all-its-resources-may-run
    cites: [R-52, P-20]
    given:
      nodes: [A, B, C]
      groups:
        - name: G1
          owner: B
          resources:
            [{ name: R1, possibleOwners: [A, B], threshold: 0 }, { name: R2, possibleOwners: [B, C] }]
    steps:
      - refused: { step: { move: { group: G1, to: A } }, code: owner.notPossible }
      - refused: { step: { move: { group: G1, to: C } }, code: 5071 }
      - refused: { step: { move: { group: G1, to: best } }, code: group.noTarget }
      - fail: R1
      - always: { for: 5m, expect: { group: G1, owner: B, state: Failed } }

  - id: R-53-nodes-that-are-no-possible-owner-are-skipped
    cites: [R-53, P-14]
    given:
      nodes: [A, B, C, D]
      groups:
        - name: G1
          owner: A
          preferredOwners: [A, B, C, D]
          resources: [{ name: R1, threshold: 0 }, { name: R2, possibleOwners: [A, D] }]
    steps:
      - fail: R1
      - within: { time: 10s, expect: { group: G1, owner: D, state: Online } }
      - fault: { kind: power, node: D }
      - within: { time: 40s, expect: { group: G1, owner: A, state: Online } }

  - id: R-54-the-monitor-takes-the-cluster-name-along-but-not-the-cluster
    cites: [R-54]
    given:
      nodes: [A, B]
      quorum: { kind: disk, owner: A }
      groups:
        - name: G1
          owner: A
          resources: [{ name: Base }, { name: Top, dependsOn: [Base] }]
    steps:
      - fault: { kind: monitorCrash, node: A }
      - expect: { event: 1069, about: Cluster Name, count: 1 }
      - within: { time: 30s, expect: { group: Cluster Group, owner: A, state: Online } }
      - within: { time: 10s, expect: { group: G1, owner: A, state: Online } }
      - expect: { node: A, state: Up, service: Running }
      - expect: { quorum: {}, owner: A, held: true }

  - id: R-55-dependencies-that-types-demand
    cites: [R-55]
    given:
      nodes: [A, B]
      groups:
        - name: G1
          owner: A
          resources:
            - { name: IP1, type: IP Address }
            - { name: NN1, type: Network Name, dependsOn: [IP1] }
            - { name: PD1, type: Physical Disk }
    steps:
      - refused:
          step: { create: { resource: { name: X, type: Network Name }, group: G1 } }
          code: resource.dependencyMissing
      - refused:
          step: { create: { resource: { name: X, type: Network Name, dependsOn: [PD1] }, group: G1 } }
          code: resource.dependencyMissing
      - refused:
          step: { create: { resource: { name: X, type: Print Spooler, dependsOn: [NN1] }, group: G1 } }
          code: resource.dependencyMissing
      - refused:
          step:
            {
              create:
                {
                  resource: { name: X, type: Distributed Transaction Coordinator, dependsOn: [PD1] },
                  group: G1,
                },
            }
          code: resource.dependencyMissing
      - refused:
          step: { create: { resource: { name: X, type: DHCP Service, dependsOn: [IP1] }, group: G1 } }
          code: resource.dependencyMissing
      - refused:
          step: { create: { resource: { name: X, type: WINS Service }, group: G1 } }
          code: resource.dependencyMissing
      - refused:
          step: { create: { resource: { name: X, type: MSMQ, dependsOn: [NN1, PD1] }, group: G1 } }
          code: resource.dependencyMissing
      - create: { resource: { name: Spooler, type: Print Spooler, dependsOn: [NN1, PD1] }, group: G1 }
      - create: { resource: { name: DHCP, type: DHCP Service, dependsOn: [PD1] }, group: G1 }
      - create: { resource: { name: WINS, type: WINS Service, dependsOn: [PD1] }, group: G1 }
      - create: { resource: { name: Queue, type: MSMQ, dependsOn: [IP1, NN1, PD1] }, group: G1 }
      - create: { resource: { name: Share, type: File Share }, group: G1 }
      - create: { resource: { name: Application, type: Generic Application }, group: G1 }
      - create: { resource: { name: Service, type: Generic Service }, group: G1 }
      - create: { resource: { name: Script, type: Generic Script }, group: G1 }
      - online: { group: G1 }
      - within: { time: 1m, expect: { group: G1, state: Online } }
      - offline: { resource: Spooler }
      - within: { time: 10s, expect: { resource: Spooler, state: Offline } }
      - refused: { step: { run: 'cluster res "Spooler" /removedep:"PD1"' }, code: resource.dependencyMissing }

  - id: R-56-only-a-disk-can-be-the-quorum
    cites: [R-56, Q-5]
    given:
      nodes: [A, B]
      quorum: { kind: disk, owner: A }
      groups:
        - {
            name: G1,
            owner: A,
            resources: [{ name: App }, { name: IP1, type: IP Address }, { name: PD1, type: Physical Disk }],
          }
    steps:
      - refused: { step: { run: 'cluster /quorum:"App"' }, code: quorum.typeCannot }
      - refused: { step: { run: 'cluster /quorum:"IP1"' }, code: quorum.typeCannot }
      - run: 'cluster /quorum:"PD1"'
      - expect: { quorum: {}, owner: A, held: true }
      - move: { group: G1, to: B }
      - within: { time: 30s, expect: { quorum: {}, owner: B, held: true } }

  - id: R-57-one-coordinator
    cites: [R-57]
    given:
      nodes: [A, B]
      groups:
        - name: G1
          owner: A
          resources:
            - { name: IP1, type: IP Address }
            - { name: NN1, type: Network Name, dependsOn: [IP1] }
            - { name: PD1, type: Physical Disk }
            - { name: DTC, type: Distributed Transaction Coordinator, dependsOn: [NN1, PD1] }
    steps:
      - refused:
          step:
            {
              create:
                {
                  resource:
                    { name: Second, type: Distributed Transaction Coordinator, dependsOn: [NN1, PD1] },
                  group: G1,
                },
            }
          code: resource.tooManyOfType
      - offline: { resource: DTC }
      - within: { time: 10s, expect: { resource: DTC, state: Offline } }
      - delete: { resource: DTC }
      - create:
          {
            resource: { name: Second, type: Distributed Transaction Coordinator, dependsOn: [NN1, PD1] },
            group: G1,
          }
      - expect: { exists: { resource: Second }, is: true }

  - id: R-58-a-name-does-not-need-dns
    cites: [R-58]
    given:
      nodes: [A, B]
      groups:
        - name: G1
          owner: A
          resources: [{ name: IP1, type: IP Address }, { name: NN1, type: Network Name, dependsOn: [IP1] }]
        - name: G2
          owner: A
          resources:
            - { name: IP2, type: IP Address }
            - { name: NN2, type: Network Name, dependsOn: [IP2], requireDns: true, restart: false }
    steps:
      - fault: { kind: dns }
      - always: { for: 1m, expect: { groups: "G*", allState: Online } } # online groups are unaffected
      - offline: { resource: NN1 }
      - offline: { resource: NN2 }
      - within: { time: 10s, expect: { resource: NN2, state: Offline } }
      - online: { resource: NN1 }
      - online: { resource: NN2 }
      - within: { time: 10s, expect: { resource: NN1, state: Online } }
      - within: { time: 10s, expect: { resource: NN2, state: Failed } }
      - expect: { event: 1196, source: ClusSvc, on: A, about: NN1 }

  - id: R-58-a-name-does-not-need-kerberos
    cites: [R-58]
    given:
      nodes: [A, B]
      groups:
        - name: G1
          owner: A
          resources:
            [
              { name: IP1, type: IP Address },
              { name: NN1, type: Network Name, dependsOn: [IP1], restart: false },
            ]
    steps:
      - offline: { resource: NN1 }
      - within: { time: 10s, expect: { resource: NN1, state: Offline } }
      - fault: { kind: domainController }
      - online: { resource: NN1 }
      - within: { time: 10s, expect: { resource: NN1, state: Online } }
      - offline: { resource: NN1 }
      - within: { time: 10s, expect: { resource: NN1, state: Offline } }
      - run: 'cluster res "NN1" /priv RequireKerberos=1'
      - online: { resource: NN1 }
      - within: { time: 10s, expect: { resource: NN1, state: Failed } }

  - id: F-10-users-wait-from-the-moment-the-store-hangs
    cites: [F-10, E-45]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A, users: 100 }] }
    steps:
      - fault: { kind: hangs, resource: "IS (EVS1)" }
      - always: { for: 170s, expect: { resource: "IS (EVS1)", state: Online } }
      - expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 283, atMost: 284 }
      - wait: 20m
      - expect: { resource: "IS (EVS1)", state: Online }
      - expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 300 }
