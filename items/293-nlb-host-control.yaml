items:
  - id: 293-patch-host-during-business-hours
    kind: hotArea
    objective: 70-293.run-balancing
    point: 293-nlb-drainstop
    cites: [B-24, B-23]
    handbook: front-end
    given:
      nodes: [MBX1]
      evs: [{ name: EVS1, owner: MBX1, users: 400 }]
      clients: { owa: 1 }
      nlb: { hosts: [FE1, FE2] }
    screen:
      node: FE1
      console: nlb-manager
      open:
        - { select: FE2 }
        - { press: "consoles-nlb:menu.host" }
        - { press: "consoles-nlb:menu.control" }
    goal:
      - wait: 5m
      - reboot: FE2
      - wait: 15m
      - expect: { lostUserMinutes: { evs: EVS1 }, is: 0 }
    options:
      - id: drainstop
        right: true
        at: "consoles-nlb:control.drainstop"
        do: [{ nlb: { do: control, host: FE2, action: drainstop } }]
      - { id: stop, at: "consoles-nlb:control.stop", do: [{ nlb: { do: control, host: FE2, action: stop } }] }
      - id: suspend
        at: "consoles-nlb:control.suspend"
        do: [{ nlb: { do: control, host: FE2, action: suspend } }]
      - { id: delete, at: "consoles-nlb:menu.deleteHost", do: [{ nlb: { do: deleteHost, host: FE2 } }] }
    text:
      en:
        question: >-
          A hospital provides Outlook Web Access through the NLB hosts FE1 and FE2. An urgent security update
          requires you to restart FE2 this morning. Several users are downloading large attachments through
          that host. FE1 can handle the entire load.

          You need to take FE2 out of service before the restart without interrupting the downloads. Which
          command should you click?
        options:
          drainstop: Drainstop
          stop: Stop
          suspend: Suspend
          delete: Delete Host
        why:
          drainstop: FE2 accepts no new connections and stops after the existing ones have closed.
          stop: The host leaves the cluster immediately and drops its connections.
          suspend: >-
            Suspending also stops cluster operations immediately. It does not wait for connections to close.
          delete: This removes FE2 from the cluster without waiting for its connections to close.
      de:
        question: >-
          Ein Krankenhaus stellt Outlook Web Access über die NLB-Hosts FE1 und FE2 bereit. Wegen eines
          dringenden Sicherheitsupdates müssen Sie FE2 heute Vormittag neu starten. Mehrere Benutzer laden
          gerade über diesen Host große Anlagen herunter. FE1 kann die gesamte Last übernehmen.

          Sie müssen FE2 vor dem Neustart außer Betrieb nehmen, ohne die Downloads zu unterbrechen. Auf
          welchen Befehl klicken Sie?
        options:
          drainstop: Ausgleichen und beenden
          stop: Beenden
          suspend: Anhalten
          delete: Host löschen
        why:
          drainstop: >-
            FE2 nimmt keine neuen Verbindungen an und wird beendet, sobald die bestehenden geschlossen sind.
          stop: Der Host verlässt den Cluster sofort und trennt seine Verbindungen.
          suspend: Auch das Anhalten beendet den Clusterbetrieb sofort, ohne auf Verbindungen zu warten.
          delete: Das entfernt FE2 aus dem Cluster, ohne das Ende seiner Verbindungen abzuwarten.
  - id: 293-swap-the-only-active-host
    kind: sequence
    objective: 70-293.run-balancing
    point: 293-nlb-resume
    cites: [B-25, B-24]
    handbook: balancing
    given:
      nodes: [MBX1]
      evs: [{ name: EVS1, owner: MBX1, users: 400 }]
      clients: { owa: 1 }
      nlb: { hosts: [FE1, { name: FE2, state: suspended }] }
    goal:
      - wait: 5m
      - expect: { nlbHost: FE2, state: Converged, share: { atLeast: 1 } }
      - expect: { lostUserMinutes: { evs: EVS1 }, is: 0 }
    options:
      - { id: resume, do: [{ run: { line: nlb resume, on: FE2 } }] }
      - { id: start, do: [{ run: { line: nlb start, on: FE2 } }, { wait: 1m }] }
      - { id: drain, do: [{ run: { line: nlb drainstop, on: FE1 } }, { wait: 5m }] }
      - { id: shutdown, do: [{ shutdown: FE1 }] }
    text:
      en:
        question: >-
          An airline's crew members use Outlook Web Access around the clock through a two-host NLB cluster. A
          colleague suspended FE2 last night and has since finished the maintenance, so FE1 currently handles
          all users. A technician now has to replace a memory module in FE1.

          You need to turn off FE1 without making Outlook Web Access unavailable or dropping connections. In
          which order should you perform the actions?
        options:
          resume: Run nlb resume on FE2.
          start: Run nlb start on FE2, and wait for convergence.
          drain: Run nlb drainstop on FE1, and wait for it to finish.
          shutdown: Shut down FE1.
        why:
          resume: A suspended host ignores the start command until you resume it.
          start: FE2 must be handling traffic before FE1 refuses new connections.
          drain: New connections go to FE2 while the existing ones finish on FE1.
          shutdown: After draining, FE1 has no connections to lose.
      de:
        question: >-
          Die Besatzungen einer Fluggesellschaft nutzen Outlook Web Access rund um die Uhr über einen
          NLB-Cluster mit zwei Hosts. Ein Kollege hat FE2 gestern Abend für eine inzwischen abgeschlossene
          Wartung angehalten; derzeit bedient FE1 alle Benutzer. Nun muss in FE1 ein Speichermodul getauscht
          werden.

          Sie müssen FE1 ausschalten, ohne dass Outlook Web Access ausfällt oder Verbindungen getrennt werden.
          In welcher Reihenfolge gehen Sie vor?
        options:
          resume: Auf FE2 nlb resume ausführen.
          start: Auf FE2 nlb start ausführen und die Konvergenz abwarten.
          drain: Auf FE1 nlb drainstop ausführen und den Abschluss abwarten.
          shutdown: FE1 herunterfahren.
        why:
          resume: Ein angehaltener Host ignoriert den Startbefehl, bis Sie ihn fortsetzen.
          start: FE2 muss Datenverkehr verarbeiten, bevor FE1 neue Verbindungen ablehnt.
          drain: Neue Verbindungen gehen an FE2, während die bestehenden auf FE1 enden.
          shutdown: Danach hat FE1 keine Verbindungen mehr, die getrennt werden könnten.
  - id: 293-host-idle-after-maintenance
    objective: 70-293.run-balancing
    point: 293-nlb-resume
    cites: [B-25, B-22]
    handbook: balancing
    given: { nodes: [], nlb: { hosts: [WEB1, WEB2, { name: WEB3, state: suspended }] } }
    exhibit: { kind: command, node: WEB3, run: [nlb query] }
    goal:
      - within: { time: 1m, expect: { nlbHost: WEB3, state: Converged, share: { atLeast: 0.33 } } }
    options:
      - id: resume-start
        right: true
        do: [{ run: { line: nlb resume, on: WEB3 } }, { run: { line: nlb start, on: WEB3 } }]
      - id: resume-enable
        do: [{ run: { line: nlb resume, on: WEB3 } }, { run: { line: nlb enable all, on: WEB3 } }]
      - id: stop-start
        do: [{ run: { line: nlb stop, on: WEB3 } }, { run: { line: nlb start, on: WEB3 } }]
      - id: reload-enable
        do: [{ run: { line: nlb reload, on: WEB3 } }, { run: { line: nlb enable all, on: WEB3 } }]
    text:
      en:
        question: >-
          After weekend maintenance on a library's catalog website, you notice that WEB3 receives no client
          requests. The website works when you browse to the dedicated IP address of WEB3. You query the NLB
          cluster, as shown in the exhibit.

          You need to return WEB3 to service without restarting the computer. Which commands should you run on
          WEB3?
        exhibit: Output of nlb query on WEB3
        options:
          resume-start: nlb resume, and then nlb start
          resume-enable: nlb resume, and then nlb enable all
          stop-start: nlb stop, and then nlb start
          reload-enable: nlb reload, and then nlb enable all
        why:
          resume-start: >-
            Resuming makes the host accept control commands again, and starting it rejoins the cluster.
          resume-enable: >-
            A resumed host is still stopped. Enabling port rules does not start cluster operations.
          stop-start: A suspended host ignores both commands.
          reload-enable: >-
            Reloading the parameters does not end the suspension, so the enable command is ignored.
      de:
        question: >-
          Nach Wartungsarbeiten am Wochenende erhält WEB3, ein Host der Katalogwebsite einer Bibliothek, keine
          Clientanforderungen. Über die dedizierte IP-Adresse von WEB3 funktioniert die Website. Sie fragen
          den NLB-Cluster ab (siehe Abbildung).

          Sie müssen WEB3 wieder in Betrieb nehmen, ohne den Computer neu zu starten. Welche Befehle führen
          Sie auf WEB3 aus?
        exhibit: Ausgabe von nlb query auf WEB3
        options:
          resume-start: nlb resume, danach nlb start
          resume-enable: nlb resume, danach nlb enable all
          stop-start: nlb stop, danach nlb start
          reload-enable: nlb reload, danach nlb enable all
        why:
          resume-start: >-
            Nach dem Fortsetzen nimmt der Host wieder Steuerbefehle an; mit dem Start tritt er dem Cluster
            bei.
          resume-enable: >-
            Ein fortgesetzter Host ist weiterhin beendet. Das Aktivieren der Portregeln startet den
            Clusterbetrieb nicht.
          stop-start: Ein angehaltener Host ignoriert beide Befehle.
          reload-enable: >-
            Das Neuladen der Parameter hebt den angehaltenen Zustand nicht auf; der Befehl enable wird
            ignoriert.
  - id: 293-watchdog-returns-host-to-service
    objective: 70-293.run-balancing
    point: 293-nlb-suspend
    cites: [B-25, B-28]
    handbook: balancing
    given: { nodes: [], computers: [MON1], nlb: { hosts: [WEB1, WEB2, WEB3] } }
    goal:
      - wait: 5m
      - run: { line: "nlb start 10.1.0.210 & nlb enable all 10.1.0.210", on: MON1 }
      - always: { for: 5m, expect: { nlbHost: WEB2, share: { atMost: 0 } } }
    options:
      - { id: suspend, right: true, do: [{ run: { line: nlb suspend, on: WEB2 } }] }
      - { id: stop, do: [{ run: { line: nlb stop, on: WEB2 } }] }
      - { id: drainstop, do: [{ run: { line: nlb drainstop, on: WEB2 } }] }
      - { id: disable, do: [{ run: { line: nlb disable all, on: WEB2 } }] }
    text:
      en:
        question: >-
          An auction site runs on three NLB hosts that have remote control enabled. Every five minutes, a
          script on a monitoring server runs nlb start and nlb enable all against the whole cluster. Tonight,
          you will spend an hour updating the application on WEB2. No restart is required.

          You need to prevent WEB2 from handling client requests during the update. You must not modify the
          script or the NLB configuration. Which command should you run on WEB2?
        options:
          suspend: nlb suspend
          stop: nlb stop
          drainstop: nlb drainstop
          disable: nlb disable all
        why:
          suspend: A suspended host ignores the script's commands until you resume it.
          stop: A stopped host still accepts control commands, so the script starts it again.
          drainstop: The host ends up stopped, and the script's next start command returns it to the cluster.
          disable: The script's enable command reopens the ports.
      de:
        question: >-
          Eine Auktionswebsite läuft auf drei NLB-Hosts mit aktivierter Remotesteuerung. Ein Skript auf einem
          Überwachungsserver sendet alle fünf Minuten die Befehle nlb start und nlb enable all an den gesamten
          Cluster. Heute Abend aktualisieren Sie die Anwendung auf WEB2. Das dauert eine Stunde und erfordert
          keinen Neustart.

          Währenddessen darf WEB2 keine Clientanforderungen verarbeiten. Sie dürfen weder das Skript noch die
          NLB-Konfiguration ändern. Welchen Befehl führen Sie auf WEB2 aus?
        options:
          suspend: nlb suspend
          stop: nlb stop
          drainstop: nlb drainstop
          disable: nlb disable all
        why:
          suspend: Ein angehaltener Host ignoriert die Befehle des Skripts, bis Sie ihn fortsetzen.
          stop: Ein beendeter Host nimmt weiterhin Steuerbefehle an; das Skript startet ihn wieder.
          drainstop: >-
            Der Host ist anschließend beendet und wird vom nächsten Startbefehl des Skripts wieder
            aufgenommen.
          disable: Der Befehl enable des Skripts öffnet die Ports wieder.
  - id: 293-runbook-for-night-operators
    kind: match
    objective: 70-293.run-balancing
    point: 293-nlb-suspend
    cites: [B-23, B-24, B-25]
    handbook: balancing
    given: { nodes: [], nlb: { hosts: [WEB1, WEB2] } }
    options:
      - id: stop
        do: [{ run: { line: nlb stop, on: WEB2 } }, { wait: 10s }]
        holds: [{ expect: { nlbHost: WEB2, state: Stopped } }, { run: { line: nlb start, on: WEB2 } }]
      - id: drainstop
        do: [{ run: { line: nlb drainstop, on: WEB2 } }, { wait: 10s }]
        holds:
          - expect: { nlbHost: WEB2, state: Draining }
          - within: { time: 10m, expect: { nlbHost: WEB2, state: Stopped } }
      - id: suspend
        do: [{ run: { line: nlb suspend, on: WEB2 } }, { wait: 10s }]
        holds: [{ refused: { step: { run: { line: nlb start, on: WEB2 } }, code: nlb.suspended } }]
      - id: drain
        do: [{ run: { line: nlb drain all, on: WEB2 } }, { wait: 10s }]
        holds: [{ always: { for: 10m, expect: { nlbHost: WEB2, state: Converged, share: { atMost: 0 } } } }]
    text:
      en:
        question: >-
          You are writing a runbook for the night operators at a hosting company. The operators work at the
          command prompt of an NLB host and have several ways to take the host out of service. Last month, an
          operator chose the wrong one and disconnected customers.

          You need to describe each command so that operators can choose without calling you. Which effect
          should you match to each command?
        options:
          stop: nlb stop
          drainstop: nlb drainstop
          suspend: nlb suspend
          drain: nlb drain all
        partners:
          stop: Drops connections; nlb start returns the host to service
          drainstop: Lets connections finish, and then leaves the cluster
          suspend: Drops connections; nlb start is then ignored
          drain: Lets connections finish, and remains in the cluster
        why:
          stop: The host stops immediately but still accepts control commands.
          drainstop: The host refuses new connections and stops after the last one closes.
          suspend: The host stops and ignores everything except resume and query.
          drain: Draining the port rules blocks new connections but does not stop cluster operations.
      de:
        question: >-
          Sie schreiben ein Betriebshandbuch für die Nachtschicht eines Hostinganbieters. An der
          Eingabeaufforderung eines NLB-Hosts gibt es mehrere Möglichkeiten, den Host außer Betrieb zu nehmen.
          Im letzten Monat hat ein Operator den falschen Befehl gewählt und dadurch Kundenverbindungen
          getrennt.

          Sie müssen die Befehle so beschreiben, dass die Nachtschicht ohne Rückfrage entscheiden kann. Welche
          Wirkung ordnen Sie welchem Befehl zu?
        options:
          stop: nlb stop
          drainstop: nlb drainstop
          suspend: nlb suspend
          drain: nlb drain all
        partners:
          stop: Trennt Verbindungen; nlb start nimmt den Host wieder in Betrieb
          drainstop: Lässt Verbindungen auslaufen und verlässt dann den Cluster
          suspend: Trennt Verbindungen; nlb start wird danach ignoriert
          drain: Lässt Verbindungen auslaufen und bleibt im Cluster
        why:
          stop: Der Host wird sofort beendet, nimmt aber weiterhin Steuerbefehle an.
          drainstop: Der Host lehnt neue Verbindungen ab und wird nach der letzten bestehenden beendet.
          suspend: Der Host wird beendet und ignoriert alles außer resume und query.
          drain: Die Portregeln nehmen keine neuen Verbindungen an, der Clusterbetrieb läuft aber weiter.
  - id: 293-wrong-host-taken-out
    objective: 70-293.run-balancing
    point: 293-nlb-resume
    cites: [B-135, B-23]
    handbook: balancing
    given: { nodes: [], nlb: { hosts: [TS1, TS2, TS3] } }
    steps:
      - run: { line: nlb drainstop, on: TS1 }
      - wait: 10s
    exhibit: { kind: command, node: TS1, run: [nlb query] }
    # Event 6 would mean that cluster mode stopped, which drops the connections.
    goal:
      - within: { time: 2m, expect: { nlbHost: TS1, state: Converged, share: { atLeast: 0.33 } } }
      - expect: { event: 6, source: WLBS, on: TS1, since: start, count: 0 }
    options:
      - { id: start, right: true, do: [{ run: { line: nlb start, on: TS1 } }] }
      - { id: resume, do: [{ run: { line: nlb resume, on: TS1 } }] }
      - { id: restart, do: [{ run: { line: nlb stop, on: TS1 } }, { run: { line: nlb start, on: TS1 } }] }
      - { id: suspend, do: [{ run: { line: nlb suspend, on: TS1 } }, { run: { line: nlb resume, on: TS1 } }] }
    text:
      en:
        question: >-
          An accounting firm distributes Terminal Services sessions across three NLB hosts. A colleague meant
          to prepare
          TS3 for maintenance but ran an nlb command on TS1 instead. Forty users are still working on TS1. The
          current state is shown in the exhibit.

          You need to make TS1 accept new sessions again as soon as possible, without disconnecting its users.
          What should you run on TS1?
        exhibit: Output of nlb query on TS1
        options:
          start: nlb start
          resume: nlb resume
          restart: nlb stop, and then nlb start
          suspend: nlb suspend, and then nlb resume
        why:
          start: Starting the host cancels the drainstop, and the existing connections are preserved.
          resume: This command applies only to a suspended host. TS1 continues to drain and then stops.
          restart: The host rejoins, but stopping it drops the 40 connections.
          suspend: Suspending drops the connections, and the resumed host remains stopped.
      de:
        question: >-
          Eine Steuerkanzlei verteilt Terminalserversitzungen auf drei NLB-Hosts. Ein Kollege wollte TS3 für
          die Wartung vorbereiten, hat den nlb-Befehl dafür aber versehentlich auf TS1 ausgeführt, wo noch 40
          Benutzer arbeiten (aktueller Zustand siehe Abbildung).

          TS1 soll möglichst schnell wieder neue Sitzungen annehmen, ohne dass seine Benutzer getrennt werden.
          Was führen Sie auf TS1 aus?
        exhibit: Ausgabe von nlb query auf TS1
        options:
          start: nlb start
          resume: nlb resume
          restart: nlb stop, danach nlb start
          suspend: nlb suspend, danach nlb resume
        why:
          start: Der Start bricht das Ausgleichen ab; die bestehenden Verbindungen bleiben erhalten.
          resume: >-
            Dieser Befehl gilt nur für angehaltene Hosts. TS1 lässt die Verbindungen weiter auslaufen und wird
            dann beendet.
          restart: Der Host tritt wieder bei, aber das Beenden trennt die 40 Verbindungen.
          suspend: Das Anhalten trennt die Verbindungen, und der fortgesetzte Host bleibt beendet.
  - id: 293-prepare-for-power-shutdown
    kind: multiple
    objective: 70-293.run-balancing
    point: 293-nlb-initial-state
    cites: [B-19, B-25]
    handbook: nlb-setup
    given:
      nodes: []
      nlb:
        hosts:
          - WEB1
          - { name: WEB2, initialState: stopped, state: started }
          - { name: WEB3, state: stopped }
          - { name: WEB4, state: suspended }
          - { name: WEB5, initialState: suspended }
    exhibit: { kind: console, node: WEB1, console: nlb-manager }
    options:
      - id: web1
        holds: [{ reboot: WEB1 }, { wait: 15m }, { expect: { nlbHost: WEB1, stateNot: Converged } }]
      - id: web2
        right: true
        holds: [{ reboot: WEB2 }, { wait: 15m }, { expect: { nlbHost: WEB2, stateNot: Converged } }]
      - id: web3
        holds: [{ reboot: WEB3 }, { wait: 15m }, { expect: { nlbHost: WEB3, stateNot: Converged } }]
      - id: web4
        holds: [{ reboot: WEB4 }, { wait: 15m }, { expect: { nlbHost: WEB4, stateNot: Converged } }]
      - id: web5
        right: true
        holds: [{ reboot: WEB5 }, { wait: 15m }, { expect: { nlbHost: WEB5, stateNot: Converged } }]
    text:
      en:
        question: >-
          Electrical work at a college requires you to shut down all five hosts of the NLB cluster that is
          shown in the exhibit. The option to retain the suspended state after a restart is cleared on every
          host.

          You need to ensure that all five hosts handle traffic after they restart, with the least
          administrative effort. On which two hosts should you run nlb commands after the restart? (Choose
          two.)
        exhibit: >-
          NLB Manager lists five hosts with their status and initial state. WEB1: Converged, Started. WEB2:
          Converged, Stopped. WEB3: Stopped, Started. WEB4: Suspended, Started. WEB5: Suspended, Suspended.
        options:
          web1: WEB1
          web2: WEB2
          web3: WEB3
          web4: WEB4
          web5: WEB5
        why:
          web1: Its initial state is Started, so it rejoins automatically.
          web2: It is running now, but its initial state is Stopped. You must start it after each restart.
          web3: The current Stopped status is not retained. The host starts in its initial state, Started.
          web4: The suspended state is not retained, so the host starts in its initial state, Started.
          web5: Its initial state is Suspended. You must resume it and then start it.
      de:
        question: >-
          Wegen Elektroarbeiten an einer Hochschule müssen Sie alle fünf Hosts eines NLB-Clusters
          herunterfahren (siehe Abbildung). Die Option zum Beibehalten des angehaltenen Zustands nach einem
          Neustart ist auf allen Hosts deaktiviert.

          Nach dem Neustart sollen alle fünf Hosts Datenverkehr verarbeiten. Der Verwaltungsaufwand soll
          möglichst gering sein. Auf welchen Hosts führen Sie nach dem Neustart nlb-Befehle aus? (Wählen Sie
          zwei Antworten.)
        exhibit: >-
          Der NLB-Manager zeigt fünf Hosts mit Status und Anfangszustand. WEB1: Zusammengeführt, Gestartet.
          WEB2: Zusammengeführt, Beendet. WEB3: Beendet, Gestartet. WEB4: Angehalten, Gestartet. WEB5:
          Angehalten, Angehalten.
        options:
          web1: WEB1
          web2: WEB2
          web3: WEB3
          web4: WEB4
          web5: WEB5
        why:
          web1: Der Anfangszustand ist „Gestartet“; der Host tritt automatisch wieder bei.
          web2: >-
            Der Host läuft zwar, hat aber den Anfangszustand „Beendet“. Sie müssen ihn nach jedem Neustart
            starten.
          web3: Der aktuelle Status „Beendet“ wird nicht beibehalten. Es gilt der Anfangszustand „Gestartet“.
          web4: Der angehaltene Zustand wird nicht beibehalten. Es gilt der Anfangszustand „Gestartet“.
          web5: Der Anfangszustand ist „Angehalten“. Sie müssen den Host fortsetzen und dann starten.
  - id: 293-updates-with-several-restarts
    objective: 70-293.run-balancing
    point: 293-nlb-initial-state
    cites: [B-19, B-25]
    handbook: nlb-setup
    given: { nodes: [], nlb: { hosts: [WEB1, WEB2] } }
    goal:
      - reboot: WEB3
      - wait: 15m
      - expect: { nlbHost: WEB3, share: { atMost: 0 } }
      - run: { line: nlb resume & nlb start, on: WEB3 }
      - wait: 1m
      - fault: { kind: power, node: WEB3 }
      - wait: 1m
      - heal: { kind: power, node: WEB3 }
      - within: { time: 15m, expect: { nlbHost: WEB3, state: Converged } }
    options:
      - id: retain
        right: true
        do:
          - nlb: { do: addHost, host: WEB3, initialState: started, retainSuspended: true }
          - run: { line: nlb suspend, on: WEB3 }
      - id: stop
        do:
          - nlb: { do: addHost, host: WEB3, initialState: started, retainSuspended: true }
          - run: { line: nlb stop, on: WEB3 }
      - id: forget
        do:
          - nlb: { do: addHost, host: WEB3, initialState: started, retainSuspended: false }
          - run: { line: nlb suspend, on: WEB3 }
      - id: stopped
        do:
          [
            { nlb: { do: addHost, host: WEB3, initialState: stopped, retainSuspended: false } },
            { run: { line: nlb stop & nlb query, on: WEB3 } },
          ]
    text:
      en:
        question: >-
          You are adding WEB3 to an NLB cluster at an unstaffed site. During monthly maintenance, each host is
          restarted several times. You must choose the host's default state, the setting of the Retain
          suspended state check box, and the command to run before maintenance.

          You need to keep WEB3 out of the cluster throughout maintenance. After a power failure during normal
          operation, WEB3 must rejoin without manual intervention. Which combination should you use?
        options:
          retain: Default state Started, check box selected, nlb suspend
          stop: Default state Started, check box selected, nlb stop
          forget: Default state Started, check box cleared, nlb suspend
          stopped: Default state Stopped, check box cleared, nlb stop
        why:
          retain: The suspension survives the planned restarts. At other times, the host starts automatically.
          stop: Only the suspended state is retained. A stopped host rejoins after the first restart.
          forget: The host returns to its default state and rejoins after the first restart.
          stopped: The host stays out during maintenance, but it also remains stopped after a power failure.
      de:
        question: >-
          Sie fügen WEB3 zu einem NLB-Cluster an einem unbesetzten Standort hinzu. Bei der monatlichen Wartung
          wird jeder Host mehrmals neu gestartet. Sie müssen den Standardzustand des Hosts wählen, das
          Kontrollkästchen zum Beibehalten des angehaltenen Zustands einstellen und festlegen, welcher Befehl
          vor der Wartung ausgeführt wird.

          WEB3 darf während der gesamten Wartung nicht am Cluster teilnehmen. Nach einem Stromausfall im
          Normalbetrieb muss er ohne Eingriff wieder beitreten. Welche Kombination verwenden Sie?
        options:
          retain: "Standardzustand „Gestartet“, Kontrollkästchen aktiviert, nlb suspend"
          stop: "Standardzustand „Gestartet“, Kontrollkästchen aktiviert, nlb stop"
          forget: "Standardzustand „Gestartet“, Kontrollkästchen deaktiviert, nlb suspend"
          stopped: "Standardzustand „Beendet“, Kontrollkästchen deaktiviert, nlb stop"
        why:
          retain: >-
            Der angehaltene Zustand übersteht die geplanten Neustarts. Sonst startet der Host automatisch.
          stop: >-
            Nur der angehaltene Zustand wird beibehalten. Ein beendeter Host tritt nach dem ersten Neustart
            wieder bei.
          forget: Der Host kehrt beim ersten Neustart in den Standardzustand zurück und tritt wieder bei.
          stopped: >-
            Der Host nimmt während der Wartung nicht teil, bleibt aber auch nach einem Stromausfall beendet.
  - id: 293-leased-host-goes-to-test-lab
    objective: 70-293.run-balancing
    point: 293-nlb-drainstop
    cites: [B-24, B-19]
    handbook: nlb-setup
    given:
      nodes: [MBX1]
      evs: [{ name: EVS1, owner: MBX1, users: 600 }]
      clients: { owa: 1 }
      nlb: { hosts: [FE1, FE2, FE3] }
    goal:
      - wait: 1m
      - expect: { lostUserMinutes: { evs: EVS1 }, is: 0 }
      - reboot: FE3
      - wait: 15m
      - expect: { nlbHost: FE1, port: 443, share: { atLeast: 0.5 } }
    options:
      - id: drain-delete
        right: true
        do: [{ run: { line: nlb drainstop, on: FE3 } }, { wait: 5m }, { nlb: { do: deleteHost, host: FE3 } }]
      - id: stop-delete
        do: [{ run: { line: nlb stop, on: FE3 } }, { wait: 5m }, { nlb: { do: deleteHost, host: FE3 } }]
      - id: drain-suspend
        do: [{ run: { line: nlb drainstop, on: FE3 } }, { wait: 5m }, { run: { line: nlb suspend, on: FE3 } }]
      - id: suspend-delete
        do: [{ run: { line: nlb suspend, on: FE3 } }, { wait: 5m }, { nlb: { do: deleteHost, host: FE3 } }]
    text:
      en:
        question: >-
          A charity has three Outlook Web Access front-end servers in an NLB cluster. FE3 will become a test
          server in the same subnet and will be restarted frequently. Its default state is Started, and it
          does not retain the suspended state.

          You need to take FE3 out of the cluster permanently during business hours, without dropping user
          connections. What should you do in NLB Manager?
        options:
          drain-delete: Click Drainstop, wait until FE3 stops, and click Delete Host.
          stop-delete: Click Stop, wait until the cluster converges, and click Delete Host.
          drain-suspend: Click Drainstop, wait until FE3 stops, and click Suspend.
          suspend-delete: Click Suspend, wait until the cluster converges, and click Delete Host.
        why:
          drain-delete: The connections finish first, and deleting the host removes its NLB configuration.
          stop-delete: The removal is permanent, but stopping the host drops its connections.
          drain-suspend: FE3 keeps its NLB configuration and rejoins the cluster at the next restart.
          suspend-delete: Suspending stops the host immediately and drops its connections.
      de:
        question: >-
          Eine Hilfsorganisation betreibt drei Front-End-Server für Outlook Web Access in einem NLB-Cluster.
          FE3 wird künftig als Testserver im selben Subnetz dienen und häufig neu gestartet. Sein
          Standardzustand ist „Gestartet“; der angehaltene Zustand wird nicht beibehalten.

          Sie müssen FE3 während der Arbeitszeit dauerhaft aus dem Cluster nehmen, ohne Benutzerverbindungen
          zu trennen. Wie gehen Sie im NLB-Manager vor?
        options:
          drain-delete: >-
            „Ausgleichen und beenden“ wählen, warten, bis FE3 beendet ist, und „Host löschen“ wählen.
          stop-delete: >-
            „Beenden“ wählen, warten, bis der Cluster die Konvergenz abgeschlossen hat, und „Host löschen“
            wählen.
          drain-suspend: >-
            „Ausgleichen und beenden“ wählen, warten, bis FE3 beendet ist, und „Anhalten“ wählen.
          suspend-delete: >-
            „Anhalten“ wählen, warten, bis der Cluster die Konvergenz abgeschlossen hat, und „Host löschen“
            wählen.
        why:
          drain-delete: >-
            Zuerst enden die Verbindungen; das Löschen entfernt dann die NLB-Konfiguration des Hosts.
          stop-delete: Der Host wird dauerhaft entfernt, aber das Beenden trennt seine Verbindungen.
          drain-suspend: FE3 behält seine NLB-Konfiguration und tritt beim nächsten Neustart wieder bei.
          suspend-delete: Das Anhalten beendet den Host sofort und trennt seine Verbindungen.
