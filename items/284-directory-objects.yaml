items:
  - id: 284-new-name-fails-in-third-cluster
    kind: multiple
    objective: 70-284.directory
    point: 284-computer-object-creation
    cites: [O-5, O-4, O-6]
    handbook: computer-objects
    given: { nodes: [NODE1, NODE2], groups: [{ name: Mail, owner: NODE1 }], objectsMade: 10 }
    steps:
      - create: { resource: { name: Mail IP, type: IP Address }, group: Mail }
      - create:
          resource: { name: MAIL7, type: Network Name, dependsOn: [Mail IP], requireKerberos: true }
          group: Mail
      - online: { group: Mail }
      - wait: 10m
    goal:
      - online: { group: Mail }
      - within: { time: 3m, expect: { resource: MAIL7, state: Online } }
      - expect: { exists: { computerObject: MAIL7 } }
      - expect: { exists: { computerObject: OTHER1 } }
    options:
      - { id: create, right: true, do: [{ computerObject: { do: allowCreation } }] }
      - { id: prestage, right: true, do: [{ computerObject: { do: create, of: MAIL7, rights: true } }] }
      - { id: delete, do: [{ computerObject: { do: delete, of: OTHER1 } }] }
      - { id: role, do: [{ delegate: { account: svc-cluster, role: fullAdministrator } }] }
      - { id: ntlm, do: [{ set: { resource: MAIL7, requireKerberos: false } }] }
    text:
      en:
        question: >-
          A hosting provider runs three clusters under one Cluster service account, which is an ordinary
          domain user. Ten Kerberos-enabled network names are in production. You add the name MAIL7 for a new
          Exchange Virtual Server, but it fails on both nodes. The domain has its default settings.

          You need to bring MAIL7 online in a configuration that Exchange Server 2003 supports, without
          putting the other names at risk. Which two solutions should you propose? Each correct answer is a
          complete solution. (Choose two.)
        options:
          create: Grant the service account the Create Computer Objects permission.
          prestage: Prestage an object for MAIL7, and give the service account control of it.
          delete: Delete the computer object with the oldest password that the service account created.
          role: Delegate the Exchange Full Administrator role to the service account.
          ntlm: Turn off Kerberos authentication for MAIL7.
        why:
          create: This permission removes the default limit of 10 computer objects per account.
          prestage: An object that an administrator creates does not count toward the service account's quota.
          delete: This makes room, but the name that uses the deleted object would fail at its next start.
          role: Exchange roles apply to the Exchange configuration and do not change the quota.
          ntlm: The name would come online, but Exchange Server 2003 requires Kerberos on Windows Server 2003.
      de:
        question: >-
          Ein Hostinganbieter betreibt drei Cluster mit demselben Clusterdienstkonto, einem gewöhnlichen
          Domänenbenutzer. Zehn Netzwerknamen mit Kerberos sind produktiv. Der Name MAIL7, den Sie für einen
          neuen virtuellen Exchange-Server anlegen, schlägt auf beiden Knoten fehl. In der Domäne gelten die
          Standardeinstellungen.

          MAIL7 muss in einer von Exchange Server 2003 unterstützten Konfiguration online gehen, ohne die
          anderen Namen zu gefährden. Welche zwei Maßnahmen eignen sich? Jede richtige Antwort ist eine
          vollständige Lösung. (Wählen Sie zwei Antworten.)
        options:
          create: Dem Dienstkonto die Berechtigung „Computerobjekte erstellen“ erteilen.
          prestage: Ein Objekt für MAIL7 vorab anlegen und dem Dienstkonto Vollzugriff geben.
          delete: Von den Computerobjekten des Dienstkontos das mit dem ältesten Kennwort löschen.
          role: Dem Dienstkonto die Rolle „Exchange-Administrator - Vollständig“ zuweisen.
          ntlm: Die Kerberos-Authentifizierung für MAIL7 ausschalten.
        why:
          create: Mit dieser Berechtigung entfällt die Standardgrenze von 10 Computerobjekten je Konto.
          prestage: Ein vom Administrator angelegtes Objekt zählt nicht zum Kontingent des Dienstkontos.
          delete: Das schafft Platz, aber der zugehörige Name würde beim nächsten Start fehlschlagen.
          role: Exchange-Rollen gelten für die Exchange-Konfiguration und ändern das Kontingent nicht.
          ntlm: Der Name ginge online, doch Exchange Server 2003 verlangt unter Windows Server 2003 Kerberos.

  - id: 284-prestaged-name-fails
    objective: 70-284.directory
    point: 284-computer-object-creation
    cites: [O-6, O-7]
    handbook: computer-objects
    given: { nodes: [NODE1, NODE2], groups: [{ name: Mail, owner: NODE1 }] }
    steps:
      - create: { resource: { name: Mail IP, type: IP Address }, group: Mail }
      - create:
          resource: { name: POST1, type: Network Name, dependsOn: [Mail IP], requireKerberos: true }
          group: Mail
      - computerObject: { do: create, of: POST1, rights: false }
      - online: { group: Mail }
      - wait: 20m
    exhibit: { kind: events, node: NODE1, log: System, ids: [1194], last: 1 }
    goal:
      - online: { group: Mail }
      - within: { time: 3m, expect: { resource: POST1, state: Online } }
    options:
      - { id: permissions, right: true, do: [{ computerObject: { do: grantPermissions, of: POST1 } }] }
      - { id: container, do: [{ computerObject: { do: allowCreation } }] }
      - { id: reset, do: [{ computerObject: { do: reset, of: POST1 } }] }
      - { id: ntlm, do: [{ set: { resource: POST1, requireKerberos: false } }] }
    text:
      en:
        question: >-
          At a pension fund, the directory team creates all computer accounts. Yesterday, the team created the
          account POST1 for your new Exchange Virtual Server and accepted the default settings. The Network
          Name resource POST1 has Kerberos enabled. It fails on both nodes and logs the event shown in the
          exhibit.

          You need to bring the name online without replacing the team's computer account. What should you do?
        exhibit: System log of NODE1
        options:
          permissions: Request password reset and write permissions on the object for the cluster's service account.
          container: Request Create Computer Objects on the parent container for the cluster's service account.
          reset: Ask the team to reset the POST1 computer account.
          ntlm: Clear Enable Kerberos Authentication on the resource.
        why:
          permissions: To take over the object, the account must set its password, DNS host name and service principal names.
          container: This lets the account create new objects, but grants no access to an existing one.
          reset: A reset changes the object's password. The service account still cannot update the object.
          ntlm: A name without Kerberos does not come online while a computer object with that name exists.
      de:
        question: >-
          Bei einer Pensionskasse legt das Verzeichnisteam alle Computerkonten an. Gestern hat es für Ihren
          neuen virtuellen Exchange-Server das Konto POST1 mit den Standardeinstellungen erstellt. Für die
          Netzwerknamenressource POST1 ist Kerberos aktiviert. Sie schlägt auf beiden Knoten fehl und
          protokolliert ein Ereignis (siehe Abbildung).

          Sie müssen den Namen online schalten, ohne das Computerkonto des Teams zu ersetzen. Was tun Sie?
        exhibit: Systemprotokoll von NODE1
        options:
          permissions: Für das Clusterdienstkonto Schreibzugriff und „Kennwort zurücksetzen“ auf dem Objekt beantragen.
          container: Für das Clusterdienstkonto „Computerobjekte erstellen“ auf dem Container beantragen.
          reset: Das Konto POST1 in „Active Directory-Benutzer und -Computer“ zurücksetzen lassen.
          ntlm: Die Kerberos-Authentifizierung für die Ressource ausschalten.
        why:
          permissions: Zur Übernahme muss das Konto Kennwort, DNS-Hostnamen und Dienstprinzipalnamen des Objekts setzen.
          container: Damit darf das Konto neue Objekte anlegen, erhält aber keinen Zugriff auf ein vorhandenes.
          reset: Das ändert nur das Kennwort des Objekts. Das Dienstkonto darf es weiterhin nicht bearbeiten.
          ntlm: Ohne Kerberos geht ein Name nicht online, solange ein gleichnamiges Computerobjekt existiert.

  - id: 284-patch-night-after-account-cleanup
    objective: 70-284.directory
    cites: [O-9, O-8]
    handbook: computer-objects
    given: { nodes: [MBX1, MBX2], evs: [{ name: EVS1, owner: MBX1 }] }
    steps:
      - computerObject: { do: disable, of: Name (EVS1) }
      - wait: 30m
    goal:
      - wait: 1m
      - move: { group: EVS1, to: MBX2 }
      - within: { time: 5m, expect: { group: EVS1, owner: MBX2, state: Online } }
    options:
      - { id: enable, right: true, do: [{ computerObject: { do: enable, of: Name (EVS1) } }] }
      - { id: reset, do: [{ computerObject: { do: reset, of: Name (EVS1) } }] }
      - { id: node, do: [{ reboot: MBX2 }, { wait: 10m }] }
      - { id: create, do: [{ computerObject: { do: allowCreation } }] }
    text:
      en:
        question: >-
          Last night, a new script at a shipyard disabled every computer account whose password had not
          changed for a year. The accounts of the nodes MBX1 and MBX2 were not affected. The Exchange Virtual
          Server EVS1, which was created two years ago, is still online on MBX1. Tonight, you will move EVS1
          to MBX2 to install updates.

          You need to ensure that the move succeeds without an extended outage. What should you do first?
        options:
          enable: Enable the virtual server's object in Active Directory.
          reset: Reset the EVS1 computer account to renew its password.
          node: Restart MBX2 to renew its Kerberos tickets.
          create: Allow the Cluster service account to create computer objects.
        why:
          enable: A virtual server's password never changes, so the script disabled its account. The name would fail at its next start.
          reset: A reset changes the password, but the account remains disabled.
          node: The node's own account is intact. The network name has a separate account, which a restart does not repair.
          create: The cluster does not replace an existing object, so the name would still use the disabled one.
      de:
        question: >-
          Auf einer Werft hat ein neues Skript in der Nacht alle Computerkonten deaktiviert, deren Kennwort
          seit einem Jahr unverändert ist. Die Konten der Knoten MBX1 und MBX2 sind nicht betroffen. Der vor
          zwei Jahren erstellte virtuelle Exchange-Server EVS1 läuft weiterhin auf MBX1. Heute Abend wollen
          Sie ihn auf MBX2 verschieben, um Updates zu installieren.

          Das Verschieben muss ohne längeren Ausfall gelingen. Was tun Sie zuerst?
        options:
          enable: Das Objekt des virtuellen Servers in Active Directory aktivieren.
          reset: Das Computerkonto EVS1 zurücksetzen, um sein Kennwort zu erneuern.
          node: MBX2 neu starten, um die Tickets zu erneuern.
          create: Dem Clusterdienstkonto das Erstellen von Computerobjekten erlauben.
        why:
          enable: Das Kennwort eines virtuellen Servers ändert sich nie. Sein Konto ist daher deaktiviert, und der Name würde beim nächsten Start fehlschlagen.
          reset: Das ändert das Kennwort, aber das Konto bleibt deaktiviert.
          node: Das Konto des Knotens ist intakt. Der Netzwerkname hat ein eigenes Konto, das ein Neustart nicht repariert.
          create: Der Cluster ersetzt kein vorhandenes Objekt. Der Name würde weiter das deaktivierte verwenden.

  - id: 284-node-down-after-new-baseline
    kind: sequence
    objective: 70-284.directory
    cites: [O-19, O-17]
    handbook: group-policy
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1 }] }
    steps:
      - userRight: { policy: nodes, right: logOnAsService, account: svc-cluster, granted: false }
      - reboot: NODE2
      - wait: 10m
    goal:
      - within: { time: 5m, expect: { group: EVS1, owner: NODE2, state: Online } }
    options:
      - id: policy
        do: [{ userRight: { policy: nodes, right: logOnAsService, account: svc-cluster, granted: true } }]
      - { id: refresh, do: [{ run: { line: gpupdate /force, on: NODE2 } }] }
      - id: start
        do: [{ startService: NODE2 }, { within: { time: 2m, expect: { node: NODE2, state: Up } } }]
      - { id: move, do: [{ move: { group: EVS1, to: NODE2 } }] }
    text:
      en:
        question: >-
          A new Group Policy object (GPO) for a utility company's member servers defines the Log on as a
          service right and omits the Cluster service account. After a restart, the Cluster service on NODE2
          is stopped and cannot log on. The Exchange Virtual Server EVS1 is still running on NODE1.

          You need to repair NODE2 permanently and prove that it can host EVS1. You must finish within 15
          minutes without restarting Windows. In which order should you perform the actions?
        options:
          policy: Assign the right to the service account in the GPO.
          refresh: Run gpupdate /force on NODE2.
          start: Start the Cluster service on NODE2.
          move: Move the EVS1 group to NODE2.
        why:
          policy: The GPO overwrites local assignments, so the repair must begin there.
          refresh: Without a manual refresh, the node can take up to two hours to apply the change.
          start: The service can log on only after the node has applied the corrected policy.
          move: A group can move only to a node that has rejoined the cluster.
      de:
        question: >-
          Ein neues Gruppenrichtlinienobjekt (GPO) für die Mitgliedsserver eines Energieversorgers definiert
          das Recht „Anmelden als Dienst“ ohne das Clusterdienstkonto. Seit einem Neustart ist der
          Clusterdienst auf NODE2 beendet und kann sich nicht anmelden. Der virtuelle Exchange-Server EVS1
          läuft noch auf NODE1.

          Sie müssen NODE2 dauerhaft reparieren und nachweisen, dass EVS1 dort läuft. Dafür haben Sie 15
          Minuten, und Windows darf nicht neu gestartet werden. In welcher Reihenfolge gehen Sie vor?
        options:
          policy: Dem Dienstkonto das Recht im GPO zuweisen.
          refresh: Auf NODE2 gpupdate /force ausführen.
          start: Den Clusterdienst auf NODE2 starten.
          move: Die Gruppe EVS1 auf NODE2 verschieben.
        why:
          policy: Das GPO überschreibt lokale Zuweisungen. Die Reparatur muss deshalb dort beginnen.
          refresh: Ohne manuelle Aktualisierung übernimmt der Knoten die Änderung erst nach bis zu zwei Stunden.
          start: Der Dienst kann sich erst anmelden, wenn der Knoten die korrigierte Richtlinie angewendet hat.
          move: Eine Gruppe lässt sich nur auf einen Knoten verschieben, der dem Cluster wieder beigetreten ist.

  - id: 284-attendant-fails-after-controller-hardening
    kind: multiple
    objective: 70-284.directory
    point: 284-directory-rights
    cites: [O-35, O-32, O-33]
    handbook: group-policy
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1 }] }
    steps:
      - fault: { kind: auditRightRemoved }
      - wait: 25m
      - offline: { group: EVS1 }
      - wait: 3m
    exhibit: { kind: events, node: NODE1, log: Application, ids: [2112, 2114], last: 2 }
    goal:
      - wait: 20m
      - online: { group: EVS1 }
      - within: { time: 5m, expect: { group: EVS1, state: Online } }
    options:
      - id: policy
        right: true
        do:
          - userRight:
              policy: domainControllers
              right: manageAuditing
              account: Exchange Enterprise Servers
              granted: true
      - { id: domain, right: true, do: [{ setup: { node: NODE2, do: domainPrep } }] }
      - { id: forest, do: [{ setup: { node: NODE2, do: forestPrep } }, { wait: 1h }] }
      - id: nodes
        do:
          - userRight:
              { policy: nodes, right: manageAuditing, account: Exchange Enterprise Servers, granted: true }
          - wait: 2h
      - id: service
        do:
          - userRight:
              { policy: domainControllers, right: manageAuditing, account: svc-cluster, granted: true }
    text:
      en:
        question: >-
          An hour after the security team at a laboratory imported a hardening template into Group Policy,
          mail delivery has stopped. You take the Exchange Virtual Server offline, and its System Attendant
          does not start again on either node. The domain controller responds normally. The exhibit shows the
          Application log.

          You need to restore mail service without removing the rest of the template. Which two solutions
          should you propose? Each correct answer is a complete solution. (Choose two.)
        exhibit: Application log of NODE1
        options:
          policy: Grant Exchange Enterprise Servers the auditing right on the domain controllers.
          domain: Run Exchange Setup with the /DomainPrep switch.
          forest: Run Exchange Setup with the /ForestPrep switch.
          nodes: Grant Exchange Enterprise Servers the auditing right on both nodes of the cluster.
          service: Grant the Cluster service account the auditing right on the domain controllers.
        why:
          policy: DSAccess uses only domain controllers on which this group has Manage auditing and security log.
          domain: DomainPrep assigns Manage auditing and security log to Exchange Enterprise Servers again.
          forest: ForestPrep extends the schema and prepares the organization. It assigns no user rights in the domain.
          nodes: The right is checked on the domain controllers, so assigning it on the nodes has no effect.
          service: Exchange accesses Active Directory with the node's computer account, not the Cluster service account.
      de:
        question: >-
          Eine Stunde nachdem das Sicherheitsteam eines Labors eine Härtungsvorlage in die Gruppenrichtlinie
          importiert hat, werden keine Nachrichten mehr zugestellt. Sie schalten den virtuellen
          Exchange-Server offline. Danach startet seine Systemaufsicht auf keinem Knoten mehr. Der
          Domänencontroller antwortet normal. Sie prüfen das Anwendungsprotokoll (siehe Abbildung).

          Sie müssen den Mailbetrieb wiederherstellen, ohne die übrige Vorlage zurückzunehmen. Welche zwei
          Maßnahmen eignen sich? Jede richtige Antwort ist eine vollständige Lösung. (Wählen Sie zwei
          Antworten.)
        exhibit: Anwendungsprotokoll von NODE1
        options:
          policy: „Exchange Enterprise Servers“ das Überwachungsrecht auf den Domänencontrollern zuweisen.
          domain: Das Exchange-Setup mit der Option /DomainPrep ausführen.
          forest: Das Exchange-Setup mit der Option /ForestPrep ausführen.
          nodes: „Exchange Enterprise Servers“ das Überwachungsrecht auf beiden Knoten des Clusters zuweisen.
          service: Dem Clusterdienstkonto das Überwachungsrecht auf den Domänencontrollern zuweisen.
        why:
          policy: DSAccess verwendet nur Domänencontroller, auf denen diese Gruppe Überwachungs- und Sicherheitsprotokolle verwalten darf.
          domain: DomainPrep weist „Exchange Enterprise Servers“ das Überwachungsrecht erneut zu.
          forest: ForestPrep erweitert das Schema und bereitet die Organisation vor, vergibt aber keine Benutzerrechte in der Domäne.
          nodes: Das Recht wird auf den Domänencontrollern geprüft. Auf den Knoten bleibt es wirkungslos.
          service: Exchange greift mit dem Computerkonto des Knotens auf Active Directory zu, nicht mit dem Clusterdienstkonto.

  - id: 284-mail-queues-with-healthy-controllers
    objective: 70-284.directory
    cites: [O-48, O-47]
    handbook: directory-access
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1 }], domainControllers: 3 }
    steps:
      - systemManager: { do: setDirectoryAccess, server: EVS1, controllers: [DC3] }
      - fault: { kind: domainController, node: DC3 }
      - wait: 20m
    goal:
      - wait: 20m
      - expect: { group: EVS1, state: Online }
      - expect: { complaint: noNewMail, about: EVS1, is: false }
      - fault: { kind: domainController, node: DC2 }
      - wait: 30m
      - expect: { complaint: noNewMail, about: EVS1, is: false }
    options:
      - id: automatic
        right: true
        do: [{ systemManager: { do: setDirectoryAccess, server: EVS1, automatic: true } }]
      - { id: other, do: [{ systemManager: { do: setDirectoryAccess, server: EVS1, controllers: [DC2] } }] }
      - { id: move, do: [{ move: { group: EVS1, to: NODE2 } }] }
      - { id: restart, do: [{ offline: { resource: SA (EVS1) } }, { wait: 2m }, { online: { group: EVS1 } }] }
    text:
      en:
        question: >-
          A newspaper has three domain controllers in one site. DC3 has failed and will be out of service for
          a week. Since then, the Exchange Virtual Server EVS1 on NODE1 has logged event 2102 and queued new
          mail. Both nodes can reach the other two controllers. The Directory Access tab of EVS1 lists only
          DC3, which a consultant entered during a migration.

          You need to restore mail delivery. Your solution must tolerate the failure of another domain
          controller. What should you do?
        options:
          automatic: Switch to automatic server discovery.
          other: Replace DC3 with DC2 on the Directory Access tab.
          move: Move EVS1 to NODE2 to open new connections.
          restart: Restart the System Attendant to force a new discovery.
        why:
          automatic: DSAccess then finds the working domain controllers and switches between them as needed.
          other: Delivery would resume, but it would stop again if DC2 failed.
          move: The list belongs to the virtual server, so EVS1 would look for DC3 on NODE2 too and fail to start.
          restart: A manual list survives a restart, and the System Attendant cannot start without a listed controller.
      de:
        question: >-
          Ein Zeitungsverlag hat drei Domänencontroller an einem Standort. DC3 ist ausgefallen und fehlt eine
          Woche lang. Seitdem protokolliert der virtuelle Exchange-Server EVS1 auf NODE1 Ereignis 2102, und
          neue Nachrichten stauen sich. Beide Knoten erreichen die zwei anderen Controller. Auf der
          Registerkarte „Verzeichniszugriff“ von EVS1 steht nur DC3, den ein Berater bei einer Migration
          eingetragen hat.

          Sie müssen die Zustellung wiederherstellen. Die Lösung muss den Ausfall eines weiteren
          Domänencontrollers verkraften. Was tun Sie?
        options:
          automatic: Zur automatischen Servererkennung wechseln.
          other: Auf der Registerkarte „Verzeichniszugriff“ DC3 durch DC2 ersetzen.
          move: EVS1 für neue Verbindungen auf NODE2 verschieben.
          restart: Die Systemaufsicht neu starten, um eine Erkennung zu erzwingen.
        why:
          automatic: DSAccess findet dann die verfügbaren Domänencontroller und wechselt bei Bedarf zwischen ihnen.
          other: Die Zustellung liefe wieder, würde bei einem Ausfall von DC2 aber erneut stocken.
          move: Die Liste gehört zum virtuellen Server. EVS1 würde auch auf NODE2 nach DC3 suchen und nicht starten.
          restart: Die manuelle Liste bleibt erhalten, und ohne einen dort genannten Controller startet die Systemaufsicht nicht.

  - id: 284-runbook-for-directory-changes
    kind: match
    objective: 70-284.directory
    point: 284-directory-rights
    cites: [O-30, O-33, O-9]
    handbook: directory-access
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1 }] }
    options:
      - id: group
        do:
          - removeFromGroup: { account: NODE2, group: Exchange Domain Servers }
          - reboot: NODE2
          - wait: 20m
          - colleague: { step: { move: { group: EVS1, to: NODE2 } }, in: 1s }
          - wait: 20m
        holds:
          - expect: { event: 9186, on: NODE2, since: start }
          - expect: { group: EVS1, owner: NODE1, state: Online }
      - id: right
        do:
          - fault: { kind: auditRightRemoved }
          - reboot: NODE2
          - wait: 20m
          - colleague: { step: { move: { group: EVS1, to: NODE2 } }, in: 1s }
          - wait: 20m
        holds:
          - expect: { group: EVS1, stateNot: Online }
          - expect: { event: 1069, about: SA (EVS1), on: NODE1, since: start }
          - expect: { event: 1069, about: SA (EVS1), on: NODE2, since: start }
      - id: object
        do:
          - computerObject: { do: delete, of: Name (EVS1) }
          - reboot: NODE2
          - wait: 20m
          - colleague: { step: { move: { group: EVS1, to: NODE2 } }, in: 1s }
          - wait: 20m
        holds: [{ expect: { resource: Name (EVS1), state: Failed } }]
      - id: account
        do:
          - account: { name: svc-cluster, do: disable }
          - reboot: NODE2
          - wait: 20m
          - colleague: { step: { move: { group: EVS1, to: NODE2 } }, in: 1s }
          - wait: 20m
        holds: [{ expect: { node: NODE2, state: Down } }]
    text:
      en:
        question: >-
          You are writing a runbook for the monthly test of an Exchange Server 2003 cluster. In the test, an
          operator restarts the passive node, NODE2, and then moves the Exchange Virtual Server EVS1 to it.
          Another team manages Active Directory and does not announce its changes.

          You need to enable the operator to identify the likely change without access to Active Directory.
          Which test result should you list for each change?
        options:
          group: NODE2 was removed from Exchange Domain Servers.
          right: Exchange Enterprise Servers lost the auditing right on the domain controllers.
          object: The computer object of EVS1 was deleted.
          account: The Cluster service account was disabled.
        partners:
          group: The System Attendant fails on one node only.
          right: The name comes online, but the System Attendant fails on both nodes.
          object: The Network Name resource fails on both nodes.
          account: The restarted node does not rejoin the cluster.
        why:
          group: Exchange uses the computer account of the node that hosts it, so NODE1 can still run EVS1.
          right: DSAccess rejects every domain controller, regardless of the node. The name does not need this right.
          object: The object belongs to the name and is checked wherever the name comes online.
          account: A service logs on when it starts. NODE1 keeps running, but NODE2 cannot start its Cluster service.
      de:
        question: >-
          Sie schreiben eine Betriebsanleitung für den monatlichen Test eines Exchange Server 2003-Clusters.
          Dabei startet ein Operator den passiven Knoten NODE2 neu und verschiebt dann den virtuellen
          Exchange-Server EVS1 dorthin. Active Directory wird von einem anderen Team verwaltet, das Änderungen
          nicht ankündigt.

          Der Operator muss die wahrscheinliche Änderung ohne Zugriff auf Active Directory erkennen können.
          Welches Testergebnis ordnen Sie welcher Änderung zu?
        options:
          group: NODE2 wurde aus „Exchange Domain Servers“ entfernt.
          right: „Exchange Enterprise Servers“ hat das Überwachungsrecht auf den Domänencontrollern verloren.
          object: Das Computerobjekt von EVS1 wurde gelöscht.
          account: Das Clusterdienstkonto wurde deaktiviert.
        partners:
          group: Die Systemaufsicht schlägt nur auf einem Knoten fehl.
          right: Der Name geht online, aber die Systemaufsicht schlägt auf beiden Knoten fehl.
          object: Die Netzwerknamenressource schlägt auf beiden Knoten fehl.
          account: Der neu gestartete Knoten tritt dem Cluster nicht wieder bei.
        why:
          group: Exchange verwendet das Computerkonto des jeweiligen Knotens. Auf NODE1 kann EVS1 daher weiter laufen.
          right: DSAccess verwirft auf jedem Knoten alle Domänencontroller. Der Name benötigt dieses Recht nicht.
          object: Das Objekt gehört zum Namen und wird auf jedem Knoten beim Onlineschalten geprüft.
          account: Ein Dienst meldet sich beim Start an. NODE1 läuft weiter, aber auf NODE2 startet der Clusterdienst nicht.
