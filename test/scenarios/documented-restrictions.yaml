# yaml-language-server: $schema=../../public/scenario.schema.json
# Restrictions on mount points, and the Exchange roles that administrative tasks require.
certification: [70-284.storage]
cases:
  - id: H-52-the-quorum-disk-hosts-no-mount-points
    cites: [H-52]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: D1, type: Physical Disk }] }]
      spareDisks: [new]
    steps:
      - disks: { do: initialise, node: A, disk: 3 }
      - refused:
          { step: { disks: { do: format, node: A, disk: 3, folder: 'Q:\Logs' } }, code: mount.hostIsQuorum }
      - disks: { do: format, node: A, disk: 3, letter: L }
      - wait: 2m
      - refused:
          { step: { disks: { do: mount, node: A, disk: 3, folder: 'Q:\Logs' } }, code: mount.hostIsQuorum }
      - disks: { do: mount, node: A, disk: 3, folder: 'E:\Logs' }
      - refused: { step: { run: "cluster /quorum:D1" }, code: mount.hostIsQuorum }

  - id: H-52-a-volume-is-mounted-only-in-an-empty-folder
    cites: [H-52]
    given: { nodes: [A], evs: [{ name: EVS1, owner: A }], spareDisks: [new] }
    steps:
      - disks: { do: initialise, node: A, disk: 3 }
      - refused:
          step: { disks: { do: format, node: A, disk: 3, folder: 'E:\Exchsrvr' } }
          code: mount.folderNotEmpty
      - disks: { do: format, node: A, disk: 3, folder: 'E:\Exch' }

  - id: O-44-exchange-2000-requires-a-role-for-the-cluster-service-account
    cites: [O-44, O-39]
    given:
      profile: exchange2000
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A }]
      groups:
        - name: EVS2
          owner: B
          resources:
            - { name: IP2, type: IP Address }
            - { name: Name2, type: Network Name, dependsOn: [IP2] }
            - { name: Disk2, type: Physical Disk }
    steps:
      - delegate: { account: svc-cluster, role: administrator }
      - refused:
          step:
            run: >-
              cluster res SA2 /create /group:EVS2 /type:"Microsoft Exchange System Attendant" /adddep:Name2
              /adddep:Disk2 /priv AdministrativeGroup="First Administrative Group"
              RoutingGroup="First Routing Group" DataDirectory=E:\Exchsrvr
          code: exchange.serviceAccountLacksRole
      - delegate: { account: svc-cluster, role: fullAdministrator }
      - run: >-
          cluster res SA2 /create /group:EVS2 /type:"Microsoft Exchange System Attendant" /adddep:Name2
          /adddep:Disk2 /priv AdministrativeGroup="First Administrative Group"
          RoutingGroup="First Routing Group" DataDirectory=E:\Exchsrvr
      - expect: { exists: { type: Microsoft Exchange Information Store, group: EVS2 }, is: true }

  - id: O-40-removing-or-upgrading-an-evs-requires-a-full-administrator
    cites: [O-40, O-41]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A, users: 0 }] }
    steps:
      - createAccount: ada
      - delegate: { account: ada, role: administrator }
      - logOff: A
      - logOn: { node: A, account: ada }
      - offline: { group: EVS1 }
      - within: { time: 10m, expect: { group: EVS1, state: Offline } }
      - refused: { step: { upgradeEvs: EVS1 }, code: exchange.notFullAdministrator }
      - refused: { step: { removeEvs: EVS1 }, code: exchange.notFullAdministrator }
      - delegate: { account: ada, role: fullAdministrator }
      - removeEvs: EVS1

  - id: O-42-a-view-only-administrator-cannot-dismount-a-store
    cites: [O-42]
    given: { nodes: [A], evs: [{ name: EVS1, owner: A }] }
    steps:
      - createAccount: ada
      - delegate: { account: ada, role: viewOnly }
      - logOff: A
      - logOn: { node: A, account: ada }
      - refused:
          { step: { systemManager: { do: dismountStore, server: EVS1 } }, code: exchange.notAdministrator }
      - delegate: { account: ada, role: administrator }
      - systemManager: { do: dismountStore, server: EVS1 }
