title: Zufälliges Failover einrichten
summary: >-
  Der Cluster wurde von zwei auf vier Knoten erweitert, einige Besitzerlisten sind aber unverändert.
  Ermöglichen Sie jeder Gruppe ein Failover auf einen zufällig gewählten Knoten.
briefing:
  - >-
    Situation: Es ist Mittwoch, 10:00 Uhr. Auf NODE1 laufen sechs Gruppen: EVS1 mit 240 Benutzern und fünf
    kleine Dienste. NODE3 und NODE4 wurden letzten Monat hinzugefügt und sind bisher ungenutzt. Alle
    Einstellungen stammen noch aus der Zeit vor der Erweiterung.
  - >-
    Aufgabe: Ab 11:00 Uhr muss jede der sechs Gruppen auf allen vier Knoten laufen können und ihr Failoverziel
    zufällig erhalten, denn eigene Besitzerlisten wären zu aufwendig. Rechnen Sie damit, dass die älteren
    Server NODE1 und NODE2 danach ausfallen und nicht repariert werden. Alle sechs Gruppen müssen
    weiterlaufen, nach dem ersten Ausfall auf mindestens zwei Knoten verteilt.
  - >-
    Hinweis: Sie benötigen die Clusterverwaltung.
information:
  - label: Gruppen auf NODE1
    value: >-
      EVS1 (240 Benutzer), STOCK (Lager), ORDERS (Bestellungen), PAYROLL (Lohn), TILLS (Kassen), ROTA
      (Dienstplan)
objectives:
  policy:
    title: Zufälliges Failover auf alle Knoten für jede Gruppe zulassen
    hints:
      - >-
        Vergleichen Sie die Eigenschaften der sechs Gruppen. Auf welchen Knoten würde die jeweilige Gruppe bei
        einem Failover wechseln?
      - >-
        Der Cluster wählt das Ziel nur dann zufällig, wenn die Gruppe keine bevorzugten Besitzer hat. Infrage
        kommen nur Knoten, die mögliche Besitzer aller Ressourcen der Gruppe sind. Prüfen Sie daher beide
        Listen.
      - - >-
          Öffnen Sie in der Clusterverwaltung die Eigenschaften von EVS1 und TILLS. Klicken Sie auf der
          Registerkarte „Allgemein“ auf „Ändern“ und entfernen Sie alle bevorzugten Besitzer.
        - >-
          Öffnen Sie die Eigenschaften von Disk S in der Gruppe EVS1 und von PAYROLL Service. Fügen Sie bei
          beiden Ressourcen NODE3 und NODE4 als mögliche Besitzer hinzu.
  first:
    title: Ausfall von NODE1 überstehen
    hints:
      - Prüfen Sie vor dem Ausfall von NODE1, auf welchen Knoten jede Gruppe wechseln würde.
      - >-
        Zwei Listen bestimmen das Ziel: die bevorzugten Besitzer der Gruppe und die möglichen Besitzer jeder
        Ressource.
      - Wählen Sie in der oberen Leiste „Zur nächsten Warnung vorspulen“.
  scattered:
    title: Die sechs Gruppen auf mindestens zwei Knoten verteilt betreiben
    hints:
      - >-
        Gruppen mit derselben Liste bevorzugter Besitzer wechseln bei einem Failover auf denselben Knoten.
      - >-
        Bei leeren Listen wählt der Cluster den Knoten für jede Gruppe einzeln aus. Nur in einem von 243
        Fällen wechseln dabei alle sechs Gruppen auf denselben Knoten.
      - - >-
          Wenn alle Gruppen auf NODE2 laufen, sind wahrscheinlich noch bevorzugte Besitzer eingetragen.
          Leeren Sie die Listen.
        - Verschieben Sie einige Gruppen ohne Postfächer manuell auf NODE3 und NODE4.
  second:
    title: Ausfall von NODE2 überstehen
    hints:
      - >-
        Eine Gruppe ohne bevorzugte Besitzer kann auf jeden Knoten wechseln, der als Besitzer zugelassen
        ist. Welche Knoten sind für EVS1 zugelassen?
      - >-
        Mögliche Besitzer werden pro Ressource festgelegt. Ein Knoten kann eine Gruppe nur übernehmen, wenn er
        bei allen Ressourcen der Gruppe als möglicher Besitzer eingetragen ist.
      - - >-
          Öffnen Sie in der Gruppe EVS1 die Eigenschaften von Disk S. Als mögliche Besitzer sind nur NODE1
          und NODE2 eingetragen.
        - >-
          Klicken Sie auf der Registerkarte „Allgemein“ unter „Mögliche Besitzer“ auf „Ändern“ und fügen Sie
          NODE3 und NODE4 hinzu.
        - Prüfen Sie auch die anderen Gruppen. Für eine weitere Ressource gilt dieselbe Einschränkung.
  anywhere:
    title: Alle sechs Gruppen auf den verbleibenden Knoten betreiben
    hints:
      - Prüfen Sie, ob eine Gruppe nach dem Failover noch offline ist.
      - >-
        Bei einer Ressource dieser Gruppe sind nur die beiden ursprünglichen Knoten als mögliche Besitzer
        eingetragen.
      - - >-
          Öffnen Sie die Eigenschaften von PAYROLL Service. Klicken Sie auf der Registerkarte „Allgemein“
          unter „Mögliche Besitzer“ auf „Ändern“ und fügen Sie NODE3 und NODE4 hinzu.
        - Verschieben Sie die Gruppe PAYROLL auf einen dieser Knoten und schalten Sie sie online.
lessons:
  - >-
    Bei einem Knotenausfall wechselt jede Gruppe ohne bevorzugte Besitzer auf einen zufällig gewählten Knoten.
    So verteilen sich viele kleine Gruppen, ohne dass Sie Listen pflegen müssen. Eine gleichmäßige Last ist
    jedoch nicht garantiert.
  - >-
    Wenn alle Gruppen dieselbe Liste bevorzugter Besitzer haben, muss ein einziger Knoten die gesamte Last
    übernehmen.
  - >-
    Die Zufallsauswahl berücksichtigt nur mögliche Besitzer. Eine unvollständige Besitzerliste bei einer
    einzigen Ressource kann daher das Failover der gesamten Gruppe verhindern. Prüfen Sie nach einer
    Clustererweiterung die möglichen Besitzer aller Ressourcen.
