# yaml-language-server: $schema=../../public/scenario.schema.json
# Creating an Exchange Virtual Server manually, and starting, stopping and monitoring it (E-11 to E-49).
certification: [70-284.prepare-clusters]
cases:
  - id: E-11-the-system-attendant-depends-on-the-name-and-on-every-disk
    cites: [E-11, E-32]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A }]
      groups:
        - name: EVS2
          owner: B
          resources:
            - { name: I2, type: IP Address }
            - { name: N2, type: Network Name, dependsOn: [I2] }
            - { name: D2, type: Physical Disk }
            - { name: D3, type: Physical Disk }
    steps:
      - refused:
          step:
            run: 'cluster res SA2 /create /group:EVS2 /type:"Microsoft Exchange System Attendant" /adddep:D2 /adddep:D3 /priv AdministrativeGroup="First Administrative Group" RoutingGroup="First Routing Group" DataDirectory=F:\Exchsrvr'
          code: resource.dependencyMissing
      - refused:
          step:
            run: 'cluster res SA2 /create /group:EVS2 /type:"Microsoft Exchange System Attendant" /adddep:N2 /adddep:D2 /priv AdministrativeGroup="First Administrative Group" RoutingGroup="First Routing Group" DataDirectory=E:\Exchsrvr'
          code: resource.dependencyMissing
      # This disk is shared, but it belongs to the other virtual server.
      - refused:
          step:
            run: 'cluster res SA2 /create /group:EVS2 /type:"Microsoft Exchange System Attendant" /adddep:N2 /adddep:D2 /adddep:D3 /priv AdministrativeGroup="First Administrative Group" RoutingGroup="First Routing Group" DataDirectory=G:\Exchsrvr'
          code: exchange.dataDirectoryNotShared
      - run: 'cluster res SA2 /create /group:EVS2 /type:"Microsoft Exchange System Attendant" /adddep:N2 /adddep:D2 /adddep:D3 /priv AdministrativeGroup="First Administrative Group" RoutingGroup="First Routing Group" DataDirectory=F:\Exchsrvr'

  - id: E-20-what-hangs-on-the-system-attendant-stops-side-by-side-too
    cites: [E-20]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A }] }
    steps:
      - offline: { resource: SA (EVS1) }
      - expect: { resource: MTA (EVS1), state: Offline Pending }
      - expect: { resource: Routing (EVS1), state: Offline Pending }
      - expect: { resource: SMTP (EVS1), state: Offline Pending }
      - expect: { resource: HTTP (EVS1), state: Offline Pending }
      # Only the Information Store has to wait, because its full-text index must stop first.
      - expect: { resource: Search (EVS1), state: Offline Pending }
      - within: { time: 3m, expect: { resource: SA (EVS1), state: Offline } }
      - online: { resource: IS (EVS1) }
      - within: { time: 3m, expect: { resource: IS (EVS1), state: Online } }
      # In Exchange 2003, the protocols do not depend on the Information Store and do not start with it.
      - expect: { resource: SMTP (EVS1), state: Offline }
      - expect: { started: [SA (EVS1), IS (EVS1)] }

  - id: E-22-a-failed-address-takes-everything-along
    cites: [E-22]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A }] }
    steps:
      - set: { resource: IP (EVS1), restart: false }
      - fail: IP (EVS1)
      - within: { time: 2m, expect: { resource: Name (EVS1), state: Offline } }
      - expect: { resource: SA (EVS1), state: Offline }
      - expect: { resource: IS (EVS1), state: Offline }
      - expect: { resource: Disk (EVS1), state: Online }

  - id: E-22-a-failed-disk-takes-everything-along
    cites: [E-22, E-10]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A }] }
    steps:
      - set: { resource: Disk (EVS1), restart: false }
      - fail: Disk (EVS1)
      - within: { time: 2m, expect: { resource: SA (EVS1), state: Offline } }
      - expect: { resource: IS (EVS1), state: Offline }
      - expect: { resource: HTTP (EVS1), state: Offline }
      # The disk has no dependencies, and the network name and IP address do not depend on it.
      - expect: { resource: Name (EVS1), state: Online }

  - id: E-25-built-by-hand-from-the-empty-group-to-the-server-that-is-online
    cites: [E-25, E-26, E-27, E-28, E-29, E-30, E-31]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A }]
      groups: [{ name: Disk Group 2, owner: B, resources: [{ name: D2, type: Physical Disk }] }]
    steps:
      - create: { group: EVS2 }
      - expect: { group: EVS2, state: Offline }
      - move: { group: EVS2, to: B }
      # An address is rejected if its network is unknown, its subnet is wrong or it is already in use.
      - refused:
          step:
            {
              run: 'cluster res IP2 /create /group:EVS2 /type:"IP Address" /priv Address=10.1.0.202 SubnetMask=255.255.0.0 Network=nowhere',
            }
      - refused:
          step:
            {
              run: 'cluster res IP2 /create /group:EVS2 /type:"IP Address" /priv Address=192.168.11.9 SubnetMask=255.255.0.0 Network=public',
            }
      - refused:
          step:
            {
              run: 'cluster res IP2 /create /group:EVS2 /type:"IP Address" /priv Address=10.1.0.21 SubnetMask=255.255.0.0 Network=public',
            }
          code: address.taken
      - run: 'cluster res IP2 /create /group:EVS2 /type:"IP Address" /priv Address=10.1.0.202 SubnetMask=255.255.0.0 Network=public'
      # A name is rejected if a virtual server or computer already uses it.
      - refused:
          step: { run: 'cluster res N2 /create /group:EVS2 /type:"Network Name" /adddep:IP2 /priv Name=EVS1' }
          code: name.taken
      - refused:
          step: { run: 'cluster res N2 /create /group:EVS2 /type:"Network Name" /adddep:IP2 /priv Name=B' }
          code: name.taken
      - run: 'cluster res N2 /create /group:EVS2 /type:"Network Name" /adddep:IP2 /priv Name=EVS2'
      # Move the disk out of its original group.
      - run: "cluster res D2 /move:EVS2"
      - expect: { exists: { type: Physical Disk, group: Disk Group 2 }, is: false }
      - online: { group: EVS2 }
      - within: { time: 1m, expect: { group: EVS2, state: Online } }
      - expect: { exists: { evs: EVS2 }, is: false }
      - run: 'cluster res SA2 /create /group:EVS2 /type:"Microsoft Exchange System Attendant" /adddep:N2 /adddep:D2 /priv AdministrativeGroup="First Administrative Group" RoutingGroup="First Routing Group" DataDirectory=E:\Exchsrvr'
      # Creating the System Attendant also creates the Active Directory object and the other resources.
      - expect: { exists: { evs: EVS2 }, is: true }
      - expect: { exchangeServers: [EVS1, EVS2] }
      - expect: { exists: { type: Microsoft Exchange Information Store, group: EVS2 }, is: true }
      - expect: { exists: { type: Microsoft Exchange HTTP Server Instance, group: EVS2 }, is: true }
      - expect: { exists: { type: Microsoft Exchange Message Transfer Agent, group: EVS2 }, is: false }
      - expect: { group: EVS2, state: Partially Online }
      - online: { group: EVS2 }
      - within: { time: 5m, expect: { group: EVS2, state: Online, owner: B } }

  - id: E-34-one-msdtc-in-a-cluster
    cites: [E-34]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A }] }
    steps:
      - expect: { exists: { type: Distributed Transaction Coordinator, group: Cluster Group }, is: true }
      - refused:
          step:
            {
              run: 'cluster res DTC2 /create /group:EVS1 /type:"Distributed Transaction Coordinator" /adddep:"Name (EVS1)" /adddep:"Disk (EVS1)"',
            }

  - id: E-41-polls-of-the-cluster-do-not-set-the-pace
    cites: [E-40, E-41]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A }] }
    steps:
      - set: { resource: IS (EVS1), looksAlive: 10m, isAlive: 10m }
      # Inject the fault between two health checks, which run every 10 seconds.
      - wait: 25s
      - fault: { kind: hangs, resource: IS (EVS1) }
      - always: { for: 179s, expect: { resource: IS (EVS1), state: Online } }
      - within: { time: 12s, expect: { event: 1069, on: A, about: IS (EVS1) } }

  - id: E-42-a-new-isalivetimeout-counts-from-the-next-start-on
    cites: [E-42]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A }] }
    steps:
      - run: cluster res "IS (EVS1)" /priv IsAliveTimeout=600000:DWORD
      - fault: { kind: hangs, resource: IS (EVS1) }
      - within: { time: 195s, expect: { event: 1069, on: A, about: IS (EVS1) } }
      - within: { time: 5m, expect: { resource: IS (EVS1), state: Online } }
      - fault: { kind: hangs, resource: IS (EVS1) }
      - never: { for: 599s, expect: { event: 1069, on: A, about: IS (EVS1) } }
      - within: { time: 15s, expect: { event: 1069, on: A, about: IS (EVS1) } }

  - id: E-45-a-crash-costs-seconds-where-a-hang-costs-minutes
    cites: [E-45]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A, users: 60 }, { name: EVS2, owner: B, users: 60 }] }
    steps:
      - fault: { kind: crash, resource: IS (EVS1) }
      - fault: { kind: hangs, resource: IS (EVS2) }
      - wait: 1s
      - expect: { resource: IS (EVS1), stateNot: Online }
      - expect: { resource: IS (EVS2), state: Online }
      - wait: 10m
      - expect: { group: EVS1, state: Online }
      - expect: { group: EVS2, state: Online }
      # Both stores had to restart and replay logs. The hang added three minutes of downtime.
      - expect: { lostUserMinutes: { evs: EVS1 }, atMost: 130 }
      - expect: { lostUserMinutes: { evs: EVS2 }, atLeast: 210 }

  - id: E-47-other-resources-have-their-pending-timeout-to-come-online
    cites: [E-47, R-43]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A }] }
    steps:
      - offline: { resource: SMTP (EVS1) }
      - within: { time: 2m, expect: { resource: SMTP (EVS1), state: Offline } }
      - set: { resource: SMTP (EVS1), restart: false, behaviour: { online: silent } }
      - online: { resource: SMTP (EVS1) }
      - always: { for: 179s, expect: { resource: SMTP (EVS1), state: Online Pending } }
      - within: { time: 5s, expect: { resource: SMTP (EVS1), state: Failed } }

  - id: E-47-the-store-must-go-offline-inside-its-pending-timeout
    cites: [E-47, E-48]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A }] }
    steps:
      - set: { resource: IS (EVS1), behaviour: { offlineAfter: 5m } }
      - offline: { resource: IS (EVS1) }
      - always: { for: 179s, expect: { resource: IS (EVS1), state: Offline Pending } }
      - within: { time: 10s, expect: { resource: IS (EVS1), state: Offline } }
      # The store was terminated, so it replays its logs at the next start.
      - online: { resource: IS (EVS1) }
      - always: { for: 46s, expect: { resource: IS (EVS1), state: Online Pending } }
      - within: { time: 2m, expect: { resource: IS (EVS1), state: Online } }
      # With a longer pending timeout, the store shuts down cleanly and needs no log replay.
      - set: { resource: IS (EVS1), pendingTimeout: 10m }
      - offline: { resource: IS (EVS1) }
      - wait: 299s
      - expect: { resource: IS (EVS1), state: Offline Pending }
      - within: { time: 5s, expect: { resource: IS (EVS1), state: Offline } }
      - online: { resource: IS (EVS1) }
      - within: { time: 45s, expect: { resource: IS (EVS1), state: Online } }

  - id: E-49-more-logs-take-longer
    cites: [E-49, E-48]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A }, { name: EVS2, owner: B }] }
    steps:
      - fault: { kind: replay, evs: EVS1, takes: 4m }
      - fault: { kind: replay, evs: EVS2, takes: 8m }
      - fail: IS (EVS1)
      - fail: IS (EVS2)
      - within: { time: 5m, expect: { resource: IS (EVS1), state: Online } }
      - always: { for: 3m, expect: { resource: IS (EVS2), state: Online Pending } }
      - within: { time: 3m, expect: { resource: IS (EVS2), state: Online } }
      # Replayed logs are committed and are not replayed again.
      - offline: { resource: IS (EVS2) }
      - within: { time: 2m, expect: { resource: IS (EVS2), state: Offline } }
      - online: { resource: IS (EVS2) }
      - within: { time: 45s, expect: { resource: IS (EVS2), state: Online } }

  - id: L-22-no-resource-types-for-what-a-cluster-does-not-support
    cites: [L-22, L-23, L-24, L-25, L-26, L-27]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A }] }
    steps:
      # A resource can be created for a supported protocol.
      - run: 'cluster res "POP3" /create /group:EVS1 /type:"Microsoft Exchange POP3 Server Instance"'
      - refused:
          step:
            { run: 'cluster res "NNTP" /create /group:EVS1 /type:"Microsoft Exchange NNTP Server Instance"' }
          code: 5078
      - refused:
          {
            step: { run: 'cluster res "X" /create /group:EVS1 /type:"Microsoft Exchange Event"' },
            code: 5078,
          }
      - refused:
          step:
            {
              run: 'cluster res "X" /create /group:EVS1 /type:"Microsoft Exchange Connector for Lotus Notes"',
            }
          code: 5078
      - refused:
          step: { run: 'cluster res "X" /create /group:EVS1 /type:"Microsoft Exchange MS Mail Connector"' }
          code: 5078
      - refused:
          step:
            { run: 'cluster res "X" /create /group:EVS1 /type:"Microsoft Exchange Site Replication Service"' }
          code: 5078
      - refused:
          step:
            { run: 'cluster res "X" /create /group:EVS1 /type:"Microsoft Exchange Key Management Service"' }
          code: 5078

  - id: A-16-what-comes-online-elsewhere-was-the-nodes-fault
    cites: [A-16]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A }] }
    steps:
      - fault: { kind: hba, node: A }
      - within: { time: 10m, expect: { group: EVS1, state: Online, owner: B } }

  - id: A-16-what-fails-on-every-node-is-no-nodes-fault
    cites: [A-16]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A }] }
    steps:
      - fault: { kind: disk, resource: Disk (EVS1) }
      - within: { time: 10m, expect: { group: EVS1, owner: B } }
      - never: { for: 1h, expect: { group: EVS1, state: Online } }
      - expect: { node: A, state: Up }
      - expect: { node: B, state: Up }
