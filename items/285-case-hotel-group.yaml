# The simulator has one cluster, so the old and new clusters are modeled as two failover pairs.
cases:
  - id: 285-hotel-group
    objective: 70-285.upgrade
    given:
      startsAt: "15:00"
      nodes: [NEW1, NEW2, OLD1, OLD2]
      evs:
        - { name: MAIL03, owner: NEW1, users: 0, possibleOwners: [NEW1, NEW2] }
        - { name: MAIL00, owner: OLD1, users: 540, possibleOwners: [OLD1, OLD2] }
    text:
      en:
        title: Lindenhof Hotels
        parts:
          - heading: Company overview
            lines:
              - Lindenhof Hotels operates 14 hotels. Its 540 mailbox users work from 07:00 to 19:00. The lease
                on the mail servers ends this year, so the company will migrate to new hardware instead of
                upgrading in place.
          - heading: Existing environment
            lines:
              - The Exchange 2000 virtual server MAIL00 runs on the old cluster and hosts all user mailboxes.
                It is the routing group master and runs the Recipient Update Service.
              - The Exchange Server 2003 virtual server MAIL03 was installed with default settings on a new
                cluster, NEW1 and NEW2. Both virtual servers are in the same administrative group and routing
                group.
              - The public folder replicas and the postmaster mailbox are already on MAIL03. Connectors use a
                separate, nonclustered bridgehead server.
              - Both clusters are backed up from 19:00 to 23:00. In a test, the Move Mailbox Wizard moved 180
                mailboxes per hour.
          - heading: Business requirements
            lines:
              - All mailboxes must move in a single night. Moves must not overlap working hours or the backup.
              - The reservation system retrieves bookings through POP3 and must work with either new node.
          - heading: Technical requirements
            lines:
              - MAIL00 must be removed from the organization before the old servers are returned. Routing
                updates and email address generation must continue.
              - The reservation system raises an alarm if the POP3 port closes, so a restart of the
                Information Store must not take POP3 offline.
      de:
        title: Lindenhof Hotels
        parts:
          - heading: Unternehmensübersicht
            lines:
              - Lindenhof Hotels betreibt 14 Häuser. Die 540 Postfachbenutzer arbeiten von 7 bis 19 Uhr. Weil
                der Leasingvertrag der Mailserver dieses Jahr endet, migriert das Unternehmen auf neue
                Hardware, statt die vorhandenen Server zu aktualisieren.
          - heading: Vorhandene Umgebung
            lines:
              - Der virtuelle Exchange 2000-Server MAIL00 läuft auf dem alten Cluster und enthält alle
                Benutzerpostfächer. Er ist Routinggruppenmaster und führt den Empfängeraktualisierungsdienst
                aus.
              - Der virtuelle Exchange 2003-Server MAIL03 wurde mit Standardeinstellungen auf einem
                neuen Cluster aus NEW1 und NEW2 installiert. Beide virtuellen Server gehören zur selben
                administrativen Gruppe und Routinggruppe.
              - Die Replikate der Öffentlichen Ordner und das Postmasterpostfach liegen bereits auf MAIL03.
                Die Connectors verwenden einen eigenen Bridgeheadserver, der zu keinem Cluster gehört.
              - Beide Cluster werden von 19 bis 23 Uhr gesichert. Im Test schaffte der Assistent zum Verschieben
                von Postfächern 180 Postfächer pro Stunde.
          - heading: Geschäftliche Anforderungen
            lines:
              - Alle Postfächer müssen in einer einzigen Nacht umziehen, jedoch weder während der Arbeitszeit
                noch während der Sicherung.
              - Das Reservierungssystem ruft Buchungen per POP3 ab und muss mit beiden neuen Knoten
                funktionieren.
          - heading: Technische Anforderungen
            lines:
              - Vor der Rückgabe der alten Server muss MAIL00 aus der Organisation entfernt werden.
                Routingaktualisierungen und das Erzeugen von E-Mail-Adressen müssen weiterlaufen.
              - Das Reservierungssystem schlägt Alarm, wenn der POP3-Port geschlossen wird. Ein Neustart des
                Informationsspeichers darf POP3 deshalb nicht offline schalten.
    items:
      - id: 285-hotel-migration-night
        point: scheduled-mailbox-move
        cites: [Y-174]
        handbook: storage-groups
        stated: [timeOfDay]
        goal:
          - { clock: "23:00" }
          - { expect: { store: { evs: MAIL00 }, mailboxes: 540 } }
          - { clock: "07:00" }
          - { expect: { store: { evs: MAIL03 }, mailboxes: 540 } }
        options:
          - {
              id: late,
              right: true,
              do:
                [
                  {
                    systemManager:
                      {
                        do: moveMailboxes,
                        server: MAIL00,
                        toServer: MAIL03,
                        skipCorrupt: 10,
                        beginsAt: "01:00",
                        endsAt: "06:00",
                      },
                  },
                ],
            }
          - {
              id: short,
              do:
                [
                  {
                    systemManager:
                      {
                        do: moveMailboxes,
                        server: MAIL00,
                        toServer: MAIL03,
                        skipCorrupt: 10,
                        beginsAt: "23:30",
                        endsAt: "02:00",
                      },
                  },
                ],
            }
          - {
              id: evening,
              do:
                [
                  {
                    systemManager:
                      {
                        do: moveMailboxes,
                        server: MAIL00,
                        toServer: MAIL03,
                        skipCorrupt: 10,
                        beginsAt: "21:00",
                        endsAt: "06:00",
                      },
                  },
                ],
            }
          - {
              id: morning,
              do:
                [
                  {
                    systemManager:
                      {
                        do: moveMailboxes,
                        server: MAIL00,
                        toServer: MAIL03,
                        skipCorrupt: 10,
                        beginsAt: "04:30",
                        endsAt: "08:00",
                      },
                  },
                ],
            }
        text:
          en:
            question: >-
              On the afternoon before the migration, you select all mailboxes on MAIL00 and start the Move
              Mailbox Wizard. Nobody will be present during the night.

              You need to schedule the task. Your solution must meet the business requirements. Which schedule
              should you use?
            options:
              late: Begin at 01:00, and cancel remaining tasks at 06:00.
              short: Begin at 23:30, and cancel remaining tasks at 02:00.
              evening: Begin at 21:00, and cancel remaining tasks at 06:00.
              morning: Begin at 04:30, and cancel remaining tasks at 08:00.
            why:
              late: The 540 mailboxes take about three hours, which fits between the backup and the working day.
              short: Only about 450 mailboxes move in two and a half hours. The rest remain on MAIL00.
              evening: The first two hours overlap the backup.
              morning: The moves continue until about 07:30, when users are already working.
          de:
            question: >-
              Am Nachmittag vor der Migration markieren Sie alle Postfächer auf MAIL00 und starten den
              Assistenten zum Verschieben von Postfächern. Nachts ist niemand vor Ort.

              Sie müssen die Aufgabe gemäß den geschäftlichen Anforderungen planen. Welchen Zeitplan verwenden
              Sie?
            options:
              late: Um 01:00 Uhr beginnen und verbleibende Aufgaben um 06:00 Uhr abbrechen.
              short: Um 23:30 Uhr beginnen und verbleibende Aufgaben um 02:00 Uhr abbrechen.
              evening: Um 21:00 Uhr beginnen und verbleibende Aufgaben um 06:00 Uhr abbrechen.
              morning: Um 04:30 Uhr beginnen und verbleibende Aufgaben um 08:00 Uhr abbrechen.
            why:
              late: Die 540 Postfächer benötigen etwa drei Stunden. Das passt zwischen Sicherung und Arbeitsbeginn.
              short: In zweieinhalb Stunden ziehen nur etwa 450 Postfächer um. Der Rest bleibt auf MAIL00.
              evening: Die ersten beiden Stunden überschneiden sich mit der Sicherung.
              morning: Das Verschieben dauert bis etwa 07:30 Uhr, wenn die Benutzer schon arbeiten.
      - id: 285-hotel-reservation-system
        point: offline-dependents
        cites: [E-18, Z-7, Z-8]
        handbook: evs-resources
        steps:
          - { run: { line: sc config POP3Svc start= demand, on: NEW1 } }
          - { run: { line: sc config POP3Svc start= demand, on: NEW2 } }
        exhibit: { kind: command, node: NEW1, run: ['cluster resource | find "MAIL03"'] }
        goal:
          - { wait: 1m }
          - { move: { group: MAIL03, to: NEW2 } }
          - { wait: 5m }
          - { run: "telnet MAIL03 110" }
          - { offline: { resource: IS (MAIL03) } }
          - { wait: 2m }
          - { run: 'cluster resource POP3 | find "Online"' }
        options:
          - id: attendant
            right: true
            do:
              - create:
                  {
                    group: MAIL03,
                    resource:
                      { name: POP3, type: Microsoft Exchange POP3 Server Instance, dependsOn: [SA (MAIL03)] },
                  }
              - { online: { resource: POP3 } }
          - id: store
            do:
              - create:
                  {
                    group: MAIL03,
                    resource:
                      {
                        name: POP3,
                        type: Microsoft Exchange POP3 Server Instance,
                        dependsOn: [SA (MAIL03), IS (MAIL03)],
                      },
                  }
              - { online: { resource: POP3 } }
          - id: generic
            do:
              - run: >-
                  cluster resource POP3 /create /group:MAIL03 /type:"Generic Service" /adddep:"SA (MAIL03)"
                  /priv ServiceName=POP3Svc
              - { online: { resource: POP3 } }
          - id: automatic
            do:
              - { run: { line: sc config POP3Svc start= auto, on: NEW1 } }
              - { run: { line: sc config POP3Svc start= auto, on: NEW2 } }
        text:
          en:
            question: >-
              In a test, the reservation system cannot connect to MAIL03, although you have set the POP3
              service to start manually on both new nodes. The resources of MAIL03 are shown in the exhibit.

              You need to support the reservation system. Your solution must meet the business and technical
              requirements. What should you do?
            exhibit: Resources of MAIL03
            options:
              attendant: Create a POP3 resource that depends only on the System Attendant.
              store: Create a POP3 resource that depends on the System Attendant and the Information Store.
              generic: Create a Generic Service resource for the POP3 service in the MAIL03 group.
              automatic: Set the POP3 service to start automatically on both nodes.
            why:
              attendant:
                Exchange 2003 does not create this resource for you, and its protocols depend directly on the
                System Attendant.
              store: As in Exchange 2000, POP3 would go offline whenever the Information Store does.
              generic: This controls only the Windows service. The POP3 virtual server of MAIL03 requires the
                Exchange POP3 resource type.
              automatic:
                A running service is not enough. The cluster starts a virtual server's POP3 instance only through a
                resource.
          de:
            question: >-
              Im Test erreicht das Reservierungssystem MAIL03 nicht, obwohl der POP3-Dienst auf beiden neuen
              Knoten den Starttyp „Manuell“ hat. Sie prüfen die Ressourcen von MAIL03 (siehe Abbildung).

              Sie müssen das Reservierungssystem gemäß den geschäftlichen und technischen Anforderungen
              anbinden. Was tun Sie?
            exhibit: Ressourcen von MAIL03
            options:
              attendant: Eine POP3-Ressource erstellen, die nur von der Systemaufsicht abhängt.
              store: Eine POP3-Ressource erstellen, die von Systemaufsicht und Informationsspeicher abhängt.
              generic: In MAIL03 eine Ressource vom Typ „Allgemeiner Dienst“ für den POP3-Dienst erstellen.
              automatic: Den POP3-Dienst auf beiden Knoten automatisch starten lassen.
            why:
              attendant:
                Exchange 2003 erstellt diese Ressource nicht selbst, und seine Protokolle hängen direkt von der
                Systemaufsicht ab.
              store: Wie in Exchange 2000 ginge POP3 jedes Mal mit dem Informationsspeicher offline.
              generic: Das steuert nur den Windows-Dienst. Der virtuelle POP3-Server von MAIL03 erfordert den
                POP3-Ressourcentyp von Exchange.
              automatic:
                Ein laufender Dienst genügt nicht. Die POP3-Instanz eines virtuellen Servers startet der Cluster
                nur über eine Ressource.
      - id: 285-hotel-lease-return
        point: 284-damaged-page
        cites: [Y-174, E-112]
        handbook: storage-groups
        steps:
          - { systemManager: { do: moveMailboxes, server: MAIL00, toServer: MAIL03, skipCorrupt: 0 } }
          - { wait: 4h }
        goal:
          - { wait: 4h }
          - { expect: { store: { evs: MAIL03 }, mailboxes: 540 } }
        options:
          - id: skip
            right: true
            do: [{ systemManager: { do: moveMailboxes, server: MAIL00, toServer: MAIL03, skipCorrupt: 10 } }]
          - id: remount
            do:
              - { systemManager: { do: dismountStore, server: MAIL00 } }
              - { wait: 2m }
              - { systemManager: { do: mountStore, server: MAIL00 } }
              - { wait: 2m }
              - { systemManager: { do: moveMailboxes, server: MAIL00, toServer: MAIL03, skipCorrupt: 0 } }
          - id: node
            do:
              - { move: { group: MAIL00, to: OLD2 } }
              - { wait: 5m }
              - { systemManager: { do: moveMailboxes, server: MAIL00, toServer: MAIL03, skipCorrupt: 0 } }
          - id: time
            do:
              - systemManager:
                  {
                    do: moveMailboxes,
                    server: MAIL00,
                    toServer: MAIL03,
                    skipCorrupt: 0,
                    beginsAt: "23:00",
                    endsAt: "07:00",
                  }
              - { wait: 8h }
        text:
          en:
            question: >-
              You ran the Move Mailbox Wizard with its default error handling. The task finished on time, but
              several mailboxes are still on MAIL00. According to the report, each contains up to five
              messages that cannot be read. The users do not need those messages, and management has approved
              a second migration night.

              You need to transfer the remaining mailboxes to MAIL03 before the leasing company collects the
              old servers. What should you do?
            options:
              skip: Run the wizard again, and allow it to skip corrupted items.
              remount: Dismount and mount the source store, and run the wizard again.
              node: Move MAIL00 to its other node, and run the wizard again.
              time: Run the wizard again, and allow more time for the task.
            why:
              skip: By default, one corrupted item causes a mailbox move to fail. Skipped items are permanently deleted.
              remount: Mounting a store does not repair corrupted items, so the same mailboxes fail again.
              node: Both nodes use the same database on the shared disk, so the same mailboxes fail again.
              time: The task did not run out of time. The same mailboxes fail again because of their corrupted
                items.
          de:
            question: >-
              Sie haben den Assistenten zum Verschieben von Postfächern mit der voreingestellten
              Fehlerbehandlung ausgeführt. Die Aufgabe wurde rechtzeitig beendet, doch einige Postfächer liegen
              noch auf MAIL00. Laut Bericht enthält jedes bis zu fünf unlesbare Nachrichten. Die Benutzer
              benötigen diese Nachrichten nicht, und eine zweite Migrationsnacht ist genehmigt.

              Sie müssen die restlichen Postfächer auf MAIL03 übertragen, bevor die Leasinggesellschaft die
              alten Server abholt. Was tun Sie?
            options:
              skip: Den Assistenten erneut ausführen und beschädigte Elemente überspringen lassen.
              remount: Die Bereitstellung des Quellspeichers aufheben, ihn wieder bereitstellen und den Assistenten erneut ausführen.
              node: MAIL00 auf den anderen Knoten verschieben und den Assistenten erneut ausführen.
              time: Den Assistenten mit einem längeren Zeitfenster erneut ausführen.
            why:
              skip: Standardmäßig scheitert das Verschieben schon an einem beschädigten Element. Übersprungene Elemente werden endgültig gelöscht.
              remount: Das Bereitstellen repariert keine beschädigten Elemente. Dieselben Postfächer bleiben erneut zurück.
              node: Beide Knoten nutzen dieselbe Datenbank auf dem gemeinsamen Datenträger. Dieselben Postfächer bleiben erneut zurück.
              time: Die Zeit hat ausgereicht. Dieselben Postfächer bleiben wegen ihrer beschädigten Elemente
                erneut zurück.
