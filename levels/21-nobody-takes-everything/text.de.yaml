title: Gruppen beim Failover verteilen
summary: >-
  Auf einem Knoten laufen drei Gruppen. Die übrigen Knoten sollen nur je eine davon übernehmen. Legen Sie
  bevorzugte Besitzer fest, damit die Last auch nach zwei Ausfällen verteilt bleibt.
briefing:
  - >-
    Situation: Es ist Montag, 9:00 Uhr. Als NODE1 im Frühjahr ausfiel, übernahm NODE2 alle drei Gruppen. Fünf
    Minuten später stürzte NODE2 wegen Überlastung ab. NODE2, NODE3 und NODE4 können je zwei Gruppen
    ausführen, im Notfall drei. Die Failovereinstellungen berücksichtigen diese Grenzen bisher nicht. Auf
    NODE1 laufen EVS1 (300 Benutzer), STOCK und ORDERS. EVS2 läuft auf NODE2, TILLS auf NODE3 und PAYROLL auf
    NODE4.
  - >-
    Aufgabe: Ab 10:00 Uhr müssen die drei Gruppen auf NODE1 bei einem Failover auf drei verschiedene Knoten
    wechseln. Fällt NODE1 aus, muss der Cluster ohne ihn auskommen, mit höchstens zwei der sechs
    Anwendungsgruppen pro Knoten. Als Nächstes könnte der Knoten ausfallen, der EVS1 übernimmt. Auch dann
    müssen alle sechs Gruppen laufen, höchstens drei pro Knoten.
  - >-
    Hinweise: Cluster Group und Disk Group 3 führen keine Anwendung aus und zählen nicht mit. In diesem
    Cluster kann jeder Knoten nur einen virtuellen Exchange-Server ausführen.
  - >-
    Hinweis: Sie benötigen die Clusterverwaltung.
information:
  - label: NODE1
    value: EVS1 (300 Benutzer), STOCK (Lager), ORDERS (Bestellungen)
  - label: NODE2
    value: EVS2 (250 Benutzer)
  - label: NODE3
    value: TILLS (Kassen)
  - label: NODE4
    value: PAYROLL (Lohn)
objectives:
  targets:
    title: Jeder Gruppe auf NODE1 ein anderes Failoverziel zuweisen
    hints:
      - >-
        Wenn NODE1 ausfällt, erfolgt für drei Gruppen gleichzeitig ein Failover. Welche Einstellung bestimmt
        den jeweiligen Zielknoten?
      - >-
        Jede Gruppe hat eine eigene Liste bevorzugter Besitzer. EVS1 darf nicht auf den Knoten wechseln, auf
        dem EVS2 läuft.
      - - >-
          Öffnen Sie in der Clusterverwaltung die Eigenschaften der Gruppe EVS1. Klicken Sie auf der
          Registerkarte „Allgemein“ auf „Ändern“ und fügen Sie NODE1, NODE3, NODE4 und NODE2 in dieser
          Reihenfolge hinzu.
        - >-
          Beginnen Sie die Liste für STOCK mit NODE1 und NODE4 und die Liste für ORDERS mit NODE1 und
          NODE2.
  first:
    title: Dauerhaften Ausfall von NODE1 überstehen
    hints:
      - Legen Sie die bevorzugten Besitzer fest, bevor NODE1 ausfällt. Planen Sie auch den zweiten Ausfall.
      - Prüfen Sie, wohin jede Gruppe wechselt, wenn danach der neue Besitzer von EVS1 ausfällt.
      - Wählen Sie in der oberen Leiste „Zur nächsten Warnung vorspulen“.
  three-ways:
    title: Die sechs Anwendungsgruppen betreiben (höchstens zwei pro Knoten)
    hints:
      - >-
        Der zweite Knoten in der Liste der bevorzugten Besitzer ist das erste Failoverziel. Jede Gruppe auf
        NODE1 benötigt ein anderes Ziel.
      - Wählen Sie als Failoverziel zum Beispiel NODE3 für EVS1, NODE4 für STOCK und NODE2 für ORDERS.
      - - >-
          Wenn ein Knoten zwei Gruppen übernommen hat, verschieben Sie eine davon manuell. Wählen Sie dazu
          eine Gruppe ohne Postfächer und korrigieren Sie anschließend deren bevorzugte Besitzer.
        - >-
          Falls inzwischen ein zweiter Knoten nicht mehr reagiert, halten Sie dessen Netzschalter gedrückt,
          bis sich der Server ausschaltet. Schalten Sie den Knoten dann wieder ein.
  second:
    title: Ausfall des neuen Besitzers von EVS1 überstehen
    hints:
      - >-
        Bei einem Failover wechselt die Gruppe auf den nächsten Knoten in der Liste der bevorzugten Besitzer.
        Welcher Knoten steht in der Liste von EVS1 an nächster Stelle?
      - Da EVS2 weiterhin auf NODE2 läuft, kommt für EVS1 nur noch ein Knoten infrage.
      - - >-
          Wenn EVS1 auf NODE3 läuft, ordnen Sie die bevorzugten Besitzer in der Reihenfolge NODE3, NODE4,
          NODE2 an.
        - Lassen Sie die Gruppe online, während Sie die Liste ändern.
  evenly:
    title: Die sechs Anwendungsgruppen betreiben (höchstens drei pro Knoten)
    hints:
      - >-
        Auf dem zweiten ausgefallenen Knoten lief neben EVS1 eine weitere Gruppe. Welcher Knoten hat diese
        Gruppe übernommen?
      - Die beiden Gruppen dieses Knotens benötigen unterschiedliche Failoverziele.
      - - >-
          Wenn EVS1 von NODE3 auf NODE4 wechselt, muss NODE2 die Gruppe TILLS übernehmen. Tragen Sie für
          TILLS daher zuerst NODE3 und dann NODE2 als bevorzugte Besitzer ein.
        - Wenn das Failover bereits erfolgt ist, verschieben Sie manuell eine Gruppe ohne Postfächer.
lessons:
  - >-
    Um die Last eines ausgefallenen Knotens zu verteilen, setzen Sie bei jeder Gruppe einen anderen
    bevorzugten Besitzer an die zweite Stelle.
  - >-
    Bei dieser Konfiguration benötigt jeder Knoten Kapazitätsreserven. Zusammen entsprechen diese Reserven der
    Kapazität eines Standbyknotens.
  - >-
    Bei einem Failover wählt der Cluster den Knoten, der in der Liste auf den aktuellen Besitzer folgt. Nach
    dem letzten Eintrag folgen die übrigen Knoten in der Reihenfolge ihres Beitritts zum Cluster.
  - >-
    In einem Cluster mit mehr als zwei Knoten kann jeder Knoten unabhängig von seiner Kapazität nur einen
    virtuellen Exchange-Server ausführen.
