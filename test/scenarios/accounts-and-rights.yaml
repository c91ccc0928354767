# yaml-language-server: $schema=../../public/scenario.schema.json
# Logons, permissions and the Cluster service account's rights (E-35, E-39b, E-39c, F-26, L-47, L-48).
certification: [70-284.directory]
cases:
  - id: L-47-who-adds-a-node-administers-the-computers
    cites: [L-47]
    given:
      nodes: [A, B]
    steps:
      - createAccount: ada
      - logOff: A
      - refused: { step: { logOn: { node: A, account: ada, password: wrong } }, code: logon.failed }
      - refused: { step: { logOn: { node: A, account: nobody } }, code: logon.failed }
      - logOn: { node: A, account: CORP\ada }
      - stopService: B
      - within: { time: 1m, expect: { node: B, state: Down } }
      - evict: B
      - logOff: B
      - refused: { step: { add: B }, code: logon.nobody }
      - refused:
          { step: { run: { line: "cluster /addnodes:B /pass:x", on: A } }, code: logon.notLocalAdministrator }
      - logOn: { node: B, account: Administrator }
      - addToGroup: { account: ada, group: Administrators, node: B }
      - refused:
          { step: { run: { line: "cluster /addnodes:B /pass:x", on: A } }, code: account.wrongPassword }
      - add: B
      - within: { time: 10m, expect: { node: B, state: Up } }

  - id: L-47-the-service-does-not-start-where-its-account-is-no-administrator
    cites: [F-26, L-47]
    given:
      nodes: [A, B]
    steps:
      - run: { line: 'net localgroup Administrators CORP\svc-cluster /delete', on: B }
      - always: { for: 5m, expect: { node: B, state: Up } }
      - stopService: B
      - within: { time: 1m, expect: { node: B, state: Down } }
      - startService: B
      - within: { time: 5s, expect: { event: 7000, source: Service Control Manager, on: B } }
      - always: { for: 5m, expect: { node: B, state: Down } }
      - addToGroup: { account: svc-cluster, group: Administrators, node: B }
      - startService: B
      - within: { time: 5m, expect: { node: B, state: Up } }

  - id: L-48-without-log-on-as-a-service-the-service-does-not-start-again
    cites: [F-26, L-48]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: B, resources: [{ name: R1 }] }]
    steps:
      - userRight: { node: B, right: logOnAsService, account: svc-cluster, granted: false }
      - always: { for: 10m, expect: { group: G1, owner: B, state: Online } }
      - reboot: B
      - within: { time: 10m, expect: { event: 7000, source: Service Control Manager, on: B } }
      - expect: { event: 7013, count: 0 }
      - always: { for: 5m, expect: { node: B, state: Down } }
      - expect: { group: G1, owner: A, state: Online }
      - userRight: { node: B, right: logOnAsService, account: svc-cluster, granted: true }
      - startService: B
      - within: { time: 5m, expect: { node: B, state: Up } }

  - id: L-48-a-right-that-the-administrators-have-is-missed-only-with-theirs
    cites: [L-48]
    given:
      nodes: [A, B]
    steps:
      - userRight: { node: B, right: restoreFiles, account: svc-cluster, granted: false }
      - stopService: B
      - within: { time: 1m, expect: { node: B, state: Down } }
      - startService: B
      - within: { time: 5m, expect: { node: B, state: Up } }
      - userRight: { node: B, right: restoreFiles, account: Administrators, granted: false }
      - stopService: B
      - within: { time: 1m, expect: { node: B, state: Down } }
      - startService: B
      - within: { time: 5s, expect: { event: 7000, on: B } }
      - always: { for: 5m, expect: { node: B, state: Down } }

  - id: L-48-the-wizard-gives-the-rights-back
    cites: [L-48]
    given:
      nodes: [A, B]
    steps:
      - userRight: { node: B, right: logOnAsService, account: svc-cluster, granted: false }
      - userRight: { node: B, right: increasePriority, account: svc-cluster, granted: false }
      - stopService: B
      - within: { time: 1m, expect: { node: B, state: Down } }
      - evict: B
      - add: B
      - within: { time: 10m, expect: { node: B, state: Up } }
      - refused:
          step: { userRight: { node: B, right: increasePriority, account: svc-cluster, granted: true } }
          code: right.alreadySo

  - id: F-26-without-act-as-part-of-the-system-no-name-comes-online
    cites: [F-26, L-48]
    given:
      nodes: [A, B]
      quorum: { kind: disk, owner: A }
    steps:
      - userRight: { node: B, right: actAsSystem, account: svc-cluster, granted: false }
      - stopService: B
      - within: { time: 1m, expect: { node: B, state: Down } }
      - startService: B
      - within: { time: 5m, expect: { node: B, state: Up } }
      - move: { group: Cluster Group, to: B }
      - within: { time: 1m, expect: { event: 1069, on: B, about: Cluster Name } }
      - within: { time: 2m, expect: { resource: Cluster Name, state: Online } }
      - expect: { group: Cluster Group, owner: A }

  - id: E-35-setup-asks-for-an-exchange-full-administrator-who-administers-the-node
    cites: [E-35]
    given:
      nodes: [A, B]
    steps:
      - createAccount: ada
      - logOff: B
      - refused: { step: { setup: B }, code: logon.nobody }
      - logOn: { node: B, account: ada }
      - refused: { step: { setup: B }, code: logon.notLocalAdministrator }
      - addToGroup: { account: ada, group: Administrators, node: B, from: A }
      - refused: { step: { setup: B }, code: exchange.notFullAdministrator }
      - refused:
          step: { delegate: { account: ada, role: fullAdministrator, from: B } }
          code: exchange.notFullAdministrator
      - delegate: { account: ada, role: administrator, from: A }
      - refused: { step: { setup: B }, code: exchange.notFullAdministrator }
      - delegate: { account: ada, role: fullAdministrator, from: A }
      - refused: { step: { setup: B }, code: exchange.noMsdtc }

  - id: E-35-the-system-attendant-is-made-by-an-exchange-full-administrator
    cites: [E-35]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A }]
    steps:
      - createAccount: ada
      - logOff: B
      - logOn: { node: B, account: ada }
      - create: { group: { name: EVS2, owner: A } }
      - refused:
          step:
            run:
              line: 'cluster res "SA (EVS2)" /create /group:EVS2 /type:"Microsoft Exchange System Attendant"'
              on: B
          code: 5
      - refused:
          step:
            run:
              line: 'cluster res "SA (EVS2)" /create /group:EVS2 /type:"Microsoft Exchange System Attendant"'
              on: A
          code: resource.dependencyMissing

  - id: E-39b-forestprep-asks-for-both-groups-of-the-forest
    cites: [E-35, E-39b]
    given:
      nodes: [A, B]
      prepared: none
    steps:
      - createAccount: ada
      - addToGroup: { account: ada, group: Domain Admins }
      - logOff: B
      - logOn: { node: B, account: ada }
      - refused: { step: { setup: { node: B, do: forestPrep } }, code: logon.notInGroup }
      - addToGroup: { account: ada, group: Schema Admins }
      - refused: { step: { run: { line: setup /ForestPrep, on: B } }, code: logon.notInGroup }
      - addToGroup: { account: ada, group: Enterprise Admins }
      - refused:
          step: { delegate: { account: ada, role: fullAdministrator } }
          code: exchange.forestNotPrepared
      - setup: { node: B, do: forestPrep }
      - wait: 15m
      - setup: { node: B, do: domainPrep }
      - wait: 5m
      - refused: { step: { setup: A }, code: exchange.notFullAdministrator }
      - refused: { step: { setup: B }, code: exchange.noMsdtc }

  - id: E-39b-domainprep-asks-for-an-administrator-of-the-domain
    cites: [E-39b]
    given:
      nodes: [A, B]
      prepared: forest
    steps:
      - createAccount: ada
      - addToGroup: { account: ada, group: Administrators, node: B }
      - logOff: B
      - logOn: { node: B, account: ada }
      - refused: { step: { setup: { node: B, do: domainPrep } }, code: logon.notInGroup }
      - addToGroup: { account: ada, group: Domain Admins }
      - setup: { node: B, do: domainPrep }
      - wait: 5m
      - refused: { step: { setup: B }, code: exchange.notFullAdministrator }
      - refused: { step: { setup: A }, code: exchange.noMsdtc }

  - id: E-35-forestprep-names-the-first-full-administrator
    cites: [E-35, O-120]
    given:
      nodes: [A, B]
      prepared: none
    steps:
      - createAccount: ada
      - refused:
          { step: { setup: { node: A, do: forestPrep, administrator: nobody } }, code: account.unknown }
      - setup: { node: A, do: forestPrep, administrator: CORP\ada }
      - wait: 15m
      - setup: { node: A, do: domainPrep }
      - wait: 5m
      - refused: { step: { setup: A }, code: exchange.notFullAdministrator }

  - id: E-39c-the-account-of-the-cluster-service-needs-no-role-in-exchange
    cites: [E-39c]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A }]
    steps:
      - logOff: B
      - logOn: { node: B, account: svc-cluster }
      - refused: { step: { delegate: { account: svc-cluster, role: none } }, code: exchange.alreadyDelegated }
      - refused:
          step: { delegate: { account: svc-cluster, role: viewOnly, from: B } }
          code: exchange.notFullAdministrator
      - move: { group: EVS1, to: B }
      - within: { time: 10m, expect: { group: EVS1, owner: B, state: Online } }
      - fault: { kind: power, node: B }
      - within: { time: 10m, expect: { group: EVS1, owner: A, state: Online } }

  - id: V-87-a-service-pack-names-the-missing-logon-right
    cites: [V-87]
    # The offloading fault installs Windows SP2 on B.
    given: &servicePackOnB { nodes: [A, B, C], longAgo: [{ fault: { kind: offloading, node: B } }] }
    steps:
      - userRight: { policy: nodes, right: logOnAsService, account: svc-cluster, granted: false }
      - reboot: B
      - reboot: C
      - wait: 15m
      - expect: { event: 7041, on: B }
      - expect: { event: 1234, count: 0 }
      - expect: { event: 7041, on: C, count: 0 }
      - expect: { event: 7038, on: C }

  - id: V-87-a-service-pack-checks-the-other-rights-at-startup
    cites: [V-87, F-26]
    given: *servicePackOnB
    steps:
      - userRight: { node: B, right: actAsSystem, account: svc-cluster, granted: false }
      - userRight: { node: C, right: actAsSystem, account: svc-cluster, granted: false }
      - reboot: B
      - reboot: C
      - wait: 15m
      - expect: { node: B, service: Stopped }
      - expect: { event: 1234, source: ClusSvc, on: B }
      - expect: { node: C, state: Up }
      - userRight: { node: B, right: actAsSystem, account: svc-cluster, granted: true }
      - startService: B
      - within: { time: 5m, expect: { node: B, state: Up } }
