items:
  - id: 223-first-file-server-group
    kind: sequence
    objective: 70-223.cluster-service
    point: file-server-order
    cites: [R-55, R-21]
    handbook: virtual-server
    given:
      nodes: [NODE1, NODE2]
      groups: [{ name: Storage, owner: NODE1, resources: [{ name: "Disk E:", type: Physical Disk }] }]
    goal:
      - online: { group: Sales }
      - within: { time: 1m, expect: { resource: Offers, state: Online } }
    options:
      - id: group
        do:
          - { create: { group: { name: Sales, owner: NODE1 } } }
          - { run: 'cluster res "Disk E:" /moveto:Sales' }
      - { id: address, do: [{ create: { resource: { name: Sales IP, type: IP Address }, group: Sales } }] }
      - id: name
        do:
          - create: { resource: { name: SALESFS, type: Network Name, dependsOn: [Sales IP] }, group: Sales }
      - id: share
        do:
          - create:
              resource: { name: Offers, type: File Share, dependsOn: [SALESFS, "Disk E:"] }
              group: Sales
    text:
      en:
        question: >-
          The sales department needs a share named \\SALESFS\Offers on your Windows Server 2003 cluster. An
          unused Physical Disk resource is available for the data.

          You need to create a virtual server that fails over independently of the existing groups. You must
          set each resource's dependencies in the New Resource Wizard, without editing them afterward. In
          which order should you perform the actions?
        options:
          group: "Create a group, and move the disk into it."
          address: "Create the IP Address resource."
          name: "Create the Network Name resource."
          share: "Create the File Share resource."
        why:
          group: "Every resource is created in a group, and its dependencies must be in the same group."
          address: "It has no dependencies, and the network name requires it."
          name: "A network name must depend on an existing IP Address resource."
          share: "The share depends on the disk and the network name, so it comes last."
      de:
        question: >-
          Der Vertrieb benötigt in Ihrem Windows Server 2003-Cluster die Freigabe \\SALESFS\Offers. Für die
          Daten steht eine ungenutzte Ressource vom Typ „Physikalischer Datenträger“ bereit.

          Sie müssen einen virtuellen Server erstellen, dessen Failover von den vorhandenen Gruppen unabhängig
          ist. Alle Abhängigkeiten sollen Sie gleich beim Erstellen der Ressourcen festlegen, ohne sie
          nachträglich zu ändern. In welcher Reihenfolge gehen Sie vor?
        options:
          group: "Eine Gruppe erstellen und den Datenträger dorthin verschieben."
          address: "Die IP-Adressressource erstellen."
          name: "Die Netzwerknamenressource erstellen."
          share: "Die Dateifreigaberessource erstellen."
        why:
          group: >-
            Jede Ressource wird in einer Gruppe erstellt, und ihre Abhängigkeiten müssen in derselben Gruppe
            liegen.
          address: "Sie hat keine Abhängigkeiten und wird für den Netzwerknamen benötigt."
          name: "Ein Netzwerkname muss von einer vorhandenen IP-Adressressource abhängen."
          share: "Die Freigabe hängt vom Datenträger und vom Netzwerknamen ab und folgt daher zuletzt."

  - id: 223-share-starts-too-early
    kind: multiple
    combined: true
    objective: 70-223.cluster-service
    point: file-server-order
    cites: [R-20, R-55]
    handbook: dependency
    given:
      nodes: [NODE1, NODE2]
      groups:
        - name: HR
          owner: NODE1
          resources:
            - { name: "Disk E:", type: Physical Disk }
            - { name: HR IP, type: IP Address }
            - { name: HRFS, type: Network Name, dependsOn: [HR IP] }
            - { name: Contracts, type: File Share }
    steps: [{ offline: { group: HR } }, { wait: 1m }]
    goal:
      - online: { resource: Contracts }
      - within: { time: 1m, expect: { resource: Contracts, state: Online } }
      - expect: { resource: "Disk E:", state: Online }
      - expect: { resource: HRFS, state: Online }
    options:
      - { id: disk, right: true, do: [{ addDependency: { from: Contracts, on: "Disk E:" } }] }
      - { id: name, right: true, do: [{ addDependency: { from: Contracts, on: HRFS } }] }
      - { id: address, do: [{ addDependency: { from: Contracts, on: HR IP } }] }
      - id: pending
        do: [{ set: { resource: Contracts, pendingTimeout: 600s } }]
      - id: period
        do: [{ run: cluster res Contracts /prop RestartPeriod=1800000 }]
    text:
      en:
        question: >-
          The HR group contains a disk, an IP address, a network name and a File Share resource. The name
          depends on the address, and no other dependencies are configured. After each failover, the share
          fails once before it comes online. You have taken the group offline.

          You need to ensure that the share does not come online until its folder and the name that clients
          connect to are available. Which two actions should you perform? Each correct answer presents part of
          the solution. (Choose two.)
        options:
          disk: "Make the share depend on the disk."
          name: "Make the share depend on the network name."
          address: "Make the share depend on the IP address."
          pending: Increase the pending timeout of the share.
          period: Increase the restart period of the share.
        why:
          disk: "The folder exists on a node only after the disk is online there."
          name: "The share then waits for the name and, through it, for the IP address."
          address: "The share could still start before the network name is online."
          pending: >-
            The timeout limits how long a start can take. It does not make the share wait for other resources.
          period: This is the period in which failures are counted. It does not delay the start.
      de:
        question: >-
          Die Gruppe HR enthält einen Datenträger, eine IP-Adresse, einen Netzwerknamen und eine
          Dateifreigabe. Bisher hängt nur der Name von der Adresse ab. Nach jedem Failover schlägt die
          Freigabe einmal fehl, bevor sie online geht. Sie haben die Gruppe offline geschaltet.

          Die Freigabe darf erst online gehen, wenn der freigegebene Ordner und der von den Clients verwendete
          Servername verfügbar sind. Welche zwei Aktionen führen Sie aus? Jede richtige Antwort ist ein Teil
          der Lösung. (Wählen Sie zwei Antworten.)
        options:
          disk: Die Freigabe vom Datenträger abhängig machen.
          name: Die Freigabe vom Netzwerknamen abhängig machen.
          address: Die Freigabe von der IP-Adresse abhängig machen.
          pending: Das Zeitlimit für ausstehende Vorgänge der Freigabe erhöhen.
          period: Den Neustartzeitraum der Freigabe verlängern.
        why:
          disk: "Der Ordner ist auf einem Knoten erst vorhanden, wenn der Datenträger dort online ist."
          name: "Die Freigabe wartet dann auf den Namen und damit auch auf die IP-Adresse."
          address: "Die Freigabe könnte weiterhin vor dem Netzwerknamen starten."
          pending: >-
            Das Zeitlimit begrenzt die Dauer des Starts. Auf andere Ressourcen wartet die Freigabe deshalb
            nicht.
          period: In diesem Zeitraum werden Fehler gezählt. Den Start verzögert er nicht.

  - id: 223-application-loses-its-disk
    objective: 70-223.cluster-service
    point: disk-belongs-to-one-group
    cites: [R-21, G-8]
    handbook: group
    given:
      nodes: [NODE1, NODE2]
      groups:
        - { name: Imaging, owner: NODE1, resources: [{ name: Indexer }] }
        - { name: Group 1, owner: NODE1, resources: [{ name: "Disk E:", type: Physical Disk }] }
    steps: [{ offline: { resource: Indexer } }, { wait: 30s }]
    exhibit: { kind: command, node: NODE1, run: [cluster res] }
    goal:
      - online: { group: Imaging }
      - wait: 30s
      - move: { group: Imaging, to: NODE2 }
      - within: { time: 1m, expect: { resource: Indexer, owner: NODE2, state: Online } }
      - expect: { resource: "Disk E:", owner: NODE2, state: Online }
    options:
      - id: regroup
        right: true
        do:
          - { run: 'cluster res "Disk E:" /moveto:Imaging' }
          - { addDependency: { from: Indexer, on: "Disk E:" } }
      - { id: depend, do: [{ addDependency: { from: Indexer, on: "Disk E:" } }] }
      - id: preferred
        do:
          - set: { group: Imaging, preferredOwners: [NODE1, NODE2] }
          - set: { group: Group 1, preferredOwners: [NODE1, NODE2] }
      - id: possible
        do:
          - set: { resource: Indexer, possibleOwners: [NODE1, NODE2] }
          - set: { resource: "Disk E:", possibleOwners: [NODE1, NODE2] }
    text:
      en:
        question: >-
          The Indexer application stores its data on drive E, which nothing else uses. It works on NODE1, but
          it cannot find its data when you move its group to NODE2. You have moved the group back and taken
          Indexer offline, as shown in the exhibit.

          You need to ensure that the data is available wherever Indexer runs, without moving anything
          manually after a failover. What should you do?
        exhibit: "Resource status"
        options:
          regroup: "Move Disk E to the Imaging group, and add it as a dependency of Indexer."
          depend: "Leave Disk E in its group, and add it as a dependency of Indexer."
          preferred: "Give both groups the same list of preferred owners."
          possible: "Give Disk E and Indexer the same possible owners."
        why:
          regroup: >-
            Only resources in the same group fail over together. The dependency also makes the disk start
            first.
          depend: "A resource cannot depend on a resource in another group."
          preferred: "The groups still move independently when only one of them fails or is moved."
          possible: "This allows both to run on either node, but it does not keep them together."
      de:
        question: >-
          Die Anwendung Indexer speichert ihre Daten auf dem sonst ungenutzten Laufwerk E. Auf NODE1
          funktioniert sie, nach dem Verschieben ihrer Gruppe auf NODE2 findet sie die Daten jedoch nicht. Sie
          haben die Gruppe zurückverschoben und Indexer offline geschaltet (siehe Abbildung).

          Die Daten müssen stets dort verfügbar sein, wo Indexer läuft, ohne dass Sie nach einem Failover
          eingreifen. Wie gehen Sie vor?
        exhibit: "Status der Ressourcen"
        options:
          regroup: "Disk E in die Gruppe Imaging verschieben und als Abhängigkeit von Indexer eintragen."
          depend: "Disk E in seiner Gruppe belassen und als Abhängigkeit von Indexer eintragen."
          preferred: "Für beide Gruppen dieselben bevorzugten Besitzer festlegen."
          possible: "Für Disk E und Indexer dieselben möglichen Besitzer festlegen."
        why:
          regroup: >-
            Nur Ressourcen derselben Gruppe wechseln gemeinsam den Knoten. Durch die Abhängigkeit startet der
            Datenträger zuerst.
          depend: "Eine Ressource kann nicht von einer Ressource einer anderen Gruppe abhängen."
          preferred: "Die Gruppen wechseln weiterhin unabhängig, wenn nur eine ausfällt oder verschoben wird."
          possible: "Beide dürfen dann auf jedem Knoten laufen, bleiben aber nicht zusammen."

  - id: 223-retire-share-of-fax-service
    objective: 70-223.cluster-service
    cites: [R-27, R-25]
    handbook: dependency
    given:
      nodes: [NODE1, NODE2]
      groups:
        - name: Fax
          owner: NODE1
          resources:
            - { name: "Disk E:", type: Physical Disk }
            - { name: Outbox, type: File Share, dependsOn: ["Disk E:"] }
            - { name: FaxApp, dependsOn: [Outbox, "Disk E:"] }
    steps: [{ offline: { resource: Outbox } }, { wait: 1m }]
    exhibit: { kind: command, node: NODE1, run: [cluster res FaxApp /listdep, cluster res Outbox /listdep] }
    goal:
      - delete: { resource: Outbox }
      - online: { resource: FaxApp }
      - within: { time: 1m, expect: { resource: FaxApp, state: Online } }
    options:
      - { id: application, right: true, do: [{ run: "cluster res FaxApp /removedep:Outbox" }] }
      - id: disk
        do: [{ offline: { group: Fax } }, { wait: 1m }, { run: 'cluster res Outbox /removedep:"Disk E:"' }]
      - { id: affect, do: [{ set: { resource: Outbox, affectGroup: false } }] }
      - id: regroup
        do: [{ create: { group: Retired } }, { run: "cluster res Outbox /moveto:Retired" }]
    text:
      en:
        question: >-
          A law firm runs its fax software as the cluster resource FaxApp. Since an upgrade, the software no
          longer uses the File Share resource Outbox. During a maintenance window, you take both resources
          offline and run the commands shown in the exhibit.

          You need to delete Outbox and then return FaxApp to service without re-creating any resource. What
          should you do before you delete Outbox?
        exhibit: Command output on NODE1
        options:
          application: Remove Outbox from the dependencies of FaxApp.
          disk: Remove the share's dependency on Disk E.
          affect: Clear the Affect the group check box for Outbox.
          regroup: Move Outbox to a new, empty resource group.
        why:
          application: >-
            While FaxApp depends on Outbox, Cluster Administrator would delete both, and cluster.exe refuses
            the deletion.
          disk: >-
            The disk is not at risk, because it does not depend on Outbox. FaxApp would still depend on the
            share.
          affect: This setting controls failover after a failure. It has no effect on a deletion.
          regroup: >-
            A resource cannot be moved apart from its dependency tree, so FaxApp would still depend on Outbox.
      de:
        question: >-
          Eine Kanzlei betreibt ihre Faxsoftware als Clusterressource FaxApp. Seit einem Upgrade verwendet die
          Software die Dateifreigaberessource Outbox nicht mehr. In einem Wartungsfenster schalten Sie beide
          Ressourcen offline und führen die abgebildeten Befehle aus.

          Sie müssen Outbox löschen und FaxApp danach wieder in Betrieb nehmen, ohne eine Ressource neu zu
          erstellen. Was tun Sie, bevor Sie Outbox löschen?
        exhibit: Befehlsausgabe auf NODE1
        options:
          application: Outbox aus den Abhängigkeiten von FaxApp entfernen.
          disk: Die Abhängigkeit der Freigabe vom Datenträger aufheben.
          affect: Für Outbox die Option „Auf die Gruppe auswirken“ deaktivieren.
          regroup: Outbox in eine neue, leere Ressourcengruppe verschieben.
        why:
          application: >-
            Solange FaxApp von Outbox abhängt, würde die Clusterverwaltung beide löschen, und cluster.exe
            lehnt das Löschen ab.
          disk: >-
            Der Datenträger hängt nicht von Outbox ab und ist nicht gefährdet. FaxApp hinge weiterhin von der
            Freigabe ab.
          affect: Die Option steuert das Failover nach einem Fehler. Auf das Löschen wirkt sie sich nicht aus.
          regroup: >-
            Eine Ressource lässt sich nur mit ihrer gesamten Abhängigkeitsstruktur verschieben. FaxApp hinge
            weiterhin von Outbox ab.

  - id: 223-impact-of-offline-resources
    kind: match
    objective: 70-223.cluster-service
    point: offline-dependents
    cites: [R-23, R-20]
    handbook: dependency
    given:
      nodes: [NODE1, NODE2]
      groups:
        - name: Office
          owner: NODE1
          resources:
            - { name: "Disk E:", type: Physical Disk }
            - { name: Address, type: IP Address }
            - { name: OFFICE, type: Network Name, dependsOn: [Address] }
            - { name: Forms, type: File Share, dependsOn: [OFFICE, "Disk E:"] }
            - { name: Indexer, dependsOn: ["Disk E:"] }
    options:
      - id: address
        do: [{ offline: { resource: Address } }, { wait: 1m }]
        holds:
          - expect: { resource: Address, state: Offline }
          - expect: { resource: OFFICE, state: Offline }
          - expect: { resource: Forms, state: Offline }
          - expect: { resource: Indexer, state: Online }
      - id: name
        do: [{ offline: { resource: OFFICE } }, { wait: 1m }]
        holds:
          - expect: { resource: Forms, state: Offline }
          - expect: { resource: OFFICE, state: Offline }
          - expect: { resource: Address, state: Online }
      - id: disk
        do: [{ offline: { resource: "Disk E:" } }, { wait: 1m }]
        holds:
          - { expect: { resource: Forms, state: Offline } }
          - { expect: { resource: Indexer, state: Offline } }
      - id: share
        do: [{ offline: { resource: Forms } }, { wait: 1m }]
        holds:
          - { expect: { resource: OFFICE, state: Online } }
          - { expect: { resource: "Disk E:", state: Online } }
    text:
      en:
        question: >-
          You are preparing change requests for a group that has five resources. The network name depends on
          the IP address. The file share depends on the network name and the disk. An indexing application
          depends only on the disk. All five resources are online.

          Each request must state the impact of taking one resource offline. Match each resource to the other
          resources that go offline with it.
        options:
          address: "IP address"
          name: "Network name"
          disk: "Disk"
          share: "File share"
        partners:
          address: "The network name and the file share"
          name: "The file share only"
          disk: "The file share and the application"
          share: "No other resource"
        why:
          address: "The name depends on the address, and the share depends on the name."
          name: "The share depends on the name. The address is a dependency of the name and stays online."
          disk: "Both the share and the application depend directly on the disk."
          share: "Nothing depends on the share, and its own dependencies stay online."
      de:
        question: >-
          Sie bereiten Änderungsanträge für eine Gruppe mit fünf Ressourcen vor. Der Netzwerkname hängt von
          der IP-Adresse ab, die Dateifreigabe vom Netzwerknamen und vom Datenträger. Eine
          Indizierungsanwendung hängt nur vom Datenträger ab. Alle Ressourcen sind online.

          Jeder Antrag muss die Folgen des Offlineschaltens nennen. Ordnen Sie jeder Ressource die weiteren
          Ressourcen zu, die mit ihr offline gehen.
        options:
          address: "IP-Adresse"
          name: "Netzwerkname"
          disk: "Datenträger"
          share: "Dateifreigabe"
        partners:
          address: "Netzwerkname und Dateifreigabe"
          name: "Nur die Dateifreigabe"
          disk: "Dateifreigabe und Anwendung"
          share: "Keine weitere Ressource"
        why:
          address: "Der Name hängt von der Adresse ab und die Freigabe vom Namen."
          name: "Die Freigabe hängt vom Namen ab. Die Adresse ist dessen Voraussetzung und bleibt online."
          disk: "Freigabe und Anwendung hängen direkt vom Datenträger ab."
          share: "Von der Freigabe hängt nichts ab, und ihre Voraussetzungen bleiben online."

  - id: 223-close-two-shares-for-audit
    kind: hotArea
    objective: 70-223.cluster-service
    point: offline-dependents
    cites: [R-23, R-20]
    handbook: dependency
    given:
      nodes: [NODE1, NODE2]
      groups:
        - name: Finance
          owner: NODE1
          resources:
            - { name: "Disk E:", type: Physical Disk }
            - { name: "Disk F:", type: Physical Disk }
            - { name: Finance IP, type: IP Address }
            - { name: FINFS, type: Network Name, dependsOn: [Finance IP] }
            - { name: Templates, type: File Share, dependsOn: [FINFS, "Disk E:"] }
            - { name: Ledgers, type: File Share, dependsOn: [FINFS, "Disk F:"] }
            - { name: Importer, dependsOn: [Ledgers] }
            - { name: Receipts, type: File Share, dependsOn: [FINFS, "Disk F:"] }
    screen:
      node: NODE1
      console: cluster-administrator
      open: [{ press: "ui:button.ok" }, { select: "consoles-cluadmin:folder.resources" }]
    goal:
      - always: { for: 1m, expect: { resource: Templates, state: Online } }
      - expect: { resource: Ledgers, state: Offline }
      - expect: { resource: Importer, state: Offline }
      - expect: { resource: Receipts, state: Online }
    options:
      - { id: ledgers, right: true, at: Ledgers, do: [{ offline: { resource: Ledgers } }] }
      - { id: importer, at: Importer, do: [{ offline: { resource: Importer } }] }
      - { id: disk, at: "Disk F:", do: [{ offline: { resource: "Disk F:" } }] }
      - { id: name, at: FINFS, do: [{ offline: { resource: FINFS } }] }
    text:
      en:
        question: >-
          In the Finance group, all three shares depend on the network name FINFS. Templates also depends on
          Disk E, and Ledgers and Receipts depend on Disk F. The Importer application depends on Ledgers.

          For the year-end audit, you need to stop Importer and close the Ledgers share with a single Take
          Offline command. The other shares must remain available. Which resource should you select?
        options:
          ledgers: "Ledgers"
          importer: "Importer"
          disk: "Disk F:"
          name: "FINFS"
        why:
          ledgers: >-
            The cluster first takes the dependent Importer offline and then the share. Nothing else depends on
            it.
          importer: "Taking a resource offline does not affect its dependencies, so Ledgers stays open."
          disk: "This stops Importer and Ledgers, but it also closes Receipts."
          name: "All three shares depend on the network name and would go offline."
      de:
        question: >-
          In der Gruppe Finance hängen alle drei Freigaben vom Netzwerknamen FINFS ab. Templates hängt
          zusätzlich von Disk E ab, Ledgers und Receipts von Disk F. Die Anwendung Importer hängt von Ledgers
          ab.

          Für die Jahresabschlussprüfung müssen Sie mit einem einzigen Befehl „Offline schalten“ Importer
          beenden und die Freigabe Ledgers schließen. Die anderen Freigaben müssen verfügbar bleiben. Welche
          Ressource wählen Sie aus?
        options:
          ledgers: "Ledgers"
          importer: "Importer"
          disk: "Disk F:"
          name: "FINFS"
        why:
          ledgers: >-
            Der Cluster schaltet zuerst die abhängige Anwendung Importer und dann die Freigabe offline. Sonst
            hängt nichts von ihr ab.
          importer: "Die Voraussetzungen einer Ressource bleiben online. Ledgers wäre weiter geöffnet."
          disk: "Das beendet Importer und Ledgers, schließt aber auch Receipts."
          name: "Alle drei Freigaben hängen vom Netzwerknamen ab und gingen offline."

  - id: 223-new-print-server
    objective: 70-223.cluster-service
    point: print-spooler
    cites: [R-55, R-21]
    handbook: dependency
    given:
      nodes: [NODE1, NODE2]
      groups:
        - name: Print
          owner: NODE1
          resources:
            - { name: "Disk E:", type: Physical Disk }
            - { name: Print IP, type: IP Address }
            - { name: PRINTSRV, type: Network Name, dependsOn: [Print IP] }
    goal:
      - online: { resource: Spooler }
      - within: { time: 1m, expect: { resource: Spooler, state: Online } }
    options:
      - id: name-disk
        right: true
        do:
          - create:
              resource: { name: Spooler, type: Print Spooler, dependsOn: [PRINTSRV, "Disk E:"] }
              group: Print
      - id: address-disk
        do:
          - create:
              resource: { name: Spooler, type: Print Spooler, dependsOn: [Print IP, "Disk E:"] }
              group: Print
      - id: name-address
        do:
          - create:
              resource: { name: Spooler, type: Print Spooler, dependsOn: [PRINTSRV, Print IP] }
              group: Print
      - id: core
        do:
          - create:
              resource: { name: Spooler, type: Print Spooler, dependsOn: [Cluster Name, "Disk E:"] }
              group: Print
    text:
      en:
        question: >-
          A university is moving its print queues to a Windows Server 2003 cluster. You have created a group
          named Print that contains Disk E, the IP address Print IP and the network name PRINTSRV. The name
          depends on the address.

          You need to add a Print Spooler resource to this group. Queued jobs must survive a failover, and
          printing must not be affected when the Cluster Group moves. Which dependencies should you select?
        options:
          name-disk: "PRINTSRV and Disk E"
          address-disk: "Print IP and Disk E"
          name-address: "PRINTSRV and Print IP"
          core: "Cluster Name and Disk E"
        why:
          name-disk: >-
            A Print Spooler resource requires a network name for clients and a disk for its spool folder.
          address-disk: "An IP address does not satisfy the required dependency on a network name."
          name-address: "The spooler also requires a disk, so that queued jobs move with the group."
          core: "Cluster Name is in the Cluster Group, and dependencies cannot cross groups."
      de:
        question: >-
          Eine Universität verlagert ihre Druckwarteschlangen in einen Windows Server 2003-Cluster. Sie haben
          die Gruppe Print mit Disk E, der IP-Adresse Print IP und dem Netzwerknamen PRINTSRV erstellt. Der
          Name hängt von der Adresse ab.

          Sie müssen der Gruppe eine Ressource vom Typ „Druckwarteschlange“ hinzufügen. Wartende Aufträge
          müssen ein Failover überstehen, und das Verschieben der Clustergruppe darf das Drucken nicht stören.
          Welche Abhängigkeiten wählen Sie?
        options:
          name-disk: "PRINTSRV und Disk E"
          address-disk: "Print IP und Disk E"
          name-address: "PRINTSRV und Print IP"
          core: "Cluster Name und Disk E"
        why:
          name-disk: >-
            Dieser Ressourcentyp benötigt einen Netzwerknamen für die Clients und einen Datenträger für den
            Spoolordner.
          address-disk: >-
            Eine IP-Adresse ersetzt die erforderliche Abhängigkeit von einem Netzwerknamen nicht.
          name-address: >-
            Der Spooler benötigt auch einen Datenträger, damit wartende Aufträge mit der Gruppe wechseln.
          core: >-
            Cluster Name gehört zur Clustergruppe. Gruppenübergreifende Abhängigkeiten sind nicht möglich.

  - id: 223-settings-revert-after-failover
    objective: 70-223.cluster-service
    point: 223-registry-checkpoints
    cites: [R-59, C-4]
    handbook: resource
    given:
      nodes: [NODE1, NODE2]
      groups:
        - { name: Time, owner: NODE1, resources: [{ name: "Disk E:", type: Physical Disk }, { name: Clock }] }
    steps: [{ run: { line: 'reg add HKLM\Software\Tempo /v Port /d 8080', on: NODE1 } }]
    goal:
      - run: { line: 'reg add HKLM\Software\Tempo /v Shift /d 3', on: NODE1 }
      - move: { group: Time, to: NODE2 }
      - within: { time: 1m, expect: { group: Time, owner: NODE2, state: Online } }
      - run: { line: 'reg query HKLM\Software\Tempo /v Shift', on: NODE2 }
    options:
      - { id: check, right: true, do: [{ run: 'cluster res Clock /addcheck:"Software\Tempo"' }] }
      - { id: private, do: [{ run: 'cluster res Clock /priv RegistryKey="Software\Tempo"' }] }
      - id: depend
        do:
          - offline: { resource: Clock }
          - wait: 30s
          - run: 'cluster res Clock /adddep:"Disk E:"'
          - online: { resource: Clock }
          - wait: 30s
      - { id: persistent, do: [{ run: cluster res Clock /prop PersistentState=1 }] }
    text:
      en:
        question: >-
          A time-recording program runs as the Generic Application resource Clock. It keeps its data on Disk E
          and its settings in the registry under HKEY_LOCAL_MACHINE\Software\Tempo. Supervisors change these
          settings every week. After a failover, the program starts with outdated settings.

          You need to ensure that the current settings follow the resource to either node without being copied
          manually. Which command should you run?
        options:
          check: 'cluster res Clock /addcheck:"Software\Tempo"'
          private: 'cluster res Clock /priv RegistryKey="Software\Tempo"'
          depend: 'cluster res Clock /adddep:"Disk E:"'
          persistent: "cluster res Clock /prop PersistentState=1"
        why:
          check: >-
            A registry checkpoint saves changes to the quorum and restores them on the new owner before the
            resource starts.
          private: "This only creates a private property that the resource type ignores."
          depend: >-
            The dependency controls the start order. The registry is on each node's system disk, not on Disk
            E.
          persistent: >-
            This property records whether the resource should be online. It does not preserve application
            settings.
      de:
        question: >-
          Ein Zeiterfassungsprogramm läuft als Ressource Clock vom Typ „Allgemeine Anwendung“. Seine Daten
          liegen auf Disk E, seine Einstellungen in der Registrierung unter HKEY_LOCAL_MACHINE\Software\Tempo.
          Die Einstellungen werden wöchentlich geändert. Nach einem Failover startet das Programm mit
          veralteten Einstellungen.

          Die aktuellen Einstellungen müssen der Ressource auf jeden Knoten folgen, ohne dass jemand sie
          manuell kopiert. Welchen Befehl führen Sie aus?
        options:
          check: 'cluster res Clock /addcheck:"Software\Tempo"'
          private: 'cluster res Clock /priv RegistryKey="Software\Tempo"'
          depend: 'cluster res Clock /adddep:"Disk E:"'
          persistent: "cluster res Clock /prop PersistentState=1"
        why:
          check: >-
            Ein Registrierungsprüfpunkt speichert Änderungen im Quorum und stellt sie vor dem Start der
            Ressource auf dem neuen Besitzer wieder her.
          private: "Das legt nur eine private Eigenschaft an, die der Ressourcentyp ignoriert."
          depend: >-
            Die Abhängigkeit regelt die Startreihenfolge. Die Registrierung liegt auf dem Systemdatenträger
            jedes Knotens, nicht auf Disk E.
          persistent: >-
            Die Eigenschaft hält fest, ob die Ressource online sein soll. Anwendungseinstellungen sichert sie
            nicht.

  - id: 223-vendor-registry-value
    objective: 70-223.cluster-service
    point: 223-registry-checkpoints
    cites: [R-59]
    handbook: resource
    given:
      nodes: [NODE1, NODE2]
      groups: [{ name: Stock, owner: NODE2, resources: [{ name: Inventory }] }]
    steps:
      - run: { line: 'reg add HKLM\Software\Depot /v Port /d 8080', on: NODE2 }
      - run: 'cluster res Inventory /addcheck:Software\Depot'
    exhibit: { kind: command, node: NODE1, run: [cluster res Inventory, cluster res Inventory /checkpoints] }
    goal:
      - wait: 30s
      - move: { group: Stock, to: NODE1 }
      - within: { time: 1m, expect: { resource: Inventory, owner: NODE1, state: Online } }
      - run: { line: 'reg query HKLM\Software\Depot /v Timeout', on: NODE1 }
    options:
      - id: owner
        right: true
        do: [{ run: { line: 'reg add HKLM\Software\Depot /v Timeout /d 90', on: NODE2 } }]
      - { id: passive, do: [{ run: { line: 'reg add HKLM\Software\Depot /v Timeout /d 90', on: NODE1 } }] }
      - id: owner-offline
        do:
          - offline: { resource: Inventory }
          - wait: 30s
          - run: { line: 'reg add HKLM\Software\Depot /v Timeout /d 90', on: NODE2 }
          - online: { resource: Inventory }
      - id: both-offline
        do:
          - offline: { resource: Inventory }
          - wait: 30s
          - run: { line: 'reg add HKLM\Software\Depot /v Timeout /d 90', on: NODE1 }
          - run: { line: 'reg add HKLM\Software\Depot /v Timeout /d 90', on: NODE2 }
          - online: { resource: Inventory }
    text:
      en:
        question: >-
          The vendor of your warehouse application asks you to add a Timeout value to the registry key
          HKEY_LOCAL_MACHINE\Software\Depot. The application runs as the Inventory resource in a two-node
          cluster, as shown in the exhibit.

          You need to add the value so that it applies on both nodes. It must not be lost when the resource
          restarts or fails over. What should you do?
        exhibit: "Status and checkpoints of the Inventory resource"
        options:
          owner: "Add the value on NODE2 while Inventory is online."
          passive: "Add the value on NODE1 while Inventory is online."
          owner-offline: "Add the value on NODE2 while Inventory is offline."
          both-offline: "Add the value on both nodes while Inventory is offline."
        why:
          owner: >-
            The cluster monitors a checkpointed key on the owner while the resource is online and saves each
            change.
          passive: "NODE1 does not own the resource. Its copy of the key is overwritten at the next failover."
          owner-offline: "The saved checkpoint overwrites the key when the resource comes online."
          both-offline: >-
            Neither change reaches the checkpoint, which replaces the key on whichever node starts the
            resource.
      de:
        question: >-
          Der Hersteller Ihrer Lageranwendung bittet Sie, dem Registrierungsschlüssel
          HKEY_LOCAL_MACHINE\Software\Depot den Wert Timeout hinzuzufügen. Die Anwendung läuft als Ressource
          Inventory in einem Cluster mit zwei Knoten (siehe Abbildung).

          Der Wert muss auf beiden Knoten gelten und darf bei einem Neustart oder Failover der Ressource nicht
          verloren gehen. Wie gehen Sie vor?
        exhibit: "Status und Prüfpunkte der Ressource Inventory"
        options:
          owner: Den Wert auf NODE2 hinzufügen, während Inventory online ist.
          passive: Den Wert auf NODE1 hinzufügen, während Inventory online ist.
          owner-offline: Den Wert auf NODE2 hinzufügen, während Inventory offline ist.
          both-offline: Den Wert auf beiden Knoten hinzufügen, während Inventory offline ist.
        why:
          owner: >-
            Solange die Ressource online ist, überwacht der Cluster den Schlüssel auf dem Besitzer und
            speichert jede Änderung.
          passive: >-
            NODE1 besitzt die Ressource nicht. Seine Kopie des Schlüssels wird beim nächsten Failover
            überschrieben.
          owner-offline: "Beim Onlineschalten überschreibt der gespeicherte Prüfpunkt den Schlüssel."
          both-offline: >-
            Keine der Änderungen gelangt in den Prüfpunkt, der den Schlüssel beim Start der Ressource ersetzt.
