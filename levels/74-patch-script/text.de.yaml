title: Ein Updateskript korrigieren
summary: >-
  Prüfen Sie ein fremdes PowerShell-Skript, bevor es drei Knoten aktualisiert. Sein Fehler wechselt von
  Durchlauf zu Durchlauf.
briefing:
  - >-
    Situation: Es ist 18:00 Uhr. Alle drei Knoten brauchen noch heute ein Sicherheitsupdate, während 300
    Benutzer auf FS1 arbeiten. Eine Kollegin hat dafür ein Skript hinterlassen. Es ist ungetestet und enthält
    einen Fehler, und den Cluster hat diese Woche niemand geprüft. Auch Ihr Kollege Tom arbeitet heute Abend
    am Cluster.
  - >-
    Konzept: Ein Wartungsskript muss prüfen, ob der Cluster einen Knoten entbehren kann, jeden Schritt
    abwarten, beim ersten Fehler abbrechen und jeden Knoten wieder in Betrieb nehmen.
  - >-
    Aufgabe: Bis 22:00 Uhr müssen alle drei Knoten das Update haben und wieder in Betrieb sein. Unterbrechen
    Sie die Benutzer so wenig wie möglich. Wenn Sie das Skript verwenden, sind Sie für seine Wirkung
    verantwortlich.
  - >-
    Hinweise: Lesen und korrigieren Sie auf MGMT1 `C:\Scripts\Update-Nodes.ps1`, und führen Sie es aus. Bricht
    es mit einem Fehler ab, beheben Sie die Ursache, und starten Sie es erneut. Aktualisierte Knoten
    überspringt es.
  - >-
    Hinweis: In PowerShell bearbeiten Sie eine Datei mit `notepad`. Ein Skript starten Sie über seinen Pfad
    und beenden es mit Strg+C. MGMT1 ist kein Clusterknoten. Geben Sie daher bei jedem Cluster-Cmdlet
    `-Cluster FILECLUS` an.
information:
  - label: Skript auf MGMT1
    value: C:\Scripts\Update-Nodes.ps1
  - label: Cluster
    value: FILECLUS
  - label: Updatepaket
    value: C:\Updates\KB5099001.cab (DISM) oder .msu (wusa)
objectives:
  first:
    title: Einen Knoten aktualisieren und fortsetzen
    hints:
      - Führen Sie auf MGMT1 `notepad C:\Scripts\Update-Nodes.ps1` aus.
      - >-
        Stellen Sie vier Fragen. Prüft das Skript den Zeugen? Wartet es den Rollenausgleich ab? Bricht es bei
        einem Fehler ab? Setzt es den Knoten fort?
      - - "{twists}"
        - Speichern Sie das Skript, und führen Sie `C:\Scripts\Update-Nodes.ps1` aus.
  all:
    title: Alle drei Knoten aktualisieren und fortsetzen
    hints:
      - Das Skript braucht pro Knoten einige Minuten. Lassen Sie die Uhr laufen, und verfolgen Sie die Ausgabe.
      - >-
        Hat das Skript abgebrochen, lesen Sie die Fehlermeldung, und prüfen Sie die Knoten mit
        `Get-ClusterNode -Cluster FILECLUS`. Eine Rolle kann nur auf einen Knoten wechseln, der möglicher
        Besitzer aller ihrer Ressourcen ist. `Get-ClusterResource -Cluster FILECLUS | Get-ClusterOwnerNode`
        listet die möglichen Besitzer auf.
      - - Lassen Sie die Uhr eine Minute laufen, und machen Sie jede Änderung rückgängig, die Tom meldet.
        - Setzen Sie jeden angehaltenen Knoten fort, etwa mit `Resume-ClusterNode NODE1 -Cluster FILECLUS`.
        - Führen Sie `C:\Scripts\Update-Nodes.ps1` erneut aus.
