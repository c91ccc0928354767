title: { en: Exchange in a cluster, de: Exchange im Cluster }
summary:
  en: Install Exchange, create a virtual server, and see how the cluster monitors it.
  de: >-
    Installieren Sie Exchange, erstellen Sie einen virtuellen Server, und sehen Sie, wie der Cluster ihn
    überwacht.
track: exchange
labs: [54-install-exchange, 04-first-virtual-server, 01-first-cluster]
handbook: [evs, evs-resources, evs-checks, restart]
practice:
  - virtual-server
  - evs
  - evs-resources
  - evs-checks
  - restart
  - resource-monitor
  - msdtc
  - before-exchange
  - not-clustered
given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1 }] }

introduction:
  - id: virtual-server
    title: { en: The Exchange Virtual Server, de: Der virtuelle Exchange-Server }
    idea:
      en: >-
        You install the Exchange program files on every node. Setup first requires an MSDTC resource, a
        Windows service that coordinates transactions. Then you create one Exchange Virtual Server (EVS): a
        group with its own IP address, name and data disk. Users connect to the name of the EVS, never to a
        node.
      de: >-
        Die Programmdateien von Exchange installieren Sie auf jedem Knoten. Das Setup setzt eine
        MSDTC-Ressource voraus, einen Windows-Dienst zur Koordination von Transaktionen. Danach erstellen Sie
        einen virtuellen Exchange-Server (EVS): eine Gruppe mit eigener IP-Adresse, eigenem Namen und eigenem
        Datenträger. Die Benutzer verbinden sich mit dem Namen des EVS, nie mit einem Knoten.
    picture: { subject: [virtualServer], context: [users] }

  - id: components
    title: { en: The components of Exchange, de: Die Komponenten von Exchange }
    idea:
      en: >-
        The System Attendant connects Exchange to Active Directory, the database of accounts and settings on
        the domain controller. It needs the name and disk of the EVS, and all other components depend on it.
        The Information Store manages the mailboxes and serves Outlook. SMTP exchanges mail with other
        servers, and HTTP serves users who read their mail in a browser.
      de: >-
        Die Systemaufsicht verbindet Exchange mit Active Directory, der Datenbank für Konten und Einstellungen
        auf dem Domänencontroller. Sie benötigt den Namen und den Datenträger des EVS, und alle anderen
        Komponenten hängen von ihr ab. Der Informationsspeicher verwaltet die Postfächer und bedient Outlook.
        SMTP tauscht E-Mails mit anderen Servern aus, und HTTP bedient Benutzer, die ihre E-Mails im Browser
        lesen.
    picture: { subject: [components], context: [users] }
    question:
      cites: [E-21, E-16]
      text:
        en: You take the Information Store offline. What is the result?
        de: Sie schalten den Informationsspeicher offline. Was ist die Folge?
      steps: [{ offline: { resource: IS (EVS1) } }, { wait: 3m }]
      options:
        - id: outlook
          holds: [{ expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } }]
          text:
            en: SMTP stops, but Outlook keeps working.
            de: SMTP wird beendet, Outlook funktioniert aber weiter.
        - id: store
          right: true
          holds:
            - { expect: { usersWithMail: { evs: EVS1 }, atMost: 0 } }
            - { expect: { resource: SMTP (EVS1), state: Online } }
          text:
            en: Outlook stops, but SMTP stays online.
            de: Outlook fällt aus, SMTP bleibt aber online.
        - id: all
          holds: [{ expect: { resource: SA (EVS1), state: Offline } }]
          text: { en: All Exchange components go offline., de: Alle Exchange-Komponenten gehen offline. }
      explanation:
        en: >-
          Without the Information Store, nobody can open a mailbox. SMTP depends only on the System Attendant,
          so it keeps accepting mail and queues it.
        de: >-
          Ohne den Informationsspeicher kann niemand ein Postfach öffnen. SMTP hängt nur von der
          Systemaufsicht ab, nimmt also weiter E-Mails an und stellt sie in die Warteschlange.

  - id: monitoring
    title: { en: Health monitoring, de: Zustandsüberwachung }
    idea:
      en: >-
        The Cluster service knows nothing about Exchange. It leaves the details to a separate process, the
        Resource Monitor, which loads one resource DLL for each kind of resource. The Exchange DLL, Exres.dll,
        starts and stops the Exchange services and answers the regular health check, which is called IsAlive.
        It detects a crash immediately. If a service merely stops responding, the DLL waits three minutes
        before it reports a failure.
      de: >-
        Der Clusterdienst weiß nichts über Exchange. Die Einzelheiten überlässt er einem eigenen Prozess, dem
        Ressourcenmonitor, der für jede Art von Ressource eine Ressourcen-DLL lädt. Die Exchange-DLL Exres.dll
        startet und beendet die Exchange-Dienste und beantwortet die regelmäßige Zustandsprüfung IsAlive.
        Einen Absturz erkennt sie sofort. Reagiert ein Dienst lediglich nicht mehr, meldet sie den Fehler erst
        nach drei Minuten.
    figure: { diagram: monitoring }

  - id: restart
    title: { en: Restart or failover, de: Neustart oder Failover }
    idea:
      en: >-
        When a resource fails, the cluster can restart it or move its whole group. A move interrupts every
        resource in the group and takes longer.
      de: >-
        Fällt eine Ressource aus, kann der Cluster sie neu starten oder ihre ganze Gruppe verschieben. Das
        Verschieben unterbricht alle Ressourcen der Gruppe und dauert länger.
    picture:
      context: [informationStore, states]
      sketch:
        title: { en: Restart or failover after a failure, de: Neustart oder Failover nach einem Fehler }
        connect: arrows
        rows:
          - - text: { en: A resource, de: Eine Ressource }
              detail: { en: Failed, de: Fehlgeschlagen }
              tone: alarm
          - - text: { en: Restart, de: Neustart }
              detail: { en: "One resource, on the same node", de: "Eine Ressource, auf demselben Knoten" }
            - text: { en: Failover, de: Failover }
              detail:
                en: "The whole group, to another node"
                de: "Die ganze Gruppe, auf einen anderen Knoten"
    question:
      cites: [F-9, R-17, R-40]
      text:
        en: The Information Store on NODE1 crashes once. What does the cluster do?
        de: Der Informationsspeicher auf NODE1 stürzt einmal ab. Wie reagiert der Cluster?
      steps: [{ fault: { kind: crash, resource: IS (EVS1) } }, { wait: 4m }]
      options:
        - id: restart
          right: true
          holds: [{ expect: { group: EVS1, owner: NODE1, state: Online } }]
          text: { en: It restarts the resource on NODE1., de: Er startet ihn auf NODE1 neu. }
        - id: moves
          holds: [{ expect: { group: EVS1, owner: NODE2 } }]
          text: { en: It moves EVS1 to NODE2., de: Er verschiebt EVS1 auf NODE2. }
        - id: waits
          holds: [{ expect: { resource: IS (EVS1), state: Failed } }]
          text: { en: It waits for an administrator., de: Er wartet auf einen Administrator. }
      explanation:
        en: >-
          By default, the cluster restarts a resource up to three times in 15 minutes. The fourth failure
          causes a failover.
        de: >-
          Standardmäßig startet der Cluster eine Ressource innerhalb von 15 Minuten bis zu dreimal neu. Der
          vierte Fehler löst ein Failover aus.

