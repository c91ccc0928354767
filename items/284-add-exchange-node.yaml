items:
  - id: 284-choose-server-for-third-node
    point: node-edition
    objective: 70-284.prepare-clusters
    cites: [L-45, E-39, L-46]
    handbook: requirements
    given:
      nodes: [NODE1, NODE2]
      evs: [{ name: EVS1, owner: NODE1 }]
      computers: [{ name: SRVD, domain: false }]
      editions: { SRVA: enterprise, SRVB: standard, SRVC: datacenter, SRVD: enterprise }
    goal:
      - wait: 20m
      - run: cluster node | find "SRV"
    options:
      - { id: enterprise, right: true, do: [{ add: SRVA }, { wait: 10m }, { setup: SRVA }] }
      - { id: standard, do: [{ add: SRVB }, { wait: 10m }, { setup: SRVB }] }
      - { id: datacenter, do: [{ add: SRVC }, { wait: 10m }, { setup: SRVC }] }
      - { id: workgroup, do: [{ add: SRVD }, { wait: 10m }, { setup: SRVD }] }
    text:
      en:
        question: >-
          A hospital's two-node Exchange Server 2003 cluster runs on Windows Server 2003, Enterprise Edition.
          Four spare servers have the same hardware as the nodes and can be connected to the shared storage.
          Each runs a 32-bit edition of Windows Server 2003.

          You need to add a third node today without reinstalling Windows or changing the server's domain
          membership. Which server should you use?
        options:
          enterprise: An Enterprise Edition server in the nodes' domain
          standard: A Standard Edition server in the nodes' domain
          datacenter: A Datacenter Edition server in the nodes' domain
          workgroup: An Enterprise Edition server that is in a workgroup
        why:
          enterprise: All nodes must run the same edition of Windows and belong to the same domain.
          standard: Standard Edition supports Network Load Balancing, but it does not include the Cluster service.
          datacenter: Datacenter Edition supports clustering, but you cannot mix it with Enterprise Edition nodes.
          workgroup: A node must be a domain member, because the Cluster service runs under a domain account.
      de:
        question: >-
          Der Exchange Server 2003-Cluster eines Krankenhauses hat zwei Knoten mit Windows Server 2003
          Enterprise Edition. Vier Reserveserver haben dieselbe Hardware und lassen sich an den gemeinsamen
          Speicher anschließen. Auf jedem läuft eine 32-Bit-Edition von Windows Server 2003.

          Sie müssen heute einen dritten Knoten hinzufügen, ohne Windows neu zu installieren oder die
          Domänenmitgliedschaft zu ändern. Welchen Server verwenden Sie?
        options:
          enterprise: Einen Server mit Enterprise Edition in der Domäne der Knoten
          standard: Einen Server mit Standard Edition in der Domäne der Knoten
          datacenter: Einen Server mit Datacenter Edition in der Domäne der Knoten
          workgroup: Einen Server mit Enterprise Edition in einer Arbeitsgruppe
        why:
          enterprise: Alle Knoten müssen dieselbe Windows-Edition ausführen und derselben Domäne angehören.
          standard: Die Standard Edition unterstützt den Netzwerklastenausgleich, enthält aber keinen Clusterdienst.
          datacenter: Die Datacenter Edition ist clusterfähig, lässt sich aber nicht mit Enterprise-Knoten mischen.
          workgroup: Ein Knoten muss Domänenmitglied sein, denn der Clusterdienst läuft unter einem Domänenkonto.

  - id: 284-third-node-for-pop3-server
    kind: sequence
    objective: 70-284.prepare-clusters
    point: join-before-setup
    cites: [E-37, E-23]
    handbook: before-exchange
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1 }], computers: [NODE3] }
    steps:
      - run: { line: sc config POP3Svc start= demand, on: NODE1 }
      - run: { line: sc config POP3Svc start= demand, on: NODE2 }
      - create:
          group: EVS1
          resource:
            { name: POP3 (EVS1), type: Microsoft Exchange POP3 Server Instance, dependsOn: [SA (EVS1)] }
      - online: { resource: POP3 (EVS1) }
      - wait: 1m
    goal:
      - expect: { group: EVS1, owner: NODE3, state: Online }
      - expect: { event: 1069, count: 0, since: start }
    options:
      - { id: add, do: [{ add: NODE3 }, { wait: 10m }] }
      - { id: setup, do: [{ setup: NODE3 }, { wait: 20m }] }
      - { id: service, do: [{ run: { line: sc config POP3Svc start= demand, on: NODE3 } }] }
      - { id: move, do: [{ move: { group: EVS1, to: NODE3 } }, { wait: 5m }] }
    text:
      en:
        question: >-
          An Internet service provider runs the Exchange Virtual Server EVS1, which includes a POP3 resource,
          on a two-node cluster. A new server, NODE3, has joined the domain, has the required Windows
          components, and is connected to the cluster's networks and storage.

          You need to put NODE3 into service and prove that it can host EVS1. The test must not cause any
          resource to fail. In which order should you perform the actions?
        options:
          add: Add NODE3 to the cluster.
          setup: Run Exchange Setup on NODE3.
          service: Set the Microsoft Exchange POP3 service on NODE3 to Manual.
          move: Move the EVS1 group to NODE3.
        why:
          add: The server must be a running cluster node before Setup can install the cluster-aware version.
          setup: Setup installs the Exchange services on the node, including the disabled POP3 service.
          service: The startup type is a setting of each node, and the service exists only after Setup.
          move: The test comes last. With a missing or disabled service, a resource would fail on NODE3.
      de:
        question: >-
          Ein Internetanbieter betreibt auf zwei Clusterknoten den virtuellen Exchange-Server EVS1 mit einer
          POP3-Ressource. Der neue Server NODE3 ist Domänenmitglied, hat die nötigen Windows-Komponenten und
          ist an die Netzwerke und den Speicher des Clusters angeschlossen.

          Sie müssen NODE3 in Betrieb nehmen und nachweisen, dass er EVS1 ausführen kann. Beim Test darf keine
          Ressource ausfallen. In welcher Reihenfolge gehen Sie vor?
        options:
          add: NODE3 dem Cluster hinzufügen.
          setup: Exchange-Setup auf NODE3 ausführen.
          service: Den Starttyp des Dienstes „Microsoft Exchange POP3“ auf NODE3 auf „Manuell“ setzen.
          move: Die Gruppe EVS1 zu NODE3 verschieben.
        why:
          add: Exchange-Setup installiert die clusterfähige Version nur auf einem laufenden Clusterknoten.
          setup: Exchange-Setup installiert die Exchange-Dienste auf dem Knoten, darunter den deaktivierten POP3-Dienst.
          service: Der Starttyp gilt pro Knoten, und den Dienst gibt es erst nach Exchange-Setup.
          move: Der Test folgt zuletzt. Fehlt ein Dienst oder ist er deaktiviert, fällt auf NODE3 eine Ressource aus.

  - id: 284-move-to-new-node-rejected
    objective: 70-284.prepare-clusters
    point: possible-owners
    cites: [R-52, E-63]
    handbook: owners
    given: { nodes: [MX1, MX2, MX3], evs: [{ name: EVS1, owner: MX1 }] }
    steps:
      - set: { resource: Disk (EVS1), possibleOwners: [MX1, MX2] }
      - refused: { step: { move: { group: EVS1, to: MX3 } } }
    exhibit:
      kind: command
      node: MX1
      run: ['cluster res "SA (EVS1)" /listowners', 'cluster res "Disk (EVS1)" /listowners']
    goal:
      - move: { group: EVS1, to: MX3 }
      - within: { time: 5m, expect: { group: EVS1, owner: MX3, state: Online } }
    options:
      - { id: disk, right: true, do: [{ run: 'cluster res "Disk (EVS1)" /addowner:MX3' }] }
      - id: core
        do: [{ run: 'cluster group "Cluster Group" /moveto:MX3' }, { wait: 2m }]
      - { id: preferred, do: [{ run: "cluster group EVS1 /setowners:MX1,MX2,MX3" }] }
      - { id: resume, do: [{ run: cluster node MX3 /resume }] }
    text:
      en:
        question: >-
          A logistics company added the node MX3 to its Exchange Server 2003 cluster. Exchange is installed on
          MX3, and the node is connected to all shared disks. Your attempt to move the group EVS1 from MX1 to
          MX3 is rejected immediately. You collect the information shown in the exhibit.

          You need to enable MX3 to host EVS1 without reinstalling any software. Which command should you run?
        exhibit: Owner lists of two resources
        options:
          disk: cluster res "Disk (EVS1)" /addowner:MX3
          core: cluster group "Cluster Group" /moveto:MX3
          preferred: cluster group EVS1 /setowners:MX1,MX2,MX3
          resume: cluster node MX3 /resume
        why:
          disk: MX3 is not a possible owner of the disk, and one such resource keeps the entire group off the node.
          core: A node does not need to own the quorum to host EVS1. The disk would still exclude MX3.
          preferred: This sets the preferred owners of the group, which do not override a resource's possible owners.
          resume: This helps only if a node is paused. MX3 would still not be a possible owner of the disk.
      de:
        question: >-
          Ein Logistikunternehmen hat seinen Exchange Server 2003-Cluster um den Knoten MX3 erweitert.
          Exchange ist dort installiert, und der Knoten ist an alle gemeinsamen Datenträger angeschlossen. Ihr
          Versuch, die Gruppe EVS1 von MX1 zu MX3 zu verschieben, wird sofort abgelehnt. Sie führen die
          abgebildeten Befehle aus.

          MX3 soll EVS1 ausführen können, ohne dass Sie Software neu installieren. Welchen Befehl führen Sie
          aus?
        exhibit: Besitzerlisten zweier Ressourcen
        options:
          disk: cluster res "Disk (EVS1)" /addowner:MX3
          core: cluster group "Cluster Group" /moveto:MX3
          preferred: cluster group EVS1 /setowners:MX1,MX2,MX3
          resume: cluster node MX3 /resume
        why:
          disk: MX3 ist kein möglicher Besitzer des Datenträgers. Eine solche Ressource sperrt den Knoten für die Gruppe.
          core: >-
            Für EVS1 muss ein Knoten nicht das Quorum besitzen. MX3 wäre weiterhin kein möglicher Besitzer des
            Datenträgers.
          preferred: Das legt die bevorzugten Besitzer fest. Sie setzen die möglichen Besitzer nicht außer Kraft.
          resume: >-
            Das hilft nur bei einem angehaltenen Knoten. MX3 wäre weiterhin kein möglicher Besitzer des
            Datenträgers.

  - id: 284-setup-stops-on-third-node
    objective: 70-284.prepare-clusters
    point: 285-passive-node-count
    cites: [E-38, E-61, E-67]
    handbook: evs-limits
    given:
      nodes: [NODE1, NODE2]
      evs:
        - { name: EVS1, owner: NODE1 }
        - { name: EVS2, owner: NODE2 }
        - { name: PILOT, owner: NODE2, users: 0 }
    steps:
      - add: NODE3
      - wait: 10m
      - refused: { step: { setup: NODE3 }, code: exchange.tooManyEvs }
    exhibit: { kind: command, node: NODE1, run: [cluster node, cluster group] }
    goal:
      - setup: NODE3
      - within: { time: 20m, expect: { node: NODE3, exchange: true } }
      - expect: { usersWithMail: {}, atLeast: 100 }
    options:
      - {
          id: remove,
          right: true,
          do: [{ offline: { resource: SA (PILOT) } }, { wait: 3m }, { removeEvs: PILOT }],
        }
      - { id: offline, do: [{ offline: { group: PILOT } }, { wait: 3m }] }
      - { id: move, do: [{ move: { group: PILOT, to: NODE1 } }, { wait: 5m }] }
      - { id: core, do: [{ move: { group: Cluster Group, to: NODE3 } }, { wait: 2m }] }
    text:
      en:
        question: >-
          You have added NODE3 to a two-node Exchange Server 2003 cluster, as shown in the exhibit. EVS1, EVS2
          and PILOT are Exchange Virtual Servers. PILOT, the newest, was used for a trial and no longer
          contains any data. NODE3 meets the software and permission requirements, but Exchange Setup blocks
          the installation.

          You need to complete the installation without affecting the users on EVS1 and EVS2. What should you
          do?
        exhibit: Nodes and groups in the cluster
        options:
          remove: Remove the PILOT virtual server.
          offline: Take the PILOT group offline during Setup.
          move: Move the PILOT group to NODE1.
          core: Move the Cluster Group to NODE3.
        why:
          remove: With three or more nodes, the cluster must have fewer virtual servers than nodes. Setup enforces this.
          offline: Setup counts the virtual servers that exist, whether they are online or offline.
          move: The limit applies to the whole cluster, so the placement of the virtual servers does not matter.
          core: Setup does not have to run on the owner of this group. There are still three virtual servers for three nodes.
      de:
        question: >-
          Sie haben einen Exchange Server 2003-Cluster mit zwei Knoten um NODE3 erweitert (siehe Abbildung).
          EVS1, EVS2 und PILOT sind virtuelle Exchange-Server. PILOT ist der neueste davon, diente einem Test
          und enthält keine Daten mehr. Software und Berechtigungen auf NODE3 stimmen, doch Exchange-Setup
          verweigert die Installation.

          Sie müssen die Installation abschließen, ohne die Benutzer von EVS1 und EVS2 zu stören. Was tun Sie?
        exhibit: Knoten und Gruppen des Clusters
        options:
          remove: Den virtuellen Server PILOT entfernen.
          offline: Die Gruppe PILOT für die Dauer der Installation offline schalten.
          move: Die Gruppe PILOT zu NODE1 verschieben.
          core: Die Gruppe „Cluster Group“ zu NODE3 verschieben.
        why:
          remove: Ab drei Knoten muss es weniger virtuelle Server als Knoten geben. Exchange-Setup erzwingt diese Regel.
          offline: Exchange-Setup zählt die vorhandenen virtuellen Server, ob sie online sind oder nicht.
          move: Die Grenze gilt für den ganzen Cluster. Die Verteilung der virtuellen Server spielt keine Rolle.
          core: Exchange-Setup muss nicht auf dem Besitzer dieser Gruppe laufen. Es bleiben drei virtuelle Server bei drei Knoten.
