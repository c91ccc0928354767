title: Taktsignale redundant übertragen
summary: >-
  Die Taktsignale laufen über ein einziges Kabel. Ermitteln Sie, warum der Cluster das zweite Netzwerk nicht
  nutzt, und beheben Sie den Fehler, bevor das Kabel ausfällt.
briefing:
  - >-
    Situation: Es ist Dienstag, 10:00 Uhr. Der Cluster MAILCLUS stellt Postfächer für 300 Benutzer bereit.
    Obwohl Stromversorgung und Speicherpfade redundant sind, wird in der oberen Leiste „Gefährdet“ angezeigt.
    Taktsignale laufen nur über interne und gemischte Netzwerke, nicht über solche, die allein dem
    Clientzugriff dienen. Hinter dem Rack, wo das Taktsignalkabel hängt, wird heute geputzt. Danach sind
    Elektroarbeiten geplant.
  - >-
    Aufgabe: Bis 11:00 Uhr benötigen die Taktsignale einen zweiten Netzwerkpfad, damit der Cluster die
    heutigen Störungen ohne Eingriff übersteht. Das private Netzwerk muss für die Knoten reserviert und deren
    erste Wahl sein.
  - >-
    Hinweis: Sie benötigen die Clusterverwaltung, mit der Sie den Cluster konfigurieren. Wählen Sie dazu in
    der Leiste über den Racks „NODE1“ und doppelklicken Sie auf dem Desktop des Servers auf
    „Clusterverwaltung“. Die Netzwerke finden Sie unter „Clusterkonfiguration“.
objectives:
  redundancy:
    title: Taktsignale in beiden Netzwerken zulassen
    hints:
      - >-
        Prüfen Sie in der Clusterverwaltung, welche Netzwerke für die interne Clusterkommunikation aktiviert
        sind.
      - >-
        Die Netzwerkrolle legt fest, welcher Datenverkehr zulässig ist. Anders als ein reines Clientnetzwerk
        überträgt ein gemischtes Netzwerk auch Taktsignale.
      - - Erweitern Sie in der Clusterverwaltung „Clusterkonfiguration“ > „Netzwerke“.
        - Öffnen Sie die Eigenschaften von Public und wählen Sie „Alle Kommunikationen (gemischtes Netzwerk)“.
  roles:
    title: Privates Netzwerk reservieren und bevorzugen
    hints:
      - >-
        Kein Benutzer erreicht das private Netzwerk. Prüfen Sie, für welchen Datenverkehr es vorgesehen ist
        und welches Netzwerk die Knoten zuerst verwenden.
      - >-
        Die Rolle legen Sie in den Eigenschaften des Netzwerks fest, die Netzwerkpriorität in den
        Eigenschaften des Clusters.
      - - >-
          Öffnen Sie die Eigenschaften von Private und beschränken Sie das Netzwerk auf die interne
          Clusterkommunikation.
        - >-
          Öffnen Sie die Clustereigenschaften. Verschieben Sie Private auf der Registerkarte
          „Netzwerkpriorität“ an die erste Stelle.
  cable:
    title: Ausfall des Taktsignalkabels überstehen
    hints:
      - >-
        Wenn beide Netzwerke Taktsignale übertragen, müssen Sie nicht eingreifen. Warten Sie, bis das Kabel
        ausfällt.
      - >-
        Prüfen Sie nach dem Ausfall, ob das Systemprotokoll von NODE2 die Ereignisse 1123 und 1130 enthält.
        Ein Knotenausfall sollte dort nicht verzeichnet sein.
      - - Wählen Sie in der oberen Leiste „Zur nächsten Warnung vorspulen“.
        - >-
          Prüfen Sie, ob beide Knoten im Cluster bleiben. Die Taktsignale laufen jetzt nur noch über das
          Netzwerk Public.
        - >-
          Falls der Clusterdienst auf einem Knoten beendet wurde, schließen Sie das Kabel wieder an und
          starten Sie den Dienst.
  node:
    title: Serverausfall überstehen ({hit:node-lost|aktiver Knoten})
    hints:
      - >-
        Solange der passive Knoten Mitglied des Clusters ist, verfügt er über die aktuelle Konfiguration und
        kann die Gruppen übernehmen.
      - >-
        Öffnen Sie die Clusterverwaltung auf {taker:node-lost|dem verbleibenden Knoten} und beobachten Sie das
        Failover von EVS1.
      - - Wenn vor dem Ausfall beide Knoten aktiv waren, müssen Sie nicht eingreifen.
        - >-
          Falls der Clusterdienst auf dem verbleibenden Knoten beendet ist, starten Sie den Dienst und
          schalten Sie EVS1 online.
lessons:
  - >-
    Mit einem zweiten Taktsignalnetzwerk kann der Cluster einen Kabeldefekt von einem Knotenausfall
    unterscheiden. Andernfalls würde schon ein loses Kabel einen intakten Knoten aus dem Cluster ausschließen.
  - >-
    Wenn Sie das öffentliche Netzwerk auch für die interne Kommunikation aktivieren, erhalten Sie ohne
    Mehrkosten einen zweiten Pfad für Taktsignale. Das private Netzwerk sollte der internen Kommunikation
    vorbehalten bleiben, weil kein Benutzer es erreicht.
