title: Exchange installieren
summary: >-
  Erstellen Sie Ihre erste Clusterressource, installieren Sie Exchange auf beiden Knoten und verschieben Sie
  dann eine Gruppe.
briefing:
  - >-
    Situation: Der Cluster läuft auf beiden Knoten, hostet aber noch keine Anwendung.
  - >-
    Konzept: Eine Ressource ist etwas, das der Cluster startet und überwacht, etwa ein Datenträger, eine
    Adresse oder ein Dienst. Ressourcen, die einander benötigen, bilden eine Gruppe und wechseln gemeinsam den
    Knoten. Programmdateien wechseln nicht mit, daher benötigt jeder Knoten eine eigene Exchange-Installation.
    Exchange-Setup setzt außerdem eine Ressource voraus: den Windows-Dienst Distributed Transaction
    Coordinator (MSDTC).
  - >-
    Aufgabe: Installieren Sie Exchange auf beiden Knoten gemäß „Namen und Adressen“. Zur Abnahme muss die
    Cluster Group nach der Installation auf NODE1 verschoben werden und dort online gehen.
  - >-
    Hinweise: Erstellen Sie in der Clusterverwaltung die MSDTC-Ressource und führen Sie dann Exchange-Setup
    nacheinander auf beiden Knoten aus. Wenn eine Kollegin hilft, prüfen Sie das Ergebnis.
information:
  - label: Abhängigkeiten von MSDTC
    value: 'Cluster Name und Disk Q:'
objectives:
  msdtc:
    title: MSDTC-Ressource erstellen und online schalten
    hints:
      - MSDTC benötigt einen Netzwerknamen und einen Datenträger. Die Cluster Group enthält beides.
      - Eine neue Ressource bleibt offline, bis Sie sie online schalten.
      - - >-
          Klicken Sie in der Clusterverwaltung mit der rechten Maustaste auf Cluster Group und wählen Sie
          „Neu“ > „Ressource“.
        - >-
          Erstellen Sie die Ressource MSDTC vom Typ Distributed Transaction Coordinator. Fügen Sie Cluster
          Name und Disk Q als Abhängigkeiten hinzu.
        - Schalten Sie die Ressource MSDTC online.
  first-node:
    title: Exchange auf NODE1 installieren
    hints:
      - Setup befindet sich auf der Exchange-CD, die im Startmenü aufgeführt ist.
      - >-
        Installieren Sie die Programmdateien auf dem lokalen Laufwerk, nicht auf einem gemeinsamen
        Datenträger.
      - - Wählen Sie auf NODE1 „Start“ > „Exchange-CD“ > „Setup“.
        - >-
          Stimmen Sie dem Lizenzvertrag zu, behalten Sie Komponenten und Pfad bei und warten Sie, bis Setup
          abgeschlossen ist.
  second-node:
    title: Exchange auf NODE2 installieren
    why: >-
      NODE2 kann den Mailserver nur übernehmen, wenn er dieselben Programmdateien im selben Ordner hat wie
      NODE1.
    hints:
      - Wechseln Sie zum Bildschirm von NODE2 und wiederholen Sie die Schritte von NODE1.
      - Führen Sie Setup nacheinander und mit denselben Optionen auf den Knoten aus.
      - - Wählen Sie auf NODE2 „Start“ > „Exchange-CD“ > „Setup“.
        - >-
          Stimmen Sie dem Lizenzvertrag zu, behalten Sie Komponenten und Pfad bei und warten Sie, bis Setup
          abgeschlossen ist.
    colleague:
      offer: Eine Kollegin kann Setup auf NODE2 für Sie ausführen.
      check: >-
        Setup war erfolgreich, aber Ihre Kollegin hat auch die Cluster Group geändert. Prüfen Sie in der
        Clusterverwaltung die möglichen Besitzer und die Registerkarte „Erweitert“ ihrer Ressourcen.
      mistakes:
        one-owner:
          clue: Die Cluster Group ließe sich nicht auf NODE1 verschieben.
          summary: >-
            Ihre Kollegin hat NODE2 zum einzigen möglichen Besitzer von Cluster IP Address gemacht, damit die
            Gruppe während des Setups nicht wechselt, und das nicht rückgängig gemacht.
          fix:
            - >-
              Wählen Sie in den Eigenschaften von Cluster IP Address „Ändern“ und fügen Sie NODE1 als
              möglichen Besitzer hinzu.
        no-restart:
          clue: Eine Ressource der Cluster Group bliebe nach einem Ausfall offline.
          summary: >-
            Ihre Kollegin hat für Cluster Name während des Setups den Neustart abgeschaltet und das nicht
            rückgängig gemacht.
          fix:
            - >-
              Aktivieren Sie in den Eigenschaften von Cluster Name auf der Registerkarte „Erweitert“ den
              Neustart mit Auswirkung auf die Gruppe.
  test:
    title: Cluster Group auf NODE1 verschieben
    why: >-
      Bisher lief MSDTC nur auf NODE2. Das Verschieben der Gruppe zeigt, dass die neue Ressource auch auf
      NODE1 startet, bevor es bei einem echten Ausfall darauf ankommt.
    hints:
      - Beim Verschieben wird eine Gruppe auf einem Knoten offline und auf dem anderen online geschaltet.
      - >-
        Nur gezieltes Verschieben zählt. Liegt die Gruppe nach einem Ausfall auf NODE1, verschieben Sie sie
        auf NODE2 und zurück.
      - >-
        Klicken Sie in der Clusterverwaltung mit der rechten Maustaste auf Cluster Group und wählen Sie
        „Gruppe verschieben“ > NODE1.
lessons:
  - >-
    Eine Gruppe wechselt als Einheit den Knoten. Dort starten ihre Ressourcen in der Reihenfolge ihrer
    Abhängigkeiten. MSDTC wartet zum Beispiel auf seinen Netzwerknamen und seinen Datenträger.
  - >-
    Im Cluster kopiert Setup die Programmdateien und registriert die Exchange-Ressourcentypen. Einen
    Mailserver erhalten die Benutzer erst, wenn Sie in der nächsten Übung einen virtuellen Exchange-Server
    erstellen.
