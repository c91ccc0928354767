items:
  - id: 284-service-pack-change-plan
    kind: sequence
    objective: 70-284.run-clusters
    point: rolling-upgrade
    cites: [Y-11, Y-9, Y-10]
    handbook: service-packs
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1, users: 500 }] }
    goal:
      - within: { time: 5m, expect: { group: EVS1, state: Online, owner: NODE2 } }
      - expect: { servicePack: { evs: EVS1 }, is: 2 }
      - expect: { lostUserMinutes: { evs: EVS1 }, atMost: 7500 }
    options:
      - { id: setup, do: [{ setup: { node: NODE2, do: servicePack, number: 2 } }, { wait: 35m }] }
      - id: move
        do: [{ offline: { group: EVS1 } }, { wait: 3m }, { move: { group: EVS1, to: NODE2 } }, { wait: 1m }]
      - { id: upgrade, do: [{ upgradeEvs: EVS1 }] }
      - { id: online, do: [{ online: { group: EVS1 } }] }
    text:
      en:
        question: >-
          You are writing the change plan for Exchange Server 2003 Service Pack 2 (SP2) at a furniture retailer.
          The Exchange Virtual Server EVS1 runs on NODE1, and NODE2 is passive. In your test lab, Setup and the
          restart took half an hour per node. Current backups exist.

          You need to run EVS1 with SP2 on NODE2. Mailboxes must not be unavailable for more than 15 minutes.
          In which order should you perform the actions?
        options:
          setup: Install SP2 on NODE2, and restart the node.
          move: Take the EVS1 group offline, and move it to NODE2.
          upgrade: Run Upgrade Exchange Virtual Server.
          online: Bring the EVS1 group online.
        why:
          setup: Update the passive node first, so that the installation time does not count as downtime.
          move: The virtual server must be offline on an updated node. The outage begins here.
          upgrade: This command records the new version of the virtual server in Active Directory.
          online: The System Attendant can start now that the node and the virtual server have the same version.
      de:
        question: >-
          Für ein Möbelhaus planen Sie die Installation von Exchange Server 2003 Service Pack 2 (SP2). Der
          virtuelle Exchange-Server EVS1 läuft auf NODE1, NODE2 ist passiv. In der Testumgebung dauerten Setup
          und Neustart eine halbe Stunde pro Knoten. Aktuelle Sicherungen liegen vor.

          EVS1 soll mit SP2 auf NODE2 laufen. Die Postfächer dürfen höchstens 15 Minuten ausfallen. In welcher
          Reihenfolge gehen Sie vor?
        options:
          setup: SP2 auf NODE2 installieren und den Knoten neu starten.
          move: Die Gruppe EVS1 offline schalten und auf NODE2 verschieben.
          upgrade: „Virtuellen Exchange-Server aktualisieren“ ausführen.
          online: Die Gruppe EVS1 online schalten.
        why:
          setup: Beginnen Sie mit dem passiven Knoten, damit die Installationsdauer keine Ausfallzeit ist.
          move: Der virtuelle Server muss auf einem aktualisierten Knoten offline sein. Hier beginnt der Ausfall.
          upgrade: Der Befehl trägt die neue Version des virtuellen Servers in Active Directory ein.
          online: Knoten und virtueller Server haben nun dieselbe Version, sodass die Systemaufsicht startet.

  - id: 284-service-pack-setup-does-not-continue
    kind: hotArea
    objective: 70-284.run-clusters
    point: 284-msdtc-required
    cites: [Y-24]
    handbook: service-packs
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1 }] }
    steps:
      - offline: { resource: MSDTC }
      - offline: { resource: Search (EVS1) }
      - offline: { resource: MTA (EVS1) }
      - offline: { resource: HTTP (EVS1) }
      - wait: 5m
    screen:
      node: NODE1
      console: cluster-administrator
      open: [{ press: "ui:button.ok" }, { select: "consoles-cluadmin:folder.resources" }]
    goal:
      - wait: 3m
      - setup: { node: NODE2, do: servicePack, number: 2 }
      - within: { time: 30m, expect: { servicePack: { node: NODE2 }, is: 2 } }
    options:
      - { id: dtc, right: true, at: MSDTC, do: [{ online: { resource: MSDTC } }] }
      - { id: search, at: Search (EVS1), do: [{ online: { resource: Search (EVS1) } }] }
      - { id: mta, at: MTA (EVS1), do: [{ online: { resource: MTA (EVS1) } }] }
      - { id: http, at: HTTP (EVS1), do: [{ online: { resource: HTTP (EVS1) } }] }
    text:
      en:
        question: >-
          You take over a two-node Exchange Server 2003 cluster at a research institute. Your predecessor took
          several resources offline, and users can still open their mailboxes in Outlook. When you run Exchange
          Service Pack 2 Setup on the passive node NODE2, a prerequisite check fails. Your account has the
          required permissions.

          You need to complete Setup without starting any resource that it does not require. Which resource
          should you bring online?
        options:
          dtc: MSDTC
          search: Search (EVS1)
          mta: MTA (EVS1)
          http: HTTP (EVS1)
        why:
          dtc: Setup requires the Distributed Transaction Coordinator, although Exchange runs without it.
          search: This resource provides full-text indexing for the virtual server. Setup does not use it.
          mta: The message transfer agent serves X.400 and Exchange 5.5 connections. Setup does not use it.
          http: This resource provides Outlook Web Access on the active node. Setup does not use it.
      de:
        question: >-
          In einem Forschungsinstitut übernehmen Sie einen Exchange Server 2003-Cluster mit zwei Knoten. Ihr
          Vorgänger hat mehrere Ressourcen offline geschaltet; Outlook funktioniert trotzdem. Auf dem passiven
          Knoten NODE2 scheitert das Setup von Exchange Service Pack 2 an einer Voraussetzung. Ihr Konto hat die
          nötigen Berechtigungen.

          Sie müssen das Setup abschließen, ohne dafür unnötige Ressourcen zu starten. Welche Ressource schalten
          Sie online?
        options:
          dtc: MSDTC
          search: Search (EVS1)
          mta: MTA (EVS1)
          http: HTTP (EVS1)
        why:
          dtc: Das Setup benötigt den Distributed Transaction Coordinator, obwohl Exchange ohne ihn läuft.
          search: Diese Ressource dient der Volltextindizierung. Das Setup verwendet sie nicht.
          mta: Der MTA bedient Verbindungen zu X.400 und Exchange 5.5. Das Setup verwendet ihn nicht.
          http: Diese Ressource stellt Outlook Web Access bereit. Das Setup verwendet sie nicht.

  - id: 284-outage-between-maintenance-weekends
    objective: 70-284.run-clusters
    point: rolling-upgrade
    cites: [Y-11, Y-21, Y-20]
    handbook: service-packs
    given: { nodes: [MX1, MX2], evs: [{ name: POST, owner: MX1 }] }
    steps:
      - setup: { node: MX2, do: servicePack, number: 2 }
      - wait: 1h
      - fault: { kind: power, node: MX1 }
      - wait: 30m
    exhibit: { kind: command, node: MX2, run: ["cluster node", 'cluster resource | find "POST"'] }
    goal:
      - online: { group: POST }
      - within: { time: 15m, expect: { group: POST, state: Online, owner: MX2 } }
    options:
      - { id: upgrade, right: true, do: [{ offline: { group: POST } }, { wait: 2m }, { upgradeEvs: POST }] }
      - { id: threshold, do: [{ set: { group: POST, failover: { threshold: 50, period: 6h } } }] }
      - { id: timeout, do: [{ set: { resource: SA (POST), pendingTimeout: 10m } }] }
      - { id: restart, do: [{ offline: { group: POST } }, { wait: 2m }, { reboot: MX2 }, { wait: 10m }] }
    text:
      en:
        question: >-
          Last weekend, a colleague installed Exchange Server 2003 Service Pack 2 on the passive node MX2,
          restarted it and left the remaining work for next weekend. Today, the system board in the active node
          fails, and nobody can open a mailbox. The exhibit shows the current state. A replacement part will
          arrive in two days.

          You need to restore mailbox access without waiting for the repair. What should you do before you bring
          the POST group online?
        exhibit: Nodes and resources of the cluster
        options:
          upgrade: Take the group offline, and upgrade the virtual server.
          threshold: Raise the group's failover threshold to 50.
          timeout: Raise the pending timeout of the System Attendant to 600 seconds.
          restart: Take the POST group offline, and restart the node MX2.
        why:
          upgrade: MX2 has newer program files than the virtual server. After the upgrade, the versions match.
          threshold: A higher threshold allows more attempts, but each one fails with the same version mismatch.
          timeout: The System Attendant is not starting slowly. It fails because the versions differ.
          restart: A restart does not change the version that Active Directory records for the virtual server.
      de:
        question: >-
          Am letzten Wochenende hat ein Kollege Exchange Server 2003 Service Pack 2 auf dem passiven Knoten MX2
          installiert, ihn neu gestartet und den Rest auf das nächste Wochenende verschoben. Heute fällt die
          Hauptplatine des aktiven Knotens aus, und niemand erreicht sein Postfach (Zustand siehe Abbildung).
          Das Ersatzteil kommt in zwei Tagen.

          Sie müssen den Postfachzugriff wiederherstellen, ohne auf die Reparatur zu warten. Was tun Sie, bevor
          Sie die Gruppe POST online schalten?
        exhibit: Knoten und Ressourcen des Clusters
        options:
          upgrade: Die Gruppe offline schalten und den virtuellen Server aktualisieren.
          threshold: Den Failoverschwellenwert der Gruppe POST auf 50 erhöhen.
          timeout: Das Zeitlimit der Systemaufsicht für ausstehende Vorgänge auf 600 Sekunden erhöhen.
          restart: Die Gruppe POST offline schalten und den Knoten MX2 neu starten.
        why:
          upgrade: MX2 ist neuer als der virtuelle Server. Nach der Aktualisierung stimmen die Versionen überein.
          threshold: Das erlaubt mehr Versuche, die aber alle am selben Versionskonflikt scheitern.
          timeout: Die Systemaufsicht startet nicht zu langsam, sondern scheitert an der abweichenden Version.
          restart: Ein Neustart ändert nichts an der Version des virtuellen Servers in Active Directory.

  - id: 284-risks-before-the-last-node-is-updated
    kind: match
    objective: 70-284.run-clusters
    point: mixed-versions
    cites: [Y-18, Y-13, Y-20]
    handbook: service-packs
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1 }] }
    steps:
      - setup: { node: NODE2, do: servicePack, number: 2 }
      - wait: 35m
      - offline: { group: EVS1 }
      - wait: 3m
      - move: { group: EVS1, to: NODE2 }
      - wait: 1m
      - upgradeEvs: EVS1
      - online: { group: EVS1 }
      - wait: 5m
    options:
      - id: move
        do: [{ move: { group: EVS1, to: NODE1 } }, { wait: 15m }]
        holds:
          - expect: { event: 1069, about: SA (EVS1), since: start }
          - expect: { group: EVS1, state: Online, owner: NODE2 }
      - id: power
        do: [{ fault: { kind: power, node: NODE2 } }, { wait: 15m }]
        holds: [{ never: { for: 1h, expect: { resource: IS (EVS1), state: Online } } }]
      - id: sp1
        do: [{ setup: { node: NODE1, do: servicePack, number: 1 } }, { wait: 35m }]
        holds:
          - expect: { event: 1069, about: SA (EVS1), since: start, count: 0 }
          - expect: { risk: node }
      - id: sp2
        do: [{ setup: { node: NODE1, do: servicePack, number: 2 } }, { wait: 35m }]
        holds:
          - expect: { group: EVS1, state: Online, owner: NODE2 }
          - expect: { risk: node, is: false }
    text:
      en:
        question: >-
          A brewery is halfway through installing Exchange Server 2003 Service Pack 2 (SP2) on its two-node
          cluster. NODE2 has SP2, and the virtual server EVS1 has been upgraded and is online there. NODE1 still
          runs the original release. All failover settings have their default values.

          Your manager asks for a risk assessment. Match each event to its effect on EVS1. Consider each event
          separately.
        options:
          move: An administrator moves EVS1 to NODE1.
          power: NODE2 loses power.
          sp1: An administrator installs SP1 on NODE1.
          sp2: An administrator installs SP2 on NODE1.
        partners:
          move: EVS1 is interrupted and then comes back online automatically.
          power: EVS1 stays unavailable until someone intervenes.
          sp1: EVS1 keeps running and still has no standby node.
          sp2: EVS1 keeps running and has a standby node again.
        why:
          move: The System Attendant fails on the older node, so the group fails over to NODE2.
          power: The group moves to NODE1, where the upgraded virtual server cannot start.
          sp1: SP1 is still earlier than the version of the virtual server, so NODE1 cannot host it.
          sp2: Updating the passive node causes no outage, and both nodes then match the virtual server.
      de:
        question: >-
          Eine Brauerei hat Exchange Server 2003 Service Pack 2 (SP2) erst auf einem ihrer beiden Clusterknoten
          installiert: Auf NODE2 läuft der bereits aktualisierte virtuelle Server EVS1. NODE1 hat noch kein
          Service Pack. Für das Failover gelten die Standardeinstellungen.

          Die IT-Leitung bittet um eine Risikobewertung. Ordnen Sie jedem Ereignis seine Auswirkung auf EVS1 zu.
          Betrachten Sie jedes Ereignis für sich.
        options:
          move: Ein Administrator verschiebt EVS1 auf NODE1.
          power: Bei NODE2 fällt der Strom aus.
          sp1: Ein Administrator installiert SP1 auf NODE1.
          sp2: Ein Administrator installiert SP2 auf NODE1.
        partners:
          move: EVS1 wird unterbrochen und geht dann automatisch wieder online.
          power: EVS1 fällt aus, bis jemand eingreift.
          sp1: EVS1 läuft weiter und hat nach wie vor keinen Reserveknoten.
          sp2: EVS1 läuft weiter und hat wieder einen Reserveknoten.
        why:
          move: Die Systemaufsicht scheitert auf dem älteren Knoten, und die Gruppe kehrt zu NODE2 zurück.
          power: Die Gruppe wechselt auf NODE1, wo der aktualisierte virtuelle Server nicht starten kann.
          sp1: Auch SP1 ist älter als der virtuelle Server. NODE1 kann ihn weiterhin nicht ausführen.
          sp2: Das Setup auf dem passiven Knoten stört den Betrieb nicht. Danach stimmen alle Versionen überein.
