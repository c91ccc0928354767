title: Einen Cluster knotenweise aktualisieren
summary: >-
  Aktualisieren Sie einen Knoten nach dem anderen mit Rollenausgleich, während die Benutzer weiterarbeiten.
briefing:
  - >-
    Situation: Es ist 18:00 Uhr, und ein dringendes Sicherheitsupdate muss noch heute auf beide Knoten. Es
    erfordert einen Neustart, doch 300 Benutzer arbeiten auf dem Dateiserver FS1 auf einen Abgabetermin hin.
  - >-
    Konzept: Beim Rollenausgleich (Drain) wird ein Knoten angehalten, und seine Rollen wechseln auf andere
    Knoten. Ein angehaltener Knoten übernimmt auch nach einem Neustart keine Rollen, bis Sie ihn fortsetzen.
  - >-
    Aufgabe: Bis 22:00 Uhr müssen beide Knoten das Update haben und wieder in Betrieb sein. Unterbrechen Sie
    die Benutzer so wenig wie möglich. Zur Abnahme muss der Cluster nach dem letzten Neustart eine
    vollständige Validierung ohne Warnungen bestehen.
  - >-
    Hinweise: Bearbeiten Sie die Knoten nacheinander: Rollen ausgleichen, aktualisieren, neu starten und
    fortsetzen. Jedes Verschieben unterbricht die Benutzer kurz. Überlegen Sie daher, mit welchem Knoten Sie
    beginnen.
  - >-
    Hinweis: Verwenden Sie in PowerShell `Suspend-ClusterNode -Drain`, `Restart-Computer` und
    `Resume-ClusterNode`. Mit `-Wait` meldet der Rollenausgleich, wenn eine Rolle nicht wechseln kann. Führen
    Sie `wusa` am Bildschirm des Knotens aus, den Sie aktualisieren. Ohne `/norestart` startet `wusa /quiet`
    den Knoten neu. Oder verwenden Sie im Failovercluster-Manager auf PC-ADMIN unter „Knoten“ die Befehle
    „Anhalten“, „Remotedesktop“ und „Fortsetzen“.
information:
  - label: Updatepaket
    value: C:\Updates\KB5099001.msu
objectives:
  first:
    title: Einen Knoten aktualisieren und fortsetzen
    hints:
      - "`Get-ClusterGroup` zeigt, welcher Knoten FS1 besitzt."
      - >-
        Beginnen Sie mit dem Knoten ohne Rolle. FS1 wechselt dann erst beim Rollenausgleich des anderen
        Knotens und bei einem optionalen Failback noch einmal. Die Bewertung lässt beide Wechsel zu.
      - - Führen Sie `Suspend-ClusterNode NODE2 -Drain -Wait` aus.
        - Führen Sie auf NODE2 `wusa C:\Updates\KB5099001.msu /quiet /norestart` aus.
        - Führen Sie nach der Installation `Restart-Computer NODE2 -Force` aus.
        - >-
          Sobald `Get-ClusterNode` auf NODE1 für NODE2 Paused meldet, führen Sie `Resume-ClusterNode NODE2`
          aus.
  second:
    title: Den anderen Knoten aktualisieren und fortsetzen
    hints:
      - Prüfen Sie mit `Get-ClusterNode`, ob der aktualisierte Knoten aktiv ist.
      - >-
        Ohne `-Drain` behält ein angehaltener Knoten seine Rollen. Beim Fortsetzen holt `-Failback Immediate`
        die verschobenen Rollen zurück. Das ist hier optional.
      - - Falls Sie mit NODE1 begonnen haben, gelten diese Schritte für NODE2.
        - Führen Sie `Suspend-ClusterNode NODE1 -Drain -Wait` aus.
        - Führen Sie auf NODE1 `wusa C:\Updates\KB5099001.msu /quiet /norestart` aus.
        - Führen Sie nach der Installation `Restart-Computer NODE1 -Force` aus.
        - >-
          Sobald `Get-ClusterNode` auf NODE2 für NODE1 Paused meldet, führen Sie `Resume-ClusterNode NODE1
          -Failback Immediate` aus.
  validate:
    title: Validierung ohne Warnungen bestehen
    hints:
      - >-
        Die Validierung findet fehlende Updates, ausstehende Neustarts und angehaltene Knoten. `Get-HotFix
        -ComputerName NODE1,NODE2` listet die installierten Updates auf.
      - Die Tests überspringen verwendete Datenträger. FS1 läuft deshalb weiter.
      - Führen Sie `Test-Cluster -Node NODE1,NODE2` aus.
tempting:
  forgets-to-resume: >-
    Ein Neustart setzt einen Knoten nicht fort. Solange er angehalten ist, kann er FS1 nicht übernehmen.
  restarts-both-nodes: >-
    Während beide Knoten neu starten, kann keiner FS1 hosten. Schließen Sie einen Knoten ab, bevor Sie mit dem
    nächsten beginnen.
  pauses-without-a-drain: >-
    Ein ohne Rollenausgleich angehaltener Knoten behält seine Rollen. FS1 wechselt dann erst beim
    Herunterfahren, wenn es für eine Reaktion auf Fehler zu spät ist.
mistakes:
  restarts-both-nodes: Teilnehmende starten den zweiten Knoten neu, bevor der erste wieder beigetreten ist.
  pauses-without-a-drain: Teilnehmende halten den Besitzer von FS1 ohne `-Drain` an und starten ihn neu.
  forgets-to-resume: Teilnehmende setzen einen Knoten nach dem Neustart nicht fort.
lessons:
  - >-
    Gleichen Sie vor dem Neustart die Rollen eines Knotens aus. Kann eine Rolle nicht wechseln, erfahren Sie
    das, solange sie noch läuft, und keine Rolle kehrt vorzeitig zurück.
  - >-
    Die Wartung ist erst beendet, wenn alle Knoten fortgesetzt sind. Im Produktivbetrieb kann das
    clusterfähige Aktualisieren diesen Ablauf automatisieren.
  - >-
    Aktualisieren Sie zuerst den passiven Knoten, damit FS1 nur einmal wechseln muss. Die Musterlösung
    verschiebt die Rolle für ein optionales Failback ein zweites Mal.
