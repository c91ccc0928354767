# yaml-language-server: $schema=../../public/scenario.schema.json
# Virus scanners, firewalls, disabled services and network offloading on the nodes.
cases:
  - id: K-1-a-filter-driver-halts-the-node-that-receives-the-quorum
    cites: [K-1, K-3]
    given: &scannerOnA
      nodes: [{ name: A, software: [filterDriver] }, B]
      quorum: { kind: disk, owner: A }
      evs: [{ name: EVS1, owner: A, users: 100 }]
    steps:
      - always: { for: 1h, expect: { node: B, state: Up } }
      - &moveQuorum { move: { group: Cluster Group, to: B } }
      - &isHalted { within: { time: 2m, expect: { node: B, service: Stopped } } }
      - expect: { event: 1073, on: B }
      - within: { time: 5m, expect: { group: Cluster Group, state: Online, owner: A } }
      - expect: { lostUserMinutes: { evs: EVS1 }, is: 0 }

  - id: K-2-the-driver-stays-loaded-until-the-node-restarts
    cites: [K-2]
    given: *scannerOnA
    steps:
      - uninstall: { node: A, software: filterDriver }
      - *moveQuorum
      - *isHalted
      - within: { time: 10m, expect: { node: B, state: Up } }
      - reboot: A
      - wait: 20m
      - expect: { node: A, state: Up }
      - move: { group: Cluster Group, to: A }
      - within: { time: 2m, expect: { group: Cluster Group, state: Online, owner: A } }
      - *moveQuorum
      - always: { for: 5m, expect: { node: B, state: Up } }
      - expect: { group: Cluster Group, state: Online, owner: B }

  - id: K-2-a-restart-alone-loads-the-driver-again
    cites: [K-2]
    given: { nodes: [A, B, C], quorum: { kind: disk, owner: C } }
    steps:
      - install: { node: A, software: filterDriver }
      - run: { line: net stop VirusScanner, on: A }
      - reboot: A
      - wait: 15m
      - move: { group: Cluster Group, to: A }
      - within: { time: 2m, expect: { group: Cluster Group, state: Online, owner: A } }
      - *moveQuorum
      - *isHalted
      - expect: { node: C, state: Up }

  - id: K-1-a-node-without-power-holds-no-handles
    cites: [K-1]
    given: *scannerOnA
    steps:
      - fault: { kind: power, node: A }
      - always: { for: 10m, expect: { node: B, service: Running } }
      - expect: { group: EVS1, state: Online, owner: B }

  - id: K-1-a-majority-node-set-has-no-quorum-disk-to-hold
    cites: [K-1]
    given: { nodes: [{ name: A, software: [filterDriver] }, B, C], quorum: mns }
    steps:
      - *moveQuorum
      - always: { for: 5m, expect: { node: B, state: Up } }
      - expect: { group: Cluster Group, state: Online, owner: B }

  - id: K-18-blocked-heartbeats-leave-the-quorum-owner-running
    cites: [K-18]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: B, users: 100 }] }
    steps:
      - fault: { kind: firewall, between: [[A], [B]], blocks: [3343] }
      - within: { time: 1m, expect: { node: B, state: Down } }
      - expect: { event: 1123 }
      - within: { time: 5m, expect: { group: EVS1, state: Online, owner: A } }
      - never: { for: 10m, expect: { node: B, state: Up } }
      - heal: { kind: firewall, between: [[A], [B]], blocks: [3343] }
      - within: { time: 20m, expect: { node: B, state: Up } }

  - id: K-18-a-firewall-isolates-only-the-minority
    cites: [K-18]
    given: { nodes: [A, B, C], quorum: mns }
    steps:
      - fault: { kind: firewall, between: [[A], [B, C]], blocks: [heartbeat, rpc, names] }
      - within: { time: 2m, expect: { node: A, service: Stopped } }
      - within: { time: 2m, expect: { group: Cluster Group, state: Online, ownerIn: [B, C] } }
      - reboot: C
      - wait: 30m
      - expect: { node: C, state: Up }

  - id: K-19-blocked-rpc-goes-unnoticed-until-a-node-restarts
    cites: [K-19, K-23, F2-43]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A, users: 100 }]
      longAgo: [{ fault: &rpc { kind: firewall, between: [[A], [B]], blocks: [rpc] } }]
    steps:
      - always: { for: 1h, expect: { node: B, state: Up } }
      - reboot: B
      - wait: 2m
      - never: { for: 20m, expect: { node: B, state: Up } }
      - expect: { event: 1009, on: B }
      - expect: { risk: node }
      - heal: *rpc
      - within: { time: 20m, expect: { node: B, state: Up } }
      - expect: { lostUserMinutes: { evs: EVS1 }, is: 0 }

  - id: K-19-a-firewall-prevents-a-failback
    cites: [K-19, F2-43]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A, users: 100, preferredOwners: [A], failback: immediate }]
    steps:
      - fault: &port135 { kind: firewall, between: [[A], [B]], blocks: [135] }
      - reboot: A
      - wait: 30m
      - expect: { group: EVS1, state: Online, owner: B }
      - heal: *port135
      - within: { time: 25m, expect: { group: EVS1, state: Online, owner: A } }

  - id: K-21-without-ping-the-cluster-cannot-identify-the-failed-interface
    cites: [K-21, W-19]
    given: { nodes: [A, B], groups: [{ name: G1, owner: A, resources: [{ name: IP1, type: IP Address }] }] }
    steps:
      - fault: { kind: firewall, between: [[A], [B]], blocks: [ping] }
      - always: { for: 5m, expect: { network: public, state: Up } }
      - fault: { kind: cut, network: public, between: [[A], [B]] }
      - always: { for: 2m, expect: { group: G1, owner: A } }
      - expect: { interface: { node: A, network: public }, state: Unreachable }
      - expect: { interface: { node: B, network: public }, state: Unreachable }

  - id: K-36-a-disabled-service-sends-the-group-back
    cites: [K-36, F2-30]
    given: &twoNodes { nodes: [A, B], evs: [{ name: EVS1, owner: A, users: 100 }] }
    steps:
      - run: { line: sc config MSExchangeIS start= disabled, on: B }
      - move: { group: EVS1, to: B }
      - within: { time: 5m, expect: { event: 1069, about: IS (EVS1), on: B } }
      - within: { time: 10m, expect: { group: EVS1, state: Online, owner: A } }
      - run: { line: sc config MSExchangeIS start= demand, on: B }
      - move: { group: EVS1, to: B }
      - within: { time: 4m, expect: { group: EVS1, state: Online, owner: B } }

  - id: K-36-the-group-passes-over-a-node-with-a-disabled-service
    cites: [K-36]
    given:
      nodes: [A, B, C]
      evs: [{ name: EVS1, owner: A, users: 100, preferredOwners: [A, B, C] }]
      longAgo: [{ run: { line: sc config MSExchangeSA start= disabled, on: B } }, { reboot: B }]
    steps:
      - fault: { kind: power, node: A }
      - within: { time: 15m, expect: { group: EVS1, state: Online, owner: C } }
      - expect: { event: 1069, about: SA (EVS1), on: B }

  - id: K-36-a-disabled-service-keeps-running-until-it-fails
    cites: [K-36]
    given: *twoNodes
    steps:
      - run: { line: sc config MSExchangeIS start= disabled, on: A }
      - always: { for: 20m, expect: { group: EVS1, state: Online, owner: A } }
      - &stopStore { fault: { kind: crash, resource: IS (EVS1) } }
      - within: { time: 10m, expect: { group: EVS1, state: Online, owner: B } }

  # The monitoring tool ends the store process, which the cluster sees as a crash.
  - id: F2-32-the-fourth-stop-by-a-monitoring-tool-moves-the-group
    cites: [F2-32, K-42]
    given: *twoNodes
    steps:
      - colleague: { in: 1m, step: *stopStore }
      - colleague: { in: 4m, step: *stopStore }
      - colleague: { in: 7m, step: *stopStore }
      - colleague: { in: 10m, step: *stopStore }
      - always: { for: 10m, expect: { group: EVS1, owner: A } }
      - within: { time: 5m, expect: { group: EVS1, state: Online, owner: B } }
      - expect: { event: 1069, about: IS (EVS1), on: A, since: start, count: 4 }

  - id: K-48-disconnections-occur-only-on-the-updated-node
    cites: [K-47, K-48]
    given:
      nodes: [A, B, C]
      evs: [{ name: EVS1, owner: A, users: 100 }, { name: EVS2, owner: B, users: 100 }]
    steps:
      - fault: { kind: offloading, node: C }
      - never: { for: 1h, expect: { complaint: disconnects } }
      - move: { group: EVS1, to: C }
      - within: { time: 1h, expect: { complaint: disconnects, about: EVS1 } }
      - always: { for: 1h, expect: { group: EVS1, state: Online, owner: C } }
      - expect: { lostUserMinutes: { evs: EVS2 }, is: 0 }
      - move: { group: EVS1, to: A }
      - wait: 5m
      - never: { for: 1h, expect: { complaint: disconnects } }

  - id: K-47-disabling-offloading-requires-a-restart
    cites: [K-47]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A, users: 100, preferredOwners: [A], failback: immediate }]
    steps:
      - fault: { kind: offloading, node: A }
      - wait: 1h
      # A restart does not help until the features are disabled.
      - reboot: A
      - wait: 1h
      - expect: { group: EVS1, state: Online, owner: A }
      - expect: { complaint: disconnects, about: EVS1 }
      - heal: { kind: offloading, node: A }
      - wait: 1h
      - expect: { complaint: disconnects, about: EVS1 }
      - reboot: A
      - wait: 30m
      - expect: { group: EVS1, state: Online, owner: A }
      - never: { for: 2h, expect: { complaint: disconnects } }

  - id: K-51-a-heartbeat-adapter-that-powers-down-logs-pairs-of-events
    cites: [K-51]
    given: *twoNodes
    steps:
      - fault: { kind: nic, node: A, network: private, flapping: { bad: 10s, good: 50s } }
      - wait: 170s
      - heal: { kind: nic, node: A, network: private }
      - wait: 10m
      - expect: { event: 1123, on: B, since: start, count: 3 }
      - expect: { event: 1122, on: B, since: start, count: 3 }
      - expect: { lostUserMinutes: { evs: EVS1 }, is: 0 }

  - id: K-43-node-status-does-not-show-a-virtual-server-outage
    cites: [K-43]
    given: *twoNodes
    steps:
      - offline: { group: EVS1 }
      - wait: 5m
      - run: { line: ping A, on: B }
      - expect: { node: A, state: Up }
      - refused: { step: { run: { line: ping EVS1, on: B } } }

  - id: F2-65-an-evicted-node-needs-disk-access-to-rejoin
    cites: [F2-65]
    given: *twoNodes
    steps:
      - fault: { kind: hba, node: B }
      - stopService: B
      - wait: 1m
      - evict: B
      - wait: 1m
      - refused: { step: { add: B } }
      - heal: { kind: hba, node: B }
      - wait: 1m
      - add: B
      - within: { time: 10m, expect: { node: B, state: Up } }

  - id: T-15-an-adapter-that-needs-power-to-terminate-breaks-the-bus
    cites: [T-15]
    given:
      nodes: [A, { name: B, hardware: endsWhilePowered }]
      evs: [{ name: EVS1, owner: A, users: 100 }]
    steps:
      - always: { for: 10m, expect: { group: EVS1, state: Online, owner: A } }
      - fault: { kind: power, node: B }
      - within: { time: 5m, expect: { usersWithMail: { evs: EVS1 }, atMost: 0 } }

  - id: K-20-blocked-shares-keep-a-node-out-of-a-majority-node-set
    cites: [K-20]
    given: { nodes: [A, B, C], evs: [{ name: EVS1, owner: A }], quorum: mns }
    steps:
      - fault: &sharesBlocked { kind: firewall, between: [[A, B], [C]], blocks: [names] }
      - reboot: C
      - wait: 20m
      - expect: { node: C, stateNot: Up }
      - heal: *sharesBlocked
      - within: { time: 20m, expect: { node: C, state: Up } }

  - id: K-53-a-held-quorum-disk-fails-on-its-new-owner
    cites: [K-53, K-1]
    given: *scannerOnA
    steps:
      - *moveQuorum
      - within: { time: 2m, expect: { resource: "Disk Q:", state: Failed } }
      - expect: { event: 1066, source: ClusSvc, on: B }
      - expect: { event: 1035, source: ClusSvc, on: B }
      - within: { time: 5m, expect: { group: Cluster Group, state: Online, owner: A } }
      - expect: { event: 1066, on: A, count: 0 }
