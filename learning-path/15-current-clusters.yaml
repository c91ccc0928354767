title: { en: Today’s clusters, de: Heutige Cluster }
summary:
  en: Run a file server cluster on Windows Server 2022. You need no other module.
  de: >-
    Betreiben Sie einen Dateiservercluster unter Windows Server 2022. Sie benötigen kein anderes
    Modul.
standalone: true
track: current
labs:
  - 68-validate-and-create
  - 69-two-nodes-and-a-witness
  - 70-patch-with-a-drain
  - 74-patch-script
  - 76-inherited-file-server
  - 71-failed-witness
  - 72-lost-site
  - 73-quarantined-node
optionalLabs: [74-patch-script, 76-inherited-file-server]
handbook: [dynamic-quorum, witnesses, forced-quorum, drain, quarantine, validation, powershell]
practice: [dynamic-quorum, witnesses, drain]
given:
  nodes: [NODE1, NODE2]
  quorum: { kind: dynamic, witness: share }
  fileServers: [{ name: FS1, owner: NODE1 }]

introduction:
  - id: votes
    title: { en: "Nodes, roles and votes", de: "Knoten, Rollen und Stimmen" }
    idea:
      en: >-
        A failover cluster is a set of servers, called nodes, that can take over each other’s services, called
        roles. It runs only while more than half of its votes are present. This majority is its quorum. A
        witness, such as a file share, adds a vote to break ties.
      de: >-
        In einem Failovercluster können Server, die Knoten, gegenseitig ihre Dienste übernehmen, die Rollen.
        Er läuft nur, solange mehr als die Hälfte seiner Stimmen verfügbar ist. Diese Mehrheit ist sein
        Quorum. Ein Zeuge, etwa eine Dateifreigabe, verhindert mit seiner Stimme ein Patt.
    picture: { subject: [votes] }
    question:
      cites: [WS-21, WS-61]
      text:
        en: "NODE1 runs the file server role FS1 and loses power. What happens?"
        de: "NODE1 führt die Dateiserverrolle FS1 aus und verliert den Strom. Was geschieht?"
      steps: [{ fault: { kind: power, node: NODE1 } }, { wait: 3m }]
      options:
        - id: stops
          holds: [{ expect: { quorum: {}, held: false } }]
          text: { en: The cluster stops., de: Der Cluster wird beendet. }
        - id: moves
          right: true
          holds: [{ expect: { group: FS1, owner: NODE2, state: Online } }]
          text: { en: NODE2 takes over FS1., de: NODE2 übernimmt FS1. }
        - id: waits
          holds: [{ expect: { quorum: {}, held: true } }, { expect: { group: FS1, stateNot: Online } }]
          text: { en: "NODE2 runs, but FS1 waits.", de: "NODE2 läuft, aber FS1 wartet." }
      explanation:
        en: "NODE2 and the witness have two of three votes, so NODE2 starts FS1. This is a failover."
        de: >-
          NODE2 und der Zeuge haben zwei von drei Stimmen, daher startet NODE2 die Rolle. Das ist ein
          Failover.

  - id: witness
    title: { en: The witness, de: Der Zeuge }
    idea:
      en: >-
        A witness can be a shared disk, a file share or cloud storage. It has at most one vote, shown as a
        circle. For comparison, the older cluster depends entirely on one disk, its quorum disk.
      de: >-
        Als Zeuge dient ein gemeinsamer Datenträger, eine Dateifreigabe oder ein Cloudspeicher. Er hat
        höchstens eine Stimme, hier als Kreis dargestellt. Zum Vergleich: Der ältere Cluster hängt ganz von
        seinem Quorumdatenträger ab.
    thenAndNow: 2/disk/fail
    given:
      nodes: [NODE1, NODE2]
      quorum: { kind: dynamic, witness: disk }
      fileServers: [{ name: FS1, owner: NODE1 }]
    question:
      cites: [WS-21, WS-34]
      text:
        en: "The disk fails. What happens in the current cluster?"
        de: "Der Datenträger fällt aus. Was geschieht im heutigen Cluster?"
      steps: [{ fault: { kind: disk, resource: "Disk Q:" } }, { wait: 5m }]
      options:
        - id: stays
          right: true
          holds: [{ expect: { group: FS1, owner: NODE1, state: Online } }]
          text: { en: FS1 stays on NODE1., de: FS1 bleibt auf NODE1. }
        - id: moves
          holds: [{ expect: { group: FS1, owner: NODE2, state: Online } }]
          text: { en: FS1 fails over to NODE2., de: FS1 wechselt auf NODE2. }
        - id: stops
          holds: [{ expect: { quorum: {}, held: false } }]
          text: { en: The cluster stops., de: Der Cluster wird beendet. }
      explanation:
        en: >-
          Two votes remain, so users notice nothing. Until you repair the witness, however, a node failure
          would stop the cluster.
        de: >-
          Zwei Stimmen bleiben, und die Benutzer bemerken nichts. Bis Sie den Zeugen reparieren, würde aber
          ein Knotenausfall den Cluster beenden.

  - id: dynamic-quorum
    title: { en: Dynamic quorum, de: Dynamisches Quorum }
    idea:
      en: >-
        A cluster recalculates its votes after each failure that it survives. The witness votes only when the
        number of voting nodes is even. The older design, called a majority node set, always counts one vote
        per node, even for failed nodes.
      de: >-
        Ein Cluster berechnet die Stimmen nach jedem überstandenen Ausfall neu. Der Zeuge stimmt nur bei einer
        geraden Zahl stimmberechtigter Knoten mit. Das ältere Modell, der Hauptknotensatz, zählt immer eine
        Stimme pro Knoten, auch für ausgefallene.
    thenAndNow: 3/share/crash-1/crash-2
    given:
      nodes: [NODE1, NODE2, NODE3]
      quorum: { kind: dynamic, witness: share }
      fileServers: [{ name: FS1, owner: NODE1 }]
    question:
      cites: [WS-10, WS-13, WS-22]
      text:
        en: "NODE1 crashes. Minutes later, NODE2 crashes. Which crashes does the current cluster survive?"
        de: >-
          NODE1 fällt aus, einige Minuten später auch NODE2. Welche Ausfälle übersteht der heutige Cluster?
      steps: [{ fault: { kind: power, node: NODE1 } }, { wait: 5m }]
      options:
        - id: neither
          holds: [{ expect: { quorum: {}, held: false } }]
          text: { en: Neither, de: Keinen }
        - id: first
          holds:
            - { expect: { quorum: {}, held: true } }
            - { fault: { kind: power, node: NODE2 } }
            - { wait: 5m }
            - { expect: { quorum: {}, held: false } }
          text: { en: Only the first, de: Nur den ersten }
        - id: both
          right: true
          holds:
            - { fault: { kind: power, node: NODE2 } }
            - { wait: 5m }
            - { expect: { group: FS1, owner: NODE3, state: Online } }
          text: { en: Both, de: Beide }
      explanation:
        en: >-
          After the first crash, the witness gains a vote. With it, NODE3 survives the second. To try other
          failures, open Then and now in the sandbox.
        de: >-
          Nach dem ersten Ausfall erhält der Zeuge eine Stimme. Mit ihr übersteht NODE3 den zweiten. Weitere
          Ausfälle können Sie in der Sandbox unter „Damals und heute“ ausprobieren.

  - id: lost-quorum
    title: { en: Losing quorum, de: Verlust des Quorums }
    idea:
      en: >-
        Each failure is judged against the votes that existed before it. Nodes without a majority stop their
        roles, because the others might still be writing to the same disks.
      de: >-
        Maßgeblich sind immer die Stimmen vor dem Ausfall. Knoten ohne Mehrheit beenden ihre Rollen, denn die
        anderen könnten noch auf dieselben Datenträger schreiben.
    picture: { subject: [votes] }
    given:
      nodes: [NODE1, NODE2, NODE3]
      quorum: { kind: dynamic, witness: share }
      fileServers: [{ name: FS1, owner: NODE1 }]
    question:
      cites: [WS-11, WS-22, WS-37]
      text:
        en: "NODE2 and NODE3 lose power together. What happens?"
        de: "NODE2 und NODE3 verlieren gleichzeitig den Strom. Was geschieht?"
      steps: [{ fault: { kind: power, node: NODE2 } }, { fault: { kind: power, node: NODE3 } }, { wait: 3m }]
      options:
        - id: stops
          right: true
          holds: [{ expect: { quorum: {}, held: false } }]
          text: { en: The cluster stops., de: Der Cluster wird beendet. }
        - id: witness
          holds: [{ expect: { quorum: {}, held: true, forced: false } }]
          text: { en: The witness saves it., de: Der Zeuge rettet ihn. }
        - id: forced
          holds: [{ expect: { quorum: {}, forced: true } }]
          text: { en: NODE1 overrides the vote., de: NODE1 übergeht die Abstimmung. }
      explanation:
        en: >-
          NODE1 has one of three votes, and the witness has none. If you cannot repair the others, confirm
          that they are down and run `Start-ClusterNode -ForceQuorum` in PowerShell.
        de: >-
          NODE1 hat eine von drei Stimmen, der Zeuge keine. Lassen sich die anderen Knoten nicht reparieren,
          vergewissern Sie sich, dass sie aus sind, und führen Sie in PowerShell `Start-ClusterNode
          -ForceQuorum` aus.

  - id: drain
    title: { en: Drain and quarantine, de: Rollenausgleich und Quarantäne }
    idea:
      en: >-
        Before you update a node, run `Suspend-ClusterNode -Drain`. This pauses the node and moves its roles
        away. It stays paused, even after a restart, until you resume it. The cluster itself quarantines a
        node that drops out three times in an hour. Fix the cause, and then run `Start-ClusterNode
        -ClearQuarantine`.
      de: >-
        Führen Sie vor einem Update `Suspend-ClusterNode -Drain` aus. Das hält den Knoten an und verschiebt
        seine Rollen. Er bleibt auch nach einem Neustart angehalten, bis Sie ihn fortsetzen. Fällt ein Knoten
        dreimal in einer Stunde aus, stellt der Cluster ihn unter Quarantäne. Beheben Sie die Ursache, und
        führen Sie dann `Start-ClusterNode -ClearQuarantine` aus.
    picture:
      sketch:
        title: { en: Two reasons why a node hosts no roles, de: Zwei Gründe für einen Knoten ohne Rollen }
        connect: arrows
        rows:
          - - text: { en: Planned update, de: Geplantes Update }
            - text: { en: Three failures in an hour, de: Drei Ausfälle in einer Stunde }
          - - { text: { en: Drain, de: Rollenausgleich }, tone: warning }
            - { text: { en: Quarantine, de: Quarantäne }, tone: alarm }
          - - { text: { en: You resume the node, de: Sie setzen den Knoten fort }, tone: good }
            - text: { en: You clear the quarantine, de: Sie heben die Quarantäne auf }
              detail: { en: Or it ends after two hours, de: Oder sie endet nach zwei Stunden }
              tone: good

