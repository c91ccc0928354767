title: { en: "Adding, updating and removing nodes", de: "Knoten hinzufügen, aktualisieren und entfernen" }
summary:
  en: Meet the requirements for a node, and replace or update it while users keep working.
  de: >-
    Erfüllen Sie die Anforderungen an einen Knoten, und ersetzen oder aktualisieren Sie ihn im laufenden
    Betrieb.
track: exchange
labs:
  - 08-before-the-cluster
  - 09-from-the-catalogue
  - 10-first-installation
  - 11-the-last-one-out
  - 24-one-node-at-a-time
extraLabs: [09-from-the-catalogue, 10-first-installation]
handbook: [requirements, before-exchange, node-states, rolling-upgrade]
practice:
  - requirements
  - requirements-storage
  - before-exchange
  - building
  - node-states
  - cluster-exe
  - rolling-upgrade
given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1 }] }

introduction:
  - id: requirements
    title: { en: Node requirements, de: Anforderungen an einen Knoten }
    idea:
      en: >-
        A node needs Windows Server 2003, Enterprise Edition or Datacenter Edition, and it must be a member of
        the same domain as the other nodes. The shared disks must be basic disks with NTFS. Before you install
        Exchange, ForestPrep and DomainPrep must prepare Active Directory once.
      de: >-
        Ein Knoten benötigt Windows Server 2003 in der Enterprise oder Datacenter Edition und muss derselben
        Domäne angehören wie die anderen Knoten. Die gemeinsamen Datenträger müssen Basisdatenträger mit NTFS
        sein. Vor der Installation von Exchange bereiten ForestPrep und DomainPrep einmalig Active Directory
        vor.
    picture:
      context: [users, states]
      sketch:
        title: { en: Requirements for a node, de: Anforderungen an einen Knoten }
        rows:
          - - text: { en: Windows Server 2003, de: Windows Server 2003 }
              detail: { en: Enterprise or Datacenter Edition, de: Enterprise oder Datacenter Edition }
            - text: { en: Domain, de: Domäne }
              detail: { en: The same as the other nodes, de: Dieselbe wie die anderen Knoten }
          - - text: { en: Shared disks, de: Gemeinsame Datenträger }
              detail: { en: Basic disks with NTFS, de: Basisdatenträger mit NTFS }
            - text: { en: Active Directory, de: Active Directory }
              detail: { en: ForestPrep and DomainPrep, de: ForestPrep und DomainPrep }
    question:
      cites: [N-15, N-26]
      text:
        en: NODE3 meets these requirements, and you add it to the running cluster. What happens to EVS1?
        de: >-
          NODE3 erfüllt diese Anforderungen, und Sie fügen ihn dem laufenden Cluster hinzu. Was geschieht mit
          EVS1?
      steps: [{ add: NODE3 }, { wait: 5m }]
      options:
        - id: stays
          right: true
          holds:
            - { expect: { node: NODE3, state: Up } }
            - { expect: { lostUserMinutes: { evs: EVS1 }, is: 0 } }
          text: { en: It keeps running on NODE1., de: EVS1 läuft auf NODE1 weiter. }
        - id: restarts
          holds:
            - { expect: { group: EVS1, owner: NODE1, state: Online } }
            - { expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 1 } }
          text: { en: It restarts once on NODE1., de: EVS1 startet auf NODE1 einmal neu. }
        - id: moves
          holds: [{ expect: { group: EVS1, owner: NODE3 } }]
          text: { en: It moves to the new node., de: EVS1 wechselt auf den neuen Knoten. }
      explanation:
        en: A node joins without interrupting anything. It can host EVS1 after you install Exchange on it.
        de: >-
          Ein Knoten tritt bei, ohne etwas zu unterbrechen. EVS1 kann er hosten, sobald Sie Exchange auf ihm
          installiert haben.

  # Facts U-20, C-12 and I-3.
  - id: workstation
    title: { en: Cluster Administrator on a workstation, de: Die Clusterverwaltung auf einer Arbeitsstation }
    idea:
      en: >-
        Cluster Administrator is only a client of the Cluster service, so it does not have to run on a node.
        Administrators usually install it on their workstation, where it stays open while nodes restart, and
        connect to the cluster name. If that name is offline, connect to a node's name instead. On a node
        itself, you can also enter a period. In these labs, you always open Cluster Administrator on a server,
        because the simulated workstation belongs to a mail user.
      de: >-
        Die Clusterverwaltung ist nur ein Client des Clusterdienstes und muss nicht auf einem Knoten laufen.
        Administratoren installieren sie meist auf ihrer Arbeitsstation, wo sie auch beim Neustart eines
        Knotens geöffnet bleibt, und verbinden sich mit dem Clusternamen. Ist dieser Name offline, verwenden
        Sie den Namen eines Knotens. Auf dem Knoten selbst genügt auch ein Punkt. In den Laboraufgaben öffnen
        Sie die Clusterverwaltung immer auf einem Server, denn die simulierte Arbeitsstation gehört einem
        E-Mail-Benutzer.
    picture:
      sketch:
        title: { en: Two ways to connect from a workstation, de: Zwei Verbindungswege von der Arbeitsstation }
        connect: arrows
        rows:
          - - text: { en: Administrator's workstation, de: Arbeitsstation des Administrators }
              detail: { en: Runs Cluster Administrator, de: Führt die Clusterverwaltung aus }
          - - text: { en: Cluster name, de: Clustername }
              detail:
                en: Leads to the node that owns the name
                de: "Führt zum Knoten, der den Namen besitzt"
            - text: { en: Node name, de: Knotenname }
              detail:
                en: Works even if the cluster name is offline
                de: "Funktioniert auch, wenn der Clustername offline ist"
          - - text: { en: Cluster service on one node, de: Clusterdienst auf einem Knoten }
              detail: { en: Gives access to the whole cluster, de: Bietet Zugriff auf den gesamten Cluster }

  - id: pause
    title: { en: Paused nodes, de: Angehaltene Knoten }
    idea:
      en: >-
        You do not want a group to arrive on a node while you are updating it. A paused node remains a cluster
        member, but it accepts no groups until you resume it. Here, NODE3 is paused.
      de: >-
        Während Sie einen Knoten aktualisieren, soll keine Gruppe auf ihn wechseln. Ein angehaltener Knoten
        bleibt Mitglied des Clusters, nimmt aber keine Gruppen an, bis Sie ihn fortsetzen. Hier ist NODE3
        angehalten.
    given: { nodes: [NODE1, NODE2, NODE3], evs: [{ name: EVS1, owner: NODE1 }] }
    before: [{ pause: NODE3 }]
    picture:
      context: [users, states]
      sketch:
        title: { en: Node states, de: Knotenstatus }
        rows:
          - - text: { en: Up, de: Bereit }
              detail: { en: Accepts groups, de: Nimmt Gruppen an }
              tone: good
            - text: { en: Paused, de: Angehalten }
              detail: { en: Accepts no groups, de: Nimmt keine Gruppen an }
              tone: warning
    question:
      cites: [N-6, N-3]
      text:
        en: You pause NODE1 while it hosts EVS1. What happens to EVS1?
        de: Sie halten NODE1 an, während er EVS1 hostet. Was geschieht mit EVS1?
      steps: [{ pause: NODE1 }, { wait: 2m }]
      options:
        - id: stays
          right: true
          holds:
            - { expect: { group: EVS1, owner: NODE1, state: Online } }
            - { expect: { lostUserMinutes: { evs: EVS1 }, is: 0 } }
          text: { en: It keeps running on NODE1., de: EVS1 läuft auf NODE1 weiter. }
        - id: moves
          holds: [{ expect: { group: EVS1, owner: NODE2 } }]
          text: { en: It moves to NODE2., de: EVS1 wechselt auf NODE2. }
        - id: stops
          holds: [{ expect: { usersWithMail: { evs: EVS1 }, atMost: 0 } }]
          text: { en: It is suspended with the node., de: EVS1 wird mit dem Knoten angehalten. }
      explanation:
        en: Pausing only keeps new groups away. To empty the node, move its groups yourself.
        de: >-
          Das Anhalten hält nur neue Gruppen fern. Um den Knoten zu räumen, müssen Sie seine Gruppen selbst
          verschieben.

  - id: rolling
    title: { en: Rolling upgrades, de: Schrittweise Aktualisierung }
    idea:
      en: >-
        In a rolling upgrade, you update the passive node first, which affects no users. Then you move EVS1 to
        that node and update the other one. Users are interrupted only around the move. For a new Exchange
        version, you must also upgrade EVS1 after the move, and it cannot fail over until both nodes match.
      de: >-
        Bei einer schrittweisen Aktualisierung beginnen Sie mit dem passiven Knoten, was keinen Benutzer
        betrifft. Dann verschieben Sie EVS1 auf diesen Knoten und aktualisieren den anderen. Nur rund um das
        Verschieben ist der Betrieb unterbrochen. Bei einer neuen Exchange-Version müssen Sie danach auch EVS1
        aktualisieren. Ein Failover ist erst wieder möglich, wenn beide Knoten denselben Stand haben.
    picture:
      sketch:
        title: { en: A rolling upgrade in three steps, de: Aktualisierung in drei Schritten }
        rows:
          - - text: { en: 1. Update the passive node, de: 1. Passiven Knoten aktualisieren }
            - text: { en: NODE1, de: NODE1 }
              detail: { en: Hosts EVS1, de: Hostet EVS1 }
              tone: good
            - text: { en: NODE2, de: NODE2 }
              detail: { en: Being updated, de: Wird aktualisiert }
              tone: warning
          - - text: { en: 2. Move EVS1, de: 2. EVS1 verschieben }
            - text: { en: NODE1, de: NODE1 }
              detail: { en: Old version, de: Alte Version }
            - text: { en: NODE2, de: NODE2 }
              detail: { en: Hosts EVS1, de: Hostet EVS1 }
              tone: good
          - - text: { en: 3. Update the other node, de: 3. Anderen Knoten aktualisieren }
            - text: { en: NODE1, de: NODE1 }
              detail: { en: Being updated, de: Wird aktualisiert }
              tone: warning
            - text: { en: NODE2, de: NODE2 }
              detail: { en: Hosts EVS1, de: Hostet EVS1 }
              tone: good

  - id: evict
    title: { en: Node removal, de: Entfernen eines Knotens }
    idea:
      en: >-
        To retire a node, move its groups away, uninstall Exchange, stop the Cluster service, and evict the
        node. Evicting deletes the node from the cluster configuration. A node that is merely turned off
        remains a member.
      de: >-
        Um einen Knoten stillzulegen, verschieben Sie seine Gruppen, deinstallieren Exchange, beenden den
        Clusterdienst und entfernen den Knoten. Erst das Entfernen löscht ihn aus der Clusterkonfiguration.
        Ein lediglich ausgeschalteter Knoten bleibt Mitglied.
    picture:
      sketch:
        title: { en: Removing a node, de: Entfernen eines Knotens }
        connect: arrows
        rows:
          - - text: { en: 1. Move its groups away, de: 1. Gruppen verschieben }
          - - text: { en: 2. Uninstall Exchange, de: 2. Exchange deinstallieren }
          - - text: { en: 3. Stop the Cluster service, de: 3. Clusterdienst beenden }
              detail: { en: The node is still a member, de: Der Knoten ist noch Mitglied }
              tone: warning
          - - text: { en: 4. Evict the node, de: 4. Aus dem Cluster entfernen }
              detail: { en: The node is no longer a member, de: Der Knoten ist kein Mitglied mehr }
              tone: good

check:
  - id: edition
    taughtBy: requirements
    given:
      nodes: [NODE1, NODE2]
      editions: { NODE3: enterprise, NODE4: standard, NODE5: web }
      evs: [{ name: EVS1, owner: NODE1 }]
    question:
      cites: [L-1, L-45]
      text:
        en: >-
          You need a third node. Three spare servers differ only in their edition of Windows Server 2003.
          Which one can you add?
        de: >-
          Sie benötigen einen dritten Knoten. Drei freie Server unterscheiden sich nur in der Edition von
          Windows Server 2003. Welchen können Sie hinzufügen?
      goal: [{ expect: { lostUserMinutes: { evs: EVS1 }, is: 0 } }]
      options:
        - id: web
          do: [{ add: NODE5 }, { wait: 5m }, { expect: { node: NODE5, state: Up } }]
          text: { en: The server with Web Edition, de: Den Server mit der Web Edition }
        - id: standard
          do: [{ add: NODE4 }, { wait: 5m }, { expect: { node: NODE4, state: Up } }]
          text: { en: The server with Standard Edition, de: Den Server mit der Standard Edition }
        - id: enterprise
          right: true
          do: [{ add: NODE3 }, { wait: 5m }, { expect: { node: NODE3, state: Up } }]
          text: { en: The server with Enterprise Edition, de: Den Server mit der Enterprise Edition }
      explanation:
        en: Web Edition and Standard Edition do not include the Cluster service.
        de: Die Web Edition und die Standard Edition enthalten keinen Clusterdienst.

  - id: still-paused
    taughtBy: pause
    before: [{ pause: NODE2 }, { wait: 10s }]
    question:
      cites: [N-7, P-22]
      text:
        en: You paused NODE2 for maintenance and forgot to resume it. Then NODE1 fails. What happens to EVS1?
        de: >-
          Sie haben NODE2 zur Wartung angehalten und vergessen, ihn fortzusetzen. Dann fällt NODE1 aus. Was
          geschieht mit EVS1?
      steps: [{ fault: { kind: power, node: NODE1 } }, { wait: 5m }]
      options:
        - id: resumes
          holds:
            - { expect: { node: NODE2, state: Up } }
            - { expect: { group: EVS1, owner: NODE2, state: Online } }
          text:
            en: NODE2 resumes automatically and starts it.
            de: NODE2 wird automatisch fortgesetzt und startet EVS1.
        - id: paused
          holds:
            - { expect: { node: NODE2, state: Paused } }
            - { expect: { group: EVS1, owner: NODE2, state: Online } }
          text: { en: NODE2 stays paused but starts it., de: "NODE2 bleibt angehalten, startet EVS1 aber." }
        - id: down
          right: true
          holds: [{ expect: { usersWithMail: { evs: EVS1 }, atMost: 0 } }]
          text:
            en: NODE2 stays paused and does not start it.
            de: NODE2 bleibt angehalten und startet EVS1 nicht.
      explanation:
        en: >-
          As the last node, NODE2 takes ownership of EVS1, but a paused node cannot bring a group online.
          Always resume a node when you have finished.
        de: >-
          Als letzter Knoten wird NODE2 zwar Besitzer von EVS1, doch ein angehaltener Knoten schaltet keine
          Gruppe online. Setzen Sie einen Knoten nach der Arbeit immer fort.

  - id: first-update
    taughtBy: rolling
    question:
      cites: [Y-9, A-55]
      text:
        en: An update requires a restart of both nodes. EVS1 runs on NODE1. Which first step affects no users?
        de: >-
          Ein Update erfordert einen Neustart beider Knoten. EVS1 läuft auf NODE1. Welcher erste Schritt
          betrifft keinen Benutzer?
      goal: [{ wait: 8m }, { expect: { lostUserMinutes: { evs: EVS1 }, is: 0 } }]
      options:
        - id: active
          do: [{ reboot: NODE1 }]
          text: { en: Update and restart NODE1., de: NODE1 aktualisieren und neu starten }
        - id: passive
          right: true
          do: [{ reboot: NODE2 }]
          text: { en: Update and restart NODE2., de: NODE2 aktualisieren und neu starten }
        - id: move
          do: [{ move: { group: EVS1, to: NODE2 } }]
          text: { en: Move EVS1 to NODE2., de: EVS1 auf NODE2 verschieben }
      explanation:
        en: >-
          Start with the passive node. You then need to move EVS1 only once, to a node that is already up to
          date.
        de: >-
          Beginnen Sie mit dem passiven Knoten. Dann müssen Sie EVS1 nur einmal verschieben, und zwar auf
          einen bereits aktualisierten Knoten.

today:
  same:
    en: >-
      You still update one node at a time, starting with a node that serves no users, and you still evict a
      node to remove it.
    de: >-
      Knoten werden weiterhin nacheinander aktualisiert, beginnend mit einem Knoten ohne Benutzer. Auch das
      Entfernen eines Knotens funktioniert wie bisher.
  different:
    en: >-
      Standard Edition now supports clustering. Pausing a node can move its roles away automatically, and
      Cluster-Aware Updating automates the whole procedure.
    de: >-
      Auch die Standard Edition unterstützt heute Cluster. Beim Anhalten eines Knotens lassen sich seine
      Rollen automatisch verschieben, und das clusterfähige Aktualisieren automatisiert den ganzen Ablauf.
