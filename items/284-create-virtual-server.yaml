items:
  - id: 284-group-with-only-a-disk
    kind: sequence
    objective: 70-284.prepare-clusters
    point: 284-name-online-first
    cites: [E-29, E-9, E-11]
    handbook: evs
    given:
      nodes: [NODE1, NODE2, NODE3]
      evs: [{ name: EVS1, owner: NODE1 }]
      groups: [{ name: EVS2, owner: NODE2, resources: [{ name: "Disk E:", type: Physical Disk }] }]
    goal:
      - expect: { exists: { evs: EVS2 } }
    options:
      - { id: address, do: [{ create: { group: EVS2, resource: { name: EVS2 IP, type: IP Address } } }] }
      - id: name
        do: [{ create: { group: EVS2, resource: { name: EVS2, type: Network Name, dependsOn: [EVS2 IP] } } }]
      - { id: online, do: [{ online: { group: EVS2 } }, { wait: 1m }] }
      - id: attendant
        do:
          - run: >-
              cluster res SA /create /group:EVS2 /type:"Microsoft Exchange System Attendant" /adddep:EVS2
              /adddep:"Disk E:" /priv AdministrativeGroup="First Administrative Group"
              RoutingGroup="First Routing Group" DataDirectory=E:\Exchsrvr
    text:
      en:
        question: >-
          You are adding a second Exchange Virtual Server to a three-node Exchange Server 2003 cluster for a
          hotel group. You have created a group named EVS2 and moved a shared disk into it. The group contains
          no other resources.

          You need to create the virtual server so that it appears in Exchange System Manager. A colleague
          will bring the Exchange resources online after reviewing the configuration. In which order should you
          perform the actions?
        options:
          address: Create an IP Address resource.
          name: Create a Network Name resource.
          online: Bring the group online.
          attendant: Create a System Attendant resource.
        why:
          address: The IP address has no dependencies, and the network name cannot be created without it.
          name: The network name depends on the IP address and becomes the name of the Exchange server.
          online: The network name must be online before you create the System Attendant.
          attendant: This last step creates the server object in Active Directory and the other Exchange resources.
      de:
        question: >-
          Eine Hotelkette betreibt einen Exchange Server 2003-Cluster mit drei Knoten. Sie fügen einen zweiten
          virtuellen Exchange-Server hinzu. Sie haben die Gruppe EVS2 erstellt und einen gemeinsamen
          Datenträger dorthin verschoben. Weitere Ressourcen enthält sie nicht.

          Der virtuelle Server soll im Exchange-System-Manager erscheinen. Eine Kollegin prüft später die
          Konfiguration und schaltet dann die Exchange-Ressourcen online. In welcher Reihenfolge gehen Sie
          vor?
        options:
          address: Eine IP-Adressressource erstellen.
          name: Eine Netzwerknamenressource erstellen.
          online: Die Gruppe online schalten.
          attendant: Eine Systemaufsichtsressource erstellen.
        why:
          address: Die IP-Adresse hat keine Abhängigkeiten und ist Voraussetzung für den Netzwerknamen.
          name: Der Netzwerkname hängt von der IP-Adresse ab und wird zum Namen des Exchange-Servers.
          online: Der Netzwerkname muss online sein, bevor Sie die Systemaufsicht erstellen.
          attendant: Dieser letzte Schritt legt das Serverobjekt in Active Directory und die übrigen Ressourcen an.

  - id: 284-attendant-with-two-disks
    objective: 70-284.prepare-clusters
    point: 284-attendant-dependencies
    cites: [E-11, R-20]
    handbook: evs-resources
    given:
      nodes: [NODE1, NODE2, NODE3]
      evs: [{ name: EVS1, owner: NODE1 }]
      groups:
        - name: EVS2
          owner: NODE2
          resources:
            - { name: IP, type: IP Address }
            - { name: EVS2, type: Network Name, dependsOn: [IP] }
            - { name: Data, type: Physical Disk }
            - { name: Logs, type: Physical Disk }
    goal:
      - online: { group: EVS2 }
      - within: { time: 5m, expect: { resource: SA, state: Online } }
      - offline: { resource: Logs }
      - within: { time: 3m, expect: { resource: SA, state: Offline } }
    options:
      - id: name-both
        right: true
        do:
          - run: >-
              cluster res SA /create /group:EVS2 /type:"Microsoft Exchange System Attendant" /adddep:EVS2
              /adddep:Data /adddep:Logs /priv AdministrativeGroup="First Administrative Group"
              RoutingGroup="First Routing Group" DataDirectory=E:\Exchsrvr
      - id: name-data
        do:
          - run: >-
              cluster res SA /create /group:EVS2 /type:"Microsoft Exchange System Attendant" /adddep:EVS2
              /adddep:Data /priv AdministrativeGroup="First Administrative Group"
              RoutingGroup="First Routing Group" DataDirectory=E:\Exchsrvr
      - id: address-both
        do:
          - run: >-
              cluster res SA /create /group:EVS2 /type:"Microsoft Exchange System Attendant" /adddep:IP
              /adddep:Data /adddep:Logs /priv AdministrativeGroup="First Administrative Group"
              RoutingGroup="First Routing Group" DataDirectory=E:\Exchsrvr
      - id: address-data
        do:
          - run: >-
              cluster res SA /create /group:EVS2 /type:"Microsoft Exchange System Attendant" /adddep:IP
              /adddep:Data /priv AdministrativeGroup="First Administrative Group"
              RoutingGroup="First Routing Group" DataDirectory=E:\Exchsrvr
    text:
      en:
        question: >-
          You are creating an Exchange Virtual Server for an engineering firm. Its group contains an IP
          address, a network name, a disk for the databases and a disk for the transaction logs. All four
          resources are online. The New Resource Wizard asks for the dependencies of the System Attendant.

          You need to complete the wizard. Exchange must not start before everything that it uses is available.
          Which dependencies should you select?
        options:
          name-both: The network name and the two disks
          name-data: The network name and the database disk
          address-both: The IP address and the two disks
          address-data: The IP address and the database disk
        why:
          name-both: The System Attendant needs the name and every Exchange disk. The name already depends on the address.
          name-data: Exchange could then start before the log disk is online, and the stores would not mount.
          address-both: The System Attendant takes the server name from a Network Name resource and must depend on it.
          address-data: This omits the required network name, and Exchange would not wait for the log disk.
      de:
        question: >-
          Sie erstellen für ein Ingenieurbüro einen virtuellen Exchange-Server. Seine Gruppe enthält eine
          IP-Adresse, einen Netzwerknamen sowie je einen Datenträger für Datenbanken und
          Transaktionsprotokolle. Alle vier Ressourcen sind online. Der Assistent für neue Ressourcen fragt
          nach den Abhängigkeiten der Systemaufsicht.

          Exchange darf erst starten, wenn alle benötigten Ressourcen verfügbar sind. Welche Abhängigkeiten
          wählen Sie?
        options:
          name-both: Den Netzwerknamen und beide Datenträger
          name-data: Den Netzwerknamen und den Datenbankdatenträger
          address-both: Die IP-Adresse und beide Datenträger
          address-data: Die IP-Adresse und den Datenbankdatenträger
        why:
          name-both: Die Systemaufsicht braucht den Namen und alle Exchange-Datenträger. Der Name hängt von der Adresse ab.
          name-data: Exchange könnte vor dem Protokolldatenträger starten. Die Speicher würden nicht bereitgestellt.
          address-both: Die Systemaufsicht übernimmt den Servernamen vom Netzwerknamen und muss von ihm abhängen.
          address-data: Der erforderliche Netzwerkname fehlt, und Exchange würde nicht auf den Protokolldatenträger warten.

  - id: 284-attendant-cannot-be-created
    objective: 70-284.prepare-clusters
    point: 284-name-online-first
    cites: [E-29]
    handbook: evs
    given:
      nodes: [NODE1, NODE2, NODE3]
      evs: [{ name: EVS1, owner: NODE1 }]
      groups:
        - name: Sales
          owner: NODE2
          resources:
            - { name: Sales IP, type: IP Address }
            - { name: SALESMAIL, type: Network Name, dependsOn: [Sales IP] }
            - { name: "Disk E:", type: Physical Disk }
    steps:
      - offline: { resource: SALESMAIL }
      - wait: 30s
    exhibit:
      {
        kind: console,
        node: NODE2,
        console: cluster-administrator,
        open: [{ press: "ui:button.ok" }, { select: Sales }],
      }
    goal:
      - wait: 1m
      - run: >-
          cluster res SA /create /group:Sales /type:"Microsoft Exchange System Attendant" /adddep:SALESMAIL
          /adddep:"Disk E:" /priv AdministrativeGroup="First Administrative Group"
          RoutingGroup="First Routing Group" DataDirectory=E:\Exchsrvr
      - expect: { exists: { evs: SALESMAIL } }
    options:
      - { id: online, right: true, do: [{ online: { group: Sales } }] }
      - { id: offline, do: [{ offline: { group: Sales } }] }
      - { id: move, do: [{ move: { group: Sales, to: NODE3 } }] }
      - id: store
        do: [{ run: 'cluster res IS /create /group:Sales /type:"Microsoft Exchange Information Store"' }]
    text:
      en:
        question: >-
          A colleague prepared the group Sales for a new Exchange Virtual Server, as shown in the exhibit.
          Exchange Server 2003 is installed on all three nodes, and you are an Exchange Full Administrator.
          You try to create the System Attendant resource with the correct dependencies, but the New Resource
          Wizard does not complete.

          You need to create the resource without deleting anything. What should you do first?
        exhibit: >-
          Cluster Administrator shows three resources in the group Sales, which NODE2 owns. Sales IP (IP
          Address) is online, SALESMAIL (Network Name) is offline, and Disk E: (Physical Disk) is online.
        options:
          online: Bring the entire group online.
          offline: Take the entire group offline.
          move: Move the group to NODE3.
          store: Create an Information Store resource.
        why:
          online: The network name is offline, and it must be online when you create the System Attendant.
          offline: Exchange needs the network name and the disk to be online while it creates the virtual server.
          move: A move preserves the state of each resource, so the network name stays offline on NODE3.
          store: The Information Store resource is created automatically with the System Attendant.
      de:
        question: >-
          Ein Kollege hat die Gruppe Sales für einen neuen virtuellen Exchange-Server vorbereitet (siehe
          Abbildung). Exchange Server 2003 ist auf allen drei Knoten installiert, und Sie haben die Rolle
          „Exchange-Administrator - Vollständig“. Beim Erstellen der Systemaufsichtsressource geben Sie im
          Assistenten für neue Ressourcen die richtigen Abhängigkeiten an, können ihn aber nicht abschließen.

          Sie müssen die Ressource erstellen, ohne etwas zu löschen. Was tun Sie zuerst?
        exhibit: >-
          Die Clusterverwaltung zeigt drei Ressourcen der Gruppe Sales mit dem Besitzer NODE2. Sales IP
          (IP-Adresse) ist online, SALESMAIL (Netzwerkname) offline und Disk E: (Physikalischer Datenträger)
          online.
        options:
          online: Die ganze Gruppe online schalten.
          offline: Die ganze Gruppe offline schalten.
          move: Die Gruppe zu NODE3 verschieben.
          store: Eine Informationsspeicherressource erstellen.
        why:
          online: Der Netzwerkname ist offline. Beim Erstellen der Systemaufsicht muss er online sein.
          offline: Netzwerkname und Datenträger müssen online sein, während Exchange den virtuellen Server anlegt.
          move: Beim Verschieben behält jede Ressource ihren Status. Der Netzwerkname bleibt auch auf NODE3 offline.
          store: Der Informationsspeicher wird automatisch zusammen mit der Systemaufsicht erstellt.

  - id: 284-address-for-new-virtual-server
    objective: 70-284.prepare-clusters
    point: unique-name-and-address
    cites: [E-26, L-54]
    handbook: name-and-address
    stated: [quorumOwner]
    given:
      nodes: [NODE1, NODE2]
      quorum: { kind: disk, owner: NODE1 }
      groups: [{ name: Mail, owner: NODE1, resources: [{ name: "Disk E:", type: Physical Disk }] }]
    exhibit: { kind: command, node: NODE1, run: [ipconfig] }
    goal:
      - online: { resource: IP }
      - within: { time: 1m, expect: { resource: IP, state: Online } }
      - move: { group: Mail, to: NODE2 }
      - within: { time: 1m, expect: { group: Mail, owner: NODE2, state: Online } }
    options:
      - id: free
        right: true
        do:
          - run: >-
              cluster res IP /create /group:Mail /type:"IP Address" /priv Address=10.1.0.50
              SubnetMask=255.255.0.0 Network=public
      - id: cluster
        do:
          - run: >-
              cluster res IP /create /group:Mail /type:"IP Address" /priv Address=10.1.0.200
              SubnetMask=255.255.0.0 Network=public
      - id: node
        do:
          - run: >-
              cluster res IP /create /group:Mail /type:"IP Address" /priv Address=10.1.0.21
              SubnetMask=255.255.0.0 Network=public
      - id: private
        do:
          - run: >-
              cluster res IP /create /group:Mail /type:"IP Address" /priv Address=192.168.11.50
              SubnetMask=255.255.255.0 Network=private
    text:
      en:
        question: >-
          You are creating the first Exchange Virtual Server in a two-node cluster. NODE1 owns the quorum and
          all groups, and its IP configuration is shown in the exhibit. Both cluster networks have the roles
          that Microsoft recommends. No other computer uses any of the proposed addresses.

          You need to configure the IP Address resource of the virtual server. Clients must be able to reach
          the virtual server on either node. Which address should you use?
        exhibit: IP configuration of NODE1
        options:
          free: 10.1.0.50 on the public network
          cluster: 10.1.0.200 on the public network
          node: 10.1.0.21 on the public network
          private: 192.168.11.50 on the private network
        why:
          free: The virtual server needs its own static address in the subnet of the client network.
          cluster: This address is already bound on NODE1. It belongs to the cluster and moves with the Cluster Group.
          node: This is the address of NODE1 itself, so it cannot move to the other node.
          private: Clients cannot reach the heartbeat network, and an internal network cannot host IP Address resources.
      de:
        question: >-
          Sie erstellen den ersten virtuellen Exchange-Server in einem Cluster mit zwei Knoten. NODE1 besitzt
          das Quorum und alle Gruppen; die Abbildung zeigt seine IP-Konfiguration. Beide Clusternetzwerke sind
          nach den Empfehlungen von Microsoft konfiguriert. Kein anderer Computer verwendet eine der
          vorgeschlagenen Adressen.

          Die Clients müssen den virtuellen Server auf beiden Knoten erreichen. Welche Adresse geben Sie
          seiner IP-Adressressource?
        exhibit: IP-Konfiguration von NODE1
        options:
          free: 10.1.0.50 im Netzwerk „public“
          cluster: 10.1.0.200 im Netzwerk „public“
          node: 10.1.0.21 im Netzwerk „public“
          private: 192.168.11.50 im Netzwerk „private“
        why:
          free: Der virtuelle Server braucht eine eigene statische Adresse im Subnetz der Clients.
          cluster: Diese Adresse ist auf NODE1 schon gebunden. Sie gehört dem Cluster und wechselt mit dessen Gruppe.
          node: Das ist die eigene Adresse von NODE1. Sie kann nicht zum anderen Knoten wechseln.
          private: Clients erreichen das Taktnetzwerk nicht, und ein internes Netzwerk erlaubt keine IP-Adressressourcen.

  - id: 284-name-during-migration
    objective: 70-284.prepare-clusters
    point: unique-name-and-address
    cites: [E-27, V-17, V-19]
    handbook: name-and-address
    given:
      nodes: [HQNODE1, HQNODE2]
      computers: [HQMAIL]
      groups: [{ name: Mail, owner: HQNODE1, resources: [{ name: Mail IP, type: IP Address }] }]
    steps:
      - run: cluster /rename:HQCLUSTER
      - offline: { resource: Cluster Name }
      - wait: 10s
      - online: { resource: Cluster Name }
      - wait: 30s
    goal:
      - online: { resource: NN }
      - within: { time: 1m, expect: { resource: NN, state: Online } }
    options:
      - id: new
        right: true
        do:
          [
            {
              run: 'cluster res NN /create /group:Mail /type:"Network Name" /adddep:"Mail IP" /priv Name=HQMAIL2',
            },
          ]
      - id: old
        do:
          [
            {
              run: 'cluster res NN /create /group:Mail /type:"Network Name" /adddep:"Mail IP" /priv Name=HQMAIL',
            },
          ]
      - id: cluster
        do:
          [
            {
              run: 'cluster res NN /create /group:Mail /type:"Network Name" /adddep:"Mail IP" /priv Name=HQCLUSTER',
            },
          ]
      - id: node
        do:
          [
            {
              run: 'cluster res NN /create /group:Mail /type:"Network Name" /adddep:"Mail IP" /priv Name=HQNODE1',
            },
          ]
    text:
      en:
        question: >-
          A furniture maker is moving its mailboxes from the standalone Exchange server HQMAIL to a new
          cluster named HQCLUSTER. The nodes are HQNODE1, which will normally be active, and HQNODE2. All
          Outlook profiles currently point to HQMAIL.

          You need to create the Network Name resource for the Exchange Virtual Server. HQMAIL must stay in
          service until the last mailbox has been moved. Which name should you enter?
        options:
          new: HQMAIL2
          old: HQMAIL
          cluster: HQCLUSTER
          node: HQNODE1
        why:
          new: >-
            The name must be unique on the network. Outlook updates its profile when it finds that the mailbox
            has moved.
          old: The old server still uses this name, so the resource would conflict with it.
          cluster: This name belongs to the Cluster Group and is used to administer the cluster.
          node: A virtual server cannot share a name with a node, because its name must move between the nodes.
      de:
        question: >-
          Ein Möbelhersteller verschiebt seine Postfächer vom eigenständigen Exchange-Server HQMAIL auf den
          neuen Cluster HQCLUSTER. Dessen Knoten heißen HQNODE1 (normalerweise aktiv) und HQNODE2. Alle
          Outlook-Profile verweisen derzeit auf HQMAIL.

          Sie erstellen die Netzwerknamenressource des virtuellen Exchange-Servers. HQMAIL muss in Betrieb
          bleiben, bis das letzte Postfach verschoben ist. Welchen Namen geben Sie ein?
        options:
          new: HQMAIL2
          old: HQMAIL
          cluster: HQCLUSTER
          node: HQNODE1
        why:
          new: Der Name muss im Netzwerk eindeutig sein. Outlook passt das Profil nach dem Verschieben selbst an.
          old: Der alte Server verwendet diesen Namen noch. Es käme zu einem Namenskonflikt.
          cluster: Dieser Name gehört zur Clustergruppe und dient der Verwaltung des Clusters.
          node: Ein virtueller Server darf nicht wie ein Knoten heißen, denn sein Name wechselt zwischen den Knoten.

  - id: 284-after-the-attendant-wizard
    objective: 70-284.prepare-clusters
    point: bring-group-online
    cites: [E-31, E-6, E-12]
    handbook: evs
    given:
      nodes: [NODE1, NODE2, NODE3]
      evs: [{ name: EVS1, owner: NODE1 }]
      groups:
        - name: EVS2
          owner: NODE2
          resources:
            - { name: EVS2 IP, type: IP Address }
            - { name: EVS2, type: Network Name, dependsOn: [EVS2 IP] }
            - { name: "Disk E:", type: Physical Disk }
    steps:
      - run: >-
          cluster res "EVS2 SA" /create /group:EVS2 /type:"Microsoft Exchange System Attendant" /adddep:EVS2
          /adddep:"Disk E:" /priv AdministrativeGroup="First Administrative Group"
          RoutingGroup="First Routing Group" DataDirectory=E:\Exchsrvr
      - wait: 1m
    exhibit: { kind: command, node: NODE2, run: ['cluster res | find "EVS2"'] }
    goal:
      - within: { time: 5m, expect: { group: EVS2, state: Online } }
    options:
      - { id: group, right: true, do: [{ online: { group: EVS2 } }] }
      - { id: attendant, do: [{ online: { resource: EVS2 SA } }] }
      - { id: services, do: [{ run: { line: net start MSExchangeSA && net start MSExchangeIS, on: NODE2 } }] }
      - { id: mount, do: [{ systemManager: { do: mountStore, server: EVS2 } }] }
    text:
      en:
        question: >-
          You have just created the System Attendant resource for a new Exchange Virtual Server named EVS2,
          and the New Resource Wizard reported success. The server appears in Exchange System Manager, but a
          test user cannot connect. The exhibit shows the resources in the group.

          You need to make Outlook, Outlook Web Access and mail delivery available on EVS2 in a single step.
          What should you do?
        exhibit: Resources of EVS2, with their group, node and state
        options:
          group: In Cluster Administrator, bring the EVS2 group online.
          attendant: In Cluster Administrator, bring the System Attendant online.
          services: On NODE2, start the Exchange services manually.
          mount: In Exchange System Manager, mount the mailbox store.
        why:
          group: New resources are offline. Bringing the group online starts all of them in dependency order.
          attendant: This starts the System Attendant, but not the resources that depend on it.
          services: The cluster must start the clustered instances. Starting a service does not bring its resource online.
          mount: A store cannot be mounted while the Information Store resource is offline.
      de:
        question: >-
          Sie haben soeben die Systemaufsichtsressource des neuen virtuellen Exchange-Servers EVS2 erstellt,
          und der Assistent für neue Ressourcen wurde erfolgreich abgeschlossen. Der Server erscheint im
          Exchange-System-Manager, doch ein Testbenutzer kann sich nicht verbinden. Die Abbildung zeigt die
          Ressourcen der Gruppe.

          Sie müssen Outlook, Outlook Web Access und die E-Mail-Zustellung auf EVS2 in einem einzigen Schritt
          verfügbar machen. Was tun Sie?
        exhibit: Ressourcen von EVS2 mit Gruppe, Knoten und Status
        options:
          group: In der Clusterverwaltung die Gruppe EVS2 online schalten.
          attendant: In der Clusterverwaltung die Systemaufsicht online schalten.
          services: Auf NODE2 die Exchange-Dienste manuell starten.
          mount: Im Exchange-System-Manager den Postfachspeicher bereitstellen.
        why:
          group: Neue Ressourcen sind offline. Mit der Gruppe starten alle in der Reihenfolge ihrer Abhängigkeiten.
          attendant: Das startet die Systemaufsicht, aber nicht die von ihr abhängigen Ressourcen.
          services: Die Instanzen muss der Cluster starten. Ein Dienststart schaltet die Ressource nicht online.
          mount: Solange die Informationsspeicherressource offline ist, lässt sich kein Speicher bereitstellen.

  - id: 284-review-dependency-tree
    kind: match
    objective: 70-284.prepare-clusters
    point: 284-attendant-dependencies
    cites: [E-11, E-9, E-16]
    handbook: evs-resources
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1 }] }
    options:
      - id: name
        do: [{ run: 'cluster res "Name (EVS1)" /listdep | find "Online" > C:\deps.txt' }]
        holds: [{ run: 'find "IP (EVS1)" C:\deps.txt' }]
      - id: attendant
        do: [{ run: 'cluster res "SA (EVS1)" /listdep | find "Online" > C:\deps.txt' }]
        holds: [{ run: 'find "Name (EVS1)" C:\deps.txt && find "Disk (EVS1)" C:\deps.txt' }]
      - id: smtp
        do: [{ run: 'cluster res "SMTP (EVS1)" /listdep | find "Online" > C:\deps.txt' }]
        holds: [{ run: 'find "SA (EVS1)" C:\deps.txt' }]
      - id: disk
        do: [{ run: 'cluster res "Disk (EVS1)" /listdep | find "Online" > C:\deps.txt & type C:\deps.txt' }]
        holds: [{ refused: { step: { run: 'find "(EVS1)" C:\deps.txt' } } }]
    text:
      en:
        question: >-
          Before a new Exchange Server 2003 cluster goes into production, you review the virtual server that a
          supplier created. Its group contains one shared disk, which has a drive letter.

          You need to verify that each resource has its standard direct dependencies and no others. Which
          dependencies should you expect for each resource?
        options:
          name: Network Name
          attendant: System Attendant
          smtp: SMTP virtual server
          disk: Physical Disk
        partners:
          name: The IP address
          attendant: The network name and the disk
          smtp: The System Attendant
          disk: No other resource
        why:
          name: A network name needs an IP address that it can register.
          attendant: The System Attendant needs the server name and the disk that holds the Exchange data.
          smtp: In Exchange 2003, protocols depend directly on the System Attendant instead of the Information Store.
          disk: A disk with a drive letter has no dependencies, so it starts in parallel with the IP address.
      de:
        question: >-
          Bevor ein neuer Exchange Server 2003-Cluster in Betrieb geht, nehmen Sie den virtuellen Server ab,
          den ein Lieferant erstellt hat. Seine Gruppe enthält einen gemeinsamen Datenträger mit
          Laufwerkbuchstaben.

          Sie müssen prüfen, ob jede Ressource genau ihre üblichen direkten Abhängigkeiten hat. Welche
          Abhängigkeiten erwarten Sie jeweils?
        options:
          name: Netzwerkname
          attendant: Systemaufsicht
          smtp: Virtueller SMTP-Server
          disk: Physikalischer Datenträger
        partners:
          name: Die IP-Adresse
          attendant: Der Netzwerkname und der Datenträger
          smtp: Die Systemaufsicht
          disk: Keine andere Ressource
        why:
          name: Ein Netzwerkname braucht eine IP-Adresse, die er registrieren kann.
          attendant: Die Systemaufsicht braucht den Servernamen und den Datenträger mit den Exchange-Daten.
          smtp: In Exchange 2003 hängen die Protokolle direkt von der Systemaufsicht ab, nicht vom Informationsspeicher.
          disk: Ein Datenträger mit Laufwerkbuchstaben hat keine Abhängigkeiten und startet parallel zur IP-Adresse.

  - id: 284-second-server-for-subsidiary
    objective: 70-284.prepare-clusters
    point: disk-belongs-to-one-group
    cites: [E-2, R-21, E-11]
    handbook: evs
    given:
      nodes: [NODE1, NODE2, NODE3]
      evs: [{ name: EVS1, owner: NODE1 }]
      groups: [{ name: Spare, owner: NODE1, resources: [{ name: "Disk E:", type: Physical Disk }] }]
    goal:
      - expect: { exists: { evs: EVS2 } }
      - move: { group: EVS2, to: NODE2 }
      - wait: 3m
      - online: { group: EVS2 }
      - within: { time: 5m, expect: { group: EVS2, owner: NODE2, state: Online } }
      - expect: { group: EVS1, owner: NODE1, state: Online }
    options:
      - id: own
        right: true
        do:
          - create: { group: { name: EVS2, owner: NODE1 } }
          - run: cluster res "Disk E:" /move:EVS2
          - create: { group: EVS2, resource: { name: IP2, type: IP Address } }
          - create: { group: EVS2, resource: { name: EVS2, type: Network Name, dependsOn: [IP2] } }
          - online: { group: EVS2 }
          - wait: 1m
          - run: >-
              cluster res SA2 /create /group:EVS2 /type:"Microsoft Exchange System Attendant" /adddep:EVS2
              /adddep:"Disk E:" /priv AdministrativeGroup="First Administrative Group"
              RoutingGroup="First Routing Group" DataDirectory=E:\Exchsrvr
      - id: disk
        do:
          - create: { group: { name: EVS2, owner: NODE1 } }
          - create: { group: EVS2, resource: { name: IP2, type: IP Address } }
          - create: { group: EVS2, resource: { name: EVS2, type: Network Name, dependsOn: [IP2] } }
          - online: { group: EVS2 }
          - wait: 1m
          - run: >-
              cluster res SA2 /create /group:EVS2 /type:"Microsoft Exchange System Attendant" /adddep:EVS2
              /adddep:"Disk (EVS1)" /priv AdministrativeGroup="First Administrative Group"
              RoutingGroup="First Routing Group" DataDirectory=F:\Exchsrvr2
      - id: address
        do:
          - create: { group: { name: EVS2, owner: NODE1 } }
          - run: cluster res "Disk E:" /move:EVS2
          - create: { group: EVS2, resource: { name: EVS2, type: Network Name, dependsOn: [IP (EVS1)] } }
      - id: group
        do:
          - run: cluster res "Disk E:" /move:EVS1
          - create: { group: EVS1, resource: { name: IP2, type: IP Address } }
          - create: { group: EVS1, resource: { name: EVS2, type: Network Name, dependsOn: [IP2] } }
          - online: { group: EVS1 }
          - wait: 1m
          - run: >-
              cluster res SA2 /create /group:EVS1 /type:"Microsoft Exchange System Attendant" /adddep:EVS2
              /adddep:"Disk E:" /adddep:"Disk (EVS1)" /priv AdministrativeGroup="First Administrative Group"
              RoutingGroup="First Routing Group" DataDirectory=E:\Exchsrvr
    text:
      en:
        question: >-
          A three-node Exchange Server 2003 cluster hosts one Exchange Virtual Server, EVS1, whose disk is
          mostly empty. The company has acquired a subsidiary, which will get its own virtual server with its
          own network name. One spare shared disk is available.

          You need to provide the resources for the second virtual server with as little new infrastructure as
          possible. The two servers must fail over independently. What should you use?
        options:
          own: A new group, a new IP address and the spare disk
          disk: A new group, a new IP address and the disk of EVS1
          address: A new group, the IP address of EVS1 and the spare disk
          group: The group of EVS1, a new IP address and the spare disk
        why:
          own: Each virtual server needs its own group with its own IP address, network name and disk.
          disk: A disk belongs to one group and is accessible on one node, however much free space it has.
          address: A network name can depend only on an IP address in its own group.
          group: A group fails over as a unit and can contain only one Exchange Virtual Server.
      de:
        question: >-
          Ein Exchange Server 2003-Cluster mit drei Knoten führt den virtuellen Exchange-Server EVS1 aus,
          dessen Datenträger fast leer ist. Eine neu erworbene Tochterfirma soll einen eigenen virtuellen
          Server mit eigenem Netzwerknamen erhalten. Ein gemeinsamer Reservedatenträger ist vorhanden.

          Sie sollen möglichst wenig neue Infrastruktur einsetzen. Das Failover der beiden Server muss
          unabhängig voneinander erfolgen. Was verwenden Sie für den zweiten Server?
        options:
          own: Eine neue Gruppe, eine neue IP-Adresse und den Reservedatenträger
          disk: Eine neue Gruppe, eine neue IP-Adresse und den Datenträger von EVS1
          address: Eine neue Gruppe, die IP-Adresse von EVS1 und den Reservedatenträger
          group: Die Gruppe von EVS1, eine neue IP-Adresse und den Reservedatenträger
        why:
          own: Jeder virtuelle Server braucht eine eigene Gruppe mit IP-Adresse, Netzwerkname und Datenträger.
          disk: Ein Datenträger gehört zu einer Gruppe und ist nur auf einem Knoten zugänglich, auch wenn er leer ist.
          address: Ein Netzwerkname kann nur von einer IP-Adresse seiner eigenen Gruppe abhängen.
          group: Eine Gruppe wechselt als Ganzes den Knoten und kann nur einen virtuellen Exchange-Server enthalten.
