items:
  - id: script-handles-failed-drain
    objective: server-plus.scripting
    cites: [WS-54, WS-56]
    handbook: drain
    options: [{ id: stop, right: true }, { id: alert }, { id: pause }, { id: retry }]
    text:
      en:
        question: >-
          A script drains, updates, restarts and resumes each node of a cluster. Last night, a drain reported
          an error. The script restarted that node anyway, and a file server went offline.

          You need to prevent this kind of outage. How should you change the script?
        options:
          stop: End the script if any step fails.
          alert: Send an alert if any step fails.
          pause: Wait five minutes before each restart.
          retry: Retry a failed drain once before the restart.
        why:
          stop: A restart is safe only after a successful drain, so the script must not continue without one.
          alert: The script continues, and restarts the node before anyone can respond.
          pause: A role that could not move is still on the node five minutes later.
          retry: If the second attempt also fails, the script still restarts a node that hosts a role.
      de:
        question: >-
          Ein Skript gleicht die Rollen jedes Clusterknotens aus, aktualisiert ihn, startet ihn neu und setzt
          ihn fort. Letzte Nacht meldete ein Rollenausgleich einen Fehler. Das Skript startete den Knoten
          trotzdem neu, und ein Dateiserver fiel aus.

          Sie müssen solche Ausfälle verhindern. Wie ändern Sie das Skript?
        options:
          stop: Bei jedem Fehler das Skript beenden
          alert: Bei jedem Fehler eine Warnung senden
          pause: Vor jedem Neustart fünf Minuten warten
          retry: Den Rollenausgleich einmal wiederholen
        why:
          stop: >-
            Ein Neustart ist nur nach einem erfolgreichen Rollenausgleich sicher. Ohne ihn darf das Skript
            nicht weiterlaufen.
          alert: Das Skript läuft weiter und startet den Knoten neu, bevor jemand eingreifen kann.
          pause: Eine Rolle, die nicht wechseln konnte, läuft auch fünf Minuten später auf dem Knoten.
          retry: Scheitert auch der zweite Versuch, startet das Skript den Knoten weiterhin samt Rolle neu.

  - id: script-waits-for-drain
    objective: server-plus.scripting
    cites: [WS-54]
    handbook: drain
    options: [{ id: while, right: true }, { id: once }, { id: count }, { id: delay }]
    text:
      en:
        question: >-
          A script starts to drain a node. The command returns immediately, but the drain takes between ten
          seconds and ten minutes. You can query its status.

          You need the script to continue as soon as the drain has ended. Which construct should you use?
        options:
          while: A while loop with a status query
          once: An if statement that tests the status
          count: A for loop with ten status queries
          delay: A fixed delay of ten minutes
        why:
          while: The loop repeats the test for as long as the drain is in progress.
          once: An if statement tests its condition only once, and does not wait.
          count: The loop ends after ten queries, whether or not the drain has finished.
          delay: This is long enough, but the script would keep waiting after a short drain had ended.
      de:
        question: >-
          Ein Skript startet den Rollenausgleich eines Knotens. Der Befehl kehrt sofort zurück, der Vorgang
          dauert aber zwischen zehn Sekunden und zehn Minuten. Seinen Status können Sie abfragen.

          Das Skript soll weiterlaufen, sobald der Vorgang beendet ist. Welches Konstrukt verwenden Sie?
        options:
          while: Eine while-Schleife mit Statusabfrage
          once: Eine if-Anweisung, die den Status prüft
          count: Eine for-Schleife mit zehn Statusabfragen
          delay: Eine feste Wartezeit von zehn Minuten
        why:
          while: Die Schleife wiederholt die Prüfung, solange der Rollenausgleich läuft.
          once: Eine if-Anweisung prüft ihre Bedingung nur einmal und wartet nicht.
          count: Die Schleife endet nach zehn Abfragen, auch wenn der Rollenausgleich noch läuft.
          delay: Die Zeit reicht aus, doch nach einem kurzen Rollenausgleich würde das Skript unnötig warten.

  - id: script-leaves-nodes-paused
    objective: server-plus.scripting
    cites: [WS-53, WS-56]
    handbook: drain
    given:
      nodes: [A, B, C]
      quorum: { kind: dynamic, witness: share }
      fileServers: [{ name: Files, owner: C }]
    steps: [{ pause: A }, { pause: B }, { wait: 1m }]
    exhibit: { kind: clusterView }
    goal:
      - { move: { group: Files, to: best } }
      - { wait: 1m }
      - { expect: { group: Files, owner: B, state: Online } }
    options:
      - { id: resume, right: true, do: [{ resume: B }] }
      - { id: service, do: [{ stopService: B }, { wait: 1m }, { startService: B }, { wait: 10m }] }
      - { id: back, do: [{ move: { group: Files, to: B } }] }
      - { id: wait, do: [{ wait: 5m }] }
    text:
      en:
        question: >-
          For each of three nodes, a script's loop pauses and drains the node, updates it, restarts it and
          waits until it has rejoined. The first two passes succeed. In the third, no node accepts the roles.

          Which step is missing at the end of the loop?
        exhibit: Before the third pass, nodes A and B are paused. The Files role is online on node C.
        options:
          resume: Resume the updated node.
          service: Restart its cluster service.
          back: Move its roles back to it.
          wait: Wait five more minutes.
        why:
          resume: A node is still paused after its restart, and a paused node accepts no roles.
          service: The pause is stored in the cluster configuration, so it outlasts a service restart.
          back: A paused node accepts no roles, even if you move them manually.
          wait: A pause does not expire.
      de:
        question: >-
          Die Schleife eines Skripts hält nacheinander drei Knoten mit Rollenausgleich an, aktualisiert sie,
          startet sie neu und wartet auf ihren Beitritt. Zwei Durchläufe gelingen. Im dritten übernimmt kein
          Knoten die Rollen.

          Welcher Schritt fehlt am Ende der Schleife?
        exhibit: Vor dem dritten Durchlauf sind A und B angehalten. Die Rolle Files ist auf Knoten C online.
        options:
          resume: Den aktualisierten Knoten fortsetzen
          service: Den Clusterdienst neu starten
          back: Die Rollen zurückverschieben
          wait: Fünf Minuten länger warten
        why:
          resume: Ein Knoten ist auch nach dem Neustart angehalten und übernimmt deshalb keine Rollen.
          service: >-
            Der Status ist in der Clusterkonfiguration gespeichert und übersteht einen Neustart des Dienstes.
          back: Ein angehaltener Knoten übernimmt auch dann keine Rollen, wenn Sie sie manuell verschieben.
          wait: Das Anhalten endet nicht von selbst.
