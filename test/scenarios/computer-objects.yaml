# yaml-language-server: $schema=../../public/scenario.schema.json
# The computer objects of network names (O-1 to O-13, F2-15, F2-16).
certification: [70-284.directory]
cases:
  - id: O-1-enabling-kerberos-creates-the-object
    cites: [O-1, O-2]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A }]
      groups:
        - name: G1
          resources: [{ name: IP1, type: IP Address }, { name: N1, type: Network Name, dependsOn: [IP1] }]
    steps:
      - expect: { exists: { computerObject: EVS1 } }
      - expect: { exists: { computerObject: N1 }, is: false }
      - refused: { step: { set: { resource: N1, requireKerberos: true } } }
      - refused: { step: { run: cluster res N1 /priv RequireKerberos=1 }, code: 5023 }
      - offline: { resource: N1 }
      - within: { time: 1m, expect: { resource: N1, state: Offline } }
      - set: { resource: N1, requireKerberos: true }
      - online: { resource: N1 }
      - within: { time: 1m, expect: { resource: N1, state: Online } }
      - expect: { exists: { computerObject: N1 } }

  - id: O-3-the-private-properties-report-the-kerberos-status
    cites: [O-3]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A, failover: { threshold: 1 } }] }
    steps:
      - run: 'cluster res "Name (EVS1)" /priv | find "StatusNetBIOS" | find "0 (0x0)"'
      - run: 'cluster res "Name (EVS1)" /priv | find "StatusDNS" | find "0 (0x0)"'
      - run: 'cluster res "Name (EVS1)" /priv | find "StatusKerberos" | find "0 (0x0)"'
      - computerObject: { do: delete, of: EVS1 }
      - move: { group: EVS1, to: B }
      - wait: 15m
      - run: 'cluster res "Name (EVS1)" /priv | find "StatusKerberos" | find "8240"'

  - id: O-4-the-tenth-object-is-created-and-the-eleventh-is-not
    cites: [O-4, F2-16]
    given:
      nodes: [A, B]
      objectsMade: 9
      groups:
        - name: G{n}
          count: 2
          resources: [{ name: "IP{n}", type: IP Address }]
    steps:
      - create:
          { group: G1, resource: { name: N1, type: Network Name, dependsOn: [IP1], requireKerberos: true } }
      - online: { resource: N1 }
      - within: { time: 1m, expect: { resource: N1, state: Online } }
      - create:
          { group: G2, resource: { name: N2, type: Network Name, dependsOn: [IP2], requireKerberos: true } }
      - online: { resource: N2 }
      - never: { for: 15m, expect: { resource: N2, state: Online } }
      - expect: { event: 1069, about: N2 }
      - expect: { event: 1194 }
      - expect: { exists: { computerObject: N2 }, is: false }
      - expect: { group: G1, state: Online }

  - id: F2-16-create-computer-objects-lifts-the-quota
    cites: [F2-16, O-5]
    given: &quotaUsed
      nodes: [A, B]
      objectsMade: 10
      evs: [{ name: EVS1, owner: A, failover: { threshold: 1 } }]
      groups: [{ name: G1, resources: [{ name: IP1, type: IP Address }] }]
    steps:
      - create:
          { group: G1, resource: { name: N1, type: Network Name, dependsOn: [IP1], requireKerberos: true } }
      - online: { resource: N1 }
      - never: { for: 15m, expect: { resource: N1, state: Online } }
      - computerObject: { do: allowCreation }
      - online: { group: G1 }
      - within: { time: 2m, expect: { group: G1, state: Online } }
      - expect: { lostUserMinutes: { evs: EVS1 }, is: 0 }

  - id: F2-16-deleting-another-object-to-free-the-quota-breaks-that-name
    cites: [F2-16, O-5, O-9]
    given: *quotaUsed
    steps:
      - computerObject: { do: delete, of: EVS1 }
      - create:
          { group: G1, resource: { name: N1, type: Network Name, dependsOn: [IP1], requireKerberos: true } }
      - online: { resource: N1 }
      - within: { time: 2m, expect: { resource: N1, state: Online } }
      - move: { group: EVS1, to: B }
      - wait: 15m
      - expect: { usersWithMail: { evs: EVS1 }, atMost: 0 }

  - id: O-5-a-prestaged-object-does-not-use-the-quota
    cites: [O-5, O-6, F2-16]
    given: *quotaUsed
    steps:
      - create:
          { group: G1, resource: { name: N1, type: Network Name, dependsOn: [IP1], requireKerberos: true } }
      - computerObject: { do: create, of: N1 }
      - refused: { step: { computerObject: { do: create, of: N1 } } }
      - online: { resource: N1 }
      - within: { time: 1m, expect: { resource: N1, state: Online } }

  - id: O-6-a-prestaged-object-requires-permissions
    cites: [O-6]
    given: &addressOnly
      nodes: [A, B]
      groups: [{ name: G1, resources: [{ name: IP1, type: IP Address }] }]
    steps:
      - create:
          { group: G1, resource: { name: N1, type: Network Name, dependsOn: [IP1], requireKerberos: true } }
      - computerObject: { do: create, of: N1, rights: false }
      - online: { resource: N1 }
      - never: { for: 15m, expect: { resource: N1, state: Online } }
      - expect: { exists: { computerObject: N1 } }
      - computerObject: { do: grantPermissions, of: N1 }
      - online: { group: G1 }
      - within: { time: 2m, expect: { group: G1, state: Online } }

  - id: O-7-an-object-blocks-a-name-without-kerberos
    cites: [O-7]
    given: *addressOnly
    steps:
      - create: { group: G1, resource: { name: N1, type: Network Name, dependsOn: [IP1] } }
      - computerObject: { do: create, of: N1 }
      - online: { resource: N1 }
      - never: { for: 15m, expect: { resource: N1, state: Online } }
      - computerObject: { do: delete, of: N1 }
      - online: { group: G1 }
      - within: { time: 2m, expect: { group: G1, state: Online } }

  - id: O-13-the-object-outlives-its-resource
    cites: [O-13, O-7]
    given:
      nodes: [A, B]
      groups:
        - name: G1
          resources:
            - { name: IP1, type: IP Address }
            - { name: N1, type: Network Name, dependsOn: [IP1], requireKerberos: true }
    steps:
      - offline: { resource: N1 }
      - within: { time: 1m, expect: { resource: N1, state: Offline } }
      - delete: { resource: N1 }
      - create: { group: G1, resource: { name: N1, type: Network Name, dependsOn: [IP1] } }
      - expect: { exists: { computerObject: N1 } }
      - online: { resource: N1 }
      - never: { for: 15m, expect: { resource: N1, state: Online } }
      - offline: { group: G1 }
      - wait: 1m
      - set: { resource: N1, requireKerberos: true }
      - online: { group: G1 }
      - within: { time: 2m, expect: { group: G1, state: Online } }

  - id: O-9-a-deleted-object-causes-password-prompts-but-no-failure
    cites: [O-9, F2-15]
    given: &oneEvs { nodes: [A, B], evs: [{ name: EVS1, owner: A, failover: { threshold: 1 } }] }
    steps:
      - refused: { step: { computerObject: { do: restore, of: EVS1 } } }
      - colleague: { in: 5m, step: { computerObject: { do: delete, of: EVS1 } } }
      - always: { for: 1h, expect: { group: EVS1, state: Online, owner: A } }
      - expect: { exists: { computerObject: EVS1 }, is: false }
      - refused: { step: { computerObject: { do: disable, of: EVS1 } } }
      - expect: { complaint: passwordPrompt, about: EVS1 }
      - expect: { complaint: noMailbox, about: EVS1, is: false }
      - computerObject: { do: restore, of: EVS1 }
      - within: { time: 5m, expect: { complaint: passwordPrompt, about: EVS1, is: false } }
      - move: { group: EVS1, to: B }
      - within: { time: 10m, expect: { group: EVS1, state: Online, owner: B } }

  - id: O-10-enabling-a-disabled-object-ends-the-outage
    cites: [O-9, O-10]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A, failover: { threshold: 1 } }]
      longAgo: [{ computerObject: { do: disable, of: EVS1 } }]
    steps:
      - expect: { exists: { computerObject: EVS1 } }
      - always: { for: 1h, expect: { group: EVS1, state: Online, owner: A } }
      - fault: { kind: power, node: A }
      - wait: 15m
      - expect: { resource: Name (EVS1), state: Failed }
      - expect: { complaint: noMailbox, about: EVS1 }
      - computerObject: { do: enable, of: EVS1 }
      - online: { group: EVS1 }
      - within: { time: 15m, expect: { group: EVS1, state: Online, owner: B } }

  - id: O-10-a-new-object-replaces-one-that-cannot-be-restored
    cites: [O-10, F2-15]
    given: &deletedLongAgo
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A, failover: { threshold: 1 } }]
      longAgo: [{ computerObject: { do: delete, of: EVS1 } }]
    steps:
      - move: { group: EVS1, to: B }
      - wait: 15m
      - offline: { group: EVS1 }
      - wait: 1m
      - set: { resource: Name (EVS1), requireKerberos: false }
      - online: { group: EVS1 }
      - within: { time: 10m, expect: { group: EVS1, state: Online } }
      - expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 }
      - expect: { exists: { computerObject: EVS1 }, is: false }
      - offline: { group: EVS1 }
      - within: { time: 10m, expect: { group: EVS1, state: Offline } }
      - set: { resource: Name (EVS1), requireKerberos: true }
      - online: { group: EVS1 }
      - within: { time: 10m, expect: { group: EVS1, state: Online } }
      - expect: { exists: { computerObject: EVS1 } }

  - id: O-11-restarting-the-name-repairs-a-reset-account
    cites: [O-11]
    given: *oneEvs
    steps:
      - computerObject: { do: reset, of: EVS1 }
      - always: { for: 30m, expect: { group: EVS1, state: Online } }
      - expect: { event: 4, source: Kerberos }
      - expect: { complaint: passwordPrompt, about: EVS1 }
      - offline: { group: EVS1 }
      - within: { time: 10m, expect: { group: EVS1, state: Offline } }
      - online: { group: EVS1 }
      - within: { time: 10m, expect: { group: EVS1, state: Online } }
      - never: { for: 30m, expect: { complaint: passwordPrompt, about: EVS1 } }

  - id: F2-15-restoring-the-object-ends-the-outage
    cites: [F2-15, O-9, O-10]
    given: *deletedLongAgo
    steps:
      - move: { group: EVS1, to: B }
      - wait: 15m
      - expect: { usersWithMail: { evs: EVS1 }, atMost: 0 }
      - expect: { event: 1069, about: Name (EVS1), on: A }
      - expect: { event: 1069, about: Name (EVS1), on: B }
      - computerObject: { do: restore, of: EVS1 }
      - online: { group: EVS1 }
      - within: { time: 15m, expect: { group: EVS1, state: Online } }
      - at: 1h
      - expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 7500, atMost: 15000 }

  - id: F2-15-deleting-the-name-also-deletes-the-exchange-resources
    cites: [F2-15]
    given: *deletedLongAgo
    steps:
      - move: { group: EVS1, to: B }
      - wait: 15m
      - offline: { group: EVS1 }
      - wait: 1m
      - delete: { resource: Name (EVS1) }
      - expect: { exists: { resource: SA (EVS1) }, is: false }
      - expect: { exists: { resource: IS (EVS1) }, is: false }
      - online: { group: EVS1 }
      - at: 1h
      - expect: { usersWithMail: { evs: EVS1 }, atMost: 0 }
      - expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 29000 }

  - id: O-9-the-fault-deletes-the-object-and-healing-restores-it
    cites: [O-9, O-10]
    given: *oneEvs
    steps:
      - fault: { kind: objectDeleted, resource: Name (EVS1) }
      - expect: { exists: { computerObject: EVS1 }, is: false }
      # A local restart of the name is also an online attempt.
      - fail: Name (EVS1)
      - wait: 15m
      - expect: { usersWithMail: { evs: EVS1 }, atMost: 0 }
      - expect: { event: 1207 }
      - heal: { kind: objectDeleted, resource: Name (EVS1) }
      - online: { group: EVS1 }
      - within: { time: 15m, expect: { group: EVS1, state: Online } }

  - id: O-6-a-manually-re-created-object-requires-permissions
    cites: [O-6, O-10]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A, failover: { threshold: 1 } }]
      longAgo:
        - computerObject: { do: delete, of: EVS1 }
        - computerObject: { do: create, of: EVS1, rights: false }
    steps:
      - refused: { step: { computerObject: { do: restore, of: EVS1 } } }
      - move: { group: EVS1, to: B }
      - wait: 15m
      - expect: { usersWithMail: { evs: EVS1 }, atMost: 0 }
      - computerObject: { do: grantPermissions, of: EVS1 }
      - online: { group: EVS1 }
      - within: { time: 15m, expect: { group: EVS1, state: Online } }
      - never: { for: 30m, expect: { complaint: passwordPrompt, about: EVS1 } }
