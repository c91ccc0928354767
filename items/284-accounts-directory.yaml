items:
  - id: 284-rotate-service-password
    objective: 70-284.directory
    point: 284-service-account-password
    cites: [O-20, L-47]
    handbook: service-account
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1 }] }
    goal:
      - reboot: NODE2
      - wait: 10m
      - expect: { node: NODE2, state: Up }
      - expect: { lostUserMinutes: { evs: EVS1 }, is: 0 }
      - logOff: NODE2
      - logOn: { node: NODE2, account: svc-cluster, password: Qu0rum-Next }
    options:
      - { id: command, right: true, do: [{ run: "cluster /changepassword:Qu0rum-Next,Heart-8eat" }] }
      - { id: directory, do: [{ fault: { kind: passwordChanged } }] }
      - id: services
        do:
          - fault: { kind: passwordChanged }
          - heal: { kind: passwordChanged }
          - stopService: NODE2
          - stopService: NODE1
          - wait: 3m
          - startService: NODE1
          - wait: 3m
          - startService: NODE2
          - wait: 3m
      - { id: passive, do: [{ fault: { kind: passwordChanged } }, { reboot: NODE2 }, { wait: 10m }] }
    text:
      en:
        question: >-
          An administrator who knew the password of the Cluster service account has left the company. The
          account is used only by a two-node Exchange cluster that runs Windows Server 2003. Both nodes are
          up.

          You need to change the password today without interrupting mail service. Both nodes must be able to
          rejoin the cluster after their next restart. What should you do?
        options:
          command: Run the cluster /changepassword command, and specify the new and old passwords.
          directory: Reset the password in Active Directory, and let it replicate to the nodes.
          services: >-
            Change the password in Active Directory and on the nodes, and then restart the service on both
            nodes together.
          passive: Reset the password in Active Directory, and restart the passive node.
        why:
          command: This updates the domain and every node while the Cluster service keeps running.
          directory: Each node stores the service password locally. The old one would fail at the next start.
          services: This works, but restarting the cluster interrupts mail service.
          passive: The node still has the old password, so its Cluster service would fail to log on.
      de:
        question: >-
          Ein Administrator, der das Kennwort des Clusterdienstkontos kannte, hat das Unternehmen verlassen.
          Das Konto wird nur von einem Exchange-Cluster mit zwei Knoten unter Windows Server 2003 verwendet.
          Beide Knoten sind aktiv.

          Sie müssen das Kennwort heute ändern, ohne den Mailbetrieb zu unterbrechen. Beide Knoten müssen dem
          Cluster nach dem nächsten Neustart wieder beitreten können. Wie gehen Sie vor?
        options:
          command: Den Befehl cluster /changepassword ausführen und dabei das neue und das alte Kennwort angeben.
          directory: Das Kennwort in Active Directory zurücksetzen und auf die Knoten replizieren lassen.
          services: >-
            Das Kennwort in Active Directory und auf den Knoten ändern und den Dienst auf beiden Knoten
            gleichzeitig neu starten.
          passive: Das Kennwort in Active Directory zurücksetzen und den passiven Knoten neu starten.
        why:
          command: Das ändert das Kennwort in der Domäne und auf allen Knoten, während der Clusterdienst weiterläuft.
          directory: Jeder Knoten speichert das Dienstkennwort lokal. Mit dem alten scheitert der nächste Start.
          services: Das funktioniert, aber der Neustart des Clusters unterbricht den Mailbetrieb.
          passive: Der Knoten hat noch das alte Kennwort. Sein Clusterdienst könnte sich nicht anmelden.

  - id: 284-passive-node-out-after-patching
    objective: 70-284.directory
    point: 284-service-account-password
    cites: [V-50, L-47, F-25]
    handbook: service-account
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1 }] }
    goal:
      - reboot: NODE2
      - wait: 10m
      - expect: { node: NODE2, state: Down }
      - expect: { event: 7000, on: NODE2, since: start }
      - expect: { group: EVS1, owner: NODE1, state: Online }
      - run: { line: "nltest /dsgetdc:corp.example", on: NODE2 }
    options:
      - { id: password, right: true, do: [{ fault: { kind: passwordChanged } }] }
      - { id: controller, do: [{ fault: { kind: domainController } }] }
      - id: role
        do:
          - delegate: { account: svc-cluster, role: fullAdministrator }
          - delegate: { account: svc-cluster, role: none }
      - id: right
        do: [{ userRight: { node: NODE2, right: actAsSystem, account: svc-cluster, granted: false } }]
    text:
      en:
        question: >-
          You restart NODE2, the passive node of an Exchange Server 2003 cluster, for the first time in three
          months. Its Cluster service does not start, and the Service Control Manager logs event 7000, which
          reports a logon failure. You can log on to NODE2 with your domain account, and nltest /dsgetdc
          succeeds there. Exchange is running normally on NODE1, which uses the same service account.

          What is the most likely cause?
        options:
          password: The account's password was reset only in Active Directory.
          controller: The domain controllers are not reachable from NODE2.
          role: The account's Exchange administrative role was removed.
          right: The account lost the right to act as part of the operating system.
        why:
          password: A service logs on only when it starts. NODE1 keeps running, but it would also fail after a restart.
          controller: This can also prevent the logon, but nltest shows that a domain controller is available.
          role: Exchange roles have no effect on a service logon, and Exchange 2003 requires none for this account.
          right: The cluster needs this right, but the account can log on as a service without it.
      de:
        question: >-
          Sie starten NODE2, den passiven Knoten eines Exchange Server 2003-Clusters, erstmals seit drei
          Monaten neu. Der Clusterdienst startet nicht, und der Dienststeuerungs-Manager meldet mit Ereignis
          7000 einen Anmeldefehler. Sie selbst können sich mit Ihrem Domänenkonto an NODE2 anmelden, und
          nltest /dsgetdc wird dort erfolgreich ausgeführt. Auf NODE1 läuft Exchange mit demselben Dienstkonto
          normal.

          Was ist die wahrscheinlichste Ursache?
        options:
          password: Das Kennwort des Kontos wurde nur in Active Directory zurückgesetzt.
          controller: Die Domänencontroller sind von NODE2 aus nicht erreichbar.
          role: Dem Konto wurde seine Exchange-Verwaltungsrolle entzogen.
          right: Dem Konto fehlt das Recht „Einsetzen als Teil des Betriebssystems“.
        why:
          password: Ein Dienst meldet sich nur beim Start an. NODE1 läuft weiter, würde nach einem Neustart aber auch scheitern.
          controller: Auch das kann die Anmeldung verhindern, doch nltest findet einen Domänencontroller.
          role: Exchange-Rollen wirken sich nicht auf die Dienstanmeldung aus, und Exchange 2003 verlangt hier keine.
          right: Der Cluster braucht dieses Recht, für die Anmeldung als Dienst ist es aber nicht nötig.

  - id: 284-service-fails-after-group-cleanup
    objective: 70-284.directory
    point: 284-service-account-minimum
    cites: [L-47]
    handbook: service-account
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1 }] }
    steps:
      - removeFromGroup: { account: svc-cluster, group: Administrators, node: NODE2 }
      - stopService: NODE2
      - wait: 2m
    exhibit:
      {
        kind: command,
        node: NODE2,
        run: ['sc qc clussvc | find "START_NAME"', net localgroup Administrators],
      }
    goal:
      - createAccount: probe
      - logOff: NODE1
      - logOn: { node: NODE1, account: svc-cluster }
      - refused: { step: { addToGroup: { account: probe, group: Domain Admins, from: NODE1 } } }
      - startService: NODE2
      - within: { time: 5m, expect: { node: NODE2, state: Up } }
    options:
      - {
          id: local,
          right: true,
          do: [{ addToGroup: { account: svc-cluster, group: Administrators, node: NODE2 } }],
        }
      - { id: domain, do: [{ addToGroup: { account: svc-cluster, group: Domain Admins } }] }
      - { id: role, do: [{ delegate: { account: svc-cluster, role: fullAdministrator } }] }
      - {
          id: right,
          do: [{ userRight: { node: NODE2, right: logOnAsService, account: svc-cluster, granted: true } }],
        }
    text:
      en:
        question: >-
          After a cleanup of privileged accounts at a government agency, the Cluster service no longer starts
          on NODE2. The Cluster service account is an ordinary domain user, and its password has not changed.
          The System log shows no logon failure. You run the commands shown in the exhibit on NODE2.

          You need to return NODE2 to the Exchange Server 2003 cluster. The account must not gain control of
          servers outside the cluster. What should you do with the account?
        exhibit: Service account and local administrators on NODE2
        options:
          local: Make it a local administrator on NODE2.
          domain: Add it to the Domain Admins group in CORP.
          role: Delegate the Exchange Full Administrator role to it.
          right: Grant it the right to log on as a service on NODE2.
        why:
          local: The Cluster service account must be a local administrator on every node, and it is missing from the list.
          domain: The service would start, but the account would control every computer in the domain.
          role: An Exchange role grants permissions in Active Directory, not on the node.
          right: The account still has this right. It does not replace membership in the local Administrators group.
      de:
        question: >-
          Nachdem eine Behörde ihre privilegierten Konten bereinigt hat, startet auf NODE2 der Clusterdienst
          nicht mehr. Das Clusterdienstkonto ist ein gewöhnliches Domänenbenutzerkonto, und sein Kennwort ist
          unverändert. Das Systemprotokoll enthält keinen Anmeldefehler. Sie führen auf NODE2 die abgebildeten
          Befehle aus.

          NODE2 muss dem Exchange Server 2003-Cluster wieder beitreten. Das Konto darf keine Kontrolle über
          Server außerhalb des Clusters erhalten. Wie gehen Sie vor?
        exhibit: Dienstkonto und lokale Administratoren auf NODE2
        options:
          local: Das Konto zum lokalen Administrator von NODE2 machen.
          domain: Das Konto in die Gruppe „Domänen-Admins“ aufnehmen.
          role: Dem Konto die Rolle „Exchange-Administrator - Vollständig“ zuweisen.
          right: Dem Konto auf NODE2 das Recht „Anmelden als Dienst“ erteilen.
        why:
          local: Das Clusterdienstkonto muss auf jedem Knoten lokaler Administrator sein. Es fehlt in der Liste.
          domain: Der Dienst würde starten, aber das Konto könnte jeden Computer der Domäne verwalten.
          role: Eine Exchange-Rolle gewährt Berechtigungen in Active Directory, nicht auf dem Knoten.
          right: Dieses Recht hat das Konto noch. Es ersetzt die Mitgliedschaft in „Administratoren“ nicht.

  - id: 284-reduce-service-account-privileges
    kind: multiple
    objective: 70-284.directory
    point: 284-service-account-minimum
    cites: [O-44, L-47, L-48]
    handbook: service-account
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1 }] }
    steps:
      - addToGroup: { account: svc-cluster, group: Domain Admins }
      - delegate: { account: svc-cluster, role: fullAdministrator }
    options:
      - id: role
        right: true
        holds:
          - delegate: { account: svc-cluster, role: none }
          - reboot: NODE2
          - wait: 10m
          - move: { group: EVS1, to: NODE2 }
          - wait: 5m
          - expect: { group: EVS1, owner: NODE2, state: Online }
      - id: domain
        right: true
        holds:
          - removeFromGroup: { account: svc-cluster, group: Domain Admins }
          - reboot: NODE2
          - wait: 10m
          - move: { group: EVS1, to: NODE2 }
          - wait: 5m
          - expect: { group: EVS1, owner: NODE2, state: Online }
      - id: local
        holds:
          - removeFromGroup: { account: svc-cluster, group: Domain Admins }
          - removeFromGroup: { account: svc-cluster, group: Administrators, node: NODE2 }
          - reboot: NODE2
          - wait: 10m
          - expect: { node: NODE2, state: Up }
      - id: system
        holds:
          - userRight: { node: NODE2, right: actAsSystem, account: svc-cluster, granted: false }
          - reboot: NODE2
          - wait: 10m
          - move: { group: EVS1, to: NODE2 }
          - wait: 5m
          - expect: { group: EVS1, owner: NODE2, state: Online }
    text:
      en:
        question: >-
          An auditor objects to the privileges of the Cluster service account in an Exchange Server 2003
          cluster. The account was set up by following an old Exchange 2000 checklist. All of its roles, group
          memberships and user rights were assigned to it directly.

          You need to leave the account with the least privilege possible, without preventing restarts or
          failovers. Which two privileges should you remove? (Choose two.)
        options:
          role: The Exchange Full Administrator role
          domain: Membership in the Domain Admins group
          local: Membership in the local Administrators group
          system: The right to act as part of the operating system
        why:
          role: Exchange 2000 required this role for the account. Exchange 2003 does not.
          domain: An ordinary domain account is sufficient if it is a local administrator on each node.
          local: Once it leaves Domain Admins, the account needs this membership to run the Cluster service.
          system: Without this right, Network Name resources fail, and Exchange depends on one.
      de:
        question: >-
          Ein Prüfer beanstandet die Berechtigungen des Clusterdienstkontos in einem Exchange Server
          2003-Cluster. Das Konto wurde nach einer alten Checkliste für Exchange 2000 eingerichtet. Alle
          Rollen, Gruppenmitgliedschaften und Benutzerrechte wurden ihm direkt zugewiesen.

          Sie müssen die Berechtigungen auf das Minimum reduzieren, ohne Neustarts oder Failover zu gefährden.
          Welche zwei Berechtigungen entziehen Sie dem Konto? (Wählen Sie zwei Antworten.)
        options:
          role: Die Rolle „Exchange-Administrator - Vollständig“
          domain: Die Mitgliedschaft in „Domänen-Admins“
          local: Die Mitgliedschaft in der lokalen Gruppe „Administratoren“
          system: Das Recht „Einsetzen als Teil des Betriebssystems“
        why:
          role: Exchange 2000 verlangte diese Rolle für das Konto, Exchange 2003 nicht mehr.
          domain: Ein gewöhnliches Domänenkonto genügt, wenn es auf jedem Knoten lokaler Administrator ist.
          local: Ohne „Domänen-Admins“ braucht das Konto diese Mitgliedschaft, um den Clusterdienst auszuführen.
          system: Ohne dieses Recht schlagen Netzwerknamen fehl, und Exchange hängt von einem ab.

  - id: 284-operator-cannot-create-server
    objective: 70-284.directory
    point: 284-setup-account
    cites: [O-39, O-44]
    handbook: before-exchange
    given:
      nodes: [NODE1, NODE2, NODE3]
      evs: [{ name: EVS1, owner: NODE1 }]
      groups:
        - name: EVS2
          owner: NODE2
          resources:
            - { name: IP2, type: IP Address }
            - { name: EVS2, type: Network Name, dependsOn: [IP2] }
            - { name: Data, type: Physical Disk }
    steps:
      - createAccount: operator
      - addToGroup: { account: operator, group: Administrators, node: NODE1 }
      - addToGroup: { account: operator, group: Administrators, node: NODE2 }
      - addToGroup: { account: operator, group: Administrators, node: NODE3 }
      - delegate: { account: operator, role: viewOnly }
    goal:
      - logOff: NODE2
      - logOn: { node: NODE2, account: operator }
      - run:
          on: NODE2
          line: >-
            cluster res SA /create /group:EVS2 /type:"Microsoft Exchange System Attendant" /adddep:EVS2
            /adddep:Data /priv AdministrativeGroup="First Administrative Group"
            RoutingGroup="First Routing Group" DataDirectory=E:\Exchsrvr
      - expect: { exists: { evs: EVS2 } }
    options:
      - { id: operator-full, right: true, do: [{ delegate: { account: operator, role: fullAdministrator } }] }
      - { id: operator-admin, do: [{ delegate: { account: operator, role: administrator } }] }
      - { id: service-full, do: [{ delegate: { account: svc-cluster, role: fullAdministrator } }] }
      - { id: service-admin, do: [{ delegate: { account: svc-cluster, role: administrator } }] }
    text:
      en:
        question: >-
          A cluster operator is a local administrator on all nodes of an Exchange Server 2003 cluster and has
          the Exchange View Only Administrator role. The operator has created the group, IP address, network
          name and disk for a new virtual server, but is denied access when creating the System Attendant
          resource.

          You need to enable the operator to finish the task with the least privilege. Which role should you
          delegate?
        options:
          operator-full: Exchange Full Administrator, to the operator's own account
          operator-admin: Exchange Administrator, to the operator's own account
          service-full: Exchange Full Administrator, to the Cluster service account
          service-admin: Exchange Administrator, to the Cluster service account
        why:
          operator-full: The server object is created with the logged-on user's permissions, and this requires the full role.
          operator-admin: This role can manage existing servers, but it cannot create an Exchange Virtual Server.
          service-full: Exchange 2000 used this account to create the server. Exchange 2003 uses the logged-on user.
          service-admin: In Exchange 2003, the Cluster service account needs no Exchange role at all.
      de:
        question: >-
          Ein Clusteroperator ist auf allen Knoten eines Exchange Server 2003-Clusters lokaler Administrator
          und hat die Rolle „Exchange-Administrator - Nur Ansicht“. Gruppe, IP-Adresse, Netzwerkname und
          Datenträger eines neuen virtuellen Servers hat er angelegt. Beim Erstellen der
          Systemaufsichtsressource wird ihm der Zugriff verweigert.

          Er soll die Aufgabe mit möglichst geringen Rechten abschließen können. Welche Rolle weisen Sie zu?
        options:
          operator-full: „Exchange-Administrator - Vollständig“ für das Konto des Operators
          operator-admin: „Exchange-Administrator“ für das Konto des Operators
          service-full: „Exchange-Administrator - Vollständig“ für das Clusterdienstkonto
          service-admin: „Exchange-Administrator“ für das Clusterdienstkonto
        why:
          operator-full: Das Serverobjekt entsteht mit den Rechten des angemeldeten Benutzers und erfordert die volle Rolle.
          operator-admin: Diese Rolle darf vorhandene Server verwalten, aber keinen virtuellen Exchange-Server erstellen.
          service-full: Exchange 2000 nutzte dafür dieses Konto. Exchange 2003 verwendet den angemeldeten Benutzer.
          service-admin: In Exchange 2003 braucht das Clusterdienstkonto überhaupt keine Exchange-Rolle.

  - id: 284-new-logons-hang
    objective: 70-284.directory
    point: 284-directory-outage
    cites: [O-59, V-85, O-58]
    handbook: directory
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1, users: 600 }] }
    steps:
      - fault: { kind: domainController }
      - wait: 4m
    exhibit: { kind: events, node: NODE1, log: Application, ids: [2102, 2103], last: 2 }
    goal:
      - wait: 20m
      - expect: { lostUserMinutes: { evs: EVS1 }, atMost: 1000 }
      - expect: { usersWithMail: {}, atLeast: 100 }
    options:
      - { id: leave, right: true, do: [{ wait: 10m }, { heal: { kind: domainController } }] }
      - id: move
        do: [{ move: { group: EVS1, to: NODE2 } }, { wait: 10m }, { heal: { kind: domainController } }]
      - id: attendant
        do:
          - offline: { resource: SA (EVS1) }
          - wait: 2m
          - online: { group: EVS1 }
          - wait: 8m
          - heal: { kind: domainController }
      - { id: reboot, do: [{ reboot: NODE1 }, { wait: 10m }, { heal: { kind: domainController } }] }
    text:
      en:
        question: >-
          Users at a small manufacturer report that Outlook hangs at startup. Users who already had Outlook
          open can still read their mail. The Exchange Virtual Server EVS1 is online on NODE1, whose
          Application log is shown in the exhibit. The company has one domain controller, which a colleague is
          servicing for another ten minutes.

          You need to restore service with the least disruption to users. What should you do?
        exhibit: Application log of NODE1
        options:
          leave: Leave EVS1 running on NODE1, and wait for Exchange to reconnect.
          move: Move EVS1 to NODE2 so that it opens new connections.
          attendant: Restart the System Attendant to force a new discovery.
          reboot: Restart NODE1 so that EVS1 fails over and clears its cache.
        why:
          leave: Open sessions continue, and Exchange finds the domain controller automatically after it returns.
          move: The System Attendant cannot start on any node without Active Directory, so all users would lose access.
          attendant: The store stops with it, and neither can start again until a domain controller responds.
          reboot: The failover ends the remaining sessions, and Exchange cannot start on NODE2 either.
      de:
        question: >-
          In einem kleinen Fertigungsbetrieb hängt Outlook beim Start. Wer Outlook schon geöffnet hatte, kann
          weiter E-Mails lesen. Der virtuelle Exchange-Server EVS1 ist auf NODE1 online; die Abbildung zeigt
          das Anwendungsprotokoll dieses Knotens. Am einzigen Domänencontroller arbeitet gerade eine Kollegin,
          die in zehn Minuten fertig sein will.

          Sie müssen den Betrieb wiederherstellen und die Benutzer dabei möglichst wenig stören. Was tun Sie?
        exhibit: Anwendungsprotokoll von NODE1
        options:
          leave: EVS1 auf NODE1 weiterlaufen lassen und warten, bis Exchange sich neu verbindet.
          move: EVS1 zu NODE2 verschieben, damit neue Verbindungen entstehen.
          attendant: Die Systemaufsicht neu starten, um eine neue Suche nach Domänencontrollern zu erzwingen.
          reboot: NODE1 neu starten, damit EVS1 den Knoten wechselt und den Cache leert.
        why:
          leave: Offene Sitzungen laufen weiter, und Exchange findet den Domänencontroller später automatisch wieder.
          move: Ohne Active Directory startet die Systemaufsicht auf keinem Knoten. Alle Benutzer verlören den Zugriff.
          attendant: Der Speicher wird ebenfalls beendet, und beide starten erst wieder, wenn ein Domänencontroller antwortet.
          reboot: Das Failover beendet die verbliebenen Sitzungen, und auch auf NODE2 kann Exchange nicht starten.

  - id: 284-maintenance-while-controller-is-down
    kind: multiple
    objective: 70-284.directory
    point: 284-directory-outage
    cites: [O-59, N-6]
    handbook: directory
    given: { nodes: [EXCH1, EXCH2], evs: [{ name: EVS1, owner: EXCH1, users: 600 }] }
    steps:
      - fault: { kind: domainController }
      - wait: 2m
    options:
      - id: pause
        right: true
        holds: [{ pause: EXCH1 }, { wait: 15m }, { expect: { group: EVS1, state: Online } }]
      - id: threshold
        right: true
        holds:
          - set: { group: EVS1, failover: { threshold: 5, period: 6h } }
          - wait: 15m
          - expect: { group: EVS1, state: Online }
      - id: move
        holds:
          [{ move: { group: EVS1, to: EXCH2 } }, { wait: 15m }, { expect: { group: EVS1, state: Online } }]
      - id: fail
        holds: [{ fail: SA (EVS1) }, { wait: 15m }, { expect: { group: EVS1, state: Online } }]
      - id: name
        holds:
          - offline: { resource: Name (EVS1) }
          - wait: 2m
          - online: { group: EVS1 }
          - wait: 15m
          - expect: { group: EVS1, state: Online }
    text:
      en:
        question: >-
          The only domain controller at a regional airport is down for an hour for a hardware repair. The
          Exchange Virtual Server EVS1 is still online on EXCH1, and night staff are reading mail in open
          Outlook sessions. Several cluster maintenance tasks are scheduled for tonight, and you are already
          connected to the cluster in Cluster Administrator.

          You need to complete as many tasks as possible now without causing an extended mail outage. Which
          two tasks should you perform? (Choose two.)
        options:
          pause: Pause EXCH1 in preparation for maintenance.
          threshold: Lower the failover threshold of EVS1 to 5.
          move: Move EVS1 to EXCH2 for a failover test.
          fail: Test recovery by initiating a failure of the System Attendant.
          name: Restart the Network Name resource of EVS1.
        why:
          pause: Pausing a node does not move or restart its groups, so EVS1 keeps running.
          threshold: This changes only the cluster configuration and restarts no resource.
          move: The System Attendant cannot start on EXCH2 without Active Directory.
          fail: The cluster would try to restart the System Attendant, which fails without Active Directory.
          name: The System Attendant stops with the name and cannot start again without Active Directory.
      de:
        question: >-
          Der einzige Domänencontroller eines Regionalflughafens ist wegen einer Reparatur eine Stunde außer
          Betrieb. Der virtuelle Exchange-Server EVS1 ist auf EXCH1 noch online, und die Nachtschicht liest in
          offenen Outlook-Sitzungen ihre E-Mails. Für heute Nacht sind mehrere Wartungsaufgaben am Cluster
          geplant. Die Clusterverwaltung ist bereits mit dem Cluster verbunden.

          Sie wollen jetzt möglichst viel erledigen, ohne einen längeren Ausfall des Mailbetriebs zu
          verursachen. Welche zwei Aufgaben führen Sie aus? (Wählen Sie zwei Antworten.)
        options:
          pause: EXCH1 zur Vorbereitung einer Wartung anhalten.
          threshold: Den Failoverschwellenwert von EVS1 auf 5 senken.
          move: EVS1 für einen Failovertest zu EXCH2 verschieben.
          fail: Zum Test einen Fehler der Systemaufsicht initiieren.
          name: Die Netzwerknamenressource von EVS1 neu starten.
        why:
          pause: Das Anhalten verschiebt und beendet keine Gruppe. EVS1 läuft weiter.
          threshold: Das ändert nur die Clusterkonfiguration und startet keine Ressource neu.
          move: Ohne Active Directory kann die Systemaufsicht auf EXCH2 nicht starten.
          fail: Der Cluster würde die Systemaufsicht neu starten, was ohne Active Directory scheitert.
          name: Die Systemaufsicht wird mit dem Namen beendet und kann ohne Active Directory nicht wieder starten.
