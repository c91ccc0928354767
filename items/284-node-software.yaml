items:
  - id: 284-node-halts-when-quorum-moves
    kind: multiple
    combined: true
    objective: 70-284.run-clusters
    point: 284-filter-driver
    cites: [K-2, K-1]
    handbook: node-software
    stated: [quorumOwner]
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE2, users: 300 }] }
    steps:
      - install: { node: NODE1, software: filterDriver }
      - move: { group: Cluster Group, to: NODE2 }
      - wait: 15m
      - expect: { group: Cluster Group, state: Online, owner: NODE1 }
      - expect: { node: NODE2, state: Up }
    exhibit: { kind: events, node: NODE2, log: System, ids: [1073], last: 1 }
    goal:
      - move: { group: Cluster Group, to: NODE2 }
      - within: { time: 2m, expect: { group: Cluster Group, state: Online, owner: NODE2 } }
    options:
      - { id: stop, do: [{ run: { line: net stop VirusScanner, on: NODE1 } }] }
      - { id: uninstall, right: true, do: [{ uninstall: { node: NODE1, software: filterDriver } }] }
      # Both restarts fail the group over, so it is moved back before the goal tests a move from NODE1.
      - id: service
        do:
          - stopService: NODE1
          - wait: 3m
          - startService: NODE1
          - wait: 5m
          - move: { group: Cluster Group, to: NODE1 }
          - wait: 2m
      - id: source
        right: true
        do: [{ reboot: NODE1 }, { wait: 10m }, { move: { group: Cluster Group, to: NODE1 } }, { wait: 2m }]
      - { id: target, do: [{ reboot: NODE2 }, { wait: 10m }] }
    text:
      en:
        question: >-
          The security team has installed a file-level virus scanner on NODE1, which owns the quorum disk. The
          vendor confirms that the product is not cluster-aware. Whenever you move the Cluster Group to NODE2,
          the move fails with the event shown in the exhibit.

          You need to make the group movable in both directions without evicting a node. Which two actions
          should you perform? Each correct answer presents part of the solution. (Choose two.)
        exhibit: An entry in the System log on NODE2
        options:
          stop: Stop the scanner's service on NODE1.
          uninstall: Uninstall the scanner from NODE1.
          service: Restart the Cluster service on NODE1.
          source: Restart Windows on NODE1.
          target: Restart Windows on NODE2.
        why:
          stop: The filter driver stays loaded without the service, and it keeps the quorum disk open.
          uninstall: This removes the filter driver that prevents the disk from being released.
          service: The driver is part of the file system stack. Restarting the Cluster service does not unload it.
          source: The uninstalled driver stays in memory until Windows restarts.
          target: NODE2 logs the event, but the driver that holds the disk is on NODE1.
      de:
        question: >-
          Das Sicherheitsteam hat auf NODE1, dem Besitzer des Quorumdatenträgers, einen Virenscanner auf
          Dateiebene installiert. Laut Hersteller ist das Produkt nicht clusterfähig. Jeder Versuch, die
          Clustergruppe auf NODE2 zu verschieben, scheitert mit einem Ereignis (siehe Abbildung).

          Die Gruppe muss sich in beide Richtungen verschieben lassen, ohne dass Sie einen Knoten entfernen.
          Welche zwei Schritte führen Sie aus? Jede richtige Antwort ist ein Teil der Lösung. (Wählen Sie zwei
          Antworten.)
        exhibit: Ein Eintrag im Systemprotokoll von NODE2
        options:
          stop: Den Dienst des Scanners auf NODE1 beenden.
          uninstall: Den Scanner auf NODE1 deinstallieren.
          service: Den Clusterdienst auf NODE1 neu starten.
          source: Windows auf NODE1 neu starten.
          target: Windows auf NODE2 neu starten.
        why:
          stop: Der Filtertreiber bleibt auch ohne den Dienst geladen und hält den Quorumdatenträger geöffnet.
          uninstall: Damit entfernen Sie den Filtertreiber, der die Freigabe des Datenträgers verhindert.
          service: Der Treiber gehört zum Dateisystemstapel. Ein Neustart des Clusterdienstes entlädt ihn nicht.
          source: Der deinstallierte Treiber bleibt bis zum Neustart von Windows im Speicher.
          target: NODE2 protokolliert das Ereignis, aber der Treiber ist auf NODE1 geladen.

  - id: 284-node-stays-down-behind-firewall
    objective: 70-284.run-clusters
    point: 284-firewall-between-nodes
    cites: [K-19, K-18]
    handbook: node-software
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1, users: 300 }] }
    steps:
      - fault: { kind: firewall, blocks: [rpc, ping] }
      - wait: 1h
      - expect: { node: NODE2, state: Up }
      - reboot: NODE2
      - wait: 20m
      - expect: { node: NODE2, state: Down }
    goal:
      - within: { time: 30m, expect: { node: NODE2, state: Up } }
      - expect: { group: EVS1, state: Online, owner: NODE1 }
    options:
      - id: rpc
        right: true
        do: [{ heal: { kind: firewall } }, { fault: { kind: firewall, blocks: [ping] } }]
      - { id: ping, do: [{ heal: { kind: firewall } }, { fault: { kind: firewall, blocks: [rpc] } }] }
      - { id: quorum, do: [{ startService: { node: NODE2, switches: /fixquorum } }] }
      - { id: reboot, do: [{ reboot: NODE2 }] }
    text:
      en:
        question: >-
          A new firewall between two data centers separates NODE1 from NODE2 on both cluster networks. It
          allows only UDP port 3343, NetBIOS, and SMB between the nodes. Each site has its own domain
          controller. The cluster ran normally until you restarted NODE2, which now fails to rejoin. EVS1 is
          online on NODE1.

          You need to return NODE2 to the cluster without interrupting EVS1. What should you do?
        options:
          rpc: Allow TCP port 135 and the dynamic RPC ports.
          ping: Allow ICMP echo between the nodes.
          quorum: Start the Cluster service on NODE2 with the /fixquorum switch.
          reboot: Restart NODE2 so that its Cluster service tries again.
        why:
          rpc: Heartbeats keep existing members in the cluster, but a node joins through RPC calls to a member.
          ping: The cluster uses ping to diagnose adapter failures. A node does not need it to join.
          quorum: This switch is for repairing the quorum resource. It does not let a node join a running cluster.
          reboot: The firewall still blocks the same traffic, so the join fails again.
      de:
        question: >-
          Eine neue Firewall zwischen zwei Rechenzentren trennt NODE1 und NODE2 in beiden Clusternetzwerken.
          Sie lässt zwischen den Knoten nur UDP-Port 3343, NetBIOS und SMB zu. Jeder Standort hat einen eigenen
          Domänencontroller. Der Cluster lief fehlerfrei, bis Sie NODE2 neu gestartet haben. Seitdem tritt der
          Knoten nicht mehr bei. EVS1 ist auf NODE1 online.

          Sie müssen NODE2 wieder in den Cluster bringen, ohne EVS1 zu unterbrechen. Was tun Sie?
        options:
          rpc: TCP-Port 135 und die dynamischen RPC-Ports freigeben.
          ping: ICMP-Echo zwischen den Knoten freigeben.
          quorum: Den Clusterdienst auf NODE2 mit dem Parameter /fixquorum starten.
          reboot: NODE2 neu starten, damit der Clusterdienst es erneut versucht.
        why:
          rpc: Taktsignale halten die Mitglieder im Cluster. Für den Beitritt ruft ein Knoten ein Mitglied per RPC auf.
          ping: Mit Ping grenzt der Cluster Adapterausfälle ein. Für den Beitritt ist es nicht erforderlich.
          quorum: Der Parameter dient zur Reparatur der Quorumressource und ermöglicht keinen Beitritt.
          reboot: Die Firewall sperrt weiterhin denselben Verkehr. Der Beitritt scheitert daher wieder.

  - id: 284-store-fails-on-hardened-node
    objective: 70-284.run-clusters
    point: 284-protocol-service-disabled
    cites: [K-36, E-6]
    handbook: node-software
    given: { nodes: [MBX1, MBX2], evs: [{ name: EVS1, owner: MBX1, users: 300 }] }
    steps:
      - run: { line: sc config MSExchangeIS start= disabled, on: MBX2 }
      - move: { group: EVS1, to: MBX2 }
      - wait: 20m
      - expect: { group: EVS1, state: Online, owner: MBX1 }
    exhibit: { kind: clusterLog, node: MBX2, containing: ["1058"], last: 2 }
    goal:
      - move: { group: EVS1, to: MBX2 }
      - wait: 20m
      - expect: { group: EVS1, state: Online, owner: MBX2 }
    options:
      - { id: store, right: true, do: [{ run: { line: sc config MSExchangeIS start= demand, on: MBX2 } }] }
      - { id: attendant, do: [{ run: { line: sc config MSExchangeSA start= auto, on: MBX2 } }] }
      - { id: start, do: [{ run: { line: net start MSExchangeIS, on: MBX2 } }] }
      - { id: owner, do: [{ run: 'cluster res "IS (EVS1)" /addowner:MBX2' }] }
    text:
      en:
        question: >-
          A colleague hardened the passive node MBX2 while EVS1 was running on MBX1. During the next failover
          test, EVS1 does not come online on MBX2 and returns to MBX1. The cluster log contains the entries
          shown in the exhibit.

          You need to make MBX2 able to host EVS1 without undoing the rest of the hardening. Which command
          should you run on MBX2?
        exhibit: Entries in the cluster log on MBX2
        options:
          store: sc config MSExchangeIS start= demand
          attendant: sc config MSExchangeSA start= auto
          start: net start MSExchangeIS
          owner: cluster res "IS (EVS1)" /addowner:MBX2
        why:
          store: With the Manual startup type, the cluster can start the service when the resource comes online.
          attendant: The log names the Information Store. Also, clustered Exchange services must be set to Manual.
          start: A disabled service cannot be started manually either, and the cluster must control this one.
          owner: MBX2 is already a possible owner. Otherwise, it would not have tried to start the resource.
      de:
        question: >-
          Ein Kollege hat den passiven Knoten MBX2 gehärtet, während EVS1 auf MBX1 lief. Beim nächsten
          Failovertest geht EVS1 auf MBX2 nicht online und kehrt zu MBX1 zurück. Sie prüfen das Clusterprotokoll
          (siehe Abbildung).

          EVS1 muss auf MBX2 laufen können, ohne dass Sie die übrige Härtung zurücknehmen. Welchen Befehl
          führen Sie auf MBX2 aus?
        exhibit: Einträge im Clusterprotokoll von MBX2
        options:
          store: sc config MSExchangeIS start= demand
          attendant: sc config MSExchangeSA start= auto
          start: net start MSExchangeIS
          owner: cluster res "IS (EVS1)" /addowner:MBX2
        why:
          store: Mit dem Starttyp „Manuell“ kann der Cluster den Dienst beim Onlineschalten starten.
          attendant: Das Protokoll nennt den Informationsspeicher. Zudem gilt im Cluster der Starttyp „Manuell“.
          start: Ein deaktivierter Dienst lässt sich auch manuell nicht starten. Außerdem steuert ihn der Cluster.
          owner: MBX2 ist bereits möglicher Besitzer. Sonst hätte er nicht versucht, die Ressource zu starten.
