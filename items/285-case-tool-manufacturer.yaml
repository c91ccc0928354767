cases:
  - id: 285-tool-manufacturer
    objective: 70-285.upgrade
    given:
      profile: exchange2000
      nodes: [WERK1, WERK2]
      quorum: { kind: disk, owner: WERK1 }
      evs:
        - { name: ADMIN, owner: WERK1, users: 240 }
        - { name: PLANT, owner: WERK2, users: 600 }
    text:
      en:
        title: Rautner Tools
        parts:
          - heading: Company overview
            lines:
              - Rautner Tools manufactures drill bits in three shifts. Production orders arrive by email at
                all hours. The company's only administrator has hired a contractor to help with the upgrade to
                Exchange Server 2003.
          - heading: Existing environment
            lines:
              - Exchange 2000 with SP3 runs on a two-node active/active Windows 2000 Advanced Server cluster
                with SP4.
              - The Exchange Virtual Server ADMIN has 240 mailboxes and runs on WERK1, as does the Cluster
                Group. PLANT has 600 mailboxes and runs on WERK2. Each has one storage group, and either node
                can handle the entire load.
              - ADMIN holds the public folders, is the routing group master and runs the Recipient Update
                Service. Exchange 2003 ForestPrep
                and DomainPrep have been run.
              - The contractor has an ordinary domain user account.
          - heading: Business requirements
            lines:
              - Interruptions of a few minutes are acceptable, but no mailbox may be offline for the duration
                of Exchange Setup.
              - After the upgrade, the cluster must become active/passive without additional hardware. All
                mailboxes must be preserved, and as few as possible should be moved.
          - heading: Technical requirements
            lines:
              - WERK2 must be upgraded first because its support contract ends sooner.
              - The contractor will run Setup on the nodes. External staff must not receive administrative
                rights for the domain or the forest.
              - A retired virtual server must not leave a server object in Active Directory.
      de:
        title: Rautner Werkzeuge
        parts:
          - heading: Unternehmensübersicht
            lines:
              - Rautner Werkzeuge fertigt Bohrer im Dreischichtbetrieb. Fertigungsaufträge treffen rund um die
                Uhr per E-Mail ein. Der einzige Administrator hat für die Aktualisierung auf Exchange Server
                2003 einen Dienstleister beauftragt.
          - heading: Vorhandene Umgebung
            lines:
              - Exchange 2000 mit SP3 läuft auf einem Aktiv/Aktiv-Cluster aus zwei Knoten mit Windows 2000
                Advanced Server SP4.
              - Der virtuelle Exchange-Server ADMIN hat 240 Postfächer und läuft wie die Clustergruppe auf
                WERK1. PLANT hat 600 Postfächer und läuft auf WERK2. Beide haben eine Speichergruppe, und
                jeder Knoten bewältigt die gesamte Last.
              - ADMIN enthält die Öffentlichen Ordner, ist Routinggruppenmaster und führt den
                Empfängeraktualisierungsdienst aus.
                ForestPrep und DomainPrep für Exchange 2003 wurden ausgeführt.
              - Der Dienstleister hat ein gewöhnliches Domänenbenutzerkonto.
          - heading: Geschäftliche Anforderungen
            lines:
              - Unterbrechungen von wenigen Minuten sind zulässig. Kein Postfach darf aber für die Dauer von
                Exchange-Setup offline sein.
              - Nach der Aktualisierung muss der Cluster ohne zusätzliche Hardware aktiv/passiv arbeiten. Alle
                Postfächer müssen erhalten bleiben; möglichst wenige sollen verschoben werden.
          - heading: Technische Anforderungen
            lines:
              - WERK2 muss zuerst aktualisiert werden, weil sein Supportvertrag früher endet.
              - Der Dienstleister führt Exchange-Setup auf den Knoten aus. Externe dürfen keine
                administrativen Rechte für die Domäne oder die Gesamtstruktur erhalten.
              - Ein stillgelegter virtueller Server darf kein Serverobjekt in Active Directory hinterlassen.
    items:
      - id: 285-tools-first-node
        point: upgrade-an-empty-node
        cites: [Y-171, N-6, E-65]
        handbook: rolling-upgrade
        stated: [quorumOwner]
        goal:
          - { wait: 4m }
          - { expect: { usersWithMail: {}, atLeast: 100 } }
          - { setup: WERK2 }
          - { always: { for: 15m, expect: { usersWithMail: {}, atLeast: 100 } } }
        options:
          - { id: move, right: true, do: [{ move: { group: PLANT, to: WERK1 } }] }
          - { id: pause, do: [{ pause: WERK2 }] }
          - { id: offline, do: [{ offline: { group: PLANT } }] }
          - { id: stop, do: [{ stopService: WERK2 }] }
        text:
          en:
            question: >-
              The backups are complete, and the contractor has the required permissions and is ready to start
              Exchange 2003 Setup on the first node.

              You need to prepare that node. Your solution must meet the business and technical requirements.
              What should you do?
            options:
              move: Move the PLANT group to WERK1.
              pause: Pause WERK2.
              offline: Take the PLANT group offline on WERK2.
              stop: Stop the Cluster service on WERK2.
            why:
              move:
                No resources may run on the node during Setup. In a two-node cluster, WERK1 can host both virtual
                servers.
              pause: Pausing does not move any groups, so PLANT is still running on the node.
              offline: The 600 mailboxes would be unavailable for as long as Setup runs.
              stop: The group moves, but Setup requires a running Cluster service on the node.
          de:
            question: >-
              Die Sicherungen sind abgeschlossen. Der Dienstleister hat die nötigen Berechtigungen und will
              Exchange 2003-Setup auf dem ersten Knoten starten.

              Sie müssen diesen Knoten gemäß den geschäftlichen und technischen Anforderungen vorbereiten. Was
              tun Sie?
            options:
              move: Die Gruppe PLANT auf WERK1 verschieben.
              pause: Den Knoten WERK2 anhalten.
              offline: Die Gruppe PLANT auf WERK2 offline schalten.
              stop: Den Clusterdienst auf WERK2 beenden.
            why:
              move:
                Während des Setups dürfen auf dem Knoten keine Ressourcen laufen. Bei zwei Knoten kann WERK1 beide
                virtuellen Server ausführen.
              pause: Das Anhalten verschiebt keine Gruppen. PLANT läuft weiter auf dem Knoten.
              offline: Die 600 Postfächer wären während des gesamten Setups nicht verfügbar.
              stop: Die Gruppe wechselt zwar, aber Setup setzt einen laufenden Clusterdienst auf dem Knoten voraus.
      - id: 285-tools-contractor-rights
        kind: multiple
        combined: true
        point: 284-setup-account
        cites: [E-35, Y-171]
        handbook: before-exchange
        steps: [{ createAccount: contractor }, { move: { group: PLANT, to: WERK1 } }, { wait: 5m }]
        goal:
          - { logOff: WERK2 }
          - { logOn: { node: WERK2, account: contractor } }
          - { refused: { step: { setup: { node: WERK2, do: domainPrep } } } }
          - { setup: WERK2 }
        options:
          - id: local
            right: true
            do:
              - { addToGroup: { account: contractor, group: Administrators, node: WERK1 } }
              - { addToGroup: { account: contractor, group: Administrators, node: WERK2 } }
          - { id: full, right: true, do: [{ delegate: { account: contractor, role: fullAdministrator } }] }
          - { id: administrator, do: [{ delegate: { account: contractor, role: administrator } }] }
          - { id: domain, do: [{ addToGroup: { account: contractor, group: Domain Admins } }] }
          - { id: schema, do: [{ addToGroup: { account: contractor, group: Schema Admins } }] }
        text:
          en:
            question: >-
              The contractor starts on Monday and asks which permissions their account will have.

              You need to enable the contractor to perform the assigned work. Your solution must meet the
              technical requirements. Which two actions should you perform? Each correct answer presents part
              of the solution. (Choose two.)
            options:
              local: Add the account to the Administrators group on each node.
              full: Delegate the Exchange Full Administrator role.
              administrator: Delegate the Exchange Administrator role.
              domain: Add the account to the Domain Admins group.
              schema: Add the account to the Schema Admins group.
            why:
              local: Setup replaces files and services, so it requires local administrator rights.
              full: Setup changes permissions on Exchange objects, which only this role allows.
              administrator: This role can manage Exchange objects but cannot install or upgrade a server.
              domain: This includes local administrator rights, but external staff must not administer the domain.
              schema: Only ForestPrep needs this forest-wide group, and it has already been run.
          de:
            question: >-
              Der Dienstleister beginnt am Montag und fragt, welche Berechtigungen sein Konto haben wird.

              Sie müssen ihm die vorgesehene Arbeit ermöglichen und dabei die technischen Anforderungen
              erfüllen. Welche zwei Aktionen führen Sie aus? Jede richtige Antwort ist ein Teil der Lösung.
              (Wählen Sie zwei Antworten.)
            options:
              local: Das Konto auf jedem Knoten der Gruppe Administratoren hinzufügen.
              full: Die Rolle „Exchange-Administrator – Vollständig“ zuweisen.
              administrator: Die Rolle „Exchange-Administrator“ zuweisen.
              domain: Das Konto der Gruppe Domänen-Admins hinzufügen.
              schema: Das Konto der Gruppe Schema-Admins hinzufügen.
            why:
              local: Setup ersetzt Dateien und Dienste und erfordert daher lokale Administratorrechte.
              full: Setup ändert Berechtigungen von Exchange-Objekten. Das erlaubt nur diese Rolle.
              administrator: Diese Rolle verwaltet Exchange-Objekte, darf aber keinen Server installieren oder
                aktualisieren.
              domain: Das schließt lokale Administratorrechte ein, aber Externe dürfen die Domäne nicht verwalten.
              schema: Diese Gruppe der Gesamtstruktur wird nur für ForestPrep benötigt, das bereits ausgeführt wurde.
      - id: 285-tools-consolidation
        point: remove-an-evs
        cites: [E-67, E-68, E-69]
        handbook: evs
        steps:
          - { move: { group: PLANT, to: WERK1 } }
          - { wait: 5m }
          - { setup: WERK2 }
          - { wait: 30m }
          - { offline: { resource: SA (ADMIN) } }
          - { offline: { resource: SA (PLANT) } }
          - { wait: 3m }
          - { move: { group: ADMIN, to: WERK2 } }
          - { move: { group: PLANT, to: WERK2 } }
          - { wait: 2m }
          - { upgradeEvs: ADMIN }
          - { upgradeEvs: PLANT }
          - { online: { group: ADMIN } }
          - { online: { group: PLANT } }
          - { setup: WERK1 }
          - { wait: 30m }
          - { move: { group: ADMIN, to: WERK1 } }
          - { wait: 5m }
        exhibit: { kind: command, node: WERK1, run: ['cluster resource | findstr "SA IS MTA Routing"'] }
        goal:
          - { expect: { exchangeServers: [ADMIN] } }
          - { expect: { store: { evs: ADMIN }, mounted: true, mailboxes: 840 } }
        options:
          - id: plant
            right: true
            do:
              - { systemManager: { do: moveMailboxes, server: PLANT, toServer: ADMIN, skipCorrupt: 10 } }
              - { wait: 4h }
              - { offline: { resource: SA (PLANT) } }
              - { wait: 3m }
              - { removeEvs: PLANT }
          - id: admin
            do:
              - { systemManager: { do: moveMailboxes, server: ADMIN, toServer: PLANT, skipCorrupt: 10 } }
              - { systemManager: { do: moveReplicas, server: ADMIN, toServer: PLANT } }
              - { systemManager: { do: setServerRole, server: PLANT, role: routingGroupMaster } }
              - { systemManager: { do: setServerRole, server: PLANT, role: recipientUpdate } }
              - { wait: 4h }
              - { offline: { resource: SA (ADMIN) } }
              - { wait: 3m }
              - { removeEvs: ADMIN }
          - id: delete
            do:
              - { systemManager: { do: moveMailboxes, server: PLANT, toServer: ADMIN, skipCorrupt: 10 } }
              - { wait: 4h }
              - { offline: { resource: SA (PLANT) } }
              - { wait: 3m }
              - { delete: { resource: SA (PLANT) } }
          - { id: together, do: [{ move: { group: PLANT, to: WERK1 } }, { wait: 5m }] }
        text:
          en:
            question: >-
              Both nodes and both virtual servers now run Exchange Server 2003. You list some of the Exchange
              resources, as shown in the exhibit.

              You need to make the cluster active/passive. Your solution must meet the business and technical
              requirements. What should you do?
            exhibit: Core Exchange resources in the cluster
            options:
              plant: Move the mailboxes to ADMIN. Use Remove Exchange Virtual Server on PLANT.
              admin: Move the mailboxes, public folders, routing group master role and Recipient Update
                Service to PLANT. Use Remove Exchange Virtual Server on ADMIN.
              delete: Move the mailboxes to ADMIN. Use Delete on the System Attendant of PLANT.
              together: Leave the mailboxes where they are. Run both virtual servers on WERK1.
            why:
              plant: ADMIN contains the cluster's only MTA and must remain, even though more mailboxes have to move.
              admin: This would move fewer mailboxes, but the virtual server that contains the MTA must be removed last.
              delete: This deletes the cluster resources but leaves the server object in Active Directory.
              together: A cluster with as many virtual servers as nodes is active/active, wherever they run.
          de:
            question: >-
              Beide Knoten und beide virtuellen Server führen jetzt Exchange Server 2003 aus. Sie listen
              einige Exchange-Ressourcen auf (siehe Abbildung).

              Sie müssen den Cluster gemäß den geschäftlichen und technischen Anforderungen auf Aktiv/Passiv
              umstellen. Was tun Sie?
            exhibit: Zentrale Exchange-Ressourcen des Clusters
            options:
              plant: Die Postfächer auf ADMIN verschieben. Für PLANT „Virtuellen Exchange-Server entfernen“ wählen.
              admin: Postfächer, Öffentliche Ordner, Routinggruppenmaster und Empfängeraktualisierungsdienst
                auf PLANT verlagern. Für ADMIN „Virtuellen Exchange-Server entfernen“ wählen.
              delete: Die Postfächer auf ADMIN verschieben. Für die Systemaufsicht von PLANT „Löschen“ wählen.
              together: Die Postfächer nicht verschieben. Beide virtuellen Server auf WERK1 ausführen.
            why:
              plant: ADMIN enthält den einzigen MTA des Clusters und muss bleiben, obwohl so mehr Postfächer umziehen.
              admin:
                Es würden weniger Postfächer umziehen, aber der virtuelle Server mit dem MTA muss zuletzt entfernt
                werden.
              delete: Das löscht die Clusterressourcen, lässt aber das Serverobjekt in Active Directory zurück.
              together:
                Ein Cluster mit ebenso vielen virtuellen Servern wie Knoten gilt als aktiv/aktiv, gleich wo sie
                laufen.