check:
  - id: attendant
    taughtBy: components
    question:
      cites: [E-22, R-23]
      text:
        en: You take the System Attendant offline. What else goes offline?
        de: Sie schalten die Systemaufsicht offline. Was geht außerdem offline?
      steps: [{ offline: { resource: SA (EVS1) } }, { wait: 3m }]
      options:
        - id: nothing
          holds: [{ expect: { resource: IS (EVS1), state: Online } }]
          text: { en: Nothing else in the group, de: Nichts weiter in der Gruppe }
        - id: exchange
          right: true
          holds:
            - { expect: { resource: IS (EVS1), state: Offline } }
            - { expect: { resource: SMTP (EVS1), state: Offline } }
            - { expect: { resource: HTTP (EVS1), state: Offline } }
            - { expect: { resource: Disk (EVS1), state: Online } }
          text: { en: "Information Store, SMTP and HTTP", de: "Informationsspeicher, SMTP und HTTP" }
        - id: basics
          holds: [{ expect: { resource: Disk (EVS1), state: Offline } }]
          text: { en: "The disk, name and IP address", de: "Datenträger, Name und IP-Adresse" }
      explanation:
        en: >-
          All other Exchange components depend on the System Attendant. The disk, name and address are below
          it in the tree and stay online.
        de: >-
          Alle anderen Exchange-Komponenten hängen von der Systemaufsicht ab. Datenträger, Name und Adresse
          stehen im Baum unter ihr und bleiben online.

  - id: hang
    taughtBy: monitoring
    question:
      cites: [E-42, F-10]
      text:
        en: >-
          The Information Store stops responding, but its process keeps running. When does the cluster react?
        de: >-
          Der Informationsspeicher reagiert nicht mehr, sein Prozess läuft aber weiter. Wann greift der
          Cluster ein?
      steps: [{ fault: { kind: hangs, resource: IS (EVS1) } }]
      options:
        - id: seconds
          holds: [{ within: { time: 30s, expect: { event: 1069 } } }]
          text: { en: Within a few seconds, de: Innerhalb weniger Sekunden }
        - id: minutes
          right: true
          holds:
            - { never: { for: 2m, expect: { event: 1069 } } }
            - { within: { time: 2m, expect: { event: 1069 } } }
          text: { en: After about three minutes, de: Nach etwa drei Minuten }
        - id: never
          holds: [{ never: { for: 10m, expect: { event: 1069 } } }]
          text: { en: Only when the process ends, de: Erst wenn der Prozess endet }
      explanation:
        en: >-
          Exres.dll gives an unresponsive service three minutes. Until then, the cluster shows it as Online
          although users cannot work.
        de: >-
          Exres.dll gibt einem nicht reagierenden Dienst drei Minuten Zeit. So lange zeigt der Cluster ihn als
          online an, obwohl die Benutzer nicht arbeiten können.

  - id: fourth-crash
    taughtBy: restart
    before:
      - { fault: { kind: crash, resource: IS (EVS1) } }
      - { wait: 3m }
      - { fault: { kind: crash, resource: IS (EVS1) } }
      - { wait: 3m }
      - { fault: { kind: crash, resource: IS (EVS1) } }
      - { wait: 3m }
    question:
      cites: [R-18, R-40]
      text:
        en: >-
          The Information Store on NODE1 has crashed three times in ten minutes. Now it crashes again. What
          does the cluster do?
        de: >-
          Der Informationsspeicher auf NODE1 ist in zehn Minuten dreimal abgestürzt. Jetzt stürzt er erneut
          ab. Wie reagiert der Cluster?
      steps: [{ fault: { kind: crash, resource: IS (EVS1) } }, { wait: 5m }]
      options:
        - id: restart
          holds: [{ expect: { group: EVS1, owner: NODE1, state: Online } }]
          text: { en: It restarts the resource on NODE1., de: Er startet ihn auf NODE1 neu. }
        - id: waits
          holds: [{ expect: { resource: IS (EVS1), state: Failed } }]
          text: { en: It waits for an administrator., de: Er wartet auf einen Administrator. }
        - id: moves
          right: true
          holds: [{ expect: { group: EVS1, owner: NODE2, state: Online } }]
          text: { en: It moves EVS1 to NODE2., de: Er verschiebt EVS1 auf NODE2. }
      explanation:
        en: The resource has used its three restarts, so the cluster tries the whole group on the other node.
        de: >-
          Die drei Neustarts sind aufgebraucht. Der Cluster versucht es deshalb mit der ganzen Gruppe auf dem
          anderen Knoten.

  - id: server-name
    taughtBy: virtual-server
    question:
      cites: [E-5, E-1]
      text:
        en: EVS1 has moved from NODE1 to NODE2. Which server name do users enter in Outlook?
        de: EVS1 ist von NODE1 auf NODE2 gewechselt. Welchen Servernamen geben die Benutzer in Outlook an?
      steps: [{ move: { group: EVS1, to: NODE2 } }, { wait: 4m }]
      options:
        - id: evs
          right: true
          holds: [{ expect: { exchangeServers: [EVS1] } }]
          text: { en: EVS1, de: EVS1 }
        - { id: first, holds: [{ expect: { exchangeServers: [NODE1] } }], text: { en: NODE1, de: NODE1 } }
        - { id: second, holds: [{ expect: { exchangeServers: [NODE2] } }], text: { en: NODE2, de: NODE2 } }
      explanation:
        en: >-
          The name and IP address belong to the group and move with it. The nodes are not Exchange servers in
          their own right.
        de: >-
          Name und IP-Adresse gehören zur Gruppe und wechseln mit ihr. Die Knoten selbst treten nicht als
          Exchange-Server auf.

today:
  same:
    en: >-
      Clusters still monitor applications through resource DLLs, and they try a restart before a failover.
      Exchange still has an Information Store and still uses SMTP.
    de: >-
      Cluster überwachen Anwendungen weiterhin über Ressourcen-DLLs und versuchen vor einem Failover einen
      Neustart. Exchange hat nach wie vor einen Informationsspeicher und verwendet SMTP.
  different:
    en: >-
      Virtual servers and the System Attendant are gone. A database availability group (DAG) fails over
      individual databases, and Exchange monitors itself with Managed Availability.
    de: >-
      Virtuelle Server und die Systemaufsicht sind entfallen. In einer Datenbankverfügbarkeitsgruppe (DAG)
      wechseln einzelne Datenbanken den Server, und Exchange überwacht sich mit der verwalteten Verfügbarkeit
      selbst.
