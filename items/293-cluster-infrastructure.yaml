items:
  - id: 293-ninth-server
    objective: 70-293.plan-clusters
    point: evict-a-node
    cites: [L-3, N-29]
    handbook: requirements
    given:
      nodes: [N1, N2, N3, N4, N5, N6, N7, N8]
      groups: [{ name: RENDER, owner: N1, resources: [{ name: Render }] }]
    goal:
      - { wait: 1m }
      - { add: N9 }
      - { within: { time: 10m, expect: { node: N9, state: Up } } }
      - { expect: { group: RENDER, owner: N1, state: Online } }
    options:
      - { id: evict, right: true, do: [{ stopService: N8 }, { wait: 1m }, { evict: N8 }] }
      - { id: off, do: [{ stopService: N8 }, { wait: 1m }, { shutdown: N8 }] }
      - { id: pause, do: [{ pause: N8 }, { shutdown: N8 }] }
      - { id: owners, do: [{ set: { resource: Render, possibleOwners: [N1, N2, N3, N4, N5, N6, N7] } }] }
    text:
      en:
        question: >-
          A film studio has an eight-node cluster that runs Windows Server 2003, Enterprise Edition and uses a
          quorum disk on a switched fabric. The oldest node, N8, hosts no groups and is being replaced by a
          new server named N9. The project plan is to add N9 first and to retire N8 a month later.

          You need to correct the plan so that N9 can join, without interrupting any applications. What should
          you do before you add N9?
        options:
          evict: "Stop the Cluster service on N8, and evict the node."
          off: "Stop the Cluster service on N8, and shut down the server."
          pause: "Pause N8, and shut down the server."
          owners: Remove N8 from the possible owners of the application resources.
        why:
          evict: A cluster is limited to eight configured nodes, so one must be evicted before another can join.
          off: A node that is down is still a member and counts toward the limit of eight.
          pause: A paused node remains a member, even when it is turned off.
          owners: This keeps applications off N8 but does not change the number of nodes.
      de:
        question: >-
          Ein Filmstudio hat einen Cluster aus acht Knoten mit Windows Server 2003 Enterprise Edition und
          einem Quorumdatenträger im SAN. Der älteste Knoten N8 führt keine Gruppen aus und wird durch den
          neuen Server N9 ersetzt. Laut Projektplan soll N9 zuerst beitreten und N8 einen Monat später
          stillgelegt werden.

          Sie müssen den Plan so korrigieren, dass N9 beitreten kann, ohne Anwendungen zu unterbrechen. Was
          tun Sie, bevor Sie N9 hinzufügen?
        options:
          evict: "Den Clusterdienst auf N8 beenden und N8 aus dem Cluster entfernen."
          off: Den Clusterdienst auf N8 beenden und N8 herunterfahren.
          pause: "Den Knoten N8 anhalten und dann herunterfahren."
          owners: "N8 als möglichen Besitzer aller Anwendungsressourcen entfernen."
        why:
          evict:
            Ein Cluster hat höchstens acht konfigurierte Knoten. Vor einem weiteren Beitritt muss einer entfernt
            werden.
          off: Ein inaktiver Knoten bleibt Mitglied und zählt zu den acht Knoten.
          pause: Ein angehaltener Knoten bleibt auch ausgeschaltet Mitglied.
          owners: Das hält Anwendungen von N8 fern, ändert aber nicht die Zahl der Knoten.
  - id: 293-scsi-cluster-growth
    objective: 70-293.plan-clusters
    point: disk-belongs-to-one-group
    cites: [T-15, G-22]
    handbook: hardware
    given:
      nodes: [OFFICE1, OFFICE2]
      storage: scsi
      spareDisks: [new]
      groups: [{ name: FILES, owner: OFFICE1, resources: [{ name: Files Disk, type: Physical Disk }] }]
    steps:
      - { disks: { do: initialise, node: OFFICE1, disk: 3 } }
      - { disks: { do: format, node: OFFICE1, disk: 3, letter: S } }
      - { wait: 3m }
    goal:
      - { wait: 1m }
      - { run: 'cluster resource "Scan Disk" /online' }
      - { run: "cluster resource Scanner /online" }
      - { move: { group: FILES, to: OFFICE2 } }
      - { wait: 2m }
      - { run: 'cluster resource Scanner | find "OFFICE1"' }
      - { fault: { kind: power, node: OFFICE1 } }
      - { wait: 3m }
      - { run: { line: 'cluster resource Scanner | find "Online"', on: OFFICE2 } }
    options:
      - id: group
        right: true
        do:
          - { create: { group: { name: SCAN, owner: OFFICE1 } } }
          - { create: { group: SCAN, resource: { name: Scan Disk, type: Physical Disk, disk: S } } }
          - { create: { group: SCAN, resource: { name: Scanner, dependsOn: [Scan Disk] } } }
      - id: files
        do:
          - { create: { group: FILES, resource: { name: Scan Disk, type: Physical Disk, disk: S } } }
          - { create: { group: FILES, resource: { name: Scanner, dependsOn: [Scan Disk] } } }
      - { id: third, do: [{ add: OFFICE3 }] }
      - id: split
        do:
          - { create: { group: { name: SCAN, owner: OFFICE1 } } }
          - { create: { group: FILES, resource: { name: Scan Disk, type: Physical Disk, disk: S } } }
          - { create: { group: SCAN, resource: { name: Scanner, dependsOn: [Scan Disk] } } }
    text:
      en:
        question: >-
          A title company has a two-node Windows Server 2003 cluster whose disks are on a shared parallel
          SCSI bus. Both nodes are lightly loaded and host one application group, FILES. A new scanning
          application will store its data on an unused disk on that bus. A third server is available.

          You need to provide failover for the application in a supported configuration, without replacing the
          storage. The application must be able to move independently of FILES. What should you do?
        options:
          group: Put the application and its disk in a new group on the existing nodes.
          files: Put the application and its disk in FILES, without dependencies on that group's disk.
          third: Add the third server to the bus, and run the application on it.
          split: Put the application in a new group, and add its disk to FILES with the other data disk.
        why:
          group: The group is the unit of failover, and the two existing nodes have enough capacity.
          files: All resources in a group move together, whether or not they depend on each other.
          third:
            A shared SCSI bus supports only two nodes. A larger cluster needs different storage, such as Fibre
            Channel.
          split: A resource cannot depend on a disk in another group. The application would lose access to its
            data whenever FILES moved.
      de:
        question: >-
          Ein Notariat hat einen Windows Server 2003-Cluster mit zwei Knoten, dessen Datenträger an einem
          gemeinsamen parallelen SCSI-Bus hängen. Die Knoten sind wenig ausgelastet; die einzige
          Anwendungsgruppe heißt FILES. Eine neue Scananwendung soll ihre Daten auf einem freien Datenträger
          an diesem Bus speichern. Ein dritter Server ist verfügbar.

          Die Anwendung muss ohne Austausch des Speichersystems failoverfähig sein und sich unabhängig von FILES verschieben
          lassen. Die Konfiguration muss von Microsoft unterstützt werden. Was tun Sie?
        options:
          group: >-
            Die Anwendung und ihren Datenträger in eine neue Gruppe auf den vorhandenen Knoten aufnehmen.
          files: >-
            Die Anwendung und ihren Datenträger in die Gruppe FILES aufnehmen, ohne eine Abhängigkeit vom bisherigen Datenträger der Gruppe festzulegen.
          third: Den dritten Server an den Bus anschließen und die Anwendung dort ausführen.
          split: >-
            Die Anwendung in eine neue Gruppe aufnehmen und ihren Datenträger der Gruppe FILES hinzufügen.
        why:
          group: Die Gruppe ist die Einheit des Failovers, und die beiden Knoten haben genug Kapazität.
          files: Alle Ressourcen einer Gruppe wechseln gemeinsam, auch ohne Abhängigkeiten.
          third:
            Ein gemeinsamer SCSI-Bus unterstützt nur zwei Knoten. Größere Cluster brauchen anderen Speicher, etwa
            Fibre Channel.
          split: Eine Ressource kann nicht von einem Datenträger in einer anderen Gruppe abhängen. Beim
            Verschieben von FILES verlöre die Anwendung den Zugriff auf ihre Daten.
  - id: 293-two-departments-one-disk
    objective: 70-293.plan-clusters
    point: disk-belongs-to-one-group
    cites: [L-40, R-21, L-41]
    handbook: requirements-storage
    given:
      nodes: [FILE1, FILE2]
      spareDisks: [new]
      groups:
        - { name: SALES, owner: FILE1, resources: [{ name: Sales Disk, type: Physical Disk }] }
        - name: DESIGN
          owner: FILE1
          resources:
            - { name: Design IP, type: IP Address }
            - { name: Design Name, type: Network Name, dependsOn: [Design IP] }
    goal:
      - { online: { resource: Designs } }
      - { wait: 1m }
      - { move: { group: DESIGN, to: FILE2 } }
      - { wait: 2m }
      - { expect: { resource: Designs, owner: FILE2, state: Online } }
      - { expect: { group: SALES, owner: FILE1, state: Online } }
    options:
      - id: lun
        right: true
        do:
          - { disks: { do: initialise, node: FILE1, disk: 3 } }
          - { disks: { do: format, node: FILE1, disk: 3, letter: S } }
          - { wait: 3m }
          - { create: { group: DESIGN, resource: { name: Design Disk, type: Physical Disk, disk: S } } }
          - {
              create:
                {
                  group: DESIGN,
                  resource: { name: Designs, type: File Share, dependsOn: [Design Disk, Design Name] },
                },
            }
      - id: second
        do:
          - { create: { group: DESIGN, resource: { name: Design Disk, type: Physical Disk, disk: E } } }
          - {
              create:
                {
                  group: DESIGN,
                  resource: { name: Designs, type: File Share, dependsOn: [Design Disk, Design Name] },
                },
            }
      - {
          id: across,
          do:
            [
              {
                create:
                  {
                    group: DESIGN,
                    resource: { name: Designs, type: File Share, dependsOn: [Sales Disk, Design Name] },
                  },
              },
            ],
        }
      - {
          id: same,
          do:
            [
              {
                create:
                  { group: SALES, resource: { name: Designs, type: File Share, dependsOn: [Sales Disk] } },
              },
            ],
        }
    text:
      en:
        question: >-
          A furniture maker has a two-node Windows Server 2003 file cluster. The SALES group contains a 600 GB
          disk that is half empty. You have created a DESIGN group with its own IP address and network name,
          and you are planning its file share. The SAN has unallocated capacity.

          You need to ensure that the sales and design files can be served by different nodes at the same
          time. What should you do?
        options:
          lun: Add a new LUN to DESIGN, and create the share on that disk.
          second: Add a second resource for the sales disk to DESIGN, and create the share there.
          across: Create the share in DESIGN, with a dependency on the sales disk.
          same: Create the share in SALES, with a dependency on the sales disk.
        why:
          lun: A physical disk belongs to one group and one node at a time, so each group needs its own disk.
          second: The cluster manages whole disks, including all of their partitions, and allows one resource for each.
          across: A resource cannot depend on a resource in another group.
          same: This works, but both departments' files are then always served by the same node.
      de:
        question: >-
          Ein Möbelhersteller hat einen Windows Server 2003-Dateicluster mit zwei Knoten. Die Gruppe SALES
          enthält einen halb leeren Datenträger mit 600 GB. Sie haben die Gruppe DESIGN mit eigener IP-Adresse
          und eigenem Netzwerknamen erstellt und planen nun die zugehörige Dateifreigabe. Das SAN hat noch freie Kapazität.

          Vertriebs- und Entwurfsdateien müssen gleichzeitig von verschiedenen Knoten bereitgestellt werden
          können. Was tun Sie?
        options:
          lun: "Der Gruppe DESIGN eine neue LUN hinzufügen und die Freigabe darauf erstellen."
          second: >-
            Der Gruppe DESIGN eine zweite Ressource für den Datenträger von SALES hinzufügen und die Freigabe
            darauf erstellen.
          across: "Die Freigabe in DESIGN erstellen und vom Datenträger der Gruppe SALES abhängig machen."
          same: "Die Freigabe in SALES erstellen und vom Datenträger dieser Gruppe abhängig machen."
        why:
          lun: Ein Datenträger gehört immer zu einer Gruppe und einem Knoten. Jede Gruppe braucht daher ihren eigenen.
          second: Der Cluster verwaltet ganze Datenträger samt allen Partitionen und erlaubt je eine Ressource.
          across: Eine Ressource kann nicht von einer Ressource in einer anderen Gruppe abhängen.
          same: Das funktioniert, aber beide Abteilungen werden dann immer vom selben Knoten bedient.
  - id: 293-application-in-cluster-group
    objective: 70-293.plan-clusters
    cites: [A-33, R-48]
    handbook: cluster-group
    given:
      nodes: [OPS1, OPS2]
      quorum: { kind: disk, owner: OPS1 }
    stated: [quorumOwner]
    steps:
      - { create: { group: Cluster Group, resource: { name: Fax Gateway } } }
      - { online: { resource: Fax Gateway } }
      - { wait: 1m }
    exhibit:
      kind: console
      node: OPS1
      console: cluster-administrator
      open: [{ press: "ui:button.ok" }, { select: "consoles-cluadmin:folder.resources" }]
    goal:
      - { wait: 1m }
      - { fail: Fax Gateway }
      - { wait: 20s }
      - { fail: Fax Gateway }
      - { wait: 20s }
      - { fail: Fax Gateway }
      - { wait: 20s }
      - { fail: Fax Gateway }
      - { always: { for: 3m, expect: { resource: Cluster Name, owner: OPS1, state: Online } } }
      - { expect: { resource: Fax Gateway, owner: OPS2, state: Online } }
    options:
      - {
          id: group,
          right: true,
          do:
            [
              { create: { group: { name: FAX, owner: OPS1 } } },
              { run: 'cluster resource "Fax Gateway" /moveto:FAX' },
            ],
        }
      - { id: affect, do: [{ set: { resource: Fax Gateway, affectGroup: false } }] }
      - { id: monitor, do: [{ set: { resource: Fax Gateway, separateMonitor: true } }] }
      - { id: name, do: [{ set: { resource: Cluster Name, affectGroup: false } }] }
    text:
      en:
        question: >-
          You administer a two-node Windows Server 2003 cluster for a pharmacy chain. Its resources are shown
          in the exhibit. Fax Gateway has no dependencies and sometimes crashes several times in a row. Each
          time this happens, your monitoring system loses its connection to the cluster name.

          You need to ensure that these crashes no longer interrupt access to the cluster name. Fax Gateway must still
          fail over to the other node. What should you do?
        exhibit: >-
          Cluster Administrator lists the resources Cluster IP Address, Cluster Name, Disk Q: and Fax Gateway.
          All four are online on OPS1 and belong to the Cluster Group. Fax Gateway is a Generic Application.
        options:
          group: Create another group, and move Fax Gateway into it.
          affect: "Clear the Affect the group check box for Fax Gateway."
          monitor: Run Fax Gateway in a separate Resource Monitor.
          name: "Clear the Affect the group check box for Cluster Name."
        why:
          group: The application then fails over independently, and the Cluster Group contains only the core
            resources.
          affect: This protects the cluster name, but Fax Gateway stays failed instead of failing over.
          monitor: This isolates a faulty resource DLL. Application failures still move the whole group.
          name: Cluster Name is not the resource that fails. It moves because it is in the same group.
      de:
        question: >-
          Sie verwalten für eine Apothekenkette einen Windows Server 2003-Cluster mit zwei Knoten (Ressourcen
          siehe Abbildung). Fax Gateway hat keine Abhängigkeiten und stürzt manchmal mehrmals hintereinander
          ab. Dann verliert Ihr Überwachungssystem jedes Mal die Verbindung zum Clusternamen.

          Der Clustername muss bei diesen Abstürzen künftig erreichbar bleiben. Fax Gateway muss weiterhin zum
          anderen Knoten wechseln können. Was tun Sie?
        exhibit: >-
          Die Clusterverwaltung zeigt die Ressourcen Cluster IP Address, Cluster Name, Disk Q: und Fax
          Gateway. Alle vier sind auf OPS1 online und gehören zur Clustergruppe. Fax Gateway ist eine
          allgemeine Anwendung.
        options:
          group: Eine weitere Gruppe erstellen und Fax Gateway dorthin verschieben.
          affect: Für Fax Gateway „Auf die Gruppe auswirken“ deaktivieren.
          monitor: Fax Gateway in einem separaten Ressourcenmonitor ausführen.
          name: Für Cluster Name „Auf die Gruppe auswirken“ deaktivieren.
        why:
          group: Die Anwendung wechselt dann allein, und die Clustergruppe enthält nur die Kernressourcen.
          affect: Das schützt den Clusternamen, aber Fax Gateway bleibt fehlgeschlagen, statt zu wechseln.
          monitor:
            Das isoliert eine fehlerhafte Ressourcen-DLL. Ausfälle der Anwendung verschieben weiter die ganze
            Gruppe.
          name: Cluster Name fällt nicht selbst aus, sondern wechselt als Mitglied derselben Gruppe mit.
  - id: 293-cluster-traffic-on-busy-lan
    objective: 70-293.plan-clusters
    point: network-roles
    cites: [W-38, W-28, Q-29]
    handbook: requirements-networks
    given:
      nodes: [TV1, TV2]
      networks: { public: { role: all, priority: 1 }, private: { role: internal, priority: 2 } }
      groups: [{ name: MEDIA, owner: TV1, resources: [{ name: Media IP, type: IP Address }] }]
    exhibit: { kind: command, node: TV1, run: ["cluster /listnetpri"] }
    goal:
      - { fault: { kind: switch, network: private } }
      - { always: { for: 3m, expect: { node: TV2, service: Running } } }
      - { expect: { node: TV1, state: Up } }
      - { run: 'cluster /listnetpri | findstr /n private | find "3:"' }
    options:
      - { id: priority, right: true, do: [{ run: "cluster /setnetpri:private,public" }] }
      - { id: client, do: [{ set: { network: public, role: client } }] }
      - { id: mixed, do: [{ set: { network: private, role: all } }] }
      - id: restart
        do:
          - { stopService: TV2 }
          - { wait: 2m }
          - { startService: TV2 }
          - { wait: 5m }
          - { stopService: TV1 }
          - { wait: 2m }
          - { startService: TV1 }
          - { wait: 5m }
    text:
      en:
        question: >-
          A broadcaster edits video on a two-node Windows Server 2003 file cluster. The public network is
          enabled for all communications and is often saturated. The private network is enabled for internal
          communications. A network trace shows cluster database updates on the public network. You run the
          command that is shown in the exhibit.

          You need to move this traffic to the private network without losing the backup path between the
          nodes. What should you do?
        exhibit: Networks that are used for internal cluster communication
        options:
          priority: Reverse the network priority in the cluster's properties.
          client: Set the public network's role to client access only.
          mixed: Set the private network's role to all communications.
          restart: Restart the Cluster service on one node at a time.
        why:
          priority: The cluster uses the available network with the highest priority and falls back to the next one.
          client: This moves the traffic but leaves the private network as the only path between the nodes.
          mixed: The private network can already carry cluster traffic. It still has the lower priority.
          restart: The traffic is not left over from a network failure. After a restart, the nodes again
            select the network with the highest priority.
      de:
        question: >-
          Ein Fernsehsender schneidet Videos auf einem Windows Server 2003-Dateicluster mit zwei Knoten. Das
          Netzwerk public ist für die gesamte Kommunikation aktiviert und oft ausgelastet. Das Netzwerk private
          dient der internen Kommunikation. Ein Netzwerkmitschnitt zeigt Aktualisierungen der Clusterdatenbank im Netzwerk
          public. Sie führen einen Befehl aus (siehe Abbildung).

          Sie müssen diesen Verkehr in das private Netzwerk verlagern, ohne den Ersatzpfad zwischen den Knoten
          zu verlieren. Was tun Sie?
        exhibit: Netzwerke für die interne Clusterkommunikation
        options:
          priority: In den Clustereigenschaften die Netzwerkpriorität umkehren.
          client: Das Netzwerk public nur für den Clientzugriff aktivieren.
          mixed: Das Netzwerk private für die gesamte Kommunikation aktivieren.
          restart: Den Clusterdienst nacheinander auf beiden Knoten neu starten.
        why:
          priority:
            Der Cluster verwendet das verfügbare Netzwerk mit der höchsten Priorität und weicht auf das nächste
            aus.
          client: Das verlagert den Verkehr, macht private aber zum einzigen Pfad zwischen den Knoten.
          mixed: Das Netzwerk private kann Clusterverkehr bereits übertragen. Seine Priorität bleibt niedriger.
          restart: Der Verkehr ist keine Folge eines Netzwerkausfalls. Nach dem Neustart wählen die Knoten
            wieder das Netzwerk mit der höchsten Priorität.
  - id: 293-no-heartbeats-on-the-lan
    objective: 70-293.plan-clusters
    point: network-roles
    cites: [W-41, W-2, Q-30]
    handbook: networks
    given:
      nodes: [SEC1, SEC2]
      networks: { public: { role: client }, private: { role: internal }, backup: { role: disabled } }
      groups: [{ name: CASES, owner: SEC2, resources: [{ name: Cases }] }]
    exhibit: { kind: command, node: SEC1, run: ["cluster network /prop:Role"] }
    goal:
      - { run: 'cluster network public /prop:Role | find "(0x2)"' }
      - { fault: { kind: switch, network: private } }
      - { always: { for: 3m, expect: { node: SEC2, service: Running } } }
      - { expect: { node: SEC1, state: Up } }
    options:
      - { id: backup, right: true, do: [{ set: { network: backup, role: internal } }] }
      - { id: backup-client, do: [{ set: { network: backup, role: client } }] }
      - id: public
        do:
          - { set: { network: public, role: all } }
          - { wait: 1m }
          - { run: "cluster /setnetpri:private,public,backup" }
      - { id: private, do: [{ set: { network: private, role: all } }] }
    text:
      en:
        question: >-
          A police department has a two-node Windows Server 2003 cluster with three networks on separate
          adapters and switches. The network roles are shown in the exhibit, where 0 means disabled, 1 means
          internal and 2 means client access. The security policy prohibits node-to-node cluster traffic on
          the public network.

          You need to ensure that both nodes remain in the cluster if the private network's switch fails. Your solution
          must comply with the policy. What should you do?
        exhibit: Roles of the cluster networks
        options:
          backup: Enable the backup network for internal use.
          backup-client: Enable the backup network for client access.
          public: "Enable the public network for all communications, with the lowest priority."
          private: Enable the private network for all communications.
        why:
          backup: This provides a second, independent heartbeat path that does not use the public network.
          backup-client: A client access network does not carry node-to-node communication.
          public: >-
            Heartbeats use every network that is enabled for internal communication, regardless of priority.
            This violates the policy.
          private: The heartbeats would still depend on one switch.
      de:
        question: >-
          Eine Polizeibehörde hat einen Windows Server 2003-Cluster mit zwei Knoten und drei Netzwerken mit
          getrennten Adaptern und Switches. Sie prüfen die Funktionen der Netzwerke (siehe Abbildung); 0 bedeutet
          deaktiviert, 1 intern und 2 Clientzugriff. Die Sicherheitsrichtlinie verbietet Clusterverkehr
          zwischen den Knoten im Netzwerk public.

          Beide Knoten müssen im Cluster bleiben, wenn der Switch des Netzwerks private ausfällt. Ihre Lösung muss die
          Richtlinie einhalten. Was tun Sie?
        exhibit: Funktionen der Clusternetzwerke
        options:
          backup: "Das Netzwerk backup für die interne Kommunikation aktivieren."
          backup-client: Das Netzwerk backup für den Clientzugriff aktivieren.
          public: "Das Netzwerk public mit niedrigster Priorität für die gesamte Kommunikation aktivieren."
          private: Das Netzwerk private für die gesamte Kommunikation aktivieren.
        why:
          backup: So entsteht ein zweiter, unabhängiger Pfad für Taktsignale außerhalb des öffentlichen Netzwerks.
          backup-client: Ein Netzwerk für den Clientzugriff überträgt keine Kommunikation zwischen den Knoten.
          public: >-
            Taktsignale laufen unabhängig von der Priorität über jedes Netzwerk, das für die interne
            Kommunikation aktiviert ist. Das verstößt gegen die Richtlinie.
          private: Die Taktsignale würden weiterhin von einem einzigen Switch abhängen.
  - id: 293-service-starts-too-early
    kind: multiple
    combined: true
    objective: 70-293.plan-clusters
    point: disk-belongs-to-one-group
    cites: [R-21, R-20]
    handbook: dependency
    given:
      nodes: [ERP1, ERP2]
      quorum: { kind: disk, owner: ERP1 }
      groups:
        - { name: DATA, owner: ERP1, resources: [{ name: Database, behaviour: { onlineAfter: 40s } }] }
        - { name: IMPORT, owner: ERP1, resources: [{ name: Importer }] }
    exhibit:
      kind: console
      node: ERP1
      console: cluster-administrator
      open: [{ press: "ui:button.ok" }, { select: "consoles-cluadmin:folder.resources" }]
    goal:
      - { wait: 2m }
      - { move: { group: DATA, to: ERP2 } }
      - { within: { time: 1m, expect: { resource: Database, owner: ERP2, state: Online Pending } } }
      - { always: { for: 20s, expect: { resource: Importer, stateNot: Online } } }
      - { within: { time: 2m, expect: { resource: Importer, owner: ERP2, state: Online } } }
    options:
      - { id: move, right: true, do: [{ run: "cluster resource Importer /moveto:DATA" }] }
      - id: depend
        right: true
        do:
          - { offline: { resource: Importer } }
          - { wait: 20s }
          - { addDependency: { from: Importer, on: Database } }
          - { online: { resource: Importer } }
      - id: failback
        do:
          - { set: { group: DATA, failback: immediate } }
          - { set: { group: IMPORT, failback: immediate } }
      - {
          id: preferred,
          do:
            [
              { set: { group: DATA, preferredOwners: [ERP1, ERP2] } },
              { set: { group: IMPORT, preferredOwners: [ERP1, ERP2] } },
            ],
        }
      - { id: pending, do: [{ set: { resource: Importer, pendingTimeout: 10m } }] }
    text:
      en:
        question: >-
          A dairy runs a database and an import application on a two-node Windows Server 2003 cluster, as
          shown in the exhibit. Importer works only on the same node as Database, and it discards files if it
          starts before Database is online. Neither resource has dependencies.

          You need to ensure that Importer always moves with Database and starts after it, without using
          scripts. Which two actions should you perform? Each correct answer presents part of the solution.
          (Choose two.)
        exhibit: >-
          Cluster Administrator lists five resources, all online on ERP1. Cluster IP Address, Cluster Name and
          Disk Q: belong to the Cluster Group. Database belongs to the DATA group, and Importer belongs to the
          IMPORT group.
        options:
          move: Move Importer to the DATA group.
          depend: Make Importer depend on Database.
          failback: "Allow failback for both groups."
          preferred: Give both groups the same preferred owners.
          pending: Increase the pending timeout of Importer.
        why:
          move: Resources that must run on the same node belong in one group, which a dependency also requires.
          depend: A resource comes online only after its dependencies are online.
          failback: >-
            Failback returns each group separately and does not control the order in which resources start.
          preferred: Separate groups still move independently, for example after a resource failure.
          pending: This allows Importer more time to start but does not delay its start.
      de:
        question: >-
          Eine Molkerei betreibt eine Datenbank und eine Importanwendung auf einem Windows Server 2003-Cluster
          mit zwei Knoten (siehe Abbildung). Importer funktioniert nur auf demselben Knoten wie Database und
          verwirft Dateien, wenn er vor Database startet. Keine der beiden Ressourcen hat Abhängigkeiten.

          Importer muss immer zusammen mit Database den Knoten wechseln und darf erst nach Database starten.
          Sie dürfen keine Skripts verwenden. Welche zwei Aktionen
          führen Sie aus? Jede richtige Antwort ist ein Teil der Lösung. (Wählen Sie zwei Antworten.)
        exhibit: >-
          Die Clusterverwaltung zeigt fünf Ressourcen, die alle auf ERP1 online sind. Cluster IP Address,
          Cluster Name und Disk Q: gehören zur Clustergruppe. Database gehört zur Gruppe DATA, Importer zur
          Gruppe IMPORT.
        options:
          move: Importer in die Gruppe DATA verschieben.
          depend: Importer von Database abhängig machen.
          failback: "Für beide Gruppen ein Failback zulassen."
          preferred: Beiden Gruppen dieselben bevorzugten Besitzer geben.
          pending: Das Zeitlimit für ausstehende Vorgänge von Importer erhöhen.
        why:
          move: Ressourcen, die auf demselben Knoten laufen müssen, gehören in eine Gruppe. Das setzt auch die
            Abhängigkeit voraus.
          depend: Eine Ressource wird erst online geschaltet, wenn ihre Abhängigkeiten online sind.
          failback: >-
            Ein Failback holt jede Gruppe einzeln zurück und steuert nicht die Startreihenfolge der
            Ressourcen.
          preferred: Getrennte Gruppen wechseln weiter unabhängig, etwa nach einem Ressourcenausfall.
          pending: Das lässt Importer mehr Zeit zum Starten, verzögert den Start aber nicht.
  - id: 293-pilot-must-reach-production
    objective: 70-293.plan-clusters
    point: node-edition
    cites: [Q-2, Q-31, L-1]
    handbook: designs
    given:
      nodes: [PILOT1]
      editions: { PILOT2: enterprise, SPARE1: standard }
      groups: [{ name: PERMITS, owner: PILOT1, resources: [{ name: Permits }] }]
    exhibit: { kind: clusterView }
    goal:
      - { wait: 10m }
      - { fault: { kind: power, node: PILOT1 } }
      - { within: { time: 3m, expect: { group: PERMITS, ownerNot: PILOT1, state: Online } } }
    options:
      - { id: add, right: true, do: [{ add: PILOT2 }] }
      - id: majority
        do:
          - { create: { group: Cluster Group, resource: { name: MNS, type: Majority Node Set } } }
          - { online: { resource: MNS } }
          - { wait: 1m }
          - { run: "cluster /quorum:MNS" }
          - { add: PILOT2 }
      - { id: standard, do: [{ add: SPARE1 }] }
      - id: majority-standard
        do:
          - { create: { group: Cluster Group, resource: { name: MNS, type: Majority Node Set } } }
          - { online: { resource: MNS } }
          - { wait: 1m }
          - { run: "cluster /quorum:MNS" }
          - { add: SPARE1 }
    text:
      en:
        question: >-
          A city government has tested its permit application on the Windows Server 2003, Enterprise Edition
          cluster that is shown in the exhibit. The quorum is on a SAN. Two more servers can be connected to
          the SAN: PILOT2 runs Enterprise Edition, and SPARE1 runs Standard Edition. The application is
          installed on both.

          You need to ensure that the application survives a server failure, without reinstalling Windows or
          configuring a file share witness. What should you do?
        exhibit: >-
          The cluster view shows one node, PILOT1, which is up and is connected to the public network, the
          private network and the shared storage. The Cluster Group and PERMITS are online on it.
        options:
          add: Keep the quorum disk, and add PILOT2.
          majority: Change to a majority node set, and add PILOT2.
          standard: Keep the quorum disk, and add SPARE1.
          majority-standard: Change to a majority node set, and add SPARE1.
        why:
          add: With a quorum disk, either of two nodes can run the cluster alone.
          majority: Without a witness, a two-node majority node set stops when either node fails.
          standard: Standard Edition cannot join a server cluster.
          majority-standard:
            A majority node set needs no shared storage, but it still requires Enterprise or Datacenter
            Edition.
      de:
        question: >-
          Eine Stadtverwaltung hat ihre Genehmigungsanwendung auf einem Cluster mit Windows Server 2003
          Enterprise Edition getestet (siehe Abbildung). Das Quorum liegt im SAN. Zwei weitere Server lassen
          sich an das SAN anschließen: PILOT2 mit der Enterprise Edition und SPARE1 mit der Standard Edition. Die
          Anwendung ist auf beiden installiert.

          Die Anwendung muss einen Serverausfall überstehen, ohne dass Sie Windows neu installieren oder einen Dateifreigabezeugen einrichten. Was tun Sie?
        exhibit: >-
          Die Clusteransicht zeigt den aktiven Knoten PILOT1, der mit den Netzwerken public und private und
          dem gemeinsamen Speicher verbunden ist. Auf ihm sind die Clustergruppe und PERMITS online.
        options:
          add: Den Quorumdatenträger behalten und PILOT2 hinzufügen.
          majority: Auf einen Hauptknotensatz umstellen und PILOT2 hinzufügen.
          standard: Den Quorumdatenträger behalten und SPARE1 hinzufügen.
          majority-standard: Auf einen Hauptknotensatz umstellen und SPARE1 hinzufügen.
        why:
          add: Mit einem Quorumdatenträger kann jeder der beiden Knoten den Cluster allein betreiben.
          majority: Ohne Zeugen stoppt ein Hauptknotensatz aus zwei Knoten, sobald einer ausfällt.
          standard: Die Standard Edition kann keinem Servercluster beitreten.
          majority-standard:
            Ein Hauptknotensatz kommt ohne gemeinsamen Speicher aus, erfordert aber ebenfalls die
            Enterprise oder Datacenter Edition.
