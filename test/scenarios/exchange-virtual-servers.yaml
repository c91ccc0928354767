# yaml-language-server: $schema=../../public/scenario.schema.json
# The components, creation and placement of Exchange Virtual Servers (E-1 to E-66).
certification: [70-284.prepare-clusters, 70-284.run-clusters]
cases:
  - id: E-1-the-virtual-server-is-the-unit-of-failover
    cites: [E-1, E-2, E-4, G-7]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A, users: 100 }]
    steps:
      - expect: { group: EVS1, state: Online, owner: A }
      - fault: { kind: power, node: A }
      - within: { time: 5m, expect: { group: EVS1, state: Online, owner: B } }
      - expect: { resource: IS (EVS1), state: Online, owner: B }
      - expect: { resource: Disk (EVS1), state: Online, owner: B }

  - id: E-7-the-first-virtual-server-has-the-mta
    cites: [E-7, E-12, E-13, E-14, E-15, E-16, E-17, L-17, L-18, L-19, L-20, L-21]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A }, { name: EVS2, owner: B }]
    steps:
      - expect: { exists: { type: Microsoft Exchange Message Transfer Agent, group: EVS1 }, is: true }
      - expect: { exists: { type: Microsoft Exchange Message Transfer Agent, group: EVS2 }, is: false }
      - expect: { exists: { type: Microsoft Exchange Information Store, group: EVS2 }, is: true }
      - expect: { exists: { type: Microsoft Exchange Routing Service, group: EVS2 }, is: true }
      - expect: { exists: { type: Microsoft Search Service Instance, group: EVS2 }, is: true }
      - expect: { exists: { type: Microsoft Exchange SMTP Server Instance, group: EVS2 }, is: true }
      - expect: { exists: { type: Microsoft Exchange HTTP Server Instance, group: EVS2 }, is: true }
      - expect: { exists: { type: Microsoft Exchange POP3 Server Instance, group: EVS2 }, is: false }
      - expect: { exists: { type: Microsoft Exchange IMAP4 Server Instance, group: EVS2 }, is: false }
      - move: { group: EVS2, to: A }
      - within: { time: 5m, expect: { group: EVS2, state: Online, owner: A } }
      - expect: { group: EVS1, state: Online, owner: A }

  - id: E-8-address-name-and-disk-come-before-the-system-attendant
    cites: [E-8, E-9, E-10, E-11, E-22, R-20]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A }]
    steps:
      - offline: { group: EVS1 }
      - within: { time: 5m, expect: { group: EVS1, state: Offline } }
      - online: { group: EVS1 }
      - within: { time: 5m, expect: { group: EVS1, state: Online } }
      - expect: { started: [IP (EVS1), Name (EVS1), SA (EVS1), IS (EVS1)] }
      - expect: { started: [Disk (EVS1), SA (EVS1)] }
      - run: cluster res "SA (EVS1)" /prop RestartAction=0
      - fail: SA (EVS1)
      - within: { time: 1m, expect: { resource: IS (EVS1), state: Offline } }
      - expect: { resource: SMTP (EVS1), state: Offline }
      - expect: { resource: HTTP (EVS1), state: Offline }
      - expect: { resource: SA (EVS1), state: Failed }
      - expect: { resource: Name (EVS1), state: Online }

  - id: E-21-a-failed-store-takes-only-ms-search-along
    cites: [E-15, E-16, E-17, E-21]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A }]
    steps:
      - run: cluster res "IS (EVS1)" /prop RestartAction=0
      - fail: IS (EVS1)
      - within: { time: 1m, expect: { resource: Search (EVS1), state: Offline } }
      - expect: { resource: IS (EVS1), state: Failed }
      - expect: { resource: SMTP (EVS1), state: Online }
      - expect: { resource: HTTP (EVS1), state: Online }
      - expect: { resource: SA (EVS1), state: Online }

  - id: E-22-a-failed-name-takes-the-whole-virtual-server-along
    cites: [E-22, R-22]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A }]
    steps:
      - run: cluster res "Name (EVS1)" /prop RestartAction=0
      - fail: Name (EVS1)
      - within: { time: 2m, expect: { resource: SA (EVS1), state: Offline } }
      - expect: { resource: IS (EVS1), state: Offline }
      - expect: { resource: MTA (EVS1), state: Offline }
      - expect: { resource: IP (EVS1), state: Online }
      - expect: { resource: Disk (EVS1), state: Online }

  - id: E-29-the-system-attendant-wants-name-and-disk-online
    cites: [E-11, E-24, E-26, E-27, E-29, E-30, E-31, E-32, L-54]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A }]
      groups: [{ name: EVS2, owner: B, resources: [{ name: D2, type: Physical Disk }] }]
    steps:
      - run: 'cluster res IP2 /create /group:EVS2 /type:"IP Address" /priv Address=10.1.0.202 SubnetMask=255.255.0.0 Network=public'
      - run: 'cluster res N2 /create /group:EVS2 /type:"Network Name" /adddep:IP2 /priv Name=EVS2'
      - refused:
          step:
            run: 'cluster res SA2 /create /group:EVS2 /type:"Microsoft Exchange System Attendant" /adddep:N2 /adddep:D2 /priv AdministrativeGroup="First Administrative Group" RoutingGroup="First Routing Group" DataDirectory=F:\Exchsrvr'
          code: exchange.nameNotOnline
      - online: { group: EVS2 }
      - within: { time: 1m, expect: { group: EVS2, state: Online } }
      - refused:
          step:
            run: 'cluster res SA2 /create /group:EVS2 /type:"Microsoft Exchange System Attendant" /adddep:N2 /priv AdministrativeGroup="First Administrative Group" RoutingGroup="First Routing Group" DataDirectory=F:\Exchsrvr'
          code: resource.dependencyMissing
      - refused:
          step:
            run: 'cluster res SA2 /create /group:EVS2 /type:"Microsoft Exchange System Attendant" /adddep:N2 /adddep:D2 /priv AdministrativeGroup="First Administrative Group" RoutingGroup="First Routing Group" DataDirectory=C:\Exchsrvr'
          code: exchange.dataDirectoryNotShared
      - refused:
          step:
            run: 'cluster res SA2 /create /group:EVS2 /type:"Microsoft Exchange System Attendant" /adddep:N2 /adddep:D2 /priv AdministrativeGroup="Other Group" RoutingGroup="First Routing Group" DataDirectory=F:\Exchsrvr'
          code: exchange.adminGroupUnknown

  - id: E-60-one-virtual-server-a-node-in-clusters-of-three
    cites: [E-60, C-11]
    given:
      nodes: [A, B, C]
      evs: [{ name: EVS1, owner: A }, { name: EVS2, owner: B }]
    steps:
      - run: cluster group EVS2 /prop FailoverThreshold=0
      - move: { group: EVS2, to: A }
      - within: { time: 10m, expect: { resource: SA (EVS2), state: Failed, owner: A } }
      - expect: { event: 1069, source: ClusSvc, on: A, about: SA (EVS2) }
      - expect: { group: EVS1, state: Online, owner: A }

  - id: E-62-after-two-failures-of-three-and-one-there-is-no-room
    cites: [E-61, E-62]
    given:
      nodes: [A, B, C, D]
      evs:
        - { name: EVS1, owner: A, antiAffinity: [Microsoft Exchange Virtual Server] }
        - { name: EVS2, owner: B, antiAffinity: [Microsoft Exchange Virtual Server] }
        - { name: EVS3, owner: C, antiAffinity: [Microsoft Exchange Virtual Server] }
    steps:
      - fault: { kind: power, node: A }
      - within: { time: 5m, expect: { group: EVS1, state: Online, owner: D } }
      - fault: { kind: power, node: B }
      - within: { time: 2h, expect: { group: EVS2, state: Failed } }
      - expect: { node: C, state: Up }
      - expect: { node: D, state: Up }
      - expect: { group: EVS1, state: Online, owner: D }
      - expect: { group: EVS3, state: Online, owner: C }

  - id: E-65-two-nodes-may-carry-two-virtual-servers-together
    cites: [E-65, L-8, L-9]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A }, { name: EVS2, owner: B }]
    steps:
      - fault: { kind: power, node: A }
      - within: { time: 5m, expect: { group: EVS1, state: Online, owner: B } }
      - expect: { group: EVS2, state: Online, owner: B }

  - id: E-63-the-recommended-policy-stays-where-it-went
    cites: [E-63]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A, preferredOwners: [A], failback: prevent }]
    steps:
      - fault: { kind: power, node: A }
      - within: { time: 5m, expect: { group: EVS1, state: Online, owner: B } }
      - powerOn: A
      - within: { time: 5m, expect: { node: A, state: Up } }
      - always: { for: 2h, expect: { group: EVS1, owner: B } }

  - id: E-76-a-rolling-upgrade-costs-two-short-moves
    cites: [E-76]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A, users: 100 }]
    steps:
      - move: { group: EVS1, to: B }
      - within: { time: 5m, expect: { group: EVS1, state: Online, owner: B } }
      - pause: A
      - reboot: A
      - wait: 10m
      - expect: { node: A, state: Paused }
      - resume: A
      - within: { time: 1m, expect: { node: A, state: Up } }
      - move: { group: EVS1, to: A }
      - within: { time: 5m, expect: { group: EVS1, state: Online, owner: A } }
      - expect: { lostUserMinutes: { evs: EVS1 }, atMost: 600 }

  - id: E-47-the-store-may-take-longer-than-its-pending-timeout
    cites: [E-47, E-48, E-49, R-43]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A }]
    steps:
      - fault: { kind: replay, evs: EVS1, takes: 12m }
      - fail: IS (EVS1)
      - within: { time: 1m, expect: { resource: IS (EVS1), state: Online Pending } }
      - always: { for: 10m, expect: { resource: IS (EVS1), state: Online Pending, owner: A } }
      - within: { time: 5m, expect: { resource: IS (EVS1), state: Online, owner: A } }

  - id: E-41-a-hung-store-is-found-by-the-health-thread
    cites: [E-40, E-41, E-42, E-45]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A }]
    steps:
      - fault: { kind: hangs, resource: IS (EVS1) }
      - always: { for: 179s, expect: { resource: IS (EVS1), state: Online } }
      - within: { time: 15s, expect: { event: 1069, on: A, about: IS (EVS1) } }

  - id: E-66-a-possible-owner-without-exchange-carries-nothing
    cites: [E-66, R-52]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A }]
    steps:
      - add: C
      - within: { time: 20m, expect: { node: C, state: Up } }
      - run: cluster group EVS1 /prop FailoverThreshold=0
      - move: { group: EVS1, to: C }
      - within: { time: 10m, expect: { resource: SA (EVS1), state: Failed, owner: C } }
      - expect: { resource: Name (EVS1), state: Online }
