# yaml-language-server: $schema=../../public/scenario.schema.json
# Exchange System Manager: storage groups, stores, mailbox moves, protocols and monitoring.
certification: [70-284.storage]
cases:
  - id: E-5-system-manager-lists-virtual-servers-and-no-nodes
    cites: [E-5, E-1]
    given:
      nodes: [A, B, C]
      evs: [{ name: EVS1, owner: A }, { name: EVS2, owner: B }]
    steps:
      - expect: { exchangeServers: [EVS1, EVS2] }
      - fault: { kind: power, node: A }
      - wait: 10m
      - expect: { exchangeServers: [EVS1, EVS2] }
      - refused:
          step: { systemManager: { do: mountStore, on: B, server: B } }
          code: server.unknown

  - id: E-4-data-only-on-disks-of-the-group
    cites: [E-4, E-2, E-32, A-37]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A }, { name: EVS2, owner: B }]
    steps:
      # Paths on a local drive or on the other virtual server's disk are rejected.
      - refused:
          step:
            {
              systemManager:
                {
                  do: createStorageGroup,
                  server: EVS1,
                  storageGroup: Second,
                  logPath: 'C:\Logs',
                  systemPath: 'C:\Logs',
                },
            }
          code: path.notOnServersDisk
      - refused:
          step: { systemManager: { do: setStorePath, server: EVS1, database: 'F:\Exchsrvr\priv.edb' } }
          code: path.notOnServersDisk
      - refused:
          step:
            {
              systemManager:
                { do: setStorageGroupPaths, server: EVS2, logPath: 'E:\Logs', systemPath: 'E:\Logs' },
            }
          code: path.notOnServersDisk
      - systemManager:
          {
            do: createStorageGroup,
            server: EVS1,
            storageGroup: Second,
            logPath: 'E:\Second',
            systemPath: 'E:\Second',
          }
      - systemManager:
          {
            do: createStorageGroup,
            server: EVS2,
            storageGroup: Second,
            logPath: 'F:\Second',
            systemPath: 'F:\Second',
          }

  - id: E-2-a-storage-group-does-not-share-a-disk-with-another-virtual-server
    cites: [E-2]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A }, { name: EVS2, owner: B }]
    steps:
      - refused:
          step:
            {
              systemManager:
                {
                  do: createStorageGroup,
                  server: EVS2,
                  storageGroup: Second,
                  logPath: 'E:\Second',
                  systemPath: 'F:\Second',
                },
            }
          code: path.notOnServersDisk
      - move: { group: EVS1, to: B }
      - wait: 5m
      - expect: { group: EVS1, owner: B, state: Online }
      - expect: { group: EVS2, owner: B, state: Online }
      - expect: { store: { evs: EVS1 }, mounted: true, mailboxes: 500 }

  - id: L-5-a-server-has-four-storage-groups
    cites: [L-5]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A, storageGroups: 3 }]
    steps:
      - systemManager:
          {
            do: createStorageGroup,
            server: EVS1,
            storageGroup: Last,
            logPath: 'E:\Last',
            systemPath: 'E:\Last',
          }
      - refused:
          step:
            {
              systemManager:
                {
                  do: createStorageGroup,
                  server: EVS1,
                  storageGroup: More,
                  logPath: 'E:\More',
                  systemPath: 'E:\More',
                },
            }
          code: storageGroup.tooMany

  - id: L-6-a-new-storage-group-finds-no-room-on-a-full-node
    cites: [L-5, L-6]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A, storageGroups: 3 }, { name: EVS2, owner: A, storageGroups: 1 }]
    steps:
      - systemManager:
          {
            do: createStorageGroup,
            server: EVS2,
            storageGroup: Second,
            logPath: 'F:\Second',
            systemPath: 'F:\Second',
          }
      - systemManager:
          {
            do: createMailboxStore,
            server: EVS2,
            storageGroup: Second,
            store: New,
            database: 'F:\Second\new.edb',
          }
      - refused:
          step: { systemManager: { do: mountStore, server: EVS2, storageGroup: Second, store: New } }
          code: storageGroup.nodeFull
      - move: { group: EVS1, to: B }
      - wait: 5m
      - systemManager: { do: mountStore, server: EVS2, storageGroup: Second, store: New }
      - expect: { store: { evs: EVS2, storageGroup: Second, store: New }, mounted: true }

  - id: L-7-five-databases-a-storage-group
    cites: [L-7]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A }] }
    steps:
      # The default mailbox store and public folder store already exist.
      - systemManager:
          { do: createMailboxStore, server: EVS1, store: Three, database: 'E:\Exchsrvr\three.edb' }
      - refused:
          step:
            {
              systemManager:
                { do: createMailboxStore, server: EVS1, store: Four, database: 'E:\Exchsrvr\three.edb' },
            }
          code: path.taken
      - systemManager: { do: createMailboxStore, server: EVS1, store: Four, database: 'E:\Exchsrvr\four.edb' }
      - systemManager: { do: createMailboxStore, server: EVS1, store: Five, database: 'E:\Exchsrvr\five.edb' }
      - refused:
          step:
            {
              systemManager:
                { do: createMailboxStore, server: EVS1, store: Six, database: 'E:\Exchsrvr\six.edb' },
            }
          code: store.tooManyInGroup

  - id: E-4-users-of-a-dismounted-store-have-no-mail
    cites: [E-4]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A, users: 300, storageGroups: 3 }] }
    steps:
      - systemManager: { do: dismountStore, server: EVS1 }
      - wait: 10m
      - expect: { lostUserMinutes: { evs: EVS1 }, is: 1000 }
      # The store remains dismounted even after a failover.
      - fault: { kind: power, node: A }
      - wait: 10m
      - expect: { group: EVS1, owner: B, state: Online }
      - expect: { store: { evs: EVS1 }, mounted: false }
      - expect:
          {
            store: { evs: EVS1, storageGroup: Second Storage Group, store: "Mailbox Store 2 (EVS1)" },
            mounted: true,
          }
      - systemManager: { do: mountStore, on: B, server: EVS1 }
      - expect: { store: { evs: EVS1 }, mounted: true }

  - id: A-37-a-database-moves-while-its-store-is-dismounted
    cites: [A-37, E-4]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A, users: 100 }] }
    steps:
      - systemManager: { do: setStorePath, server: EVS1, database: 'E:\Data\priv1.edb' }
      - expect: { store: { evs: EVS1 }, mounted: false }
      - refused:
          step: { systemManager: { do: mountStore, server: EVS1 } }
          code: store.beingMoved
      - within: { time: 10m, expect: { store: { evs: EVS1 }, mounted: true } }
      - expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 300, atMost: 500 }

  - id: E-68-mailboxes-move-one-after-the-other
    cites: [E-68]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A, users: 30 }, { name: EVS2, owner: B, users: 0 }]
    steps:
      - systemManager: { do: moveMailboxes, server: EVS1, toServer: EVS2, skipCorrupt: 10 }
      - refused:
          step: { systemManager: { do: moveMailboxes, server: EVS1, toServer: EVS2 } }
          code: mailboxes.alreadyMoving
      - wait: 5m
      - expect: { store: { evs: EVS1 }, mounted: true, mailboxes: 15 }
      - expect: { store: { evs: EVS2 }, mounted: true, mailboxes: 15 }
      # Only one mailbox is unavailable at a time.
      - expect: { lostUserMinutes: { evs: EVS1 }, is: 5 }
      - wait: 5m
      - expect: { store: { evs: EVS1 }, mailboxes: 0 }
      - expect: { store: { evs: EVS2 }, mailboxes: 30 }
      - expect: { lostUserMinutes: { evs: EVS1 }, is: 10 }
      - wait: 1h
      - expect: { lostUserMinutes: { evs: EVS1 }, is: 10 }

  - id: E-68-a-move-breaks-off-when-a-store-goes-down
    cites: [E-68]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A, users: 300 }, { name: EVS2, owner: B, users: 0 }]
    steps:
      - systemManager: { do: moveMailboxes, server: EVS1, toServer: EVS2, skipCorrupt: 10 }
      - wait: 10m
      - fault: { kind: power, node: B }
      - wait: 10m
      - expect: { store: { evs: EVS1 }, mailboxes: 270 }
      - expect: { store: { evs: EVS2 }, mounted: true, mailboxes: 30 }

  - id: E-68-mailboxes-move-at-night
    cites: [E-68]
    given:
      nodes: [A, B]
      startsAt: "17:00"
      evs: [{ name: EVS1, owner: A, users: 300 }, { name: EVS2, owner: B, users: 0 }]
    steps:
      - systemManager:
          {
            do: moveMailboxes,
            server: EVS1,
            toServer: EVS2,
            skipCorrupt: 10,
            beginsAt: "22:00",
            endsAt: "23:00",
          }
      - wait: 299m
      - expect: { store: { evs: EVS1 }, mailboxes: 300 }
      - wait: 3h
      - expect: { store: { evs: EVS2 }, mailboxes: 180 }

  - id: E-72-the-second-virtual-server-is-critical-until-its-mta-is-taken-off-the-list
    cites: [E-72, E-13]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A }, { name: EVS2, owner: B }]
    steps:
      - expect: { monitoring: { evs: EVS1 }, status: available }
      - expect: { monitoring: { evs: EVS2 }, status: critical }
      - systemManager: { do: setMonitoring, server: EVS2, watchMta: false }
      - expect: { monitoring: { evs: EVS2 }, status: available }
      - offline: { group: EVS2 }
      - wait: 5m
      - expect: { monitoring: { evs: EVS2 }, status: unreachable }

  - id: E-74-two-servers-on-all-unassigned-get-in-each-others-way
    cites: [E-74]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A }, { name: EVS2, owner: B }]
    steps:
      - systemManager: { do: setProtocolProperties, server: EVS2, protocol: smtp, unassigned: true }
      - wait: 10m
      - expect: { resource: "SMTP (EVS2)", state: Online }
      - fault: { kind: power, node: A }
      - wait: 10m
      - expect: { resource: "SMTP (EVS1)", stateNot: Online }

  - id: E-74-bound-to-their-own-addresses-they-share-a-node
    cites: [E-74]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A }, { name: EVS2, owner: B }]
    steps:
      - systemManager: { do: setProtocolProperties, server: EVS2, protocol: smtp, unassigned: true }
      - systemManager: { do: setProtocolProperties, server: EVS2, protocol: smtp, unassigned: false }
      - fault: { kind: power, node: A }
      - wait: 10m
      - expect: { resource: "SMTP (EVS1)", state: Online, owner: B }

  - id: E-73-the-protocol-log-belongs-on-a-disk-of-the-group
    cites: [E-73]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A }, { name: EVS2, owner: B }]
    steps:
      - refused:
          step:
            {
              systemManager:
                { do: setProtocolProperties, server: EVS1, protocol: smtp, logDirectory: 'F:\Logs' },
            }
          code: path.notOnServersDisk
      - systemManager:
          { do: setProtocolProperties, server: EVS1, protocol: smtp, logDirectory: 'E:\Exchsrvr\Logs' }
      - systemManager:
          {
            do: setProtocolProperties,
            server: EVS2,
            protocol: smtp,
            logDirectory: 'C:\WINDOWS\System32\LogFiles',
          }

  - id: E-68-what-the-others-need-of-a-server-keeps-it
    cites: [E-68, E-67]
    given:
      nodes: [A, B, C]
      evs: [{ name: EVS1, owner: A, users: 0 }, { name: EVS2, owner: B, users: 0 }]
    steps:
      # By default, the first server holds every role and must be removed last (E-67).
      - refused:
          step: { systemManager: { do: setServerRole, server: EVS1, role: recipientUpdate } }
          code: role.alreadyHeld
      - systemManager: { do: setServerRole, server: EVS2, role: routingGroupMaster }
      - systemManager: { do: setServerRole, server: EVS2, role: postmaster }
      - systemManager: { do: setServerRole, server: EVS2, role: recipientUpdate }
      - offline: { resource: SA (EVS2) }
      - within: { time: 3m, expect: { resource: SA (EVS2), state: Offline } }
      - refused: { step: { removeEvs: EVS2 }, code: exchange.isRoutingMaster }
      - systemManager: { do: setServerRole, server: EVS1, role: routingGroupMaster }
      - refused: { step: { removeEvs: EVS2 }, code: exchange.hasPostmaster }
      - systemManager: { do: setServerRole, server: EVS1, role: postmaster }
      - refused: { step: { removeEvs: EVS2 }, code: exchange.hasRecipientUpdate }
      - systemManager: { do: setServerRole, server: EVS1, role: recipientUpdate }
      - removeEvs: EVS2
      - expect: { exists: { evs: EVS2 }, is: false }

  - id: E-68-public-folders-leave-before-the-server
    cites: [E-68]
    given:
      nodes: [A, B, C]
      evs: [{ name: EVS1, owner: A, users: 0 }, { name: EVS2, owner: B, users: 0 }]
    steps:
      - systemManager: { do: moveReplicas, server: EVS1, toServer: EVS2 }
      - refused:
          step: { systemManager: { do: moveReplicas, server: EVS1, toServer: EVS2 } }
          code: publicFolders.alreadyMoving
      - wait: 30m
      - offline: { resource: SA (EVS2) }
      - within: { time: 3m, expect: { resource: SA (EVS2), state: Offline } }
      - refused: { step: { removeEvs: EVS2 }, code: exchange.hasPublicFolders }
      # Replicas cannot be moved from a dismounted store.
      - refused:
          step: { systemManager: { do: moveReplicas, server: EVS2, toServer: EVS1 } }
          code: store.notMounted
      - online: { group: EVS2 }
      - within: { time: 3m, expect: { group: EVS2, state: Online } }
      - systemManager: { do: moveReplicas, server: EVS2, toServer: EVS1 }
      - wait: 30m
      - offline: { resource: SA (EVS2) }
      - within: { time: 3m, expect: { resource: SA (EVS2), state: Offline } }
      - removeEvs: EVS2

  - id: E-68-the-last-public-store-stays-with-its-administrative-group
    cites: [E-68]
    given:
      nodes: [A, B, C]
      evs: [{ name: EVS1, owner: A, users: 0 }, { name: EVS2, owner: B, users: 0 }]
    steps:
      - systemManager: { do: moveReplicas, server: EVS1, toServer: EVS2 }
      - wait: 30m
      - systemManager: { do: setDefaultPublicStore, server: EVS1, publicServer: EVS2 }
      - systemManager: { do: dismountStore, server: EVS1, store: Public Folder Store (EVS1) }
      - systemManager: { do: deleteStore, server: EVS1, store: Public Folder Store (EVS1) }
      - refused:
          step: { systemManager: { do: deleteStore, server: EVS2, store: Public Folder Store (EVS2) } }
          code: store.lastPublic
      - offline: { resource: SA (EVS2) }
      - within: { time: 3m, expect: { resource: SA (EVS2), state: Offline } }
      - refused: { step: { removeEvs: EVS2 }, code: exchange.lastPublicStore }
      # To fix this, create a public folder store on the other server and move all replicas to it.
      - systemManager:
          { do: createPublicStore, server: EVS1, store: Public, database: 'E:\Exchsrvr\MDBDATA\public.edb' }
      - systemManager: { do: mountStore, server: EVS1, store: Public }
      - refused: { step: { removeEvs: EVS2 }, code: exchange.hasPublicFolders }
      - online: { group: EVS2 }
      - within: { time: 3m, expect: { group: EVS2, state: Online } }
      - systemManager: { do: moveReplicas, server: EVS2, toServer: EVS1 }
      - wait: 30m
      - offline: { resource: SA (EVS2) }
      - within: { time: 3m, expect: { resource: SA (EVS2), state: Offline } }
      # Users on EVS1 have used the public folder store on EVS2 since their own was deleted.
      - refused: { step: { removeEvs: EVS2 }, code: exchange.publicStoreUsed }
      - systemManager: { do: setDefaultPublicStore, server: EVS1, publicServer: EVS1 }
      - removeEvs: EVS2

  - id: L-7-stores-and-storage-groups-are-deleted-when-they-are-empty
    cites: [L-5, L-7]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A, users: 100, storageGroups: 3 }] }
    steps:
      - systemManager:
          {
            do: createStorageGroup,
            server: EVS1,
            storageGroup: Last,
            logPath: 'E:\Last',
            systemPath: 'E:\Last',
          }
      - systemManager:
          {
            do: createMailboxStore,
            server: EVS1,
            storageGroup: Last,
            store: New,
            database: 'E:\Last\new.edb',
          }
      - systemManager: { do: mountStore, server: EVS1, storageGroup: Last, store: New }
      - refused: { step: { systemManager: { do: deleteStore, server: EVS1 } }, code: store.hasMailboxes }
      - refused:
          step: { systemManager: { do: deleteStore, server: EVS1, storageGroup: Last, store: New } }
          code: store.stillMounted
      - refused:
          step: { systemManager: { do: deleteStorageGroup, server: EVS1, storageGroup: Last } }
          code: storageGroup.notEmpty
      - systemManager: { do: dismountStore, server: EVS1, storageGroup: Last, store: New }
      - systemManager: { do: deleteStore, server: EVS1, storageGroup: Last, store: New }
      - systemManager: { do: deleteStorageGroup, server: EVS1, storageGroup: Last }
      # A fourth storage group can now be created again.
      - systemManager:
          {
            do: createStorageGroup,
            server: EVS1,
            storageGroup: Again,
            logPath: 'E:\Again',
            systemPath: 'E:\Again',
          }

  - id: E-75-a-certificate-belongs-to-one-node
    cites: [E-75]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A, users: 100 }]
      clients: { outlook: 1, owa: 1 }
    steps:
      - certificate: A
      - refused: { step: { certificate: A }, code: certificate.there }
      - refused:
          step:
            { systemManager: { do: setProtocolProperties, server: EVS1, protocol: smtp, requireSsl: true } }
          code: protocol.noSsl
      - systemManager: { do: setProtocolProperties, server: EVS1, protocol: http, requireSsl: true }
      - wait: 10m
      - expect: { lostUserMinutes: { evs: EVS1 }, is: 0 }
      - move: { group: EVS1, to: B }
      - within: { time: 5m, expect: { group: EVS1, owner: B, state: Online } }
      - expect: { resource: HTTP (EVS1), state: Online }
      # Half of the users connect by browser, which fails because this node has no certificate.
      - wait: 10m
      - expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 500 }
      - certificate: B
      - move: { group: EVS1, to: A }
      - within: { time: 5m, expect: { group: EVS1, owner: A, state: Online } }
      - move: { group: EVS1, to: B }
      - within: { time: 5m, expect: { group: EVS1, owner: B, state: Online } }
      - wait: 10m
      - expect: { lostUserMinutes: { evs: EVS1 }, atMost: 1100 }
