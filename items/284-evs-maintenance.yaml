items:
  - id: 284-stop-smtp-during-virus-outbreak
    objective: 70-284.run-clusters
    point: stop-a-protocol
    cites: [E-6, A-44]
    handbook: evs
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1, users: 500 }] }
    goal:
      - wait: 2m
      - always: { for: 1h, expect: { resource: SMTP (EVS1), stateNot: Online } }
      - expect: { store: { evs: EVS1 }, mounted: true }
    options:
      - { id: offline, right: true, do: [{ offline: { resource: SMTP (EVS1) } }] }
      # The cluster cannot distinguish a service that was stopped externally from one that crashed (E-6).
      - { id: services, do: [{ fault: { kind: crash, resource: SMTP (EVS1) } }] }
      - id: affect
        do:
          - set: { resource: SMTP (EVS1), affectGroup: false }
          - fault: { kind: crash, resource: SMTP (EVS1) }
      - id: period
        do:
          - set: { resource: SMTP (EVS1), period: 1h }
          - fault: { kind: crash, resource: SMTP (EVS1) }
    text:
      en:
        question: >-
          A mass-mailing virus is spreading through your company. The security team asks you to stop SMTP on
          the Exchange Virtual Server EVS1 for about an hour while they update the virus scanners. EVS1 runs
          on NODE1 of a two-node cluster that uses the default settings.

          You need to ensure that SMTP remains stopped for that time, without preventing users from opening
          their mailboxes. What should you do?
        options:
          offline: Take the SMTP resource offline.
          services: Stop the SMTP service in the Services console on NODE1.
          affect: Clear Affect the group for the SMTP resource, and run net stop smtpsvc on NODE1.
          period: Set the SMTP resource's restart period to 3,600 seconds, and stop the service.
        why:
          offline: The cluster leaves an offline resource stopped, and the Information Store does not depend on SMTP.
          services: The cluster detects the stopped service as a resource failure and restarts it.
          affect: Clearing the option prevents a failover, but the cluster still restarts the service.
          period: The period is the time in which restarts are counted. It does not delay a restart.
      de:
        question: >-
          In Ihrem Unternehmen verbreitet sich ein Massenmailvirus. Das Sicherheitsteam bittet Sie, SMTP auf
          dem virtuellen Exchange-Server EVS1 für etwa eine Stunde zu beenden, während es die Virenscanner
          aktualisiert. EVS1 läuft auf NODE1 eines Clusters mit zwei Knoten und Standardeinstellungen.

          SMTP muss so lange beendet bleiben, ohne dass die Benutzer den Zugriff auf ihre Postfächer
          verlieren. Was tun Sie?
        options:
          offline: Die SMTP-Ressource offline schalten.
          services: In der Konsole „Dienste“ den SMTP-Dienst auf NODE1 beenden.
          affect: Für die SMTP-Ressource „Auf die Gruppe auswirken“ deaktivieren und auf NODE1 net stop smtpsvc ausführen.
          period: Den Neustartzeitraum der SMTP-Ressource auf 3.600 Sekunden setzen und den Dienst beenden.
        why:
          offline:
            Eine offline geschaltete Ressource bleibt beendet, und der Informationsspeicher hängt nicht von SMTP
            ab.
          services: Der Cluster wertet den beendeten Dienst als Ressourcenfehler und startet ihn neu.
          affect: Das verhindert ein Failover, aber der Cluster startet den Dienst trotzdem neu.
          period: In diesem Zeitraum zählt der Cluster die Neustarts. Die Einstellung verzögert keinen Neustart.

  - id: 284-stop-exchange-with-one-command
    kind: hotArea
    objective: 70-284.run-clusters
    point: offline-dependents
    cites: [E-11, E-12, R-23]
    handbook: evs-resources
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1, users: 500 }] }
    screen:
      node: NODE1
      console: cluster-administrator
      open: [{ press: "ui:button.ok" }, { select: "consoles-cluadmin:folder.resources" }]
    goal:
      - wait: 5m
      - expect: { resource: IS (EVS1), state: Offline }
      - expect: { resource: SMTP (EVS1), state: Offline }
      - expect: { resource: MTA (EVS1), state: Offline }
      - expect: { resource: SA (EVS1), state: Offline }
      - expect: { resource: Disk (EVS1), state: Online }
      - expect: { resource: Name (EVS1), state: Online }
    options:
      - { id: attendant, right: true, at: SA (EVS1), do: [{ offline: { resource: SA (EVS1) } }] }
      - { id: store, at: IS (EVS1), do: [{ offline: { resource: IS (EVS1) } }] }
      - { id: address, at: IP (EVS1), do: [{ offline: { resource: IP (EVS1) } }] }
      - id: disk
        at: Disk (EVS1)
        do: [{ offline: { resource: Disk (EVS1) } }]
    text:
      en:
        question: >-
          During a maintenance window, a consultant will copy files from the shared disk of EVS1. All Exchange
          services must be stopped during the copy, but the consultant's tool connects to the virtual server
          by name.

          You need to stop every Exchange resource in the group with a single Take Offline command, without
          preventing the copy. Which resource should you select?
        options:
          attendant: SA (EVS1)
          store: IS (EVS1)
          address: IP (EVS1)
          disk: Disk (EVS1)
        why:
          attendant:
            All other Exchange resources depend on the System Attendant. The name and disk that it depends on
            stay online.
          store:
            In Exchange 2003, the protocols, the MTA and the System Attendant keep running without the Information
            Store.
          address: This stops all Exchange resources, but also the network name, so the tool can no longer connect.
          disk: This stops all Exchange resources, but it also makes the files unavailable.
      de:
        question: >-
          In einem Wartungsfenster will ein Berater Dateien vom gemeinsamen Datenträger von EVS1 kopieren.
          Dabei darf kein Exchange-Dienst laufen. Das Kopierprogramm verbindet sich jedoch über den Namen mit
          dem virtuellen Server.

          Sie müssen alle Exchange-Ressourcen der Gruppe mit einem einzigen Befehl „Offline schalten“ beenden,
          ohne das Kopieren zu verhindern. Welche Ressource wählen Sie aus?
        options:
          attendant: SA (EVS1)
          store: IS (EVS1)
          address: IP (EVS1)
          disk: Disk (EVS1)
        why:
          attendant:
            Alle übrigen Exchange-Ressourcen hängen von der Systemaufsicht ab. Name und Datenträger bleiben
            online.
          store: In Exchange 2003 laufen SMTP, HTTP, MTA und Systemaufsicht auch ohne den Informationsspeicher weiter.
          address:
            Das beendet alle Exchange-Ressourcen, aber auch den Netzwerknamen. Das Kopierprogramm kann sich
            dann nicht mehr verbinden.
          disk: Das beendet alle Exchange-Ressourcen, aber auch die Dateien sind dann nicht mehr erreichbar.

  - id: 284-impact-of-offline-resources
    kind: match
    objective: 70-284.run-clusters
    point: offline-dependents
    cites: [R-23, E-11, E-16]
    handbook: evs-resources
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1, users: 500 }] }
    options:
      - id: address
        do: [{ offline: { resource: IP (EVS1) } }, { wait: 5m }]
        holds:
          - expect: { resource: SA (EVS1), state: Offline }
          - expect: { resource: Name (EVS1), state: Offline }
          - expect: { resource: Disk (EVS1), state: Online }
      - id: disk
        do: [{ offline: { resource: Disk (EVS1) } }, { wait: 5m }]
        holds:
          - expect: { resource: SA (EVS1), state: Offline }
          - expect: { resource: Name (EVS1), state: Online }
      - id: store
        do: [{ offline: { resource: IS (EVS1) } }, { wait: 5m }]
        holds:
          - expect: { store: { evs: EVS1 }, mounted: false }
          - expect: { resource: SMTP (EVS1), state: Online }
      - id: http
        do: [{ offline: { resource: HTTP (EVS1) } }, { wait: 5m }]
        holds:
          - expect: { store: { evs: EVS1 }, mounted: true }
          - expect: { resource: SMTP (EVS1), state: Online }
    text:
      en:
        question: >-
          Your change advisory board requires an impact statement for each maintenance task on the Exchange
          Server 2003 cluster. Four planned tasks each require you to take one resource of the Exchange
          Virtual Server offline. The resources have their default dependencies, and all databases are on one
          disk.

          Match each resource to the impact of taking it offline.
        options:
          address: IP Address
          disk: Physical Disk
          store: Information Store
          http: HTTP virtual server
        partners:
          address: All Exchange resources stop, and the network name goes offline.
          disk: All Exchange resources stop, but the network name stays online.
          store: Outlook users lose mailbox access, but SMTP stays online.
          http: Outlook users on the LAN keep working, and SMTP stays online.
        why:
          address: The network name depends on the IP address, and the System Attendant depends on the name.
          disk: The System Attendant depends on the disk, but the network name does not.
          store: In Exchange 2003, SMTP depends on the System Attendant instead of the store.
          http: No resource depends on HTTP, so only web-based access is affected.
      de:
        question: >-
          Ihr Änderungsausschuss verlangt für jede Wartung am Exchange Server 2003-Cluster eine Beschreibung
          der Auswirkungen. Für vier geplante Arbeiten müssen Sie jeweils eine Ressource des virtuellen
          Exchange-Servers offline schalten. Es gelten die Standardabhängigkeiten, und alle Datenbanken
          befinden sich auf einem Datenträger.

          Ordnen Sie jeder Ressource die Auswirkung des Offlineschaltens zu.
        options:
          address: IP-Adresse
          disk: Physikalischer Datenträger
          store: Informationsspeicher
          http: Virtueller HTTP-Server
        partners:
          address: Alle Exchange-Ressourcen und der Netzwerkname gehen offline.
          disk: Alle Exchange-Ressourcen gehen offline, der Netzwerkname bleibt online.
          store: Outlook-Benutzer verlieren den Postfachzugriff, SMTP bleibt online.
          http: Outlook-Benutzer im LAN arbeiten weiter, SMTP bleibt online.
        why:
          address: Der Netzwerkname hängt von der IP-Adresse ab, die Systemaufsicht wiederum vom Namen.
          disk: Die Systemaufsicht hängt vom Datenträger ab, der Netzwerkname nicht.
          store: In Exchange 2003 hängt SMTP von der Systemaufsicht ab, nicht vom Informationsspeicher.
          http: Von HTTP hängt keine Ressource ab; betroffen ist nur der Webzugriff.

  - id: 284-firmware-update-on-active-node
    kind: sequence
    objective: 70-284.run-clusters
    point: pause-and-resume
    cites: [N-11, N-7, N-9]
    handbook: rolling-upgrade
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1, users: 500 }] }
    goal:
      - expect: { event: 6005, on: NODE1 }
      - expect: { node: NODE1, state: Up }
      - expect: { group: EVS1, owner: NODE1, state: Online }
    options:
      - { id: drain, do: [{ pause: NODE1 }, { move: { group: EVS1, to: NODE2 } }, { wait: 5m }] }
      - id: update
        do: [{ expect: { node: NODE1, state: Paused } }, { reboot: NODE1 }, { wait: 10m }]
      - { id: resume, do: [{ resume: NODE1 }, { wait: 1m }] }
      - { id: back, do: [{ move: { group: EVS1, to: NODE1 } }, { wait: 5m }] }
    text:
      en:
        question: >-
          You need to update the firmware of NODE1, which currently hosts EVS1 in a two-node Exchange Server
          2003 cluster. The update requires a restart. NODE1 must not accept any groups until the update is
          complete, and EVS1 must be running on NODE1 again at the end of the maintenance window.

          In which order should you perform the actions?
        options:
          drain: Pause NODE1, and move EVS1 to NODE2.
          update: Install the firmware, and restart NODE1.
          resume: Resume NODE1 in Cluster Administrator.
          back: Move EVS1 from NODE2 to NODE1.
        why:
          drain: Pausing keeps groups from moving to the node, but you must move its current groups yourself.
          update: The node can now restart without affecting users. It remains paused afterward.
          resume: A restart does not clear the Paused state, so you must resume the node.
          back: The move is possible only after the node has been resumed.
      de:
        question: >-
          In einem Exchange Server 2003-Cluster mit zwei Knoten läuft EVS1 derzeit auf NODE1. Sie müssen die
          Firmware dieses Knotens aktualisieren. Das Update erfordert einen Neustart. Bis es abgeschlossen
          ist, darf NODE1 keine Gruppen übernehmen. Am Ende des Wartungsfensters soll EVS1 wieder auf NODE1
          laufen.

          In welcher Reihenfolge gehen Sie vor?
        options:
          drain: NODE1 anhalten und EVS1 auf NODE2 verschieben.
          update: Die Firmware installieren und NODE1 neu starten.
          resume: NODE1 in der Clusterverwaltung fortsetzen.
          back: EVS1 von NODE2 auf NODE1 verschieben.
        why:
          drain:
            Ein angehaltener Knoten übernimmt keine Gruppen. Seine aktuellen Gruppen müssen Sie aber selbst
            verschieben.
          update: Der Neustart trifft jetzt keine Benutzer. Der Knoten bleibt danach angehalten.
          resume: Ein Neustart hebt den Status „Angehalten“ nicht auf; Sie müssen den Knoten fortsetzen.
          back: Das Verschieben ist erst möglich, nachdem der Knoten fortgesetzt wurde.

  - id: 284-repeated-restarts-of-preferred-owner
    kind: multiple
    objective: 70-284.run-clusters
    point: pause-and-resume
    cites: [N-7, N-9, P-24]
    handbook: failback
    stated: [quorumOwner]
    given:
      nodes: [NODE1, NODE2]
      evs: [{ name: EVS1, owner: NODE1, users: 500, preferredOwners: [NODE1], failback: immediate }]
    steps:
      - move: { group: EVS1, to: NODE2 }
      - wait: 5m
    goal:
      - reboot: NODE1
      - always: { for: 15m, expect: { group: EVS1, owner: NODE2, state: Online } }
      - reboot: NODE1
      - always: { for: 15m, expect: { group: EVS1, owner: NODE2, state: Online } }
    options:
      - { id: pause, right: true, do: [{ pause: NODE1 }] }
      - { id: prevent, right: true, do: [{ set: { group: EVS1, failback: prevent } }] }
      - { id: stop, do: [{ stopService: NODE1 }, { wait: 1m }] }
      - { id: second, do: [{ set: { group: EVS1, preferredOwners: [NODE1, NODE2] } }] }
      - { id: core, do: [{ move: { group: Cluster Group, to: NODE2 } }, { wait: 2m }] }
    text:
      en:
        question: >-
          NODE1 is the only preferred owner of EVS1, and the group is configured for immediate failback. You
          have moved EVS1 to NODE2 so that a technician can diagnose a hardware problem in NODE1, which still
          owns the Cluster Group. The technician will restart Windows on NODE1 several times during business
          hours.

          You need to ensure that these restarts do not interrupt users. What should you do? Each correct
          answer presents a complete solution. (Choose two.)
        options:
          pause: Pause NODE1 in Cluster Administrator.
          prevent: Select Prevent failback for the group.
          stop: Stop the Cluster service on NODE1.
          second: Add NODE2 as the second preferred owner.
          core: Move the Cluster Group to NODE2.
        why:
          pause: A paused node is not a failback target, and it stays paused after each restart.
          prevent: The group then remains on NODE2 until you move it.
          stop: The service starts automatically at the next restart. NODE1 then rejoins, and the group fails back.
          second: NODE1 still ranks higher, so the group fails back each time NODE1 rejoins.
          core: Each group has its own failback policy, so EVS1 still returns to NODE1 after a restart.
      de:
        question: >-
          NODE1 ist der einzige bevorzugte Besitzer von EVS1, und für die Gruppe ist sofortiges Failback
          eingestellt. Sie haben EVS1 auf NODE2 verschoben, damit ein Techniker ein Hardwareproblem von NODE1
          untersuchen kann. Die Clustergruppe läuft noch auf NODE1. Der Techniker wird Windows auf NODE1
          während der Arbeitszeit mehrmals neu starten.

          Diese Neustarts dürfen für die Benutzer keine Unterbrechung verursachen. Was tun Sie? Jede richtige
          Antwort ist eine vollständige Lösung. (Wählen Sie zwei Antworten.)
        options:
          pause: NODE1 in der Clusterverwaltung anhalten.
          prevent: Für die Gruppe „Failback nicht zulassen“ wählen.
          stop: Den Clusterdienst auf NODE1 beenden.
          second: NODE2 als zweiten bevorzugten Besitzer eintragen.
          core: Die Clustergruppe auf NODE2 verschieben.
        why:
          pause: Ein angehaltener Knoten ist kein Failbackziel und bleibt auch nach jedem Neustart angehalten.
          prevent: Die Gruppe bleibt dann auf NODE2, bis Sie sie verschieben.
          stop: Der Dienst startet beim nächsten Neustart automatisch. NODE1 tritt wieder bei, und das Failback beginnt.
          second: NODE1 hat weiterhin Vorrang, sodass die Gruppe bei jedem Beitritt zurückkehrt.
          core: Jede Gruppe hat ihre eigene Failbackrichtlinie. EVS1 kehrt nach einem Neustart trotzdem zu NODE1 zurück.

  - id: 284-partially-online-after-maintenance
    objective: 70-284.run-clusters
    point: bring-group-online
    cites: [E-31, E-6, R-20]
    handbook: group-states
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1, users: 500 }] }
    steps:
      - offline: { resource: SA (EVS1) }
      - wait: 5m
      - online: { resource: SA (EVS1) }
      - wait: 5m
    exhibit: { kind: command, node: NODE1, run: [cluster res] }
    goal:
      - within: { time: 5m, expect: { group: EVS1, state: Online } }
    options:
      - { id: group, right: true, do: [{ run: cluster group EVS1 /online }] }
      - { id: store, do: [{ run: 'cluster res "IS (EVS1)" /online' }] }
      - { id: smtp, do: [{ run: 'cluster res "SMTP (EVS1)" /online' }] }
      - { id: move, do: [{ run: "cluster group EVS1 /move" }] }
    text:
      en:
        question: >-
          Early this morning, a colleague took several resources of EVS1 offline for maintenance. The work is
          finished, and the colleague reports that the server is running again. However, users cannot open
          their mailboxes, and no mail is arriving from the Internet. You check the cluster as shown in the
          exhibit.

          You need to restore all Exchange services with the least administrative effort. Which command should
          you run?
        exhibit: Resource states after the maintenance
        options:
          group: cluster group EVS1 /online
          store: cluster res "IS (EVS1)" /online
          smtp: cluster res "SMTP (EVS1)" /online
          move: cluster group EVS1 /move
        why:
          group: This starts every offline resource in the group in dependency order.
          store: This restores mailbox access, but SMTP, HTTP and the other resources remain offline.
          smtp: In Exchange 2003, SMTP does not depend on the Information Store, so the store stays offline.
          move: A move preserves the state of each resource, so the same resources are offline on NODE2.
      de:
        question: >-
          Ein Kollege hat heute früh mehrere Ressourcen von EVS1 für eine Wartung offline geschaltet. Die
          Arbeiten sind beendet, und er meldet, der Server laufe wieder. Die Benutzer können ihre Postfächer
          jedoch nicht öffnen, und aus dem Internet kommen keine E-Mails an. Sie prüfen den Cluster (siehe
          Abbildung).

          Sie müssen alle Exchange-Dienste mit möglichst geringem Aufwand wiederherstellen. Welchen Befehl
          führen Sie aus?
        exhibit: Status der Ressourcen nach der Wartung
        options:
          group: cluster group EVS1 /online
          store: cluster res "IS (EVS1)" /online
          smtp: cluster res "SMTP (EVS1)" /online
          move: cluster group EVS1 /move
        why:
          group: Der Befehl startet alle Ressourcen der Gruppe, die offline sind, in der Reihenfolge ihrer
            Abhängigkeiten.
          store: Die Postfächer sind dann erreichbar, aber SMTP, HTTP und die übrigen Ressourcen bleiben offline.
          smtp: In Exchange 2003 hängt SMTP nicht vom Informationsspeicher ab. Dieser bleibt daher offline.
          move: Beim Verschieben bleibt der Status der Ressourcen erhalten; auf NODE2 sind dieselben Ressourcen offline.

  - id: 284-restart-store-for-new-setting
    objective: 70-284.run-clusters
    point: offline-dependents
    cites: [E-21, E-16, E-6]
    handbook: evs-resources
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1, users: 500 }] }
    goal:
      - always: { for: 4m, expect: { resource: SMTP (EVS1), state: Online } }
      - expect: { resource: IS (EVS1), state: Offline }
      - online: { group: EVS1 }
      - within: { time: 5m, expect: { group: EVS1, state: Online } }
    options:
      - { id: store, right: true, do: [{ offline: { resource: IS (EVS1) } }] }
      - { id: attendant, do: [{ offline: { resource: SA (EVS1) } }] }
      - id: dismount
        do:
          - systemManager: { do: dismountStore, server: EVS1 }
          - systemManager: { do: dismountStore, server: EVS1, store: Public Folder Store (EVS1) }
      - { id: move, do: [{ move: { group: EVS1, to: NODE2 } }] }
    text:
      en:
        question: >-
          You have changed a setting that the Microsoft Exchange Information Store service reads only at
          startup. The service belongs to EVS1, the only Exchange Virtual Server in an Exchange Server 2003
          cluster. Users have been told to expect a short interruption, but an order processing application
          connects to EVS1 over SMTP continuously.

          You need to apply the new setting without taking the SMTP resource offline. What should you do
          first?
        options:
          store: Take the Information Store resource offline.
          attendant: Take the System Attendant resource offline.
          dismount: Dismount every store in Exchange System Manager.
          move: Move the EVS1 group to the passive node.
        why:
          store: In Exchange 2003, the protocol resources do not depend on the store, so SMTP stays online.
          attendant: SMTP depends on the System Attendant and would go offline with it.
          dismount: Dismounting closes the databases, but the service keeps running and does not read the setting.
          move: The service starts again on the other node, but a move takes every resource offline, including
            SMTP.
      de:
        question: >-
          Sie haben eine Einstellung geändert, die der Dienst Microsoft Exchange-Informationsspeicher nur beim
          Start liest. Der Dienst gehört zu EVS1, dem einzigen virtuellen Exchange-Server eines Exchange
          Server 2003-Clusters. Die Benutzer sind auf eine kurze Unterbrechung vorbereitet, aber die
          Auftragsverarbeitung verbindet sich ständig per SMTP mit EVS1.

          Die neue Einstellung muss wirksam werden, ohne dass die SMTP-Ressource offline geht. Was tun Sie
          zuerst?
        options:
          store: Die Informationsspeicherressource offline schalten.
          attendant: Die Systemaufsichtsressource offline schalten.
          dismount: Im Exchange-System-Manager die Bereitstellung aller Speicher aufheben.
          move: Die Gruppe EVS1 auf den passiven Knoten verschieben.
        why:
          store: In Exchange 2003 hängen die Protokollressourcen nicht vom Informationsspeicher ab; SMTP bleibt online.
          attendant: SMTP hängt von der Systemaufsicht ab und ginge mit ihr offline.
          dismount: Das schließt die Datenbanken. Der Dienst läuft aber weiter und liest die Einstellung nicht neu.
          move: Der Dienst startet auf dem anderen Knoten neu, aber beim Verschieben gehen alle Ressourcen
            offline, auch SMTP.

  - id: 284-second-evs-reported-critical
    objective: 70-284.run-clusters
    point: 284-one-mta-per-cluster
    cites: [E-72, L-19]
    handbook: evs-settings
    given:
      nodes: [NODE1, NODE2, NODE3]
      evs: [{ name: EVS1, owner: NODE1, users: 900 }, { name: EVS2, owner: NODE2, users: 700 }]
    exhibit:
      kind: console
      node: NODE1
      console: exchange-system-manager
      open:
        - open: consoles-esm:place.tools
        - open: consoles-esm:place.monitoring
        - select: consoles-esm:place.status
    goal:
      - wait: 5m
      - expect: { monitoring: { evs: EVS2 }, status: available }
      - expect: { monitoring: { evs: EVS1 }, status: available }
      - expect: { lostUserMinutes: { evs: EVS2 }, is: 0 }
    options:
      - {
          id: unwatch,
          right: true,
          do: [{ systemManager: { do: setMonitoring, server: EVS2, watchMta: false } }],
        }
      - id: create
        do:
          - create:
              resource:
                { name: MTA (EVS2), type: Microsoft Exchange Message Transfer Agent, dependsOn: [SA (EVS2)] }
              group: EVS2
          - online: { group: EVS2 }
      - { id: move, do: [{ move: { group: EVS2, to: NODE3 } }] }
      - { id: owner, do: [{ set: { resource: MTA (EVS1), possibleOwners: [NODE1, NODE2, NODE3] } }] }
    text:
      en:
        question: >-
          You recently added a second Exchange Virtual Server, EVS2, to a three-node cluster. It runs on
          NODE2. Since then, Exchange System Manager has reported the status shown in the exhibit. Cluster
          Administrator shows all resources as online, and users on both servers can send and receive mail.

          You need to clear this status without interrupting users. What should you do?
        exhibit:
          The Status list in Exchange System Manager. EVS1 is Available. EVS2 is Critical, and its stopped
          service is Microsoft Exchange MTA Stacks.
        options:
          unwatch: Remove the MTA from the services monitored on EVS2.
          create: Create an MTA resource in the EVS2 resource group.
          move: Move the EVS2 resource group to the passive node, NODE3.
          owner: Make every node a possible owner of the MTA resource.
        why:
          unwatch: Only the first EVS in a cluster has an MTA. On the others, the default monitor raises a false alarm.
          create: A cluster supports only one MTA, and it already belongs to EVS1.
          move: The move disconnects users, and EVS2 has no MTA on NODE3 either.
          owner: The MTA runs only where its own group, EVS1, runs. The owner list does not start a second instance.
      de:
        question: >-
          Sie haben einem Cluster mit drei Knoten kürzlich einen zweiten virtuellen Exchange-Server
          hinzugefügt: EVS2 auf NODE2. Seitdem meldet der Exchange-System-Manager ein Problem (siehe
          Abbildung). In der Clusterverwaltung sind alle Ressourcen online, und die Benutzer beider Server
          können E-Mails senden und empfangen.

          Sie müssen die Meldung beseitigen, ohne den Betrieb zu unterbrechen. Was tun Sie?
        exhibit:
          Die Liste „Status“ im Exchange-System-Manager. EVS1 ist verfügbar. EVS2 ist kritisch; als beendeter
          Dienst ist Microsoft Exchange-MTA-Stacks angegeben.
        options:
          unwatch: Den MTA aus der Liste der überwachten Dienste von EVS2 entfernen.
          create: In der Ressourcengruppe EVS2 eine MTA-Ressource erstellen.
          move: Die Ressourcengruppe EVS2 auf NODE3 verschieben.
          owner: Alle Knoten zu möglichen Besitzern der MTA-Ressource machen.
        why:
          unwatch:
            Nur der erste EVS eines Clusters hat einen MTA. Auf den übrigen löst die Standardüberwachung einen
            Fehlalarm aus.
          create: Ein Cluster unterstützt nur einen MTA, und der gehört bereits zu EVS1.
          move: Das Verschieben trennt die Benutzer, und auch auf NODE3 hat EVS2 keinen MTA.
          owner: Der MTA läuft nur dort, wo seine Gruppe EVS1 läuft. Die Besitzerliste startet keine zweite Instanz.

  - id: 284-failing-fan-in-active-node
    objective: 70-284.run-clusters
    cites: [C-3, P-33, N-6]
    handbook: cluster-exe
    given: { nodes: [SRV-A, SRV-B], evs: [{ name: MAIL1, owner: SRV-A, users: 500 }] }
    goal:
      - within: { time: 5m, expect: { group: MAIL1, owner: SRV-B, state: Online } }
      - expect: { node: SRV-A, service: Running }
    options:
      - { id: move, right: true, do: [{ run: "cluster group MAIL1 /moveto:SRV-B" }] }
      - { id: pause, do: [{ run: cluster node SRV-A /pause }] }
      - { id: owners, do: [{ run: "cluster group MAIL1 /setowners:SRV-B" }] }
      - { id: stop, do: [{ run: cluster node SRV-A /stop }] }
    text:
      en:
        question: >-
          Hardware monitoring reports a failing fan in SRV-A, which hosts the Exchange Virtual Server MAIL1.
          The other node, SRV-B, is healthy. A replacement fan will arrive tomorrow. Failback is prevented for
          the group.

          You need to transfer the Exchange workload to SRV-B now. Your solution must leave SRV-A available as
          a failover target until the repair. Which command should you run?
        options:
          move: cluster group MAIL1 /moveto:SRV-B
          pause: cluster node SRV-A /pause
          owners: cluster group MAIL1 /setowners:SRV-B
          stop: cluster node SRV-A /stop
        why:
          move: The resources stop cleanly and start on SRV-B, and SRV-A remains an active member.
          pause: In Windows Server 2003, a paused node keeps its groups. It also stops being a failover target.
          owners: This sets the preferred owner, but it does not move the group.
          stop: The group moves, but a node whose Cluster service is stopped cannot take it over again.
      de:
        question: >-
          Die Hardwareüberwachung meldet einen defekten Lüfter in SRV-A, auf dem der virtuelle Exchange-Server
          MAIL1 läuft. Der zweite Knoten, SRV-B, ist intakt. Das Ersatzteil kommt morgen. Für die Gruppe ist
          kein Failback zugelassen.

          Sie müssen Exchange jetzt auf SRV-B verlagern. SRV-A muss bis zur Reparatur als Failoverziel
          verfügbar bleiben. Welchen Befehl führen Sie aus?
        options:
          move: cluster group MAIL1 /moveto:SRV-B
          pause: cluster node SRV-A /pause
          owners: cluster group MAIL1 /setowners:SRV-B
          stop: cluster node SRV-A /stop
        why:
          move: Die Ressourcen werden ordnungsgemäß beendet und auf SRV-B gestartet. SRV-A bleibt aktives Mitglied.
          pause: Unter Windows Server 2003 behält ein angehaltener Knoten seine Gruppen. Außerdem ist er kein
            Failoverziel mehr.
          owners: Das legt den bevorzugten Besitzer fest, verschiebt die Gruppe aber nicht.
          stop: Die Gruppe wechselt zwar, aber ohne laufenden Clusterdienst kann SRV-A sie nicht wieder übernehmen.

  - id: 284-unexplained-early-morning-failover
    objective: 70-284.run-clusters
    cites: [A-16, V-25]
    handbook: events
    stated: [quorumOwner]
    given:
      nodes: [NODE1, NODE2]
      quorum: { kind: disk, owner: NODE2 }
      evs: [{ name: EVS1, owner: NODE1, users: 500 }]
    steps:
      - fault: { kind: hba, node: NODE1 }
      - wait: 10m
      - expect: { group: EVS1, owner: NODE2, state: Online }
    exhibit: { kind: events, node: NODE1, log: System, ids: [1069, 1153], last: 2 }
    goal:
      - wait: 5m
      - move: { group: EVS1, to: NODE1 }
      - within: { time: 10m, expect: { group: EVS1, owner: NODE1, state: Online } }
    options:
      - { id: path, right: true, do: [{ heal: { kind: hba, node: NODE1 } }] }
      - { id: lun, do: [{ heal: { kind: disk, resource: Disk (EVS1) } }] }
      - { id: full, do: [{ heal: { kind: logDriveFull, evs: EVS1 } }] }
      - { id: heartbeat, do: [{ heal: { kind: cable, node: NODE1, network: private } }] }
    text:
      en:
        question: >-
          When you arrive at work, you find that EVS1 has failed over from NODE1 to NODE2, which was already
          the quorum owner. All resources came online on NODE2 at the first attempt, and all stores are
          mounted. Both nodes are up. The System log on NODE1 contains the events shown in the exhibit.

          What is the most likely cause of the failover?
        exhibit: Cluster events from the System log on NODE1
        options:
          path: The HBA in NODE1 has failed.
          lun: The array's LUN for EVS1 has failed.
          full: The transaction log drive for EVS1 is full.
          heartbeat: The heartbeat cable of NODE1 is unplugged.
        why:
          path: The disk failed on one node and works on the other, which points to that node's storage path.
          lun: A failed LUN would prevent the disk from coming online on NODE2 as well.
          full: A full log drive dismounts stores, but the disk resource stays online and the group does not move.
          heartbeat: A lost heartbeat connection causes network events. It does not cause a disk resource to fail.
      de:
        question: >-
          Bei Arbeitsbeginn stellen Sie fest, dass EVS1 per Failover von NODE1 zu NODE2 gewechselt ist. NODE2
          war bereits Besitzer des Quorums. Dort gingen alle Ressourcen auf Anhieb online, und alle
          Informationsspeicher sind bereitgestellt. Beide Knoten sind aktiv. Sie prüfen das Systemprotokoll
          von NODE1 (siehe Abbildung).

          Was ist die wahrscheinlichste Ursache des Failovers?
        exhibit: Clusterereignisse aus dem Systemprotokoll von NODE1
        options:
          path: Der Speicher-Hostbusadapter in NODE1 ist ausgefallen.
          lun: Die LUN für EVS1 ist ausgefallen.
          full: Das Laufwerk mit den Transaktionsprotokollen von EVS1 ist voll.
          heartbeat: An NODE1 ist das Kabel zum Taktnetzwerk abgezogen.
        why:
          path: Der Datenträger fiel auf einem Knoten aus und funktioniert auf dem anderen. Das deutet auf den
            Speicherpfad dieses Knotens hin.
          lun: Bei einer defekten LUN ginge der Datenträger auch auf NODE2 nicht online.
          full:
            Ein volles Protokolllaufwerk hebt die Bereitstellung von Speichern auf. Die Datenträgerressource bleibt
            online, und die Gruppe wechselt nicht.
          heartbeat: Eine unterbrochene Taktverbindung erzeugt Netzwerkereignisse, aber keinen Fehler einer
            Datenträgerressource.
