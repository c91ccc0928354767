items:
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
