title: { en: Why clusters exist, de: Wozu Cluster dienen }
summary:
  en: See how a second server turns a long outage into a short one.
  de: Erleben Sie, wie ein zweiter Server einen langen Ausfall auf Minuten verkürzt.
track: exchange
labs: [00-first-five-minutes]
handbook: [cluster, failover]
practice: [cluster, failover]
given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1 }] }

introduction:
  - id: failover
    title: { en: Active and passive nodes, de: Aktive und passive Knoten }
    idea:
      en: >-
        The servers in a cluster are called nodes. The mail server, EVS1, is not tied to either node: it is a
        set of services that runs on the active node. The passive node serves no users, but it must be running
        to take over. This is called failover, and it shortens an outage from days to about two minutes.
      de: >-
        Die Server eines Clusters heißen Knoten. Der Mailserver EVS1 ist an keinen Knoten gebunden: Er besteht
        aus Diensten, die auf dem aktiven Knoten laufen. Der passive Knoten bedient keine Benutzer, muss aber
        laufen, um übernehmen zu können. Ein solches Failover verkürzt einen Ausfall von Tagen auf etwa zwei
        Minuten.
    picture: { subject: [nodeRoles], context: [users] }
    before: [{ shutdown: NODE1 }, { wait: 5m }]
    question:
      cites: [P-3]
      text:
        en: NODE1 is down, and EVS1 has failed over to NODE2. You start NODE1 again. What happens to EVS1?
        de: >-
          NODE1 ist aus, und NODE2 hat EVS1 übernommen. Sie starten NODE1 wieder. Was geschieht mit EVS1?
      steps: [{ powerOn: NODE1 }, { wait: 10m }]
      options:
        - id: returns
          holds: [{ expect: { group: EVS1, owner: NODE1, state: Online } }]
          text:
            en: It returns to NODE1, and NODE2 is passive again.
            de: EVS1 kehrt zu NODE1 zurück, und NODE2 ist wieder passiv.
        - id: stays
          right: true
          holds: [{ expect: { group: EVS1, owner: NODE2, state: Online } }]
          text:
            en: It stays on NODE2, and NODE1 is now passive.
            de: EVS1 bleibt auf NODE2, und NODE1 ist nun passiv.
        - id: stops
          holds: [{ expect: { usersWithMail: { evs: EVS1 }, atMost: 0 } }]
          text:
            en: It stops until you choose the active node.
            de: EVS1 stoppt, bis Sie den aktiven Knoten wählen.
      explanation:
        en: >-
          The nodes have swapped roles. Moving EVS1 back would interrupt its users a second time, so by
          default the cluster leaves it on NODE2. NODE1 is ready for the next failover.
        de: >-
          Die Knoten haben die Rollen getauscht. Ein Wechsel zurück würde die Benutzer ein zweites Mal
          unterbrechen, deshalb lässt der Cluster EVS1 standardmäßig auf NODE2. NODE1 steht für das nächste
          Failover bereit.

  - id: shared-disks
    title: { en: Shared disks, de: Gemeinsame Datenträger }
    idea:
      en: >-
        Both nodes are connected to the same shared disks, where EVS1 stores the mailboxes. Only the active
        node uses these disks.
      de: >-
        Beide Knoten sind an dieselben gemeinsamen Datenträger angeschlossen, auf denen EVS1 die Postfächer
        speichert. Nur der aktive Knoten greift darauf zu.
    picture: { subject: [disks], context: [users, nodeRoles] }
    question:
      cites: [E-4, E-49]
      text:
        en: NODE1 loses power, and EVS1 fails over. Which messages do users find in their mailboxes?
        de: >-
          Auf NODE1 fällt der Strom aus, und NODE2 übernimmt EVS1. Welche Nachrichten finden die Benutzer in
          ihren Postfächern?
      steps: [{ fault: { kind: power, node: NODE1 } }, { wait: 4m }]
      options:
        - id: all
          right: true
          holds: [{ expect: { store: { evs: EVS1 }, mail: all } }]
          text: { en: All the messages that they had before, de: "Alle Nachrichten, die sie vorher hatten" }
        - id: backup
          holds: [{ expect: { store: { evs: EVS1 }, mail: partLost } }]
          text:
            en: Only the messages in last night's backup
            de: Nur die Nachrichten aus der letzten Sicherung
        - id: none
          holds: [{ expect: { store: { evs: EVS1 }, mail: none } }]
          text:
            en: None, because NODE2 starts with empty mailboxes
            de: Keine, weil NODE2 mit leeren Postfächern startet
      explanation:
        en: >-
          NODE2 takes over the same disks and the same server name. Nothing has to be copied, and users do not
          have to change any settings.
        de: >-
          NODE2 übernimmt dieselben Datenträger und denselben Servernamen. Es muss nichts kopiert werden, und
          die Benutzer müssen keine Einstellungen ändern.

  - id: downtime
    title: { en: Downtime as your score, de: Die Ausfallzeit als Ihr Ergebnis }
    idea:
      en: >-
        Downtime is measured in user-minutes: the number of users without email, multiplied by the length of
        the outage. For example, 10 users who wait 3 minutes lose 30 user-minutes. In each lab, keep this
        number low.
      de: >-
        Die Ausfallzeit wird in Benutzerminuten gemessen: die Zahl der Benutzer ohne E-Mail, multipliziert mit
        der Dauer des Ausfalls. Warten 10 Benutzer 3 Minuten lang, sind das 30 Benutzerminuten. Halten Sie
        diesen Wert in jeder Laboraufgabe niedrig.
    figure: { diagram: userMinutes }

