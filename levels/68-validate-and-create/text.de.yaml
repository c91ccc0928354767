title: Einen Cluster validieren und erstellen
summary: >-
  Prüfen Sie zwei neue Server, beheben Sie den gefundenen Fehler und richten Sie einen
  Clusterdateiserver ein.
briefing:
  - >-
    Situation: Ein Architekturbüro benötigt einen zuverlässigen Dateiserver für 300 Benutzer. Ein
    Dienstleister hat zwei Server mit Windows Server 2022 installiert und eine Notiz hinterlassen: „Alle LEDs
    sind grün, ein Test ist nicht nötig.“
  - >-
    Konzept: Ein Failovercluster besteht aus Servern, den Knoten, die füreinander einspringen können. Eine
    Rolle, etwa ein Dateiserver, läuft immer auf einem Knoten und nimmt beim Wechsel Namen, Adresse und
    Datenträger mit. Die Validierung prüft, ob die Knoten dafür bereit sind.
  - >-
    Aufgabe: Stellen Sie den Dateiserver FS1 gemäß „Namen und Adressen“ auf einem Cluster mit zwei Knoten und
    seinen gemeinsamen Datenträgern bereit. Zur Abnahme muss FS1 auf den anderen Knoten verschoben werden und
    dort online gehen.
  - >-
    Hinweise: Validieren Sie beide Server, beheben Sie jede Warnung und validieren Sie erneut. Erstellen Sie
    dann den Cluster und fügen Sie den Dateiserver hinzu. Prüfen Sie Namen und Adressen, bevor Sie die
    Eingabetaste drücken. Bei einem Fehler entfernen Sie den Cluster mit `Remove-Cluster` und erstellen ihn
    neu. Tun Sie das, bevor Sie den Dateiserver hinzufügen, denn mit dem Cluster werden auch seine Rollen
    entfernt.
  - >-
    Hinweis: Wählen Sie den Bildschirm eines Servers, um PowerShell zu verwenden. Sie benötigen
    `Test-Cluster`, `New-Cluster`, `Add-ClusterFileServerRole` und `Move-ClusterGroup`. Die Tabulatortaste
    vervollständigt Namen, und `Get-Help` erklärt jedes Cmdlet. Sie können auch alles im
    Failovercluster-Manager auf dem Bildschirm von PC-ADMIN erledigen.
objectives:
  validate:
    title: Validierung ohne Warnungen bestehen
    why: >-
      Die Knoten benötigen zwei funktionierende Netzwerke, damit ein defektes Kabel sie nicht trennt. Die
      Validierung prüft beide.
    hints:
      - Führen Sie `Test-Cluster` für beide Knoten aus und lesen Sie die Warnungen.
      - >-
        Eine Link-LED zeigt nur, dass ein Kabel an einem Switch ankommt. Verfolgen Sie an beiden Knoten das
        Kabel von NIC2 und vergleichen Sie es mit „Namen und Adressen“.
      - - Ziehen Sie das Kabel aus Anschluss 4 von LAN-SW1 und verbinden Sie NIC2 von NODE2 mit LAN-SW2.
        - Führen Sie `Test-Cluster -Node NODE1,NODE2` aus.
  cluster:
    title: Cluster FILECLUS erstellen
    hints:
      - Der Cluster hat einen eigenen Namen und eine eigene Adresse, über die er verwaltet wird.
      - >-
        Übergeben Sie `New-Cluster` den Namen, beide Knoten und die Adresse. Lassen Sie `-NoStorage` weg, denn
        der Dateiserver benötigt einen gemeinsamen Datenträger.
      - - >-
          Falls Sie einen Cluster mit falschem Namen oder falscher Adresse erstellt haben, führen Sie
          `Remove-Cluster -CleanupAD -Force` aus.
        - Führen Sie `New-Cluster -Name FILECLUS -Node NODE1,NODE2 -StaticAddress 10.1.0.30` aus.
  role:
    title: Dateiserver FS1 hinzufügen
    hints:
      - >-
        Die Rolle benötigt einen Datenträger aus der Gruppe Available Storage. `Get-ClusterResource` listet
        die Datenträger auf.
      - >-
        Den kleinen Datenträger verwendet der Cluster als Zeugen, der ein Patt zwischen den Knoten auflöst.
        Übergeben Sie den anderen an `Add-ClusterFileServerRole`.
      - >-
        Führen Sie `Add-ClusterFileServerRole -Name FS1 -Storage "Cluster Disk 2" -StaticAddress 10.1.0.40`
        aus.
  move:
    title: FS1 auf den anderen Knoten verschieben
    why: Nur ein Test beweist, dass der andere Knoten die Rolle hosten kann.
    hints:
      - "`Get-ClusterGroup` zeigt, welcher Knoten welche Rolle besitzt."
      - >-
        In PowerShell heißt eine Rolle Gruppe. Wenn Sie kein Ziel angeben, wählt der Cluster einen anderen
        Knoten.
      - Führen Sie `Move-ClusterGroup FS1` aus.
tempting:
  restarts-the-cluster: >-
    Das Beenden des ganzen Clusters unterbricht alle Benutzer und testet kein Failover. Verschieben Sie
    stattdessen die Rolle.
  ignores-the-warning: >-
    Ein Cluster mit nur einem funktionierenden Netzwerk wird unterstützt, doch ein einziges defektes Kabel
    würde seine Knoten trennen.
  skips-the-network-tests: >-
    Ohne die Netzwerktests verschwindet die Warnung, aber das Kabel steckt weiterhin im falschen Switch.
  removes-the-witness: Ohne den Zeugen hält ein Knoten die einzige Stimme. Stürzt er ab, stoppt der Cluster.
mistakes:
  restarts-the-cluster: Teilnehmende starten zum Test des Dateiservers den ganzen Cluster neu.
  ignores-the-warning: Teilnehmende ignorieren die Netzwerkwarnung im Validierungsbericht.
  skips-the-network-tests: Teilnehmende wiederholen die Validierung ohne die Netzwerktests.
  removes-the-witness: Teilnehmende entfernen den Datenträgerzeugen.
lessons:
  - >-
    Eine grüne Link-LED beweist nicht, dass ein Netzwerk funktioniert. Validieren Sie vor dem Erstellen eines
    Clusters und nach jeder Hardwareänderung.
  - >-
    Benutzer verbinden sich mit der Rolle, nicht mit einem Knoten. Name und Adresse bleiben beim Verschieben
    gleich, die Verbindung wird aber kurz unterbrochen.
