cases:
  - id: 285-college
    objective: 70-285.availability
    given:
      nodes: [EXN1, EXN2]
      computers: [EXN3]
      networks: { public: { role: client }, private: { role: internal } }
      evs:
        - { name: STAFF, owner: EXN1, users: 700, storageGroups: 2 }
        - { name: STUDENTS, owner: EXN2, users: 1600, storageGroups: 2 }
    text:
      en:
        title: Ashgrove College
        parts:
          - heading: Company overview
            lines:
              - Ashgrove College has 700 employees and 1,600 students on one campus. Employees use Outlook,
                and most students use Outlook Web Access. Three administrators run all of the college's
                servers.
          - heading: Existing environment
            lines:
              - Exchange Server 2003 runs on a two-node Windows Server 2003 cluster with a quorum disk on a
                switched Fibre Channel SAN.
              - The Exchange Virtual Server STAFF runs on EXN1, and STUDENTS runs on EXN2. Each has two
                storage groups, and no storage group contains more than two databases.
              - Each node has two network adapters. The network named private is used for internal cluster
                communications only. The network named public is used for client access only. The two networks
                use separate switches.
          - heading: Business requirements
            lines:
              - All mailboxes must be available when either node is down.
              - The admissions office needs its own mailbox database, with higher storage limits, this
                semester.
              - No hardware can be purchased this semester. Next year's budget includes one server of the same
                model as the existing nodes.
              - Employee and student mailboxes must remain on separate Exchange Virtual Servers.
          - heading: Technical requirements
            lines:
              - The failure of the private network must not remove a node from the cluster or cause a failover.
              - From next year, the two Exchange Virtual Servers must run on separate nodes even after a single
                node failure.
              - Configuration changes must not take mailboxes offline during the semester.
      de:
        title: Ashgrove College
        parts:
          - heading: Unternehmensübersicht
            lines:
              - Das Ashgrove College hat auf einem Campus 700 Beschäftigte und 1.600 Studierende. Die
                Beschäftigten nutzen Outlook, die meisten Studierenden Outlook Web Access. Drei
                Administratoren betreuen sämtliche Server.
          - heading: Vorhandene Umgebung
            lines:
              - Exchange Server 2003 läuft auf einem Windows Server 2003-Cluster mit zwei Knoten. Der
                Quorumdatenträger liegt in einem Fibre-Channel-SAN mit Switches.
              - Der virtuelle Exchange-Server STAFF läuft auf EXN1, STUDENTS auf EXN2. Beide haben je zwei
                Speichergruppen mit jeweils höchstens zwei Datenbanken.
              - Jeder Knoten hat zwei Netzwerkadapter. Das Netzwerk private dient nur der internen
                Clusterkommunikation, das Netzwerk public nur dem Clientzugriff. Beide verwenden getrennte
                Switches.
          - heading: Geschäftliche Anforderungen
            lines:
              - Alle Postfächer müssen verfügbar sein, wenn einer der beiden Knoten ausgefallen ist.
              - Die Zulassungsstelle benötigt noch in diesem Semester eine eigene Postfachdatenbank mit
                höheren Speichergrenzwerten.
              - In diesem Semester kann keine Hardware beschafft werden. Für nächstes Jahr ist ein Server vom
                Modell der vorhandenen Knoten eingeplant.
              - Die Postfächer von Beschäftigten und Studierenden müssen auf getrennten virtuellen
                Exchange-Servern bleiben.
          - heading: Technische Anforderungen
            lines:
              - Ein Ausfall des privaten Netzwerks darf weder einen Knoten aus dem Cluster ausschließen noch
                ein Failover auslösen.
              - Ab nächstem Jahr müssen die beiden virtuellen Exchange-Server auch nach dem Ausfall eines
                Knotens auf getrennten Knoten laufen.
              - Konfigurationsänderungen dürfen während des Semesters keine Postfächer offline schalten.
    items:
      - id: 285-college-admissions-database
        point: 284-storage-groups-per-node
        cites: [L-5, L-6]
        handbook: storage-groups
        goal:
          - { fault: { kind: power, node: EXN1 } }
          - { wait: 10m }
          - { expect: { usersWithMail: {}, atLeast: 100 } }
          - { expect: { store: { evs: STAFF, store: Admissions }, mounted: true, mailboxes: 20 } }
        options:
          - id: existing
            right: true
            do:
              - systemManager:
                  {
                    do: createMailboxStore,
                    server: STAFF,
                    store: Admissions,
                    database: 'E:\Exchsrvr\adm.edb',
                  }
              - systemManager: { do: mountStore, server: STAFF, store: Admissions }
              - systemManager:
                  { do: moveMailboxes, server: STAFF, toServer: STAFF, toStore: Admissions, mailboxes: 20 }
              - { wait: 30m }
          - id: third
            do:
              - systemManager:
                  {
                    do: createStorageGroup,
                    server: STAFF,
                    storageGroup: Third,
                    logPath: 'E:\Third',
                    systemPath: 'E:\Third',
                  }
              - systemManager:
                  {
                    do: createMailboxStore,
                    server: STAFF,
                    storageGroup: Third,
                    store: Admissions,
                    database: 'E:\Third\adm.edb',
                  }
              - systemManager: { do: mountStore, server: STAFF, storageGroup: Third, store: Admissions }
              - systemManager:
                  {
                    do: moveMailboxes,
                    server: STAFF,
                    toServer: STAFF,
                    toStorageGroup: Third,
                    toStore: Admissions,
                    mailboxes: 20,
                  }
              - { wait: 30m }
          - id: students
            do:
              - systemManager:
                  {
                    do: createMailboxStore,
                    server: STUDENTS,
                    store: Admissions,
                    database: 'F:\Exchsrvr\adm.edb',
                  }
              - systemManager: { do: mountStore, server: STUDENTS, store: Admissions }
              - systemManager:
                  { do: moveMailboxes, server: STAFF, toServer: STUDENTS, toStore: Admissions, mailboxes: 20 }
              - { wait: 30m }
          - { id: server, do: [{ create: { evs: { name: ADMIT, owner: EXN1, users: 20 } } }] }
        text:
          en:
            question: >-
              The admissions office has 20 employees, whose mailboxes are on STAFF. The disks in that group
              have enough free space for another database.

              You need to decide where to create the office's mailbox store. Your solution must meet the
              business requirements. Where should you create it?
            options:
              existing: In one of the existing storage groups on STAFF
              third: In a new storage group on STAFF
              students: In one of the existing storage groups on STUDENTS
              server: In a new Exchange Virtual Server on EXN1
            why:
              existing: The cluster stays at four storage groups, which is the most that the surviving node can mount.
              third: After a failover, one node would have to mount five storage groups, but the limit is four.
              students: The store would mount after a failover, but employee and student mailboxes must remain
                on separate virtual servers.
              server: A new virtual server has its own storage group, which would be the fifth on the surviving node.
          de:
            question: >-
              Die Postfächer der 20 Beschäftigten der Zulassungsstelle liegen auf STAFF. Die Datenträger
              dieser Gruppe bieten genug Platz für eine weitere Datenbank.

              Sie müssen den Postfachspeicher der Zulassungsstelle so platzieren, dass die geschäftlichen
              Anforderungen erfüllt sind. Wo erstellen Sie ihn?
            options:
              existing: In einer vorhandenen Speichergruppe auf STAFF
              third: In einer neuen Speichergruppe auf STAFF
              students: In einer vorhandenen Speichergruppe auf STUDENTS
              server: In einem neuen virtuellen Exchange-Server auf EXN1
            why:
              existing: Es bleibt bei vier Speichergruppen; mehr kann der verbleibende Knoten nicht bereitstellen.
              third: Nach einem Failover müsste ein Knoten fünf Speichergruppen bereitstellen. Zulässig sind vier.
              students: Das Failover würde funktionieren, aber die Postfächer von Beschäftigten und
                Studierenden müssen auf getrennten virtuellen Servern bleiben.
              server:
                Ein neuer virtueller Server hat eine eigene Speichergruppe. Auf dem verbleibenden Knoten wäre sie die
                fünfte.
      - id: 285-college-network-role
        point: network-roles
        cites: [W-28, Q-29, Q-30]
        handbook: networks
        goal:
          - { fault: { kind: switch, network: private } }
          - { always: { for: 3m, expect: { group: STUDENTS, owner: EXN2, state: Online } } }
          - { expect: { group: STAFF, owner: EXN1, state: Online } }
          - { expect: { node: EXN1, state: Up } }
        options:
          - { id: mixed, right: true, do: [{ set: { network: public, role: all } }] }
          - { id: private, do: [{ set: { network: private, role: all } }] }
          - id: together
            do: [{ move: { group: STUDENTS, to: EXN1 } }, { wait: 5m }]
          - id: affect
            do:
              - { set: { resource: IP (STAFF), affectGroup: false } }
              - { set: { resource: IP (STUDENTS), affectGroup: false } }
        text:
          en:
            question: >-
              The network team plans to replace the switch for the private network during the semester. The
              switch will be turned off for about an hour.

              You need to ensure that the cluster meets the technical requirements during this work. What
              should you do?
            options:
              mixed: Set the role of the public network to All communications.
              private: Set the role of the private network to All communications.
              together: Run both virtual servers on EXN1 until the switch has been replaced.
              affect: Clear Affect the group for the IP Address resources of both virtual servers.
            why:
              mixed: The public network continues to serve clients and carries the heartbeats if the private network fails.
              private: The private network is still the only heartbeat path, so one node leaves the cluster.
              together: Moving STUDENTS takes its mailboxes offline briefly, and one node still leaves the
                cluster when the heartbeats stop.
              affect: This setting applies to resource failures. A node that loses its only heartbeat path still leaves the cluster.
          de:
            question: >-
              Das Netzwerkteam will während des Semesters den Switch des privaten Netzwerks austauschen. Der
              Switch ist dabei etwa eine Stunde ausgeschaltet.

              Der Cluster muss auch während dieser Arbeiten die technischen Anforderungen erfüllen. Was tun
              Sie?
            options:
              mixed: Das öffentliche Netzwerk für die gesamte Kommunikation aktivieren.
              private: Das private Netzwerk für die gesamte Kommunikation aktivieren.
              together: Beide virtuellen Server auf EXN1 ausführen, bis der Switch ausgetauscht ist.
              affect: Für die IP-Adressressourcen „Auf die Gruppe auswirken“ deaktivieren.
            why:
              mixed: Das öffentliche Netzwerk bedient weiter die Clients und überträgt die Taktsignale, wenn
                das private ausfällt.
              private: Das private Netzwerk bleibt der einzige Pfad für Taktsignale. Ein Knoten verlässt daher den Cluster.
              together: Beim Verschieben von STUDENTS sind die Postfächer kurz offline, und ohne Taktsignale
                verlässt trotzdem ein Knoten den Cluster.
              affect: Die Einstellung gilt für Ressourcenfehler. Ohne Pfad für Taktsignale verlässt trotzdem ein Knoten den Cluster.
      - id: 285-college-design-review
        point: possible-owners
        cites: [R-52, R-53]
        handbook: owners
        steps: [{ set: { resource: HTTP (STUDENTS), possibleOwners: [EXN2] } }]
        exhibit:
          kind: command
          node: EXN1
          run:
            - 'cluster resource "SA (STUDENTS)" /listowners'
            - 'cluster resource "HTTP (STUDENTS)" /listowners'
            - "cluster group STUDENTS /listowners"
        goal:
          - { wait: 2m }
          - { expect: { lostUserMinutes: { evs: STUDENTS }, is: 0 } }
          - { fault: { kind: power, node: EXN2 } }
          - { within: { time: 10m, expect: { group: STUDENTS, owner: EXN1, state: Online } } }
        options:
          - {
              id: possible,
              right: true,
              do: [{ set: { resource: HTTP (STUDENTS), possibleOwners: [EXN1, EXN2] } }],
            }
          - { id: preferred, do: [{ set: { group: STUDENTS, preferredOwners: [EXN2, EXN1] } }] }
          - { id: affect, do: [{ set: { resource: HTTP (STUDENTS), affectGroup: false } }] }
          - { id: match, do: [{ set: { resource: SA (STUDENTS), possibleOwners: [EXN2] } }] }
        text:
          en:
            question: >-
              A consultant worked on Outlook Web Access during the summer. While you review the cluster
              design, you list the owners of the STUDENTS group and two of its resources, as shown in the
              exhibit.

              You need to ensure that STUDENTS meets the business requirements. What should you do?
            exhibit: Owner lists for the System Attendant, the HTTP resource and the group
            options:
              possible: Add EXN1 to the possible owners of the HTTP resource.
              preferred: Make EXN2 and EXN1 preferred owners of the group.
              affect: Clear Affect the group for the HTTP resource.
              match: Give the System Attendant the same possible owners as the HTTP resource.
            why:
              possible: A node can host a group only if it is a possible owner of every resource in the group.
              preferred: Preferred owners set the order of the eligible nodes. They do not make EXN1 eligible.
              affect: This controls what happens when the resource fails, not where the resource can run.
              match: The two lists would match, but the group could still run only on EXN2.
          de:
            question: >-
              Im Sommer hat ein Berater an Outlook Web Access gearbeitet. Bei der Prüfung des Clusterentwurfs
              listen Sie die Besitzer der Gruppe STUDENTS und zweier ihrer Ressourcen auf (siehe Abbildung).

              Sie müssen sicherstellen, dass STUDENTS die geschäftlichen Anforderungen erfüllt. Was tun Sie?
            exhibit: Besitzerlisten der Systemaufsicht, der HTTP-Ressource und der Gruppe
            options:
              possible: EXN1 zur Liste der möglichen Besitzer der HTTP-Ressource hinzufügen.
              preferred: EXN2 und EXN1 als bevorzugte Besitzer der Gruppe hinzufügen.
              affect: Für die HTTP-Ressource „Auf die Gruppe auswirken“ deaktivieren.
              match: Für die Systemaufsicht dieselben möglichen Besitzer festlegen wie für die HTTP-Ressource.
            why:
              possible: Ein Knoten kann eine Gruppe nur übernehmen, wenn er möglicher Besitzer aller ihrer Ressourcen ist.
              preferred: Bevorzugte Besitzer ordnen die zulässigen Knoten. EXN1 wird dadurch nicht zulässig.
              affect: Das regelt die Folgen eines Ressourcenausfalls und nicht, wo die Ressource laufen darf.
              match: Beide Listen wären gleich, aber die Gruppe könnte weiterhin nur auf EXN2 laufen.
      - id: 285-college-next-year
        kind: multiple
        combined: true
        point: join-before-setup
        cites: [T-10, E-61, E-3]
        handbook: active-active
        goal:
          - { fault: { kind: power, node: EXN1 } }
          - { within: { time: 20m, expect: { group: STAFF, owner: EXN3, state: Online } } }
          - { expect: { group: STUDENTS, owner: EXN2, state: Online } }
        options:
          - { id: join, right: true, do: [{ add: EXN3 }, { wait: 10m }] }
          - { id: install, right: true, do: [{ setup: EXN3 }, { wait: 30m }] }
          - { id: standby, do: [{ create: { evs: { name: STANDBY, owner: EXN3, users: 0 } } }] }
          - { id: pause, do: [{ pause: EXN3 }] }
          - { id: forest, do: [{ setup: { node: EXN1, do: forestPrep } }, { wait: 20m }] }
        text:
          en:
            question: >-
              Next year's server has arrived and is named EXN3. It runs Windows Server 2003, Enterprise
              Edition with the required Windows components, belongs to the domain, and is connected to both
              networks and the SAN.

              You need to use EXN3 to meet the technical requirements. Which two actions should you perform?
              Each correct answer presents part of the solution. (Choose two.)
            options:
              join: Add EXN3 to the cluster as a node.
              install: Run Exchange Setup on EXN3.
              standby: Create an empty virtual server on EXN3.
              pause: Pause EXN3 to reserve it for failover.
              forest: Run ForestPrep again.
            why:
              join: With three nodes and two virtual servers, the cluster is active/passive and has a free failover target.
              install:
                The Exchange program files are local to each node. Install them after the server has joined the
                cluster.
              standby: A passive node hosts no virtual server. A three-node cluster is limited to two.
              pause: A paused node cannot bring a group online, even after a failover.
              forest: ForestPrep is required once for the forest. It does not prepare an individual server.
          de:
            question: >-
              Der für nächstes Jahr geplante Server ist eingetroffen und heißt EXN3. Windows Server 2003
              Enterprise Edition und die nötigen Windows-Komponenten sind installiert. Er ist Domänenmitglied
              und mit beiden Netzwerken und dem SAN verbunden.

              Sie müssen mit EXN3 die technischen Anforderungen erfüllen. Welche zwei Aktionen führen Sie aus?
              Jede richtige Antwort ist ein Teil der Lösung. (Wählen Sie zwei Antworten.)
            options:
              join: EXN3 dem Cluster als Knoten hinzufügen.
              install: Exchange-Setup auf EXN3 ausführen.
              standby: Auf EXN3 einen leeren virtuellen Server erstellen.
              pause: EXN3 anhalten, um ihn für Failover zu reservieren.
              forest: ForestPrep erneut ausführen.
            why:
              join:
                Mit drei Knoten und zwei virtuellen Servern arbeitet der Cluster aktiv/passiv und hat ein freies
                Failoverziel.
              install:
                Die Exchange-Programmdateien liegen lokal auf jedem Knoten. Installieren Sie sie nach dem Beitritt
                zum Cluster.
              standby: Ein passiver Knoten führt keinen virtuellen Server aus. Bei drei Knoten sind höchstens zwei zulässig.
              pause: Ein angehaltener Knoten schaltet auch nach einem Failover keine Gruppe online.
              forest: ForestPrep ist einmal pro Gesamtstruktur nötig und bereitet keinen einzelnen Server vor.
