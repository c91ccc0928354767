cases:
  - id: 285-law-firm
    objective: 70-285.upgrade
    given:
      profile: exchange2000
      nodes: [LAW1, LAW2]
      quorum: { kind: disk, owner: LAW2 }
      evs: [{ name: POST, owner: LAW2, users: 350 }]
    text:
      en:
        title: Pellam & Oakes
        parts:
          - heading: Company overview
            lines:
              - Pellam & Oakes is a law firm with 350 employees in two offices. The partners want the new
                version of Outlook Web Access and have approved an upgrade to Exchange Server 2003.
          - heading: Existing environment
            lines:
              - The forest has one domain. It was prepared for Exchange 2000 three years ago.
              - Exchange 2000 with SP3 runs on a two-node Windows 2000 Advanced Server cluster with SP4. The
                Exchange Virtual Server POST and the Cluster Group run on LAW2. LAW1 is passive.
              - Employees use Outlook. The document management system collects messages through IMAP4. Nobody
                uses POP3.
              - The administrators Ines, Marek, Ruth and Tariq all belong to Domain Admins. Ines and Marek
                also belong to Schema Admins, and Ines and Ruth also belong to Enterprise Admins. Tariq is an
                Exchange Full Administrator for the organization.
          - heading: Business requirements
            lines:
              - The existing servers must be upgraded in place. There is no budget for hardware.
              - Mailboxes must remain available while Exchange Setup runs. One short outage on Saturday
                evening is acceptable.
              - The document management system must continue to work after the upgrade.
          - heading: Technical requirements
            lines:
              - The firm's auditors do not permit anyone to be added to a security group during the project.
              - After the upgrade, the virtual server must not accept connections for protocols that nobody
                uses, regardless of which node hosts it.
              - Windows will be upgraded in a separate project next year.
      de:
        title: Pellam & Oakes
        parts:
          - heading: Unternehmensübersicht
            lines:
              - Pellam & Oakes ist eine Anwaltskanzlei mit 350 Mitarbeitern an zwei Standorten. Die Partner
                wünschen sich die neue Version von Outlook Web Access und haben die Aktualisierung auf
                Exchange Server 2003 genehmigt.
          - heading: Vorhandene Umgebung
            lines:
              - Die Gesamtstruktur hat eine Domäne und wurde vor drei Jahren für Exchange 2000 vorbereitet.
              - Exchange 2000 mit SP3 läuft auf einem Cluster aus zwei Knoten mit Windows 2000 Advanced Server
                SP4. Der virtuelle Exchange-Server POST und die Clustergruppe laufen auf LAW2. LAW1 ist
                passiv.
              - Die Mitarbeiter nutzen Outlook. Das Dokumentenmanagementsystem ruft Nachrichten per IMAP4 ab.
                POP3 verwendet niemand.
              - Ines, Marek, Ruth und Tariq sind Domänen-Admins. Ines und Marek gehören außerdem zu den
                Schema-Admins, Ines und Ruth zu den Organisations-Admins. Tariq hat für die Organisation die
                Rolle „Exchange-Administrator – Vollständig“.
          - heading: Geschäftliche Anforderungen
            lines:
              - Die vorhandenen Server müssen direkt aktualisiert werden. Für Hardware gibt es kein Budget.
              - Während Exchange-Setup läuft, müssen die Postfächer verfügbar bleiben. Eine kurze
                Unterbrechung am Samstagabend ist zulässig.
              - Das Dokumentenmanagementsystem muss nach der Aktualisierung weiter funktionieren.
          - heading: Technische Anforderungen
            lines:
              - Auf Anweisung der Revision darf während des Projekts niemand in eine Sicherheitsgruppe
                aufgenommen werden.
              - Nach der Aktualisierung darf der virtuelle Server auf keinem Knoten Verbindungen für
                ungenutzte Protokolle annehmen.
              - Windows wird nächstes Jahr in einem eigenen Projekt aktualisiert.
    items:
      - id: 285-law-firm-forest-preparation
        point: directory-preparation
        cites: [Y-172]
        handbook: before-exchange
        steps:
          - { createAccount: ines }
          - { createAccount: marek }
          - { createAccount: ruth }
          - { createAccount: tariq }
          - { addToGroup: { account: ines, group: Domain Admins } }
          - { addToGroup: { account: marek, group: Domain Admins } }
          - { addToGroup: { account: ruth, group: Domain Admins } }
          - { addToGroup: { account: tariq, group: Domain Admins } }
          - { addToGroup: { account: ines, group: Schema Admins } }
          - { addToGroup: { account: ines, group: Enterprise Admins } }
          - { addToGroup: { account: marek, group: Schema Admins } }
          - { addToGroup: { account: ruth, group: Enterprise Admins } }
          - { delegate: { account: tariq, role: fullAdministrator } }
          - { logOff: LAW1 }
        goal: [{ setup: { node: LAW1, do: forestPrep } }]
        options:
          - { id: ines, right: true, do: [{ logOn: { node: LAW1, account: ines } }] }
          - { id: marek, do: [{ logOn: { node: LAW1, account: marek } }] }
          - { id: ruth, do: [{ logOn: { node: LAW1, account: ruth } }] }
          - { id: tariq, do: [{ logOn: { node: LAW1, account: tariq } }] }
        text:
          en:
            question: >-
              You are assigning the tasks in the project plan. Exchange 2003 ForestPrep is scheduled for the
              weekend before the cluster upgrade, and only one administrator will be on site.

              You need to choose the administrator who will run ForestPrep. Your solution must meet the
              technical requirements. Which administrator should you choose?
            options: { ines: Ines, marek: Marek, ruth: Ruth, tariq: Tariq }
            why:
              ines: ForestPrep requires membership in both Schema Admins and Enterprise Admins.
              marek:
                Schema Admins can extend the schema, but ForestPrep also requires Enterprise Admins to update the
                configuration partition.
              ruth: Enterprise Admins cannot extend the schema unless they also belong to Schema Admins.
              tariq: An Exchange role grants rights to the Exchange organization, but not to the schema.
          de:
            question: >-
              Sie verteilen die Aufgaben im Projektplan. ForestPrep für Exchange 2003 ist für das Wochenende
              vor der Clusteraktualisierung vorgesehen; dann ist nur eine Person vor Ort.

              Sie müssen gemäß den technischen Anforderungen festlegen, wer ForestPrep ausführt. Wen wählen
              Sie?
            options: { ines: Ines, marek: Marek, ruth: Ruth, tariq: Tariq }
            why:
              ines: ForestPrep erfordert die Mitgliedschaft bei den Schema-Admins und den Organisations-Admins.
              marek:
                Schema-Admins dürfen das Schema erweitern. Für die Konfigurationspartition braucht ForestPrep aber auch
                Organisations-Admins.
              ruth: Organisations-Admins können das Schema nur erweitern, wenn sie auch Schema-Admins sind.
              tariq: Eine Exchange-Rolle gewährt Rechte an der Exchange-Organisation, aber nicht am Schema.
      - id: 285-law-firm-saturday-plan
        kind: sequence
        point: rolling-upgrade
        cites: [Y-170, Y-171]
        handbook: rolling-upgrade
        stated: [quorumOwner]
        goal:
          - { expect: { group: POST, owner: LAW1, state: Online } }
          - { expect: { lostUserMinutes: { evs: POST }, atMost: 3500 } }
          - { move: { group: POST, to: LAW2 } }
          - { within: { time: 5m, expect: { group: POST, owner: LAW2, state: Online } } }
        options:
          - { id: first, do: [{ setup: LAW1 }, { wait: 30m }] }
          - id: move
            do:
              - { offline: { resource: SA (POST) } }
              - { wait: 2m }
              - { move: { group: POST, to: LAW1 } }
              - { move: { group: Cluster Group, to: LAW1 } }
              - { wait: 1m }
          - { id: upgrade, do: [{ upgradeEvs: POST }, { online: { group: POST } }, { wait: 3m }] }
          - { id: second, do: [{ setup: LAW2 }, { wait: 30m }] }
        text:
          en:
            question: >-
              Active Directory has been prepared for Exchange Server 2003, and a full backup has completed.

              You need to write the upgrade procedure for Saturday evening. Your solution must meet the
              business requirements. In which order should you perform the actions?
            options:
              first: Run Exchange 2003 Setup on LAW1.
              move: Take the Exchange resources offline, and move both groups to the other node.
              upgrade: Upgrade the Exchange Virtual Server, and bring it online.
              second: Run Exchange 2003 Setup on LAW2.
            why:
              first: Start with the passive node, so that users keep working on LAW2.
              move: The virtual server must be offline and on an upgraded node before you can upgrade it.
              upgrade: This ends the outage. If you ran the second Setup first, mailboxes would be offline while it runs.
              second: LAW2 now hosts no resources. Upgrading it restores the ability to fail over.
          de:
            question: >-
              Active Directory ist für Exchange Server 2003 vorbereitet, und eine vollständige Sicherung liegt
              vor.

              Sie müssen den Ablauf für Samstagabend so planen, dass die geschäftlichen Anforderungen erfüllt
              sind. In welcher Reihenfolge führen Sie die Aktionen aus?
            options:
              first: Exchange 2003-Setup auf LAW1 ausführen.
              move: Die Exchange-Ressourcen offline schalten und beide Gruppen auf den anderen Knoten verschieben.
              upgrade: Den virtuellen Exchange-Server aktualisieren und online schalten.
              second: Exchange 2003-Setup auf LAW2 ausführen.
            why:
              first: Sie beginnen mit dem passiven Knoten, damit die Benutzer auf LAW2 weiterarbeiten.
              move: Zum Aktualisieren muss der virtuelle Server offline sein und auf einem aktualisierten Knoten liegen.
              upgrade:
                Damit endet die Unterbrechung. Liefe zuerst das zweite Setup, wären die Postfächer währenddessen
                offline.
              second: LAW2 führt nun keine Ressourcen mehr aus. Nach seiner Aktualisierung ist wieder ein Failover möglich.
      - id: 285-law-firm-protocol-audit
        point: stop-a-protocol
        cites: [E-18, Z-8, E-6]
        handbook: evs-resources
        steps:
          - { setup: LAW1 }
          - { wait: 30m }
          - { offline: { resource: SA (POST) } }
          - { wait: 2m }
          - { move: { group: POST, to: LAW1 } }
          - { wait: 1m }
          - { upgradeEvs: POST }
          - { online: { group: POST } }
          - { setup: LAW2 }
          - { wait: 30m }
          - { move: { group: POST, to: LAW2 } }
          - { wait: 5m }
        exhibit: { kind: command, node: LAW1, run: ['cluster resource | find "POST"'] }
        goal:
          - { wait: 5m }
          - { refused: { step: { run: "telnet POST 110" } } }
          - { run: "telnet POST 143" }
          - { move: { group: POST, to: LAW1 } }
          - { wait: 10m }
          - { refused: { step: { run: "telnet POST 110" } } }
          - { run: "telnet POST 143" }
        options:
          - {
              id: delete,
              right: true,
              do:
                [{ offline: { resource: POP3 (POST) } }, { wait: 1m }, { delete: { resource: POP3 (POST) } }],
            }
          - id: both
            do:
              - { offline: { resource: POP3 (POST) } }
              - { offline: { resource: IMAP4 (POST) } }
              - { wait: 1m }
              - { delete: { resource: POP3 (POST) } }
              - { delete: { resource: IMAP4 (POST) } }
          - id: disable
            do:
              - { run: { line: sc config POP3Svc start= disabled, on: LAW1 } }
              - { run: { line: sc config POP3Svc start= disabled, on: LAW2 } }
          # The cluster cannot distinguish a service that was stopped externally from one that crashed (E-6).
          - { id: stop, do: [{ fault: { kind: crash, resource: POP3 (POST) } }] }
        text:
          en:
            question: >-
              The upgrade is complete. Before the auditors visit, you list the resources of POST, as shown in
              the exhibit.

              You need to complete the protocol configuration. Your solution must meet the business and
              technical requirements. What should you do?
            exhibit: Resources of POST after the upgrade
            options:
              delete: Delete the POP3 resource.
              both: Delete the POP3 resource and the IMAP4 resource.
              disable: Set the POP3 service to Disabled on both nodes.
              stop: Stop the POP3 service on LAW2.
            why:
              delete: Exchange 2000 created this resource, and the upgrade keeps it. In Exchange 2003, it is optional.
              both: The document management system needs IMAP4.
              disable: The running service keeps listening. After the next move, the resource fails and affects the group.
              stop: The cluster treats the stopped service as a resource failure and restarts it.
          de:
            question: >-
              Die Aktualisierung ist abgeschlossen. Vor dem Besuch der Revision listen Sie die Ressourcen von
              POST auf (siehe Abbildung).

              Sie müssen die Protokollkonfiguration gemäß den geschäftlichen und technischen Anforderungen
              abschließen. Was tun Sie?
            exhibit: Ressourcen von POST nach der Aktualisierung
            options:
              delete: Die POP3-Ressource löschen.
              both: Die POP3-Ressource und die IMAP4-Ressource löschen.
              disable: Den POP3-Dienst auf beiden Knoten deaktivieren.
              stop: Auf LAW2 den POP3-Dienst beenden.
            why:
              delete:
                Exchange 2000 hat die Ressource erstellt, und die Aktualisierung behält sie bei. In Exchange 2003 ist
                sie optional.
              both: Das Dokumentenmanagementsystem benötigt IMAP4.
              disable:
                Der laufende Dienst bleibt erreichbar. Nach dem nächsten Wechsel schlägt die Ressource fehl und
                beeinträchtigt die Gruppe.
              stop: Der Cluster wertet den beendeten Dienst als Ressourcenfehler und startet ihn neu.
