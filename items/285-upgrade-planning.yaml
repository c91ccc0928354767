items:
  - id: 285-setup-after-forestprep
    objective: 70-285.upgrade
    point: directory-preparation
    cites: [Y-173, Y-172]
    handbook: before-exchange
    given: { nodes: [EX1, EX2], prepared: forest, quorum: { kind: disk, owner: EX1 } }
    steps:
      - {
          run: 'cluster res MSDTC /create /group:"Cluster Group" /type:"Distributed Transaction Coordinator"
            /adddep:"Cluster Name" /adddep:"Disk Q:"',
        }
      - { online: { resource: MSDTC } }
      - { createAccount: mailadmin }
      - { addToGroup: { account: mailadmin, group: Administrators, node: EX2 } }
      - { delegate: { account: mailadmin, role: fullAdministrator } }
      - { logOff: EX2 }
      - { logOn: { node: EX2, account: mailadmin } }
    goal: [{ wait: 20m }, { setup: EX2 }]
    options:
      - { id: domain-admin, right: true, do: [{ setup: { node: EX1, do: domainPrep } }] }
      - { id: yourself, do: [{ setup: { node: EX2, do: domainPrep } }] }
      - { id: forest-admin, do: [{ setup: { node: EX1, do: forestPrep, administrator: mailadmin } }] }
      - id: replicate
        do:
          - { wait: 1h }
    text:
      en:
        question: >-
          Your company is replacing its Exchange 2000 servers with a new Exchange Server 2003 cluster. The
          directory team ran Exchange 2003 ForestPrep last week and has made no other changes. You are an
          Exchange Full Administrator and a local administrator on the new nodes, but you are not a member of any privileged domain group. Exchange Setup does not let you install the first node.

          You need to enable the installation without receiving additional permissions. What should you do?
        options:
          domain-admin: Have a member of Domain Admins run DomainPrep.
          yourself: Run DomainPrep on the node with your own account.
          forest-admin: Have a member of Schema Admins run ForestPrep again.
          replicate: "Have the directory team force replication of the schema."
        why:
          domain-admin: The domain must also be prepared for Exchange 2003, which requires Domain Admins membership.
          yourself: DomainPrep changes groups and permissions in the domain. An Exchange role does not allow that.
          forest-admin: The forest is already prepared, and ForestPrep does not prepare a domain.
          replicate: >-
            Replication distributes only the ForestPrep changes. The domain still has not been prepared.
      de:
        question: >-
          Ihr Unternehmen ersetzt seine Exchange 2000-Server durch einen neuen Exchange Server 2003-Cluster.
          Das Verzeichnisteam hat letzte Woche ForestPrep für Exchange 2003 ausgeführt und sonst nichts
          geändert. Sie haben die Rolle „Exchange-Administrator – Vollständig“ und sind lokaler Administrator
          der neuen Knoten, gehören aber keiner privilegierten Domänengruppe an. Exchange-Setup lässt die Installation
          des ersten Knotens nicht zu.

          Sie müssen die Installation ermöglichen, ohne weitere Berechtigungen zu erhalten. Was tun Sie?
        options:
          domain-admin: DomainPrep von einem Domänen-Admin ausführen lassen.
          yourself: DomainPrep mit Ihrem Konto auf dem Knoten ausführen.
          forest-admin: ForestPrep von einem Schema-Admin erneut ausführen lassen.
          replicate: "Die Replikation des Schemas vom Verzeichnisteam erzwingen lassen."
        why:
          domain-admin:
            Auch die Domäne muss für Exchange 2003 vorbereitet werden. Das erfordert die Mitgliedschaft bei
            den Domänen-Admins.
          yourself: DomainPrep ändert Gruppen und Berechtigungen der Domäne. Eine Exchange-Rolle erlaubt das nicht.
          forest-admin: Die Gesamtstruktur ist bereits vorbereitet, und ForestPrep bereitet keine Domäne vor.
          replicate: >-
            Die Replikation verteilt nur die Änderungen von ForestPrep. Die Domäne ist weiterhin nicht
            vorbereitet.
  - id: 285-project-milestones
    kind: sequence
    objective: 70-285.upgrade
    point: directory-preparation
    cites: [Y-172, Y-173, E-30]
    handbook: before-exchange
    given:
      nodes: [MX1, MX2]
      prepared: none
      groups:
        - name: MAIL
          owner: MX1
          resources:
            - { name: Data, type: Physical Disk }
            - { name: Address, type: IP Address }
            - { name: MAIL, type: Network Name, dependsOn: [Address] }
    steps:
      - {
          run: 'cluster res MSDTC /create /group:"Cluster Group" /type:"Distributed Transaction Coordinator"
            /adddep:"Cluster Name" /adddep:"Disk Q:"',
        }
      - { online: { resource: MSDTC } }
      - { wait: 1m }
    goal:
      - { online: { group: MAIL } }
      - { wait: 5m }
      - { expect: { group: MAIL, state: Online } }
      - { expect: { resource: SA, state: Online } }
    options:
      - { id: forest, do: [{ setup: { node: MX1, do: forestPrep } }, { wait: 20m }] }
      - { id: domain, do: [{ setup: { node: MX1, do: domainPrep } }, { wait: 10m }] }
      - { id: nodes, do: [{ setup: MX1 }, { wait: 30m }, { setup: MX2 }, { wait: 30m }] }
      - id: server
        do:
          - run: >-
              cluster res SA /create /group:MAIL /type:"Microsoft Exchange System Attendant" /adddep:MAIL
              /adddep:Data /priv AdministrativeGroup="First Administrative Group" RoutingGroup="First Routing
              Group" DataDirectory=E:\Exchsrvr
    text:
      en:
        question: >-
          A museum foundation will move its mailboxes from Exchange 2000 to a new two-node Exchange Server
          2003 cluster. The Windows cluster and its MSDTC resource are running. Active Directory has been
          prepared only for Exchange 2000, and the directory team insists on performing each directory change
          as a separate task.

          You need to make the new cluster ready to receive mailboxes. In which order should you schedule the
          tasks?
        options:
          forest: Run Exchange 2003 ForestPrep.
          domain: Run Exchange 2003 DomainPrep.
          nodes: Run Exchange 2003 Setup on each node in turn.
          server: Create the Exchange Virtual Server.
        why:
          forest: Exchange 2003 extends the schema further, so the Exchange 2000 preparation is not sufficient.
          domain: DomainPrep requires the ForestPrep changes to have replicated.
          nodes: Setup requires a prepared forest and domain. It installs the Exchange resource types.
          server: You can create the System Attendant resource only after Exchange is installed.
      de:
        question: >-
          Eine Museumsstiftung verschiebt ihre Postfächer von Exchange 2000 auf einen neuen Exchange Server
          2003-Cluster mit zwei Knoten. Der Windows-Cluster und seine MSDTC-Ressource laufen. Active Directory
          ist nur für Exchange 2000 vorbereitet, und das Verzeichnisteam will jede Verzeichnisänderung als
          eigene Aufgabe ausführen.

          Sie müssen den neuen Cluster für die Aufnahme der Postfächer vorbereiten. In welcher Reihenfolge
          planen Sie die Aufgaben?
        options:
          forest: ForestPrep für Exchange 2003 ausführen.
          domain: DomainPrep für Exchange 2003 ausführen.
          nodes: Exchange 2003-Setup nacheinander auf jedem Knoten ausführen.
          server: Den virtuellen Exchange-Server erstellen.
        why:
          forest: Exchange 2003 erweitert das Schema nochmals. Die Vorbereitung für Exchange 2000 genügt nicht.
          domain: DomainPrep setzt voraus, dass die Änderungen von ForestPrep repliziert sind.
          nodes: Setup verlangt eine vorbereitete Gesamtstruktur und Domäne und installiert die
            Exchange-Ressourcentypen.
          server: Die Systemaufsichtsressource lässt sich erst erstellen, wenn Exchange installiert ist.
  - id: 285-finishing-in-cluster-administrator
    objective: 70-285.upgrade
    point: rolling-upgrade
    cites: [Y-170]
    handbook: rolling-upgrade
    given: { profile: exchange2000, nodes: [NODE1, NODE2], evs: [{ name: MAIL, owner: NODE1, users: 800 }] }
    steps:
      - { setup: NODE2 }
      - { wait: 30m }
      - { offline: { resource: SA (MAIL) } }
      - { wait: 2m }
      - { move: { group: MAIL, to: NODE2 } }
      - { wait: 1m }
    goal:
      - { wait: 15m }
      - { online: { group: MAIL } }
      - { within: { time: 5m, expect: { group: MAIL, owner: NODE2, state: Online } } }
      - { expect: { store: { evs: MAIL }, mounted: true, mailboxes: 800 } }
    options:
      - { id: upgrade, right: true, do: [{ upgradeEvs: MAIL }] }
      - id: again
        do:
          - { setup: NODE2 }
          - { wait: 30m }
      - { id: online, do: [{ online: { resource: SA (MAIL) } }] }
      - id: other
        do:
          - { setup: NODE1 }
          - { wait: 30m }
    text:
      en:
        question: >-
          You are upgrading a two-node Exchange 2000 cluster at a shipyard to Exchange Server 2003. Exchange
          Setup has finished on NODE2. You have taken the Exchange resources of the virtual server MAIL
          offline and moved its group from NODE1 to NODE2. The network name and the disk are online.

          You need to ensure that MAIL runs on NODE2 as an Exchange 2003 server, without moving its mailboxes.
          What should you do next?
        options:
          upgrade: "Use Cluster Administrator to upgrade the virtual server."
          again: "Run Exchange Setup on NODE2 again, now that it owns the group."
          online: "Bring the System Attendant online so that it upgrades the virtual server."
          other: "Run Exchange Setup on NODE1, and then bring the group online."
        why:
          upgrade: >-
            Setup updates only the node. The Upgrade Exchange Virtual Server command on the System Attendant
            resource updates the virtual server's configuration in Active Directory.
          again: "Setup upgrades a node's program files, not the virtual servers that the node owns."
          online:
            Unlike an Exchange 2000 service pack, this upgrade does not happen automatically when the resource
            starts.
          other: "Upgrading the last node does not upgrade the virtual server, which still cannot start."
      de:
        question: >-
          Sie aktualisieren in einer Werft einen Exchange 2000-Cluster mit zwei Knoten auf Exchange Server
          2003. Exchange-Setup ist auf NODE2 abgeschlossen. Sie haben die Exchange-Ressourcen des virtuellen
          Servers MAIL offline geschaltet und seine Gruppe von NODE1 auf NODE2 verschoben. Der Netzwerkname
          und der Datenträger sind online.

          MAIL muss auf NODE2 als Exchange 2003-Server laufen, ohne dass Sie Postfächer verschieben. Was tun
          Sie als Nächstes?
        options:
          upgrade: "Den virtuellen Server in der Clusterverwaltung aktualisieren."
          again: "Exchange-Setup auf NODE2 wiederholen, da der Knoten jetzt die Gruppe besitzt."
          online: "Die Systemaufsicht online schalten, damit sie den virtuellen Server aktualisiert."
          other: "Exchange-Setup auf NODE1 ausführen und dann die Gruppe online schalten."
        why:
          upgrade: >-
            Exchange-Setup aktualisiert nur den Knoten. Der Befehl „Virtuellen Exchange-Server aktualisieren“
            der Systemaufsichtsressource aktualisiert die Konfiguration in Active Directory.
          again: >-
            Exchange-Setup aktualisiert die Programmdateien eines Knotens, nicht seine virtuellen Server.
          online:
            Anders als bei einem Service Pack für Exchange 2000 erfolgt die Aktualisierung nicht automatisch beim
            Start.
          other: >-
            Auch mit dem letzten Knoten wird der virtuelle Server nicht aktualisiert. Er kann weiterhin nicht
            starten.
  - id: 285-upgrade-command-rejected
    objective: 70-285.upgrade
    point: rolling-upgrade
    cites: [Y-170]
    handbook: rolling-upgrade
    given:
      profile: exchange2000
      nodes: [RED, BLUE]
      quorum: { kind: disk, owner: RED }
      evs: [{ name: POST, owner: RED, users: 600 }]
    steps: [{ setup: BLUE }, { wait: 30m }, { offline: { resource: SA (POST) } }, { wait: 3m }]
    exhibit: { kind: command, node: BLUE, run: ['cluster resource | find "POST"'] }
    goal:
      - { wait: 2m }
      - { upgradeEvs: POST }
      - { online: { group: POST } }
      - { within: { time: 5m, expect: { group: POST, state: Online } } }
    options:
      - { id: move, right: true, do: [{ move: { group: POST, to: BLUE } }] }
      - { id: online, do: [{ online: { resource: SA (POST) } }] }
      - { id: core, do: [{ move: { group: Cluster Group, to: BLUE } }] }
      - { id: name, do: [{ offline: { resource: Name (POST) } }] }
    text:
      en:
        question: >-
          A newspaper has a two-node Exchange 2000 cluster. You have upgraded the node BLUE to Exchange Server
          2003, and RED will follow tomorrow. During tonight's maintenance window, you open Cluster
          Administrator on BLUE, but you cannot upgrade the Exchange Virtual Server POST. Its resources are
          shown in the exhibit.

          You need to upgrade POST tonight without running Exchange Setup again. What should you do before you retry
          the upgrade?
        exhibit: Resources of POST
        options:
          move: Move the POST group to BLUE.
          online: Bring the System Attendant online.
          core: Move the Cluster Group to BLUE.
          name: Take the network name offline.
        why:
          move: The group is still on RED. A virtual server can be upgraded only on a node that runs Exchange 2003.
          online: The System Attendant must be offline for the upgrade, and the group would still be on RED.
          core: The owner of the virtual server matters, not the owner of the Cluster Group.
          name: The Exchange resources are already offline, which is sufficient. The group is on the wrong node.
      de:
        question: >-
          Ein Zeitungsverlag hat einen Exchange 2000-Cluster mit zwei Knoten. Sie haben BLUE auf Exchange
          Server 2003 aktualisiert; RED folgt morgen. Im heutigen Wartungsfenster öffnen Sie auf BLUE die
          Clusterverwaltung, können den virtuellen Exchange-Server POST aber nicht aktualisieren (Ressourcen
          siehe Abbildung).

          Sie müssen POST heute Abend aktualisieren, ohne Exchange-Setup erneut auszuführen. Was tun Sie vor dem
          nächsten Versuch?
        exhibit: Ressourcen von POST
        options:
          move: "Die Gruppe POST auf BLUE verschieben."
          online: Die Systemaufsicht online schalten.
          core: Die Clustergruppe auf BLUE verschieben.
          name: Den Netzwerknamen offline schalten.
        why:
          move:
            Die Gruppe liegt noch auf RED. Ein virtueller Server lässt sich nur auf einem Exchange 2003-Knoten
            aktualisieren.
          online: Die Systemaufsicht muss zum Aktualisieren offline sein, und die Gruppe läge weiter auf RED.
          core: Entscheidend ist der Besitzer des virtuellen Servers, nicht der Besitzer der Clustergruppe.
          name: Die Exchange-Ressourcen sind bereits offline, was genügt. Die Gruppe liegt auf dem falschen Knoten.
  - id: 285-failover-test-midway
    objective: 70-285.upgrade
    point: mixed-versions
    cites: [Y-18, Y-170]
    handbook: rolling-upgrade
    given:
      profile: exchange2000
      nodes: [EXA, EXB]
      quorum: { kind: disk, owner: EXB }
      evs: [{ name: MAIL, owner: EXA, users: 900 }]
    stated: [quorumOwner]
    steps:
      - { setup: EXB }
      - { wait: 30m }
      - { offline: { resource: SA (MAIL) } }
      - { wait: 2m }
      - { move: { group: MAIL, to: EXB } }
      - { wait: 1m }
      - { upgradeEvs: MAIL }
      - { online: { group: MAIL } }
      - { wait: 5m }
      - { move: { group: MAIL, to: EXA } }
      - { wait: 15m }
    exhibit: { kind: events, node: EXA, log: System, ids: [1069], last: 2 }
    goal:
      - { wait: 30m }
      - { fault: { kind: power, node: EXB } }
      - { within: { time: 10m, expect: { group: MAIL, owner: EXA, state: Online } } }
    options:
      - { id: setup, right: true, do: [{ setup: EXA }] }
      - { id: again, do: [{ offline: { resource: SA (MAIL) } }, { wait: 3m }, { upgradeEvs: MAIL }] }
      - { id: domain, do: [{ setup: { node: EXA, do: domainPrep } }] }
      - { id: pending, do: [{ set: { resource: SA (MAIL), pendingTimeout: 10m } }] }
    text:
      en:
        question: >-
          A colleague began to upgrade a two-node Exchange 2000 cluster. According to the change log, they ran
          Exchange 2003 Setup on EXB and upgraded the virtual server MAIL. When you move MAIL to EXA as a
          test, the events in the exhibit are logged, and the group returns to EXB, which also owns the
          Cluster Group.

          You need to ensure that MAIL can fail over to EXA, without another interruption for users. What
          should you do?
        exhibit: System log on EXA
        options:
          setup: Run Exchange Server 2003 Setup on EXA.
          again: Run Upgrade Exchange Virtual Server again.
          domain: Run Exchange Server 2003 DomainPrep on EXA.
          pending: Increase the System Attendant's pending timeout.
        why:
          setup:
            An upgraded virtual server cannot start on Exchange 2000 program files. EXA is passive, so users are
            not affected.
          again:
            The virtual server is already upgraded. The command requires an outage and does not update a node's
            files.
          domain: DomainPrep prepares the domain and installs nothing on the node.
          pending: The resource fails because of the version mismatch, not because it starts slowly.
      de:
        question: >-
          Ein Kollege hat begonnen, einen Exchange 2000-Cluster mit zwei Knoten zu aktualisieren. Laut
          Änderungsprotokoll hat er Exchange 2003-Setup auf EXB ausgeführt und den virtuellen Server MAIL
          aktualisiert. Als Sie MAIL testweise auf EXA verschieben, werden Ereignisse protokolliert (siehe
          Abbildung), und die Gruppe kehrt zu EXB zurück, der auch die Clustergruppe besitzt.

          Sie müssen ein Failover zu EXA ermöglichen, ohne die Benutzer erneut vom Server zu trennen. Was tun Sie?
        exhibit: Systemprotokoll von EXA
        options:
          setup: Exchange 2003-Setup auf EXA ausführen.
          again: "Den Befehl „Virtuellen Exchange-Server aktualisieren“ wiederholen."
          domain: DomainPrep für Exchange 2003 auf EXA ausführen.
          pending: "Das Zeitlimit für ausstehende Vorgänge der Systemaufsicht erhöhen."
        why:
          setup:
            Ein aktualisierter virtueller Server startet nicht mit Exchange 2000-Programmdateien. EXA ist passiv,
            die Benutzer merken also nichts.
          again:
            Der virtuelle Server ist bereits aktualisiert. Der Befehl erfordert eine Unterbrechung und ersetzt
            keine Dateien eines Knotens.
          domain: DomainPrep bereitet die Domäne vor und installiert nichts auf dem Knoten.
          pending: Die Ressource scheitert an den verschiedenen Versionen, nicht an einem langsamen Start.
  - id: 285-runbook-after-upgrade
    kind: match
    objective: 70-285.upgrade
    point: offline-dependents
    cites: [Z-7, E-11, R-23]
    handbook: evs-resources
    given: { profile: exchange2000, nodes: [N1, N2], evs: [{ name: MAIL, owner: N1 }] }
    steps:
      - { setup: N2 }
      - { wait: 30m }
      - { offline: { resource: SA (MAIL) } }
      - { wait: 2m }
      - { move: { group: MAIL, to: N2 } }
      - { wait: 1m }
      - { upgradeEvs: MAIL }
      - { online: { group: MAIL } }
      - { wait: 5m }
    options:
      - id: store
        do: [{ offline: { resource: IS (MAIL) } }, { wait: 3m }]
        holds:
          [
            { expect: { resource: IS (MAIL), state: Offline } },
            { expect: { resource: SMTP (MAIL), state: Online } },
          ]
      - id: smtp
        do: [{ offline: { resource: SMTP (MAIL) } }, { wait: 3m }]
        holds:
          [
            { expect: { resource: IS (MAIL), state: Online } },
            { expect: { resource: SMTP (MAIL), state: Offline } },
          ]
      - id: attendant
        do: [{ offline: { resource: SA (MAIL) } }, { wait: 3m }]
        holds:
          [
            { expect: { resource: IS (MAIL), state: Offline } },
            { expect: { resource: SMTP (MAIL), state: Offline } },
          ]
      - id: routing
        do: [{ offline: { resource: Routing (MAIL) } }, { wait: 3m }]
        holds:
          [
            { expect: { resource: IS (MAIL), state: Online } },
            { expect: { resource: SMTP (MAIL), state: Online } },
          ]
    text:
      en:
        question: >-
          You have upgraded an Exchange Virtual Server at a university hospital from Exchange 2000 to Exchange
          Server 2003. The operations runbook still describes the Exchange 2000 resource dependencies.
          Operators use it to predict which other resources go offline when they take one resource offline in Cluster
          Administrator.

          You need to update the runbook. All resources are online, and you take only one of them offline. For
          each resource listed, what is the resulting state of the Information Store and SMTP resources?
        options:
          store: Information Store
          smtp: SMTP virtual server
          attendant: System Attendant
          routing: Routing Service
        partners:
          store: The store is offline, and SMTP is online.
          smtp: The store is online, and SMTP is offline.
          attendant: Both resources are offline.
          routing: Both resources are online.
        why:
          store:
            In Exchange 2003, the protocols no longer depend on the store. In Exchange 2000, SMTP also went
            offline.
          smtp: No other resource depends on a protocol resource.
          attendant: Both resources depend on the System Attendant.
          routing: Neither resource depends on the Routing Service.
      de:
        question: >-
          Sie haben in einer Universitätsklinik einen virtuellen Exchange-Server von Exchange 2000 auf
          Exchange Server 2003 aktualisiert. Das Betriebshandbuch beschreibt noch die Abhängigkeiten von
          Exchange 2000. Die Operatoren schlagen darin nach, welche Ressourcen ebenfalls offline gehen, wenn in der
          Clusterverwaltung eine Ressource offline geschaltet wird.

          Sie müssen das Handbuch aktualisieren. Alle Ressourcen sind online, und Sie schalten nur eine davon
          offline. Welchen Status haben Informationsspeicher und SMTP danach jeweils?
        options:
          store: Informationsspeicher
          smtp: Virtueller SMTP-Server
          attendant: Systemaufsicht
          routing: Routingdienst
        partners:
          store: "Der Informationsspeicher ist offline, SMTP ist online."
          smtp: "Der Informationsspeicher ist online, SMTP ist offline."
          attendant: Beide Ressourcen sind offline.
          routing: Beide Ressourcen sind online.
        why:
          store:
            In Exchange 2003 hängen die Protokolle nicht mehr vom Speicher ab. In Exchange 2000 ging auch SMTP
            offline.
          smtp: Von einer Protokollressource hängt keine andere Ressource ab.
          attendant: Beide Ressourcen hängen von der Systemaufsicht ab.
          routing: Keine der beiden Ressourcen hängt vom Routingdienst ab.
  - id: 285-replacing-an-old-node
    kind: sequence
    objective: 70-285.upgrade
    point: join-before-setup
    cites: [E-37, N-29, E-3]
    handbook: rolling-upgrade
    given:
      nodes: [OLD1, NEW1]
      computers: [NEW2]
      evs: [{ name: MAIL, owner: OLD1, users: 700 }]
    goal:
      - { expect: { group: MAIL, owner: NEW2, state: Online } }
      - { expect: { node: OLD1, state: Evicted } }
    options:
      - { id: join, do: [{ add: NEW2 }, { wait: 10m }] }
      - { id: install, do: [{ setup: NEW2 }, { wait: 30m }] }
      - { id: move, do: [{ move: { group: MAIL, to: NEW2 } }, { wait: 5m }] }
      - id: retire
        do:
          - { setup: { node: OLD1, do: remove } }
          - { wait: 30m }
          - { stopService: OLD1 }
          - { wait: 2m }
          - { evict: OLD1 }
    text:
      en:
        question: >-
          After an upgrade to Exchange Server 2003 and Windows Server 2003, a brewery is replacing its cluster
          hardware. The cluster now consists of OLD1, which hosts the virtual server MAIL, and the passive
          node NEW1. NEW2 has Windows installed and is connected to the networks and the SAN.

          You need to replace OLD1 with NEW2, which must host MAIL. Users must not be interrupted more than
          once. In which order should you perform the actions?
        options:
          join: Add NEW2 to the cluster.
          install: Run Exchange Setup on NEW2.
          move: Move MAIL to NEW2.
          retire: Uninstall Exchange from OLD1, and evict it.
        why:
          join: Setup installs the cluster-aware version of Exchange only on a server that is already a node.
          install: The virtual server cannot start on a node that lacks the Exchange program files.
          move: This is the only interruption, and it frees OLD1.
          retire: You can uninstall Exchange only from a node that hosts no virtual server.
      de:
        question: >-
          Nach der Aktualisierung auf Exchange Server 2003 und Windows Server 2003 erneuert eine Brauerei ihre
          Clusterhardware. Der Cluster besteht derzeit aus OLD1, auf dem der virtuelle Server MAIL läuft, und
          dem passiven Knoten NEW1. Auf NEW2 ist Windows installiert; Netzwerke und SAN sind angeschlossen.

          Sie müssen OLD1 durch NEW2 ersetzen und MAIL künftig auf NEW2 ausführen. Der Postfachzugriff darf höchstens
          einmal unterbrochen werden. In welcher Reihenfolge führen Sie die Aktionen aus?
        options:
          join: NEW2 dem Cluster hinzufügen.
          install: Exchange-Setup auf NEW2 ausführen.
          move: MAIL auf NEW2 verschieben.
          retire: "Exchange auf OLD1 deinstallieren und den Knoten aus dem Cluster entfernen."
        why:
          join: Setup installiert die clusterfähige Version von Exchange nur auf einem Server, der bereits Knoten ist.
          install: Ohne die Exchange-Programmdateien startet der virtuelle Server auf einem Knoten nicht.
          move: Das ist die einzige Unterbrechung, und OLD1 wird dadurch frei.
          retire: Exchange lässt sich nur von einem Knoten deinstallieren, der keinen virtuellen Server ausführt.
