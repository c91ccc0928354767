items:
  - id: 284-new-log-drive-rejected
    objective: 70-284.storage
    point: 284-attendant-dependencies
    cites: [E-11, E-32]
    handbook: evs-resources
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1, users: 300 }], spareDisks: [new] }
    steps:
      - disks: { do: initialise, node: NODE1, disk: 3 }
      - disks: { do: format, node: NODE1, disk: 3, letter: L }
      - wait: 2m
      - create: { resource: { name: "Disk L:", type: Physical Disk, disk: L }, group: EVS1 }
      - offline: { group: EVS1 }
      - wait: 5m
    exhibit:
      kind: command
      node: NODE1
      run: ['cluster res | find "Disk"', 'cluster res "SA (EVS1)" /listdep']
    goal:
      - online: { group: EVS1 }
      - wait: 5m
      - systemManager: { do: setStorageGroupPaths, server: EVS1, logPath: 'L:\Logs', systemPath: 'L:\Logs' }
      - within: { time: 30m, expect: { store: { evs: EVS1 }, mounted: true } }
    options:
      - { id: attendant, right: true, do: [{ addDependency: { from: SA (EVS1), on: "Disk L:" } }] }
      - { id: owners, do: [{ set: { resource: "Disk L:", possibleOwners: [NODE1, NODE2] } }] }
      - { id: disk, do: [{ addDependency: { from: "Disk L:", on: Disk (EVS1) } }] }
      - { id: store, do: [{ addDependency: { from: IS (EVS1), on: "Disk L:" } }] }
    text:
      en:
        question: >-
          You added a shared disk, drive L, for the transaction logs of EVS1. Although the disk was online,
          Exchange System Manager did not accept it as the log location. You have now taken the group offline
          for a maintenance window and collected the information shown in the exhibit.

          You need to make drive L available for the logs. The Exchange resources must not come online before
          the new disk does. What should you do?
        exhibit: Disk resources and the dependencies of the System Attendant
        options:
          attendant: "Make the System Attendant depend on the Disk L: resource."
          owners: "Make both nodes possible owners of the Disk L: resource."
          disk: "Make the Disk L: resource depend on Disk (EVS1)."
          store: "Make the Information Store depend on the Disk L: resource."
        why:
          attendant: The System Attendant must depend on every disk that contains Exchange data.
          owners:
            Possible owners determine where a resource can run. Exchange checks whether the System Attendant
            depends on the disk.
          disk: That dependency is needed only for a mount point, and it does not make Exchange wait for drive L.
          store: Only the store would wait for the disk. Exchange data disks must be dependencies of the System Attendant.
      de:
        question: >-
          Für die Transaktionsprotokolle von EVS1 haben Sie den gemeinsamen Datenträger L hinzugefügt. Obwohl
          er online war, hat der Exchange-System-Manager ihn nicht als Speicherort akzeptiert. Nun haben Sie
          die Gruppe für ein Wartungsfenster offline geschaltet und die Konfiguration abgefragt (siehe
          Abbildung).

          Laufwerk L muss für die Protokolle nutzbar werden. Keine Exchange-Ressource darf vor dem neuen
          Datenträger online gehen. Was tun Sie?
        exhibit: Datenträgerressourcen und Abhängigkeiten der Systemaufsicht
        options:
          attendant: Die Systemaufsicht von der Ressource „Disk L:“ abhängig machen.
          owners: Beide Knoten als mögliche Besitzer der Ressource „Disk L:“ eintragen.
          disk: Die Ressource „Disk L:“ von „Disk (EVS1)“ abhängig machen.
          store: Den Informationsspeicher von der Ressource „Disk L:“ abhängig machen.
        why:
          attendant: Die Systemaufsicht muss von jedem Datenträger abhängen, der Exchange-Daten enthält.
          owners: Mögliche Besitzer bestimmen, wo eine Ressource laufen kann. Exchange prüft aber, ob die
            Systemaufsicht vom Datenträger abhängt.
          disk:
            Diese Abhängigkeit ist nur bei Bereitstellungspunkten nötig und lässt Exchange nicht auf Laufwerk L
            warten.
          store:
            Nur der Informationsspeicher würde warten. Von Datenträgern mit Exchange-Daten muss die Systemaufsicht
            abhängen.

  - id: 284-relocate-database-to-larger-disk
    kind: sequence
    objective: 70-284.storage
    point: 284-attendant-dependencies
    cites: [R-25, E-11, E-111]
    handbook: evs-resources
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1, users: 100 }], spareDisks: [new] }
    steps:
      - disks: { do: initialise, node: NODE1, disk: 3 }
      - disks: { do: format, node: NODE1, disk: 3, letter: M }
      - wait: 2m
      - create: { resource: { name: "Disk M:", type: Physical Disk, disk: M }, group: EVS1 }
      - online: { resource: "Disk M:" }
      - wait: 1m
    goal:
      - expect: { store: { evs: EVS1 }, mounted: true }
      - run: { line: 'dir M:\Data | find "priv1.edb"', on: NODE1 }
    options:
      - { id: offline, do: [{ offline: { resource: SA (EVS1) } }, { wait: 3m }] }
      - { id: dependency, do: [{ addDependency: { from: SA (EVS1), on: "Disk M:" } }] }
      - { id: online, do: [{ online: { group: EVS1 } }, { wait: 5m }] }
      - id: path
        do:
          - expect: { resource: IS (EVS1), state: Online }
          - systemManager: { do: setStorePath, server: EVS1, database: 'M:\Data\priv1.edb' }
          - wait: 30m
    text:
      en:
        question: >-
          The database disk of EVS1 is almost full. The storage team has provided a larger LUN, which you have
          formatted as drive M and added to the EVS1 group as a Physical Disk resource. The whole group is
          online, and the maintenance window has begun.

          You need to relocate the mailbox store to drive M without copying any files manually. In which order
          should you perform the actions?
        options:
          offline: Take the System Attendant offline.
          dependency: Add the new disk resource to the System Attendant's dependencies.
          online: Bring the EVS1 group online.
          path: Change the database path, and verify that the store mounts.
        why:
          offline: You cannot change the dependencies of a resource while it is online.
          dependency: Exchange accepts only disks on which the System Attendant depends.
          online: This starts the System Attendant and all the resources that went offline with it.
          path: Exchange System Manager dismounts the store, moves the files and mounts the store again.
      de:
        question: >-
          Der Datenbankdatenträger von EVS1 ist fast voll. Eine größere LUN haben Sie bereits als Laufwerk M
          formatiert und der Gruppe EVS1 als Datenträgerressource hinzugefügt. Die ganze Gruppe ist online,
          und das Wartungsfenster hat begonnen.

          Sie müssen den Postfachspeicher auf Laufwerk M verlegen, ohne Dateien manuell zu kopieren. In
          welcher Reihenfolge gehen Sie vor?
        options:
          offline: Die Systemaufsicht offline schalten.
          dependency: Die neue Datenträgerressource zu den Abhängigkeiten der Systemaufsicht hinzufügen.
          online: Die Gruppe EVS1 online schalten.
          path: Den Datenbankpfad ändern und prüfen, ob der Speicher bereitgestellt wird.
        why:
          offline: Die Abhängigkeiten einer Ressource lassen sich nicht ändern, solange sie online ist.
          dependency: Exchange akzeptiert nur Datenträger, von denen die Systemaufsicht abhängt.
          online: Das startet die Systemaufsicht und alle Ressourcen, die mit ihr offline gegangen sind.
          path:
            Der Exchange-System-Manager hebt die Bereitstellung auf, verschiebt die Dateien und stellt den Speicher
            wieder bereit.

  - id: 284-disk-missing-from-dependency-list
    objective: 70-284.storage
    point: disk-belongs-to-one-group
    cites: [R-21, E-2]
    handbook: dependency
    given:
      nodes: [NODE1, NODE2]
      evs: [{ name: EVS1, owner: NODE1, users: 300 }]
      groups: [{ name: Group 0, owner: NODE1 }]
      spareDisks: [new]
    steps:
      - disks: { do: initialise, node: NODE1, disk: 3 }
      - disks: { do: format, node: NODE1, disk: 3, letter: S }
      - offline: { resource: SA (EVS1) }
      - wait: 3m
      - create: { resource: { name: "Disk S:", type: Physical Disk, disk: S }, group: Group 0 }
    exhibit: { kind: command, node: NODE1, run: ['cluster res | findstr "Disk SA"'] }
    goal:
      - addDependency: { from: SA (EVS1), on: "Disk S:" }
      - online: { group: EVS1 }
      - wait: 5m
      - move: { group: EVS1, to: NODE2 }
      - within: { time: 5m, expect: { resource: "Disk S:", owner: NODE2, state: Online } }
    options:
      - { id: change, right: true, do: [{ run: 'cluster res "Disk S:" /moveto:EVS1' }] }
      - { id: online, do: [{ online: { resource: "Disk S:" } }, { wait: 1m }] }
      - id: preferred
        do:
          [
            { set: { group: Group 0, preferredOwners: [NODE1, NODE2] } },
            { set: { group: EVS1, preferredOwners: [NODE1, NODE2] } },
          ]
      - id: possible
        do:
          - set: { resource: "Disk S:", possibleOwners: [NODE1, NODE2] }
          - set: { resource: SA (EVS1), possibleOwners: [NODE1, NODE2] }
    text:
      en:
        question: >-
          You plan to store a new mailbox database for EVS1 on drive S, a cluster disk that has been unused
          since the cluster was installed. When you edit the dependencies of the System Attendant, the disk is
          not listed among the available resources. You check the cluster as shown in the exhibit.

          You need to be able to add the dependency. The disk must always fail over together with EVS1. What
          should you do?
        exhibit: Disk resources and the System Attendant
        options:
          change: Use Change Group to move the disk to EVS1.
          online: Bring the disk resource online in Group 0.
          preferred: Assign the same preferred owners to Group 0 and EVS1.
          possible: Give the disk the same possible owners as the System Attendant.
        why:
          change: A resource can depend only on resources in its own group, because the group is the unit of failover.
          online: The state of the disk is not the obstacle. It is in a different group.
          preferred: The groups would still fail over independently, and dependencies cannot cross groups.
          possible: Possible owners determine where a resource can run. The disk would still be in a different group.
      de:
        question: >-
          Eine neue Postfachdatenbank von EVS1 soll auf Laufwerk S liegen, einem Clusterdatenträger, der seit
          der Installation ungenutzt ist. Beim Bearbeiten der Abhängigkeiten der Systemaufsicht fehlt er
          jedoch unter den verfügbaren Ressourcen. Sie prüfen den Cluster (siehe Abbildung).

          Sie müssen die Abhängigkeit hinzufügen können. Der Datenträger muss bei jedem Failover zusammen mit
          EVS1 wechseln. Was tun Sie?
        exhibit: Datenträgerressourcen und Systemaufsicht
        options:
          change: Den Datenträger mit „Gruppe wechseln“ in die Gruppe EVS1 verschieben.
          online: Die Datenträgerressource in der Gruppe Group 0 online schalten.
          preferred: Den Gruppen Group 0 und EVS1 dieselben bevorzugten Besitzer zuweisen.
          possible: Dem Datenträger dieselben möglichen Besitzer wie der Systemaufsicht zuweisen.
        why:
          change:
            Eine Ressource kann nur von Ressourcen ihrer eigenen Gruppe abhängen, denn ein Failover erfasst immer
            eine Gruppe.
          online: Nicht der Status des Datenträgers ist das Hindernis, sondern seine Gruppe.
          preferred:
            Die Gruppen wechselten weiterhin unabhängig voneinander, und gruppenübergreifende Abhängigkeiten
            gibt es nicht.
          possible:
            Mögliche Besitzer bestimmen, wo eine Ressource laufen kann. Der Datenträger bliebe in einer anderen
            Gruppe.

  - id: 284-second-server-needs-space
    objective: 70-284.storage
    point: disk-belongs-to-one-group
    cites: [E-2, L-41, R-21]
    handbook: requirements-storage
    given:
      nodes: [NODE1, NODE2, NODE3]
      evs: [{ name: EVS1, owner: NODE1, users: 100 }, { name: EVS2, owner: NODE2, users: 100 }]
      spareDisks: [new]
    goal:
      - systemManager: { do: mountStore, server: EVS2, store: Projects }
      - move: { group: EVS2, to: NODE3 }
      - within: { time: 5m, expect: { store: { evs: EVS2, store: Projects }, mounted: true } }
      - expect: { lostUserMinutes: { evs: EVS1 }, is: 0 }
    options:
      - id: lun
        right: true
        do:
          - disks: { do: initialise, node: NODE2, disk: 4 }
          - disks: { do: format, node: NODE2, disk: 4, letter: G }
          - offline: { resource: SA (EVS2) }
          - wait: 3m
          - create: { resource: { name: "Disk G:", type: Physical Disk, disk: G }, group: EVS2 }
          - addDependency: { from: SA (EVS2), on: "Disk G:" }
          - online: { group: EVS2 }
          - wait: 5m
          - systemManager:
              { do: createMailboxStore, server: EVS2, store: Projects, database: 'G:\Data\projects.edb' }
      - id: folder
        do:
          [
            {
              systemManager:
                { do: createMailboxStore, server: EVS2, store: Projects, database: 'E:\EVS2\projects.edb' },
            },
          ]
      - id: dependency
        do:
          [
            { offline: { resource: SA (EVS2) } },
            { wait: 3m },
            { addDependency: { from: SA (EVS2), on: Disk (EVS1) } },
          ]
      - id: share
        do:
          [
            {
              systemManager:
                {
                  do: createMailboxStore,
                  server: EVS2,
                  store: Projects,
                  database: '\\EVS1\E$\EVS2\projects.edb',
                },
            },
          ]
    text:
      en:
        question: >-
          A three-node cluster hosts EVS1, whose data is on drive E, and EVS2, whose data is on drive F. EVS2
          needs another mailbox store, but drive F has no room for it. Drive E is mostly empty, and the array
          also has unallocated capacity.

          You need to provide storage for the new store. Your solution must allow the two servers to fail over
          independently. What should you do?
        options:
          lun: Add a new LUN to the EVS2 group as a dependency of its System Attendant resource.
          folder: Create a folder for EVS2 on drive E, and use it as the database path.
          dependency: Make both System Attendants depend on the disk resource for drive E in the EVS1 group.
          share: Share a folder for EVS2 on drive E, and use its UNC name as the database path.
        why:
          lun: Each EVS needs disks of its own, which move with its group.
          folder: Only the node that hosts EVS1 can access drive E, and EVS2 runs on a different node.
          dependency: A resource cannot depend on a disk in another group.
          share: Exchange does not accept a network path for a database, and EVS2 would rely on EVS1.
      de:
        question: >-
          In einem Cluster mit drei Knoten liegen die Daten von EVS1 auf Laufwerk E und die von EVS2 auf
          Laufwerk F. EVS2 benötigt einen weiteren Postfachspeicher, für den auf F kein Platz ist. Laufwerk E
          ist fast leer, und auch das Speichersystem hat noch freie Kapazität.

          Sie müssen Platz für den neuen Speicher schaffen. Beide Server müssen weiterhin unabhängig
          voneinander den Knoten wechseln können. Was tun Sie?
        options:
          lun: Der Gruppe EVS2 eine neue LUN als Datenträger hinzufügen und die Systemaufsicht von EVS2 davon
            abhängig machen.
          folder: Auf Laufwerk E einen Ordner für EVS2 anlegen und als Datenbankpfad verwenden.
          dependency: Die Datenträgerressource für Laufwerk E in EVS1 lassen und die Systemaufsicht beider Server davon abhängig machen.
          share: Auf Laufwerk E einen Ordner für EVS2 freigeben und den UNC-Namen als Datenbankpfad verwenden.
        why:
          lun: Jeder EVS braucht eigene Datenträger, die mit seiner Gruppe wechseln.
          folder: Auf Laufwerk E kann nur der Knoten von EVS1 zugreifen, und EVS2 läuft auf einem anderen.
          dependency: Eine Ressource kann nicht von einem Datenträger einer anderen Gruppe abhängen.
          share: Exchange akzeptiert für Datenbanken keinen Netzwerkpfad, und EVS2 wäre auf EVS1 angewiesen.

  - id: 284-choose-drive-for-transaction-logs
    objective: 70-284.storage
    point: data-on-group-disk
    cites: [A-37, E-4, A-32]
    handbook: storage-groups
    given:
      nodes: [NODE1, NODE2, NODE3]
      evs: [{ name: EVS1, owner: NODE1, users: 100 }, { name: EVS2, owner: NODE2, users: 100 }]
      spareDisks: [new]
    steps:
      - disks: { do: initialise, node: NODE1, disk: 4 }
      - disks: { do: format, node: NODE1, disk: 4, letter: G }
      - offline: { resource: SA (EVS1) }
      - wait: 3m
      - create: { resource: { name: "Disk G:", type: Physical Disk, disk: G }, group: EVS1 }
      - addDependency: { from: SA (EVS1), on: "Disk G:" }
      - online: { group: EVS1 }
      - wait: 5m
    exhibit:
      {
        kind: command,
        node: NODE1,
        run: ['cluster res | findstr "Disk"', 'cluster res "SA (EVS1)" /listdep'],
      }
    goal:
      - wait: 30m
      - refused:
          {
            step:
              {
                run:
                  {
                    line: 'dir E:\Logs | find "E00.log" || dir E:\Exchsrvr\MDBDATA | find "E00.log"',
                    on: NODE1,
                  },
              },
          }
      - move: { group: EVS1, to: NODE3 }
      - wait: 5m
      - expect: { store: { evs: EVS1 }, mounted: true }
    options:
      - {
          id: g,
          right: true,
          do:
            [
              {
                systemManager:
                  { do: setStorageGroupPaths, server: EVS1, logPath: 'G:\Logs', systemPath: 'G:\Logs' },
              },
            ],
        }
      - id: c
        do:
          - systemManager:
              { do: setStorageGroupPaths, server: EVS1, logPath: 'C:\Logs', systemPath: 'C:\Logs' }
      - {
          id: f,
          do:
            [
              {
                systemManager:
                  { do: setStorageGroupPaths, server: EVS1, logPath: 'F:\Logs', systemPath: 'F:\Logs' },
              },
            ],
        }
      - {
          id: q,
          do:
            [
              {
                systemManager:
                  { do: setStorageGroupPaths, server: EVS1, logPath: 'Q:\Logs', systemPath: 'Q:\Logs' },
              },
            ],
        }
    text:
      en:
        question: >-
          The databases and transaction logs of EVS1 are all stored in E:\Exchsrvr\MDBDATA. The cluster's
          disks are shown in the exhibit. Disk (EVS1) is drive E, and Disk (EVS2) is drive F. Each of these
          disks is a separate RAID set with ample free space, as is drive C in each node.

          You need to relocate the logs so that they survive the loss of the database disk. The stores must
          still mount after a failover. Which log location should you choose?
        exhibit: Disk resources and the dependencies of the System Attendant
        options:
          g: G:\Logs
          c: C:\Logs
          f: F:\Logs
          q: Q:\Logs
        why:
          g: Drive G is a separate disk in the EVS1 group, and the System Attendant depends on it.
          c: Drive C is local to each node, so the logs would not move with the group.
          f: Drive F belongs to EVS2 and is accessible only on the node that hosts that server.
          q: The quorum disk moves with the Cluster Group, not with EVS1, and should not hold application data.
      de:
        question: >-
          Die Datenbanken und Transaktionsprotokolle von EVS1 liegen gemeinsam in E:\Exchsrvr\MDBDATA. Sie
          prüfen die Datenträger des Clusters (siehe Abbildung). Disk (EVS1) ist Laufwerk E, Disk (EVS2) ist
          Laufwerk F. Jeder Datenträger ist ein eigener RAID-Verbund mit reichlich freiem Platz, ebenso
          Laufwerk C in jedem Knoten.

          Die Protokolle sollen einen Ausfall des Datenbankdatenträgers überstehen. Nach einem Failover müssen
          sich die Speicher weiterhin bereitstellen lassen. Welchen Speicherort wählen Sie?
        exhibit: Datenträgerressourcen und Abhängigkeiten der Systemaufsicht
        options:
          g: G:\Logs
          c: C:\Logs
          f: F:\Logs
          q: Q:\Logs
        why:
          g: Laufwerk G ist ein eigener Datenträger der Gruppe EVS1, und die Systemaufsicht hängt von ihm ab.
          c: Laufwerk C ist ein lokales Laufwerk. Die Protokolle würden nicht mit der Gruppe den Knoten
            wechseln.
          f: Laufwerk F gehört zu EVS2 und ist nur auf dessen Knoten erreichbar.
          q:
            Der Quorumdatenträger wechselt mit der Clustergruppe statt mit EVS1 und sollte keine Anwendungsdaten
            enthalten.

  - id: 284-no-drive-letters-left
    objective: 70-284.storage
    point: 284-mount-points
    cites: [H-52, L-14, E-114]
    handbook: requirements-storage
    given:
      nodes: [NODE1, NODE2, NODE3]
      evs: [{ name: EVS1, owner: NODE1, users: 100 }, { name: EVS2, owner: NODE2, users: 100 }]
      spareDisks: [new]
    steps:
      - disks: { do: initialise, node: NODE1, disk: 4 }
    goal:
      - online: { resource: Logs }
      - wait: 1m
      - move: { group: EVS1, to: NODE3 }
      - wait: 5m
      - expect: { resource: Logs, owner: NODE3, state: Online }
    options:
      - id: data
        right: true
        do:
          - disks: { do: format, node: NODE1, disk: 4, folder: 'E:\Logs' }
          - wait: 2m
          - create:
              {
                resource: { name: Logs, type: Physical Disk, disk: 'E:\Logs', dependsOn: [Disk (EVS1)] },
                group: EVS1,
              }
      - id: local
        do:
          - disks: { do: format, node: NODE1, disk: 4, folder: 'C:\Logs' }
          - wait: 2m
          - create: { resource: { name: Logs, type: Physical Disk, disk: 'C:\Logs' }, group: EVS1 }
      - id: quorum
        do:
          - disks: { do: format, node: NODE1, disk: 4, folder: 'Q:\Logs' }
          - wait: 2m
          - create: { resource: { name: Logs, type: Physical Disk, disk: 'Q:\Logs' }, group: EVS1 }
      - id: other
        do:
          - disks: { do: format, node: NODE1, disk: 4, folder: 'F:\Logs' }
          - wait: 2m
          - create: { resource: { name: Logs, type: Physical Disk, disk: 'F:\Logs' }, group: EVS1 }
    text:
      en:
        question: >-
          Your Exchange Server 2003 cluster runs on Windows Server 2003 and hosts EVS1 and EVS2. The cluster
          has no drive letters left for new disks. The storage team has provided another LUN for the
          transaction logs of EVS1. You will add it to the EVS1 group as a Physical Disk resource.

          You need to make the volume accessible without a drive letter. Its path must remain valid on every
          node to which EVS1 can fail over. Where should you mount the volume?
        options:
          data: In an empty folder on the database disk of EVS1
          local: In an empty folder on the system disk of the active node
          quorum: In an empty folder on the cluster's quorum disk
          other: In an empty folder on the database disk of EVS2
        why:
          data: The host disk is in the same group, so the folder and the mounted volume always move together.
          local: The folder is on a local disk, which does not move with the group.
          quorum: The quorum disk belongs to the Cluster Group, which can run on a different node.
          other: That disk moves with EVS2, so the folder is accessible only on the node that hosts EVS2.
      de:
        question: >-
          Ihr Exchange Server 2003-Cluster unter Windows Server 2003 enthält die virtuellen Server EVS1 und
          EVS2. Es sind keine Laufwerkbuchstaben mehr frei. Für die Transaktionsprotokolle von EVS1 steht eine
          weitere LUN bereit, die Sie der Gruppe EVS1 als Datenträgerressource hinzufügen werden.

          Das Volume muss ohne Laufwerkbuchstaben erreichbar sein. Sein Pfad muss auf jedem Knoten gelten, zu
          dem EVS1 wechseln kann. Wo stellen Sie das Volume bereit?
        options:
          data: In einem leeren Ordner auf dem Datenbankdatenträger von EVS1
          local: In einem leeren Ordner auf dem Systemdatenträger des aktiven Knotens
          quorum: In einem leeren Ordner auf dem Quorumdatenträger
          other: In einem leeren Ordner auf dem Datenbankdatenträger von EVS2
        why:
          data: Der Hostdatenträger gehört zur selben Gruppe; Ordner und Volume wechseln daher immer gemeinsam.
          local: Der Ordner liegt auf einem lokalen Datenträger, der nicht mit der Gruppe wechselt.
          quorum: Der Quorumdatenträger gehört zur Clustergruppe, die auf einem anderen Knoten laufen kann.
          other: Dieser Datenträger wechselt mit EVS2 und ist nur auf dessen Knoten erreichbar.

  - id: 284-startup-order-for-mounted-volume
    kind: multiple
    combined: true
    objective: 70-284.storage
    point: 284-mount-points
    cites: [H-52, E-11, R-20]
    handbook: dependency
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1, users: 100 }], spareDisks: [new] }
    steps:
      - disks: { do: initialise, node: NODE1, disk: 3 }
      - disks: { do: format, node: NODE1, disk: 3, folder: 'E:\Logs' }
      - wait: 2m
      - create: { resource: { name: Log Volume, type: Physical Disk, disk: 'E:\Logs' }, group: EVS1 }
      - offline: { group: EVS1 }
      - wait: 5m
    goal:
      - online: { resource: Log Volume }
      - wait: 1m
      - expect: { resource: Disk (EVS1), state: Online }
      - online: { group: EVS1 }
      - wait: 5m
      - offline: { resource: Log Volume }
      - wait: 3m
      - expect: { resource: SA (EVS1), state: Offline }
    options:
      - { id: host, right: true, do: [{ addDependency: { from: Log Volume, on: Disk (EVS1) } }] }
      - { id: attendant, right: true, do: [{ addDependency: { from: SA (EVS1), on: Log Volume } }] }
      - { id: reverse, do: [{ addDependency: { from: Disk (EVS1), on: Log Volume } }] }
      - { id: name, do: [{ addDependency: { from: Log Volume, on: Name (EVS1) } }] }
      - { id: store, do: [{ addDependency: { from: IS (EVS1), on: Log Volume } }] }
    text:
      en:
        question: >-
          You have mounted a new shared volume at E:\Logs and created a Physical Disk resource named Log
          Volume for it in the EVS1 group. The new resource has no dependencies. Drive E is the group's
          existing data disk, Disk (EVS1). The volume will hold transaction logs, and the group is offline for
          maintenance.

          You need to ensure that the resources always come online in the correct order, without manual
          intervention. Which two dependencies should you add? Each correct answer presents part of the
          solution. (Choose two.)
        options:
          host: Log Volume depends on Disk (EVS1).
          attendant: The System Attendant depends on Log Volume.
          reverse: Disk (EVS1) depends on Log Volume.
          name: Log Volume depends on the network name.
          store: The Information Store depends on Log Volume.
        why:
          host: The folder for the mount point is on drive E, so that disk must come online first.
          attendant: Exchange must not start until every disk that contains its data is online.
          reverse: The mounted volume would come online before the disk that contains its folder.
          name: A mount point is a local path. It needs its host disk, not a network name.
          store:
            Only the store would wait for the volume. Exchange data disks must be dependencies of the System
            Attendant.
      de:
        question: >-
          Sie haben ein neues gemeinsames Volume unter E:\Logs bereitgestellt und dafür in der Gruppe EVS1 die
          Datenträgerressource Log Volume erstellt, bisher ohne Abhängigkeiten. Laufwerk E ist der vorhandene
          Datenträger der Gruppe (Ressource „Disk (EVS1)“). Das Volume soll Transaktionsprotokolle aufnehmen;
          die Gruppe ist zur Wartung offline.

          Die Ressourcen müssen ohne manuellen Eingriff immer in der richtigen Reihenfolge online gehen.
          Welche zwei Abhängigkeiten fügen Sie hinzu? Jede richtige Antwort ist ein Teil der Lösung. (Wählen
          Sie zwei Antworten.)
        options:
          host: Log Volume hängt von Disk (EVS1) ab.
          attendant: Die Systemaufsicht hängt von Log Volume ab.
          reverse: Disk (EVS1) hängt von Log Volume ab.
          name: Log Volume hängt vom Netzwerknamen ab.
          store: Der Informationsspeicher hängt von Log Volume ab.
        why:
          host: Der Ordner des Bereitstellungspunkts liegt auf Laufwerk E, das deshalb zuerst online sein muss.
          attendant: Exchange darf erst starten, wenn alle Datenträger mit seinen Daten online sind.
          reverse: Das Volume würde vor dem Datenträger online gehen, der seinen Ordner enthält.
          name: Ein Bereitstellungspunkt ist ein lokaler Pfad. Er braucht seinen Hostdatenträger, aber keinen
            Netzwerknamen.
          store: Nur der Informationsspeicher würde warten. Von Datenträgern mit Exchange-Daten muss die
            Systemaufsicht abhängen.

  - id: 284-repair-file-system-on-data-disk
    kind: multiple
    combined: true
    objective: 70-284.storage
    cites: [H-11, K-12]
    handbook: requirements-storage
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1, users: 100 }] }
    goal:
      - wait: 3m
      - run: { line: "chkdsk E: /f", on: NODE1 }
      - always: { for: 5m, expect: { resource: Disk (EVS1), owner: NODE1, state: Online } }
    options:
      - id: dismount
        right: true
        do:
          - systemManager: { do: dismountStore, server: EVS1 }
          - systemManager: { do: dismountStore, server: EVS1, store: Public Folder Store (EVS1) }
      - { id: maintenance, right: true, do: [{ run: 'cluster res "Disk (EVS1)" /maint:on' }] }
      - { id: offline, do: [{ offline: { resource: Disk (EVS1) } }] }
      - { id: pause, do: [{ pause: NODE2 }] }
      - { id: pending, do: [{ set: { resource: Disk (EVS1), pendingTimeout: 1h } }] }
    text:
      en:
        question: >-
          NTFS reports errors on drive E, a shared disk that contains only the databases and logs of EVS1. The
          nodes run Windows Server 2003 SP1. You have a current backup and plan to run chkdsk E: /f on NODE1,
          which hosts EVS1.

          You need to ensure that Chkdsk can lock the volume, without causing the disk resource to fail. Which
          two actions should you perform first? Each correct answer presents part of the solution. (Choose
          two.)
        options:
          dismount: Dismount all stores that use the drive.
          maintenance: Put the disk resource in maintenance mode.
          offline: Take the disk resource offline on NODE1.
          pause: Pause the passive node of the cluster.
          pending: Raise the pending timeout of the disk resource.
        why:
          dismount: Chkdsk cannot lock a volume while database files are open on it.
          maintenance: This suspends the health checks, which would otherwise fail while the volume is locked.
          offline: An offline cluster disk is inaccessible, even to Chkdsk.
          pause: This prevents a failover, but the disk resource still fails its health check.
          pending: The pending timeout applies while a resource starts or stops, not to its health checks.
      de:
        question: >-
          NTFS meldet Fehler auf Laufwerk E, einem gemeinsamen Datenträger, der nur die Datenbanken und
          Protokolle von EVS1 enthält. Die Knoten laufen unter Windows Server 2003 SP1. Eine aktuelle
          Sicherung liegt vor. Sie wollen auf NODE1, dem Besitzer von EVS1, chkdsk E: /f ausführen.

          Chkdsk muss das Volume sperren können, ohne dass die Datenträgerressource fehlschlägt. Welche zwei
          Aktionen führen Sie vorher aus? Jede richtige Antwort ist ein Teil der Lösung. (Wählen Sie zwei
          Antworten.)
        options:
          dismount: Die Bereitstellung aller Informationsspeicher auf Laufwerk E aufheben.
          maintenance: Die Datenträgerressource in den Wartungsmodus versetzen.
          offline: Die Datenträgerressource auf NODE1 offline schalten.
          pause: Den passiven Knoten des Clusters anhalten.
          pending: Das Zeitlimit der Datenträgerressource für ausstehende Vorgänge erhöhen.
        why:
          dismount: Chkdsk kann ein Volume nicht sperren, solange darauf Datenbankdateien geöffnet sind.
          maintenance: Das setzt die Statusprüfungen aus, die bei gesperrtem Volume sonst fehlschlagen.
          offline: Auf einen offline geschalteten Clusterdatenträger kann auch Chkdsk nicht zugreifen.
          pause: Das verhindert ein Failover, aber die Statusprüfung des Datenträgers schlägt trotzdem fehl.
          pending: Dieses Zeitlimit gilt beim Starten und Beenden einer Ressource, nicht für ihre Statusprüfungen.

  - id: 284-drive-inaccessible-on-one-node
    objective: 70-284.storage
    point: disk-on-owner-only
    cites: [L-41, E-4]
    handbook: requirements-storage
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE2, users: 300 }] }
    exhibit: { kind: command, node: NODE1, run: [hostname, 'dir E:\Exchsrvr', 'cluster res "Disk (EVS1)"'] }
    options:
      - id: owner
        right: true
        holds:
          - run: { line: 'dir E:\Exchsrvr', on: NODE2 }
          - wait: 5m
          - expect: { lostUserMinutes: { evs: EVS1 }, is: 0 }
      - id: move
        holds:
          - move: { group: EVS1, to: NODE1 }
          - wait: 5m
          - run: { line: 'dir E:\Exchsrvr', on: NODE1 }
          - expect: { lostUserMinutes: { evs: EVS1 }, is: 0 }
      - id: service
        holds:
          - stopService: NODE1
          - wait: 1m
          - startService: NODE1
          - wait: 2m
          - run: { line: 'dir E:\Exchsrvr', on: NODE1 }
      - id: maintenance
        holds:
          - run: 'cluster res "Disk (EVS1)" /maint:on'
          - run: { line: 'dir E:\Exchsrvr', on: NODE1 }
    text:
      en:
        question: >-
          A trainee has been asked to record the size of the Exchange database files on drive E, the data disk
          of EVS1. The trainee gets the result shown in the exhibit and suspects a storage failure. No users
          have reported problems, and there are no disk errors in the event logs.

          You need to help the trainee list the files without interrupting users. What should the trainee do?
        exhibit: The trainee's command prompt
        options:
          owner: Log on to NODE2, and repeat the command there.
          move: Move the EVS1 group, and repeat the command on NODE1.
          service: Restart the Cluster service on NODE1, and repeat the command.
          maintenance: Put the disk in maintenance mode, and repeat the command on NODE1.
        why:
          owner: Only the node that owns a shared disk can access it. The error on the other node is normal.
          move: This makes the drive accessible on NODE1, but the move disconnects all users.
          service: After NODE1 rejoins, NODE2 still owns the disk.
          maintenance: Maintenance mode suspends the health checks. It does not give other nodes access to the disk.
      de:
        question: >-
          Ein Auszubildender soll die Größe der Exchange-Datenbankdateien auf Laufwerk E erfassen, dem
          Datenträger von EVS1. Er erhält eine Fehlermeldung (siehe Abbildung) und vermutet einen Defekt am
          Speichersystem. Die Benutzer melden keine Probleme, und die Ereignisprotokolle enthalten keine
          Datenträgerfehler.

          Er soll die Dateien auflisten, ohne den Betrieb zu unterbrechen. Was raten Sie ihm?
        exhibit: Die Eingabeaufforderung des Auszubildenden
        options:
          owner: Den Befehl in einer Sitzung auf NODE2 wiederholen.
          move: EVS1 verschieben und den Befehl auf NODE1 wiederholen.
          service: Den Clusterdienst auf NODE1 neu starten und den Befehl wiederholen.
          maintenance: Den Datenträger in den Wartungsmodus versetzen und den Befehl auf NODE1 wiederholen.
        why:
          owner:
            Auf einen gemeinsamen Datenträger kann nur sein Besitzer zugreifen. Die Meldung auf dem anderen Knoten
            ist normal.
          move: Das Laufwerk ist dann auf NODE1 erreichbar, aber das Verschieben trennt alle Benutzer.
          service: Auch nach dem erneuten Beitritt von NODE1 gehört der Datenträger NODE2.
          maintenance: Der Wartungsmodus setzt die Statusprüfungen aus. Anderen Knoten gibt er keinen Zugriff.
