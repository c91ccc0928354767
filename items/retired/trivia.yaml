items:
  - id: 284-computer-name-for-new-node
    objective: 70-284.prepare-clusters
    cites: [E-36]
    handbook: before-exchange
    given:
      nodes: [NODE1, NODE2]
      evs: [{ name: EVS1, owner: NODE1 }]
      recipientPolicies: [berlin.corp.example, madrid.example, oslo.corp.example, paris.corp.example]
    goal:
      - wait: 20m
      - run: cluster node | findstr "MADRID BERLIN OSLO PARIS"
    options:
      - id: madrid
        right: true
        do:
          - add: MADRID
          - wait: 10m
          - setup: MADRID
          - within: { time: 20m, expect: { node: MADRID, exchange: true } }
      - { id: berlin, do: [{ add: BERLIN }, { wait: 10m }, { setup: BERLIN }] }
      - { id: oslo, do: [{ add: OSLO }, { wait: 10m }, { setup: OSLO }] }
      - { id: paris, do: [{ add: PARIS }, { wait: 10m }, { setup: PARIS }] }
    text:
      en:
        question: >-
          A travel company names its servers after cities. You are adding a node to its Exchange Server 2003
          cluster in the Active Directory domain corp.example, which is also the DNS suffix of the servers.
          The recipient policies generate SMTP addresses in berlin.corp.example, madrid.example,
          oslo.corp.example and paris.corp.example.

          You need to choose a computer name that passes the checks in Exchange Setup. You must not change the
          recipient policies. Which name should you use?
        options:
          madrid: MADRID
          berlin: BERLIN
          oslo: OSLO
          paris: PARIS
        why:
          madrid: The fully qualified name is madrid.corp.example, which differs from every SMTP domain.
          berlin: A node's fully qualified name must not match an SMTP domain, and berlin.corp.example does.
          oslo: A node's fully qualified name must not match an SMTP domain, and oslo.corp.example does.
          paris: A node's fully qualified name must not match an SMTP domain, and paris.corp.example does.
      de:
        question: >-
          Ein Reiseveranstalter benennt seine Server nach Städten. Sie erweitern seinen Exchange Server
          2003-Cluster in der Active Directory-Domäne corp.example, die auch das DNS-Suffix der Server ist.
          Die Empfängerrichtlinien erzeugen SMTP-Adressen in berlin.corp.example, madrid.example,
          oslo.corp.example und paris.corp.example.

          Der Computername des neuen Knotens muss die Prüfungen von Exchange-Setup bestehen, ohne dass Sie die
          Empfängerrichtlinien ändern. Welchen Namen wählen Sie?
        options:
          madrid: MADRID
          berlin: BERLIN
          oslo: OSLO
          paris: PARIS
        why:
          madrid: Der vollqualifizierte Name madrid.corp.example unterscheidet sich von allen SMTP-Domänen.
          berlin: Der vollqualifizierte Knotenname berlin.corp.example wäre zugleich eine SMTP-Domäne. Das ist unzulässig.
          oslo: Der vollqualifizierte Knotenname oslo.corp.example wäre zugleich eine SMTP-Domäne. Das ist unzulässig.
          paris: Der vollqualifizierte Knotenname paris.corp.example wäre zugleich eine SMTP-Domäne. Das ist unzulässig.

  - id: 284-second-node-denied-in-hardened-domain
    objective: 70-284.directory
    cites: [K-27, O-20]
    handbook: group-policy
    given: { nodes: [NODE1], editions: { NODE2: enterprise } }
    steps:
      - policy: { noLmHash: true }
      - run: cluster /changepassword:Harbor-19x,Heart-8eat
      - refused: { step: { add: NODE2 } }
    goal:
      - add: NODE2
      - within: { time: 10m, expect: { node: NODE2, state: Up } }
    options:
      - { id: long, right: true, do: [{ run: "cluster /changepassword:Harbor-lights-19,Harbor-19x" }] }
      - { id: complex, do: [{ run: "cluster /changepassword:Hb7-qT2_xw9+Lm,Harbor-19x" }] }
      - { id: admins, do: [{ addToGroup: { account: svc-cluster, group: Domain Admins } }] }
      - { id: restart, do: [{ reboot: NODE1 }, { wait: 10m }] }
    text:
      en:
        question: >-
          You are building an Exchange cluster on Windows Server 2003 without a service pack. The domain
          enforces the policy "Do not store LAN Manager hash value on next password change." The Cluster
          service account was recently given a 10-character password. NODE1 is running, but adding NODE2 fails
          with a message that the account does not have permission to administer the cluster.

          You need to add NODE2 without weakening the policy or installing updates. What should you do?
        options:
          long: Switch to a passphrase that is 16 characters long.
          complex: Switch the account to a password of 14 random letters, digits and symbols.
          admins: Add the account to the Domain Admins group.
          restart: Restart NODE1 so that the Cluster service logs on again.
        why:
          long: With 15 or more characters, cluster authentication no longer depends on a LAN Manager hash.
          complex: Complexity does not matter. With up to 14 characters, the cluster still expects the missing hash.
          admins: Despite the message, authentication fails before permissions are checked.
          restart: A new logon does not create the missing hash, so NODE2 would still be rejected.
      de:
        question: >-
          Sie richten einen Exchange-Cluster unter Windows Server 2003 ohne Service Pack ein. In der Domäne
          gilt die Richtlinie „Keine LAN Manager-Hashwerte für nächste Kennwortänderung speichern“. Das
          Clusterdienstkonto hat kürzlich ein Kennwort mit 10 Zeichen erhalten. NODE1 läuft, doch das
          Hinzufügen von NODE2 scheitert mit der Meldung, das Konto dürfe den Cluster nicht verwalten.

          Sie müssen NODE2 hinzufügen, ohne die Richtlinie zu lockern oder Updates zu installieren. Was tun Sie?
        options:
          long: Für das Dienstkonto eine Passphrase mit 16 Zeichen festlegen.
          complex: Für das Dienstkonto ein Kennwort aus 14 zufälligen Zeichen festlegen.
          admins: Das Dienstkonto in die Domänen-Admins aufnehmen.
          restart: NODE1 neu starten, damit sich der Clusterdienst neu anmeldet.
        why:
          long: Ab 15 Zeichen hängt die Clusterauthentifizierung nicht mehr vom LAN Manager-Hash ab.
          complex: Die Komplexität spielt keine Rolle. Bei bis zu 14 Zeichen erwartet der Cluster weiter den fehlenden Hash.
          admins: Anders als die Meldung nahelegt, scheitert schon die Authentifizierung vor jeder Berechtigungsprüfung.
          restart: Eine neue Anmeldung erzeugt den fehlenden Hash nicht. NODE2 würde weiterhin abgewiesen.

  - id: 284-alert-rules-for-monitoring
    kind: match
    objective: 70-284.run-clusters
    point: 284-address-conflict-event
    cites: [V-38, V-40, V-82]
    handbook: events
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1, users: 500 }] }
    options:
      - id: power
        do: [{ fault: { kind: power, node: NODE1 } }, { wait: 5m }]
        holds: [{ expect: { event: 1135, source: ClusSvc } }]
      - id: monitor
        do: [{ fault: { kind: monitorCrash, node: NODE1 } }, { wait: 5m }]
        holds: [{ expect: { event: 1146, source: ClusSvc } }]
      - id: logs
        do: [{ fault: { kind: logDriveFull, evs: EVS1 } }, { wait: 5m }]
        holds: [{ expect: { event: 428, source: ESE } }]
      - id: address
        do:
          - offline: { group: EVS1 }
          - wait: 5m
          - fault: { kind: duplicateAddress, resource: IP (EVS1) }
          - online: { group: EVS1 }
          - wait: 5m
        holds: [{ expect: { event: 1049, source: ClusSvc } }]
    text:
      en:
        question: >-
          You are configuring a monitoring system for a two-node Exchange Server 2003 cluster. The operators
          want a separate alert for each of four incidents, so that they can call the right team. Event 1069
          is not specific enough, and some of the incidents do not cause a resource to fail at all.

          Match each incident to the event that identifies it.
        options:
          power: The active node loses power.
          monitor: A resource DLL crashes the process that hosts it.
          logs: A transaction log drive runs out of space.
          address: Another computer takes the IP address of the EVS.
        partners:
          power: ClusSvc 1135
          monitor: ClusSvc 1146
          logs: ESE 428
          address: ClusSvc 1049
        why:
          power: The surviving node logs that the other node was removed from active cluster membership.
          monitor: Resource DLLs run in a Resource Monitor. This event reports that the monitor terminated unexpectedly.
          logs:
            The database engine reports the problem. The cluster resources stay online, so the Cluster service logs
            nothing.
          address: The IP Address resource reports the conflict when it tries to come online.
      de:
        question: >-
          Sie richten die Überwachung eines Exchange Server 2003-Clusters mit zwei Knoten ein. Der Leitstand
          wünscht für vier Störungen je einen eigenen Alarm, um das zuständige Team rufen zu können. Ereignis
          1069 ist dafür zu allgemein, und bei einigen Störungen fällt gar keine Ressource aus.

          Ordnen Sie jeder Störung das kennzeichnende Ereignis zu.
        options:
          power: Am aktiven Knoten fällt der Strom aus.
          monitor: Eine Ressourcen-DLL bringt ihren Hostprozess zum Absturz.
          logs: Ein Transaktionsprotokolllaufwerk läuft voll.
          address: Ein anderer Computer belegt die IP-Adresse des EVS.
        partners:
          power: ClusSvc 1135
          monitor: ClusSvc 1146
          logs: ESE 428
          address: ClusSvc 1049
        why:
          power: Der verbliebene Knoten protokolliert, dass der andere kein aktives Clustermitglied mehr ist.
          monitor: Ressourcen-DLLs laufen in einem Ressourcenmonitor. Das Ereignis meldet dessen unerwartetes Ende.
          logs:
            Die Meldung stammt vom Datenbankmodul. Die Clusterressourcen bleiben online, sodass der Clusterdienst
            nichts protokolliert.
          address: Die IP-Adressressource meldet den Konflikt, wenn sie online geschaltet wird.

  - id: 284-route-alerts-to-teams
    kind: match
    objective: 70-284.directory
    point: 284-address-conflict
    cites: [V-45, V-16, V-85]
    handbook: events
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1 }] }
    options:
      - id: address
        do: [{ fault: { kind: duplicateAddress, resource: IP (EVS1) } }, { wait: 5m }]
        holds: [{ expect: { event: 1049, since: start } }]
      - id: dns
        do: [{ fault: { kind: dns } }, { move: { group: EVS1, to: NODE2 } }, { wait: 5m }]
        holds: [{ expect: { event: 1196, since: start } }, { expect: { group: EVS1, state: Online } }]
      - id: directory
        do: [{ fault: { kind: domainController } }, { wait: 5m }]
        holds: [{ expect: { event: 2102, since: start } }]
      - id: password
        do: [{ fault: { kind: passwordChanged } }, { reboot: NODE2 }, { wait: 10m }]
        holds: [{ expect: { event: 7000, since: start } }]
    text:
      en:
        question: >-
          You are configuring event monitoring for an Exchange Server 2003 cluster at a manufacturer, where
          different teams run the network, DNS, the domain controllers and user accounts.

          You need to route each alert to the responsible team without manual triage. Which event should you
          use to detect each problem?
        options:
          address: Another device uses the virtual server's IP address.
          dns: DNS rejects the dynamic update of the virtual server's host record.
          directory: Exchange cannot reach any domain controller.
          password: A node has an outdated password for the Cluster service account.
        partners:
          address: Event 1049 from ClusSvc
          dns: Event 1196 from ClusSvc
          directory: Event 2102 from MSExchangeDSAccess
          password: Event 7000 from Service Control Manager
        why:
          address: The IP Address resource detects the conflict, logs event 1049 and fails.
          dns: The Network Name resource logs event 1196 when it cannot register its name in DNS.
          directory: DSAccess is the Exchange component that queries domain controllers and reports their loss.
          password: The Cluster service cannot log on, so the Service Control Manager reports the failure.
      de:
        question: >-
          Sie richten die Ereignisüberwachung für den Exchange Server 2003-Cluster eines
          Fertigungsunternehmens ein. Für Netzwerk, DNS, Domänencontroller und Benutzerkonten sind
          verschiedene Teams zuständig.

          Jede Warnung soll ohne manuelle Sichtung das zuständige Team erreichen. Mit welchem Ereignis
          erkennen Sie welches Problem?
        options:
          address: Ein anderes Gerät verwendet die IP-Adresse des virtuellen Servers.
          dns: DNS lehnt das dynamische Update für den Hosteintrag des virtuellen Servers ab.
          directory: Exchange erreicht keinen Domänencontroller.
          password: Ein Knoten hat ein veraltetes Kennwort für das Clusterdienstkonto.
        partners:
          address: Ereignis 1049 der Quelle ClusSvc
          dns: Ereignis 1196 der Quelle ClusSvc
          directory: Ereignis 2102 der Quelle MSExchangeDSAccess
          password: Ereignis 7000 der Quelle Service Control Manager
        why:
          address: Die IP-Adressressource erkennt den Konflikt, protokolliert Ereignis 1049 und schlägt fehl.
          dns: Die Netzwerknamenressource protokolliert Ereignis 1196, wenn die DNS-Registrierung scheitert.
          directory: DSAccess fragt für Exchange die Domänencontroller ab und meldet deren Ausfall.
          password: Der Clusterdienst kann sich nicht anmelden. Das meldet der Dienststeuerungs-Manager.

  - id: 284-store-unresponsive-during-nightly-job
    objective: 70-284.run-clusters
    cites: [E-42]
    handbook: evs-checks
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1, users: 1200 }] }
    goal:
      - offline: { resource: IS (EVS1) }
      - wait: 3m
      - online: { group: EVS1 }
      - wait: 3m
      - fault: { kind: hangs, resource: IS (EVS1) }
      - always: { for: 9m, expect: { resource: IS (EVS1), state: Online } }
      - within: { time: 2m, expect: { resource: IS (EVS1), state: Failed } }
    options:
      - {
          id: timeout,
          right: true,
          do: [{ run: 'cluster res "IS (EVS1)" /priv IsAliveTimeout=600000:DWORD' }],
        }
      - { id: period, do: [{ run: 'cluster res "IS (EVS1)" /prop RestartPeriod=600000' }] }
      - { id: pending, do: [{ run: 'cluster res "IS (EVS1)" /prop PendingTimeout=600000' }] }
      - { id: retry, do: [{ run: 'cluster res "IS (EVS1)" /prop RetryPeriodOnFailure=600000' }] }
    text:
      en:
        question: >-
          During a nightly archiving job, the Information Store of EVS1 stops responding for up to six minutes
          and then recovers. However, the cluster marks the IS (EVS1) resource as failed after three
          minutes (180000 milliseconds) and restarts it, which aborts the job.

          Until the vendor provides a fix, you need to make the cluster tolerate an unresponsive store for ten
          minutes, without disabling failure detection. You will restart the resource after the change. Which
          property of the resource should you set to 600000?
        options:
          timeout: IsAliveTimeout
          period: RestartPeriod
          pending: PendingTimeout
          retry: RetryPeriodOnFailure
        why:
          timeout: This private property sets how long an Exchange resource can be unresponsive, in milliseconds.
          period: This is the window in which failures are counted. It does not delay the detection of a failure.
          pending: The pending timeout applies while a resource is starting or stopping, not while it is online.
          retry: This schedules another attempt for a resource that has remained failed. The store still fails
            after three minutes.
      de:
        question: >-
          Während einer nächtlichen Archivierung reagiert der Informationsspeicher von EVS1 bis zu sechs
          Minuten lang nicht und erholt sich dann. Der Cluster wertet die Ressource IS (EVS1) aber
          nach drei Minuten (180000 Millisekunden) als fehlgeschlagen und startet sie neu, sodass der Auftrag
          abbricht.

          Bis der Hersteller eine Korrektur liefert, soll der Cluster bis zu zehn Minuten auf eine Antwort
          warten. Die Fehlererkennung muss aktiv bleiben. Nach der Änderung starten Sie die Ressource neu.
          Welche Eigenschaft der Ressource setzen Sie auf 600000?
        options:
          timeout: IsAliveTimeout
          period: RestartPeriod
          pending: PendingTimeout
          retry: RetryPeriodOnFailure
        why:
          timeout:
            Diese private Eigenschaft legt in Millisekunden fest, wie lange eine Exchange-Ressource nicht
            reagieren darf.
          period: In diesem Zeitraum werden Fehler gezählt. Die Fehlererkennung verzögert er nicht.
          pending: Dieses Zeitlimit gilt beim Starten und Beenden einer Ressource, nicht im laufenden Betrieb.
          retry: Das plant einen weiteren Startversuch für eine fehlgeschlagene Ressource. Der Fehler wird
            weiterhin nach drei Minuten gemeldet.

  - id: 293-router-needs-static-arp-entry
    point: 293-cluster-mac-address
    objective: 70-293.plan-balancing
    cites: [B-18]
    handbook: nlb-setup
    given: { nodes: [], computers: [ADMIN1], nlb: { hosts: [WEB1, WEB2], mode: multicast } }
    exhibit: { kind: command, node: WEB1, run: [nlb params, nlb ip2mac 10.1.0.210] }
    # The static entry must hold the MAC address that NLB derives for the cluster's operation mode.
    options:
      - id: multicast
        right: true
        holds:
          [{ run: { line: 'nlb ip2mac 10.1.0.210 | find "multicast" | find "03-bf-0a-01-00-d2"', on: WEB1 } }]
      - id: unicast
        holds:
          [{ run: { line: 'nlb ip2mac 10.1.0.210 | find "multicast" | find "02-bf-0a-01-00-d2"', on: WEB1 } }]
      - id: igmp
        holds:
          [{ run: { line: 'nlb ip2mac 10.1.0.210 | find "multicast" | find "01-00-5e-7f-00-d2"', on: WEB1 } }]
      - id: dedicated
        holds:
          [{ run: { line: 'nlb ip2mac 10.1.0.22 | find "multicast" | find "03-bf-0a-01-00-d2"', on: WEB1 } }]
    text:
      en:
        question: >-
          You are piloting an NLB cluster for a city government's intranet. The configuration of one host is
          shown in the exhibit. Clients in the cluster's subnet can open the website, but clients behind the
          router cannot. The network team finds that the router rejects the cluster's ARP replies.

          You need to give all clients access without changing the cluster operation mode. Which static ARP
          entry should you add to the router?
        exhibit: NLB parameters and MAC addresses on WEB1
        options:
          multicast: 10.1.0.210 with 03-bf-0a-01-00-d2
          unicast: 10.1.0.210 with 02-bf-0a-01-00-d2
          igmp: 10.1.0.210 with 01-00-5e-7f-00-d2
          dedicated: 10.1.0.22 with 03-bf-0a-01-00-d2
        why:
          multicast: >-
            In multicast mode, the cluster IP address resolves to this multicast MAC address, which many
            routers do not learn dynamically.
          unicast: The hosts use this MAC address only in unicast mode.
          igmp: The hosts use this MAC address only if IGMP multicast is enabled.
          dedicated: >-
            This is the dedicated IP address of WEB1. It keeps the adapter's own MAC address, and clients do
            not connect to it.
      de:
        question: >-
          Sie erproben einen NLB-Cluster für das Intranet einer Stadtverwaltung (Konfiguration eines Hosts
          siehe Abbildung). Clients im Subnetz des Clusters können die Website öffnen, Clients hinter dem
          Router nicht. Das Netzwerkteam stellt fest, dass der Router die ARP-Antworten des Clusters verwirft.

          Alle Clients sollen Zugriff erhalten, ohne dass Sie den Clusterausführungsmodus ändern. Welchen
          statischen ARP-Eintrag legen Sie auf dem Router an?
        exhibit: NLB-Parameter und MAC-Adressen auf WEB1
        options:
          multicast: 10.1.0.210 mit 03-bf-0a-01-00-d2
          unicast: 10.1.0.210 mit 02-bf-0a-01-00-d2
          igmp: 10.1.0.210 mit 01-00-5e-7f-00-d2
          dedicated: 10.1.0.22 mit 03-bf-0a-01-00-d2
        why:
          multicast: >-
            Im Multicastmodus gehört zur Cluster-IP-Adresse diese Multicast-MAC-Adresse, die viele Router
            nicht dynamisch lernen.
          unicast: Diese MAC-Adresse verwenden die Hosts nur im Unicastmodus.
          igmp: Diese MAC-Adresse verwenden die Hosts nur mit IGMP-Multicast.
          dedicated: >-
            Das ist die dedizierte IP-Adresse von WEB1. Sie behält die MAC-Adresse des Adapters, und Clients
            verwenden sie nicht.

  - id: 293-password-leaked-during-node-repair
    objective: 70-293.recover-nodes
    cites: [O-21, O-20]
    handbook: service-account
    given: { nodes: [APP1, APP2, APP3], quorum: { kind: disk, owner: APP1 } }
    steps:
      - shutdown: APP3
      - wait: 5m
    exhibit: { kind: command, node: APP1, run: [cluster node] }
    goal:
      - reboot: APP2
      - wait: 10m
      - expect: { node: APP2, state: Up }
      - logOff: APP2
      - logOn: { node: APP2, account: svc-cluster, password: Maple-73k }
    options:
      - { id: force, right: true, do: [{ run: "cluster /changepass:Maple-73k,Heart-8eat /force" }] }
      - { id: plain, do: [{ run: "cluster /changepass:Maple-73k,Heart-8eat" }] }
      - { id: skip, do: [{ run: "cluster /changepass:Maple-73k,Heart-8eat /skipdc" }] }
      - { id: both, do: [{ run: "cluster /changepass:Maple-73k,Heart-8eat /force /skipdc" }] }
    text:
      en:
        question: >-
          The password of the Cluster service account, Heart-8eat, was accidentally sent to a supplier. One
          Windows Server 2003 cluster uses the account. The exhibit shows its nodes, whose states cannot change
          until a spare part arrives next week.

          You need to replace the password with Maple-73k today, in the domain and on every available node,
          without stopping the Cluster service. Which command should you run?
        exhibit: Node states
        options:
          force: cluster /changepass:Maple-73k,Heart-8eat /force
          plain: cluster /changepass:Maple-73k,Heart-8eat
          skip: cluster /changepass:Maple-73k,Heart-8eat /skipdc
          both: cluster /changepass:Maple-73k,Heart-8eat /force /skipdc
        why:
          force: This continues although APP3 is down. Enter the new password in its Services console after the repair.
          plain: By default, the command makes no change unless every node is up or paused.
          skip: This option skips the domain, not the unavailable node, so the command is still rejected.
          both: The /skipdc option is for a password that the domain already has. The exposed one would remain valid.
      de:
        question: >-
          Das Kennwort des Clusterdienstkontos, Heart-8eat, wurde versehentlich an einen Lieferanten
          geschickt. Das Konto wird von einem einzigen Windows Server 2003-Cluster verwendet. Am Status seiner
          Knoten (siehe Abbildung) ändert sich nichts, bis nächste Woche ein Ersatzteil eintrifft.

          Sie müssen das Kennwort noch heute in der Domäne und auf allen verfügbaren Knoten in Maple-73k
          ändern, ohne den Clusterdienst zu beenden. Welchen Befehl führen Sie aus?
        exhibit: Status der Knoten
        options:
          force: cluster /changepass:Maple-73k,Heart-8eat /force
          plain: cluster /changepass:Maple-73k,Heart-8eat
          skip: cluster /changepass:Maple-73k,Heart-8eat /skipdc
          both: cluster /changepass:Maple-73k,Heart-8eat /force /skipdc
        why:
          force: Der Befehl läuft trotz des inaktiven APP3. Tragen Sie das Kennwort dort nach der Reparatur unter „Dienste“ ein.
          plain: Standardmäßig ändert der Befehl nichts, solange nicht alle Knoten aktiv oder angehalten sind.
          skip: Die Option überspringt die Domäne und nicht den fehlenden Knoten. Der Befehl wird weiterhin abgelehnt.
          both: /skipdc setzt voraus, dass die Domäne das neue Kennwort schon kennt. Das offengelegte bliebe gültig.

  - id: 284-names-fail-after-security-template
    kind: hotArea
    objective: 70-284.directory
    point: 284-service-account-minimum
    cites: [O-18, L-48]
    handbook: service-account
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1 }] }
    steps:
      - userRight: { node: NODE2, right: actAsSystem, account: svc-cluster, granted: false }
      - userRight: { node: NODE2, right: increasePriority, account: svc-cluster, granted: false }
      - createAccount: svc-backup
      - userRight: { node: NODE2, right: actAsSystem, account: svc-backup, granted: true }
      - reboot: NODE2
      - wait: 10m
    screen:
      {
        node: NODE2,
        console: local-security-policy,
        open: [{ select: "consoles-windows:policy.place.rights" }],
      }
    goal:
      - stopService: NODE2
      - wait: 1m
      - startService: NODE2
      - wait: 3m
      - move: { group: EVS1, to: NODE2 }
      - wait: 5m
      - expect: { group: EVS1, owner: NODE2, state: Online }
    options:
      - id: system
        right: true
        at: "values:userRight.actAsSystem"
        do: [{ userRight: { node: NODE2, right: actAsSystem, account: svc-cluster, granted: true } }]
      - id: audit
        at: "values:userRight.manageAuditing"
        do: [{ userRight: { node: NODE2, right: manageAuditing, account: svc-cluster, granted: true } }]
      - id: debug
        at: "values:userRight.debugPrograms"
        do: [{ userRight: { node: NODE2, right: debugPrograms, account: svc-cluster, granted: true } }]
      - id: priority
        at: "values:userRight.increasePriority"
        do: [{ userRight: { node: NODE2, right: increasePriority, account: svc-cluster, granted: true } }]
    text:
      en:
        question: >-
          A security template was applied to NODE2, which runs Windows Server 2003 without a service pack.
          After a restart, the node joins the cluster, but every Network Name resource fails there. The
          Cluster service account, svc-cluster, is still a local administrator.

          You need to enable the Exchange Virtual Server to run on NODE2 without granting unnecessary rights.
          You will restart the Cluster service afterward. Which user right should you assign to svc-cluster?
        options:
          system: Act as part of the operating system
          audit: Manage auditing and security log
          debug: Debug programs
          priority: Increase scheduling priority
        why:
          system: Network Name resources need this right, and the Administrators group does not have it.
          audit: Exchange servers need this right on domain controllers. On the node, Administrators already have it.
          debug: The account already has this right through the Administrators group.
          priority: The Cluster service needs this right, but the account already has it through Administrators.
      de:
        question: >-
          Auf NODE2 (Windows Server 2003 ohne Service Pack) wurde eine Sicherheitsvorlage angewendet. Nach dem
          Neustart tritt der Knoten dem Cluster bei, doch alle Netzwerknamenressourcen schlagen dort fehl. Das
          Clusterdienstkonto svc-cluster ist weiterhin lokaler Administrator.

          Der virtuelle Exchange-Server muss auf NODE2 laufen können, ohne dass Sie unnötige Rechte vergeben.
          Den Clusterdienst starten Sie anschließend neu. Welches Benutzerrecht weisen Sie svc-cluster zu?
        options:
          system: Einsetzen als Teil des Betriebssystems
          audit: Verwalten von Überwachungs- und Sicherheitsprotokollen
          debug: Debuggen von Programmen
          priority: Anheben der Zeitplanungspriorität
        why:
          system: Netzwerknamenressourcen brauchen dieses Recht, und die Gruppe „Administratoren“ hat es nicht.
          audit: Exchange-Server brauchen es auf Domänencontrollern. Auf dem Knoten haben es die Administratoren bereits.
          debug: Das Konto hat dieses Recht bereits über die Gruppe „Administratoren“.
          priority: Der Clusterdienst braucht dieses Recht, das Konto hat es aber über „Administratoren“.

  - id: 284-outlook-disconnects-on-updated-node
    objective: 70-284.run-clusters
    point: 284-tcp-offloading
    cites: [K-47, K-48]
    handbook: node-software
    given: { nodes: [EXCH1, EXCH2], evs: [{ name: EVS1, owner: EXCH2, users: 300 }] }
    steps:
      - fault: { kind: offloading, node: EXCH2 }
      - wait: 10m
      - expect: { complaint: disconnects, about: EVS1 }
      - move: { group: EVS1, to: EXCH1 }
      - wait: 10m
      - expect: { usersWithMail: {}, atLeast: 100 }
    goal:
      - reboot: EXCH2
      - wait: 10m
      - move: { group: EVS1, to: EXCH2 }
      - wait: 10m
      - expect: { group: EVS1, state: Online, owner: EXCH2 }
      - expect: { usersWithMail: {}, atLeast: 100 }
    options:
      - { id: offloading, right: true, do: [{ heal: { kind: offloading, node: EXCH2 } }] }
      - { id: match, do: [{ fault: { kind: offloading, node: EXCH1 } }] }
      - { id: reinstall, do: [{ fault: { kind: offloading, node: EXCH2 } }] }
      - { id: poll, do: [{ set: { resource: IP (EVS1), isAlive: 5m } }] }
    text:
      en:
        question: >-
          You installed Windows Server 2003 Service Pack 2 on EXCH2 and moved EVS1 there. Outlook users were
          then disconnected several times an hour, although no resource failed. The problem ended when you
          moved EVS1 back to EXCH1. Both nodes have the same network adapters, and no newer driver is
          available.

          You need to run EVS1 reliably on EXCH2 without removing the service pack. What should you do before
          you restart EXCH2?
        options:
          offloading: Turn off the Scalable Networking Pack features on EXCH2.
          match: Install the service pack on EXCH1 as well.
          reinstall: Reinstall the service pack on EXCH2.
          poll: Increase the IsAlive interval of the IP address.
        why:
          offloading: Service Pack 2 enables TCP Chimney and related features, which many older drivers mishandle.
          match: The version difference is not the cause. Both nodes would then drop connections.
          reinstall: The installation is not damaged. The same features remain enabled afterward.
          poll: No resource has failed, so the health checks are not causing the disconnections.
      de:
        question: >-
          Sie haben auf EXCH2 Windows Server 2003 Service Pack 2 installiert und EVS1 dorthin verschoben.
          Danach verlor Outlook mehrmals pro Stunde die Verbindung, obwohl keine Ressource ausfiel. Seit EVS1
          wieder auf EXCH1 läuft, tritt das Problem nicht mehr auf. Beide Knoten haben die gleichen
          Netzwerkadapter, und einen neueren Treiber gibt es nicht.

          EVS1 muss auf EXCH2 zuverlässig laufen, ohne dass Sie das Service Pack entfernen. Was tun Sie, bevor
          Sie EXCH2 neu starten?
        options:
          offloading: Die Funktionen des Scalable Networking Pack auf EXCH2 abschalten.
          match: Das Service Pack auch auf EXCH1 installieren.
          reinstall: Das Service Pack auf EXCH2 erneut installieren.
          poll: Das IsAlive-Intervall der IP-Adressressource verlängern.
        why:
          offloading: Service Pack 2 aktiviert unter anderem TCP Chimney, womit viele ältere Treiber Probleme haben.
          match: Am Versionsunterschied liegt es nicht. Danach würden beide Knoten Verbindungen verlieren.
          reinstall: Die Installation ist nicht beschädigt. Danach sind dieselben Funktionen weiterhin aktiv.
          poll: Keine Ressource ist ausgefallen. Die Zustandsprüfungen verursachen die Abbrüche also nicht.

  - id: 293-drain-a-host-remotely
    objective: 70-293.run-balancing
    point: 293-nlb-drainstop
    cites: [B-134, B-24, B-28]
    handbook: balancing
    given: { nodes: [], nlb: { hosts: [WEB1, WEB2, WEB3], mode: multicast } }
    goal:
      - wait: 10s
      - expect: { nlbHost: WEB1, state: Converged }
      - expect: { nlbHost: WEB3, state: Converged }
      - expect: { nlbHost: WEB2, state: Draining }
    options:
      - { id: host, right: true, do: [{ run: { line: "nlb drainstop 10.1.0.210:WEB2", on: WEB1 } }] }
      - { id: cluster, do: [{ run: { line: nlb drainstop 10.1.0.210, on: WEB1 } }] }
      - { id: disable, do: [{ run: { line: "nlb disable all 10.1.0.210:WEB2", on: WEB1 } }] }
      - { id: local, do: [{ run: { line: nlb drainstop, on: WEB1 } }] }
    text:
      en:
        question: >-
          A radio station streams programs from the NLB hosts WEB1, WEB2 and WEB3. The cluster IP address is
          10.1.0.210. The cluster uses multicast mode, and remote control is enabled. You are working at a
          command prompt on WEB1.

          You need to take WEB2 out of service without interrupting the streams in progress. The other hosts
          must keep
          accepting connections. Which command should you use?
        options:
          host: nlb drainstop 10.1.0.210:WEB2
          cluster: nlb drainstop 10.1.0.210
          disable: nlb disable all 10.1.0.210:WEB2
          local: nlb drainstop
        why:
          host: The target names one host, which stops after its connections have closed.
          cluster: Without a host, the command applies to the whole cluster, so no host accepts new connections.
          disable: The target is correct, but disabling the port rules also blocks established connections.
          local: Without a target, the command applies to the local host, so it takes WEB1 out of service.
      de:
        question: >-
          Ein Radiosender streamt sein Programm über die NLB-Hosts WEB1, WEB2 und WEB3. Die Cluster-IP-Adresse
          lautet 10.1.0.210. Der Cluster verwendet den Multicastmodus; die Remotesteuerung ist aktiviert. Sie
          arbeiten an einer Eingabeaufforderung auf WEB1.

          Sie müssen WEB2 außer Betrieb nehmen, ohne die laufenden Streams zu unterbrechen. Die anderen Hosts
          müssen weiterhin Verbindungen annehmen. Welchen Befehl verwenden Sie?
        options:
          host: nlb drainstop 10.1.0.210:WEB2
          cluster: nlb drainstop 10.1.0.210
          disable: nlb disable all 10.1.0.210:WEB2
          local: nlb drainstop
        why:
          host: Das Ziel bezeichnet einen Host, der nach dem Ende seiner Verbindungen beendet wird.
          cluster: Ohne Hostangabe gilt der Befehl für den gesamten Cluster; kein Host nimmt neue Verbindungen an.
          disable: >-
            Das Ziel stimmt, aber das Deaktivieren der Portregeln blockiert auch bestehende Verbindungen.
          local: Ohne Zielangabe gilt der Befehl für den lokalen Host und nimmt WEB1 außer Betrieb.

  - id: 293-new-node-from-command-line
    objective: 70-293.recover-nodes
    cites: [C-1, C-2]
    handbook: cluster-exe
    given:
      nodes: [HUB1, HUB2]
      computers: [HUB3]
      groups: [{ name: Tracking, owner: HUB1, resources: [{ name: Tracker }] }]
    goal:
      - always: { for: 10m, expect: { group: Tracking, owner: HUB1, state: Online } }
      - expect: { node: HUB3, state: Up }
    options:
      - { id: add, right: true, do: [{ run: { line: "cluster /addnodes:HUB3 /pass:Heart-8eat", on: HUB1 } }] }
      - { id: start, do: [{ run: { line: cluster node HUB3 /start /wait, on: HUB1 } }] }
      - id: create
        do:
          - run:
              line: "cluster HUB /create /node:HUB3 /ipaddr:10.1.0.99 /user:svc-cluster /pass:Heart-8eat"
              on: HUB1
      - { id: owners, do: [{ run: { line: "cluster group Tracking /setowners:HUB1,HUB2,HUB3", on: HUB1 } }] }
    text:
      en:
        question: >-
          A parcel service runs the Tracking group on a Windows Server 2003 cluster with the nodes HUB1 and
          HUB2. A new server, HUB3, is joined to the domain and connected to both networks and the shared
          storage. You have only a command-line session on HUB1.

          You need to make HUB3 a member of the cluster without interrupting Tracking. Which command should
          you run?
        options:
          add: "cluster /addnodes:HUB3 /pass:Heart-8eat"
          start: "cluster node HUB3 /start /wait"
          create: "cluster HUB /create /node:HUB3 /ipaddr:10.1.0.99 /user:svc-cluster /pass:Heart-8eat"
          owners: "cluster group Tracking /setowners:HUB1,HUB2,HUB3"
        why:
          add: >-
            This command analyzes HUB3, configures its Cluster service with the service account password and
            joins it while the groups stay online.
          start: "This starts the Cluster service on an existing member. It cannot configure a new one."
          create: "This tries to create a separate cluster on HUB3 instead of joining the existing one."
          owners: "This sets the preferred owners, which must already be cluster nodes."
      de:
        question: >-
          Ein Paketdienst betreibt die Gruppe Tracking in einem Windows Server 2003-Cluster mit den Knoten
          HUB1 und HUB2. Der neue Server HUB3 ist Domänenmitglied und mit beiden Netzwerken und dem
          gemeinsamen Speicher verbunden. Ihnen steht nur eine Befehlszeilensitzung auf HUB1 zur Verfügung.

          Sie müssen HUB3 in den Cluster aufnehmen, ohne Tracking zu unterbrechen. Welchen Befehl führen Sie
          aus?
        options:
          add: "cluster /addnodes:HUB3 /pass:Heart-8eat"
          start: "cluster node HUB3 /start /wait"
          create: "cluster HUB /create /node:HUB3 /ipaddr:10.1.0.99 /user:svc-cluster /pass:Heart-8eat"
          owners: "cluster group Tracking /setowners:HUB1,HUB2,HUB3"
        why:
          add: >-
            Der Befehl analysiert HUB3, richtet den Clusterdienst mit dem Kennwort des Dienstkontos ein und
            nimmt den Knoten im laufenden Betrieb auf.
          start: "Das startet den Clusterdienst auf einem vorhandenen Mitglied, richtet aber kein neues ein."
          create: "Damit würde auf HUB3 ein eigener Cluster erstellt, statt den vorhandenen zu erweitern."
          owners: "Das legt die bevorzugten Besitzer fest, die bereits Clusterknoten sein müssen."

  - id: 284-re-created-name-fails
    kind: hotArea
    objective: 70-284.directory
    cites: [O-7, O-13]
    handbook: computer-objects
    given:
      nodes: [NODE1, NODE2]
      groups:
        - name: Archive
          owner: NODE1
          resources:
            - { name: Archive IP, type: IP Address }
            - { name: Archive Disk, type: Physical Disk }
            - { name: ARCHIVE1, type: Network Name, dependsOn: [Archive IP], requireKerberos: true }
    steps:
      - offline: { resource: ARCHIVE1 }
      - wait: 1m
      - set: { resource: ARCHIVE1, requireKerberos: false, requireDns: false, affectGroup: false }
      - online: { resource: ARCHIVE1 }
      - wait: 5m
      - expect: { resource: ARCHIVE1, state: Failed }
    screen:
      node: NODE1
      console: cluster-administrator
      open:
        - { press: "ui:button.ok" }
        - { select: "consoles-cluadmin:folder.resources" }
        - { open: ARCHIVE1 }
        - { press: "consoles-cluadmin:tab.parameters" }
    goal:
      - online: { resource: ARCHIVE1 }
      - within: { time: 3m, expect: { resource: ARCHIVE1, state: Online } }
    options:
      - id: kerberos
        right: true
        at: "consoles-cluadmin:field.requireKerberos"
        do: [{ set: { resource: ARCHIVE1, requireKerberos: true } }]
      - id: dns
        at: "consoles-cluadmin:field.requireDns"
        do: [{ set: { resource: ARCHIVE1, requireDns: true } }]
      - id: dependency
        at: "consoles-cluadmin:tab.dependencies"
        do: [{ addDependency: { from: ARCHIVE1, on: Archive Disk } }]
      - id: timeout
        at: "consoles-cluadmin:tab.advanced"
        do: [{ set: { resource: ARCHIVE1, pendingTimeout: 10m } }]
    text:
      en:
        question: >-
          A colleague accidentally deleted the Network Name resource ARCHIVE1 from your Windows Server 2003
          cluster and re-created it with the default settings. The name now fails immediately, although its IP
          address is online and no other computer uses the name. Active Directory still contains the enabled
          computer object that the cluster created for ARCHIVE1.

          You need to bring the name online without deleting that object. Which control should you use?
        options:
          kerberos: The Enable Kerberos Authentication check box
          dns: The DNS Registration must succeed check box
          dependency: The Dependencies tab, to add the group's disk
          timeout: The Advanced tab, to raise the pending timeout
        why:
          kerberos: A name that has a computer object comes online only with Kerberos, which is off by default.
          dns: This makes the name fail if DNS registration fails. It does not resolve the conflict with the object.
          dependency: A network name needs only an IP address. The disk has no effect on the computer object.
          timeout: The name fails immediately, so allowing more time does not help.
      de:
        question: >-
          Ein Kollege hat in Ihrem Windows Server 2003-Cluster versehentlich die Netzwerknamenressource
          ARCHIVE1 gelöscht und mit den Standardeinstellungen neu erstellt. Seitdem schlägt sie sofort fehl,
          obwohl ihre IP-Adresse online ist und kein anderer Computer den Namen verwendet. Das vom Cluster
          angelegte Computerobjekt ARCHIVE1 ist noch vorhanden und aktiviert.

          Sie müssen den Namen online schalten, ohne das Objekt zu löschen. Welches Steuerelement verwenden
          Sie?
        options:
          kerberos: Das Kontrollkästchen „Kerberos-Authentifizierung aktivieren“
          dns: Das Kontrollkästchen „DNS-Registrierung muss erfolgreich sein“
          dependency: Die Registerkarte „Abhängigkeiten“, um den Datenträger hinzuzufügen
          timeout: Die Registerkarte „Erweitert“, um das Zeitlimit zu erhöhen
        why:
          kerberos: Ein Name mit Computerobjekt geht nur mit Kerberos online, und das ist standardmäßig ausgeschaltet.
          dns: Damit scheitert der Name auch an einer fehlgeschlagenen DNS-Registrierung. Der Konflikt bleibt bestehen.
          dependency: Ein Netzwerkname benötigt nur eine IP-Adresse. Der Datenträger ändert nichts am Computerobjekt.
          timeout: Der Name schlägt sofort fehl. Mehr Zeit hilft daher nicht.

  - id: 284-service-pack-for-two-virtual-servers
    objective: 70-284.run-clusters
    cites: [Y-15, Y-11]
    handbook: service-packs
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1 }, { name: EVS2, owner: NODE1 }] }
    steps:
      - setup: { node: NODE2, do: servicePack, number: 1 }
      - wait: 35m
      - offline: { group: EVS1 }
      - offline: { group: EVS2 }
      - wait: 3m
      - move: { group: EVS1, to: NODE2 }
      - move: { group: EVS2, to: NODE2 }
      - wait: 1m
    exhibit: { kind: command, node: NODE2, run: ["cluster group"] }
    goal:
      - within: { time: 10m, expect: { groups: "EVS*", allState: Online } }
      - expect: { servicePack: { evs: EVS1 }, is: 1 }
      - expect: { servicePack: { evs: EVS2 }, is: 1 }
    options:
      - id: serial
        right: true
        do:
          [
            { upgradeEvs: EVS1 },
            { upgradeEvs: EVS2 },
            { online: { group: EVS1 } },
            { online: { group: EVS2 } },
          ]
      - id: parallel
        do: [{ upgradeEvs: [EVS1, EVS2] }, { online: { group: EVS1 } }, { online: { group: EVS2 } }]
      - id: first
        do: [{ upgradeEvs: EVS1 }, { online: { group: EVS1 } }, { online: { group: EVS2 } }]
      - id: running
        do:
          - online: { group: EVS1 }
          - online: { group: EVS2 }
          - wait: 15m
          - upgradeEvs: EVS1
          - upgradeEvs: EVS2
    text:
      en:
        question: >-
          An airport operates an active/active Exchange Server 2003 cluster with the virtual servers EVS1 and
          EVS2. EVS1 hosts the message transfer agent. During a maintenance window, you have installed Service
          Pack 1 on NODE2, restarted the node and prepared the groups as shown in the exhibit.

          You need to run both virtual servers with the service pack. Your solution must minimize the remaining
          downtime. What should you do?
        exhibit: Cluster groups
        options:
          serial: Upgrade EVS1, and upgrade EVS2 when it finishes. Then bring both groups online.
          parallel: Upgrade EVS1 and EVS2 simultaneously in two windows. Then bring both groups online.
          first: Upgrade EVS1, which applies the service pack to EVS2 as well. Then bring both groups online.
          running: Bring both groups online. Then upgrade EVS1, followed by EVS2.
        why:
          serial: Each virtual server needs its own upgrade, and only one upgrade can run at a time.
          parallel: Simultaneous upgrades stop responding, which prolongs the outage.
          first: The version is recorded for each virtual server. EVS2 would still have the earlier version.
          running: The virtual servers must be offline for the upgrade. Until then, they cannot start on NODE2.
      de:
        question: >-
          Ein Flughafen betreibt einen Aktiv/Aktiv-Cluster mit Exchange Server 2003 und den virtuellen Servern
          EVS1 und EVS2. Der MTA gehört zu EVS1. Im Wartungsfenster haben Sie Service Pack 1 auf NODE2
          installiert, den Knoten neu gestartet und die Gruppen vorbereitet (siehe Abbildung).

          Beide virtuellen Server müssen mit dem Service Pack laufen. Die restliche Ausfallzeit soll möglichst
          kurz sein. Wie gehen Sie vor?
        exhibit: Gruppen des Clusters
        options:
          serial: Erst EVS1, nach dessen Abschluss EVS2 aktualisieren. Dann beide Gruppen online schalten.
          parallel: EVS1 und EVS2 gleichzeitig in zwei Fenstern aktualisieren. Dann beide Gruppen online schalten.
          first: EVS1 aktualisieren, womit auch EVS2 das Service Pack erhält. Dann beide Gruppen online schalten.
          running: Beide Gruppen online schalten. Dann erst EVS1 und anschließend EVS2 aktualisieren.
        why:
          serial: Jeder virtuelle Server wird einzeln aktualisiert, und es darf immer nur ein Vorgang laufen.
          parallel: Gleichzeitige Aktualisierungen blockieren sich gegenseitig und verlängern den Ausfall.
          first: Die Version wird je virtuellem Server gespeichert. EVS2 bliebe auf dem alten Stand.
          running: Die Server müssen zum Aktualisieren offline sein. Vorher starten sie auf NODE2 nicht.

  - id: 293-faulty-service-on-one-port
    kind: hotArea
    objective: 70-293.run-balancing
    point: 293-nlb-port-control
    cites: [B-26]
    handbook: filtering
    given:
      nodes: []
      nlb: { hosts: [WEB1, WEB2], portRules: [{ port: 80, protocol: tcp }, { port: 8443, protocol: tcp }] }
    screen:
      node: WEB1
      console: nlb-manager
      open:
        - { select: WEB2 }
        - { press: "consoles-nlb:menu.host" }
    goal:
      - wait: 10s
      - expect: { nlbHost: WEB2, port: 80, share: { atLeast: 0.5 } }
      - expect: { nlbHost: WEB1, port: 8443, share: { atLeast: 1 } }
      - run: { line: 'nlb queryport 8443 | find "disabled"', on: WEB2 }
    options:
      - id: ports
        right: true
        at: "consoles-nlb:menu.controlPorts"
        do: [{ nlb: { do: controlPort, host: WEB2, action: disable, port: 8443 } }]
      - id: host
        at: "consoles-nlb:menu.control"
        do: [{ nlb: { do: control, host: WEB2, action: stop } }]
      - { id: delete, at: "consoles-nlb:menu.deleteHost", do: [{ nlb: { do: deleteHost, host: WEB2 } }] }
      - id: properties
        at: "consoles-nlb:menu.hostProperties"
        do: [{ nlb: { do: setHostPort, host: WEB2, port: 8443, load: 0 } }]
    text:
      en:
        question: >-
          A shipping company runs a website and a pricing service on two NLB hosts. Each application has its
          own port rule. After a failed deployment, the pricing service on WEB2 returns incorrect prices. The
          website works correctly.

          You need to stop WEB2 from answering pricing requests immediately. Your solution must not reduce the
          capacity of the website or change the saved port rules. Which command should you click?
        options:
          ports: Control Ports
          host: Control Host
          delete: Delete Host
          properties: Host Properties
        why:
          ports: Here you can disable one rule on this host without changing its configuration.
          host: These commands affect the entire host, so WEB2 would also stop serving the website.
          delete: This removes WEB2 from the cluster for both applications.
          properties: A load weight of 0 would redirect the traffic, but it changes the saved configuration.
      de:
        question: >-
          Ein Paketdienst betreibt auf zwei NLB-Hosts eine Website und einen Tarifdienst mit je einer eigenen
          Portregel. Nach einer fehlgeschlagenen Bereitstellung liefert der Tarifdienst auf WEB2 falsche
          Preise. Die Website funktioniert.

          WEB2 darf ab sofort keine Tarifabfragen mehr beantworten. Ihre Lösung darf weder die Kapazität der
          Website verringern noch die gespeicherten Portregeln ändern. Auf welchen Befehl klicken Sie?
        options:
          ports: Ports steuern
          host: Host steuern
          delete: Host löschen
          properties: Hosteigenschaften
        why:
          ports: >-
            Hier deaktivieren Sie eine einzelne Regel auf diesem Host, ohne seine Konfiguration zu ändern.
          host: Diese Befehle betreffen den gesamten Host; WEB2 würde auch die Website nicht mehr bedienen.
          delete: Das entfernt WEB2 für beide Anwendungen aus dem Cluster.
          properties: >-
            Die Lastgewichtung 0 würde den Datenverkehr umleiten, ändert aber die gespeicherte Konfiguration.

  - id: 284-nodes-built-from-web-image
    kind: multiple
    combined: true
    objective: 70-284.prepare-clusters
    point: 284-windows-components
    cites: [E-33, O-44]
    handbook: before-exchange
    given:
      nodes:
        - { name: EXN1, components: [dotNet, www, nntp] }
        - { name: EXN2, components: [dotNet, www, nntp] }
      quorum: { kind: disk, owner: EXN2 }
    steps:
      - create:
          group: Cluster Group
          resource:
            { name: MSDTC, type: Distributed Transaction Coordinator, dependsOn: [Cluster Name, "Disk Q:"] }
      - online: { resource: MSDTC }
      - wait: 1m
    goal:
      - setup: EXN1
      - within: { time: 20m, expect: { node: EXN1, exchange: true } }
    options:
      - {
          id: asp,
          right: true,
          do: [{ installComponents: { node: EXN1, components: [aspNet] } }, { wait: 5m }],
        }
      - {
          id: smtp,
          right: true,
          do: [{ installComponents: { node: EXN1, components: [smtp] } }, { wait: 5m }],
        }
      - { id: role, do: [{ delegate: { account: svc-cluster, role: fullAdministrator } }] }
      - { id: stop, do: [{ stopService: EXN2 }, { wait: 2m }] }
      - { id: move, do: [{ move: { group: Cluster Group, to: EXN1 } }, { wait: 2m }] }
    text:
      en:
        question: >-
          The nodes of a new Windows Server 2003 cluster, EXN1 and EXN2, were built from a company image. The
          only application server components in the image are the .NET Framework and IIS with the World Wide
          Web and NNTP services. Active Directory is prepared, the MSDTC resource is online, and your account
          has the required permissions.

          You need to prepare EXN1 for Exchange Server 2003 Setup with the fewest changes. Which two actions
          should you perform? Each correct answer presents part of the solution. (Choose two.)
        options:
          asp: Install ASP.NET on EXN1.
          smtp: Install the SMTP service on EXN1.
          role: Delegate an Exchange role to the Cluster service account.
          stop: Stop the Cluster service on EXN2.
          move: Move the group that contains MSDTC to EXN1.
        why:
          asp: Setup requires ASP.NET. In Windows Server 2003, it is a separate component that you must add.
          smtp: Exchange extends the Windows SMTP service, so the service must be installed before Setup runs.
          role: Exchange 2000 required a role for this account. Exchange 2003 does not.
          stop: The other node can keep running during Setup. Stopping it adds no missing component.
          move: MSDTC must be online, but it does not have to run on the node where you install Exchange.
      de:
        question: >-
          Die Knoten EXN1 und EXN2 eines neuen Windows Server 2003-Clusters wurden mit dem Standardimage des
          Unternehmens installiert. Es enthält als Anwendungsserverkomponenten nur das .NET Framework sowie
          IIS mit WWW- und NNTP-Dienst. Active Directory ist vorbereitet, die MSDTC-Ressource ist online, und
          Ihr Konto hat die nötigen Berechtigungen.

          Sie müssen EXN1 mit möglichst wenigen Änderungen für das Setup von Exchange Server 2003 vorbereiten.
          Welche zwei Aktionen führen Sie aus? Jede richtige Antwort ist ein Teil der Lösung. (Wählen Sie zwei
          Antworten.)
        options:
          asp: ASP.NET auf EXN1 installieren.
          smtp: Den SMTP-Dienst auf EXN1 installieren.
          role: Dem Clusterdienstkonto eine Exchange-Rolle zuweisen.
          stop: Den Clusterdienst auf EXN2 beenden.
          move: Die Gruppe mit der MSDTC-Ressource zu EXN1 verschieben.
        why:
          asp: Setup verlangt ASP.NET. Unter Windows Server 2003 wird es als eigene Komponente hinzugefügt.
          smtp: Exchange erweitert den SMTP-Dienst von Windows. Er muss deshalb vor Setup installiert sein.
          role: Exchange 2000 verlangte eine Rolle für dieses Konto, Exchange 2003 nicht mehr.
          stop: Der andere Knoten darf während Setup weiterlaufen. Die Komponenten fehlen weiterhin.
          move: MSDTC muss online sein, aber nicht auf dem Knoten laufen, auf dem Sie Exchange installieren.

  - id: 293-support-wants-damaged-log
    objective: 70-293.recover-nodes
    point: 293-quorum-log-switches
    cites: [Q-42, Q-41, Q-43]
    handbook: rescue
    given: { nodes: [NODE1, NODE2] }
    steps:
      - { stopService: NODE2 }
      - { stopService: NODE1 }
      - { wait: 1m }
      - { fault: { kind: quorumLogCorrupt } }
    goal:
      - within: { time: 2m, expect: { resource: "Disk Q:", state: Online } }
      - wait: 1m
      - stopService: NODE1
      - wait: 1m
      - startService: NODE1
      - never: { for: 2m, expect: { node: NODE1, state: Up } }
    options:
      - { id: nolog, right: true, do: [{ startService: { node: NODE1, switches: /noquorumlogging } }] }
      - { id: reset, do: [{ startService: { node: NODE1, switches: /resetquorumlog } }] }
      - { id: fix, do: [{ startService: { node: NODE1, switches: /fixquorum } }] }
      - { id: force, do: [{ startService: { node: NODE1, switches: /forcequorum NODE1 } }] }
    text:
      en:
        question: >-
          The quorum log of a Windows Server 2003 cluster is corrupted for the second time this month, and the
          Cluster service is stopped on both nodes. The storage vendor asks for a copy of the damaged
          Quolog.log file before you repair the cluster.

          You need to start the service on NODE1 so that the quorum disk comes online automatically and you
          can copy the file. The file must not be replaced. Which start parameter should you use?
        options:
          nolog: "/noquorumlogging"
          reset: "/resetquorumlog"
          fix: "/fixquorum"
          force: "/forcequorum NODE1"
        why:
          nolog: >-
            The service mounts the quorum disk but does not use the log, so you can copy or replace the files.
          reset: "The service starts, but it replaces the damaged log with a new one."
          fix: "The service starts, but it leaves the quorum disk offline until you bring it online manually."
          force: >-
            This switch starts a majority node set that has lost its majority. It does not bypass a damaged
            log on a quorum disk.
      de:
        question: >-
          Das Quorumprotokoll eines Windows Server 2003-Clusters ist zum zweiten Mal in diesem Monat
          beschädigt. Der Clusterdienst ist auf beiden Knoten beendet. Der Speicherhersteller bittet vor der
          Reparatur um eine Kopie der Datei Quolog.log.

          Sie müssen den Dienst auf NODE1 so starten, dass der Quorumdatenträger automatisch online geht und
          Sie die Datei kopieren können. Die Datei darf nicht ersetzt werden. Welchen Startparameter verwenden
          Sie?
        options:
          nolog: "/noquorumlogging"
          reset: "/resetquorumlog"
          fix: "/fixquorum"
          force: "/forcequorum NODE1"
        why:
          nolog: >-
            Der Dienst stellt den Quorumdatenträger bereit, verwendet das Protokoll aber nicht. Sie können die
            Dateien kopieren oder ersetzen.
          reset: "Der Dienst startet, ersetzt aber das beschädigte Protokoll durch ein neues."
          fix: >-
            Der Dienst startet, lässt den Quorumdatenträger aber offline, bis Sie ihn manuell online schalten.
          force: >-
            Dieser Schalter startet einen Hauptknotensatz ohne Mehrheit. Ein beschädigtes Protokoll auf einem
            Quorumdatenträger umgeht er nicht.
