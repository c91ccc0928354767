items:
  - id: 284-setup-blocked-on-second-node
    objective: 70-284.prepare-clusters
    point: 284-windows-components
    cites: [E-33, L-22]
    handbook: before-exchange
    given:
      nodes: [MBX1, { name: MBX2, components: [dotNet, aspNet, www, smtp] }]
      quorum: { kind: disk, owner: MBX1 }
    steps:
      - create:
          group: Cluster Group
          resource:
            { name: MSDTC, type: Distributed Transaction Coordinator, dependsOn: [Cluster Name, "Disk Q:"] }
      - online: { resource: MSDTC }
      - wait: 1m
      - setup: MBX1
      - wait: 20m
      - refused: { step: { setup: MBX2 } }
    exhibit: { kind: command, node: MBX2, run: [net start] }
    goal:
      - wait: 5m
      - setup: MBX2
      - within: { time: 20m, expect: { node: MBX2, exchange: true } }
    options:
      - { id: nntp, right: true, do: [{ installComponents: { node: MBX2, components: [nntp] } }] }
      - { id: domain, do: [{ setup: { node: MBX2, do: domainPrep } }] }
      - { id: stop, do: [{ stopService: MBX2 }] }
      - { id: move, do: [{ move: { group: Cluster Group, to: MBX2 } }] }
    text:
      en:
        question: >-
          You are deploying Exchange Server 2003 on a two-node cluster for a publisher. The company will use
          only Outlook and Outlook Web Access. Setup succeeded on MBX1, but its prerequisite check fails on
          MBX2, where you use the same account. ASP.NET is installed on both nodes, and every installed IIS
          service is started. The exhibit lists the services that are running on MBX2.

          You need to install Exchange on MBX2 without making unnecessary changes. What should you do first?
        exhibit: Running services on MBX2
        options:
          nntp: Install the NNTP service on MBX2.
          domain: Run Setup with /DomainPrep on MBX2.
          stop: Stop the Cluster service on MBX2.
          move: Move the group that contains MSDTC to MBX2.
        why:
          nntp: >-
            NNTP is missing from the list. Setup requires it on every node, even though an Exchange cluster
            cannot host newsgroups.
          domain: DomainPrep runs once per domain. It is already complete, because Setup succeeded on MBX1.
          stop: Setup requires a running Cluster service to install the cluster-aware version of Exchange.
          move: MSDTC can run on any node during Setup. MBX2 still lacks a Windows component.
      de:
        question: >-
          Sie stellen für einen Verlag Exchange Server 2003 auf einem Cluster mit zwei Knoten bereit. Genutzt
          werden nur Outlook und Outlook Web Access. Auf MBX1 war Exchange-Setup erfolgreich; auf MBX2
          scheitert mit demselben Konto die Prüfung der Voraussetzungen. ASP.NET ist auf beiden Knoten
          vorhanden, und alle installierten IIS-Dienste sind gestartet (siehe Abbildung).

          Sie müssen Exchange ohne unnötige Änderungen auf MBX2 installieren. Was tun Sie zuerst?
        exhibit: Gestartete Dienste auf MBX2
        options:
          nntp: Den NNTP-Dienst auf MBX2 installieren.
          domain: Exchange-Setup auf MBX2 mit /DomainPrep ausführen.
          stop: Den Clusterdienst auf MBX2 beenden.
          move: Die Gruppe mit der MSDTC-Ressource zu MBX2 verschieben.
        why:
          nntp: >-
            NNTP fehlt in der Liste. Setup verlangt den Dienst auf jedem Knoten, obwohl ein Exchange-Cluster
            keine Newsgroups bereitstellen kann.
          domain: DomainPrep läuft einmal pro Domäne und ist erledigt, sonst wäre Setup auf MBX1 gescheitert.
          stop: Setup installiert die clusterfähige Version nur bei laufendem Clusterdienst.
          move: MSDTC darf während Setup auf jedem Knoten laufen. Auf MBX2 fehlt weiterhin eine Komponente.

  - id: 284-first-setup-on-new-cluster
    objective: 70-284.prepare-clusters
    point: 284-msdtc-required
    cites: [E-34]
    handbook: msdtc
    given: { nodes: [NODE1, NODE2], quorum: { kind: disk, owner: NODE1 } }
    steps:
      - refused: { step: { setup: NODE1 }, code: exchange.noMsdtc }
    exhibit:
      kind: console
      node: NODE1
      console: cluster-administrator
      open: [{ press: "ui:button.ok" }, { select: "consoles-cluadmin:folder.resources" }]
    goal:
      - wait: 1m
      - setup: NODE1
      - within: { time: 20m, expect: { node: NODE1, exchange: true } }
    options:
      - id: dtc
        right: true
        do:
          - create:
              group: Cluster Group
              resource:
                {
                  name: MSDTC,
                  type: Distributed Transaction Coordinator,
                  dependsOn: [Cluster Name, "Disk Q:"],
                }
          - online: { resource: MSDTC }
      - id: iis
        do:
          - create: { group: Cluster Group, resource: { name: IISADMIN, type: Generic Service } }
          - online: { resource: IISADMIN }
      - id: attendant
        do:
          - run: >-
              cluster res SA /create /group:"Cluster Group" /type:"Microsoft Exchange System Attendant"
              /adddep:"Cluster Name" /adddep:"Disk Q:"
          - online: { resource: SA }
      - id: name
        do:
          - create:
              group: Cluster Group
              resource: { name: MAIL1, type: Network Name, dependsOn: [Cluster IP Address] }
          - online: { resource: MAIL1 }
    text:
      en:
        question: >-
          A credit union has a new two-node Windows Server 2003 cluster that will run only Exchange Server
          2003. ForestPrep and DomainPrep are complete, and the required Windows components are installed on
          both nodes. Exchange Setup fails its prerequisite check on NODE1. The exhibit shows all resources in
          the cluster.

          You need to enable Setup to continue without adding shared disks. Which resource should you create
          in the Cluster Group and bring online?
        exhibit: >-
          Cluster Administrator lists three resources: Cluster IP Address (IP Address), Cluster Name (Network
          Name) and Disk Q: (Physical Disk). All three are in the Cluster Group and are online on NODE1.
        options:
          dtc: A Distributed Transaction Coordinator resource
          iis: A Generic Service resource for the IIS Admin Service
          attendant: A Microsoft Exchange System Attendant resource
          name: A Network Name resource for the mail server
        why:
          dtc: Setup requires a running MSDTC resource. In an Exchange cluster, it can use the quorum disk.
          iis: IIS runs locally on each node. Exchange later adds its own resources for the protocols.
          attendant: You create the System Attendant after Setup, which installs its resource type.
          name: The Exchange Virtual Server needs a network name later, in its own group. Setup does not check it.
      de:
        question: >-
          Eine Genossenschaftsbank hat einen neuen Windows Server 2003-Cluster mit zwei Knoten, der nur
          Exchange Server 2003 ausführen soll. ForestPrep und DomainPrep sind erledigt, die nötigen
          Windows-Komponenten sind auf beiden Knoten installiert. Auf NODE1 scheitert Exchange-Setup an der
          Prüfung der Voraussetzungen. Die Abbildung zeigt alle Ressourcen des Clusters.

          Exchange-Setup soll ohne zusätzliche gemeinsame Datenträger fortgesetzt werden können. Welche
          Ressource müssen Sie in der Gruppe „Cluster Group“ erstellen und online schalten?
        exhibit: >-
          Die Clusterverwaltung zeigt drei Ressourcen: Cluster IP Address (IP-Adresse), Cluster Name
          (Netzwerkname) und Disk Q: (Physikalischer Datenträger). Alle gehören zu „Cluster Group“ und sind
          auf NODE1 online.
        options:
          dtc: Eine Ressource „Distributed Transaction Coordinator“
          iis: Eine Ressource „Allgemeiner Dienst“ für den IIS-Verwaltungsdienst
          attendant: Eine Ressource „Microsoft Exchange-Systemaufsicht“
          name: Eine Ressource „Netzwerkname“ für den Mailserver
        why:
          dtc: Setup verlangt eine laufende MSDTC-Ressource. Im Exchange-Cluster darf sie den Quorumdatenträger nutzen.
          iis: IIS läuft lokal auf jedem Knoten. Für die Protokolle legt Exchange später eigene Ressourcen an.
          attendant: Die Systemaufsicht erstellen Sie nach Setup, denn erst Setup installiert ihren Ressourcentyp.
          name: Den Netzwerknamen braucht später der virtuelle Exchange-Server in seiner Gruppe. Setup prüft ihn nicht.

  - id: 284-msdtc-created-by-script
    kind: multiple
    combined: true
    objective: 70-284.prepare-clusters
    point: 284-msdtc-required
    cites: [E-34, R-55, R-21]
    handbook: msdtc
    given:
      nodes: [NODE1, NODE2]
      groups:
        - name: Mail
          owner: NODE1
          resources:
            - { name: Mail IP, type: IP Address }
            - { name: Mail Name, type: Network Name, dependsOn: [Mail IP] }
            - { name: "Disk E:", type: Physical Disk }
    steps:
      - run: cluster res MSDTC /create /group:"Cluster Group" /type:"Distributed Transaction Coordinator"
    exhibit: { kind: command, node: NODE1, run: [cluster res] }
    goal:
      - online: { resource: MSDTC }
      - within: { time: 1m, expect: { resource: MSDTC, state: Online } }
    options:
      - { id: name, right: true, do: [{ addDependency: { from: MSDTC, on: Cluster Name } }] }
      - { id: quorum, right: true, do: [{ addDependency: { from: MSDTC, on: "Disk Q:" } }] }
      - { id: address, do: [{ addDependency: { from: MSDTC, on: Cluster IP Address } }] }
      - { id: data, do: [{ addDependency: { from: MSDTC, on: "Disk E:" } }] }
      - { id: mail, do: [{ addDependency: { from: MSDTC, on: Mail Name } }] }
    text:
      en:
        question: >-
          You are preparing a two-node cluster for Exchange Server 2003. A colleague's script created a
          Distributed Transaction Coordinator resource named MSDTC but did not configure any dependencies.
          The exhibit shows the resources.

          You need to bring MSDTC online without moving any resource to a different group. Which two resources
          should you add as its dependencies? Each correct answer presents part of the solution. (Choose two.)
        exhibit: Cluster resources and their groups
        options:
          name: Cluster Name
          quorum: "Disk Q:"
          address: Cluster IP Address
          data: "Disk E:"
          mail: Mail Name
        why:
          name: MSDTC requires a Network Name resource, and this is the only one in its group.
          quorum: MSDTC requires a disk for its log. Exchange uses MSDTC so little that the quorum disk is acceptable.
          address: An IP address does not replace the network name. Cluster Name already depends on this address.
          data: This disk is in the Mail group, and a dependency cannot cross groups.
          mail: This name is in the Mail group, and a dependency cannot cross groups.
      de:
        question: >-
          Sie bereiten einen Cluster mit zwei Knoten für Exchange Server 2003 vor. Das Skript eines Kollegen
          hat die Distributed Transaction Coordinator-Ressource MSDTC erstellt, aber keine Abhängigkeiten
          eingetragen (siehe Abbildung).

          Sie müssen MSDTC online schalten, ohne eine Ressource in eine andere Gruppe zu verschieben. Welche
          zwei Ressourcen tragen Sie als Abhängigkeiten ein? Jede richtige Antwort ist ein Teil der Lösung.
          (Wählen Sie zwei Antworten.)
        exhibit: Clusterressourcen und ihre Gruppen
        options:
          name: Cluster Name
          quorum: "Disk Q:"
          address: Cluster IP Address
          data: "Disk E:"
          mail: Mail Name
        why:
          name: MSDTC benötigt einen Netzwerknamen, und dies ist der einzige in der Gruppe.
          quorum: >-
            MSDTC benötigt einen Datenträger für sein Protokoll. Exchange nutzt MSDTC so wenig, dass der
            Quorumdatenträger genügt.
          address: Eine IP-Adresse ersetzt den Netzwerknamen nicht. Cluster Name hängt bereits von ihr ab.
          data: Dieser Datenträger gehört zur Gruppe Mail. Abhängigkeiten gelten nur innerhalb einer Gruppe.
          mail: Dieser Name gehört zur Gruppe Mail. Abhängigkeiten gelten nur innerhalb einer Gruppe.

  - id: 284-msdtc-owned-by-other-node
    objective: 70-284.prepare-clusters
    point: 284-msdtc-required
    cites: [E-34, E-37]
    handbook: msdtc
    stated: [quorumOwner]
    given:
      nodes: [CLN1, CLN2]
      quorum: { kind: disk, owner: CLN1 }
      groups:
        - name: Mail
          owner: CLN2
          resources:
            - { name: Mail IP, type: IP Address }
            - { name: Mail Name, type: Network Name, dependsOn: [Mail IP] }
            - { name: Mail Disk, type: Physical Disk }
    steps:
      - create:
          group: Cluster Group
          resource:
            { name: MSDTC, type: Distributed Transaction Coordinator, dependsOn: [Cluster Name, "Disk Q:"] }
      - online: { resource: MSDTC }
      - wait: 1m
      - setup: CLN1
      - wait: 20m
    goal:
      - within: { time: 20m, expect: { node: CLN2, exchange: true } }
      - expect: { group: Cluster Group, owner: CLN1, state: Online }
    options:
      - { id: leave, right: true, do: [{ setup: CLN2 }] }
      - { id: move, do: [{ move: { group: Cluster Group, to: CLN2 } }, { wait: 2m }, { setup: CLN2 }] }
      - id: second
        do:
          - create:
              group: Mail
              resource:
                { name: MSDTC2, type: Distributed Transaction Coordinator, dependsOn: [Mail Name, Mail Disk] }
          - setup: CLN2
      - { id: stop, do: [{ stopService: CLN2 }, { wait: 1m }, { setup: CLN2 }] }
    text:
      en:
        question: >-
          You have installed Exchange Server 2003 on CLN1, the first node of a two-node cluster. CLN1 owns the
          Cluster Group, which contains the quorum disk and an online MSDTC resource. CLN2 owns a group that
          contains an IP address, a network name and a disk. A monitoring system raises an alarm whenever
          the cluster name goes offline, even briefly.

          You need to install Exchange on CLN2 without triggering the alarm. What should you do?
        options:
          leave: Leave the groups on their current nodes, and run Setup.
          move: Move the Cluster Group to CLN2, and then run Setup.
          second: Create a second MSDTC resource on CLN2, and then run Setup.
          stop: Stop the Cluster service on CLN2, and then run Setup.
        why:
          leave: MSDTC must be running on one of the nodes. It does not have to be the node that runs Setup.
          move: Setup would succeed, but the move is unnecessary and takes the cluster name offline.
          second: A Windows Server 2003 cluster can have only one MSDTC resource, which serves all nodes.
          stop: The Cluster service must be running on the node where you install Exchange.
      de:
        question: >-
          Sie haben Exchange Server 2003 auf CLN1 installiert, dem ersten von zwei Clusterknoten. CLN1 besitzt
          die Gruppe „Cluster Group“ mit dem Quorumdatenträger und der online geschalteten MSDTC-Ressource.
          CLN2 besitzt eine Gruppe mit IP-Adresse, Netzwerkname und Datenträger. Die Überwachung schlägt
          Alarm, sobald der Clustername auch nur kurz offline geht.

          Sie müssen Exchange auf CLN2 installieren, ohne den Alarm auszulösen. Wie gehen Sie vor?
        options:
          leave: Die Gruppen auf ihren Knoten belassen und Exchange-Setup ausführen.
          move: Die Gruppe „Cluster Group“ auf CLN2 verschieben und Exchange-Setup ausführen.
          second: Auf CLN2 eine zweite MSDTC-Ressource erstellen und Exchange-Setup ausführen.
          stop: Den Clusterdienst auf CLN2 beenden und Exchange-Setup ausführen.
        why:
          leave: MSDTC muss auf einem der Knoten laufen, aber nicht auf dem Knoten, der Setup ausführt.
          move: Setup würde gelingen, doch das Verschieben ist unnötig und schaltet den Clusternamen offline.
          second: Ein Windows Server 2003-Cluster kann nur eine MSDTC-Ressource haben. Sie dient allen Knoten.
          stop: Auf dem Knoten, auf dem Sie Exchange installieren, muss der Clusterdienst laufen.

  - id: 284-folders-for-programs-and-data
    objective: 70-284.prepare-clusters
    point: data-on-group-disk
    cites: [E-3, E-32]
    handbook: before-exchange
    given:
      nodes: [NODE1, NODE2]
      groups:
        - name: Mail
          owner: NODE1
          resources:
            - { name: Mail IP, type: IP Address }
            - { name: MAIL1, type: Network Name, dependsOn: [Mail IP] }
            - { name: "Disk E:", type: Physical Disk }
    steps:
      - create:
          group: Cluster Group
          resource:
            { name: MSDTC, type: Distributed Transaction Coordinator, dependsOn: [Cluster Name, "Disk Q:"] }
      - online: { resource: MSDTC }
      - wait: 1m
    goal:
      - online: { group: Mail }
      - within: { time: 5m, expect: { group: Mail, state: Online } }
      - move: { group: Mail, to: NODE2 }
      - within: { time: 5m, expect: { group: Mail, owner: NODE2, state: Online } }
      - expect: { resource: SA, state: Online }
    options:
      - id: split
        right: true
        do:
          - setup: { node: NODE1, do: install, path: 'C:\Exchsrvr' }
          - wait: 20m
          - setup: { node: NODE2, do: install, path: 'C:\Exchsrvr' }
          - wait: 20m
          - run: >-
              cluster res SA /create /group:Mail /type:"Microsoft Exchange System Attendant" /adddep:MAIL1
              /adddep:"Disk E:" /priv AdministrativeGroup="First Administrative Group"
              RoutingGroup="First Routing Group" DataDirectory=E:\Exchsrvr
      - id: shared
        do:
          - setup: { node: NODE1, do: install, path: 'E:\Exchsrvr' }
          - wait: 20m
          - setup: { node: NODE2, do: install, path: 'E:\Exchsrvr' }
          - wait: 20m
          - run: >-
              cluster res SA /create /group:Mail /type:"Microsoft Exchange System Attendant" /adddep:MAIL1
              /adddep:"Disk E:" /priv AdministrativeGroup="First Administrative Group"
              RoutingGroup="First Routing Group" DataDirectory=E:\Exchsrvr
      - id: local
        do:
          - setup: { node: NODE1, do: install, path: 'C:\Exchsrvr' }
          - wait: 20m
          - setup: { node: NODE2, do: install, path: 'C:\Exchsrvr' }
          - wait: 20m
          - run: >-
              cluster res SA /create /group:Mail /type:"Microsoft Exchange System Attendant" /adddep:MAIL1
              /adddep:"Disk E:" /priv AdministrativeGroup="First Administrative Group"
              RoutingGroup="First Routing Group" DataDirectory=C:\Exchsrvr
      - id: quorum
        do:
          - setup: { node: NODE1, do: install, path: 'C:\Exchsrvr' }
          - wait: 20m
          - setup: { node: NODE2, do: install, path: 'C:\Exchsrvr' }
          - wait: 20m
          - run: >-
              cluster res SA /create /group:Mail /type:"Microsoft Exchange System Attendant" /adddep:MAIL1
              /adddep:"Disk E:" /priv AdministrativeGroup="First Administrative Group"
              RoutingGroup="First Routing Group" DataDirectory=Q:\Exchsrvr
    text:
      en:
        question: >-
          You are writing the installation checklist for a two-node Exchange Server 2003 cluster at a
          shipyard. Each node has a local drive C. Drive Q is the quorum disk, and drive E is a shared disk in
          the group that will contain the Exchange Virtual Server.

          You need to choose the installation folder for Setup and the data directory for the System Attendant
          resource. Your solution must allow the virtual server to run on either node.
          Which locations should you use?
        options:
          split: Install on drive C, and put the data directory on drive E.
          shared: Install on drive E, and put the data directory on drive E.
          local: Install on drive C, and put the data directory on drive C.
          quorum: Install on drive C, and put the data directory on drive Q.
        why:
          split: Each node needs its own program files at the same local path. The data moves with the group.
          shared: The installation drive cannot be a shared disk, which only one node can access at a time.
          local: Data on a local drive cannot fail over. The data directory must be on a disk in the group.
          quorum: The quorum disk is shared, but it belongs to the Cluster Group and does not move with the virtual server.
      de:
        question: >-
          Sie schreiben für eine Werft die Installationscheckliste eines Exchange Server 2003-Clusters mit
          zwei Knoten. Jeder Knoten hat ein lokales Laufwerk C. Q ist der Quorumdatenträger, E ein gemeinsamer
          Datenträger in der Gruppe des künftigen virtuellen Exchange-Servers.

          Sie müssen den Installationsordner für Exchange-Setup und das Datenverzeichnis der Systemaufsicht
          festlegen. Der virtuelle Server muss auf beiden Knoten laufen können. Welche Speicherorte wählen
          Sie?
        options:
          split: Installation auf Laufwerk C, Datenverzeichnis auf Laufwerk E
          shared: Installation auf Laufwerk E, Datenverzeichnis auf Laufwerk E
          local: Installation auf Laufwerk C, Datenverzeichnis auf Laufwerk C
          quorum: Installation auf Laufwerk C, Datenverzeichnis auf Laufwerk Q
        why:
          split: Jeder Knoten braucht eigene Programmdateien im selben lokalen Pfad. Die Daten wechseln mit der Gruppe.
          shared: Das Installationslaufwerk darf kein gemeinsamer Datenträger sein, denn ihn sieht nur sein Besitzer.
          local: Lokale Daten nehmen am Failover nicht teil. Das Verzeichnis gehört auf einen Datenträger der Gruppe.
          quorum: Der Quorumdatenträger gehört zur Clustergruppe und wechselt nicht mit dem virtuellen Server den Knoten.

  - id: 284-node-down-before-setup
    objective: 70-284.prepare-clusters
    point: join-before-setup
    cites: [E-37]
    handbook: before-exchange
    given: { nodes: [EX1, EX2] }
    steps:
      - create:
          group: Cluster Group
          resource:
            { name: MSDTC, type: Distributed Transaction Coordinator, dependsOn: [Cluster Name, "Disk Q:"] }
      - online: { resource: MSDTC }
      - wait: 1m
      - setup: EX1
      - wait: 20m
      - stopService: EX2
      - wait: 2m
    exhibit: { kind: command, node: EX1, run: [cluster node, 'sc \\EX2 query clussvc'] }
    goal:
      - within: { time: 20m, expect: { node: EX2, exchange: true, state: Up } }
    options:
      - { id: before, right: true, do: [{ startService: EX2 }, { wait: 2m }, { setup: EX2 }] }
      - { id: after, do: [{ setup: EX2 }, { wait: 20m }, { startService: EX2 }] }
      - { id: evict, do: [{ evict: EX2 }, { setup: EX2 }, { wait: 20m }, { add: EX2 }] }
      - { id: resume, do: [{ resume: EX2 }, { setup: EX2 }] }
    text:
      en:
        question: >-
          You take over an Exchange Server 2003 deployment from a consultant. Exchange is installed on EX1,
          and the MSDTC resource is online there. The consultant installed the Windows prerequisites on EX2
          and left the cluster in the state shown in the exhibit.

          You need to install the cluster-aware version of Exchange on EX2 without running Setup more than
          once. What should you do?
        exhibit: Node states and a service query, run on EX1
        options:
          before: Start the Cluster service on EX2, and then run Setup.
          after: Run Setup, and then start the Cluster service on EX2.
          evict: Evict EX2, run Setup, and then add EX2 to the cluster.
          resume: Resume EX2 in Cluster Administrator, and then run Setup.
        why:
          before: Setup installs the cluster-aware version only while the Cluster service is running on the node.
          after: The Cluster service must already be running when Setup checks the node.
          evict: On a server that is not a cluster node, Setup does not install the cluster-aware version.
          resume: Resume applies to a paused node. EX2 is down because its Cluster service is stopped.
      de:
        question: >-
          Sie übernehmen eine Exchange Server 2003-Bereitstellung von einem Berater. Auf EX1 ist Exchange
          installiert und die MSDTC-Ressource online. Auf EX2 hat der Berater die Windows-Komponenten
          installiert. Die Abbildung zeigt, wie er den Cluster hinterlassen hat.

          Sie müssen auf EX2 die clusterfähige Version von Exchange installieren und wollen Exchange-Setup nur
          einmal ausführen. Wie gehen Sie vor?
        exhibit: Knotenstatus und Dienstabfrage, ausgeführt auf EX1
        options:
          before: Den Clusterdienst auf EX2 starten, danach Exchange-Setup ausführen.
          after: Exchange-Setup ausführen und dann den Clusterdienst auf EX2 starten.
          evict: EX2 aus dem Cluster entfernen, Exchange-Setup ausführen und EX2 wieder hinzufügen.
          resume: EX2 in der Clusterverwaltung fortsetzen und dann Exchange-Setup ausführen.
        why:
          before: Setup installiert die clusterfähige Version nur, wenn auf dem Knoten der Clusterdienst läuft.
          after: Der Clusterdienst muss bereits laufen, wenn Setup den Knoten prüft.
          evict: Auf einem Server außerhalb des Clusters installiert Setup nicht die clusterfähige Version.
          resume: Fortsetzen lässt sich nur ein angehaltener Knoten. Auf EX2 ist der Clusterdienst beendet.

  - id: 284-retire-standalone-server-roles
    kind: multiple
    objective: 70-284.prepare-clusters
    cites: [L-20, L-26, L-24]
    handbook: not-clustered
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1 }] }
    steps:
      - run: { line: sc config POP3Svc start= demand & sc config IMAP4Svc start= demand, on: NODE1 }
    goal:
      - addDependency: { from: New, on: SA (EVS1) }
      - online: { resource: New }
      - within: { time: 1m, expect: { resource: New, state: Online } }
    options:
      - id: imap
        right: true
        do: [{ run: 'cluster res New /create /group:EVS1 /type:"Microsoft Exchange IMAP4 Server Instance"' }]
      - id: pop
        right: true
        do: [{ run: 'cluster res New /create /group:EVS1 /type:"Microsoft Exchange POP3 Server Instance"' }]
      - id: nntp
        do: [{ run: 'cluster res New /create /group:EVS1 /type:"Microsoft Exchange NNTP Server Instance"' }]
      - id: srs
        do:
          [{ run: 'cluster res New /create /group:EVS1 /type:"Microsoft Exchange Site Replication Service"' }]
      - id: notes
        do:
          [
            {
              run: 'cluster res New /create /group:EVS1 /type:"Microsoft Exchange Connector for Lotus Notes"',
            },
          ]
      - id: event
        do: [{ run: 'cluster res New /create /group:EVS1 /type:"Microsoft Exchange Event"' }]
    text:
      en:
        question: >-
          After a merger, a chemical company runs several client protocols and coexistence components on a
          standalone Exchange Server 2003 computer. You have deployed a two-node Exchange cluster for the
          mailboxes.

          You need to move as many functions as possible to the Exchange Virtual Server. Your solution must
          use only configurations that Microsoft supports. Which two functions should you move? (Choose two.)
        options:
          imap: IMAP4 access to public folders
          pop: POP3 access to mailboxes
          nntp: NNTP access to newsgroups
          srs: Site Replication Service
          notes: Connector for Lotus Notes
          event: Exchange Event service for folder scripts
        why:
          imap: IMAP4 is supported in a cluster. You add its resource to the virtual server manually.
          pop: POP3 is supported in a cluster. You add its resource to the virtual server manually.
          nntp: Setup requires the NNTP service on the nodes, but a virtual server cannot provide NNTP.
          srs: The Site Replication Service is not supported in a cluster and needs a standalone server.
          notes: The connectors for Lotus Notes and Novell GroupWise are not supported in a cluster.
          event: The Event service, which runs Exchange 5.5 folder scripts, is not supported in a cluster.
      de:
        question: >-
          Nach einer Fusion betreibt ein Chemieunternehmen mehrere Clientprotokolle und Koexistenzkomponenten
          auf einem eigenständigen Server mit Exchange Server 2003. Für die Postfächer haben Sie einen
          Exchange-Cluster mit zwei Knoten bereitgestellt.

          Sie müssen möglichst viele Funktionen auf den virtuellen Exchange-Server verlagern und dürfen nur
          von Microsoft unterstützte Konfigurationen verwenden. Welche zwei Funktionen verlagern Sie? (Wählen
          Sie zwei Antworten.)
        options:
          imap: IMAP4-Zugriff auf Öffentliche Ordner
          pop: POP3-Zugriff auf Postfächer
          nntp: NNTP-Zugriff auf Newsgroups
          srs: Standortreplikationsdienst
          notes: Connector für Lotus Notes
          event: Exchange-Ereignisdienst für Ordnerskripts
        why:
          imap: IMAP4 wird im Cluster unterstützt. Die Ressource fügen Sie dem virtuellen Server manuell hinzu.
          pop: POP3 wird im Cluster unterstützt. Die Ressource fügen Sie dem virtuellen Server manuell hinzu.
          nntp: Setup verlangt den NNTP-Dienst auf den Knoten, doch ein virtueller Server kann NNTP nicht anbieten.
          srs: Der Standortreplikationsdienst wird im Cluster nicht unterstützt und braucht einen eigenen Server.
          notes: Die Connectors für Lotus Notes und Novell GroupWise werden im Cluster nicht unterstützt.
          event: Der Ereignisdienst für Ordnerskripts aus Exchange 5.5 wird im Cluster nicht unterstützt.
