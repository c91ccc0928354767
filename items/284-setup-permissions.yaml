items:
  - id: 284-first-exchange-in-forest
    kind: sequence
    objective: 70-284.prepare-clusters
    point: directory-preparation
    cites: [E-39b, E-30]
    handbook: before-exchange
    given:
      nodes: [NODE1, NODE2]
      prepared: none
      groups:
        - name: Mail
          owner: NODE1
          resources:
            - { name: IP, type: IP Address }
            - { name: EVS1, type: Network Name, dependsOn: [IP] }
            - { name: Data, type: Physical Disk }
    steps:
      - create:
          group: Cluster Group
          resource:
            { name: MSDTC, type: Distributed Transaction Coordinator, dependsOn: [Cluster Name, "Disk Q:"] }
      - online: { resource: MSDTC }
      - wait: 1m
    goal:
      - expect: { exists: { evs: EVS1 } }
    options:
      - { id: forest, do: [{ setup: { node: NODE1, do: forestPrep } }, { wait: 15m }] }
      - { id: domain, do: [{ setup: { node: NODE1, do: domainPrep } }, { wait: 5m }] }
      - { id: install, do: [{ setup: NODE1 }, { wait: 20m }, { setup: NODE2 }, { wait: 20m }] }
      - id: evs
        do:
          - run: >-
              cluster res SA /create /group:Mail /type:"Microsoft Exchange System Attendant" /adddep:EVS1
              /adddep:Data /priv AdministrativeGroup="First Administrative Group"
              RoutingGroup="First Routing Group" DataDirectory=E:\Exchsrvr
    text:
      en:
        question: >-
          A law firm is replacing a UNIX mail system with Exchange Server 2003. Its single-domain forest has
          never contained Exchange. You have built a two-node cluster, installed the required Windows
          components, and brought an MSDTC resource online.

          You need to complete the deployment without any step failing a prerequisite check. In which order
          should you perform the actions?
        options:
          forest: Run Setup with the /ForestPrep switch.
          domain: Run Setup with the /DomainPrep switch.
          install: Install Exchange on each node in turn.
          evs: Create the Exchange Virtual Server.
        why:
          forest: ForestPrep comes first because it extends the schema and creates the organization container.
          domain: DomainPrep requires the extended schema. It creates the groups that Exchange servers use.
          install: Installation on a node requires a prepared forest and a prepared domain.
          evs: The virtual server comes last because Setup installs the Exchange resource types.
      de:
        question: >-
          Eine Kanzlei löst ihr UNIX-Mailsystem durch Exchange Server 2003 ab. In der Gesamtstruktur mit einer
          Domäne gab es noch nie Exchange. Sie haben einen Cluster mit zwei Knoten aufgebaut, die nötigen
          Windows-Komponenten installiert und eine MSDTC-Ressource online geschaltet.

          Sie müssen die Bereitstellung abschließen, ohne dass ein Schritt an fehlenden Voraussetzungen
          scheitert. In welcher Reihenfolge gehen Sie vor?
        options:
          forest: Exchange-Setup mit dem Schalter /ForestPrep ausführen.
          domain: Exchange-Setup mit dem Schalter /DomainPrep ausführen.
          install: Exchange nacheinander auf den Knoten installieren.
          evs: Den virtuellen Exchange-Server erstellen.
        why:
          forest: ForestPrep steht am Anfang, weil es das Schema erweitert und den Organisationscontainer anlegt.
          domain: DomainPrep setzt das erweiterte Schema voraus und legt die Gruppen für die Exchange-Server an.
          install: Für die Installation müssen Gesamtstruktur und Domäne vorbereitet sein.
          evs: Der virtuelle Server folgt zuletzt, denn erst Setup installiert die Exchange-Ressourcentypen.

  - id: 284-account-for-forestprep
    kind: multiple
    combined: true
    objective: 70-284.prepare-clusters
    point: directory-preparation
    cites: [E-39b]
    handbook: before-exchange
    given: { nodes: [NODE1, NODE2], prepared: none }
    steps:
      - createAccount: exprep
      - addToGroup: { account: exprep, group: Administrators, node: NODE2 }
    goal:
      - logOff: NODE2
      - logOn: { node: NODE2, account: exprep }
      - setup: { node: NODE2, do: forestPrep }
    options:
      - { id: schema, right: true, do: [{ addToGroup: { account: exprep, group: Schema Admins } }] }
      - { id: enterprise, right: true, do: [{ addToGroup: { account: exprep, group: Enterprise Admins } }] }
      - { id: domain, do: [{ addToGroup: { account: exprep, group: Domain Admins } }] }
      - { id: local, do: [{ addToGroup: { account: exprep, group: Administrators, node: NODE1 } }] }
      - { id: role, do: [{ delegate: { account: exprep, role: fullAdministrator } }] }
    text:
      en:
        question: >-
          A university is about to deploy its first Exchange Server 2003 cluster in a single-domain forest.
          The directory team has created a temporary account named exprep for running ForestPrep on NODE2. The
          account is a local administrator on that node and has no other permissions.

          You need to request only the permissions that ForestPrep requires. Which two should you request?
          Each correct answer presents part of the solution. (Choose two.)
        options:
          schema: Membership in Schema Admins
          enterprise: Membership in Enterprise Admins
          domain: Membership in Domain Admins
          local: Membership in Administrators on NODE1
          role: The Exchange Full Administrator role
        why:
          schema: ForestPrep adds the Exchange classes and attributes to the schema.
          enterprise: ForestPrep creates the Exchange container in the forest-wide configuration partition.
          domain: This group is required for DomainPrep. It does not replace either of the forest-wide groups.
          local: ForestPrep changes Active Directory, not the cluster, so it needs no rights on the other node.
          role: The role cannot be assigned yet. ForestPrep itself designates the first account that has it.
      de:
        question: >-
          Eine Universität stellt in einer Gesamtstruktur mit einer Domäne ihren ersten Exchange Server
          2003-Cluster bereit. Für ForestPrep auf NODE2 hat das Verzeichnisteam das befristete Konto exprep
          angelegt. Es ist lokaler Administrator dieses Knotens und hat sonst keine Berechtigungen.

          Sie dürfen nur beantragen, was ForestPrep erfordert. Welche zwei Berechtigungen beantragen Sie? Jede
          richtige Antwort ist ein Teil der Lösung. (Wählen Sie zwei Antworten.)
        options:
          schema: Mitgliedschaft in „Schema-Admins“
          enterprise: Mitgliedschaft in „Organisations-Admins“
          domain: Mitgliedschaft in „Domänen-Admins“
          local: Mitgliedschaft in „Administratoren“ auf NODE1
          role: Die Rolle „Exchange-Administrator - Vollständig“
        why:
          schema: ForestPrep erweitert das Schema um die Klassen und Attribute von Exchange.
          enterprise: ForestPrep legt den Exchange-Container in der Konfigurationspartition der Gesamtstruktur an.
          domain: Diese Gruppe ist für DomainPrep nötig. Sie ersetzt keine der beiden Gesamtstrukturgruppen.
          local: ForestPrep ändert Active Directory und nicht den Cluster. Rechte auf dem anderen Knoten sind unnötig.
          role: Die Rolle lässt sich noch nicht zuweisen. Erst ForestPrep bestimmt das erste Konto mit dieser Rolle.

  - id: 284-account-for-domainprep
    objective: 70-284.prepare-clusters
    point: directory-preparation
    cites: [E-39b]
    handbook: before-exchange
    given: { nodes: [NODE1, NODE2], prepared: forest }
    steps:
      - createAccount: mlopez
      - addToGroup: { account: mlopez, group: Administrators, node: NODE1 }
      - addToGroup: { account: mlopez, group: Administrators, node: NODE2 }
    goal:
      - logOff: NODE2
      - logOn: { node: NODE2, account: mlopez }
      - refused: { step: { setup: { node: NODE2, do: forestPrep } }, code: logon.notInGroup }
      - setup: { node: NODE2, do: domainPrep }
    options:
      - { id: domain, right: true, do: [{ addToGroup: { account: mlopez, group: Domain Admins } }] }
      - id: enterprise
        do:
          - addToGroup: { account: mlopez, group: Enterprise Admins }
          - addToGroup: { account: mlopez, group: Schema Admins }
      - { id: schema, do: [{ addToGroup: { account: mlopez, group: Schema Admins } }] }
      - { id: role, do: [{ delegate: { account: mlopez, role: fullAdministrator } }] }
    text:
      en:
        question: >-
          The directory team at a retail chain ran Exchange Server 2003 ForestPrep last week, and the changes
          have replicated. A messaging administrator, who is a local administrator on both nodes of a new
          cluster, will now run DomainPrep in the domain that contains the nodes.

          You need to give the administrator's account enough permissions for this task. Your solution must
          not grant more than the task requires. What should you do?
        options:
          domain: Add the account to the Domain Admins group.
          enterprise: Add the account to Enterprise Admins and Schema Admins.
          schema: Add the account to the Schema Admins group.
          role: Make the account an Exchange Full Administrator.
        why:
          domain: DomainPrep creates groups and sets permissions in one domain, which a domain administrator can do.
          enterprise: ForestPrep needs these groups. They control the entire forest, far more than DomainPrep requires.
          schema: DomainPrep does not change the schema, and this group has no rights to prepare a domain.
          role: This role controls the Exchange configuration. It cannot change the permissions of the domain.
      de:
        question: >-
          Das Verzeichnisteam einer Handelskette hat vergangene Woche ForestPrep für Exchange Server 2003
          ausgeführt; die Änderungen sind repliziert. Eine Mailadministratorin, die auf beiden Knoten eines
          neuen Clusters lokale Administratorin ist, soll nun in der Domäne der Knoten DomainPrep ausführen.

          Sie müssen ihr Konto dafür berechtigen, dürfen aber nicht mehr Berechtigungen vergeben, als die
          Aufgabe erfordert. Was tun Sie?
        options:
          domain: Das Konto in die Gruppe „Domänen-Admins“ aufnehmen.
          enterprise: Das Konto in „Organisations-Admins“ und „Schema-Admins“ aufnehmen.
          schema: Das Konto in die Gruppe „Schema-Admins“ aufnehmen.
          role: Dem Konto die Rolle „Exchange-Administrator - Vollständig“ zuweisen.
        why:
          domain: DomainPrep legt in einer Domäne Gruppen an und setzt Berechtigungen. Das darf ein Domänen-Admin.
          enterprise: Diese Gruppen braucht ForestPrep. Sie reichen weit über das hinaus, was DomainPrep erfordert.
          schema: DomainPrep ändert das Schema nicht, und diese Gruppe darf keine Domäne vorbereiten.
          role: Die Rolle gilt für die Exchange-Konfiguration. Berechtigungen der Domäne kann sie nicht ändern.

  - id: 284-setup-denied-after-forestprep
    objective: 70-284.prepare-clusters
    point: 284-setup-account
    cites: [O-120, E-35]
    handbook: before-exchange
    given: { nodes: [NODE1, NODE2], prepared: none }
    steps:
      - createAccount: msgadmin
      - createAccount: jkim
      - addToGroup: { account: msgadmin, group: Administrators, node: NODE1 }
      - addToGroup: { account: jkim, group: Administrators, node: NODE1 }
      - setup: { node: NODE2, do: forestPrep, administrator: msgadmin }
      - wait: 15m
      - setup: { node: NODE2, do: domainPrep }
      - wait: 5m
      - create:
          group: Cluster Group
          resource:
            { name: MSDTC, type: Distributed Transaction Coordinator, dependsOn: [Cluster Name, "Disk Q:"] }
      - online: { resource: MSDTC }
      - wait: 1m
      - logOff: NODE1
      - logOn: { node: NODE1, account: jkim }
      - refused: { step: { setup: NODE1 }, code: exchange.notFullAdministrator }
    goal:
      - setup: NODE1
      - within: { time: 20m, expect: { node: NODE1, exchange: true } }
    options:
      - {
          id: designated,
          right: true,
          do: [{ logOff: NODE1 }, { logOn: { node: NODE1, account: msgadmin } }],
        }
      - { id: service, do: [{ logOff: NODE1 }, { logOn: { node: NODE1, account: svc-cluster } }] }
      - id: schema
        do:
          - addToGroup: { account: jkim, group: Schema Admins }
          - logOff: NODE1
          - logOn: { node: NODE1, account: jkim }
      - { id: domain, do: [{ setup: { node: NODE2, do: domainPrep } }, { wait: 5m }] }
    text:
      en:
        question: >-
          You are installing Exchange Server 2003 on the cluster node NODE1, which will be the first Exchange
          server in the forest. The directory team ran ForestPrep and DomainPrep, and specified the account
          msgadmin during ForestPrep. Both msgadmin and your own domain account are local administrators on
          NODE1. When you run Setup with your own account, it reports insufficient permissions in Active
          Directory.

          You need to install Exchange without running ForestPrep again. What should you do before you rerun
          Setup?
        options:
          designated: Log on to NODE1 as msgadmin.
          service: Log on to NODE1 with the Cluster service account.
          schema: Have your account added to Schema Admins.
          domain: Have the directory team run DomainPrep again.
        why:
          designated: >-
            The account that ForestPrep designates is the first Exchange Full Administrator. It installs the
            first server and can then delegate roles.
          service: This account is a local administrator, but it has no role in the Exchange organization.
          schema: The schema is already extended. This group has no permissions on the Exchange organization.
          domain: DomainPrep creates groups for the Exchange servers. It does not give your account an Exchange role.
      de:
        question: >-
          Sie installieren auf dem Clusterknoten NODE1 den ersten Exchange Server 2003 der Gesamtstruktur. Das
          Verzeichnisteam hat ForestPrep und DomainPrep ausgeführt und bei ForestPrep das Konto msgadmin
          angegeben. Dieses Konto und Ihr eigenes Domänenkonto sind lokale Administratoren auf NODE1. Mit
          Ihrem Konto meldet Exchange-Setup unzureichende Berechtigungen in Active Directory.

          Sie müssen Exchange installieren, ohne ForestPrep zu wiederholen. Was tun Sie vor dem nächsten
          Versuch?
        options:
          designated: Sich an NODE1 als msgadmin anmelden.
          service: Sich an NODE1 mit dem Clusterdienstkonto anmelden.
          schema: Ihr Konto in die Gruppe „Schema-Admins“ aufnehmen lassen.
          domain: DomainPrep vom Verzeichnisteam wiederholen lassen.
        why:
          designated: >-
            Das bei ForestPrep angegebene Konto erhält als erstes die Rolle „Exchange-Administrator -
            Vollständig“. Es installiert den ersten Server und kann danach Rollen zuweisen.
          service: Dieses Konto ist lokaler Administrator, hat aber keine Rolle in der Exchange-Organisation.
          schema: Das Schema ist bereits erweitert. An der Exchange-Organisation hat diese Gruppe keine Rechte.
          domain: DomainPrep legt Gruppen für die Exchange-Server an. Ihr Konto erhält dadurch keine Exchange-Rolle.

  - id: 284-contractor-installs-nodes
    kind: multiple
    combined: true
    objective: 70-284.prepare-clusters
    point: 284-setup-account
    cites: [E-35]
    handbook: before-exchange
    given: { nodes: [NODE1, NODE2] }
    steps:
      - createAccount: contractor
      - create:
          group: Cluster Group
          resource:
            { name: MSDTC, type: Distributed Transaction Coordinator, dependsOn: [Cluster Name, "Disk Q:"] }
      - online: { resource: MSDTC }
      - wait: 1m
    goal:
      - createAccount: probe
      - logOff: NODE2
      - logOn: { node: NODE2, account: contractor }
      - refused: { step: { addToGroup: { account: probe, group: Domain Admins, from: NODE2 } } }
      - setup: NODE2
      - within: { time: 20m, expect: { node: NODE2, exchange: true } }
    options:
      - id: local
        right: true
        do:
          - addToGroup: { account: contractor, group: Administrators, node: NODE1 }
          - addToGroup: { account: contractor, group: Administrators, node: NODE2 }
      - { id: full, right: true, do: [{ delegate: { account: contractor, role: fullAdministrator } }] }
      - { id: admin, do: [{ delegate: { account: contractor, role: administrator } }] }
      - { id: domain, do: [{ addToGroup: { account: contractor, group: Domain Admins } }] }
      - id: right
        do:
          - userRight: { node: NODE1, right: actAsSystem, account: contractor, granted: true }
          - userRight: { node: NODE2, right: actAsSystem, account: contractor, granted: true }
    text:
      en:
        question: >-
          An airline already has an Exchange Server 2003 organization. A contractor will install Exchange on
          both nodes of a new cluster in a prepared domain. The contractor has an ordinary domain user
          account.

          You need to enable the contractor to run Setup. Your solution must follow the principle of least
          privilege. Which two actions should you perform? Each correct answer presents part of the solution.
          (Choose two.)
        options:
          local: Add the account to the Administrators group on each node.
          full: Delegate the Exchange Full Administrator role to the account.
          admin: Delegate the Exchange Administrator role to the account.
          domain: Add the account to Domain Admins in the nodes' domain.
          right: Grant the account Act as part of the operating system on each node.
        why:
          local: Setup installs files and services, so it requires a local administrator.
          full: Setup changes permissions in the Exchange configuration, which only this role allows.
          admin: This role can manage servers, but it cannot change permissions or install Exchange.
          domain: This provides local rights on the nodes, but also control of the domain controllers.
          right: The Cluster service account needs this right. It does not allow a user to run Setup.
      de:
        question: >-
          Eine Fluggesellschaft betreibt bereits eine Exchange Server 2003-Organisation. Ein Dienstleister
          soll Exchange auf beiden Knoten eines neuen Clusters in einer vorbereiteten Domäne installieren. Er
          hat ein gewöhnliches Domänenbenutzerkonto.

          Der Dienstleister muss Exchange-Setup ausführen können, soll aber möglichst wenige Berechtigungen
          erhalten. Welche zwei Aktionen führen Sie aus? Jede richtige Antwort ist ein Teil der Lösung.
          (Wählen Sie zwei Antworten.)
        options:
          local: Das Konto auf jedem Knoten in die Gruppe „Administratoren“ aufnehmen.
          full: Dem Konto die Rolle „Exchange-Administrator - Vollständig“ zuweisen.
          admin: Dem Konto die Rolle „Exchange-Administrator“ zuweisen.
          domain: Das Konto in der Domäne der Knoten in die Gruppe „Domänen-Admins“ aufnehmen.
          right: Dem Konto auf jedem Knoten das Recht „Einsetzen als Teil des Betriebssystems“ erteilen.
        why:
          local: Setup installiert Dateien und Dienste und verlangt deshalb einen lokalen Administrator.
          full: Setup ändert Berechtigungen in der Exchange-Konfiguration. Das erlaubt nur diese Rolle.
          admin: Diese Rolle darf Server verwalten, aber weder Berechtigungen ändern noch Exchange installieren.
          domain: Das verschafft lokale Rechte auf den Knoten, aber auch die Kontrolle über die Domänencontroller.
          right: Dieses Recht braucht das Clusterdienstkonto. Einem Benutzer erlaubt es nicht, Setup auszuführen.

  - id: 284-three-nodes-in-one-evening
    objective: 70-284.prepare-clusters
    cites: [E-39a, E-3, E-37]
    handbook: before-exchange
    given:
      nodes: [MSG1, MSG2, MSG3]
      groups:
        - name: Mail
          owner: MSG1
          resources:
            - { name: IP, type: IP Address }
            - { name: EVS1, type: Network Name, dependsOn: [IP] }
            - { name: Data, type: Physical Disk }
    steps:
      - create:
          group: Cluster Group
          resource:
            { name: MSDTC, type: Distributed Transaction Coordinator, dependsOn: [Cluster Name, "Disk Q:"] }
      - online: { resource: MSDTC }
      - wait: 1m
    goal:
      - wait: 20m
      - expect: { node: MSG1, exchange: true }
      - expect: { node: MSG2, exchange: true }
      - expect: { node: MSG3, exchange: true }
    options:
      - id: serial
        right: true
        do: [{ setup: MSG1 }, { wait: 20m }, { setup: MSG2 }, { wait: 20m }, { setup: MSG3 }]
      - { id: parallel, do: [{ setup: MSG1 }, { wait: 20m }, { setup: MSG2 }, { setup: MSG3 }] }
      - id: replicate
        do:
          - setup: MSG1
          - wait: 20m
          - run: >-
              cluster res SA /create /group:Mail /type:"Microsoft Exchange System Attendant" /adddep:EVS1
              /adddep:Data /priv AdministrativeGroup="First Administrative Group"
              RoutingGroup="First Routing Group" DataDirectory=E:\Exchsrvr
      - { id: active, do: [{ setup: MSG1 }, { wait: 20m }, { setup: MSG2 }] }
    text:
      en:
        question: >-
          You have one evening to install Exchange Server 2003 on a new three-node cluster. MSG1 and MSG2 will
          be active, and MSG3 will be passive. All prerequisites are met, and Setup has just started on MSG1.

          You need to finish as soon as possible by using a supported procedure. The cluster must be able to
          tolerate the failure of a node. What should you do after Setup finishes on MSG1?
        options:
          serial: Run Setup on MSG2, wait until it finishes, and then run Setup on MSG3.
          parallel: Run Setup on MSG2 and MSG3 at the same time.
          replicate: Create the first virtual server, because Setup covers all nodes.
          active: Run Setup on MSG2, and skip MSG3 because it is passive.
        why:
          serial: Every node needs its own installation, and Setup must finish on one node before you start the next.
          parallel: Setup updates the shared cluster configuration, so simultaneous installations are not supported.
          replicate: Unlike SQL Server 2000 Setup, Exchange Setup installs only on the node where you run it.
          active: The cluster replicates its configuration, not program files. A passive node needs its own
            installation.
      de:
        question: >-
          Sie haben einen Abend Zeit, um Exchange Server 2003 auf einem neuen Cluster mit drei Knoten zu
          installieren. MSG1 und MSG2 sind als aktive Knoten vorgesehen, MSG3 als passiver Knoten. Alle
          Voraussetzungen sind erfüllt, und auf MSG1 läuft gerade Exchange-Setup.

          Sie müssen mit einem unterstützten Verfahren möglichst früh fertig werden. Der Cluster muss den
          Ausfall eines Knotens verkraften können. Was tun Sie, sobald Exchange-Setup auf MSG1 beendet ist?
        options:
          serial: Exchange-Setup auf MSG2 ausführen, das Ende abwarten und es erst dann auf MSG3 starten.
          parallel: Exchange-Setup gleichzeitig auf MSG2 und MSG3 ausführen.
          replicate: Den ersten virtuellen Server erstellen, da Exchange-Setup alle Knoten einrichtet.
          active: Exchange-Setup auf MSG2 ausführen und den passiven Knoten MSG3 auslassen.
        why:
          serial: Jeder Knoten braucht eine eigene Installation. Sie muss beendet sein, bevor die nächste beginnt.
          parallel: Setup ändert die gemeinsame Clusterkonfiguration. Parallele Installationen werden nicht unterstützt.
          replicate: Anders als bei SQL Server 2000 installiert Setup nur auf dem Knoten, auf dem Sie es ausführen.
          active:
            Der Cluster repliziert seine Konfiguration, aber keine Programmdateien. Auch ein passiver Knoten
            braucht eine eigene Installation.
