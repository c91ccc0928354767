title: Auf Einzelknotencluster umstellen
summary: >-
  Eine Zweigstelle muss künftig ohne den zweiten Knoten und den fehlerhaften Quorumdatenträger auskommen.
  Richten Sie ein lokales Quorum ein und prüfen Sie, welche Ausfälle der Cluster übersteht.
briefing:
  - >-
    Situation: Es ist Freitag, 8:00 Uhr. Die Zweigstelle wird verkleinert und muss NODE2 an die Zentrale
    zurückgeben. Dieser Knoten stellt derzeit 120 Postfächer bereit. Außerdem meldet das Speichersystem seit
    Wochen Fehler auf dem Quorumdatenträger (Datenträger 1). Für einen Ersatz fehlt das Budget.
  - >-
    Aufgabe: NODE1 muss EVS1 als Einzelknotencluster mit lokalem Quorum betreiben. Weder NODE2 noch der
    fehlerhafte Datenträger dürfen im Cluster bleiben. Der Datenträger kann schon eine Stunde nach dem
    Entfernen von NODE2 ausfallen. Halten Sie für den Rest des Tages jede Unterbrechung kurz und beheben Sie
    alle Störungen an NODE1.
  - >-
    Hinweise: Der Cluster muss bestehen bleiben, weil sich ein virtueller Exchange-Server nicht in einen
    eigenständigen Server umwandeln lässt. Ein lokales Quorum wird auf dem Systemdatenträger gespeichert. Ein
    Failover ist künftig nicht mehr möglich. Wenn eine ausgefallene Komponente nicht automatisch neu gestartet
    wird, müssen Sie manuell eingreifen.
  - >-
    Hinweis: Sie benötigen die Clusterverwaltung.
information:
  - label: EVS1
    value: 120 Benutzer, auf NODE2, Disk S
  - label: Datenträger
    value: Disk Q (Datenträger 1) droht auszufallen. Disk T ist intakt und wird von MSDTC verwendet.
objectives:
  alone:
    title: NODE2 aus dem Cluster entfernen
    hints:
      - >-
        Bevor Sie einen Knoten in der Clusterverwaltung entfernen, müssen Sie den Clusterdienst auf diesem
        Knoten beenden. Welche Gruppen laufen noch auf NODE2?
      - >-
        Verschieben Sie EVS1 auf NODE1 und warten Sie, bis die Gruppe online ist. Beenden Sie dann den
        Clusterdienst auf NODE2 oder fahren Sie den Server herunter.
      - - >-
          Klicken Sie in der Clusterverwaltung mit der rechten Maustaste auf EVS1 und wählen Sie „Gruppe
          verschieben“.
        - >-
          Wählen Sie im Kontextmenü von NODE2 „Clusterdienst beenden“. Sobald der Dienst beendet ist, wählen
          Sie „Knoten entfernen“.
  disk:
    title: Ausfall des Quorumdatenträgers überstehen
    steps:
      quorum: Auf ein lokales Quorum umstellen
    hints:
      - Wird Disk Q noch benötigt, wenn der Cluster nur einen Knoten hat?
      - >-
        Ein lokales Quorum ist nur in einem Einzelknotencluster möglich. Erstellen Sie die entsprechende
        Ressource und legen Sie diese dann als Quorum fest.
      - - >-
          Erstellen Sie in der Cluster Group eine Ressource vom Typ „Lokales Quorum“ und schalten Sie sie
          online.
        - >-
          Öffnen Sie die Clustereigenschaften und wählen Sie auf der Registerkarte „Quorum“ die neue Ressource
          aus.
        - >-
          Wenn der Datenträger bereits ausgefallen ist, starten Sie den Clusterdienst auf NODE1 mit
          `/fixquorum` und führen Sie die vorherigen Schritte aus. Löschen Sie dann Disk Q und starten Sie den
          Dienst ohne den Parameter neu.
  calm:
    title: Cluster Group online halten
    hints:
      - Enthält die Cluster Group noch eine Ressource für den ausgefallenen Datenträger?
      - Die Ressource Disk Q bleibt in der Cluster Group, bis Sie sie löschen.
      - - >-
          Schalten Sie Disk Q in der Clusterverwaltung offline und löschen Sie die Ressource möglichst noch
          vor dem Ausfall. MSDTC verwendet Disk T und ist daher nicht betroffen.
        - >-
          Wenn sich die Gruppe bereits im Fehlerzustand befindet, löschen Sie Disk Q. Schalten Sie die Gruppe
          danach online.
  service:
    title: Ausfall des Clusterdienstes überstehen
    hints:
      - Welche Windows-Komponente startet einen unerwartet beendeten Dienst neu?
      - >-
        Der Dienststeuerungs-Manager startet den Clusterdienst nach einer Minute neu. Wenn die
        Quorumressource verfügbar ist, bildet der Knoten den Cluster dann automatisch.
      - - Wählen Sie in der oberen Leiste „Zur nächsten Warnung vorspulen“.
        - Warten Sie, bis der Dienst automatisch neu gestartet wird.
  again:
    title: Betrieb nach einem Stromausfall wiederherstellen
    hints:
      - Da kein Failover möglich ist, dauert der Ausfall an, bis Sie NODE1 wieder starten.
      - >-
        Beide Stromkabel sind abgezogen. Schließen Sie die Kabel an die Ausgänge an, die unter „Namen und
        Adressen“ aufgeführt sind, und schalten Sie NODE1 ein.
      - - >-
          Verbinden Sie an NODE1 das Netzteil PSU1 mit PDU-A (OUT1) und PSU2 mit UPS-A (OUT3). Drücken Sie
          dann den Netzschalter.
        - Warten Sie, bis Windows, der Clusterdienst und EVS1 automatisch gestartet wurden.
lessons:
  - >-
    Ein Einzelknotencluster kann Ressourcen neu starten, bietet aber kein Failover. Diese Konfiguration eignet
    sich für Tests, als Vorstufe eines größeren Clusters und für Anwendungen, die als virtueller Server laufen
    müssen.
  - >-
    Ein lokales Quorum benötigt keinen gemeinsamen Datenträger, unterstützt aber nur einen Knoten. Verschieben
    Sie das Quorum wieder auf einen gemeinsamen Datenträger, bevor Sie einen zweiten Knoten hinzufügen.
  - >-
    Eine neue Quorumressource wird erst verwendet, wenn Sie sie in den Clustereigenschaften auswählen. Die
    alte Ressource bleibt in ihrer Gruppe, bis Sie sie löschen.
  - >-
    Ein Cluster mit zwei Knoten hätte den Betrieb nach diesem Stromausfall in wenigen Minuten automatisch
    wieder aufgenommen. Bei nur einem Knoten hängt die Ausfallzeit davon ab, wie schnell Sie reagieren.
