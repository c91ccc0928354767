# yaml-language-server: $schema=../../public/scenario.schema.json
# Removing and rebuilding an Exchange Virtual Server, and uninstalling Exchange from its nodes (E-36, E-38,
# E-67 to E-71, A-15, A-17).
certification: [70-284.run-clusters]
cases:
  - id: E-69-a-virtual-server-is-removed-offline-and-leaves-name-address-and-disk
    cites: [E-69]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A, users: 0 }]
    steps:
      - refused: { step: { removeEvs: EVS1 }, code: resource.notOffline }
      - offline: { resource: SA (EVS1) }
      - within: { time: 3m, expect: { resource: SA (EVS1), state: Offline } }
      - expect: { resource: Name (EVS1), state: Online }
      - removeEvs: EVS1
      - expect: { exists: { evs: EVS1 }, is: false }
      - expect: { exists: { resource: SA (EVS1) }, is: false }
      - expect: { exists: { resource: IS (EVS1) }, is: false }
      - expect: { exists: { resource: MTA (EVS1) }, is: false }
      - expect: { exists: { resource: SMTP (EVS1) }, is: false }
      - expect: { exists: { resource: Disk (EVS1) }, is: true }
      - expect: { group: EVS1, state: Online }
      - offline: { group: EVS1 }
      - within: { time: 1m, expect: { group: EVS1, state: Offline } }
      - delete: { resource: IP (EVS1) }
      - expect: { exists: { resource: Name (EVS1) }, is: false }
      - refused: { step: { delete: { group: EVS1 } }, code: group.notEmpty }
      - delete: { resource: Disk (EVS1) }
      - delete: { group: EVS1 }

  - id: E-67-the-owner-of-the-mta-is-removed-last
    cites: [E-67, E-7]
    given:
      nodes: [A, B, C]
      evs: [{ name: EVS1, owner: A, users: 0 }, { name: EVS2, owner: B, users: 0 }]
    steps:
      - offline: { resource: SA (EVS1) }
      - offline: { resource: SA (EVS2) }
      - within: { time: 3m, expect: { resource: SA (EVS1), state: Offline } }
      - within: { time: 3m, expect: { resource: SA (EVS2), state: Offline } }
      - refused: { step: { removeEvs: EVS1 }, code: exchange.mtaLast }
      - removeEvs: EVS2
      - removeEvs: EVS1
      - expect: { exists: { evs: EVS1 }, is: false }

  - id: E-68-mailboxes-keep-a-virtual-server
    cites: [E-68]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A, users: 40 }]
    steps:
      - offline: { resource: SA (EVS1) }
      - within: { time: 3m, expect: { resource: SA (EVS1), state: Offline } }
      - refused: { step: { removeEvs: EVS1 }, code: exchange.hasMailboxes }
      - online: { resource: SA (EVS1) }
      - within: { time: 3m, expect: { resource: SA (EVS1), state: Online } }

  - id: E-70-plain-delete-leaves-the-object-in-the-directory
    cites: [E-70]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A, users: 0 }, { name: EVS2, owner: B, users: 0 }]
    steps:
      - offline: { resource: SA (EVS2) }
      - within: { time: 3m, expect: { resource: SA (EVS2), state: Offline } }
      - delete: { resource: SA (EVS2) }
      - expect: { exists: { resource: IS (EVS2) }, is: false }
      - expect: { exists: { evs: EVS2 }, is: true }
      - refused: { step: { removeEvs: EVS2 }, code: resource.unknown }

  - id: E-69-without-the-directory-nothing-is-removed
    cites: [E-69]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A, users: 0 }]
    steps:
      - offline: { resource: SA (EVS1) }
      - within: { time: 3m, expect: { resource: SA (EVS1), state: Offline } }
      - fault: { kind: domainController }
      - refused: { step: { removeEvs: EVS1 }, code: directory.unreachable }
      - heal: { kind: domainController }
      - wait: 5m
      - removeEvs: EVS1

  - id: A-17-a-virtual-server-that-is-rebuilt-has-its-mailboxes-again
    cites: [A-17, E-70]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A, users: 100 }]
    steps:
      - offline: { group: EVS1 }
      - within: { time: 3m, expect: { group: EVS1, state: Offline } }
      - delete: { resource: IP (EVS1) }
      - delete: { resource: Disk (EVS1) }
      - delete: { group: EVS1 }
      - expect: { exists: { evs: EVS1 }, is: true }
      - expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 1 }
      - create: { evs: { name: EVS1, owner: A, users: 100 } }
      - within: { time: 5m, expect: { group: EVS1, state: Online } }
      - expect: { resource: MTA (EVS1), state: Online }
      - wait: 1m
      - expect: { lostUserMinutes: { evs: EVS1 }, atMost: 900 }

  - id: A-17-only-the-system-attendant-has-to-be-made-again
    cites: [A-17]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A, users: 100 }]
    steps:
      - offline: { resource: SA (EVS1) }
      - within: { time: 3m, expect: { resource: SA (EVS1), state: Offline } }
      - delete: { resource: SA (EVS1) }
      - create:
          resource:
            name: SA (EVS1)
            type: Microsoft Exchange System Attendant
            dependsOn: [Name (EVS1), Disk (EVS1)]
          group: EVS1
      - online: { group: EVS1 }
      - within: { time: 5m, expect: { group: EVS1, state: Online } }
      - expect: { exists: { type: Microsoft Exchange Information Store, group: EVS1 }, is: true }

  - id: E-71-exchange-leaves-a-node-that-has-no-virtual-server
    cites: [E-71, E-66]
    given:
      nodes: [A, B, C]
      evs: [{ name: EVS1, owner: A, users: 50 }]
    steps:
      - refused: { step: { setup: { node: A, do: remove } }, code: exchange.evsOnNode }
      - setup: { node: C, do: remove }
      - refused: { step: { setup: { node: B, do: remove } }, code: exchange.otherNodeInstalling }
      - wait: 10m
      - refused: { step: { setup: { node: C, do: remove } }, code: exchange.notInstalled }
      - move: { group: EVS1, to: C }
      - within: { time: 3m, expect: { resource: SA (EVS1), state: Failed, owner: C } }
      - within: { time: 10m, expect: { group: EVS1, state: Online, ownerNot: C } }

  - id: E-71-the-resource-types-leave-with-the-last-node
    cites: [E-71]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A, users: 0 }]
    steps:
      - setup: { node: B, do: remove }
      - wait: 10m
      - refused: { step: { setup: { node: A, do: remove } }, code: exchange.evsOnNode }
      - offline: { group: EVS1 }
      - within: { time: 3m, expect: { group: EVS1, state: Offline } }
      - move: { group: EVS1, to: B }
      - within: { time: 1m, expect: { group: EVS1, owner: B } }
      - refused: { step: { setup: { node: A, do: remove } }, code: exchange.evsStillThere }
      - refused: { step: { removeEvs: EVS1 }, code: exchange.notInstalled }
      - move: { group: EVS1, to: A }
      - within: { time: 1m, expect: { group: EVS1, owner: A } }
      - removeEvs: EVS1
      - run: 'cluster restype "Microsoft Exchange System Attendant" /prop'
      - setup: { node: A, do: remove }
      - wait: 10m
      - refused: { step: { run: 'cluster restype "Microsoft Exchange System Attendant" /prop' } }

  - id: E-71-a-node-that-loses-its-power-keeps-exchange
    cites: [E-71]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A, users: 0 }]
    steps:
      - setup: { node: B, do: remove }
      - wait: 1m
      - fault: { kind: power, node: B }
      - wait: 1m
      - heal: { kind: power, node: B }
      - within: { time: 10m, expect: { node: B, state: Up } }
      - move: { group: EVS1, to: B }
      - within: { time: 5m, expect: { group: EVS1, state: Online, owner: B } }

  - id: E-38-setup-stops-when-there-are-too-many-virtual-servers
    cites: [E-38, E-61]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A }, { name: EVS2, owner: B }, { name: EVS3, owner: B, users: 0 }]
    steps:
      - add: C
      - within: { time: 10m, expect: { node: C, state: Up } }
      - refused: { step: { setup: C }, code: exchange.tooManyEvs }
      - offline: { resource: SA (EVS3) }
      - within: { time: 3m, expect: { resource: SA (EVS3), state: Offline } }
      - removeEvs: EVS3
      - setup: C
      - wait: 20m
      - refused: { step: { setup: C }, code: exchange.alreadyInstalled }

  - id: E-36-a-node-must-not-be-called-like-a-domain-of-mail-addresses
    cites: [E-36]
    given:
      nodes: [A, B]
      quorum: { kind: disk, owner: A }
      recipientPolicies: [a.corp.example]
    steps:
      - refused: { step: { setup: A }, code: exchange.nameIsSmtpDomain }
      - refused: { step: { setup: B }, code: exchange.noMsdtc }

  - id: A-15-a-new-node-takes-the-place-of-a-dead-one
    cites: [A-15, E-66]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A, users: 100 }]
    steps:
      - fault: { kind: power, node: B }
      - within: { time: 1m, expect: { node: B, state: Down } }
      - evict: B
      - add: C
      - within: { time: 10m, expect: { node: C, state: Up } }
      - set: { resource: SA (EVS1), possibleOwners: [A, C] }
      - setup: C
      - wait: 20m
      - expect: { group: EVS1, state: Online, owner: A }
      - refused: { step: { setup: C }, code: exchange.alreadyInstalled }

  - id: E-69-a-removed-server-may-be-built-anew-under-its-name
    cites: [E-69]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A, users: 0 }]
    steps:
      - offline: { group: EVS1 }
      - within: { time: 3m, expect: { group: EVS1, state: Offline } }
      - removeEvs: EVS1
      - delete: { resource: IP (EVS1) }
      - delete: { resource: Disk (EVS1) }
      - delete: { group: EVS1 }
      - create: { evs: { name: EVS1, owner: B, users: 0 } }
      - within: { time: 5m, expect: { group: EVS1, state: Online, owner: B } }
      - expect: { resource: MTA (EVS1), state: Online }

  - id: E-60-with-a-third-node-two-servers-no-longer-share-one
    cites: [E-60, E-65, L-8, L-9]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A }, { name: EVS2, owner: A }]
    steps:
      - expect: { group: EVS1, state: Online, owner: A }
      - expect: { group: EVS2, state: Online, owner: A }
      - add: C
      - within: { time: 10m, expect: { node: C, state: Up } }
      - offline: { group: EVS2 }
      - within: { time: 3m, expect: { group: EVS2, state: Offline } }
      - set: { group: EVS2, failover: { threshold: 0 } }
      - online: { group: EVS2 }
      - within: { time: 5m, expect: { resource: SA (EVS2), state: Failed } }

  - id: E-61-four-of-five-nodes-work-and-the-fifth-takes-any-of-them
    cites: [E-61, E-62, E-63, E-64]
    given:
      nodes: [A, B, C, D, E]
      evs:
        - { name: EVS1, owner: A, preferredOwners: [A], antiAffinity: [Microsoft Exchange Virtual Server] }
        - { name: EVS2, owner: B, preferredOwners: [B], antiAffinity: [Microsoft Exchange Virtual Server] }
        - { name: EVS3, owner: C, preferredOwners: [C], antiAffinity: [Microsoft Exchange Virtual Server] }
        - { name: EVS4, owner: D, preferredOwners: [D], antiAffinity: [Microsoft Exchange Virtual Server] }
    steps:
      - fault: { kind: power, node: C }
      - within: { time: 5m, expect: { group: EVS3, state: Online, owner: E } }
      - expect: { exists: { type: Microsoft Exchange Message Transfer Agent, group: EVS1 }, is: true }
      - expect: { exists: { type: Microsoft Exchange Message Transfer Agent, group: EVS4 }, is: false }
      - heal: { kind: power, node: C }
      - within: { time: 10m, expect: { node: C, state: Up } }
      - always: { for: 10m, expect: { group: EVS3, state: Online, owner: E } }
      - fault: { kind: power, node: A }
      - within: { time: 5m, expect: { group: EVS1, state: Online, owner: C } }