check:
  - id: passive-fails
    taughtBy: failover
    question:
      cites: [G-30, F-7]
      text:
        en: EVS1 runs on NODE1. The passive node, NODE2, loses power. What do users notice?
        de: >-
          EVS1 läuft auf NODE1. Auf dem passiven Knoten NODE2 fällt der Strom aus. Was bemerken die Benutzer?
      steps: [{ fault: { kind: power, node: NODE2 } }, { wait: 4m }]
      options:
        - id: nothing
          right: true
          holds: [{ expect: { lostUserMinutes: { evs: EVS1 }, is: 0 } }]
          text: { en: Nothing. Email keeps working., de: Nichts. E-Mail funktioniert weiter. }
        - id: short
          holds:
            - { expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } }
            - { expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 1 } }
          text:
            en: Email stops for about two minutes.
            de: Der E-Mail-Dienst fällt für etwa zwei Minuten aus.
        - id: half
          holds: [{ expect: { usersWithMail: { evs: EVS1 }, atMost: 50 } }]
          text:
            en: Half of them lose mailbox access.
            de: Die Hälfte kann nicht auf ihr Postfach zugreifen.
      explanation:
        en: >-
          The passive node serves no users. However, the cluster cannot survive another failure until NODE2 is
          running again.
        de: >-
          Der passive Knoten bedient keine Benutzer. Einen weiteren Ausfall übersteht der Cluster aber erst,
          wenn NODE2 wieder läuft.

  - id: standby-off
    taughtBy: failover
    before: [{ shutdown: NODE2 }, { wait: 3m }]
    question:
      cites: [F-7, P-20]
      text:
        en: Someone has turned off NODE2 to save energy. Then NODE1 fails. What happens to EVS1?
        de: Jemand hat NODE2 ausgeschaltet, um Strom zu sparen. Dann fällt NODE1 aus. Was geschieht mit EVS1?
      steps: [{ fault: { kind: power, node: NODE1 } }, { wait: 4m }]
      options:
        - id: wakes
          holds: [{ expect: { group: EVS1, owner: NODE2, state: Online } }]
          text:
            en: The cluster turns on NODE2 and starts EVS1 there.
            de: Der Cluster schaltet NODE2 ein und startet EVS1 dort.
        - id: down
          right: true
          holds: [{ expect: { usersWithMail: { evs: EVS1 }, atMost: 0 } }]
          text:
            en: It is unavailable until someone starts a node.
            de: EVS1 fällt aus, bis jemand einen Knoten startet.
        - id: repair
          holds:
            - { powerOn: NODE2 }
            - { wait: 20m }
            - { expect: { usersWithMail: { evs: EVS1 }, atMost: 0 } }
          text:
            en: It is unavailable until NODE1 is repaired.
            de: EVS1 fällt aus, bis NODE1 repariert ist.
      explanation:
        en: >-
          Only a running node can detect a failure and take over. The mail is on the shared disks, so
          NODE2 can host EVS1 without NODE1 as soon as someone starts it.
        de: >-
          Nur ein laufender Knoten kann einen Ausfall erkennen und übernehmen. Die E-Mails liegen auf den
          gemeinsamen Datenträgern. Sobald jemand NODE2 startet, läuft EVS1 dort auch ohne NODE1.

  - id: user-minutes
    taughtBy: downtime
    question:
      cites: [F-51]
      text:
        en: >-
          EVS1 has 500 users. NODE1 fails, and the failover takes about two minutes. How much downtime is
          that?
        de: >-
          EVS1 hat 500 Benutzer. NODE1 fällt aus, und das Failover dauert etwa zwei Minuten. Wie hoch ist die
          Ausfallzeit?
      steps: [{ fault: { kind: power, node: NODE1 } }, { wait: 4m }]
      options:
        - id: two
          holds: [{ expect: { lostUserMinutes: { evs: EVS1 }, atMost: 10 } }]
          text: { en: About 2 user-minutes, de: Etwa 2 Benutzerminuten }
        - id: quarter
          holds: [{ expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 150, atMost: 350 } }]
          text: { en: About 250 user-minutes, de: Etwa 250 Benutzerminuten }
        - id: thousand
          right: true
          holds: [{ expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 700, atMost: 1400 } }]
          text: { en: "About 1,000 user-minutes", de: Etwa 1.000 Benutzerminuten }
      explanation:
        en: Each of the 500 users waits about two minutes, which adds up to about 1,000 user-minutes.
        de: Jeder der 500 Benutzer wartet etwa zwei Minuten. Zusammen sind das rund 1.000 Benutzerminuten.

today:
  same:
    en: >-
      Windows Server still has clusters with nodes and failover, and SQL Server and Hyper-V rely on them. A
      failover after a crash still causes a short outage.
    de: >-
      Auch Windows Server kennt heute noch Cluster mit Knoten und Failover. SQL Server und Hyper-V bauen
      darauf auf. Ein Failover nach einem Absturz verursacht weiterhin einen kurzen Ausfall.
  different:
    en: >-
      A server cluster is now called a failover cluster and can have up to 64 nodes instead of 8. Exchange no
      longer uses shared disks. Each server keeps its own copy of the mailboxes.
    de: >-
      Ein Servercluster heißt heute Failovercluster und kann bis zu 64 statt 8 Knoten umfassen. Exchange
      verwendet keine gemeinsamen Datenträger mehr. Jeder Server hält eine eigene Kopie der Postfächer.
