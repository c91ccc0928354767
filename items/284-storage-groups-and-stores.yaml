items:
  - id: 284-stores-missing-after-failover-test
    objective: 70-284.storage
    point: 284-storage-groups-per-node
    cites: [L-5, L-6, E-65]
    handbook: storage-groups
    given:
      nodes: [NODE1, NODE2]
      evs:
        - { name: EVS1, owner: NODE1, users: 300, storageGroups: 3 }
        - { name: EVS2, owner: NODE2, users: 100, storageGroups: 2 }
    goal:
      - fault: { kind: power, node: NODE2 }
      - wait: 15m
      - expect: { usersWithMail: {}, atLeast: 100 }
    options:
      - id: merge
        right: true
        do:
          - systemManager:
              {
                do: moveMailboxes,
                server: EVS2,
                storageGroup: Second Storage Group,
                store: Mailbox Store 2 (EVS2),
                toServer: EVS2,
                skipCorrupt: 10,
              }
          - wait: 1h
          - systemManager:
              {
                do: dismountStore,
                server: EVS2,
                storageGroup: Second Storage Group,
                store: Mailbox Store 2 (EVS2),
              }
          - systemManager:
              {
                do: deleteStore,
                server: EVS2,
                storageGroup: Second Storage Group,
                store: Mailbox Store 2 (EVS2),
              }
          - systemManager: { do: deleteStorageGroup, server: EVS2, storageGroup: Second Storage Group }
      - id: balance
        do:
          - systemManager:
              {
                do: createStorageGroup,
                server: EVS2,
                storageGroup: Third,
                logPath: 'F:\Third',
                systemPath: 'F:\Third',
              }
          - systemManager:
              {
                do: createMailboxStore,
                server: EVS2,
                storageGroup: Third,
                store: Third,
                database: 'F:\Third\third.edb',
              }
          - systemManager: { do: mountStore, server: EVS2, storageGroup: Third, store: Third }
          - systemManager:
              {
                do: moveMailboxes,
                server: EVS1,
                storageGroup: Third Storage Group,
                store: Mailbox Store 3 (EVS1),
                toServer: EVS2,
                toStorageGroup: Third,
                toStore: Third,
                skipCorrupt: 10,
              }
          - wait: 2h
          - systemManager:
              {
                do: dismountStore,
                server: EVS1,
                storageGroup: Third Storage Group,
                store: Mailbox Store 3 (EVS1),
              }
          - systemManager:
              {
                do: deleteStore,
                server: EVS1,
                storageGroup: Third Storage Group,
                store: Mailbox Store 3 (EVS1),
              }
          - systemManager: { do: deleteStorageGroup, server: EVS1, storageGroup: Third Storage Group }
      - id: pending
        do:
          [
            { set: { resource: IS (EVS1), pendingTimeout: 600s } },
            { set: { resource: IS (EVS2), pendingTimeout: 600s } },
          ]
      - id: monitor
        do:
          [
            { set: { resource: IS (EVS1), separateMonitor: true } },
            { set: { resource: IS (EVS2), separateMonitor: true } },
          ]
    text:
      en:
        question: >-
          In a two-node active/active cluster, EVS1 has three storage groups and EVS2 has two. Each storage
          group contains one mailbox store. All stores mount during normal operation. However, when you moved
          EVS2 to the node that hosts EVS1 during a test, one of the mailbox stores on EVS2 did not mount.

          You need to ensure that all mailboxes remain available after either node fails, without buying
          hardware. What should you do?
        options:
          merge: Consolidate the mailboxes of EVS2 in one storage group, and delete the other.
          balance: Replace the third storage group on EVS1 with a new storage group on EVS2.
          pending: Set the pending timeout of both Information Store resources to 600 seconds.
          monitor: Configure both Information Store resources to run in separate Resource Monitors.
        why:
          merge: A node can run only four storage groups in total. Three plus one stays within that limit.
          balance: The two servers would still have five storage groups in total.
          pending: The store is not timing out. The fifth storage group cannot start on the node at all.
          monitor: Both servers still share one store.exe process on the node, and the limit applies to that process.
      de:
        question: >-
          In einem Aktiv/Aktiv-Cluster mit zwei Knoten hat EVS1 drei Speichergruppen und EVS2 zwei. Jede
          enthält einen Postfachspeicher. Im Normalbetrieb sind alle Speicher bereitgestellt. Als Sie EVS2 zum
          Test auf den Knoten von EVS1 verschoben, wurde jedoch ein Postfachspeicher von EVS2 nicht
          bereitgestellt.

          Nach dem Ausfall eines beliebigen Knotens müssen alle Postfächer verfügbar sein, ohne dass Sie
          Hardware kaufen. Was tun Sie?
        options:
          merge: Die Postfächer von EVS2 in einer Speichergruppe zusammenfassen und die andere löschen.
          balance: Die dritte Speichergruppe von EVS1 durch eine neue Speichergruppe auf EVS2 ersetzen.
          pending: Bei beiden Informationsspeicherressourcen das Zeitlimit für ausstehende Vorgänge auf 600 Sekunden erhöhen.
          monitor: Die beiden Informationsspeicherressourcen jeweils in einem separaten Ressourcenmonitor ausführen.
        why:
          merge:
            Auf einem Knoten können insgesamt nur vier Speichergruppen laufen. Drei plus eine hält diese Grenze
            ein.
          balance: Beide Server hätten zusammen weiterhin fünf Speichergruppen.
          pending:
            Es liegt keine Zeitüberschreitung vor. Die fünfte Speichergruppe kann auf dem Knoten gar nicht
            starten.
          monitor:
            Beide Server teilen sich auf dem Knoten weiterhin einen Prozess store.exe, und für diesen gilt die
            Grenze.

  - id: 284-separate-store-for-executives
    objective: 70-284.storage
    point: 284-storage-groups-per-node
    cites: [L-5, L-7, E-110]
    handbook: storage-groups
    given:
      nodes: [NODE1, NODE2]
      evs:
        - { name: EVS1, owner: NODE1, users: 200, storageGroups: 2 }
        - { name: EVS2, owner: NODE2, users: 200, storageGroups: 2 }
    goal:
      - wait: 30m
      - fault: { kind: power, node: NODE1 }
      - wait: 15m
      - expect: { usersWithMail: {}, atLeast: 100 }
      - run: { line: 'dir E:\Exec | find "exec.edb" || dir F:\Exec | find "exec.edb"', on: NODE2 }
    options:
      - id: store
        right: true
        do:
          - systemManager: { do: createMailboxStore, server: EVS1, store: Exec, database: 'E:\Exec\exec.edb' }
          - systemManager: { do: mountStore, server: EVS1, store: Exec }
          - systemManager:
              {
                do: moveMailboxes,
                server: EVS1,
                toServer: EVS1,
                toStore: Exec,
                mailboxes: 25,
                skipCorrupt: 10,
              }
      - id: group-one
        do:
          - systemManager:
              {
                do: createStorageGroup,
                server: EVS1,
                storageGroup: Exec,
                logPath: 'E:\Exec',
                systemPath: 'E:\Exec',
              }
          - systemManager:
              {
                do: createMailboxStore,
                server: EVS1,
                storageGroup: Exec,
                store: Exec,
                database: 'E:\Exec\exec.edb',
              }
          - systemManager: { do: mountStore, server: EVS1, storageGroup: Exec, store: Exec }
          - systemManager:
              {
                do: moveMailboxes,
                server: EVS1,
                toServer: EVS1,
                toStorageGroup: Exec,
                toStore: Exec,
                mailboxes: 25,
                skipCorrupt: 10,
              }
      - id: group-two
        do:
          - systemManager:
              {
                do: createStorageGroup,
                server: EVS2,
                storageGroup: Exec,
                logPath: 'F:\Exec',
                systemPath: 'F:\Exec',
              }
          - systemManager:
              {
                do: createMailboxStore,
                server: EVS2,
                storageGroup: Exec,
                store: Exec,
                database: 'F:\Exec\exec.edb',
              }
          - systemManager: { do: mountStore, server: EVS2, storageGroup: Exec, store: Exec }
          - systemManager:
              {
                do: moveMailboxes,
                server: EVS1,
                toServer: EVS2,
                toStorageGroup: Exec,
                toStore: Exec,
                mailboxes: 25,
                skipCorrupt: 10,
              }
      - id: other-disk
        do:
          - systemManager: { do: createMailboxStore, server: EVS1, store: Exec, database: 'F:\Exec\exec.edb' }
    text:
      en:
        question: >-
          Your company runs EVS1 and EVS2 on a two-node active/active cluster. Each server has two storage
          groups, and no storage group contains more than two stores. Both servers have free space on their
          shared disks, but the disk of EVS2 is less busy. Management wants the 25 executive mailboxes in a
          small database of their own.

          You need to create a mailbox store for the executives. Your solution must allow every store to mount
          after either node fails. Where should you create the store?
        options:
          store: In an existing storage group on EVS1, on the disk of EVS1
          group-one: In a new storage group on EVS1, on the disk of EVS1
          group-two: In a new storage group on EVS2, on the disk of EVS2
          other-disk: In an existing storage group on EVS1, on the shared disk of EVS2
        why:
          store: A storage group can contain five stores, and the cluster stays at four storage groups.
          group-one: This works until a failover places five storage groups on one node, where only four can run.
          group-two:
            The limit applies to the sum of both servers' storage groups, regardless of which one gets the
            fifth.
          other-disk: That disk moves with EVS2. A store must be on a shared disk in its own server's group.
      de:
        question: >-
          Ihr Unternehmen betreibt EVS1 und EVS2 in einem Aktiv/Aktiv-Cluster mit zwei Knoten. Jeder Server
          hat zwei Speichergruppen mit jeweils höchstens zwei Speichern. Auf den gemeinsamen Datenträgern
          beider Server ist Platz frei; der von EVS2 ist weniger ausgelastet. Die 25 Postfächer der
          Geschäftsleitung sollen eine eigene, kleine Datenbank erhalten.

          Sie müssen dafür einen Postfachspeicher erstellen. Nach dem Ausfall eines beliebigen Knotens müssen
          sich weiterhin alle Speicher bereitstellen lassen. Wo erstellen Sie den Postfachspeicher?
        options:
          store: In einer vorhandenen Speichergruppe von EVS1, auf dem Datenträger der Gruppe EVS1
          group-one: In einer neuen Speichergruppe von EVS1, auf dem Datenträger der Gruppe EVS1
          group-two: In einer neuen Speichergruppe von EVS2, auf dem Datenträger der Gruppe EVS2
          other-disk: In einer vorhandenen Speichergruppe von EVS1, auf dem Datenträger der Gruppe EVS2
        why:
          store: Eine Speichergruppe kann fünf Speicher enthalten, und es bleibt bei vier Speichergruppen im Cluster.
          group-one:
            Das funktioniert, bis ein Failover fünf Speichergruppen auf einen Knoten bringt. Dort können nur
            vier laufen.
          group-two:
            Die Grenze gilt für die Summe beider Server, gleichgültig, welcher die fünfte Speichergruppe
            erhält.
          other-disk:
            Dieser Datenträger wechselt mit EVS2. Ein Speicher muss auf einem Datenträger seines eigenen
            Servers liegen.

  - id: 284-store-for-new-faculty
    objective: 70-284.storage
    point: 284-storage-groups-per-node
    cites: [L-7, L-5]
    handbook: storage-groups
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1, users: 400, storageGroups: 4 }] }
    steps:
      - systemManager: { do: createMailboxStore, server: EVS1, store: Arts, database: 'E:\Data\arts.edb' }
      - systemManager: { do: createMailboxStore, server: EVS1, store: Law, database: 'E:\Data\law.edb' }
      - systemManager:
          { do: createMailboxStore, server: EVS1, store: Science, database: 'E:\Data\science.edb' }
      - systemManager: { do: mountStore, server: EVS1, store: Arts }
      - systemManager: { do: mountStore, server: EVS1, store: Law }
      - systemManager: { do: mountStore, server: EVS1, store: Science }
      - systemManager:
          { do: moveMailboxes, server: EVS1, toServer: EVS1, toStore: Arts, mailboxes: 28, skipCorrupt: 10 }
      - wait: 20m
      - systemManager:
          { do: moveMailboxes, server: EVS1, toServer: EVS1, toStore: Law, mailboxes: 21, skipCorrupt: 10 }
      - wait: 20m
      - systemManager:
          {
            do: moveMailboxes,
            server: EVS1,
            toServer: EVS1,
            toStore: Science,
            mailboxes: 34,
            skipCorrupt: 10,
          }
      - wait: 20m
    exhibit:
      kind: console
      node: NODE1
      console: exchange-system-manager
      open: [{ select: "consoles-esm:place.servers" }, { open: EVS1 }, { open: First Storage Group }]
    goal:
      - run: { line: 'dir E:\Data | find "medicine.edb"', on: NODE1 }
    options:
      - id: second
        right: true
        do:
          - systemManager:
              {
                do: createMailboxStore,
                server: EVS1,
                storageGroup: Second Storage Group,
                store: Medicine,
                database: 'E:\Data\medicine.edb',
              }
          - systemManager:
              { do: mountStore, server: EVS1, storageGroup: Second Storage Group, store: Medicine }
      - id: first
        do:
          [
            {
              systemManager:
                { do: createMailboxStore, server: EVS1, store: Medicine, database: 'E:\Data\medicine.edb' },
            },
          ]
      - id: dismount
        do:
          - systemManager: { do: dismountStore, server: EVS1, store: Public Folder Store (EVS1) }
          - systemManager:
              { do: createMailboxStore, server: EVS1, store: Medicine, database: 'E:\Data\medicine.edb' }
      - id: fifth
        do:
          [
            {
              systemManager:
                {
                  do: createStorageGroup,
                  server: EVS1,
                  storageGroup: Fifth,
                  logPath: 'E:\Fifth',
                  systemPath: 'E:\Fifth',
                },
            },
          ]
    text:
      en:
        question: >-
          A university runs EVS1 on an active/passive cluster. The server has four storage groups. The
          contents of First Storage Group are shown in the exhibit, and each of the other three contains one
          mailbox store. Until now, every faculty's store has been created in First Storage Group.

          You need to add a mailbox store for the new medical faculty, without deleting any existing store.
          What should you do?
        exhibit:
          First Storage Group in Exchange System Manager. It contains Mailbox Store (EVS1), Public Folder Store
          (EVS1), Arts, Law and Science, all of which are mounted.
        options:
          second: Create the store in Second Storage Group.
          first: Create the store in First Storage Group, as before.
          dismount: Dismount the public folder store, and use First Storage Group.
          fifth: Add another storage group, and create the store in that group.
        why:
          second: Second Storage Group has room for four more databases.
          first: The public folder store counts toward the limit of five databases, so this storage group is full.
          dismount: A dismounted store still counts toward the limit.
          fifth: A server can have only four storage groups for production use, and EVS1 already has four.
      de:
        question: >-
          Eine Universität betreibt EVS1 in einem Aktiv/Passiv-Cluster. Der Server hat vier Speichergruppen.
          Die Speicher der Fakultäten wurden bisher in „First Storage Group“ angelegt (siehe Abbildung). Die
          drei anderen Speichergruppen enthalten je einen Postfachspeicher.

          Sie müssen einen Postfachspeicher für die neue medizinische Fakultät hinzufügen, ohne einen
          vorhandenen Speicher zu löschen. Was tun Sie?
        exhibit:
          „First Storage Group“ im Exchange-System-Manager. Sie enthält Mailbox Store (EVS1), Public Folder
          Store (EVS1), Arts, Law und Science. Alle sind bereitgestellt.
        options:
          second: Den Speicher in „Second Storage Group“ erstellen.
          first: Den Speicher wie bisher in „First Storage Group“ erstellen.
          dismount: Die Bereitstellung des Speichers für Öffentliche Ordner aufheben und den neuen Speicher in „First Storage Group“ erstellen.
          fifth: Eine weitere Speichergruppe hinzufügen und den Speicher dort erstellen.
        why:
          second: In dieser Speichergruppe ist Platz für vier weitere Datenbanken.
          first: Der Informationsspeicher für Öffentliche Ordner zählt zu den höchstens fünf Datenbanken; die
            Speichergruppe ist voll.
          dismount: Auch ein nicht bereitgestellter Speicher zählt mit.
          fifth: Ein Server kann nur vier produktive Speichergruppen haben, und EVS1 hat bereits vier.

  - id: 284-protect-trading-desk-from-log-growth
    objective: 70-284.storage
    point: separate-transaction-logs
    cites: [E-110, D-66]
    handbook: storage-groups
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1, users: 400 }], spareDisks: [new, new] }
    steps:
      - disks: { do: initialise, node: NODE1, disk: 3 }
      - disks: { do: format, node: NODE1, disk: 3, letter: G }
      - wait: 2m
      - disks: { do: initialise, node: NODE1, disk: 4 }
      - disks: { do: format, node: NODE1, disk: 4, letter: H }
      - offline: { resource: SA (EVS1) }
      - wait: 3m
      - create: { resource: { name: "Disk G:", type: Physical Disk, disk: G }, group: EVS1 }
      - create: { resource: { name: "Disk H:", type: Physical Disk, disk: H }, group: EVS1 }
      - addDependency: { from: SA (EVS1), on: "Disk G:" }
      - addDependency: { from: SA (EVS1), on: "Disk H:" }
      - online: { group: EVS1 }
      - wait: 5m
    goal:
      - wait: 1h
      - fault: { kind: logDriveFull, evs: EVS1 }
      - wait: 5m
      - expect: { usersWithMail: { evs: EVS1 }, atLeast: 10 }
    options:
      - id: group
        right: true
        do:
          - systemManager:
              {
                do: createStorageGroup,
                server: EVS1,
                storageGroup: Trading,
                logPath: 'H:\Logs',
                systemPath: 'H:\Logs',
              }
          - systemManager:
              {
                do: createMailboxStore,
                server: EVS1,
                storageGroup: Trading,
                store: Trading,
                database: 'G:\Data\trading.edb',
              }
          - systemManager: { do: mountStore, server: EVS1, storageGroup: Trading, store: Trading }
          - systemManager:
              {
                do: moveMailboxes,
                server: EVS1,
                toServer: EVS1,
                toStorageGroup: Trading,
                toStore: Trading,
                mailboxes: 40,
                skipCorrupt: 10,
              }
      - id: store
        do:
          - systemManager:
              { do: createMailboxStore, server: EVS1, store: Trading, database: 'G:\Data\trading.edb' }
          - systemManager: { do: mountStore, server: EVS1, store: Trading }
          - systemManager:
              {
                do: moveMailboxes,
                server: EVS1,
                toServer: EVS1,
                toStore: Trading,
                mailboxes: 40,
                skipCorrupt: 10,
              }
      - id: logs
        do:
          - systemManager:
              { do: setStorageGroupPaths, server: EVS1, logPath: 'H:\Logs', systemPath: 'H:\Logs' }
          - wait: 30m
          - systemManager:
              { do: createMailboxStore, server: EVS1, store: Trading, database: 'G:\Data\trading.edb' }
          - systemManager: { do: mountStore, server: EVS1, store: Trading }
          - systemManager:
              {
                do: moveMailboxes,
                server: EVS1,
                toServer: EVS1,
                toStore: Trading,
                mailboxes: 40,
                skipCorrupt: 10,
              }
      - id: database
        do:
          - systemManager:
              { do: setStorageGroupPaths, server: EVS1, logPath: 'H:\Logs', systemPath: 'H:\Logs' }
          - wait: 30m
          - systemManager: { do: setStorePath, server: EVS1, database: 'G:\Data\priv1.edb' }
    text:
      en:
        question: >-
          All mailboxes at a bank are in one store in First Storage Group on EVS1, the only Exchange Virtual
          Server in its cluster. Last month, a mail loop in the marketing department filled the transaction
          log drive, and the trading desk lost access to email. Two empty shared disks, G and H, are now
          available to EVS1.

          You need to ensure that the traders can keep working if another mail loop in marketing fills a log
          drive. What should you do?
        options:
          group: Create a separate storage group for the trading desk that uses G for data and H for logs.
          store: Give the traders a new store on G in First Storage Group.
          logs: Give the traders a new store on G, and move the existing transaction logs to H.
          database: Move the existing store to G, and move the logs of First Storage Group to H.
        why:
          group:
            Only a separate storage group has its own transaction logs. On their own disk, they are unaffected when
            the other log drive fills.
          store: The new store shares the storage group's logs, so it is dismounted together with the others.
          logs: The logs are on a different disk, but all stores still share them. A mail loop would fill H instead.
          database:
            Separating logs from databases is good practice, but the traders still share the logs with everyone
            else.
      de:
        question: >-
          In einer Bank liegen alle Postfächer in einem Speicher der ersten Speichergruppe von EVS1, dem
          einzigen virtuellen Exchange-Server des Clusters. Im letzten Monat füllte eine E-Mail-Schleife im
          Marketing das Protokolllaufwerk, und auch der Wertpapierhandel war ohne E-Mail. Nun stehen EVS1 zwei
          leere gemeinsame Datenträger G und H zur Verfügung.

          Die Händler müssen weiterarbeiten können, wenn eine E-Mail-Schleife im Marketing erneut ein
          Protokolllaufwerk füllt. Was tun Sie?
        options:
          group: Die Händler in eine eigene Speichergruppe verschieben, deren Datenbank auf G und deren Protokolle auf H liegen.
          store: Für die Händler in der ersten Speichergruppe einen neuen Speicher auf G anlegen.
          logs: Für die Händler einen neuen Speicher auf G anlegen und die vorhandenen Protokolle auf H verschieben.
          database: Den vorhandenen Speicher auf G und die Protokolle der ersten Speichergruppe auf H verschieben.
        why:
          group:
            Nur eine eigene Speichergruppe hat eigene Transaktionsprotokolle. Auf ihrem eigenen Datenträger bleiben
            sie vom vollen Laufwerk unberührt.
          store: Der neue Speicher nutzt die Protokolle der Speichergruppe und fällt mit den anderen aus.
          logs:
            Die Protokolle liegen zwar woanders, werden aber weiterhin gemeinsam genutzt. Eine Schleife würde dann H
            füllen.
          database:
            Protokolle und Datenbanken zu trennen ist sinnvoll, aber die Händler teilen die Protokolle weiterhin
            mit allen anderen.

  - id: 284-suspend-access-to-one-database
    objective: 70-284.storage
    point: 284-store-outage-scope
    cites: [E-111, E-6]
    handbook: storage-groups
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1, users: 400, storageGroups: 2 }] }
    goal:
      - wait: 5m
      - always: { for: 1h, expect: { store: { evs: EVS1 }, mounted: false } }
      - expect: { usersWithMail: { evs: EVS1, storageGroup: Second Storage Group }, atLeast: 100 }
    options:
      - { id: dismount, right: true, do: [{ systemManager: { do: dismountStore, server: EVS1 } }] }
      - { id: resource, do: [{ offline: { resource: IS (EVS1) } }] }
      - { id: disk, do: [{ offline: { resource: Disk (EVS1) } }] }
      # The cluster cannot distinguish a service that was stopped externally from one that crashed (E-6).
      - { id: service, do: [{ fault: { kind: crash, resource: IS (EVS1) } }] }
    text:
      en:
        question: >-
          The Exchange Virtual Server EVS1 has two storage groups, each of which contains a mailbox store. For
          an investigation, the legal department requires a file-level copy of the mailbox database in First
          Storage Group. The files must remain closed for about an hour while they are copied.

          You need to close that database without affecting the users in Second Storage Group. What should you
          do?
        options:
          dismount: In Exchange System Manager, dismount that mailbox store.
          resource: In Cluster Administrator, take the Information Store offline.
          disk: In Cluster Administrator, take the database's disk offline.
          service: In the Services console, stop the Information Store service.
        why:
          dismount:
            Stores are managed individually in Exchange System Manager. The cluster does not treat a dismounted
            store as a failure.
          resource: This one resource serves all storage groups of the EVS, so every store is dismounted.
          disk: The System Attendant depends on the disk, so all of Exchange stops. The files also become inaccessible.
          service: All users are disconnected, and the cluster then restarts the service and mounts the store again.
      de:
        question: >-
          Der virtuelle Exchange-Server EVS1 hat zwei Speichergruppen mit je einem Postfachspeicher. Für eine
          Untersuchung verlangt die Rechtsabteilung eine Dateikopie der Postfachdatenbank aus der ersten
          Speichergruppe. Während des Kopierens müssen die Dateien etwa eine Stunde geschlossen bleiben.

          Sie müssen diese Datenbank schließen, ohne die Benutzer der zweiten Speichergruppe zu
          beeinträchtigen. Was tun Sie?
        options:
          dismount: Im Exchange-System-Manager die Bereitstellung des Postfachspeichers aufheben.
          resource: In der Clusterverwaltung die Informationsspeicherressource offline schalten.
          disk: In der Clusterverwaltung den Datenträger der Datenbank offline schalten.
          service: In der Konsole „Dienste“ den Informationsspeicherdienst beenden.
        why:
          dismount: Einzelne Speicher verwalten Sie im Exchange-System-Manager. Für den Cluster ist ein nicht
            bereitgestellter Speicher kein Fehler.
          resource: Diese eine Ressource bedient alle Speichergruppen des EVS; alle Speicher fielen aus.
          disk:
            Die Systemaufsicht hängt vom Datenträger ab, sodass Exchange ganz beendet wird. Auch die Dateien sind
            dann nicht erreichbar.
          service:
            Alle Benutzer werden getrennt. Danach startet der Cluster den Dienst neu und stellt den Speicher
            wieder bereit.

  - id: 284-transfer-sales-mailboxes
    objective: 70-284.storage
    point: scheduled-mailbox-move
    cites: [E-112]
    handbook: storage-groups
    stated: [timeOfDay]
    given:
      startsAt: "15:00"
      nodes: [NODE1, NODE2, NODE3]
      evs: [{ name: EVS1, owner: NODE1, users: 600 }, { name: EVS2, owner: NODE2, users: 0 }]
    goal:
      - clock: "19:00"
      - expect: { lostUserMinutes: { evs: EVS1 }, is: 0 }
      - clock: "07:00"
      - expect: { store: { evs: EVS2 }, mailboxes: 300 }
    options:
      - id: night
        right: true
        do:
          [
            {
              systemManager:
                {
                  do: moveMailboxes,
                  server: EVS1,
                  toServer: EVS2,
                  mailboxes: 300,
                  skipCorrupt: 10,
                  beginsAt: "22:00",
                  endsAt: "06:00",
                },
            },
          ]
      - id: now
        do:
          [
            {
              systemManager:
                { do: moveMailboxes, server: EVS1, toServer: EVS2, mailboxes: 300, skipCorrupt: 10 },
            },
          ]
      - id: path
        do:
          [
            { clock: "22:00" },
            { systemManager: { do: setStorePath, server: EVS1, database: 'F:\Exchsrvr\sales.edb' } },
          ]
      - id: disk
        do:
          [
            { clock: "22:00" },
            { offline: { group: EVS1 } },
            { wait: 5m },
            { run: 'cluster res "Disk (EVS1)" /moveto:EVS2' },
          ]
    text:
      en:
        question: >-
          It is 15:00. You have added a second Exchange Virtual Server, EVS2, to a three-node cluster. EVS1
          has 600 mailboxes in one store. Half of them belong to the sales department, whose staff use Outlook
          in online mode from 07:00 to 19:00. Transferring their data takes about two hours.

          You need to have the sales mailboxes on EVS2 by tomorrow morning, without interrupting any user
          during working hours. What should you do?
        options:
          night: Use the Exchange Task Wizard to schedule a mailbox move for tonight.
          now: Run the Move Mailbox task now, and let it finish in the background.
          path: At 22:00, change the store's database path to the disk of the EVS2 group.
          disk: At 22:00, move the store's disk resource to the EVS2 group.
        why:
          night: The Exchange Task Wizard can start the move later, when nobody needs the mailboxes.
          now: In Exchange 2003, a mailbox is unavailable while it is being moved.
          path:
            A store can use only the disks of its own server, and a path change does not assign mailboxes to a
            different server.
          disk:
            Stores belong to a server in Active Directory. Moving a disk does not transfer mailboxes, and EVS1
            depends on that disk.
      de:
        question: >-
          Es ist 15 Uhr. Sie haben einem Cluster mit drei Knoten den zweiten virtuellen Exchange-Server EVS2
          hinzugefügt. EVS1 hat 600 Postfächer in einem Speicher. Die Hälfte gehört dem Vertrieb, der von 7
          bis 19 Uhr mit Outlook im Onlinemodus arbeitet. Das Übertragen dieser Daten dauert etwa zwei
          Stunden.

          Die Vertriebspostfächer müssen bis morgen früh auf EVS2 liegen, ohne dass es während der Arbeitszeit
          zu Unterbrechungen kommt. Was tun Sie?
        options:
          night: Mit dem Assistenten für Exchange-Aufgaben die Postfachverschiebung für heute Nacht planen.
          now: Die Aufgabe „Postfach verschieben“ jetzt im Hintergrund ausführen.
          path: Um 22 Uhr den Datenbankpfad des Speichers auf den Datenträger von EVS2 ändern.
          disk: Um 22 Uhr die Datenträgerressource, auf der der Postfachspeicher liegt, in die Gruppe EVS2 verschieben.
        why:
          night:
            Der Assistent für Exchange-Aufgaben kann das Verschieben später starten, wenn niemand die Postfächer
            braucht.
          now: In Exchange 2003 ist ein Postfach nicht verfügbar, während es verschoben wird.
          path:
            Ein Speicher kann nur Datenträger seines eigenen Servers nutzen, und ein neuer Pfad ordnet Postfächer
            keinem anderen Server zu.
          disk: Speicher sind in Active Directory einem Server zugeordnet. Ein Gruppenwechsel überträgt keine
            Postfächer, und EVS1 hängt von dem Datenträger ab.

  - id: 284-mailboxes-for-acquired-company
    kind: sequence
    objective: 70-284.storage
    point: separate-transaction-logs
    cites: [E-110, E-111]
    handbook: storage-groups
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1, users: 400 }] }
    goal:
      - expect:
          { store: { evs: EVS1, storageGroup: Research, store: Research }, mounted: true, mailboxes: 60 }
    options:
      - id: group
        do:
          [
            {
              systemManager:
                {
                  do: createStorageGroup,
                  server: EVS1,
                  storageGroup: Research,
                  logPath: 'E:\Research',
                  systemPath: 'E:\Research',
                },
            },
          ]
      - id: store
        do:
          [
            {
              systemManager:
                {
                  do: createMailboxStore,
                  server: EVS1,
                  storageGroup: Research,
                  store: Research,
                  database: 'E:\Research\research.edb',
                },
            },
          ]
      - id: mount
        do: [{ systemManager: { do: mountStore, server: EVS1, storageGroup: Research, store: Research } }]
      - id: move
        do:
          - systemManager:
              {
                do: moveMailboxes,
                server: EVS1,
                toServer: EVS1,
                toStorageGroup: Research,
                toStore: Research,
                mailboxes: 60,
                skipCorrupt: 10,
              }
          - wait: 1h
    text:
      en:
        question: >-
          The 60 employees of a recently acquired research company have mailboxes in the default store of
          EVS1. Their contract requires a database and transaction logs that are separate from those of other
          employees. The shared storage has been prepared, and the System Attendant has the necessary disk
          dependencies.

          You need to meet this requirement without taking the Exchange Virtual Server offline. In which order
          should you perform the actions?
        options:
          group: Create a storage group.
          store: Create a mailbox store.
          mount: Mount the mailbox store.
          move: Run the Move Mailbox task.
        why:
          group: Transaction logs belong to a storage group, so separate logs require a new one.
          store: A store is created inside its storage group and cannot be reassigned later.
          mount: The database files are created when the store is first mounted.
          move: Both the source store and the target store must be mounted for the move.
      de:
        question: >-
          Die 60 Beschäftigten eines übernommenen Forschungsunternehmens haben Postfächer im Standardspeicher
          von EVS1. Laut Vertrag müssen ihre Datenbank und ihre Transaktionsprotokolle von denen der übrigen
          Belegschaft getrennt sein. Der gemeinsame Speicherplatz ist vorbereitet, und die Systemaufsicht hat
          die nötigen Datenträgerabhängigkeiten.

          Sie müssen die Vorgabe erfüllen, ohne den virtuellen Exchange-Server offline zu schalten. In welcher
          Reihenfolge gehen Sie vor?
        options:
          group: Eine Speichergruppe erstellen.
          store: Einen Postfachspeicher erstellen.
          mount: Den Postfachspeicher bereitstellen.
          move: Die Aufgabe „Postfach verschieben“ ausführen.
        why:
          group: Transaktionsprotokolle gehören zur Speichergruppe. Getrennte Protokolle erfordern also eine neue.
          store: Ein Speicher wird in seiner Speichergruppe erstellt und lässt sich später keiner anderen zuordnen.
          mount: Die Datenbankdateien entstehen beim ersten Bereitstellen.
          move: Zum Verschieben müssen Quell- und Zielspeicher bereitgestellt sein.

  - id: 284-retire-public-folder-store
    kind: multiple
    combined: true
    objective: 70-284.storage
    cites: [E-113]
    handbook: storage-groups
    given:
      nodes: [NODE1, NODE2, NODE3]
      evs: [{ name: EVS1, owner: NODE1, users: 100 }, { name: EVS2, owner: NODE2, users: 100 }]
    goal:
      - wait: 1h
      - systemManager: { do: dismountStore, server: EVS1, store: Public Folder Store (EVS1) }
      - systemManager: { do: deleteStore, server: EVS1, store: Public Folder Store (EVS1) }
      - expect: { store: { evs: EVS1 }, mounted: true, mailboxes: 100 }
    options:
      - {
          id: replicas,
          right: true,
          do: [{ systemManager: { do: moveReplicas, server: EVS1, toServer: EVS2 } }],
        }
      - {
          id: default,
          right: true,
          do: [{ systemManager: { do: setDefaultPublicStore, server: EVS1, publicServer: EVS2 } }],
        }
      - { id: master, do: [{ systemManager: { do: setServerRole, server: EVS2, role: routingGroupMaster } }] }
      - { id: update, do: [{ systemManager: { do: setServerRole, server: EVS2, role: recipientUpdate } }] }
      - id: path
        do:
          [
            {
              systemManager:
                {
                  do: setStorePath,
                  server: EVS1,
                  store: Public Folder Store (EVS1),
                  database: 'F:\Exchsrvr\pub-evs1.edb',
                },
            },
          ]
    text:
      en:
        question: >-
          EVS1 and EVS2 run Exchange Server 2003 SP2 in a three-node cluster. Each has a mailbox store and a
          public folder store with the default settings. Most public folders exist only on EVS1. To reduce the
          load on EVS1, you plan to delete its public folder store. Its mailboxes will stay where they are.

          You need to prepare for the deletion without losing public folder content or access. Which two
          actions should you perform? Each correct answer presents part of the solution. (Choose two.)
        options:
          replicas: Use Move All Replicas, with EVS2 as the target.
          default: Change the default public store of the mailbox store on EVS1.
          master: Designate EVS2 as the master of the routing group.
          update: Assign the Recipient Update Service for the domain to EVS2.
          path: Move the public folder database files to the shared disk of EVS2.
        why:
          replicas: The content must replicate to EVS2 before the store can be deleted.
          default:
            Outlook gets the folder hierarchy from this store. A store cannot be deleted while a mailbox store
            refers to it.
          master: This role matters when you remove a whole server. It is unrelated to a public folder store.
          update: The Recipient Update Service does not depend on the public folder store.
          path: A store cannot use another server's disk, and moving files does not create replicas.
      de:
        question: >-
          EVS1 und EVS2 laufen mit Exchange Server 2003 SP2 in einem Cluster mit drei Knoten. Beide haben
          einen Postfachspeicher und einen Informationsspeicher für Öffentliche Ordner mit
          Standardeinstellungen. Die meisten Öffentlichen Ordner liegen nur auf EVS1. Um EVS1 zu
          entlasten, wollen Sie dort den Speicher für Öffentliche Ordner löschen. Die Postfächer bleiben auf
          EVS1.

          Sie müssen das Löschen vorbereiten, ohne dass Inhalte oder der Zugriff darauf verloren gehen. Welche
          zwei Aktionen führen Sie aus? Jede richtige Antwort ist ein Teil der Lösung. (Wählen Sie zwei
          Antworten.)
        options:
          replicas: „Alle Replikate verschieben“ mit dem Ziel EVS2 ausführen.
          default: Dem Postfachspeicher von EVS1 einen anderen öffentlichen Standardspeicher zuweisen.
          master: EVS2 als Master der Routinggruppe festlegen.
          update: EVS2 als Server für den Empfängeraktualisierungsdienst der Domäne festlegen.
          path: Die Datenbankdateien der Öffentlichen Ordner auf den Datenträger von EVS2 verschieben.
        why:
          replicas: Die Inhalte müssen auf EVS2 repliziert sein, bevor Sie den Speicher löschen können.
          default:
            Aus diesem Speicher bezieht Outlook die Ordnerhierarchie. Solange ein Postfachspeicher auf ihn
            verweist, lässt er sich nicht löschen.
          master:
            Diese Rolle ist beim Entfernen eines ganzen Servers wichtig. Mit dem öffentlichen Speicher hat sie
            nichts zu tun.
          update: Der Empfängeraktualisierungsdienst hängt nicht vom öffentlichen Speicher ab.
          path:
            Ein Speicher kann keinen Datenträger eines anderen Servers nutzen, und verschobene Dateien sind keine
            Replikate.

  - id: 284-half-the-users-locked-out
    objective: 70-284.storage
    point: 284-full-log-drive
    cites: [D-66, V-82]
    handbook: log-drive
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1, users: 800, storageGroups: 2 }] }
    steps:
      - fault: { kind: logDriveFull, evs: EVS1 }
      - wait: 5m
    exhibit: { kind: events, node: NODE1, log: Application, ids: [428, 413, 9518], last: 2 }
    goal:
      - wait: 5m
      - expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 }
      - expect: { group: EVS1, owner: NODE1 }
    options:
      - { id: space, right: true, do: [{ heal: { kind: logDriveFull, evs: EVS1 } }] }
      - {
          id: move,
          do:
            [
              { move: { group: EVS1, to: NODE2 } },
              { wait: 5m },
              { systemManager: { do: mountStore, server: EVS1 } },
            ],
        }
      - id: restart
        do:
          [
            { offline: { resource: IS (EVS1) } },
            { wait: 3m },
            { online: { group: EVS1 } },
            { wait: 3m },
            { systemManager: { do: mountStore, server: EVS1 } },
          ]
      - id: mailboxes
        do:
          [
            {
              systemManager:
                {
                  do: moveMailboxes,
                  server: EVS1,
                  toServer: EVS1,
                  toStorageGroup: Second Storage Group,
                  toStore: Mailbox Store 2 (EVS1),
                  skipCorrupt: 10,
                },
            },
          ]
    text:
      en:
        question: >-
          About half of the users on EVS1 report that they cannot open their mailboxes. All of them are in
          First Storage Group, and users in Second Storage Group are working normally. Cluster Administrator
          shows every resource as online on NODE1. The Application log contains the event shown in the
          exhibit.

          You need to restore access for the affected users without disconnecting the others. What should you
          do?
        exhibit: An event from the Application log on NODE1
        options:
          space: Free up space on the transaction log drive, and mount the stores.
          move: Move the EVS1 group to NODE2, and mount the stores.
          restart: Restart the Information Store resource, and mount the stores.
          mailboxes: Move the affected mailboxes to Second Storage Group.
        why:
          space:
            The stores were dismounted because no new log file could be created. Make room without deleting logs
            that are still needed.
          move: The full disk moves with the group, and the move disconnects everyone.
          restart: A restart disconnects everyone and does not free any space.
          mailboxes: You cannot move mailboxes out of a dismounted store.
      de:
        question: >-
          Etwa die Hälfte der Benutzer von EVS1 kann ihr Postfach nicht öffnen. Alle Betroffenen gehören zur
          ersten Speichergruppe; die Benutzer der zweiten arbeiten normal. Laut Clusterverwaltung sind alle
          Ressourcen auf NODE1 online. Sie prüfen das Anwendungsprotokoll (siehe Abbildung).

          Sie müssen den Zugriff für die Betroffenen wiederherstellen, ohne die übrigen Benutzer zu trennen.
          Was tun Sie?
        exhibit: Ereignis aus dem Anwendungsprotokoll von NODE1
        options:
          space: Platz auf dem Transaktionsprotokolllaufwerk schaffen und die Speicher bereitstellen.
          move: Die Gruppe EVS1 auf NODE2 verschieben und die Speicher bereitstellen.
          restart: Die Informationsspeicherressource neu starten und die Speicher bereitstellen.
          mailboxes: Die betroffenen Postfächer in die zweite Speichergruppe verschieben.
        why:
          space:
            Die Speicher fielen aus, weil keine neue Protokolldatei angelegt werden konnte. Schaffen Sie Platz,
            ohne noch benötigte Protokolle zu löschen.
          move: Der volle Datenträger wechselt mit der Gruppe, und das Verschieben trennt alle Benutzer.
          restart: Ein Neustart trennt alle Benutzer und gibt keinen Platz frei.
          mailboxes: Aus einem nicht bereitgestellten Speicher lassen sich keine Postfächer verschieben.

  - id: 284-alert-for-dismounted-stores
    objective: 70-284.storage
    point: 284-full-log-drive
    cites: [D-66, V-82]
    handbook: log-drive
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1, users: 800 }] }
    steps:
      - fault: { kind: logDriveFull, evs: EVS1 }
      - wait: 15m
    options:
      - { id: ese, right: true, holds: [{ expect: { event: 428, source: ESE, log: Application } }] }
      - { id: resource, holds: [{ expect: { event: 1069, source: ClusSvc, log: System } }] }
      - { id: owner, holds: [{ expect: { group: EVS1, ownerNot: NODE1 } }] }
      - { id: state, holds: [{ expect: { group: EVS1, stateNot: Online } }] }
    text:
      en:
        question: >-
          An audit of your Exchange Server 2003 cluster notes that nobody watches the transaction log drives
          at night. You have already added a free space warning. The auditor also wants the on-call
          administrator to be paged if a log drive actually becomes full and users lose access to their
          mailboxes.

          You need to configure an alert that detects this outage. Your solution must work with the default
          cluster settings. Which condition should you monitor?
        options:
          ese: An ESE error in the Application log
          resource: A ClusSvc resource error in the System log
          owner: A change in the owner of the EVS group
          state: A change in the state of the EVS group
        why:
          ese: The database engine logs event 428 and dismounts the stores. The cluster does not notice.
          resource: The Information Store service keeps running and the disk is healthy, so no resource fails.
          owner: No resource fails, so there is no failover.
          state: The group remains Online even though its stores are dismounted.
      de:
        question: >-
          Ein Audit Ihres Exchange Server 2003-Clusters bemängelt, dass nachts niemand die Protokolllaufwerke
          überwacht. Eine Warnung bei knappem Speicherplatz haben Sie bereits eingerichtet. Zusätzlich soll
          die Rufbereitschaft alarmiert werden, wenn ein Protokolllaufwerk tatsächlich voll ist und Postfächer
          ausfallen.

          Sie müssen eine Warnung einrichten, die diesen Ausfall erkennt und mit den Standardeinstellungen des
          Clusters funktioniert. Was überwachen Sie?
        options:
          ese: ESE-Fehler im Anwendungsprotokoll
          resource: ClusSvc-Ressourcenfehler im Systemprotokoll
          owner: Besitzerwechsel der EVS-Gruppe
          state: Statusänderungen der EVS-Gruppe
        why:
          ese:
            Das Datenbankmodul protokolliert Ereignis 428 und hebt die Bereitstellung der Speicher auf. Der Cluster
            bemerkt davon nichts.
          resource:
            Der Informationsspeicherdienst läuft weiter, und der Datenträger ist intakt. Es fällt also keine
            Ressource aus.
          owner: Ohne Ressourcenfehler gibt es kein Failover.
          state: Die Gruppe bleibt online, obwohl ihre Speicher nicht bereitgestellt sind.

  - id: 284-downtime-for-storage-changes
    kind: match
    objective: 70-284.storage
    point: 284-store-outage-scope
    cites: [E-111, E-110, E-112]
    handbook: storage-groups
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1, users: 800, storageGroups: 2 }] }
    options:
      - id: database
        do:
          [{ systemManager: { do: setStorePath, server: EVS1, database: 'E:\Data\priv1.edb' } }, { wait: 5s }]
        holds:
          - expect: { store: { evs: EVS1 }, mounted: false }
          - expect: { store: { evs: EVS1, store: Public Folder Store (EVS1) }, mounted: true }
      - id: logs
        do:
          [
            {
              systemManager:
                { do: setStorageGroupPaths, server: EVS1, logPath: 'E:\Logs', systemPath: 'E:\Logs' },
            },
            { wait: 5s },
          ]
        holds:
          - expect: { store: { evs: EVS1 }, mounted: false }
          - expect: { store: { evs: EVS1, store: Public Folder Store (EVS1) }, mounted: false }
          - expect: { usersWithMail: { evs: EVS1, storageGroup: Second Storage Group }, atLeast: 100 }
      - id: dependency
        do: [{ offline: { resource: SA (EVS1) } }, { wait: 3m }]
        holds: [{ expect: { usersWithMail: { evs: EVS1 }, atMost: 0 } }]
      - id: mailboxes
        do:
          - systemManager:
              {
                do: moveMailboxes,
                server: EVS1,
                toServer: EVS1,
                toStorageGroup: Second Storage Group,
                toStore: Mailbox Store 2 (EVS1),
                skipCorrupt: 10,
              }
          - wait: 1m
        holds:
          - expect: { store: { evs: EVS1 }, mounted: true }
          - expect: { usersWithMail: { evs: EVS1 }, atLeast: 99 }
    text:
      en:
        question: >-
          You are reorganizing the storage of the Exchange Virtual Server EVS1, which has two storage groups.
          First Storage Group contains a mailbox store and a public folder store. Before you schedule the
          work, the help desk needs to know what will be unavailable during each task.

          Match each task to its impact.
        options:
          database: Change the database path of the mailbox store.
          logs: Change the transaction log location of First Storage Group.
          dependency: Take the System Attendant offline to add a disk dependency.
          mailboxes: Move mailboxes to the other storage group.
        partners:
          database: One store is dismounted.
          logs: All stores in one storage group are dismounted.
          dependency: All stores on the server are dismounted.
          mailboxes: No stores are dismounted.
        why:
          database: Exchange dismounts only the store whose files it is moving.
          logs: All stores in a storage group share its transaction logs.
          dependency: The Information Store depends on the System Attendant and goes offline with it.
          mailboxes: Both stores stay mounted. Each mailbox is unavailable only while it is being moved.
      de:
        question: >-
          Sie wollen die Daten des virtuellen Exchange-Servers EVS1 neu verteilen. Er hat zwei
          Speichergruppen. Die erste enthält einen Postfachspeicher und einen Informationsspeicher für
          Öffentliche Ordner. Bevor Sie die Arbeiten planen, möchte der Helpdesk wissen, was dabei jeweils
          ausfällt.

          Ordnen Sie jeder Aufgabe ihre Auswirkung zu.
        options:
          database: Den Datenbankpfad des Postfachspeichers ändern.
          logs: Den Speicherort der Transaktionsprotokolle der ersten Speichergruppe ändern.
          dependency: Die Systemaufsicht offline schalten, um eine Datenträgerabhängigkeit hinzuzufügen.
          mailboxes: Postfächer in die andere Speichergruppe verschieben.
        partners:
          database: Die Bereitstellung eines einzelnen Speichers wird aufgehoben.
          logs: Die Bereitstellung aller Speicher einer Speichergruppe wird aufgehoben.
          dependency: Die Bereitstellung aller Speicher des Servers wird aufgehoben.
          mailboxes: Alle Speicher bleiben bereitgestellt.
        why:
          database: Exchange hebt nur die Bereitstellung des Speichers auf, dessen Dateien es verschiebt.
          logs: Alle Speicher einer Speichergruppe nutzen dieselben Transaktionsprotokolle.
          dependency: Der Informationsspeicher hängt von der Systemaufsicht ab und geht mit ihr offline.
          mailboxes: Beide Speicher bleiben bereitgestellt. Ein Postfach ist nur gesperrt, solange es verschoben wird.
