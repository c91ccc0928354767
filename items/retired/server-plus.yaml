items:
  - id: second-heartbeat-path
    objective: server-plus.availability
    point: heartbeat-paths
    cites: [W-41, W-42]
    handbook: networks
    given:
      nodes: [A, B]
      groups: [{ name: Files, owner: A, resources: [{ name: Data, type: Physical Disk }] }]
      networks: { public: { role: client }, private: { role: internal } }
    goal:
      - { wait: 2m }
      - { fault: { kind: part, part: A/nic2/cable } }
      - { wait: 2m }
      - { expect: { node: A, state: Up } }
      - { expect: { node: B, state: Up } }
    options:
      - { id: both, right: true, do: [{ set: { network: public, role: all } }] }
      - { id: clients, do: [{ set: { network: private, role: all } }] }
      - { id: threshold, do: [{ set: { group: Files, failover: { threshold: 20 } } }] }
      - { id: checks, do: [{ set: { resource: Data, isAlive: 10m } }] }
    text:
      en:
        question: >-
          Two cluster nodes are connected to a client network and to a private link. Only the private link
          carries heartbeats. When its cable was pulled by mistake, a healthy node was removed from the
          cluster.

          You need to keep both nodes in the cluster even if that link fails again. What should you do?
        options:
          both: Send heartbeats over both of the networks.
          clients: Allow client traffic on the private link.
          threshold: Raise the number of permitted failovers.
          checks: Check the shared disk's health less often.
        why:
          both: >-
            With two independent paths, the nodes can distinguish a failed link from a failed partner.
          clients: The heartbeats would still have only one path.
          threshold: This limit applies to services. It does not affect which nodes are members.
          checks: Resource health checks are separate from the heartbeats between nodes.
      de:
        question: >-
          Zwei Clusterknoten sind mit einem Clientnetzwerk und über eine private Leitung verbunden. Nur diese
          überträgt Taktsignale. Als ihr Kabel versehentlich gezogen wurde, schied ein intakter Knoten aus dem
          Cluster aus.

          Beide Knoten müssen auch beim nächsten Ausfall dieser Leitung im Cluster bleiben. Was tun Sie?
        options:
          both: Die Taktsignale über beide Netzwerke senden
          clients: Clientverkehr über die private Leitung zulassen
          threshold: Die Zahl der zulässigen Failover erhöhen
          checks: Den gemeinsamen Datenträger seltener prüfen lassen
        why:
          both: >-
            Mit zwei unabhängigen Wegen können die Knoten eine defekte Leitung von einem ausgefallenen Partner
            unterscheiden.
          clients: Die Taktsignale hätten weiterhin nur einen Weg.
          threshold: >-
            Diese Grenze gilt für Dienste. Auf die Mitgliedschaft der Knoten wirkt sie sich nicht aus.
          checks: Die Zustandsprüfung von Ressourcen ist von den Taktsignalen der Knoten unabhängig.

  - id: lost-shopping-carts
    objective: server-plus.availability
    cites: [B-130]
    handbook: affinity
    options: [{ id: affinity, right: true }, { id: round-robin }, { id: health }, { id: weights }]
    text:
      en:
        question: >-
          A web store keeps each shopping cart in the memory of the web server. Since you added a second
          server and a load balancer, carts appear to empty at random.

          You need to fix this while using both servers, and you cannot change the application. What should
          you configure?
        options:
          affinity: Affinity by client address
          round-robin: Round-robin distribution
          health: More frequent health checks
          weights: Equal server weights
        why:
          affinity: >-
            Affinity, also called session persistence, keeps sending a client to the server that holds its
            cart.
          round-robin: >-
            Successive connections would go to different servers, which is what causes the problem.
          health: Both servers are healthy. Each simply lacks the other's sessions.
          weights: Weights determine how much traffic a server receives, not which clients it serves.
      de:
        question: >-
          Ein Webshop hält jeden Warenkorb im Arbeitsspeicher des Webservers. Seit Sie einen zweiten Server
          und einen Lastenausgleich ergänzt haben, sind Warenkörbe scheinbar zufällig leer.

          Sie müssen das beheben und beide Server nutzen, können die Anwendung aber nicht ändern. Was
          konfigurieren Sie?
        options:
          affinity: Affinität nach Clientadresse
          round-robin: Verteilung per Round Robin
          health: Häufigere Zustandsprüfungen
          weights: Gleiche Servergewichte
        why:
          affinity: >-
            Die Affinität, auch Sitzungspersistenz genannt, leitet einen Client stets zu dem Server, der
            seinen Warenkorb hält.
          round-robin: >-
            Aufeinanderfolgende Verbindungen gingen an verschiedene Server. Genau das verursacht den Fehler.
          health: Beide Server sind intakt. Sie kennen lediglich die Sitzungen des anderen nicht.
          weights: >-
            Gewichte bestimmen, wie viel Verkehr ein Server erhält, nicht aber, welche Clients er bedient.

  - id: store-backups-off-site
    objective: server-plus.backup
    cites: [S-9]
    handbook: backup-methods
    options: [{ id: distant, right: true }, { id: neighbor }, { id: floor }, { id: offline }]
    text:
      en:
        question: >-
          A company has one building, which stands near a river. Its servers are backed up to a disk appliance
          in the same rack.

          You need to be able to recover the data even if a flood or fire destroys the building. Where should
          you keep a second copy?
        options:
          distant: In a provider's vault in another region
          neighbor: In the basement of the building next door
          floor: On a second appliance on the top floor
          offline: On offline tapes in the server room
        why:
          distant: >-
            An off-site copy must be far enough away that the same event cannot destroy both copies.
          neighbor: This is off-site, but exposed to the same flood.
          floor: This might escape a flood, but not the loss of the building.
          offline: Offline media resist malware, but would be destroyed with the servers.
      de:
        question: >-
          Ein Unternehmen hat ein einziges Gebäude, das an einem Fluss liegt. Die Server werden auf ein
          Plattensystem im selben Rack gesichert.

          Die Daten müssen auch dann wiederherstellbar sein, wenn Hochwasser oder Feuer das Gebäude zerstört.
          Wo bewahren Sie eine zweite Kopie auf?
        options:
          distant: Bei einem Dienstleister in einer anderen Region
          neighbor: Im Keller des unmittelbaren Nachbargebäudes
          floor: Auf einem zweiten Plattensystem im Dachgeschoss
          offline: Auf entnommenen Bändern im Serverraum selbst
        why:
          distant: >-
            Eine ausgelagerte Kopie muss so weit entfernt sein, dass dasselbe Ereignis nicht beide Kopien
            zerstört.
          neighbor: Die Kopie ist zwar ausgelagert, aber demselben Hochwasser ausgesetzt.
          floor: Das übersteht vielleicht ein Hochwasser, nicht aber den Verlust des Gebäudes.
          offline: >-
            Entnommene Medien sind vor Schadsoftware sicher, würden aber mit den Servern zerstört.

  - id: common-storage-path-fault
    objective: server-plus.hardware-faults
    cites: [HW-21, HW-22]
    handbook: hardware-repair
    given:
      nodes: [A, B]
      groups: [{ name: Files, owner: A, resources: [{ name: Data, type: Physical Disk }] }]
    steps: [{ fault: { kind: part, part: ARRAY/controllerB } }, { wait: 1m }]
    goal:
      - { wait: 10m }
      - { fault: { kind: part, part: A/hba1/cable } }
      - { fault: { kind: part, part: B/hba1/cable } }
      - { wait: 2m }
      - { expect: { disk: Data, seenBy: [A, B] } }
    options:
      - id: controller
        right: true
        do: [{ takeOut: ARRAY/controllerB }, { fit: { part: ARRAY/controllerB } }]
      - { id: other, do: [{ takeOut: ARRAY/controllerA }, { fit: { part: ARRAY/controllerA } }] }
      - id: cables
        do:
          - { takeOut: A/hba2/cable }
          - { fit: { part: A/hba2/cable } }
          - { takeOut: B/hba2/cable }
          - { fit: { part: B/hba2/cable } }
      - { id: battery, do: [{ takeOut: ARRAY/battery }, { fit: { part: ARRAY/battery } }] }
    text:
      en:
        question: >-
          Two servers each have one path through switch 1 to array controller A, and one through switch 2 to
          controller B. Both lose their second path at the same moment. All HBAs have a link, but the array's
          port on switch 2 is dark, even with a new cable in another switch port.

          You need to restore redundancy with the fewest parts. What should you replace?
        options:
          controller: Controller B
          other: Controller A
          cables: The cables from the servers to switch 2
          battery: The array's cache battery
        why:
          controller: Both lost paths end there, and you have ruled out the cable and the switch port.
          other: It serves the only remaining paths. Removing it disconnects both servers.
          cables: These cables have a link, and two cables rarely fail at the same moment.
          battery: A failed battery slows writes but does not take a port offline.
      de:
        question: >-
          Zwei Server haben je einen Pfad über Switch 1 zu Speichercontroller A und einen über Switch 2 zu
          Controller B. Beide verlieren gleichzeitig den zweiten Pfad. Alle HBAs haben einen Link, das
          Speichersystem an Switch 2 jedoch nicht, auch nicht mit neuem Kabel an einem anderen Switchport.

          Sie müssen die Redundanz mit möglichst wenigen Teilen wiederherstellen. Was tauschen Sie?
        options:
          controller: Controller B
          other: Controller A
          cables: Die Kabel von den Servern zu Switch 2
          battery: Den Cache-Akku des Speichersystems
        why:
          controller: >-
            Beide verlorenen Pfade enden dort, und Kabel und Switchport haben Sie ausgeschlossen.
          other: >-
            Über ihn laufen die einzigen verbliebenen Pfade. Ohne ihn verlieren beide Server den Zugriff.
          cables: Diese Kabel haben einen Link, und zwei Kabel fallen selten im selben Moment aus.
          battery: Ein defekter Akku bremst Schreibvorgänge, legt aber keinen Port still.

  - id: rack-recirculation
    objective: server-plus.racks
    cites: [S-2]
    handbook: racks
    options: [{ id: blanking, right: true }, { id: spread }, { id: door }, { id: reverse }]
    text:
      en:
        question: >-
          After several servers were removed from a rack, the remaining ones report higher inlet temperatures.
          The air in the cold aisle is as cool as before, and the rack now has several open gaps.

          You need to correct the cause without using more energy. What should you do?
        options:
          blanking: Cover the gaps with panels.
          spread: Space the servers evenly.
          door: Install a solid rear door.
          reverse: Turn every second server around.
        why:
          blanking: >-
            Hot exhaust air flows forward through open rack units. Blanking panels make the servers draw from
            the cold aisle again.
          spread: >-
            Servers are cooled from front to rear and need no space between them. Each gap lets hot air return.
          door: A solid door traps the exhaust air in the rack.
          reverse: The reversed servers would draw from the hot aisle and blow into the cold one.
      de:
        question: >-
          Nach dem Ausbau mehrerer Server melden die übrigen Server im Rack höhere Ansaugtemperaturen. Die
          Luft im Kaltgang ist unverändert kühl, und im Rack sind nun mehrere Höheneinheiten offen.

          Sie müssen die Ursache beheben, ohne mehr Energie zu verbrauchen. Was tun Sie?
        options:
          blanking: Die Lücken mit Blenden abdecken
          spread: Die Server gleichmäßig verteilen
          door: Eine geschlossene Rücktür einbauen
          reverse: Jeden zweiten Server umdrehen
        why:
          blanking: >-
            Durch offene Höheneinheiten strömt warme Abluft nach vorn. Mit Blindblenden saugen die Server
            wieder Luft aus dem Kaltgang an.
          spread: >-
            Server werden von vorn nach hinten gekühlt und brauchen keinen Abstand. Durch jede Lücke strömt
            warme Luft zurück.
          door: Eine geschlossene Tür staut die Abluft im Rack.
          reverse: Die umgedrehten Server würden aus dem Warmgang ansaugen und in den Kaltgang blasen.

  - id: service-servers-on-rails
    kind: multiple
    objective: server-plus.racks
    cites: [S-1]
    handbook: racks
    options:
      - { id: stabilize, right: true }
      - { id: single, right: true }
      - { id: counterweight }
      - { id: support }
      - { id: panels }
    text:
      en:
        question: >-
          You plan to add memory to three heavy servers that are mounted on sliding rails in a freestanding
          rack. The rack stands on its casters, and a UPS is installed at the bottom.

          The rack must not tip while you work. Which two precautions should you take? (Choose two.)
        options:
          stabilize: Lower the leveling feet and attach the stabilizers.
          single: Extend one server at a time.
          counterweight: Move the UPS above the servers as a counterweight.
          support: Extend the lowest server to support the others.
          panels: Remove the rear door to reduce the weight.
        why:
          stabilize: >-
            The feet keep the rack from rolling, and the stabilizers support it when weight moves forward.
          single: Each extended server moves the center of gravity toward the front edge.
          counterweight: This raises the center of gravity. The heaviest equipment belongs at the bottom.
          support: >-
            Rails are not designed for additional loads, and a second extended server makes tipping more
            likely.
          panels: Less weight at the rear does nothing to stop the rack from tipping forward.
      de:
        question: >-
          Sie möchten den Arbeitsspeicher von drei schweren Servern erweitern, die auf Auszugsschienen in
          einem frei stehenden Rack montiert sind. Das Rack steht auf seinen Rollen, und ganz unten ist eine
          USV eingebaut.

          Das Rack darf bei der Arbeit nicht kippen. Welche zwei Vorkehrungen treffen Sie? (Wählen Sie zwei
          Antworten.)
        options:
          stabilize: Die Stellfüße absenken und den Kippschutz montieren
          single: Jeweils einen einzigen Server herausziehen
          counterweight: Die USV als Gegengewicht über den Servern einbauen
          support: Den untersten Server als Stütze herausziehen
          panels: Die Rücktür aushängen, um Gewicht zu sparen
        why:
          stabilize: >-
            Die Füße verhindern das Wegrollen, und der Kippschutz stützt das Rack, wenn sich Gewicht nach vorn
            verlagert.
          single: Jeder ausgezogene Server verlagert den Schwerpunkt zur Vorderkante.
          counterweight: Das hebt den Schwerpunkt an. Die schwersten Geräte gehören nach unten.
          support: >-
            Die Schienen sind nicht für Zusatzlasten ausgelegt, und ein zweiter ausgezogener Server erhöht die
            Kippgefahr.
          panels: Weniger Gewicht auf der Rückseite verhindert nicht, dass das Rack nach vorn kippt.

  - id: replicate-without-data-loss
    objective: server-plus.recovery
    point: replication-mode
    cites: [S-13]
    handbook: backup-methods
    options: [{ id: synchronous, right: true }, { id: asynchronous }, { id: logs }, { id: local }]
    text:
      en:
        question: >-
          A payment system has a second data center 10 km away, connected by a fast link with low latency.

          You need to ensure that no confirmed transaction is lost, even if the primary data center is
          destroyed without warning. What should you use?
        options:
          synchronous: Synchronous replication
          asynchronous: Continuous asynchronous replication
          logs: Transaction log shipping once a minute
          local: A mirror within the primary data center
        why:
          synchronous: >-
            A write is confirmed only after both sites have stored it, which allows an RPO of zero.
          asynchronous: Writes are confirmed before they reach the replica, so the latest ones can be lost.
          logs: Up to a minute of transactions would exist only at the destroyed site.
          local: Both copies would be destroyed together.
      de:
        question: >-
          Für ein Zahlungssystem gibt es ein zweites Rechenzentrum in 10 km Entfernung, das über eine schnelle
          Leitung mit geringer Latenz angebunden ist.

          Auch wenn das erste Rechenzentrum ohne Vorwarnung zerstört wird, darf keine bestätigte Transaktion
          verloren gehen. Was setzen Sie ein?
        options:
          synchronous: Synchrone Replikation
          asynchronous: Fortlaufende asynchrone Replikation
          logs: Minütlicher Versand der Transaktionsprotokolle
          local: Ein Spiegel im ersten Rechenzentrum
        why:
          synchronous: >-
            Ein Schreibvorgang wird erst bestätigt, wenn beide Standorte ihn gespeichert haben. Das ermöglicht
            ein RPO von null.
          asynchronous: >-
            Schreibvorgänge werden bestätigt, bevor sie das Replikat erreichen. Die letzten können verloren
            gehen.
          logs: Die Transaktionen von bis zu einer Minute lägen nur am zerstörten Standort.
          local: Beide Kopien würden zugleich zerstört.

  - id: script-stops-on-error
    objective: server-plus.scripting
    cites: [WS-54, WS-56]
    handbook: drain
    options: [{ id: stop, right: true }, { id: log }, { id: pause }, { id: order }]
    text:
      en:
        question: >-
          A script drains, updates, restarts and resumes each node of a cluster. Last night, a drain reported
          an error. The script restarted that node anyway, and a file server went offline.

          You need to prevent this kind of outage. How should you change the script?
        options:
          stop: End the script if any step fails.
          log: Write every error to a log file.
          pause: Wait five minutes before each restart.
          order: Process the nodes in reverse order.
        why:
          stop: A restart is safe only after a successful drain, so the script must not continue without one.
          log: A log explains the outage afterward, but does not prevent it.
          pause: A role that could not move is still on the node five minutes later.
          order: The drain can fail on any node, whatever its position in the loop.
      de:
        question: >-
          Ein Skript gleicht die Rollen jedes Clusterknotens aus, aktualisiert ihn, startet ihn neu und setzt
          ihn fort. Letzte Nacht meldete ein Rollenausgleich einen Fehler. Das Skript startete den Knoten
          trotzdem neu, und ein Dateiserver fiel aus.

          Sie müssen solche Ausfälle verhindern. Wie ändern Sie das Skript?
        options:
          stop: Bei jedem Fehler das Skript beenden
          log: Jeden Fehler in eine Datei schreiben
          pause: Vor jedem Neustart fünf Minuten warten
          order: Die Reihenfolge der Knoten umkehren
        why:
          stop: >-
            Ein Neustart ist nur nach einem erfolgreichen Rollenausgleich sicher. Ohne ihn darf das Skript
            nicht weiterlaufen.
          log: Ein Protokoll erklärt den Ausfall im Nachhinein, verhindert ihn aber nicht.
          pause: Eine Rolle, die nicht wechseln konnte, läuft auch fünf Minuten später auf dem Knoten.
          order: Der Rollenausgleich kann auf jedem Knoten scheitern, gleich an welcher Stelle der Schleife.

  - id: script-waits-for-a-state
    objective: server-plus.scripting
    cites: [WS-54]
    handbook: drain
    options: [{ id: while, right: true }, { id: once }, { id: each }, { id: fixed }]
    text:
      en:
        question: >-
          A script starts to drain a node. The command returns immediately, but the drain takes between ten
          seconds and ten minutes. You can query its status.

          You need the script to continue as soon as the drain has ended. Which construct should you use?
        options:
          while: A while loop with a status query
          once: An if statement that tests the status
          each: A foreach statement that lists the nodes
          fixed: A fixed delay of ten seconds
        why:
          while: The loop repeats the test for as long as the drain is in progress.
          once: An if statement tests its condition only once, and does not wait.
          each: This loop runs once for each node, regardless of the status.
          fixed: The script would continue too early whenever the drain takes longer.
      de:
        question: >-
          Ein Skript startet den Rollenausgleich eines Knotens. Der Befehl kehrt sofort zurück, der Vorgang
          dauert aber zwischen zehn Sekunden und zehn Minuten. Seinen Status können Sie abfragen.

          Das Skript soll weiterlaufen, sobald der Vorgang beendet ist. Welches Konstrukt verwenden Sie?
        options:
          while: Eine while-Schleife mit Statusabfrage
          once: Eine if-Anweisung, die den Status prüft
          each: Eine foreach-Anweisung, die alle Knoten auflistet
          fixed: Eine feste Wartezeit von zehn Sekunden
        why:
          while: Die Schleife wiederholt die Prüfung, solange der Rollenausgleich läuft.
          once: Eine if-Anweisung prüft ihre Bedingung nur einmal und wartet nicht.
          each: Diese Schleife läuft einmal pro Knoten, unabhängig vom Status.
          fixed: Dauert der Rollenausgleich länger, läuft das Skript zu früh weiter.

  - id: script-omits-a-step
    objective: server-plus.scripting
    cites: [WS-53, WS-56]
    handbook: drain
    given:
      nodes: [A, B, C]
      quorum: { kind: dynamic, witness: share }
      fileServers: [{ name: Files, owner: C }]
    steps: [{ pause: A }, { pause: B }, { wait: 1m }]
    exhibit: { kind: command, node: C, run: [Get-ClusterNode] }
    goal:
      - { run: { line: Suspend-ClusterNode C -Drain -Wait, on: C } }
      - { wait: 1m }
      - { expect: { group: Files, owner: B, state: Online } }
    options:
      - { id: resume, right: true, do: [{ run: { line: Resume-ClusterNode B, on: C } }] }
      - { id: validate, do: [{ run: { line: Test-Cluster, on: C } }, { wait: 10m }] }
      - { id: again, do: [{ reboot: B }, { wait: 10m }] }
      - { id: wait, do: [{ wait: 5m }] }
    text:
      en:
        question: >-
          For each of three nodes, a script's loop pauses and drains the node, updates it, restarts it and
          waits until it has rejoined. The first two passes succeed. In the third, no node accepts the roles.

          Which step is missing at the end of the loop?
        exhibit: The nodes before the third pass
        options:
          resume: Resume the updated node.
          validate: Validate the whole cluster.
          again: Restart the node again.
          wait: Wait five more minutes.
        why:
          resume: A node is still paused after its restart, and a paused node accepts no roles.
          validate: Validation reports paused nodes, but does not change them.
          again: A restart does not end the pause.
          wait: A pause does not expire.
      de:
        question: >-
          Die Schleife eines Skripts hält nacheinander drei Knoten mit Rollenausgleich an, aktualisiert sie,
          startet sie neu und wartet auf ihren Beitritt. Zwei Durchläufe gelingen. Im dritten übernimmt kein
          Knoten die Rollen.

          Welcher Schritt fehlt am Ende der Schleife?
        exhibit: Die Knoten vor dem dritten Durchlauf
        options:
          resume: Den Knoten fortsetzen
          validate: Den Cluster validieren
          again: Den Knoten erneut starten
          wait: Fünf Minuten länger warten
        why:
          resume: Ein Knoten ist auch nach dem Neustart angehalten und übernimmt deshalb keine Rollen.
          validate: Die Validierung meldet angehaltene Knoten, ändert aber nichts an ihnen.
          again: Ein Neustart hebt das Anhalten nicht auf.
          wait: Das Anhalten endet nicht von selbst.

  - id: raid-for-any-two-failures
    objective: server-plus.storage
    point: raid-tolerance
    cites: [HW-2, HW-3, HW-17]
    handbook: hardware-repair
    given:
      nodes: [A, B]
      spareDisks: [new, new, new, new]
      raid:
        - { disk: 2, level: 5, drives: 3 }
        - { disk: 3, level: 6, drives: 4 }
        - { disk: 4, level: 1+0, drives: 4 }
        - { disk: 5, level: 0, drives: 2 }
      hotSpares: [72GB]
    steps:
      - { fault: { kind: part, part: ARRAY/bay1 } }
      - { fault: { kind: part, part: ARRAY/bay2 } }
      - { fault: { kind: part, part: ARRAY/bay4 } }
      - { fault: { kind: part, part: ARRAY/bay5 } }
      - { fault: { kind: part, part: ARRAY/bay8 } }
      - { fault: { kind: part, part: ARRAY/bay9 } }
      - { fault: { kind: part, part: ARRAY/bay12 } }
      - { fault: { kind: part, part: ARRAY/bay13 } }
      - { wait: 1m }
    options:
      - { id: five, holds: [{ expect: { raid: 2, stateNot: Failed } }] }
      - { id: six, right: true, holds: [{ expect: { raid: 3, stateNot: Failed } }] }
      - { id: ten, holds: [{ expect: { raid: 4, stateNot: Failed } }] }
      - { id: zero, holds: [{ expect: { raid: 5, stateNot: Failed } }] }
    text:
      en:
        question: >-
          You are configuring four identical drives for an archive server at a remote site, where a technician
          can take days to arrive.

          You need to keep the data available even if any two drives fail at the same time. Which
          configuration should you use?
        options:
          five: RAID 5 with a hot spare
          six: RAID 6
          ten: RAID 10
          zero: RAID 0
        why:
          five: >-
            The spare protects nothing until its rebuild has finished, so two simultaneous failures can
            destroy the set.
          six: >-
            Two independent parity blocks per stripe let the controller reconstruct any two drives.
          ten: RAID 10 survives two failures only if they are in different mirrored pairs.
          zero: Striping has no redundancy. The first failure destroys the set.
      de:
        question: >-
          Sie richten vier gleiche Laufwerke für einen Archivserver ein. Bis ein Techniker den abgelegenen
          Standort erreicht, können Tage vergehen.

          Die Daten müssen auch dann verfügbar bleiben, wenn zwei beliebige Laufwerke gleichzeitig ausfallen.
          Welche Konfiguration wählen Sie?
        options:
          five: RAID 5 mit Hot-Spare
          six: RAID 6
          ten: RAID 10
          zero: RAID 0
        why:
          five: >-
            Das Hot-Spare schützt erst nach dem Rebuild. Zwei gleichzeitige Ausfälle können den Verbund daher
            zerstören.
          six: >-
            Mit zwei unabhängigen Paritätsblöcken je Stripe kann der Controller zwei beliebige Laufwerke
            rekonstruieren.
          ten: RAID 10 übersteht zwei Ausfälle nur, wenn sie verschiedene Spiegelpaare betreffen.
          zero: Striping bietet keine Redundanz. Schon der erste Ausfall zerstört den Verbund.

  - id: controller-swap-with-dead-path
    objective: server-plus.storage
    cites: [HW-21, HW-22]
    handbook: hardware-repair
    given:
      nodes: [A, B]
      groups: [{ name: Files, owner: A, resources: [{ name: Data, type: Physical Disk }] }]
    steps: [{ fault: { kind: part, part: A/hba2/cable } }, { wait: 1m }]
    goal:
      - { wait: 5m }
      - { takeOut: ARRAY/controllerA }
      - { always: { for: 5m, expect: { group: Files, state: Online } } }
      - { expect: { group: Files, owner: A } }
    options:
      - id: repair
        right: true
        do: [{ takeOut: A/hba2/cable }, { fit: { part: A/hba2/cable } }]
      - { id: force, do: [{ takeOut: A/hba1/cable }] }
      - id: reseat
        do: [{ takeOut: ARRAY/controllerB }, { fit: { part: ARRAY/controllerB, same: true } }]
      - { id: mask, do: [{ mask: { disk: Data } }] }
    text:
      en:
        question: >-
          A server uses multipath I/O. HBA 1 leads to controller A of its array, and HBA 2 leads to controller
          B. The cable of HBA 2 is broken. The vendor has recalled controller A, which is hot-swappable.

          You need to replace the controller while the server keeps access to its disks. What should you do
          first?
        options:
          repair: Repair the connection of HBA 2, and then verify it.
          force: Unplug the cable of HBA 1 to force a path failover.
          reseat: Reseat controller B so that it takes over the disks.
          mask: Remove the LUN masking from the server's disks.
        why:
          repair: A second controller helps only those servers that have a working path to it.
          force: There is no other working path, so the server loses its disks immediately.
          reseat: Controller B is healthy, but the server still cannot reach it.
          mask: Masking controls permission and cannot make up for a broken cable.
      de:
        question: >-
          Ein Server verwendet Multipath-E/A. HBA 1 führt zu Controller A des Speichersystems, HBA 2 zu
          Controller B. Das Kabel von HBA 2 ist defekt. Der Hersteller hat den Hot-Swap-fähigen Controller A
          zurückgerufen.

          Beim Austausch des Controllers muss der Server den Zugriff auf seine Datenträger behalten. Was tun
          Sie zuerst?
        options:
          repair: Die Verbindung von HBA 2 instand setzen und danach prüfen
          force: Das Kabel von HBA 1 ziehen, um den Pfadwechsel zu erzwingen
          reseat: Controller B neu einstecken, damit er die Datenträger übernimmt
          mask: Die LUN-Maskierung für die Datenträger aufheben
        why:
          repair: >-
            Ein zweiter Controller nützt nur den Servern, die einen funktionierenden Pfad zu ihm haben.
          force: >-
            Es gibt keinen anderen funktionierenden Pfad. Der Server verliert sofort seine Datenträger.
          reseat: Controller B ist intakt, doch der Server erreicht ihn weiterhin nicht.
          mask: Die Maskierung regelt Zugriffsrechte und gleicht kein defektes Kabel aus.

  - id: undo-ineffective-change
    objective: server-plus.troubleshooting
    point: troubleshooting-steps
    cites: [S-15]
    handbook: troubleshooting
    options: [{ id: revert, right: true }, { id: keep }, { id: both }, { id: reinstall }]
    text:
      en:
        question: >-
          A server drops network connections under load. You suspect an adapter setting, the driver or the
          cable. You change the setting and repeat the load test, but the result is the same.

          You need to identify the cause without leaving unnecessary changes behind. What should you do next?
        options:
          revert: Revert the setting, replace the cable, and retest.
          keep: Keep the new setting, replace the cable, and retest.
          both: Revert the setting, replace the cable and driver, and retest.
          reinstall: Reinstall the operating system with its defaults, and retest.
        why:
          revert: >-
            Returning to the known state and changing one thing lets you attribute the result to that change.
          keep: The ineffective change remains and can cause problems of its own.
          both: If the fault disappears, you do not know which change fixed it.
          reinstall: This changes many things simultaneously and destroys the evidence.
      de:
        question: >-
          Ein Server verliert unter Last Netzwerkverbindungen. Sie vermuten eine Adaptereinstellung, den
          Treiber oder das Kabel. Sie ändern die Einstellung und wiederholen den Lasttest, doch das Ergebnis
          bleibt gleich.

          Sie müssen die Ursache bestimmen, ohne unnötige Änderungen zu hinterlassen. Was tun Sie als
          Nächstes?
        options:
          revert: Die Einstellung zurücksetzen, das Kabel tauschen und erneut testen
          keep: Die neue Einstellung beibehalten, das Kabel tauschen und erneut testen
          both: Die Einstellung zurücksetzen, Kabel und Treiber tauschen und erneut testen
          reinstall: Das Betriebssystem mit Standardwerten neu installieren und erneut testen
        why:
          revert: >-
            Wenn Sie vom bekannten Zustand aus genau eine Sache ändern, lässt sich das Ergebnis dieser
            Änderung zuordnen.
          keep: Die wirkungslose Änderung bleibt bestehen und kann eigene Fehler verursachen.
          both: Verschwindet der Fehler, wissen Sie nicht, welche Änderung geholfen hat.
          reinstall: Damit ändern Sie vieles zugleich und vernichten alle Spuren.

  - id: service-address-in-use
    objective: server-plus.troubleshooting
    cites: [V-16]
    handbook: name-and-address
    given:
      nodes: [A, B]
      groups: [{ name: Files, owner: A, resources: [{ name: Address, type: IP Address }] }]
    steps:
      - { offline: { group: Files } }
      - { wait: 1m }
      - { fault: { kind: duplicateAddress, resource: Address } }
      - { online: { group: Files } }
      - { wait: 20m }
    exhibit: { kind: events, node: A, ids: [1049], last: 1 }
    goal:
      - { wait: 10m }
      - { online: { group: Files } }
      - { wait: 5m }
      - { expect: { group: Files, state: Online } }
    options:
      - { id: device, right: true, do: [{ heal: { kind: duplicateAddress, resource: Address } }] }
      - { id: move, do: [{ move: { group: Files, to: best } }] }
      - { id: dns, do: [{ run: ipconfig /flushdns }] }
      - { id: restart, do: [{ reboot: A }] }
    text:
      en:
        question: >-
          A clustered file service was offline over the weekend while new printers were installed. Now it does
          not start, and node A logs the event in the exhibit.

          You need to start the service without changing the address that its clients use. What should you do
          first?
        exhibit: Entries from the system log of server A
        options:
          device: Find and reconfigure the other device.
          move: Move the service to the other node.
          dns: Clear the DNS cache on node A.
          restart: Restart node A to release the address.
        why:
          device: >-
            The address looked free while the service was offline. The MAC address in the ARP table leads you
            to the device that took it.
          move: The address moves with the service, so the conflict occurs there too.
          dns: The conflict concerns an IP address, not a name.
          restart: Node A does not hold the address. Another device does.
      de:
        question: >-
          Ein Dateidienst im Cluster war über das Wochenende offline, während neue Drucker installiert wurden.
          Nun startet er nicht, und Knoten A protokolliert das abgebildete Ereignis.

          Sie müssen den Dienst starten, ohne die von den Clients verwendete Adresse zu ändern. Was tun Sie
          zuerst?
        exhibit: Einträge aus dem Systemprotokoll von Server A
        options:
          device: Das andere Gerät suchen und umkonfigurieren
          move: Den Dienst auf den anderen Knoten verschieben
          dns: Den DNS-Cache auf Knoten A leeren
          restart: Knoten A neu starten, um die Adresse freizugeben
        why:
          device: >-
            Solange der Dienst offline war, schien die Adresse frei. Die MAC-Adresse in der ARP-Tabelle führt
            Sie zu dem Gerät, das sie belegt.
          move: Die Adresse wandert mit dem Dienst. Der Konflikt tritt dort ebenfalls auf.
          dns: Der Konflikt betrifft eine IP-Adresse und keinen Namen.
          restart: Nicht Knoten A belegt die Adresse, sondern ein anderes Gerät.
