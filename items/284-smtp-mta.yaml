items:
  - id: 284-field-engineers-cannot-send
    objective: 70-284.protocols
    point: stop-a-protocol
    cites: [E-6, E-16]
    handbook: evs-resources
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1 }] }
    steps:
      - run: { line: sc config POP3Svc start= demand, on: NODE1 }
      - run: { line: sc config POP3Svc start= demand, on: NODE2 }
      - create:
          group: EVS1
          resource:
            { name: POP3 (EVS1), type: Microsoft Exchange POP3 Server Instance, dependsOn: [SA (EVS1)] }
      - online: { resource: POP3 (EVS1) }
      - offline: { resource: SMTP (EVS1) }
      - wait: 2m
    exhibit: { kind: command, node: NODE1, run: ['netstat -an | find "10.1.1.1:" | find "LISTENING"'] }
    goal:
      - wait: 5m
      - run: telnet EVS1 25
      - expect: { usersWithMail: {}, atLeast: 100 }
    options:
      - { id: smtp, right: true, do: [{ online: { resource: SMTP (EVS1) } }] }
      - id: service
        do: [{ run: { line: sc config SMTPSVC start= auto, on: NODE1 } }]
      - id: routing
        do:
          - offline: { resource: Routing (EVS1) }
          - wait: 1m
          - online: { resource: Routing (EVS1) }
      - id: mta
        do:
          - offline: { resource: MTA (EVS1) }
          - wait: 1m
          - online: { resource: MTA (EVS1) }
    text:
      en:
        question: >-
          Field engineers at a utility company use Outlook Express with the Exchange Virtual Server EVS1,
          whose IP address is 10.1.1.1. Since last night's maintenance, they can download messages, but every
          attempt to send ends in a connection error. You run the command shown in the exhibit on the active
          node.

          You need to restore sending without a failover. What should you do?
        exhibit: Listening TCP ports at the address of EVS1
        options:
          smtp: Bring the SMTP virtual server resource online.
          service: Set the SMTP service on the active node to Automatic.
          routing: Restart the Routing Service resource.
          mta: Restart the Message Transfer Agent resource.
        why:
          smtp: Internet mail clients send through SMTP, and nothing is listening on port 25.
          service: >-
            The cluster controls the SMTP virtual server of EVS1. It does not listen while its resource is
            offline.
          routing: The Routing Service is listening on port 691. It does not accept client connections.
          mta: The MTA is listening on port 102. It handles X.400 and Exchange 5.5 traffic, not client submissions.
      de:
        question: >-
          Die Außendiensttechniker eines Energieversorgers nutzen Outlook Express mit dem virtuellen
          Exchange-Server EVS1 (IP-Adresse 10.1.1.1). Seit der Wartung gestern Abend können sie Nachrichten
          abrufen, doch jeder Sendeversuch endet mit einem Verbindungsfehler. Sie führen auf dem aktiven
          Knoten den abgebildeten Befehl aus.

          Sie müssen das Senden ohne Failover wiederherstellen. Was tun Sie?
        exhibit: Offene TCP-Ports an der Adresse von EVS1
        options:
          smtp: Die Ressource des virtuellen SMTP-Servers online schalten.
          service: Den Starttyp des SMTP-Dienstes auf dem aktiven Knoten auf „Automatisch“ setzen.
          routing: Die Ressource des Routingdienstes neu starten.
          mta: Die Ressource des Message Transfer Agent (MTA) neu starten.
        why:
          smtp: Internet-Mailclients senden über SMTP, und Port 25 ist nicht geöffnet.
          service: >-
            Den virtuellen SMTP-Server von EVS1 steuert der Cluster. Solange die Ressource offline ist, bleibt
            Port 25 geschlossen.
          routing: Der Routingdienst ist an Port 691 erreichbar. Clients verbinden sich nicht mit ihm.
          mta: Der MTA ist an Port 102 erreichbar. Er bedient X.400 und Exchange 5.5, aber keine Clients.

  - id: 284-worm-outbreak
    kind: hotArea
    objective: 70-284.protocols
    point: stop-a-protocol
    cites: [E-6, E-7, R-23]
    handbook: evs-resources
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1 }] }
    screen:
      { node: NODE1, console: cluster-administrator, open: [{ press: "ui:button.ok" }, { select: EVS1 }] }
    goal:
      - wait: 3m
      - refused: { step: { run: telnet EVS1 102 } }
      - run: telnet EVS1 25
      - expect: { store: { evs: EVS1 }, mounted: true }
    options:
      - { id: mta, right: true, at: MTA (EVS1), do: [{ offline: { resource: MTA (EVS1) } }] }
      - { id: smtp, at: SMTP (EVS1), do: [{ offline: { resource: SMTP (EVS1) } }] }
      - { id: routing, at: Routing (EVS1), do: [{ offline: { resource: Routing (EVS1) } }] }
      - { id: attendant, at: SA (EVS1), do: [{ offline: { resource: SA (EVS1) } }] }
    text:
      en:
        question: >-
          A mass-mailing worm has infected a subsidiary that still runs Exchange Server 5.5. The subsidiary
          sends all of its messages to the Exchange Virtual Server EVS1 through an X.400 connector. Removing
          the worm will take about two hours.

          You need to stop EVS1 from accepting connections from the subsidiary during that time. Users on EVS1
          must still be able to open their mailboxes and receive Internet email. Which resource should you
          take offline?
        options:
          mta: MTA (EVS1)
          smtp: SMTP (EVS1)
          routing: Routing (EVS1)
          attendant: SA (EVS1)
        why:
          mta: The Message Transfer Agent handles X.400 connections. Neither SMTP nor the store depends on it.
          smtp: This stops Internet email, but the X.400 connector does not use SMTP.
          routing: The Routing Service maintains route information. The MTA keeps accepting connections without it.
          attendant: This stops the MTA, but the Information Store and SMTP also depend on the System Attendant.
      de:
        question: >-
          Ein Massenmailwurm hat eine Tochtergesellschaft befallen, die noch Exchange Server 5.5 einsetzt.
          Deren Server übermittelt alle Nachrichten über einen X.400-Connector an den virtuellen Exchange-Server
          EVS1. Das Entfernen des Wurms wird etwa zwei Stunden dauern.

          In dieser Zeit darf EVS1 keine Verbindungen der Tochtergesellschaft annehmen. Die Benutzer von EVS1
          müssen weiterhin ihre Postfächer öffnen und E-Mails aus dem Internet empfangen können. Welche
          Ressource schalten Sie offline?
        options:
          mta: MTA (EVS1)
          smtp: SMTP (EVS1)
          routing: Routing (EVS1)
          attendant: SA (EVS1)
        why:
          mta: Der Message Transfer Agent bedient X.400-Verbindungen. Weder SMTP noch der Informationsspeicher hängt von ihm ab.
          smtp: Das unterbricht den Empfang aus dem Internet. Der X.400-Connector verwendet SMTP aber nicht.
          routing: Der Routingdienst verwaltet Routeninformationen. Der MTA nimmt auch ohne ihn Verbindungen an.
          attendant: Das beendet den MTA, aber auch der Informationsspeicher und SMTP hängen von der Systemaufsicht ab.

  - id: 284-store-restart-while-receiving-orders
    objective: 70-284.protocols
    point: offline-dependents
    cites: [E-21, E-16]
    handbook: evs-resources
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1 }] }
    goal:
      - always: { for: 2m, expect: { resource: SMTP (EVS1), state: Online } }
      - expect: { resource: IS (EVS1), state: Offline }
      - online: { group: EVS1 }
      - within: { time: 3m, expect: { group: EVS1, state: Online } }
    options:
      - { id: store, right: true, do: [{ offline: { resource: IS (EVS1) } }] }
      - { id: attendant, do: [{ offline: { resource: SA (EVS1) } }] }
      - { id: move, do: [{ move: { group: EVS1, to: NODE2 } }] }
      - { id: dismount, do: [{ systemManager: { do: dismountStore, server: EVS1 } }] }
    text:
      en:
        question: >-
          An online retailer runs one Exchange Server 2003 virtual server on a two-node cluster. You have
          changed a registry setting that the Information Store reads only when it starts. The order system
          submits order confirmations by SMTP and discards them if it cannot connect.

          You need to restart the Information Store tonight without losing any confirmations. What should you
          do first?
        options:
          store: Take only the Information Store resource offline.
          attendant: Take the System Attendant of the virtual server offline.
          move: Move the virtual server to the passive node.
          dismount: Dismount the mailbox store in Exchange System Manager.
        why:
          store: In Exchange 2003, SMTP does not depend on the store. It keeps accepting and queuing messages.
          attendant: The store stops, but so does SMTP, which also depends on the System Attendant.
          move: A move restarts the store, but SMTP is also offline until the group is running on the other node.
          dismount: This closes a database, but the Information Store keeps running and does not restart.
      de:
        question: >-
          Ein Onlinehändler betreibt auf zwei Clusterknoten einen virtuellen Server mit Exchange Server 2003.
          Sie haben einen Registrierungswert geändert, den der Informationsspeicher nur beim Start liest. Der
          Webshop übergibt Bestellbestätigungen per SMTP und verwirft sie, wenn er keine Verbindung erhält.

          Sie müssen den Informationsspeicher heute Nacht neu starten, ohne Bestätigungen zu verlieren. Was
          tun Sie zuerst?
        options:
          store: Nur die Informationsspeicherressource offline schalten.
          attendant: Die Systemaufsicht des virtuellen Servers offline schalten.
          move: Den virtuellen Server zum passiven Knoten verschieben.
          dismount: Im Exchange-System-Manager die Bereitstellung des Postfachspeichers aufheben.
        why:
          store: In Exchange 2003 hängt SMTP nicht vom Speicher ab und nimmt weiter Nachrichten in die Warteschlange auf.
          attendant: Der Speicher wird beendet, aber auch SMTP, das ebenfalls von der Systemaufsicht abhängt.
          move: Das startet den Speicher neu, aber auch SMTP ist offline, bis die Gruppe auf dem anderen Knoten läuft.
          dismount: Das schließt eine Datenbank. Der Informationsspeicher selbst läuft ohne Neustart weiter.

  - id: 284-second-server-shows-critical
    objective: 70-284.protocols
    point: 284-one-mta-per-cluster
    cites: [E-72, L-19]
    handbook: evs-settings
    given:
      nodes: [NODE1, NODE2, NODE3]
      evs: [{ name: EVS1, owner: NODE1 }, { name: EVS2, owner: NODE2 }]
    steps:
      - expect: { monitoring: { evs: EVS2 }, status: critical }
    exhibit: { kind: command, node: NODE1, run: ['cluster res | find "(EVS"'] }
    goal:
      - wait: 5m
      - expect: { monitoring: { evs: EVS2 }, status: available }
      - expect: { monitoring: { evs: EVS1 }, status: available }
    options:
      - {
          id: monitor,
          right: true,
          do: [{ systemManager: { do: setMonitoring, server: EVS2, watchMta: false } }],
        }
      - id: create
        do:
          - run: >-
              cluster res "MTA (EVS2)" /create /group:EVS2 /type:"Microsoft Exchange Message Transfer Agent"
              /adddep:"SA (EVS2)"
      - { id: start, do: [{ run: { line: net start MSExchangeMTA, on: NODE2 } }] }
      - { id: move, do: [{ move: { group: EVS2, to: NODE3 } }] }
    text:
      en:
        question: >-
          Since you created EVS2 in a three-node Exchange Server 2003 cluster, the Monitoring and Status tool
          in Exchange System Manager has reported it as critical because a service is not running. Mail flows
          normally, and no users are affected. The exhibit shows the Exchange resources.

          You need to clear the alert by using a supported configuration. Real service failures on EVS2 must
          still be reported. What should you do?
        exhibit: Resources of both virtual servers, with their group, node and state
        options:
          monitor: Remove the MTA Stacks service from the monitored services of EVS2.
          create: Create a Message Transfer Agent resource in the EVS2 group.
          start: Start the MTA Stacks service on the node that owns EVS2.
          move: Move the EVS2 group to the passive node.
        why:
          monitor: Only the first virtual server has an MTA, so the default check is a false alarm on the others.
          create: A cluster can have only one MTA. The instance in EVS1 serves all of its virtual servers.
          start: The cluster runs the MTA with EVS1. Starting a second instance outside the cluster is not supported.
          move: EVS2 has no MTA resource on any node, so the alert follows the group.
      de:
        question: >-
          Seit Sie EVS2 in einem Exchange Server 2003-Cluster mit drei Knoten erstellt haben, meldet
          „Überwachung und Status“ im Exchange-System-Manager diesen Server als kritisch, weil ein Dienst
          nicht läuft. Die Nachrichtenübermittlung funktioniert, kein Benutzer ist betroffen. Die Abbildung
          zeigt die Exchange-Ressourcen.

          Sie müssen die Warnung mit einer unterstützten Konfiguration beseitigen. Echte Dienstausfälle auf
          EVS2 sollen weiter gemeldet werden. Was tun Sie?
        exhibit: Ressourcen beider virtueller Server mit Gruppe, Knoten und Status
        options:
          monitor: Den Dienst MTA-Stacks aus der Dienstüberwachung von EVS2 entfernen.
          create: In der Gruppe EVS2 eine Message Transfer Agent-Ressource erstellen.
          start: Den Dienst MTA-Stacks auf dem Besitzerknoten von EVS2 starten.
          move: Die Gruppe EVS2 zum passiven Knoten verschieben.
        why:
          monitor: Nur der erste virtuelle Server hat einen MTA. Bei den übrigen ist die Standardprüfung ein Fehlalarm.
          create: Ein Cluster kann nur einen MTA haben. Die Instanz in EVS1 bedient alle seine virtuellen Server.
          start: Der Cluster führt den MTA mit EVS1 aus. Eine zweite Instanz am Cluster vorbei wird nicht unterstützt.
          move: EVS2 hat auf keinem Knoten eine MTA-Ressource. Die Warnung wandert mit der Gruppe.

  - id: 284-permanent-and-temporary-server
    objective: 70-284.protocols
    point: 284-one-mta-per-cluster
    cites: [E-7, E-67, L-19]
    handbook: not-clustered
    given:
      nodes: [NODE1, NODE2, NODE3]
      groups:
        - name: STAFF
          owner: NODE1
          resources:
            - { name: IP1, type: IP Address }
            - { name: STAFF, type: Network Name, dependsOn: [IP1] }
            - { name: D1, type: Physical Disk }
        - name: EXPO
          owner: NODE2
          resources:
            - { name: IP2, type: IP Address }
            - { name: EXPO, type: Network Name, dependsOn: [IP2] }
            - { name: D2, type: Physical Disk }
    steps:
      - create:
          group: Cluster Group
          resource:
            { name: MSDTC, type: Distributed Transaction Coordinator, dependsOn: [Cluster Name, "Disk Q:"] }
      - online: { resource: MSDTC }
      - wait: 1m
      - setup: NODE1
      - wait: 20m
      - setup: NODE2
      - wait: 20m
      - setup: NODE3
      - wait: 20m
    goal:
      - expect: { exists: { group: STAFF, type: Microsoft Exchange Message Transfer Agent } }
      - expect: { exists: { group: EXPO, type: Microsoft Exchange Message Transfer Agent }, is: false }
      - expect: { exists: { evs: EXPO } }
    options:
      - id: staff
        right: true
        do:
          - run: >-
              cluster res SA1 /create /group:STAFF /type:"Microsoft Exchange System Attendant" /adddep:STAFF
              /adddep:D1 /priv AdministrativeGroup="First Administrative Group"
              RoutingGroup="First Routing Group" DataDirectory=E:\Exchsrvr
          - run: >-
              cluster res SA2 /create /group:EXPO /type:"Microsoft Exchange System Attendant" /adddep:EXPO
              /adddep:D2 /priv AdministrativeGroup="First Administrative Group"
              RoutingGroup="First Routing Group" DataDirectory=F:\Exchsrvr
      - id: online
        do:
          - run: >-
              cluster res SA2 /create /group:EXPO /type:"Microsoft Exchange System Attendant" /adddep:EXPO
              /adddep:D2 /priv AdministrativeGroup="First Administrative Group"
              RoutingGroup="First Routing Group" DataDirectory=F:\Exchsrvr
          - run: >-
              cluster res SA1 /create /group:STAFF /type:"Microsoft Exchange System Attendant" /adddep:STAFF
              /adddep:D1 /priv AdministrativeGroup="First Administrative Group"
              RoutingGroup="First Routing Group" DataDirectory=E:\Exchsrvr
          - online: { group: STAFF }
          - wait: 3m
          - online: { group: EXPO }
      - id: second
        do:
          - run: >-
              cluster res SA2 /create /group:EXPO /type:"Microsoft Exchange System Attendant" /adddep:EXPO
              /adddep:D2 /priv AdministrativeGroup="First Administrative Group"
              RoutingGroup="First Routing Group" DataDirectory=F:\Exchsrvr
          - run: >-
              cluster res SA1 /create /group:STAFF /type:"Microsoft Exchange System Attendant" /adddep:STAFF
              /adddep:D1 /priv AdministrativeGroup="First Administrative Group"
              RoutingGroup="First Routing Group" DataDirectory=E:\Exchsrvr
          - run: cluster res MTA2 /create /group:STAFF /type:"Microsoft Exchange Message Transfer Agent" /adddep:SA1
      - id: master
        do:
          - run: >-
              cluster res SA2 /create /group:EXPO /type:"Microsoft Exchange System Attendant" /adddep:EXPO
              /adddep:D2 /priv AdministrativeGroup="First Administrative Group"
              RoutingGroup="First Routing Group" DataDirectory=F:\Exchsrvr
          - run: >-
              cluster res SA1 /create /group:STAFF /type:"Microsoft Exchange System Attendant" /adddep:STAFF
              /adddep:D1 /priv AdministrativeGroup="First Administrative Group"
              RoutingGroup="First Routing Group" DataDirectory=E:\Exchsrvr
          - systemManager: { do: setServerRole, server: STAFF, role: routingGroupMaster }
    text:
      en:
        question: >-
          A trade fair company is building a three-node Exchange Server 2003 cluster with two virtual servers.
          STAFF is permanent. EXPO will be removed after next year's fair. The project plan currently calls
          for creating EXPO first. An X.400 connector will rely on the cluster's Message Transfer Agent (MTA).

          You need to ensure that the MTA belongs to STAFF, so that you can remove EXPO without rebuilding
          STAFF. What should you do?
        options:
          staff: Create the System Attendant for STAFF before the one for EXPO.
          online: Bring the STAFF group online before the EXPO group.
          second: Add an MTA resource to STAFF after you create both servers.
          master: Designate STAFF as the routing group master.
        why:
          staff: The MTA is created in the first virtual server, and that server must be the last one that you remove.
          online: The MTA is assigned when the first System Attendant is created, not when it is started.
          second: A cluster can have only one MTA resource, and EXPO would already have it.
          master: The routing group master maintains link state information. This role does not move the MTA.
      de:
        question: >-
          Eine Messegesellschaft baut einen Exchange Server 2003-Cluster mit drei Knoten und zwei virtuellen
          Servern auf. STAFF bleibt dauerhaft, EXPO wird nach der nächsten Messe entfernt. Laut bisherigem
          Projektplan wird EXPO zuerst erstellt. Ein X.400-Connector soll den Message Transfer Agent (MTA) des
          Clusters nutzen.

          Der MTA muss zu STAFF gehören, damit Sie EXPO entfernen können, ohne STAFF neu aufzubauen. Was tun
          Sie?
        options:
          staff: Die Systemaufsicht zuerst für STAFF und erst danach für EXPO anlegen.
          online: Die Gruppe STAFF vor der Gruppe EXPO online schalten.
          second: Nachträglich in der Gruppe STAFF eine MTA-Ressource erstellen.
          master: STAFF als Routinggruppenmaster festlegen.
        why:
          staff: Der MTA entsteht im ersten virtuellen Server, und dieser lässt sich nur als letzter entfernen.
          online: Der MTA wird beim Erstellen der ersten Systemaufsicht zugeordnet, nicht bei ihrem Start.
          second: Ein Cluster kann nur eine MTA-Ressource haben, und sie läge bereits in EXPO.
          master: Der Routinggruppenmaster verwaltet den Verbindungsstatus. Die Rolle verschiebt den MTA nicht.

  - id: 284-smtp-hangs-detected-late
    objective: 70-284.protocols
    point: failure-detection
    cites: [E-42, E-40, E-41]
    handbook: evs-checks
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1 }] }
    goal:
      - offline: { resource: SMTP (EVS1) }
      - wait: 1m
      - online: { resource: SMTP (EVS1) }
      - wait: 1m
      - fault: { kind: hangs, resource: SMTP (EVS1) }
      - within: { time: 90s, expect: { event: 1069, about: SMTP (EVS1) } }
    options:
      - {
          id: timeout,
          right: true,
          do: [{ run: 'cluster res "SMTP (EVS1)" /priv IsAliveTimeout=60000:DWORD' }],
        }
      - { id: isalive, do: [{ run: 'cluster res "SMTP (EVS1)" /prop IsAlivePollInterval=30000' }] }
      - { id: looksalive, do: [{ run: 'cluster res "SMTP (EVS1)" /prop LooksAlivePollInterval=1000' }] }
      - { id: pending, do: [{ run: 'cluster res "SMTP (EVS1)" /prop PendingTimeout=60000' }] }
    text:
      en:
        question: >-
          A third-party filter occasionally causes the SMTP virtual server in an Exchange Server 2003 cluster
          to stop responding, although its process keeps running. Each time, about three minutes pass before
          the cluster restarts the resource. The vendor is working on a fix.

          You need to ensure that the cluster detects the problem in less than 90 seconds, without changing
          other resources. You will restart the SMTP resource after the change. What should you do?
        options:
          timeout: Set IsAliveTimeout to 60,000 milliseconds.
          isalive: Set IsAlivePollInterval to 30,000 milliseconds.
          looksalive: Set LooksAlivePollInterval to 1,000 milliseconds.
          pending: Set PendingTimeout to 60,000 milliseconds.
        why:
          timeout: This private property sets how long an Exchange resource can be unresponsive. The default is 3 minutes.
          isalive: The poll only reads the result of Exchange's own check, which still waits 3 minutes for a response.
          looksalive: Exchange resources report failures through an event, so the cluster does not call LooksAlive.
          pending: This limits the time to come online or go offline. It does not apply while the resource is online.
      de:
        question: >-
          Wegen eines Drittanbieterfilters reagiert der virtuelle SMTP-Server eines Exchange Server
          2003-Clusters gelegentlich nicht mehr, obwohl sein Prozess weiterläuft. Bis zum Neustart der
          Ressource vergehen jeweils etwa drei Minuten. Der Hersteller arbeitet an einer Korrektur.

          Der Cluster soll die Störung in weniger als 90 Sekunden erkennen, ohne dass Sie andere Ressourcen
          ändern. Nach der Änderung starten Sie die SMTP-Ressource neu. Was tun Sie?
        options:
          timeout: IsAliveTimeout auf 60.000 Millisekunden setzen.
          isalive: IsAlivePollInterval auf 30.000 Millisekunden setzen.
          looksalive: LooksAlivePollInterval auf 1.000 Millisekunden setzen.
          pending: PendingTimeout auf 60.000 Millisekunden setzen.
        why:
          timeout: Diese private Eigenschaft begrenzt, wie lange eine Exchange-Ressource nicht antworten darf (Standard 3 Minuten).
          isalive: Die Abfrage liest nur das Ergebnis der Exchange-eigenen Prüfung, die weiter 3 Minuten wartet.
          looksalive: Exchange-Ressourcen melden Fehler über ein Ereignis. Der Cluster ruft LooksAlive nicht auf.
          pending: Das begrenzt die Zeit zum Online- und Offlineschalten und gilt nicht im laufenden Betrieb.

  - id: 284-help-desk-symptom-table
    kind: match
    objective: 70-284.protocols
    point: offline-dependents
    cites: [E-21, E-17, E-11]
    handbook: evs-resources
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1 }], clients: { outlook: 1, owa: 1 } }
    options:
      - id: http
        do: [{ offline: { resource: HTTP (EVS1) } }, { wait: 3m }]
        holds:
          - expect: { usersWithMail: { by: owa }, atMost: 0 }
          - expect: { usersWithMail: { by: outlook }, atLeast: 100 }
      - id: store
        do: [{ offline: { resource: IS (EVS1) } }, { wait: 3m }]
        holds: [{ expect: { usersWithMail: {}, atMost: 0 } }, { run: telnet EVS1 25 }]
      - id: attendant
        do: [{ offline: { resource: SA (EVS1) } }, { wait: 3m }]
        holds:
          - expect: { usersWithMail: {}, atMost: 0 }
          - refused: { step: { run: telnet EVS1 25 } }
          - run: ping -n 1 10.1.1.1
      - id: address
        do: [{ offline: { resource: IP (EVS1) } }, { wait: 3m }]
        holds: [{ refused: { step: { run: ping -n 1 10.1.1.1 } } }]
    text:
      en:
        question: >-
          You are writing a troubleshooting table for the help desk of a city government. The help desk staff
          can test an Exchange Server 2003 virtual server with Outlook, a browser, ping and telnet.

          The staff have no access to Cluster Administrator. You need to help them identify which resource is
          offline. Which symptom should you list for each resource?
        options:
          http: HTTP virtual server
          store: Information Store
          attendant: System Attendant
          address: IP Address
        partners:
          http: Outlook works, but browser access fails.
          store: Mailboxes are unavailable, but port 25 answers.
          attendant: Ping succeeds, but port 25 does not answer.
          address: The server does not answer ping.
        why:
          http: Outlook Web Access needs the HTTP resource. Outlook connects directly to the store.
          store: All clients need the store, but SMTP does not depend on it and keeps accepting mail.
          attendant: The store and all protocols stop with the System Attendant. The address and name stay online.
          address: The address is removed from the node, and the name and all Exchange resources go offline with it.
      de:
        question: >-
          Sie erstellen eine Diagnosetabelle für den Helpdesk einer Stadtverwaltung. Die Mitarbeiter können
          einen virtuellen Server mit Exchange Server 2003 per Outlook, Browser, Ping und Telnet testen.

          Der Helpdesk soll ohne Zugriff auf die Clusterverwaltung erkennen, welche Ressource offline
          geschaltet wurde. Welches Symptom tragen Sie für welche Ressource ein?
        options:
          http: Virtueller HTTP-Server
          store: Informationsspeicher
          attendant: Systemaufsicht
          address: IP-Adresse
        partners:
          http: Outlook funktioniert, der Browserzugriff nicht.
          store: Die Postfächer sind nicht erreichbar, aber Port 25 antwortet.
          attendant: Ping gelingt, aber Port 25 antwortet nicht.
          address: Der Server antwortet nicht auf Ping.
        why:
          http: Outlook Web Access braucht die HTTP-Ressource. Outlook verbindet sich direkt mit dem Speicher.
          store: Alle Clients brauchen den Speicher. SMTP hängt nicht von ihm ab und nimmt weiter E-Mails an.
          attendant: Mit der Systemaufsicht werden der Speicher und alle Protokolle beendet. Adresse und Name bleiben online.
          address: Die Adresse wird vom Knoten entfernt. Mit ihr gehen der Name und alle Exchange-Ressourcen offline.
