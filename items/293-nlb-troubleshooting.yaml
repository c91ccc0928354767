items:
  - id: 293-front-end-stops-answering
    objective: 70-293.run-balancing
    point: 293-nlb-hung-service
    cites: [B-21, B-23]
    handbook: balancing
    given:
      nodes: [MBX1]
      evs: [{ name: EVS1, owner: MBX1, users: 900 }]
      clients: { owa: 1 }
      nlb: { hosts: [FE1, FE2, FE3] }
    steps:
      - fault: { kind: webHang, node: FE2 }
      - wait: 10m
    exhibit: { kind: events, node: FE2, log: System, ids: [1010], last: 1 }
    goal:
      - wait: 1m
      - expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 }
      - expect: { node: FE2, screen: running }
    options:
      - { id: stop, right: true, do: [{ run: { line: nlb stop, on: FE2 } }] }
      - { id: converge, do: [{ run: { line: nlb stop & nlb start, on: FE2 } }] }
      - { id: weight, do: [{ nlb: { do: setHostPort, host: FE2, port: 443, load: 1 } }] }
      - { id: reboot, do: [{ reboot: FE2 }] }
    text:
      en:
        question: >-
          A retailer provides Outlook Web Access through three NLB hosts. For ten minutes, about a third of
          the users have been receiving timeouts. NLB Manager shows all hosts as Converged. On FE2, you find
          the event that is shown in the exhibit.

          You need to restore access for all users. Your solution must allow a support engineer to debug the
          problem on FE2 afterward. What should you do?
        exhibit: System log on FE2
        options:
          stop: Stop cluster operations on FE2.
          converge: Stop and start cluster operations on FE2.
          weight: Lower the load weight of FE2 to 1.
          reboot: Restart Windows on FE2.
        why:
          stop: >-
            NLB does not monitor IIS. When you stop the host, its clients move to the other hosts, and IIS
            remains available for debugging.
          converge: Convergence does not test the web service, so FE2 receives its share again.
          weight: Fewer users would be affected, but FE2 would still receive some of them.
          reboot: This restores access, but it ends the processes that the engineer needs to debug.
      de:
        question: >-
          Ein Einzelhändler stellt Outlook Web Access über drei NLB-Hosts bereit. Seit zehn Minuten erhält
          etwa ein Drittel der Benutzer Timeoutfehler. Der NLB-Manager zeigt alle Hosts als zusammengeführt
          an. Auf FE2 finden Sie das abgebildete Ereignis.

          Alle Benutzer sollen wieder Zugriff erhalten. Der Support muss das Problem anschließend noch auf FE2
          debuggen können. Wie gehen Sie vor?
        exhibit: Systemprotokoll auf FE2
        options:
          stop: Den Clusterbetrieb auf FE2 beenden.
          converge: "Den Clusterbetrieb auf FE2 beenden und wieder starten."
          weight: Die Lastgewichtung von FE2 auf 1 senken.
          reboot: Windows auf FE2 neu starten.
        why:
          stop: >-
            NLB überwacht IIS nicht. Nach dem Beenden übernehmen die anderen Hosts die Clients, und IIS bleibt
            zum Debuggen unverändert.
          converge: Die Konvergenz prüft den Webdienst nicht; FE2 erhält wieder seinen Anteil.
          weight: Es wären weniger Benutzer betroffen, aber einige landeten weiterhin auf FE2.
          reboot: Das stellt den Zugriff wieder her, beendet aber die Prozesse, die untersucht werden sollen.
  - id: 293-quarter-of-users-time-out
    objective: 70-293.run-balancing
    point: 293-nlb-hung-service
    cites: [B-21, B-4]
    handbook: web-access-fails
    given:
      nodes: [MBX1]
      evs: [{ name: EVS1, owner: MBX1, users: 800 }]
      clients: { owa: 1 }
      nlb: { hosts: [FE1, FE2, FE3, FE4] }
    goal:
      - wait: 1m
      - always: { for: 30m, expect: { usersWithMail: { evs: EVS1 }, atLeast: 75, atMost: 75 } }
    options:
      - { id: service, right: true, do: [{ fault: { kind: webHang, node: FE3 } }] }
      - { id: cable, do: [{ fault: { kind: cable, node: FE3, network: public } }] }
      - { id: power, do: [{ fault: { kind: power, node: FE3 } }] }
      - { id: port, do: [{ run: { line: nlb disable 443, on: FE3 } }] }
    text:
      en:
        question: >-
          A school district runs Outlook Web Access on four NLB hosts with equal load weights and Single
          affinity. For the past half hour, about a quarter of the users have been unable to open the logon
          page. Restarting the browser does not help, but the same users can often log on from a different
          computer. Any three hosts can handle the entire load.

          What is the most likely cause?
        options:
          service: The web service on one host has stopped responding.
          cable: The cluster adapter of one host has been disconnected.
          power: One host has gone down after a power supply failure.
          port: The port rule has been disabled on one host with nlb.exe.
        why:
          service: >-
            The host still sends heartbeats and keeps its share of the client addresses, because NLB does not
            monitor applications.
          cable: The other hosts would miss its heartbeats and take over its clients within seconds.
          power: A host without power sends no heartbeats, so the cluster would converge without it.
          port: The other hosts would take over that rule's traffic.
      de:
        question: >-
          Ein Schulträger betreibt Outlook Web Access auf vier gleich gewichteten NLB-Hosts mit der Affinität
          „Einfach“. Seit einer halben Stunde kann etwa ein Viertel der Benutzer die Anmeldeseite nicht
          öffnen. Ein Neustart des Browsers hilft nicht, an einem anderen Computer gelingt die Anmeldung aber
          oft. Drei Hosts genügen für die gesamte Last.

          Was ist die wahrscheinlichste Ursache?
        options:
          service: Der Webdienst auf einem Host reagiert nicht mehr.
          cable: Der Clusteradapter eines Hosts hat keine Verbindung.
          power: Ein Host ist wegen eines defekten Netzteils ausgefallen.
          port: Die Portregel wurde auf einem Host mit nlb.exe deaktiviert.
        why:
          service: >-
            Der Host sendet weiterhin Taktsignale und behält seinen Anteil der Clientadressen, weil NLB keine
            Anwendungen überwacht.
          cable: >-
            Die anderen Hosts würden das Ausbleiben der Taktsignale bemerken und die Clients binnen Sekunden
            übernehmen.
          power: Ein Host ohne Strom sendet keine Taktsignale; der Cluster würde ohne ihn zusammengeführt.
          port: Die anderen Hosts würden den Datenverkehr dieser Regel übernehmen.
  - id: 293-replace-certificate-on-one-host
    objective: 70-293.run-balancing
    point: 293-nlb-port-control
    cites: [B-26, B-24]
    handbook: filtering
    given:
      nodes: []
      nlb: { hosts: [WEB1, WEB2], portRules: [{ port: 80, protocol: tcp }, { port: 443, protocol: tcp }] }
    goal:
      - wait: 10s
      - expect: { nlbHost: WEB1, port: 80, share: { atLeast: 0.5 } }
      - expect: { nlbHost: WEB2, port: 443, share: { atLeast: 1 } }
      - run: { line: 'nlb queryport 443 | find "draining"', on: WEB1 }
    options:
      - { id: drain, right: true, do: [{ run: { line: nlb drain 443, on: WEB1 } }] }
      - { id: disable, do: [{ run: { line: nlb disable 443, on: WEB1 } }] }
      - { id: all, do: [{ run: { line: nlb drain all, on: WEB1 } }] }
      - { id: drainstop, do: [{ run: { line: nlb drainstop, on: WEB1 } }] }
    text:
      en:
        question: >-
          A theater sells tickets through two NLB hosts. The public website and the payment website have
          separate port rules for ports 80 and 443. You plan to replace the SSL certificate on WEB1. WEB2 can
          handle all payments, but not all of the public traffic.

          You need to move HTTPS traffic away from WEB1 without interrupting payments in progress. WEB1 must
          keep accepting HTTP connections. Which command should you run on WEB1?
        options:
          drain: nlb drain 443
          disable: nlb disable 443
          all: nlb drain all
          drainstop: nlb drainstop
        why:
          drain: >-
            New HTTPS connections go to WEB2, existing ones can finish, and the rule for port 80 is
            unaffected.
          disable: This blocks the port immediately, including the payments in progress.
          all: This drains both rules, so WEB1 also refuses new HTTP connections.
          drainstop: >-
            The payments can finish, but the entire host leaves the cluster and refuses new HTTP connections.
      de:
        question: >-
          Ein Theater verkauft Karten über zwei NLB-Hosts. Für die öffentliche Website und die Zahlungswebsite
          gibt es getrennte Portregeln für die Ports 80 und 443. Sie möchten das SSL-Zertifikat auf WEB1
          ersetzen. WEB2 bewältigt alle Zahlungen, aber nicht den gesamten öffentlichen Datenverkehr.

          Sie müssen den HTTPS-Datenverkehr von WEB1 auf WEB2 verlagern, ohne laufende Zahlungen zu
          unterbrechen. WEB1 muss weiterhin HTTP-Verbindungen annehmen. Welchen Befehl führen Sie auf WEB1
          aus?
        options:
          drain: nlb drain 443
          disable: nlb disable 443
          all: nlb drain all
          drainstop: nlb drainstop
        why:
          drain: >-
            Neue HTTPS-Verbindungen gehen an WEB2, bestehende können enden, und die Regel für Port 80 bleibt
            unberührt.
          disable: Das sperrt den Port sofort, auch für laufende Zahlungen.
          all: Das betrifft beide Regeln; WEB1 lehnt auch neue HTTP-Verbindungen ab.
          drainstop: >-
            Die Zahlungen können enden, aber der gesamte Host verlässt den Cluster und lehnt neue
            HTTP-Verbindungen ab.
  - id: 293-converged-host-gets-no-https
    objective: 70-293.run-balancing
    point: 293-nlb-port-control
    cites: [B-26, J-22]
    handbook: filtering
    given:
      nodes: []
      nlb: { hosts: [WEB1, WEB2], portRules: [{ port: 80, protocol: tcp }, { port: 443, protocol: tcp }] }
    steps:
      - run: { line: nlb disable 443, on: WEB2 }
      - wait: 30m
    exhibit: { kind: events, node: WEB2, log: System, ids: [24, 28], last: 2 }
    # Event 6 would mean that cluster mode stopped, which drops the HTTP connections.
    goal:
      - expect: { event: 6, source: WLBS, on: WEB2, since: start, count: 0 }
      - within: { time: 1m, expect: { nlbHost: WEB2, port: 443, share: { atLeast: 0.5, atMost: 0.5 } } }
      - expect: { nlbHost: WEB2, port: 80, share: { atLeast: 0.5 } }
    options:
      - { id: enable, right: true, do: [{ run: { line: nlb enable 443, on: WEB2 } }] }
      - { id: restart, do: [{ run: { line: nlb stop & nlb start, on: WEB2 } }] }
      - { id: resume, do: [{ run: { line: nlb resume, on: WEB2 } }] }
      - { id: other, do: [{ run: { line: nlb drain 443, on: WEB1 } }] }
    text:
      en:
        question: >-
          A credit union's website runs on WEB1 and WEB2. The NLB cluster has separate Multiple host rules
          with equal load for HTTP and HTTPS. Both hosts serve HTTP requests, but WEB1 receives all HTTPS
          requests. The latest WLBS events on WEB2 are shown in the exhibit.

          You need to distribute HTTPS requests across both hosts again without interrupting HTTP connections.
          What should you do?
        exhibit: System log on WEB2
        options:
          enable: Run nlb enable 443 on WEB2.
          restart: Run nlb stop and nlb start on WEB2.
          resume: Run nlb resume on WEB2.
          other: Run nlb drain 443 on WEB1.
        why:
          enable: >-
            The rule was disabled on this host. Enabling it restores the host's share without affecting port
            80.
          restart: Stopping the host drops all of its connections, including the HTTP connections.
          resume: The host is not suspended. If it were, it would not serve HTTP requests either.
          other: The rule remains disabled on WEB2, so no host would accept new HTTPS connections.
      de:
        question: >-
          Die Website einer Genossenschaftsbank läuft auf WEB1 und WEB2. Der NLB-Cluster hat für HTTP und
          HTTPS je eine Regel im Modus „Mehrere Hosts“ mit gleicher Last. Beide Hosts beantworten
          HTTP-Anforderungen, aber alle HTTPS-Anforderungen gehen an WEB1. Sie prüfen die letzten
          WLBS-Ereignisse auf WEB2 (siehe Abbildung).

          HTTPS soll wieder auf beide Hosts verteilt werden, ohne HTTP-Verbindungen zu unterbrechen. Wie gehen
          Sie vor?
        exhibit: Systemprotokoll auf WEB2
        options:
          enable: Auf WEB2 nlb enable 443 ausführen.
          restart: Auf WEB2 nlb stop und nlb start ausführen.
          resume: Auf WEB2 nlb resume ausführen.
          other: Auf WEB1 nlb drain 443 ausführen.
        why:
          enable: >-
            Die Regel wurde auf diesem Host deaktiviert. Nach dem Aktivieren erhält er wieder seinen Anteil;
            Port 80 bleibt unberührt.
          restart: Das Beenden trennt alle Verbindungen des Hosts, auch die HTTP-Verbindungen.
          resume: Der Host ist nicht angehalten, sonst würde er auch keine HTTP-Anforderungen beantworten.
          other: Die Regel bleibt auf WEB2 deaktiviert; kein Host nähme neue HTTPS-Verbindungen an.
  - id: 293-proposed-port-command
    kind: multiple
    objective: 70-293.run-balancing
    point: 293-nlb-port-control
    cites: [B-26, B-13]
    handbook: filtering
    given:
      nodes: []
      nlb:
        hosts: [APP1, APP2]
        portRules:
          - { port: 25, protocol: tcp }
          - { from: 80, to: 443, protocol: tcp }
          - { from: 993, to: 995, protocol: tcp }
          - { port: 8080, protocol: tcp }
    exhibit: { kind: command, node: APP1, run: [nlb params] }
    options:
      - id: http
        right: true
        holds:
          [
            { run: { line: nlb disable 110, on: APP1 } },
            { wait: 10s },
            { expect: { nlbHost: APP1, port: 80, share: { atMost: 0 } } },
          ]
      - id: imap
        right: true
        holds:
          [
            { run: { line: nlb disable 110, on: APP1 } },
            { wait: 10s },
            { expect: { nlbHost: APP1, port: 143, share: { atMost: 0 } } },
          ]
      - id: smtp
        holds:
          [
            { run: { line: nlb disable 110, on: APP1 } },
            { wait: 10s },
            { expect: { nlbHost: APP1, port: 25, share: { atMost: 0 } } },
          ]
      - id: pop
        holds:
          [
            { run: { line: nlb disable 110, on: APP1 } },
            { wait: 10s },
            { expect: { nlbHost: APP1, port: 995, share: { atMost: 0 } } },
          ]
      - id: proxy
        holds:
          [
            { run: { line: nlb disable 110, on: APP1 } },
            { wait: 10s },
            { expect: { nlbHost: APP1, port: 8080, share: { atMost: 0 } } },
          ]
    text:
      en:
        question: >-
          A hosting company runs email and web services on a two-host NLB cluster. The configuration of APP1
          is shown in the exhibit. To troubleshoot the POP3 service, a colleague has submitted a change
          request to run nlb disable 110 on APP1.

          You need to assess the impact before you approve the request. Besides POP3, which two services would
          the command block on APP1? (Choose two.)
        exhibit: NLB parameters on APP1
        options:
          http: HTTP on port 80
          imap: IMAP4 on port 143
          smtp: SMTP on port 25
          pop: Secure POP3 on port 995
          proxy: Web proxy on port 8080
        why:
          http: The command disables the entire rule that contains port 110, which covers ports 80 to 443.
          imap: Port 143 is in the same rule as port 110.
          smtp: Port 25 has its own rule, which remains enabled.
          pop: NLB acts on port rules, not on services. Port 995 is in a different rule.
          proxy: Port 8080 has its own rule, and the host remains in the cluster.
      de:
        question: >-
          Ein Hostinganbieter betreibt E-Mail- und Webdienste auf einem NLB-Cluster mit zwei Hosts
          (Konfiguration von APP1 siehe Abbildung). Zur Fehlersuche am POP3-Dienst hat eine Kollegin
          beantragt, auf APP1 nlb disable 110 auszuführen.

          Bevor Sie die Änderung genehmigen, müssen Sie die Auswirkungen einschätzen. Welche zwei Dienste
          würde der Befehl auf APP1 außer POP3 sperren? (Wählen Sie zwei Antworten.)
        exhibit: NLB-Parameter auf APP1
        options:
          http: HTTP an Port 80
          imap: IMAP4 an Port 143
          smtp: SMTP an Port 25
          pop: Sicheres POP3 an Port 995
          proxy: Webproxy an Port 8080
        why:
          http: Der Befehl deaktiviert die gesamte Regel, die Port 110 enthält, also die Ports 80 bis 443.
          imap: Port 143 gehört zur selben Regel wie Port 110.
          smtp: Port 25 hat eine eigene Regel, die aktiviert bleibt.
          pop: NLB steuert Portregeln, keine Dienste. Port 995 gehört zu einer anderen Regel.
          proxy: Port 8080 hat eine eigene Regel, und der Host bleibt im Cluster.
  - id: 293-manually-configured-host-never-joins
    objective: 70-293.run-balancing
    point: 293-nlb-mismatch
    cites: [B-9, B-20, B-132]
    handbook: convergence
    given:
      nodes: []
      nlb:
        hosts:
          [
            WEB1,
            WEB2,
            {
              name: WEB3,
              priority: 7,
              portRules: [{ port: 80, protocol: tcp, affinity: none }, { port: 443, protocol: both }],
            },
          ]
        portRules: [{ port: 80, protocol: tcp, affinity: none }, { port: 443, protocol: tcp }]
    steps:
      - wait: 10m
    exhibit: { kind: command, node: WEB3, run: [nlb params] }
    goal:
      - within: { time: 1m, expect: { nlbHost: WEB3, state: Converged, share: { atLeast: 0.33 } } }
    options:
      - id: protocol
        right: true
        do:
          [
            {
              nlb:
                {
                  do: setPortRules,
                  host: WEB3,
                  portRules: [{ port: 80, protocol: tcp, affinity: none }, { port: 443, protocol: tcp }],
                },
            },
          ]
      - id: affinity
        do:
          [
            {
              nlb:
                {
                  do: setPortRules,
                  host: WEB3,
                  portRules: [{ port: 80, protocol: tcp, affinity: single }, { port: 443, protocol: both }],
                },
            },
          ]
      - id: merge
        do: [{ nlb: { do: setPortRules, host: WEB3, portRules: [{ from: 80, to: 443, protocol: tcp }] } }]
      - { id: default, do: [{ nlb: { do: setPortRules, host: WEB3, portRules: [{ from: 0, to: 65535 }] } }] }
    text:
      en:
        question: >-
          The NLB hosts WEB1 and WEB2 have two Multiple host rules: one for TCP port 80 with the affinity set
          to None, and one for TCP port 443 with the affinity set to Single. A colleague configured a third
          host, WEB3, in the properties of its network connection, as shown in the exhibit. Ten minutes later,
          the cluster is still converging.

          You need to bring WEB3 into the cluster without reconfiguring the other hosts. What should you do on
          WEB3?
        exhibit: NLB parameters on WEB3
        options:
          protocol: Change the protocol of the rule for port 443.
          affinity: Change the affinity of the rule for port 80.
          merge: Combine the rules into one for ports 80 to 443.
          default: Replace the rules with the default rule.
        why:
          protocol: >-
            The rule covers both TCP and UDP on WEB3, but only TCP on the other hosts. The rules must match
            exactly.
          affinity: This rule already matches the other hosts. Changing it adds a second mismatch.
          merge: >-
            Covering the same ports is not enough. Each host must have the same number of rules and the same
            ranges.
          default: >-
            A joining host does not download the cluster's rules, so the default rule is also a mismatch.
      de:
        question: >-
          Die NLB-Hosts WEB1 und WEB2 haben zwei Portregeln im Modus „Mehrere Hosts“: eine für TCP-Port 80 mit
          der Affinität „Keine“ und eine für TCP-Port 443 mit der Affinität „Einfach“. Ein Kollege hat den
          dritten Host WEB3 in den Eigenschaften der Netzwerkverbindung konfiguriert (siehe Abbildung). Zehn
          Minuten später ist die Konvergenz noch nicht abgeschlossen.

          Sie müssen WEB3 in den Cluster aufnehmen, ohne die anderen Hosts umzukonfigurieren. Was tun Sie auf
          WEB3?
        exhibit: NLB-Parameter auf WEB3
        options:
          protocol: Das Protokoll der Regel für Port 443 ändern.
          affinity: Die Affinität der Regel für Port 80 ändern.
          merge: "Beide Regeln zu einer Regel für die Ports 80 bis 443 zusammenfassen."
          default: Die Regeln durch die Standardregel ersetzen.
        why:
          protocol: >-
            Die Regel gilt auf WEB3 für TCP und UDP, auf den anderen Hosts nur für TCP. Die Regeln müssen
            genau übereinstimmen.
          affinity: Diese Regel stimmt bereits überein. Die Änderung erzeugt eine zweite Abweichung.
          merge: >-
            Dieselben Ports abzudecken genügt nicht. Anzahl und Bereiche der Regeln müssen übereinstimmen.
          default: >-
            Ein beitretender Host lädt die Clusterregeln nicht herunter; auch die Standardregel weicht ab.
  - id: 293-convergence-during-change-freeze
    objective: 70-293.run-balancing
    point: 293-nlb-mismatch
    cites: [B-9, J-25, B-23]
    handbook: convergence
    given:
      nodes: []
      nlb:
        hosts: [WEB1, WEB2, { name: WEB3, portRules: [{ port: 80 }] }]
        portRules: [{ port: 80 }, { port: 443 }]
    steps:
      - wait: 20m
    exhibit: { kind: console, node: WEB1, console: nlb-manager }
    goal:
      - within: { time: 1m, expect: { nlbHost: WEB1, state: Converged, share: { atLeast: 0.5 } } }
      - expect: { nlbHost: WEB2, state: Converged }
    options:
      - { id: stop, right: true, do: [{ run: { line: nlb stop, on: WEB3 } }] }
      - { id: reload, do: [{ run: { line: nlb reload, on: WEB3 } }] }
      - { id: rejoin, do: [{ run: { line: nlb stop & nlb start, on: WEB3 } }] }
      - { id: default, do: [{ run: { line: nlb stop & nlb start, on: WEB1 } }] }
    text:
      en:
        question: >-
          A payroll provider's web server was restored from an old backup that contains outdated port rules.
          Since the server started 20 minutes ago, NLB Manager has shown the state in the exhibit. Two hosts
          can handle the load. A change freeze prohibits editing any NLB settings until Monday.

          You need to let the cluster finish converging without violating the freeze. What should you do?
        exhibit: >-
          NLB Manager lists three hosts. WEB1, with priority 1, and WEB2, with priority 2, have the status
          Converging. WEB3, with priority 3, has the status Misconfigured. The initial state of all hosts is
          Started.
        options:
          stop: Run nlb stop on WEB3.
          reload: Run nlb reload on WEB3.
          rejoin: Run nlb stop and nlb start on WEB3.
          default: Run nlb stop and nlb start on WEB1.
        why:
          stop: When the host with the different rules leaves, the remaining hosts can converge.
          reload: >-
            This reloads the same outdated rules from the local registry. It does not copy them from another
            host.
          rejoin: The host tries to join with the same rules, and convergence stalls again.
          default: >-
            The default host does not distribute its rules. This drops its connections and leaves the
            mismatch.
      de:
        question: >-
          Ein Webserver eines Lohnbüros wurde aus einer alten Sicherung mit veralteten Portregeln
          wiederhergestellt. Seit seinem Start vor 20 Minuten ändert sich die Anzeige im NLB-Manager nicht
          (siehe Abbildung). Zwei Hosts genügen für die Last. Wegen einer Änderungssperre dürfen bis Montag
          keine NLB-Einstellungen bearbeitet werden.

          Der Cluster soll die Konvergenz abschließen, ohne dass Sie gegen die Änderungssperre verstoßen. Wie
          gehen Sie vor?
        exhibit: >-
          Der NLB-Manager zeigt drei Hosts. WEB1 (Priorität 1) und WEB2 (Priorität 2) haben den Status „Wird
          zusammengeführt“, WEB3 (Priorität 3) den Status „Falsch konfiguriert“. Der Anfangszustand aller
          Hosts ist „Gestartet“.
        options:
          stop: Auf WEB3 nlb stop ausführen.
          reload: Auf WEB3 nlb reload ausführen.
          rejoin: Auf WEB3 nlb stop und nlb start ausführen.
          default: Auf WEB1 nlb stop und nlb start ausführen.
        why:
          stop: >-
            Sobald der Host mit den abweichenden Regeln ausscheidet, können die übrigen die Konvergenz
            abschließen.
          reload: >-
            Das lädt dieselben veralteten Regeln aus der lokalen Registrierung, nicht von einem anderen Host.
          rejoin: Der Host versucht mit denselben Regeln beizutreten, und die Konvergenz stockt erneut.
          default: >-
            Der Standardhost verteilt seine Regeln nicht. Seine Verbindungen werden getrennt, und die
            Abweichung bleibt.
  - id: 293-alert-for-lost-host
    objective: 70-293.run-balancing
    cites: [J-20, J-19]
    handbook: convergence
    given: { nodes: [], nlb: { hosts: [WEB1, WEB2, WEB3] } }
    # The alert must work for any host, so the default host is the one that fails.
    steps:
      - wait: 1m
      - fault: { kind: power, node: WEB1 }
      - wait: 1m
    options:
      - { id: converged, right: true, holds: [{ expect: { event: 28, source: WLBS, on: WEB3 } }] }
      - { id: stopped, holds: [{ expect: { event: 6, source: WLBS, on: WEB1 } }] }
      - { id: started, holds: [{ expect: { event: 5, source: WLBS, on: WEB2 } }] }
      - { id: default, holds: [{ expect: { event: 29, source: WLBS, on: WEB1 } }] }
    text:
      en:
        question: >-
          One of the three NLB hosts for a ferry operator's website lost power last week. Customers were
          unaffected, and nobody noticed for four days. Your monitoring software can raise alerts for WLBS
          events in the System log of each host.

          You need to be alerted within a minute if any host fails suddenly. The alert must not depend on that
          host restarting. Which events should you monitor?
        options:
          converged: Convergence events on all three hosts
          stopped: Cluster mode stop events on all three hosts
          started: Cluster mode start events on all three hosts
          default: Convergence events on the host with priority 1
        why:
          converged: >-
            The surviving hosts converge within seconds and log event 28 or 29, which lists the remaining
            members.
          stopped: >-
            A host logs event 6 when it is stopped normally. A host that loses power cannot log anything.
          started: >-
            The failed host logs event 5 only after it restarts. The surviving hosts converge without logging
            it.
          default: >-
            This detects the failure of the other two hosts, but no alert is raised if the monitored host
            itself fails.
      de:
        question: >-
          Bei einem der drei NLB-Hosts einer Fährgesellschaft ist letzte Woche der Strom ausgefallen. Die
          Kunden waren nicht betroffen, und vier Tage lang hat es niemand bemerkt. Ihre Überwachungssoftware
          kann bei WLBS-Ereignissen im Systemprotokoll jedes Hosts Warnungen auslösen.

          Sie müssen binnen einer Minute vom plötzlichen Ausfall eines beliebigen Hosts erfahren. Die Warnung
          darf nicht von dessen Neustart abhängen. Welche Ereignisse überwachen Sie?
        options:
          converged: Konvergenzereignisse auf allen drei Hosts
          stopped: Ereignisse zum Beenden des Clustermodus auf allen drei Hosts
          started: Ereignisse zum Start des Clustermodus auf allen drei Hosts
          default: Konvergenzereignisse auf dem Host mit der Priorität 1
        why:
          converged: >-
            Die übrigen Hosts werden binnen Sekunden zusammengeführt und protokollieren Ereignis 28 oder 29
            mit den verbleibenden Mitgliedern.
          stopped: >-
            Ereignis 6 wird beim regulären Beenden protokolliert. Ein Host ohne Strom protokolliert nichts.
          started: >-
            Der ausgefallene Host protokolliert Ereignis 5 erst nach seinem Neustart. Die übrigen Hosts
            protokollieren es bei der Konvergenz nicht.
          default: >-
            Das erkennt den Ausfall der beiden anderen Hosts. Fällt der überwachte Host selbst aus, bleibt die
            Warnung aus.
  - id: 293-add-host-from-staging
    objective: 70-293.run-balancing
    point: 293-nlb-host-requirements
    cites: [L-58, B-132]
    handbook: nlb-setup
    given: { nodes: [], computers: [WEB3], nlb: { hosts: [WEB1, WEB2] } }
    steps:
      - run: { line: netsh interface ip set address public static 10.2.0.40 255.255.0.0 10.2.0.1 1, on: WEB3 }
    exhibit: { kind: command, node: WEB3, run: [ipconfig] }
    goal:
      - within: { time: 1m, expect: { nlbHost: WEB3, state: Converged, share: { atLeast: 0.33 } } }
    options:
      - id: readdress
        right: true
        do:
          [
            {
              run:
                {
                  line: netsh interface ip set address public static 10.1.0.40 255.255.0.0 10.1.0.1 1,
                  on: WEB3,
                },
            },
            { nlb: { do: addHost, host: WEB3 } },
          ]
      - id: dhcp
        do:
          [
            { run: { line: netsh interface ip set address public dhcp, on: WEB3 } },
            { nlb: { do: addHost, host: WEB3 } },
          ]
      - { id: public, do: [{ nlb: { do: addHost, host: WEB3 } }] }
      - id: gateway
        do:
          - run:
              {
                line: netsh interface ip set address public static 10.2.0.40 255.255.0.0 10.1.0.1 1,
                on: WEB3,
              }
          - nlb: { do: addHost, host: WEB3 }
    text:
      en:
        question: >-
          A furniture store's NLB cluster uses the IP address 10.1.0.210 with the mask 255.255.0.0 and the
          default gateway 10.1.0.1. You have moved WEB3 from the staging lab and connected its public adapter
          to the cluster's switch. Its IP configuration is shown in the exhibit.

          You need to add WEB3 in NLB Manager so that it shares the client traffic. You must not change the
          existing hosts. What should you do?
        exhibit: IP configuration of WEB3
        options:
          readdress: >-
            Assign the unused address 10.1.0.40 and the gateway 10.1.0.1 to the public adapter, and then add
            the host.
          dhcp: >-
            Configure the public adapter to obtain its address and gateway by DHCP, and then add the host.
          public: >-
            Add the host with its current settings, and let NLB Manager assign the cluster IP address.
          gateway: "Change the public adapter's default gateway to 10.1.0.1, and then add the host."
        why:
          readdress: >-
            The adapter then has a unique address in the cluster's subnet. NLB Manager adds the cluster IP
            address.
          dhcp: NLB requires static IP addresses on the cluster adapter.
          public: With this mask, 10.2.0.40 is in a different subnet from the cluster.
          gateway: >-
            An adapter cannot use a gateway outside its own subnet. The host's address must also be in the
            cluster's subnet.
      de:
        question: >-
          Der NLB-Cluster eines Möbelhauses hat die IP-Adresse 10.1.0.210 mit der Maske 255.255.0.0 und dem
          Standardgateway 10.1.0.1. Sie haben WEB3 aus der Testumgebung geholt und den Adapter public an den
          Switch des Clusters angeschlossen (IP-Konfiguration siehe Abbildung).

          Sie müssen WEB3 im NLB-Manager hinzufügen, damit er Clientdatenverkehr übernimmt. Die vorhandenen
          Hosts dürfen Sie nicht ändern. Wie gehen Sie vor?
        exhibit: IP-Konfiguration von WEB3
        options:
          readdress: >-
            Am Adapter public die freie Adresse 10.1.0.40 und das Gateway 10.1.0.1 eintragen und dann den Host
            hinzufügen.
          dhcp: "Adresse und Gateway des Adapters public per DHCP beziehen und dann den Host hinzufügen."
          public: >-
            Den Host unverändert hinzufügen und die Cluster-IP-Adresse vom NLB-Manager zuweisen lassen.
          gateway: "Das Standardgateway des Adapters public in 10.1.0.1 ändern und dann den Host hinzufügen."
        why:
          readdress: >-
            Der Adapter hat dann eine eindeutige Adresse im Subnetz des Clusters. Die Cluster-IP-Adresse
            ergänzt der NLB-Manager.
          dhcp: NLB erfordert am Clusteradapter statische IP-Adressen.
          public: Mit dieser Maske liegt 10.2.0.40 in einem anderen Subnetz als der Cluster.
          gateway: >-
            Ein Adapter kann kein Gateway außerhalb seines Subnetzes verwenden. Auch die Adresse des Hosts
            muss im Subnetz des Clusters liegen.
