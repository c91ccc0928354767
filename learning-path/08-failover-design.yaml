title: { en: Failover design, de: Failover planen }
summary:
  en: Decide where each group goes when a cluster has more than two nodes.
  de: Legen Sie fest, wohin jede Gruppe in einem Cluster mit mehr als zwei Knoten wechselt.
track: exchange
labs:
  - 07-three-and-one
  - 15-in-a-ring
  - 16-pairs
  - 21-nobody-takes-everything
  - 22-the-dice-decide
  - 17-two-at-work
extraLabs: [22-the-dice-decide, 17-two-at-work]
handbook: [owners, anti-affinity, failback, modes, active-active]
practice: [owners, anti-affinity, failback, modes, active-active, evs-limits]
given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1 }] }

introduction:
  # Facts W-6, N-21, P-20 and P-33.
  - id: managers
    title: { en: The managers in a failover, de: Die Manager bei einem Failover }
    idea:
      en: >-
        Three components of the Cluster service cooperate in a failover. The Node Manager notices the missing
        heartbeats, and the surviving nodes agree that the node is down. The Failover Manager then chooses a
        new owner for that node's groups, and has the Resource Monitor bring the resources online there. It
        takes each group's settings from the cluster database, which the Database Manager keeps identical on
        all nodes. The failed node is therefore not needed. In cluster.log, the three appear as [NM], [FM] and
        [DM].
      de: >-
        Bei einem Failover arbeiten drei Komponenten des Clusterdienstes zusammen. Der Node Manager bemerkt
        die ausbleibenden Taktsignale, und die übrigen Knoten erklären den Knoten gemeinsam für ausgefallen.
        Der Failover Manager wählt dann für dessen Gruppen jeweils einen neuen Besitzer und lässt dort den
        Ressourcenmonitor die Ressourcen online schalten. Die Einstellungen der Gruppen entnimmt er der
        Clusterdatenbank, die der Database Manager auf allen Knoten identisch hält. Der ausgefallene Knoten
        wird deshalb nicht benötigt. In cluster.log erscheinen die drei als [NM], [FM] und [DM].
    picture:
      sketch:
        title:
          en: "A failover, as the managers on NODE2 see it"
          de: Ein Failover aus Sicht der Manager auf NODE2
        connect: arrows
        rows:
          - - text: { en: "Node Manager [NM]", de: "Node Manager [NM]" }
              detail: { en: Reports that NODE1 is down, de: Meldet den Ausfall von NODE1 }
            - text: { en: "Database Manager [DM]", de: "Database Manager [DM]" }
              detail: { en: Supplies the settings of EVS1, de: Liefert die Einstellungen von EVS1 }
          - - text: { en: "Failover Manager [FM]", de: "Failover Manager [FM]" }
              detail: { en: Makes NODE2 the owner of EVS1, de: Macht NODE2 zum Besitzer von EVS1 }
          - - text: { en: Resource Monitor, de: Ressourcenmonitor }
              detail:
                en: Brings the resources online in dependency order
                de: Schaltet die Ressourcen gemäß ihren Abhängigkeiten online
              tone: good

  - id: preferred
    title: { en: Preferred owners, de: Bevorzugte Besitzer }
    idea:
      en: >-
        A group's preferred owners are an ordered list of nodes. When its node fails, the group moves to the
        next node in the list. Unlisted nodes come last, and then the search starts again at the top. Without
        a list, the cluster picks a node at random.
      de: >-
        Die bevorzugten Besitzer einer Gruppe sind eine geordnete Liste von Knoten. Fällt ihr Knoten aus,
        wechselt die Gruppe auf den nächsten Knoten der Liste. Nach dem letzten Eintrag folgen die nicht
        aufgeführten Knoten, dann geht es wieder oben weiter. Ohne Liste wählt der Cluster einen Knoten
        zufällig aus.
    given:
      nodes: [NODE1, NODE2, NODE3, NODE4]
      groups:
        - name: Files
          owner: NODE3
          preferredOwners: [NODE1, NODE3, NODE4, NODE2]
          resources: [{ name: Share }]
    picture: { subject: [preferredOwners] }
    question:
      cites: [P-14, P-13]
      text:
        en: >-
          The preferred owners of Files are NODE1, NODE3, NODE4 and NODE2. Files runs on NODE3, which fails.
          Where does it go?
        de: >-
          Die bevorzugten Besitzer von Files sind NODE1, NODE3, NODE4 und NODE2. Files läuft auf NODE3, der
          nun ausfällt. Wohin wechselt die Gruppe?
      steps: [{ fault: { kind: power, node: NODE3 } }, { wait: 1m }]
      options:
        - id: node1
          holds: [{ expect: { group: Files, owner: NODE1, state: Online } }]
          text: { en: NODE1, de: NODE1 }
        - id: node2
          holds: [{ expect: { group: Files, owner: NODE2, state: Online } }]
          text: { en: NODE2, de: NODE2 }
        - id: node4
          right: true
          holds: [{ expect: { group: Files, owner: NODE4, state: Online } }]
          text: { en: NODE4, de: NODE4 }
      explanation:
        en: The search starts after the current owner, not at the top of the list.
        de: Die Suche beginnt hinter dem aktuellen Besitzer, nicht am Anfang der Liste.

  - id: possible
    title: { en: Possible owners, de: Mögliche Besitzer }
    idea:
      en: >-
        Preferred owners are only a preference: any other node can still host the group. Possible owners are a
        rule, and you set them on each resource. A group can run only on a node that is a possible owner of
        all its resources.
      de: >-
        Bevorzugte Besitzer sind nur ein Wunsch: Auch jeder andere Knoten kann die Gruppe hosten. Mögliche
        Besitzer sind dagegen verbindlich und werden je Ressource festgelegt. Eine Gruppe läuft nur auf einem
        Knoten, der möglicher Besitzer aller ihrer Ressourcen ist.
    given:
      nodes: [NODE1, NODE2, NODE3, NODE4]
      groups:
        - name: Files
          owner: NODE1
          preferredOwners: [NODE1, NODE2, NODE3, NODE4]
          resources: [{ name: Share, possibleOwners: [NODE1, NODE4] }]
    picture: { subject: [possibleOwners], context: [preferredOwners] }
    question:
      cites: [R-53, P-20]
      text:
        en: >-
          Files prefers NODE1, NODE2, NODE3 and NODE4. One of its resources allows only NODE1 and NODE4. NODE1
          fails. Where does Files go?
        de: >-
          Files bevorzugt NODE1, NODE2, NODE3 und NODE4. Eine Ressource der Gruppe lässt nur NODE1 und NODE4
          zu. NODE1 fällt aus. Wohin wechselt Files?
      steps: [{ fault: { kind: power, node: NODE1 } }, { wait: 1m }]
      options:
        - id: node2
          holds: [{ expect: { group: Files, owner: NODE2, state: Online } }]
          text: { en: NODE2, de: NODE2 }
        - id: node3
          holds: [{ expect: { group: Files, owner: NODE3, state: Online } }]
          text: { en: NODE3, de: NODE3 }
        - id: node4
          right: true
          holds: [{ expect: { group: Files, owner: NODE4, state: Online } }]
          text: { en: NODE4, de: NODE4 }
      explanation:
        en: The cluster skips NODE2 and NODE3, because one resource is enough to rule out a node.
        de: >-
          Der Cluster überspringt NODE2 und NODE3, denn eine einzige Ressource genügt, um einen Knoten
          auszuschließen.

  - id: spare
    title: { en: N+1 and anti-affinity, de: N+1 und Antiaffinität }
    idea:
      en: >-
        With three or more nodes, each node can host only one EVS, so at least one node must be passive. This
        design is called N+1. Anti-affinity makes a group avoid nodes that already host a group of the same
        class, which is a label that you assign. Only a two-node cluster can be active/active, with an EVS on
        each node.
      de: >-
        Ab drei Knoten kann jeder Knoten nur einen EVS hosten, mindestens ein Knoten muss also passiv sein.
        Dieses Design heißt N+1. Durch Antiaffinität meidet eine Gruppe Knoten, die bereits eine Gruppe
        derselben Klasse hosten. Die Klasse ist eine frei gewählte Bezeichnung. Nur ein Cluster mit zwei
        Knoten kann aktiv/aktiv arbeiten, also mit einem EVS auf jedem Knoten.
    given:
      nodes: [NODE1, NODE2, NODE3]
      evs:
        - { name: EVS1, owner: NODE1, preferredOwners: [NODE1, NODE2, NODE3], antiAffinity: [Exchange] }
        - { name: EVS2, owner: NODE2, preferredOwners: [NODE1, NODE2, NODE3], antiAffinity: [Exchange] }
    picture:
      subject: [nPlusOne]
      context: [antiAffinity]
      sketch:
        title: { en: Anti-affinity, de: Antiaffinität }
        connect: arrows
        rows:
          - - text: { en: Two groups of the same class, de: Zwei Gruppen derselben Klasse }
          - - text: { en: One node, de: Ein Knoten }
              detail: { en: First group, de: Erste Gruppe }
            - text: { en: A different node, de: Ein anderer Knoten }
              detail: { en: Second group, de: Zweite Gruppe }
    question:
      cites: [P-21, E-64]
      text:
        en: >-
          EVS1 and EVS2 have the same anti-affinity class. EVS1 prefers NODE1, NODE2 and NODE3, and NODE2
          hosts EVS2. NODE1 fails. Where does EVS1 go?
        de: >-
          EVS1 und EVS2 haben dieselbe Antiaffinitätsklasse. EVS1 bevorzugt NODE1, NODE2 und NODE3, und NODE2
          hostet EVS2. NODE1 fällt aus. Wohin wechselt EVS1?
      steps: [{ fault: { kind: power, node: NODE1 } }, { wait: 4m }]
      options:
        - id: node2
          holds: [{ expect: { group: EVS1, owner: NODE2, state: Online } }]
          text: { en: NODE2, de: NODE2 }
        - id: node3
          right: true
          holds: [{ expect: { group: EVS1, owner: NODE3, state: Online } }]
          text: { en: NODE3, de: NODE3 }
        - id: nowhere
          holds: [{ expect: { group: EVS1, stateNot: Online } }]
          text: { en: Nowhere, de: Auf keinen Knoten }
      explanation:
        en: Anti-affinity takes precedence over the preferred owners, so EVS1 goes straight to the free node.
        de: >-
          Die Antiaffinität hat Vorrang vor den bevorzugten Besitzern. EVS1 wechselt deshalb direkt auf den
          freien Knoten.

  - id: failback
    title: { en: Failback, de: Failback }
    idea:
      en: >-
        Failback returns a group to its preferred owner when that node rejoins. It is off by default. Here,
        EVS1 has failed over to NODE2 and is set to fail back immediately.
      de: >-
        Ein Failback bringt eine Gruppe zu ihrem bevorzugten Besitzer zurück, sobald dieser wieder beitritt.
        Standardmäßig ist es deaktiviert. Hier hat NODE2 EVS1 übernommen, und ein sofortiges Failback ist
        eingestellt.
    given:
      nodes: [NODE1, NODE2]
      startsAt: "11:55"
      evs: [{ name: EVS1, owner: NODE1, preferredOwners: [NODE1], failback: immediate }]
    before: [{ fault: { kind: power, node: NODE1 } }, { wait: 5m }]
    picture: { subject: [failback], context: [users] }
    question:
      cites: [F-37, P-26]
      text:
        en: You repair NODE1 and turn it on at noon. What do users notice?
        de: Sie reparieren NODE1 und schalten ihn mittags ein. Was bemerken die Benutzer?
      steps: [{ powerOn: NODE1 }]
      options:
        - id: seamless
          holds:
            - { always: { for: 10m, expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } } }
            - { expect: { group: EVS1, owner: NODE1, state: Online } }
          text:
            en: Nothing, because a planned move is seamless.
            de: Nichts, weil ein geplanter Wechsel nahtlos verläuft.
        - id: outage
          right: true
          holds:
            - { within: { time: 10m, expect: { usersWithMail: { evs: EVS1 }, atMost: 0 } } }
            - { within: { time: 5m, expect: { group: EVS1, owner: NODE1, state: Online } } }
          text:
            en: Email is interrupted a second time.
            de: Der E-Mail-Dienst wird ein zweites Mal unterbrochen.
        - id: stays
          holds: [{ always: { for: 10m, expect: { group: EVS1, owner: NODE2, state: Online } } }]
          text:
            en: Nothing, because EVS1 waits until midnight.
            de: Nichts, weil EVS1 bis Mitternacht wartet.
      explanation:
        en: Every move stops and restarts Exchange. Leave failback off, or limit it to a window at night.
        de: >-
          Bei jedem Wechsel wird Exchange beendet und neu gestartet. Lassen Sie das Failback deaktiviert, oder
          beschränken Sie es auf ein Zeitfenster in der Nacht.

