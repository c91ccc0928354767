# yaml-language-server: $schema=../../public/scenario.schema.json
# Correct and incorrect responses to software failures. Each scenario measures 3 hours for 100 users per server.
cases:
  - id: F2-25-uninstalling-the-scanner-and-restarting-lets-the-quorum-move
    cites: [F2-25, K-2]
    given: &scanner
      nodes: [{ name: A, software: [filterDriver] }, B]
      quorum: { kind: disk, owner: A }
      evs: [{ name: EVS1, owner: B, users: 100 }]
    steps:
      - &moveQuorum { move: { group: Cluster Group, to: B } }
      - &isHalted { within: { time: 2m, expect: { node: B, service: Stopped } } }
      - at: 20m
      - &moveToB { move: { group: EVS1, to: B } }
      - wait: 5m
      - uninstall: { node: A, software: filterDriver }
      - reboot: A
      - at: 1h
      - move: { group: Cluster Group, to: A }
      - wait: 5m
      - *moveQuorum
      - at: 3h
      - expect: { group: Cluster Group, state: Online, owner: B }
      - expect: { event: 1073, since: start, count: 1 }
      - &allHaveMail { expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } }
      - expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 300, atMost: 360 }

  - id: F2-25-stopping-the-scanner-service-leaves-the-driver-loaded
    cites: [F2-25, K-2]
    given: *scanner
    steps:
      - *moveQuorum
      - *isHalted
      - at: 20m
      - *moveToB
      - wait: 5m
      - run: { line: net stop VirusScanner, on: A }
      - at: 65m
      - *moveQuorum
      - *isHalted
      - at: 3h
      - expect: { group: Cluster Group, state: Online, owner: A }
      - expect: { event: 1073, since: start, count: 2 }
      - *allHaveMail
      - expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 490, atMost: 570 }

  - id: F2-26-disabling-offloading-and-restarting-ends-the-disconnections
    cites: [F2-26, K-47]
    given: &twoNodes { nodes: [A, B], evs: [{ name: EVS1, owner: A, users: 100 }] }
    steps:
      - fault: { kind: offloading, node: A }
      - at: 20m
      - expect: { complaint: disconnects, about: EVS1 }
      - *moveToB
      - wait: 5m
      - heal: { kind: offloading, node: A }
      - reboot: A
      - at: 1h
      - move: { group: EVS1, to: A }
      - at: 3h
      - expect: { complaint: disconnects, is: false }
      - *allHaveMail
      - expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 310, atMost: 370 }

  - id: F2-26-updating-the-other-node-leaves-no-healthy-node
    cites: [F2-26, K-48]
    given: *twoNodes
    steps:
      - fault: { kind: offloading, node: A }
      - at: 20m
      - fault: { kind: offloading, node: B }
      - reboot: B
      - at: 1h
      - *moveToB
      - at: 3h
      - expect: { group: EVS1, state: Online, owner: B }
      - expect: { complaint: disconnects, about: EVS1 }
      - expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 480, atMost: 560 }

  - id: F2-31-restarting-the-passive-node-first-provides-a-fresh-store-process
    cites: [F2-31]
    given: &twoStorageGroups { nodes: [A, B], evs: [{ name: EVS1, owner: A, users: 100, storageGroups: 2 }] }
    steps:
      - fault: { kind: memoryFragmented }
      - at: 20m
      - expect: { event: 9582, on: A }
      - expect: { complaint: slow, about: EVS1 }
      - reboot: B
      - at: 35m
      - *moveToB
      - at: 3h
      - expect: { complaint: slow, is: false }
      - *allHaveMail
      - expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 150, atMost: 180 }

  - id: F2-31-moving-to-a-fragmented-node-leaves-stores-dismounted
    cites: [F2-31]
    given: *twoStorageGroups
    steps:
      - fault: { kind: memoryFragmented }
      - at: 20m
      - *moveToB
      - at: 3h
      - expect: { resource: IS (EVS1), state: Online, owner: B }
      - expect: { usersWithMail: { evs: EVS1 }, atMost: 50 }
      - expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 7500, atMost: 8700 }

  - id: F2-64-ignoring-the-mta-alert-costs-nothing
    cites: [F2-64, L-19]
    given: &twoServers
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A, users: 100 }, { name: EVS2, owner: B, users: 100 }]
    steps:
      - fault: { kind: mtaAlert }
      - expect: { exists: { resource: MTA (EVS2) }, is: false }
      # The global catalog happens to be unavailable for 10 minutes.
      - at: 20m
      - fault: { kind: domainController }
      - at: 30m
      - heal: { kind: domainController }
      - at: 3h
      - *allHaveMail
      - expect: { event: 1069, since: start, count: 0 }
      - expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 10, atMost: 30 }

  - id: F2-64-restarting-every-node-without-a-global-catalog-stops-exchange
    cites: [F2-64, O-59]
    given: *twoServers
    steps:
      - fault: { kind: mtaAlert }
      - at: 20m
      - fault: { kind: domainController }
      - reboot: A
      - reboot: B
      - at: 30m
      - expect: { usersWithMail: {}, atMost: 0 }
      - heal: { kind: domainController }
      # The Cluster service could not log on at startup, so someone must start it manually.
      - at: 45m
      - expect: { usersWithMail: {}, atMost: 0 }
      - startService: A
      - wait: 1m
      - startService: B
      - at: 3h
      - *allHaveMail
      - expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 2400, atMost: 2800 }

  - id: N-36-a-hung-cluster-service-monitors-nothing-until-it-recovers
    cites: [N-34, N-36, E-42]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A, users: 100 }] }
    steps:
      - run: cluster /prop HangRecoveryAction=0
      - fault: { kind: serviceHang, node: A }
      - fault: { kind: hangs, resource: IS (EVS1) }
      - always: { for: 30m, expect: { group: EVS1, owner: A, state: Online } }
      - expect: { usersWithMail: { evs: EVS1 }, atMost: 0 }
      - heal: { kind: serviceHang, node: A }
      - within: { time: 10m, expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } }

  - id: V-74-a-failed-health-check-is-in-the-application-log
    cites: [V-74]
    given: *twoServers
    steps:
      - fault: { kind: sick, resource: SMTP (EVS2) }
      - within: { time: 2m, expect: { event: 1005, source: MSExchangeCluster, log: Application, on: B } }

  - id: L-11-users-of-a-saturated-node-complain-without-downtime
    cites: [L-11]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A, users: 4000 }, { name: EVS2, owner: B, users: 900 }]
    steps:
      - always: { for: 10m, expect: { complaint: slow, is: false } }
      - move: { group: EVS2, to: A }
      - wait: 15m
      - expect: { complaint: slow, about: EVS1 }
      - expect: { complaint: slow, about: EVS2 }
      - expect: { lostUserMinutes: { evs: EVS1 }, atMost: 0 }
      - move: { group: EVS2, to: B }
      - wait: 15m
      - expect: { complaint: slow, is: false }

  - id: F2-31-the-store-warns-every-hour-until-its-node-restarts
    cites: [F2-31]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A }] }
    steps:
      - fault: { kind: memoryFragmented }
      - wait: 150m
      - reboot: B
      - wait: 3h
      - expect: { event: 9582, on: A, count: 6 }
      - expect: { event: 9582, on: B, count: 3 }
