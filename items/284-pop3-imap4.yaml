items:
  - id: 284-imap4-for-linux-desktops
    kind: multiple
    combined: true
    objective: 70-284.protocols
    point: 284-protocol-service-disabled
    cites: [E-19, E-23]
    handbook: evs-settings
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1 }] }
    goal:
      - wait: 1m
      - run: telnet EVS1 143
      - move: { group: EVS1, to: NODE2 }
      - wait: 10m
      - expect: { group: EVS1, owner: NODE2, state: Online }
      - run: telnet EVS1 143
    options:
      - id: both
        right: true
        do:
          - run: { line: sc config IMAP4Svc start= demand, on: NODE1 }
          - run: { line: sc config IMAP4Svc start= demand, on: NODE2 }
      - { id: active, do: [{ run: { line: sc config IMAP4Svc start= auto, on: NODE1 } }] }
      - id: resource
        right: true
        do:
          - create:
              group: EVS1
              resource:
                { name: IMAP4, type: Microsoft Exchange IMAP4 Server Instance, dependsOn: [SA (EVS1)] }
          - online: { resource: IMAP4 }
      - id: generic
        do:
          - create:
              { group: EVS1, resource: { name: IMAP4Svc, type: Generic Service, dependsOn: [SA (EVS1)] } }
          - online: { resource: IMAP4Svc }
      - id: core
        do:
          - create:
              group: Cluster Group
              resource:
                { name: IMAP4 2, type: Microsoft Exchange IMAP4 Server Instance, dependsOn: [SA (EVS1)] }
    text:
      en:
        question: >-
          A research institute runs the Exchange Virtual Server EVS1 on NODE1 of a two-node Exchange Server
          2003 cluster with default settings. A new department uses Linux mail clients that require IMAP4.

          You need to provide IMAP4 access that continues without manual intervention after a failover. Which
          two actions should you perform? Each correct answer presents part
          of the solution. (Choose two.)
        options:
          both: Set the IMAP4 service to Manual on both nodes.
          resource: Create an IMAP4 Server Instance resource in EVS1, and bring it online.
          active: Set the IMAP4 service to Automatic on the active node.
          generic: Create a Generic Service resource for IMAP4 in EVS1, and bring it online.
          core: Create an IMAP4 Server Instance resource in the Cluster Group, and bring it online.
        why:
          both: The service is disabled by default. With Manual, the cluster can start it on either node.
          resource: Exchange 2003 does not create this resource automatically. It belongs in the virtual server's group.
          active: The startup type is local to each node, so IMAP4 would fail after a failover to NODE2.
          generic: This starts the Windows service, but not the IMAP4 virtual server that belongs to EVS1.
          core: The resource must depend on the System Attendant, so it must be in the same group.
      de:
        question: >-
          Ein Forschungsinstitut betreibt den virtuellen Exchange-Server EVS1 auf NODE1 eines Exchange Server
          2003-Clusters mit zwei Knoten und Standardeinstellungen. Eine neue Abteilung nutzt Linux-Clients,
          die IMAP4 benötigen.

          Der IMAP4-Zugriff muss auch nach einem Failover ohne Eingriff funktionieren. Welche zwei Aktionen
          führen Sie aus? Jede richtige Antwort ist ein Teil der Lösung.
          (Wählen Sie zwei Antworten.)
        options:
          both: Den Starttyp des IMAP4-Dienstes auf beiden Knoten auf „Manuell“ setzen.
          resource: In der Gruppe EVS1 eine IMAP4-Ressource erstellen und online schalten.
          active: Den Starttyp des IMAP4-Dienstes auf dem aktiven Knoten auf „Automatisch“ setzen.
          generic: In der Gruppe EVS1 eine Ressource „Allgemeiner Dienst“ für IMAP4 erstellen und online schalten.
          core: In der Clustergruppe eine IMAP4-Ressource erstellen und online schalten.
        why:
          both: Der Dienst ist standardmäßig deaktiviert. Mit „Manuell“ kann ihn der Cluster auf jedem Knoten starten.
          resource: Exchange 2003 legt diese Ressource nicht automatisch an. Sie gehört in die Gruppe des Servers.
          active: Der Starttyp gilt pro Knoten. Nach einem Failover zu NODE2 würde IMAP4 ausfallen.
          generic: Das startet den Windows-Dienst, aber nicht den virtuellen IMAP4-Server von EVS1.
          core: Die Ressource muss von der Systemaufsicht abhängen und deshalb in deren Gruppe liegen.

  - id: 284-pop3-fails-after-failover
    objective: 70-284.protocols
    point: 284-protocol-service-disabled
    cites: [E-23, E-18]
    handbook: evs-settings
    given: { nodes: [EXA, EXB], evs: [{ name: EVS1, owner: EXA }] }
    steps:
      - run: { line: sc config POP3Svc start= demand, on: EXA }
      - create:
          group: EVS1
          resource:
            name: POP3 (EVS1)
            type: Microsoft Exchange POP3 Server Instance
            dependsOn: [SA (EVS1)]
            affectGroup: false
      - online: { resource: POP3 (EVS1) }
      - wait: 1m
      - move: { group: EVS1, to: EXB }
      - wait: 10m
    exhibit: { kind: command, node: EXB, run: ['cluster res "POP3 (EVS1)"', sc qc POP3Svc] }
    goal:
      - always: { for: 2m, expect: { usersWithMail: { by: outlook }, atLeast: 100 } }
      - online: { resource: POP3 (EVS1) }
      - within: { time: 1m, expect: { resource: POP3 (EVS1), state: Online } }
    options:
      - { id: manual, right: true, do: [{ run: { line: sc config POP3Svc start= demand, on: EXB } }] }
      - { id: start, do: [{ run: { line: net start POP3Svc, on: EXB } }] }
      - { id: timeout, do: [{ set: { resource: POP3 (EVS1), pendingTimeout: 10m } }] }
      - { id: back, do: [{ move: { group: EVS1, to: EXA } }] }
    text:
      en:
        question: >-
          A help desk application collects mail from the Exchange Virtual Server EVS1 by using POP3. It worked
          for months while EVS1 ran on EXA. Since the first failover to EXB this morning, the application
          cannot connect, although Outlook works. You run the commands shown in the exhibit on EXB.

          You need to restore POP3 access without disconnecting Outlook users. What should you do before you
          bring the POP3 resource online?
        exhibit: Resource state and service configuration on EXB
        options:
          manual: Change the service's startup type to Manual on EXB.
          start: Start the POP3 service on EXB from a command prompt.
          timeout: Increase the pending timeout of the POP3 resource.
          back: Move the EVS1 group back to its original node, EXA.
        why:
          manual: The service is disabled on EXB, so the cluster cannot start it. The setting is local to each node.
          start: A disabled service cannot be started, either by you or by the cluster.
          timeout: The service is not slow. It cannot start at all while it is disabled.
          back: POP3 would work on EXA, but the move disconnects Outlook and leaves EXB misconfigured.
      de:
        question: >-
          Eine Helpdesk-Anwendung ruft per POP3 E-Mails vom virtuellen Exchange-Server EVS1 ab. Auf EXA lief
          das monatelang. Seit dem ersten Failover zu EXB heute früh erhält die Anwendung keine Verbindung
          mehr, während Outlook funktioniert. Sie führen auf EXB die abgebildeten Befehle aus.

          Sie müssen POP3 wiederherstellen, ohne die Verbindungen der Outlook-Benutzer zu unterbrechen. Was
          tun Sie, bevor Sie die POP3-Ressource online schalten?
        exhibit: Ressourcenstatus und Dienstkonfiguration auf EXB
        options:
          manual: Den Starttyp des POP3-Dienstes auf EXB in „Manuell“ ändern.
          start: Den POP3-Dienst auf EXB an der Eingabeaufforderung starten.
          timeout: Das Zeitlimit der POP3-Ressource für ausstehende Vorgänge erhöhen.
          back: Die Gruppe EVS1 zu EXA zurückverschieben.
        why:
          manual: Auf EXB ist der Dienst deaktiviert, sodass ihn der Cluster nicht starten kann. Das gilt pro Knoten.
          start: Einen deaktivierten Dienst können weder Sie noch der Cluster starten.
          timeout: Der Dienst ist nicht langsam. Solange er deaktiviert ist, startet er überhaupt nicht.
          back: Auf EXA liefe POP3, doch das Verschieben trennt Outlook, und EXB bleibt falsch konfiguriert.

  - id: 284-pop3-wizard-dependency
    objective: 70-284.protocols
    point: offline-dependents
    cites: [E-18, Z-7]
    handbook: evs-resources
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1 }] }
    steps:
      - run: { line: sc config POP3Svc start= demand, on: NODE1 }
      - run: { line: sc config POP3Svc start= demand, on: NODE2 }
    goal:
      - online: { resource: POP3 }
      - within: { time: 1m, expect: { resource: POP3, state: Online } }
      - offline: { resource: IS (EVS1) }
      - offline: { resource: SMTP (EVS1) }
      - wait: 2m
      - expect: { resource: POP3, state: Online }
      - offline: { resource: SA (EVS1) }
      - within: { time: 2m, expect: { resource: POP3, state: Offline } }
    options:
      - id: attendant
        right: true
        do:
          - create:
              group: EVS1
              resource: { name: POP3, type: Microsoft Exchange POP3 Server Instance, dependsOn: [SA (EVS1)] }
      - id: store
        do:
          - create:
              group: EVS1
              resource: { name: POP3, type: Microsoft Exchange POP3 Server Instance, dependsOn: [IS (EVS1)] }
      - id: smtp
        do:
          - create:
              group: EVS1
              resource:
                { name: POP3, type: Microsoft Exchange POP3 Server Instance, dependsOn: [SMTP (EVS1)] }
      - id: name
        do:
          - create:
              group: EVS1
              resource:
                { name: POP3, type: Microsoft Exchange POP3 Server Instance, dependsOn: [Name (EVS1)] }
    text:
      en:
        question: >-
          You are adding POP3 to an Exchange Server 2003 virtual server at a school district. The POP3 service
          is enabled on both nodes, and the New Resource Wizard is asking for dependencies. Your runbook was
          written for Exchange 2000 and may be out of date.

          You need to ensure that the POP3 resource goes online and offline together with Exchange. Your
          solution must not make failovers take longer than necessary. Which dependency should you select?
        options:
          attendant: System Attendant
          store: Information Store
          smtp: SMTP virtual server
          name: Network Name
        why:
          attendant: In Exchange 2003, the protocols depend on the System Attendant and start in parallel with the store.
          store: This is the Exchange 2000 design. POP3 would have to wait for the store at every failover.
          smtp: POP3 clients send through SMTP, but retrieving mail does not require it.
          name: POP3 could start before the System Attendant and would not stop with Exchange.
      de:
        question: >-
          Sie richten für einen Schulträger POP3 auf einem virtuellen Server mit Exchange Server 2003 ein. Der
          POP3-Dienst ist auf beiden Knoten aktiviert, und der Assistent für neue Ressourcen fragt nach den
          Abhängigkeiten. Ihr Betriebshandbuch wurde noch für Exchange 2000 geschrieben und ist möglicherweise
          veraltet.

          Die POP3-Ressource soll zusammen mit Exchange online und offline gehen, darf ein Failover aber
          nicht unnötig verlängern. Welche Abhängigkeit wählen Sie?
        options:
          attendant: Systemaufsicht
          store: Informationsspeicher
          smtp: Virtueller SMTP-Server
          name: Netzwerkname
        why:
          attendant: In Exchange 2003 hängen die Protokolle von der Systemaufsicht ab und starten parallel zum Speicher.
          store: So war es in Exchange 2000. POP3 müsste bei jedem Failover auf den Informationsspeicher warten.
          smtp: POP3-Clients senden über SMTP, brauchen es zum Abrufen aber nicht.
          name: POP3 könnte vor der Systemaufsicht starten und würde nicht mit Exchange beendet.

  - id: 284-imap4-failures-move-the-group
    kind: hotArea
    objective: 70-284.protocols
    point: 284-restart-action
    cites: [R-48, A-36]
    handbook: restart
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1 }] }
    steps:
      - run: { line: sc config IMAP4Svc start= demand, on: NODE1 }
      - run: { line: sc config IMAP4Svc start= demand, on: NODE2 }
      - create:
          group: EVS1
          resource:
            { name: IMAP4 (EVS1), type: Microsoft Exchange IMAP4 Server Instance, dependsOn: [SA (EVS1)] }
      - online: { resource: IMAP4 (EVS1) }
      - wait: 1m
    screen:
      node: NODE1
      console: cluster-administrator
      open:
        - { press: "ui:button.ok" }
        - { select: "consoles-cluadmin:folder.resources" }
        - { open: IMAP4 (EVS1) }
        - { press: "consoles-cluadmin:tab.advanced" }
    goal:
      - fail: IMAP4 (EVS1)
      - wait: 1m
      - expect: { resource: IMAP4 (EVS1), owner: NODE1, state: Online }
      - colleague: { step: { fail: IMAP4 (EVS1) }, in: 1m }
      - colleague: { step: { fail: IMAP4 (EVS1) }, in: 2m }
      - colleague: { step: { fail: IMAP4 (EVS1) }, in: 3m }
      - colleague: { step: { fail: IMAP4 (EVS1) }, in: 4m }
      - colleague: { step: { fail: IMAP4 (EVS1) }, in: 5m }
      - colleague: { step: { fail: IMAP4 (EVS1) }, in: 6m }
      - always: { for: 10m, expect: { resource: IS (EVS1), owner: NODE1, state: Online } }
    options:
      - id: affect
        right: true
        at: "consoles-cluadmin:properties.affectGroup"
        do: [{ set: { resource: IMAP4 (EVS1), affectGroup: false } }]
      - id: none
        at: "consoles-cluadmin:properties.doNotRestart"
        do: [{ set: { resource: IMAP4 (EVS1), restart: false } }]
      - id: threshold
        at: "consoles-cluadmin:field.threshold"
        do: [{ set: { resource: IMAP4 (EVS1), threshold: 5 } }]
      - id: period
        at: "consoles-cluadmin:field.period"
        do: [{ set: { resource: IMAP4 (EVS1), period: 5m } }]
    text:
      en:
        question: >-
          An advertising agency has 900 Outlook users and 12 IMAP4 users on one Exchange Virtual Server. A
          faulty client repeatedly causes the IMAP4 resource to fail. Twice this week, the entire server
          failed over as a result.

          You need to ensure that IMAP4 failures never cause a failover, however often they occur. IMAP4 must
          still recover from an occasional failure without your intervention. Which setting should you change?
        options:
          affect: Affect the group
          none: Do not restart
          threshold: Threshold
          period: Period
        why:
          affect: With this check box cleared, IMAP4 is restarted up to its threshold. It then stays failed without a failover.
          none: This prevents the failovers, but IMAP4 would stay failed after its first failure.
          threshold: A higher threshold allows more restarts, but the group still fails over when it is exceeded.
          period: >-
            With a shorter period, failures are counted for less time, but a rapid series still causes a
            failover.
      de:
        question: >-
          Eine Werbeagentur hat 900 Outlook- und 12 IMAP4-Benutzer auf einem virtuellen Exchange-Server. Ein
          fehlerhafter Client lässt die IMAP4-Ressource immer wieder ausfallen. Diese Woche kam es dadurch
          zweimal zum Failover des ganzen Servers.

          IMAP4-Ausfälle dürfen nie mehr ein Failover auslösen, egal wie oft sie auftreten. Nach einem
          einzelnen Ausfall soll IMAP4 weiterhin ohne Ihr Eingreifen wieder verfügbar werden. Welche
          Einstellung ändern Sie?
        options:
          affect: Auf die Gruppe auswirken
          none: Nicht neu starten
          threshold: Schwellenwert
          period: Zeitraum
        why:
          affect: Ohne diese Option wird IMAP4 bis zum Schwellenwert neu gestartet. Ein Failover folgt danach nicht.
          none: Das verhindert die Failover, aber IMAP4 bliebe schon nach dem ersten Fehler ausgefallen.
          threshold: Ein höherer Wert erlaubt mehr Neustarts. Wird er überschritten, kommt es trotzdem zum Failover.
          period: >-
            Bei einem kürzeren Zeitraum zählen Fehler weniger lange, aber eine schnelle Folge löst weiterhin
            ein Failover aus.

  - id: 284-suspend-pop3-for-audit
    objective: 70-284.protocols
    point: stop-a-protocol
    cites: [E-6, A-44]
    handbook: evs
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1 }] }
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
      - wait: 5m
      - refused: { step: { run: telnet EVS1 110 } }
      - expect: { usersWithMail: { by: outlook }, atLeast: 100 }
      - expect: { event: 1069, count: 0, since: start }
    options:
      - { id: offline, right: true, do: [{ offline: { resource: POP3 (EVS1) } }] }
      # The simulator cannot stop an Exchange service directly. The cluster handles a crash in the same way.
      - { id: stop, do: [{ fault: { kind: crash, resource: POP3 (EVS1) } }] }
      - id: disable
        do:
          - run: { line: sc config POP3Svc start= disabled, on: NODE1 }
          - run: { line: sc config POP3Svc start= disabled, on: NODE2 }
      - id: norestart
        do:
          - set: { resource: POP3 (EVS1), restart: false }
          - fault: { kind: crash, resource: POP3 (EVS1) }
    text:
      en:
        question: >-
          An auditor at a brokerage has found that POP3 clients send passwords to the Exchange Server 2003
          cluster in clear text. Management wants POP3 access stopped immediately until the clients are
          reconfigured. All cluster resources have their default restart settings.

          You need to stop POP3 access without causing resource failures or affecting Outlook users. What
          should you do?
        options:
          offline: Take the POP3 cluster resource offline.
          stop: Stop the POP3 service on the active node in the Services console.
          disable: Set the POP3 service to Disabled on both nodes in the Services console.
          norestart: Select Do not restart for the POP3 resource, and stop the POP3 service.
        why:
          offline: The cluster stops the POP3 virtual server and keeps it offline. No other resource depends on it.
          stop: The cluster treats the stopped service as a resource failure and starts it again.
          disable: Changing the startup type does not stop a running service. The resource fails at its next start.
          norestart: POP3 stays stopped, but the cluster records the stopped service as a resource failure.
      de:
        question: >-
          Ein Prüfer hat bei einem Finanzmakler festgestellt, dass POP3-Clients ihre Kennwörter im Klartext an
          den Exchange Server 2003-Cluster senden. POP3 soll sofort gesperrt werden, bis die Clients
          umgestellt sind. Alle Clusterressourcen haben die Standardeinstellungen für Neustarts.

          Sie müssen POP3 sperren, ohne Ressourcenfehler auszulösen oder Outlook-Benutzer zu stören. Was tun
          Sie?
        options:
          offline: Die POP3-Clusterressource offline schalten.
          stop: In der Konsole „Dienste“ den POP3-Dienst auf dem aktiven Knoten beenden.
          disable: In der Konsole „Dienste“ den POP3-Dienst auf beiden Knoten deaktivieren.
          norestart: Für die POP3-Ressource „Nicht neu starten“ auswählen und den POP3-Dienst beenden.
        why:
          offline: Der Cluster beendet den virtuellen POP3-Server und lässt ihn offline. Nichts hängt von ihm ab.
          stop: Der Cluster wertet den beendeten Dienst als Ressourcenfehler und startet ihn wieder.
          disable: Ein neuer Starttyp beendet keinen laufenden Dienst. Die Ressource fällt erst beim nächsten Start aus.
          norestart: POP3 bleibt zwar beendet, aber der Cluster wertet das als Ressourcenfehler.

  - id: 284-imap4-lost-after-mailbox-move
    objective: 70-284.protocols
    point: 284-protocol-service-disabled
    cites: [E-19, L-20]
    handbook: evs-resources
    given:
      nodes: [NODE1, NODE2]
      evs: [{ name: EVS1, owner: NODE1 }, { name: EVS2, owner: NODE2 }]
    steps:
      - run: { line: sc config IMAP4Svc start= demand, on: NODE1 }
      - run: { line: sc config IMAP4Svc start= demand, on: NODE2 }
      - create:
          group: EVS1
          resource:
            { name: IMAP4 (EVS1), type: Microsoft Exchange IMAP4 Server Instance, dependsOn: [SA (EVS1)] }
      - online: { resource: IMAP4 (EVS1) }
      - wait: 1m
    exhibit: { kind: command, node: NODE1, run: ['cluster res | find "(EVS"'] }
    goal:
      - wait: 5m
      - run: telnet EVS2 143
      - run: telnet EVS1 143
    options:
      - id: create
        right: true
        do:
          - create:
              group: EVS2
              resource:
                { name: IMAP4 (EVS2), type: Microsoft Exchange IMAP4 Server Instance, dependsOn: [SA (EVS2)] }
          - online: { resource: IMAP4 (EVS2) }
      - { id: move, do: [{ move: { group: EVS2, to: NODE1 } }] }
      - {
          id: depend,
          do:
            [
              { offline: { resource: IMAP4 (EVS1) } },
              { wait: 1m },
              { addDependency: { from: IMAP4 (EVS1), on: SA (EVS2) } },
            ],
        }
      - { id: auto, do: [{ run: { line: sc config IMAP4Svc start= auto, on: NODE2 } }] }
    text:
      en:
        question: >-
          A newspaper has a two-node active/active Exchange Server 2003 cluster and no front-end servers. The
          IMAP4 service is set to Manual on both nodes. You moved several mailboxes from EVS1 to EVS2 and
          changed the server name in the users' IMAP4 clients. These users can no longer connect. The exhibit
          shows the Exchange resources.

          You need to restore their access without affecting IMAP4 users on EVS1. What should you do?
        exhibit: Resources of both virtual servers, with their group, node and state
        options:
          create: Create an IMAP4 resource in EVS2, and bring it online.
          move: Move EVS2 to NODE1, where the IMAP4 resource is online.
          depend: Make the IMAP4 resource depend on SA (EVS2) as well.
          auto: Set the IMAP4 service on NODE2 to Automatic.
        why:
          create: Each virtual server needs its own IMAP4 resource, which listens on that server's IP address.
          move: The existing resource serves only EVS1, even if both virtual servers run on one node.
          depend: A resource cannot depend on a resource in a different group.
          auto: The service can already be started. EVS2 has no resource that starts an IMAP4 virtual server.
      de:
        question: >-
          Eine Zeitung hat einen Aktiv/Aktiv-Cluster mit Exchange Server 2003 und keine Front-End-Server. Der
          IMAP4-Dienst steht auf beiden Knoten auf „Manuell“. Sie haben einige Postfächer von EVS1 zu EVS2
          verschoben und den Servernamen in den IMAP4-Clients angepasst. Diese Benutzer erhalten nun keine
          Verbindung mehr. Die Abbildung zeigt die Exchange-Ressourcen.

          Sie müssen den Zugriff wiederherstellen, ohne die IMAP4-Benutzer von EVS1 zu stören. Was tun Sie?
        exhibit: Ressourcen beider virtueller Server mit Gruppe, Knoten und Status
        options:
          create: In der Gruppe EVS2 eine IMAP4-Ressource erstellen und online schalten.
          move: EVS2 zu NODE1 verschieben, wo die IMAP4-Ressource online ist.
          depend: Die vorhandene IMAP4-Ressource zusätzlich von „SA (EVS2)“ abhängig machen.
          auto: Den Starttyp des IMAP4-Dienstes auf NODE2 auf „Automatisch“ setzen.
        why:
          create: Jeder virtuelle Server braucht eine eigene IMAP4-Ressource, die an seiner IP-Adresse Verbindungen annimmt.
          move: Die vorhandene Ressource bedient nur EVS1, auch wenn beide Server auf einem Knoten laufen.
          depend: Eine Ressource kann nicht von einer Ressource einer anderen Gruppe abhängen.
          auto: Der Dienst lässt sich bereits starten. EVS2 fehlt die Ressource für einen virtuellen IMAP4-Server.

  - id: 284-acceptance-test-for-second-server
    kind: multiple
    objective: 70-284.protocols
    cites: [E-17, E-16, Z-8]
    handbook: evs-resources
    given:
      nodes: [NODE1, NODE2, NODE3]
      evs: [{ name: EVS1, owner: NODE1 }, { name: EVS2, owner: NODE2 }]
    options:
      - { id: smtp, right: true, holds: [{ run: telnet EVS2 25 }] }
      - { id: http, right: true, holds: [{ run: telnet EVS2 80 }] }
      - { id: pop, holds: [{ run: telnet EVS2 110 }] }
      - { id: imap, holds: [{ run: telnet EVS2 143 }] }
      - { id: nntp, holds: [{ run: telnet EVS2 119 }] }
      - { id: mta, holds: [{ run: telnet EVS2 102 }] }
    text:
      en:
        question: >-
          You have created EVS2, the second Exchange Virtual Server in a three-node Exchange Server 2003
          cluster, and brought its group online. You have not added any resources since you created the System
          Attendant. The operations team will monitor EVS2 by connecting to TCP ports at its IP address.

          You need to give the team a list of ports to check. The checks must not produce false alarms. Which
          two ports should you include? (Choose two.)
        options:
          smtp: 25 (SMTP)
          http: 80 (HTTP)
          pop: 110 (POP3)
          imap: 143 (IMAP4)
          nntp: 119 (NNTP)
          mta: 102 (X.400)
        why:
          smtp: Every Exchange Virtual Server gets an SMTP resource automatically.
          http: Every Exchange Virtual Server gets an HTTP resource automatically.
          pop: Exchange 2000 created a POP3 resource automatically. In Exchange 2003, you must add it.
          imap: Exchange 2000 created an IMAP4 resource automatically. In Exchange 2003, you must add it.
          nntp: The NNTP service is a Setup prerequisite, but a virtual server does not provide NNTP.
          mta: X.400 is handled by the MTA, which exists only in the first virtual server of a cluster.
      de:
        question: >-
          Sie haben in einem Exchange Server 2003-Cluster mit drei Knoten den zweiten virtuellen
          Exchange-Server EVS2 erstellt und online geschaltet. Nach dem Erstellen der Systemaufsichtsressource
          haben Sie keine weiteren Ressourcen hinzugefügt. Das Betriebsteam will EVS2 über TCP-Verbindungen zu
          dessen IP-Adresse überwachen.

          Sie müssen dem Team die zu prüfenden Ports nennen. Die Prüfungen dürfen keine Fehlalarme auslösen.
          Welche zwei Ports nennen Sie? (Wählen Sie zwei Antworten.)
        options:
          smtp: 25 (SMTP)
          http: 80 (HTTP)
          pop: 110 (POP3)
          imap: 143 (IMAP4)
          nntp: 119 (NNTP)
          mta: 102 (X.400)
        why:
          smtp: Jeder virtuelle Exchange-Server erhält automatisch eine SMTP-Ressource.
          http: Jeder virtuelle Exchange-Server erhält automatisch eine HTTP-Ressource.
          pop: Exchange 2000 legte die POP3-Ressource automatisch an. In Exchange 2003 fügen Sie sie selbst hinzu.
          imap: Exchange 2000 legte die IMAP4-Ressource automatisch an. In Exchange 2003 fügen Sie sie selbst hinzu.
          nntp: Der NNTP-Dienst ist Voraussetzung für Setup, doch ein virtueller Server bietet NNTP nicht an.
          mta: X.400 übernimmt der MTA, und ihn gibt es nur im ersten virtuellen Server eines Clusters.