twists:
  no-wait: >-
    Das Skript wartet den Rollenausgleich nicht ab und übersieht daher, wenn er scheitert. Ergänzen Sie `-Wait`
    bei `Suspend-ClusterNode`. Der Datenträger mit den Freigaben darf nur auf NODE1 laufen. Führen Sie deshalb
    auch `Set-ClusterOwnerNode -Resource "Cluster Disk 2" -Owners NODE1,NODE2,NODE3 -Cluster FILECLUS` aus.
  ignores-errors: >-
    Das Skript läuft nach einem gescheiterten Rollenausgleich weiter. Setzen Sie `$ErrorActionPreference` auf
    `'Stop'`. Die anderen Knoten sind angehalten. Führen Sie deshalb auch
    `Resume-ClusterNode NODE2,NODE3 -Cluster FILECLUS` aus.
  never-resumes: >-
    Das Skript lässt jeden Knoten angehalten. Ergänzen Sie `Resume-ClusterNode $node -Cluster $cluster` nach
    der `while`-Schleife.
  ignores-witness: >-
    Das Skript prüft den Zeugen nicht. Ergänzen Sie vor dem Rollenausgleich
    `if ((Get-ClusterQuorum -Cluster $cluster).QuorumResource.State -ne 'Online') { throw 'No witness' }`.
    Der Zeuge ist offline, und NODE3 hat keine Stimme. Ein Neustart würde daher das Quorum kosten.
    Führen Sie auch
    `Start-ClusterResource "Cluster Disk 1" -Cluster FILECLUS` aus.
tickets:
  no-wait: &restricted
    from: Tom, Ihr Kollege
    says: Ich habe Cluster Disk 2 für einen kurzen Test auf den aktuellen Knoten beschränkt. Ändern Sie das ruhig, wenn es stört.
  relapse-on-second: *restricted
  relapse-on-first: *restricted
  ignores-errors:
    from: Tom, Ihr Kollege
    says: Ich habe NODE1 und NODE3 angehalten, um die Firmware zu prüfen. Setzen Sie sie bei Bedarf fort.
  ignores-witness:
    from: Tom, Ihr Kollege
    says: Ich habe Cluster Disk 1 zur Prüfung offline geschaltet. Schalten Sie ihn bei Bedarf wieder online.
tempting:
  repairs-only-the-cluster: >-
    Der Cluster kann sich ändern, während ein Skript läuft. Prüft es den Zeugen nicht vor jedem Knoten, startet
    es einen Knoten neu, dessen Stimme der Cluster braucht.
  runs-it-unchanged: Das Skript startet NODE1 neu, obwohl kein anderer Knoten FS1 übernehmen kann.
  restarts-without-a-drain: >-
    Startet ein Skript einen Knoten neu, dessen Rollenausgleich gescheitert ist, fallen seine Rollen beim
    Herunterfahren aus.
  forgets-to-resume: >-
    Ein Neustart setzt einen Knoten nicht fort. Solange er angehalten ist, kann er FS1 nicht übernehmen.
mistakes:
  repairs-only-the-cluster: Teilnehmende reparieren den Cluster, lassen das Skript aber den Zeugen nicht prüfen.
  runs-it-unchanged: Teilnehmende führen das Skript aus, ohne es zu lesen.
  restarts-without-a-drain: Teilnehmende lassen das Skript einen Knoten ohne Rollenausgleich neu starten.
  forgets-to-resume: Teilnehmende halten die Arbeit für erledigt, weil das Skript beendet ist.
lessons:
  - >-
    Prüfen Sie vor dem Start das Skript und auch den Cluster. Ein Fehler kann monatelang unbemerkt bleiben, bis
    ein angehaltener Knoten, ein fehlender Zeuge oder ein gescheiterter Wechsel ihn aufdeckt.
  - >-
    Standardmäßig meldet PowerShell die meisten Fehler und läuft weiter. Mit `$ErrorActionPreference = 'Stop'`
    beendet ein gescheiterter Schritt das Skript, bevor der nächste einen Ausfall verursacht. Das Skript muss
    außerdem jedes Ergebnis abwarten, denn ein Befehl kann zurückkehren, bevor seine Arbeit erledigt ist.
  - >-
    Windows führt `wusa` nicht in einer Remotesitzung aus. Das Skript verwendet deshalb das DISM-Cmdlet
    `Add-WindowsPackage`. Im Betrieb können Sie auch alles dem clusterfähigen Aktualisieren überlassen.