check:
  - id: recount
    taughtBy: dynamic-quorum
    given:
      nodes: [NODE1, NODE2, NODE3, NODE4]
      quorum: { kind: dynamic, witness: cloud }
      fileServers: [{ name: FS1, owner: NODE1 }]
    question:
      cites: [WS-13, WS-23]
      text:
        en: >-
          A cluster has four nodes and a cloud witness. NODE4 fails. How many votes does the cluster count in
          total a few minutes later?
        de: >-
          Ein Cluster hat vier Knoten und einen Cloudzeugen. NODE4 fällt aus. Wie viele Stimmen zählt der
          Cluster einige Minuten später insgesamt?
      steps: [{ fault: { kind: power, node: NODE4 } }, { wait: 3m }]
      options:
        - id: three
          right: true
          holds: [{ expect: { quorum: {}, votes: 3 } }]
          text: { en: "3", de: "3" }
        - id: four
          holds: [{ expect: { quorum: {}, votes: 4 } }]
          text: { en: "4", de: "4" }
        - id: five
          holds: [{ expect: { quorum: {}, votes: 5 } }]
          text: { en: "5", de: "5" }
      explanation:
        en: "NODE4 loses its vote. Three voting nodes are an odd number, so the witness loses its vote too."
        de: >-
          NODE4 verliert seine Stimme. Da drei Knoten eine ungerade Zahl sind, verliert auch der Zeuge seine
          Stimme.

  - id: witness-and-node
    taughtBy: witness
    question:
      cites: [WS-11, WS-21]
      text:
        en: >-
          A two-node cluster runs FS1 on NODE1. A power failure takes down NODE2 and the file share witness at
          the same time. What happens?
        de: >-
          Ein Cluster mit zwei Knoten führt FS1 auf NODE1 aus. Ein Stromausfall trifft gleichzeitig NODE2 und
          den Dateifreigabezeugen. Was geschieht?
      steps: [{ fault: { kind: witness } }, { fault: { kind: power, node: NODE2 } }, { wait: 5m }]
      options:
        - id: recount
          holds:
            - { expect: { group: FS1, owner: NODE1, state: Online } }
            - { expect: { quorum: {}, votes: 1 } }
          text: { en: NODE1 continues with the only vote., de: NODE1 läuft mit der einzigen Stimme weiter. }
        - id: forced
          holds: [{ expect: { quorum: {}, forced: true } }]
          text: { en: NODE1 forces quorum automatically., de: NODE1 erzwingt automatisch das Quorum. }
        - id: stops
          right: true
          holds: [{ expect: { quorum: {}, held: false } }, { expect: { group: FS1, stateNot: Online } }]
          text: { en: NODE1 stops FS1 and waits for votes., de: NODE1 beendet FS1 und wartet auf Stimmen. }
      explanation:
        en: >-
          NODE1 has only one of three votes. Place the witness where no single failure can affect both it and
          a node.
        de: >-
          NODE1 hat nur eine von drei Stimmen. Platzieren Sie den Zeugen so, dass kein einzelner Ausfall ihn
          und einen Knoten zugleich trifft.

  - id: last-node
    taughtBy: lost-quorum
    given:
      nodes: [NODE1, NODE2, NODE3]
      quorum: { kind: dynamic, witness: cloud }
      fileServers: [{ name: FS1, owner: NODE1 }]
    before:
      - { fault: { kind: power, node: NODE1 } }
      - { fault: { kind: power, node: NODE2 } }
      - { wait: 3m }
      - { stopService: NODE3 }
    question:
      cites: [WS-22, WS-37, WS-39]
      text:
        en: >-
          A fire has destroyed two of three nodes at the same time. You have stopped the Cluster service on
          NODE3. Which command on NODE3 restores FS1?
        de: >-
          Ein Brand hat zwei von drei Knoten gleichzeitig zerstört. Sie haben den Clusterdienst auf NODE3
          beendet. Welcher Befehl auf NODE3 stellt FS1 wieder bereit?
      goal: [{ wait: 5m }, { expect: { group: FS1, owner: NODE3, state: Online } }]
      options:
        - id: plain
          do: [{ run: { line: Start-ClusterNode -Name NODE3, on: NODE3 } }]
          text: { en: "`Start-ClusterNode -Name NODE3`", de: "`Start-ClusterNode -Name NODE3`" }
        - id: force
          right: true
          do: [{ run: { line: Start-ClusterNode -ForceQuorum, on: NODE3 } }]
          text: { en: "`Start-ClusterNode -ForceQuorum`", de: "`Start-ClusterNode -ForceQuorum`" }
        - id: prevent
          do: [{ run: { line: Start-ClusterNode -PreventQuorum, on: NODE3 } }]
          text: { en: "`Start-ClusterNode -PreventQuorum`", de: "`Start-ClusterNode -PreventQuorum`" }
      explanation:
        en: >-
          Only `-ForceQuorum` starts a cluster without a majority. With the other commands, NODE3 waits for
          nodes that will not return.
        de: >-
          Nur `-ForceQuorum` startet einen Cluster ohne Mehrheit. Bei den anderen Befehlen wartet NODE3 auf
          Knoten, die nicht zurückkehren.

  - id: after-restart
    taughtBy: drain
    question:
      cites: [WS-53, WS-56]
      text:
        en: "NODE1 hosts FS1. You drain NODE1 and restart it. What is its state afterward?"
        de: >-
          NODE1 hostet FS1. Sie gleichen die Rollen von NODE1 aus und starten ihn neu. Welchen Status hat er
          danach?
      steps:
        - { run: { line: Suspend-ClusterNode NODE1 -Drain, on: NODE1 } }
        - { wait: 2m }
        - { reboot: NODE1 }
        - { wait: 8m }
      options:
        - id: back
          holds:
            - { expect: { node: NODE1, state: Up } }
            - { expect: { group: FS1, owner: NODE1, state: Online } }
          text: { en: "Up, and hosting FS1 again", de: "Bereit, wieder mit FS1" }
        - id: up
          holds:
            - { expect: { node: NODE1, state: Up } }
            - { expect: { group: FS1, owner: NODE2, state: Online } }
          text: { en: "Up, without any roles", de: "Bereit, aber ohne Rollen" }
        - id: paused
          right: true
          holds:
            - { expect: { node: NODE1, state: Paused } }
            - { expect: { group: FS1, owner: NODE2, state: Online } }
          text: { en: "Paused, without roles", de: "Angehalten, ohne Rollen" }
      explanation:
        en: >-
          A restart does not end the pause. NODE1 cannot take over a role until you run `Resume-ClusterNode`.
        de: >-
          Ein Neustart ändert nichts daran, dass der Knoten angehalten ist. Erst nach `Resume-ClusterNode`
          kann NODE1 wieder Rollen übernehmen.

  - id: repeated-crashes
    taughtBy: drain
    given:
      nodes: [NODE1, NODE2, NODE3, NODE4]
      quorum: { kind: dynamic, witness: share }
      fileServers: [{ name: FS1, owner: NODE1 }]
    question:
      cites: [WS-48, WS-49]
      text:
        en: >-
          The Cluster service on NODE4 crashes three times in 20 minutes, and then runs reliably. All settings
          have their defaults. If you do nothing, when does NODE4 rejoin?
        de: >-
          Der Clusterdienst auf NODE4 stürzt in 20 Minuten dreimal ab und läuft danach stabil. Es gelten die
          Standardeinstellungen. Wann tritt NODE4 ohne Ihr Zutun wieder bei?
      steps:
        - { fault: { kind: serviceCrash, node: NODE4 } }
        - { wait: 10m }
        - { fault: { kind: serviceCrash, node: NODE4 } }
        - { wait: 10m }
        - { fault: { kind: serviceCrash, node: NODE4 } }
        - { wait: 15m }
      options:
        - id: soon
          holds: [{ expect: { node: NODE4, state: Up } }]
          text: { en: Within a few minutes, de: Nach wenigen Minuten }
        - id: later
          right: true
          holds:
            - { wait: 90m }
            - { expect: { node: NODE4, stateNot: Up } }
            - { wait: 30m }
            - { expect: { node: NODE4, state: Up } }
          text: { en: After two hours, de: Nach zwei Stunden }
        - id: never
          holds: [{ wait: 180m }, { expect: { node: NODE4, stateNot: Up } }]
          text: { en: Not at all, de: Gar nicht }
      explanation:
        en: >-
          The third crash quarantines NODE4 for two hours. To bring it back sooner, run `Start-ClusterNode
          -ClearQuarantine`.
        de: >-
          Nach dem dritten Absturz steht NODE4 zwei Stunden unter Quarantäne. Mit `Start-ClusterNode
          -ClearQuarantine` holen Sie ihn früher zurück.

today:
  same:
    en: >-
      Windows Server 2016 through 2025 use the votes, witnesses and cmdlets that you practiced here, whichever
      roles the cluster runs.
    de: >-
      Windows Server 2016 bis 2025 verwenden die hier geübten Stimmen, Zeugen und Cmdlets, unabhängig von den
      Rollen des Clusters.
  different:
    en: >-
      Production clusters also offer graphical tools, Cluster Shared Volumes and Cluster-Aware Updating, and
      often host virtual machines. The simulator omits these.
    de: >-
      Produktive Cluster bieten außerdem grafische Werkzeuge, freigegebene Clustervolumes und clusterfähiges
      Aktualisieren und hosten oft virtuelle Computer. Der Simulator bildet das nicht ab.
