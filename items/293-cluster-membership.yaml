items:
  - id: 293-spare-server-for-third-node
    point: node-edition
    objective: 70-293.recover-nodes
    cites: [L-45, L-1, L-46]
    handbook: requirements
    given:
      nodes: [CORE1, CORE2]
      computers: [{ name: SPARE4, domain: false }]
      editions:
        CORE1: datacenter
        CORE2: datacenter
        SPARE1: standard
        SPARE2: enterprise
        SPARE3: datacenter
        SPARE4: datacenter
    exhibit: { kind: command, node: CORE1, run: [cluster node, 'systeminfo | find "Edition"'] }
    goal:
      - within: { time: 10m, expect: { node: CORE1, state: Up } }
      - run: { line: 'cluster node | find "SPARE" | find "Up"', on: CORE1 }
    options:
      - { id: standard, do: [{ add: SPARE1 }, { wait: 10m }] }
      - { id: enterprise, do: [{ add: SPARE2 }, { wait: 10m }] }
      - { id: datacenter, right: true, do: [{ add: SPARE3 }, { wait: 10m }] }
      - { id: workgroup, do: [{ add: SPARE4 }, { wait: 10m }] }
    text:
      en:
        question: >-
          A utility company wants to add a third node to the Windows Server 2003 cluster shown in the exhibit.
          Both existing nodes were installed from the same image. Four spare 32-bit servers with the same
          hardware as the nodes are connected to the storage.

          You need to extend the cluster in a supported configuration without reinstalling or reconfiguring
          Windows on any server. Which server should you add?
        exhibit: "Command output on CORE1"
        options:
          standard: "SPARE1, a domain member that runs Standard Edition"
          enterprise: "SPARE2, a domain member that runs Enterprise Edition"
          datacenter: "SPARE3, a domain member that runs Datacenter Edition"
          workgroup: "SPARE4, a stand-alone server that runs Datacenter Edition"
        why:
          standard: "Standard Edition does not include the Cluster service."
          enterprise: >-
            Enterprise Edition supports clustering, but the existing nodes run Datacenter Edition, and all
            nodes must run the same edition.
          datacenter: "This server runs the same edition as the existing nodes."
          workgroup: "The edition matches, but a node must belong to the same domain as the other nodes."
      de:
        question: >-
          Ein Energieversorger will seinen Windows Server 2003-Cluster (siehe Abbildung) um einen dritten
          Knoten erweitern. Beide Knoten wurden mit demselben Abbild installiert. Vier baugleiche
          32-Bit-Reserveserver sind an den Speicher angeschlossen.

          Sie müssen den Cluster in einer unterstützten Konfiguration erweitern, ohne Windows auf einem Server
          neu zu installieren oder umzukonfigurieren. Welchen Server fügen Sie hinzu?
        exhibit: "Befehlsausgabe auf CORE1"
        options:
          standard: "SPARE1, ein Domänenmitglied mit der Standard Edition"
          enterprise: "SPARE2, ein Domänenmitglied mit der Enterprise Edition"
          datacenter: "SPARE3, ein Domänenmitglied mit der Datacenter Edition"
          workgroup: "SPARE4, ein eigenständiger Server mit der Datacenter Edition"
        why:
          standard: "Die Standard Edition enthält keinen Clusterdienst."
          enterprise: >-
            Die Enterprise Edition ist clusterfähig. Auf den Knoten läuft aber die Datacenter Edition, und
            alle Knoten benötigen dieselbe Edition.
          datacenter: "Auf diesem Server läuft dieselbe Edition wie auf den vorhandenen Knoten."
          workgroup: "Die Edition passt, aber ein Knoten muss derselben Domäne angehören wie die übrigen Knoten."

  - id: 293-analysis-stops-at-quorum
    objective: 70-293.recover-nodes
    point: zoning-and-masking
    cites: [L-55, Q-2]
    handbook: building
    given:
      nodes: [NODE1, NODE2]
      computers: [NODE3]
      quorum: { kind: disk, owner: NODE1 }
      groups: [{ name: Files, owner: NODE1, resources: [{ name: "Disk E:", type: Physical Disk }] }]
    stated: [quorumOwner]
    steps:
      - mask: { disk: "Disk Q:", nodes: [NODE1, NODE2] }
      - expect: { analysis: { node: NODE3 }, finds: quorum.notVisible }
    goal:
      - add: NODE3
      - always: { for: 10m, expect: { group: Files, state: Online } }
      - expect: { node: NODE3, state: Up }
    options:
      - { id: mask, right: true, do: [{ mask: { disk: "Disk Q:", nodes: [NODE1, NODE2, NODE3] } }] }
      - { id: zone, do: [{ zones: { cluster: [NODE1, NODE2, NODE3, array] } }] }
      - { id: move, do: [{ move: { group: Cluster Group, to: NODE2 } }, { wait: 1m }] }
      - id: restart
        do:
          - { reboot: NODE3 }
          - { wait: 10m }
    text:
      en:
        question: >-
          You are adding NODE3 to a cluster that uses a Fibre Channel array. NODE1 owns the quorum. The
          configuration analysis in the Add Nodes Wizard fails because NODE3 cannot locate the quorum disk.
          Disk Management on NODE3 lists the cluster's data disk, which is on the same array port, but it does not list the quorum disk, drive Q, even after a rescan.

          You need to add NODE3 without taking the file shares offline. What should you do before you repeat
          the analysis?
        options:
          mask: "Add NODE3 to the LUN mask for drive Q in the array's configuration."
          zone: "Put NODE3 and the array in one zone on the switches."
          move: "Move the Cluster Group from NODE1 to NODE2."
          restart: "Restart NODE3 so that Windows detects the disks on the storage array again."
        why:
          mask: >-
            NODE3 reaches the array but sees only one of its LUNs, which points to LUN masking. Every node
            must see the quorum disk.
          zone: "Zoning controls access to array ports. NODE3 already sees another LUN on the same port."
          move: "A different owner does not change which servers the array presents the LUN to."
          restart: >-
            A restart finds only the LUNs that the array presents to NODE3, and the quorum LUN is not one of
            them.
      de:
        question: >-
          Sie fügen NODE3 einem Cluster mit Fibre-Channel-Array hinzu. NODE1 besitzt das Quorum. Die
          Konfigurationsanalyse schlägt fehl, weil NODE3 den Quorumdatenträger nicht findet. Die
          Datenträgerverwaltung auf NODE3 zeigt den Datenträger mit den Freigaben am selben Arrayport an, den
          Quorumdatenträger (Laufwerk Q) jedoch auch nach erneutem Einlesen nicht.

          Sie müssen NODE3 hinzufügen, ohne die Dateifreigaben offline zu schalten. Was tun Sie, bevor Sie die
          Analyse wiederholen?
        options:
          mask: "NODE3 in der Konfiguration des Arrays in die LUN-Maske für Laufwerk Q aufnehmen."
          zone: "NODE3 und das Array auf den Switches in eine Zone aufnehmen."
          move: "Die Clustergruppe von NODE1 auf NODE2 verschieben."
          restart: "NODE3 neu starten, damit Windows die Datenträger des Speicherarrays erneut erkennt."
        why:
          mask: >-
            NODE3 erreicht das Array, sieht aber nur eine LUN. Das deutet auf die LUN-Maskierung hin. Jeder
            Knoten muss den Quorumdatenträger sehen.
          zone: "Zonen regeln den Zugriff auf Arrayports. NODE3 sieht bereits eine andere LUN am selben Port."
          move: "Ein Besitzerwechsel ändert nicht, welchen Servern das Array die LUN bereitstellt."
          restart: >-
            Auch nach einem Neustart findet NODE3 nur die LUNs, die das Array ihm bereitstellt. Die Quorum-LUN
            gehört nicht dazu.

  - id: 293-scripted-first-node
    objective: 70-293.recover-nodes
    point: unique-name-and-address
    cites: [L-54, C-1]
    handbook: building
    given: { nodes: [BR1] }
    steps: [{ evict: BR1 }, { wait: 1m }]
    exhibit: { kind: command, node: BR1, run: [hostname, ipconfig] }
    goal:
      - within: { time: 10m, expect: { group: Cluster Group, owner: BR1, state: Online } }
    options:
      - id: unique
        right: true
        do:
          - run:
              line: 'cluster BRC /create /ipaddr:10.1.0.31 /user:CORP\svc-cluster /pass:Heart-8eat'
              on: BR1
      - id: address
        do:
          - run:
              line: 'cluster BRC /create /ipaddr:10.1.0.21 /user:CORP\svc-cluster /pass:Heart-8eat'
              on: BR1
      - id: name
        do:
          - run:
              line: 'cluster BR1 /create /ipaddr:10.1.0.31 /user:CORP\svc-cluster /pass:Heart-8eat'
              on: BR1
      - id: both
        do:
          - run:
              line: 'cluster BR1 /create /ipaddr:10.1.0.21 /user:CORP\svc-cluster /pass:Heart-8eat'
              on: BR1
    text:
      en:
        question: >-
          You are writing a script that creates a Windows Server 2003 cluster in a branch office. The script
          will run on the first node, which is shown in the exhibit and is a member of the CORP domain. No
          other server has been installed in the branch yet.

          You need to create the cluster without changing the server's name or network settings. Which command
          should you use?
        exhibit: "Command output on the first node"
        options:
          unique: 'cluster BRC /create /ipaddr:10.1.0.31 /user:CORP\svc-cluster /pass:Heart-8eat'
          address: 'cluster BRC /create /ipaddr:10.1.0.21 /user:CORP\svc-cluster /pass:Heart-8eat'
          name: 'cluster BR1 /create /ipaddr:10.1.0.31 /user:CORP\svc-cluster /pass:Heart-8eat'
          both: 'cluster BR1 /create /ipaddr:10.1.0.21 /user:CORP\svc-cluster /pass:Heart-8eat'
        why:
          unique: "The cluster gets its own name and its own address on the public subnet."
          address: >-
            This address belongs to the node's public adapter. The cluster needs a separate address that can
            move between nodes.
          name: >-
            The first argument names the new cluster, and that name must differ from the node's computer name.
          both: >-
            The cluster does not take over the identity of its first node. It needs a different name and a
            different address.
      de:
        question: >-
          Sie schreiben ein Skript, das in einer Filiale einen Windows Server 2003-Cluster erstellt. Es läuft
          auf dem ersten Knoten (siehe Abbildung), einem Mitglied der Domäne CORP. Weitere Server gibt es in
          der Filiale noch nicht.

          Sie müssen den Cluster erstellen, ohne den Namen oder die Netzwerkeinstellungen des Servers zu
          ändern. Welchen Befehl verwenden Sie?
        exhibit: "Befehlsausgabe auf dem ersten Knoten"
        options:
          unique: 'cluster BRC /create /ipaddr:10.1.0.31 /user:CORP\svc-cluster /pass:Heart-8eat'
          address: 'cluster BRC /create /ipaddr:10.1.0.21 /user:CORP\svc-cluster /pass:Heart-8eat'
          name: 'cluster BR1 /create /ipaddr:10.1.0.31 /user:CORP\svc-cluster /pass:Heart-8eat'
          both: 'cluster BR1 /create /ipaddr:10.1.0.21 /user:CORP\svc-cluster /pass:Heart-8eat'
        why:
          unique: "Der Cluster erhält einen eigenen Namen und eine eigene Adresse im öffentlichen Subnetz."
          address: >-
            Diese Adresse gehört dem öffentlichen Adapter des Knotens. Der Cluster braucht eine eigene, die
            den Knoten wechseln kann.
          name: >-
            Das erste Argument benennt den neuen Cluster. Dieser Name muss sich vom Computernamen
            unterscheiden.
          both: >-
            Der Cluster übernimmt nicht die Identität des ersten Knotens. Er braucht einen anderen Namen und
            eine andere Adresse.

  - id: 293-replacement-with-same-name
    objective: 70-293.recover-nodes
    cites: [A-15, N-28]
    handbook: building
    given:
      nodes: [LAB1, LAB2]
      groups: [{ name: Results, owner: LAB1, resources: [{ name: Analyzer }] }]
    # These steps leave LAB2 listed as a member, while the server of that name has no cluster configuration.
    steps:
      - fault: { kind: disk, resource: "Disk Q:" }
      - wait: 150s
      - run: { line: cluster node LAB2 /forcecleanup, on: LAB2 }
      - heal: { kind: disk, resource: "Disk Q:" }
      - within: { time: 5m, expect: { group: Results, owner: LAB1, state: Online } }
    goal:
      - always: { for: 10m, expect: { group: Results, state: Online } }
      - expect: { node: LAB2, state: Up }
    options:
      - { id: evict, right: true, do: [{ evict: LAB2 }, { add: LAB2 }] }
      - { id: add, do: [{ add: LAB2 }] }
      - { id: start, do: [{ startService: LAB2 }] }
      - { id: resume, do: [{ resume: LAB2 }, { startService: LAB2 }] }
    text:
      en:
        question: >-
          LAB2, the passive node of a laboratory's cluster, is beyond repair and has no backup. Cluster
          Administrator still lists it as Down. You have installed Windows Server 2003 on a replacement
          server, given it the same name and addresses, joined it to the domain and connected it to the
          storage.

          You need to make the replacement a working node without interrupting the groups on LAB1. What should
          you do?
        options:
          evict: "Evict LAB2, and then run the Add Nodes Wizard."
          add: "Keep the LAB2 entry, and run the Add Nodes Wizard."
          start: "Keep the LAB2 entry, and start the Cluster service on the replacement."
          resume: "Resume LAB2, and then start the Cluster service."
        why:
          evict: >-
            Eviction removes the old node from the cluster database. The wizard can then configure the
            replacement while LAB1 keeps running.
          add: "The wizard rejects the server because the cluster already has a node with that name."
          start: >-
            The same name does not make the server a member. Its Cluster service has never been configured.
          resume: "Only a paused node can be resumed, and the new server has no cluster configuration."
      de:
        question: >-
          LAB2, der passive Clusterknoten eines Labors, ist irreparabel defekt; eine Sicherung fehlt. Die
          Clusterverwaltung führt ihn noch als inaktiv. Sie haben auf einem Ersatzserver Windows Server 2003
          installiert, denselben Namen und dieselben Adressen vergeben und ihn in die Domäne
          aufgenommen. Der gemeinsame Speicher ist angeschlossen.

          Der Ersatzserver muss Clusterknoten werden, ohne dass die Gruppen auf LAB1 unterbrochen werden. Wie
          gehen Sie vor?
        options:
          evict: "LAB2 aus dem Cluster entfernen und den Assistenten zum Hinzufügen von Knoten ausführen."
          add: "Den Eintrag für LAB2 beibehalten und den Assistenten zum Hinzufügen von Knoten ausführen."
          start: "Den Eintrag für LAB2 beibehalten und den Clusterdienst auf dem Ersatzserver starten."
          resume: "Den Knoten LAB2 fortsetzen und den Clusterdienst auf dem Ersatzserver starten."
        why:
          evict: >-
            Der alte Knoten wird aus der Clusterdatenbank gelöscht. Danach richtet der Assistent den Ersatz im
            laufenden Betrieb ein.
          add: "Der Assistent lehnt den Server ab, weil es bereits einen Knoten dieses Namens gibt."
          start: >-
            Derselbe Name macht den Server nicht zum Mitglied. Sein Clusterdienst wurde nie konfiguriert.
          resume: >-
            Fortsetzen lässt sich nur ein angehaltener Knoten. Zudem fehlt dem neuen Server die
            Clusterkonfiguration.

  - id: 293-leased-node-goes-back
    objective: 70-293.recover-nodes
    point: evict-a-node
    cites: [N-29, N-28]
    handbook: building
    given:
      nodes: [NODE1, NODE2, NODE3]
      groups: [{ name: Print, owner: NODE1, resources: [{ name: Accounting }] }]
    goal:
      - always: { for: 3m, expect: { group: Print, state: Online } }
      - expect: { node: NODE3, state: Evicted }
    options:
      - { id: evict, right: true, do: [{ stopService: NODE3 }, { wait: 1m }, { evict: NODE3 }] }
      - { id: stop, do: [{ stopService: NODE3 }, { wait: 1m }, { shutdown: NODE3 }] }
      - { id: pause, do: [{ pause: NODE3 }, { shutdown: NODE3 }] }
      - id: owners
        do: [{ set: { resource: Accounting, possibleOwners: [NODE1, NODE2] } }, { shutdown: NODE3 }]
    text:
      en:
        question: >-
          The lease on NODE3, one of three nodes in a Windows Server 2003 print server cluster, is ending, and
          the server will not be replaced. You have already moved its groups to the other nodes.

          You need to decommission NODE3 so that it no longer appears in Cluster Administrator. Printing must
          not be interrupted. What should you do?
        options:
          evict: "Stop the Cluster service on NODE3, and then evict the node."
          stop: "Stop the Cluster service on NODE3, and then shut down the server."
          pause: "Pause NODE3, and then shut down Windows on the node."
          owners: "Remove NODE3 as a possible owner, and then shut down the server."
        why:
          evict: >-
            Eviction deletes the node from the cluster database and clears its local cluster configuration.
          stop: "The node remains a member and is reported as Down indefinitely."
          pause: "Pausing is intended for maintenance. The node remains in the cluster database."
          owners: >-
            Possible owners control where resources run. The node is still a member and is reported as Down.
      de:
        question: >-
          Der Leasingvertrag für NODE3, einen von drei Knoten eines Druckserverclusters mit Windows Server
          2003, läuft aus; Ersatz ist nicht geplant. Die Gruppen haben Sie bereits auf die anderen Knoten
          verschoben.

          Sie müssen NODE3 so außer Betrieb nehmen, dass er in der Clusterverwaltung nicht mehr angezeigt
          wird. Das Drucken darf nicht unterbrochen werden. Wie gehen Sie vor?
        options:
          evict: "Den Clusterdienst auf NODE3 beenden und den Knoten aus dem Cluster entfernen."
          stop: "Den Clusterdienst auf NODE3 beenden und den Server herunterfahren."
          pause: "NODE3 anhalten und Windows auf dem Knoten herunterfahren."
          owners: "NODE3 als möglichen Besitzer entfernen und den Server herunterfahren."
        why:
          evict: >-
            Beim Entfernen wird der Knoten aus der Clusterdatenbank gelöscht und seine lokale
            Clusterkonfiguration bereinigt.
          stop: "Der Knoten bleibt Mitglied und wird dauerhaft als inaktiv gemeldet."
          pause: "Das Anhalten dient der Wartung. Der Knoten bleibt in der Clusterdatenbank."
          owners: >-
            Mögliche Besitzer bestimmen, wo Ressourcen laufen. Der Knoten bleibt Mitglied und wird als inaktiv
            gemeldet.

  - id: 293-server-from-dismantled-cluster
    objective: 70-293.recover-nodes
    point: 293-forcecleanup
    cites: [N-28, C-2]
    handbook: building
    given:
      nodes: [OLD1, OLD2]
      groups: [{ name: Data, owner: OLD1, resources: [{ name: "Disk E:", type: Physical Disk }] }]
    steps:
      - fault: { kind: power, node: OLD2 }
      - wait: 1m
      - fault: { kind: power, node: OLD1 }
      - fault: { kind: disk, resource: "Disk Q:" }
      - powerOn: OLD2
      - wait: 6m
      - stopService: OLD2
    exhibit: { kind: events, node: OLD2, log: System, ids: [1009], last: 1 }
    goal:
      - run: { line: "cluster TEST /create /ipaddr:10.1.0.99 /user:svc-cluster /pass:Heart-8eat", on: OLD2 }
      - within: { time: 10m, expect: { group: Cluster Group, owner: OLD2, state: Online } }
    options:
      - { id: cleanup, right: true, do: [{ run: { line: cluster node OLD2 /forcecleanup, on: OLD2 } }] }
      - { id: evict, do: [{ run: { line: cluster node OLD2 /evict, on: OLD2 } }] }
      - { id: reset, do: [{ run: { line: net start clussvc /resetquorumlog, on: OLD2 } }, { wait: 1m }] }
      - { id: fix, do: [{ run: { line: net start clussvc /fixquorum, on: OLD2 } }, { wait: 1m }] }
    text:
      en:
        question: >-
          OLD2 used to be a node in a two-node Windows Server 2003 cluster. While it was turned off, the other
          node and the quorum disk were scrapped. The server now logs the event shown in the exhibit. When you
          try to create a test cluster on it, the configuration analysis reports that it already belongs to a
          cluster.

          You need to make OLD2 available for the new cluster without reinstalling Windows. Which command
          should you run on OLD2?
        exhibit: "System log on OLD2"
        options:
          cleanup: "cluster node OLD2 /forcecleanup"
          evict: "cluster node OLD2 /evict"
          reset: "net start clussvc /resetquorumlog"
          fix: "net start clussvc /fixquorum"
        why:
          cleanup: >-
            This returns the local Cluster service to its unconfigured state and does not need a running
            cluster.
          evict: "Eviction is performed by a running cluster, and OLD2 can neither join nor form one."
          reset: "This tries to start the old cluster with a new log. The old membership remains."
          fix: "This starts the old cluster in repair mode, so OLD2 remains one of its members."
      de:
        question: >-
          OLD2 war ausgeschaltet, als der andere Knoten und der Quorumdatenträger seines Windows Server
          2003-Clusters ausgemustert wurden. Jetzt protokolliert der Server das abgebildete Ereignis. Als Sie
          darauf einen Testcluster erstellen wollen, meldet die Konfigurationsanalyse, dass er bereits zu
          einem Cluster gehört.

          Sie müssen OLD2 für den neuen Cluster nutzbar machen, ohne Windows neu zu installieren. Welchen
          Befehl führen Sie auf OLD2 aus?
        exhibit: "Systemprotokoll von OLD2"
        options:
          cleanup: "cluster node OLD2 /forcecleanup"
          evict: "cluster node OLD2 /evict"
          reset: "net start clussvc /resetquorumlog"
          fix: "net start clussvc /fixquorum"
        why:
          cleanup: >-
            Der Befehl versetzt den lokalen Clusterdienst in den unkonfigurierten Zustand und benötigt keinen
            laufenden Cluster.
          evict: >-
            Das Entfernen setzt einen laufenden Cluster voraus. OLD2 kann aber weder beitreten noch einen
            bilden.
          reset: >-
            Damit würde der alte Cluster mit einem neuen Protokoll gestartet. Die Mitgliedschaft bleibt
            bestehen.
          fix: "Das startet den alten Cluster im Reparaturmodus. OLD2 bleibt dessen Mitglied."

  - id: 293-training-cluster-starts-over
    kind: sequence
    objective: 70-293.recover-nodes
    point: 293-forcecleanup
    cites: [N-28, C-1]
    handbook: building
    given:
      nodes: [TRN1, TRN2]
      groups: [{ name: Demo, owner: TRN1, resources: [{ name: "Disk E:", type: Physical Disk }] }]
    steps: [{ fault: { kind: disk, resource: "Disk Q:" } }, { wait: 150s }]
    goal:
      - expect: { exists: { group: Demo }, is: false }
      - expect: { group: Cluster Group, owner: TRN2, state: Online }
    options:
      - id: cleanup
        do:
          - run: { line: cluster node TRN2 /forcecleanup, on: TRN2 }
          - run: { line: cluster node TRN1 /forcecleanup, on: TRN1 }
      - id: create
        do:
          - run:
              line: "cluster TRAIN /create /ipaddr:10.1.0.99 /user:svc-cluster /pass:Heart-8eat"
              on: TRN1
          - wait: 10m
      - { id: add, do: [{ add: TRN2 }, { wait: 10m }] }
      - { id: move, do: [{ move: { group: Cluster Group, to: TRN2 } }, { wait: 1m }] }
    text:
      en:
        question: >-
          The quorum disk of a training cluster has failed, and the Cluster service no longer starts on TRN1
          or TRN2. The instructor does not want to keep any of the old configuration. Another shared disk is
          healthy and can hold the quorum.

          You need to build a new two-node cluster and verify that the second node can take over. You must not
          reinstall Windows. In which order should you perform the actions?
        options:
          cleanup: "Run cluster node /forcecleanup on each server."
          create: "Run the New Server Cluster Wizard for TRN1."
          add: "Run the Add Nodes Wizard for TRN2."
          move: "Move the Cluster Group to TRN2."
        why:
          cleanup: >-
            Both servers are still configured for the old cluster and would fail the configuration analysis.
          create: "The first node creates the cluster and its quorum."
          add: "A node can be added only to a cluster that is already running."
          move: "The move proves that the new member can bring the quorum disk, address and name online."
      de:
        question: >-
          Der Quorumdatenträger eines Schulungsclusters ist ausgefallen; der Clusterdienst startet weder auf
          TRN1 noch auf TRN2. Die alte Konfiguration wird nicht mehr gebraucht. Ein anderer gemeinsamer
          Datenträger ist intakt und eignet sich für das Quorum.

          Sie müssen einen neuen Cluster mit zwei Knoten aufbauen und die Übernahme durch den zweiten Knoten
          prüfen, ohne Windows neu zu installieren. In welcher Reihenfolge gehen Sie vor?
        options:
          cleanup: "Auf beiden Servern cluster node /forcecleanup ausführen."
          create: "Auf TRN1 einen neuen Servercluster erstellen."
          add: "TRN2 dem neuen Cluster als Knoten hinzufügen."
          move: "Die Clustergruppe auf TRN2 verschieben."
        why:
          cleanup: >-
            Beide Server sind noch für den alten Cluster konfiguriert und bestünden die Konfigurationsanalyse
            nicht.
          create: "Der erste Knoten legt den Cluster und das Quorum an."
          add: "Ein Knoten lässt sich nur einem laufenden Cluster hinzufügen."
          move: "Das zeigt, dass der neue Knoten Quorumdatenträger, Adresse und Namen online schalten kann."

  - id: 293-failover-target-after-rebuild
    objective: 70-293.recover-nodes
    point: 293-preferred-owner-order
    cites: [P-14, P-15, N-31]
    handbook: owners
    given:
      nodes: [NODE1, NODE2, NODE3]
      groups: [{ name: Claims, owner: NODE1, resources: [{ name: Intake, threshold: 0 }] }]
    stated: [nodeOrder]
    steps: [{ stopService: NODE2 }, { wait: 1m }, { evict: NODE2 }, { add: NODE2 }, { wait: 10m }]
    exhibit: { kind: command, node: NODE1, run: [cluster node, cluster group Claims /listowners] }
    goal:
      - fail: Intake
      - within: { time: 1m, expect: { group: Claims, owner: NODE2, state: Online } }
      - move: { group: Claims, to: NODE3 }
      - within: { time: 1m, expect: { group: Claims, owner: NODE3, state: Online } }
    options:
      - { id: list, right: true, do: [{ set: { group: Claims, preferredOwners: [NODE1, NODE2, NODE3] } }] }
      - { id: one, do: [{ set: { group: Claims, preferredOwners: [NODE1] } }] }
      - { id: possible, do: [{ set: { resource: Intake, possibleOwners: [NODE1, NODE2] } }] }
      - { id: pause, do: [{ pause: NODE3 }] }
    text:
      en:
        question: >-
          The Claims group runs on NODE1. After a resource failure, it used to fail over to NODE2. Since you
          evicted NODE2 and added it again, the group fails over to NODE3 instead. The exhibit shows the
          current configuration.

          You need to make NODE2 the first failover target again. NODE3 must remain able to host the group at
          any time. What should you do?
        exhibit: "Node IDs and preferred owners"
        options:
          list: "Set the preferred owners to NODE1, NODE2 and NODE3, in that order."
          one: "Make NODE1 the only preferred owner of the group."
          possible: "Limit the resources' possible owners to NODE1 and NODE2."
          pause: "Pause NODE3 while the group is running on NODE1."
        why:
          list: >-
            Without a list, the group follows the node IDs, and NODE2 now has the highest. An explicit list
            overrides that order.
          one: "The unlisted nodes follow in node ID order, so NODE3 still comes before NODE2."
          possible: "The group would fail over to NODE2, but it could no longer run on NODE3."
          pause: >-
            A paused node is skipped during failover, but it cannot accept the group until you resume it.
      de:
        question: >-
          Die Gruppe Claims läuft auf NODE1. Nach einem Ressourcenfehler wechselte sie bisher zu NODE2. Seit Sie NODE2 aus dem Cluster entfernt und neu hinzugefügt haben, wechselt die Gruppe zu NODE3. Die Abbildung zeigt die
          aktuelle Konfiguration.

          NODE2 soll wieder das erste Failoverziel sein. NODE3 muss die Gruppe weiterhin jederzeit übernehmen
          können. Wie gehen Sie vor?
        exhibit: "Knoten-IDs und bevorzugte Besitzer"
        options:
          list: "NODE1, NODE2 und NODE3 in dieser Reihenfolge als bevorzugte Besitzer festlegen."
          one: "Nur NODE1 als bevorzugten Besitzer festlegen."
          possible: "Die möglichen Besitzer der Ressourcen auf NODE1 und NODE2 beschränken."
          pause: "NODE3 anhalten, solange die Gruppe auf NODE1 läuft."
        why:
          list: >-
            Ohne Liste gilt die Reihenfolge der Knoten-IDs, und NODE2 hat jetzt die höchste. Eine Liste hat
            Vorrang.
          one: "Die übrigen Knoten folgen nach ihrer ID. NODE3 steht also weiterhin vor NODE2."
          possible: "Das Failover führte zu NODE2, doch auf NODE3 könnte die Gruppe nicht mehr laufen."
          pause: >-
            Ein angehaltener Knoten wird übersprungen, kann die Gruppe aber erst nach dem Fortsetzen
            übernehmen.
