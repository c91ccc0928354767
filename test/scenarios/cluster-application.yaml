# yaml-language-server: $schema=../../public/scenario.schema.json
# The Cluster Application wizard creates a virtual server and its application resource atomically.
certification: [70-223.cluster-service]
cases:
  - id: U-25-a-virtual-server-with-its-application
    cites: [U-25, A-53, G-23, R-20]
    given: { nodes: [A, B] }
    steps:
      - create:
          virtualServer:
            name: PRINT
            preferredOwners: [A, B]
            application: { name: Queue, type: Generic Service, dependsOn: [Name (PRINT)] }
      - expect: { group: PRINT, state: Offline, owner: A }
      - online: { group: PRINT }
      - within: { time: 1m, expect: { group: PRINT, state: Online } }
      - expect: { started: [IP (PRINT), Name (PRINT), Queue] }
      - fault: { kind: power, node: A }
      - within: { time: 2m, expect: { group: PRINT, owner: B, state: Online } }

  - id: E-28-a-disk-group-becomes-the-virtual-server
    cites: [E-28, U-25, R-55]
    given:
      nodes: [A, B]
      groups:
        - { name: Disk Group 9, owner: A, resources: [{ name: Spool, type: Physical Disk }] }
    steps:
      - create:
          virtualServer:
            name: PRINT
            inGroup: Disk Group 9
            failover: { threshold: 0, period: 1h }
            application: { name: Queue, type: Print Spooler, dependsOn: [Name (PRINT), Spool], threshold: 0 }
      - expect: { exists: { group: Disk Group 9 }, is: false }
      - expect: { group: PRINT, state: Partially Online }
      - online: { group: PRINT }
      - within: { time: 1m, expect: { group: PRINT, state: Online, owner: A } }
      # No failovers are allowed, so the group remains on its node in the Failed state (P-7).
      - fail: Queue
      - never: { for: 2m, expect: { group: PRINT, owner: B } }
      - expect: { group: PRINT, state: Failed }

  - id: U-25-an-application-in-a-virtual-server-that-is-there
    cites: [U-25]
    given: { nodes: [A, B] }
    steps:
      - create: { virtualServer: PRINT }
      - refused:
          {
            step: { create: { virtualServer: { name: PRINT, existing: true } } },
            code: application.nothingToDo,
          }
      - create:
          virtualServer:
            { name: PRINT, existing: true, application: { name: Queue, dependsOn: [IP (PRINT)] } }
      - online: { resource: Queue }
      - within: { time: 1m, expect: { resource: Queue, state: Online } }
      - expect: { resource: IP (PRINT), state: Online }
      - expect: { resource: Name (PRINT), state: Offline }

  - id: U-25-what-cannot-be-made-whole-is-not-made
    cites: [U-25, V-17, R-55, E-29]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A }]
    steps:
      - refused: { step: { create: { virtualServer: G1 } }, code: name.taken }
      - refused:
          { step: { create: { virtualServer: { name: PRINT, possibleOwners: [C] } } }, code: node.unknown }
      - refused: { step: { create: { virtualServer: A } }, code: name.taken }
      - refused:
          step: { create: { virtualServer: { name: PRINT, application: { name: Queue, type: MSMQ } } } }
          code: resource.dependencyMissing
      - refused:
          step: { create: { virtualServer: { name: G1, existing: true, application: Queue } } }
          code: group.notVirtualServer
      - expect: { exists: { resource: IP (PRINT) }, is: false }
      - expect: { exists: { resource: Name (PRINT) }, is: false }