check:
  - id: wrap
    taughtBy: preferred
    given:
      nodes: [NODE1, NODE2, NODE3, NODE4]
      groups:
        - name: Files
          owner: NODE1
          preferredOwners: [NODE3, NODE2, NODE4, NODE1]
          resources: [{ name: Share }]
    question:
      cites: [P-14]
      text:
        en: >-
          The preferred owners of Files are NODE3, NODE2, NODE4 and NODE1. Files runs on NODE1, which fails.
          Where does it go?
        de: >-
          Die bevorzugten Besitzer von Files sind NODE3, NODE2, NODE4 und NODE1. Files läuft auf NODE1, der
          nun ausfällt. Wohin wechselt die Gruppe?
      steps: [{ fault: { kind: power, node: NODE1 } }, { wait: 1m }]
      options:
        - id: node2
          holds: [{ expect: { group: Files, owner: NODE2, state: Online } }]
          text: { en: NODE2, de: NODE2 }
        - id: node3
          right: true
          holds: [{ expect: { group: Files, owner: NODE3, state: Online } }]
          text: { en: NODE3, de: NODE3 }
        - id: node4
          holds: [{ expect: { group: Files, owner: NODE4, state: Online } }]
          text: { en: NODE4, de: NODE4 }
      explanation:
        en: NODE1 is last in the list, so the search starts again at the top.
        de: NODE1 steht am Ende der Liste, also beginnt die Suche wieder oben.

  - id: keep-off
    taughtBy: possible
    given:
      nodes: [NODE1, NODE2, NODE3, NODE4]
      groups:
        - name: Files
          owner: NODE1
          preferredOwners: [NODE1, NODE2, NODE3, NODE4]
          resources: [{ name: Share }]
    question:
      cites: [R-52, R-53]
      text:
        en: >-
          Files must never run on NODE3 or NODE4, even if NODE1 and NODE2 both fail. What should you
          configure?
        de: >-
          Files darf nie auf NODE3 oder NODE4 laufen, auch wenn NODE1 und NODE2 beide ausfallen. Was
          konfigurieren Sie?
      goal:
        - { fault: { kind: power, node: NODE1 } }
        - { wait: 1m }
        - { fault: { kind: power, node: NODE2 } }
        - { wait: 1m }
        - { expect: { group: Files, stateNot: Online } }
      options:
        - id: preferred
          do: [{ set: { group: Files, preferredOwners: [NODE1, NODE2] } }]
          text:
            en: NODE1 and NODE2 as the only preferred owners
            de: NODE1 und NODE2 als einzige bevorzugte Besitzer
        - id: failback
          do: [{ set: { group: Files, failback: immediate } }]
          text: { en: Immediate failback to NODE1 or NODE2, de: Sofortiges Failback auf NODE1 oder NODE2 }
        - id: possible
          right: true
          do: [{ set: { resource: Share, possibleOwners: [NODE1, NODE2] } }]
          text:
            en: NODE1 and NODE2 as the only possible owners
            de: NODE1 und NODE2 als einzige mögliche Besitzer
      explanation:
        en: Only the possible owners can rule out a node. The other settings express preferences.
        de: >-
          Nur über die möglichen Besitzer lässt sich ein Knoten ausschließen. Die anderen Einstellungen sind
          nicht verbindlich.

  - id: second-failure
    taughtBy: spare
    given:
      nodes: [NODE1, NODE2, NODE3]
      evs:
        - { name: EVS1, owner: NODE1, preferredOwners: [NODE1, NODE2, NODE3], antiAffinity: [Exchange] }
        - { name: EVS2, owner: NODE2, preferredOwners: [NODE1, NODE2, NODE3], antiAffinity: [Exchange] }
    before: [{ fault: { kind: power, node: NODE1 } }, { wait: 5m }]
    question:
      cites: [E-60, F-35]
      text:
        en: >-
          In a three-node cluster, EVS1 has failed over to NODE3, and NODE1 is still down. Now NODE2 fails
          while it hosts EVS2. What happens?
        de: >-
          In einem Cluster mit drei Knoten hat NODE3 EVS1 übernommen, und NODE1 ist noch ausgefallen. Jetzt
          fällt NODE2 aus, der EVS2 hostet. Was geschieht?
      steps: [{ fault: { kind: power, node: NODE2 } }, { wait: 10m }]
      options:
        - id: both
          holds:
            - { expect: { group: EVS1, owner: NODE3, state: Online } }
            - { expect: { group: EVS2, owner: NODE3, state: Online } }
          text: { en: NODE3 hosts both EVS1 and EVS2., de: NODE3 hostet EVS1 und EVS2. }
        - id: one
          right: true
          holds:
            - { expect: { group: EVS1, owner: NODE3, state: Online } }
            - { expect: { group: EVS2, stateNot: Online } }
          text: { en: "EVS1 keeps running, but EVS2 is down.", de: "EVS1 läuft weiter, EVS2 fällt aber aus." }
        - id: none
          holds:
            - { expect: { group: EVS1, stateNot: Online } }
            - { expect: { group: EVS2, stateNot: Online } }
          text: { en: Both EVS1 and EVS2 are down., de: EVS1 und EVS2 fallen beide aus. }
      explanation:
        en: Each node can host only one EVS, and no node is free. N+1 covers one failure at a time.
        de: >-
          Jeder Knoten kann nur einen EVS hosten, und es ist keiner mehr frei. N+1 deckt immer nur einen
          Ausfall ab.

today:
  same:
    en: >-
      Preferred owners, possible owners, anti-affinity and failback still exist, and you still plan enough
      spare capacity for the failures that you must survive.
    de: >-
      Bevorzugte und mögliche Besitzer, Antiaffinität und Failback gibt es weiterhin. Auch heute planen Sie
      genügend Reserve für die Ausfälle ein, die Sie überstehen müssen.
  different:
    en: >-
      In a database availability group, every server can be active. An activation preference on each database
      copy replaces the preferred owners.
    de: >-
      In einer Datenbankverfügbarkeitsgruppe kann jeder Server aktiv sein. An die Stelle der bevorzugten
      Besitzer tritt die Aktivierungseinstellung jeder Datenbankkopie.
