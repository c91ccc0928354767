title: Failoverring konfigurieren
summary: >-
  Legen Sie in einem Cluster mit vier Knoten die bevorzugten Besitzer so fest, dass jede Gruppe beim Failover
  auf den nächsten Knoten im Ring wechselt.
briefing:
  - >-
    Situation: Es ist Dienstag, 9:00 Uhr. Alle vier Knoten sind aktiv: Auf NODE1 läuft Exchange, auf NODE2 die
    Gruppe STOCK, auf NODE3 ORDERS und auf NODE4 PAYROLL. Da es nur einen
    virtuellen Exchange-Server gibt, kann jeder Knoten jede Gruppe übernehmen. Um die Kapazitätsplanung zu
    erleichtern, hat ein Kollege begonnen, eine Failoverreihenfolge festzulegen, sie aber weder fertiggestellt
    noch getestet.
  - >-
    Aufgabe: Konfigurieren Sie einen Failoverring: von NODE1 zu NODE2, von NODE2 zu NODE3, von NODE3 zu NODE4
    und von NODE4 zu NODE1. Ist der nächste Knoten ausgefallen, muss die Gruppe dem Ring weiter folgen. Heute
    fallen drei Knoten aus, der erste frühestens um 10:00 Uhr, die anderen im Abstand von etwa zwei Stunden.
    Jedes Failover muss automatisch erfolgen. Reparieren Sie den betroffenen Knoten jeweils vor dem nächsten
    Ausfall.
  - >-
    Hinweis: Sie benötigen die Clusterverwaltung.
objectives:
  ring:
    title: Failoverring für alle vier Gruppen konfigurieren
    hints:
      - >-
        Prüfen Sie die Failoverreihenfolge jeder Gruppe. Wohin würde die Gruppe wechseln, wenn auch der
        nächste Knoten ausgefallen wäre?
      - >-
        Die Liste der bevorzugten Besitzer bestimmt die Failoverreihenfolge einer Gruppe. Nicht aufgeführte
        Knoten werden am Ende eingereiht.
      - - >-
          Wählen Sie in den Eigenschaften von EVS1 und PAYROLL „Allgemein“ > „Ändern“. Tragen Sie alle vier
          Knoten in der Reihenfolge des Rings ein, beginnend mit dem eigenen Knoten der Gruppe.
        - Fügen Sie in den Eigenschaften von ORDERS Service den Knoten NODE4 als möglichen Besitzer hinzu.
  stock:
    title: Knotenausfall überstehen ({hit:node-of-stock|Besitzer von STOCK})
    hints:
      - Prüfen Sie vor dem ersten Ausfall, ob jede Gruppe alle vier Knoten in Ringreihenfolge aufführt.
      - >-
        Die Reihenfolge legen Sie in der Liste der bevorzugten Besitzer fest. Prüfen Sie nach dem Ausfall, wo
        STOCK läuft.
      - Wählen Sie in der oberen Leiste „Zur nächsten Warnung vorspulen“.
  stock-next:
    title: STOCK auf NODE3 betreiben
    hints:
      - >-
        Der Cluster wählt den Knoten, der in der Liste der bevorzugten Besitzer auf den ausgefallenen Knoten
        folgt.
      - Prüfen Sie den aktuellen Besitzer und die bevorzugten Besitzer der Gruppe STOCK.
      - - >-
          Falls STOCK keine bevorzugten Besitzer hatte, wurde der Zielknoten zufällig gewählt. Verschieben Sie
          die Gruppe manuell auf NODE3.
        - Legen Sie vor dem nächsten Ausfall die bevorzugten Besitzer der übrigen Gruppen fest.
  again-four:
    title: Ersten ausgefallenen Knoten reparieren
    hints:
      - Suchen Sie im Rack den Knoten, dessen LEDs nicht leuchten.
      - >-
        Am ausgefallenen Knoten sind beide Stromkabel abgezogen. Schließen Sie die Kabel wieder an und
        schalten Sie den Server ein.
      - - >-
          Verbinden Sie {hit:node-of-stock|den ausgefallenen Knoten} über PSU1 mit PDU-A und über PSU2 mit
          UPS-A. Verwenden Sie jeweils den Ausgang, dessen Nummer der Knotennummer entspricht. Drücken Sie
          dann den Netzschalter.
        - Warten Sie, bis Windows gestartet ist. Der Knoten tritt dem Cluster automatisch wieder bei.
        - Die Gruppe STOCK kann auf NODE3 bleiben.
  mail:
    title: Knotenausfall überstehen ({hit:node-of-mail|Besitzer von EVS1})
    hints:
      - >-
        NODE2 ist jetzt frei. Prüfen Sie, ob NODE2 in der Liste der bevorzugten Besitzer von EVS1 direkt nach
        NODE1 steht.
      - Beobachten Sie, welcher Knoten EVS1 übernimmt und wie lange der Ausfall dauert.
      - - Wählen Sie in der oberen Leiste „Zur nächsten Warnung vorspulen“.
        - >-
          Warten Sie, bis EVS1 online ist. Die Gruppe kann auf jedem Knoten laufen. Das Ziel ergibt sich aus
          der Liste der bevorzugten Besitzer.
  mail-next:
    title: EVS1 auf NODE2 betreiben
    hints:
      - EVS1 wechselt auf den Knoten, der in der Liste der bevorzugten Besitzer auf NODE1 folgt.
      - Prüfen Sie den aktuellen Besitzer und die bevorzugten Besitzer der Gruppe EVS1.
      - >-
        Falls EVS1 auf einem anderen Knoten läuft, verschieben Sie die Gruppe auf NODE2. Dabei verlieren 300
        Benutzer erneut den Postfachzugriff. Solche Unterbrechungen vermeiden Sie, indem Sie die bevorzugten
        Besitzer vorab festlegen.
  again-whole:
    title: Zweiten ausgefallenen Knoten reparieren
    hints:
      - In einem Ring ist jeder Knoten das Failoverziel eines anderen Knotens.
      - NODE1 ist das Failoverziel von NODE4 und muss daher vor dessen Ausfall wieder laufen.
      - - >-
          Verbinden Sie {hit:node-of-mail|den ausgefallenen Knoten} über PSU1 mit PDU-A und über PSU2 mit
          UPS-A. Verwenden Sie jeweils den Ausgang, dessen Nummer der Knotennummer entspricht. Drücken Sie
          dann den Netzschalter.
        - Belassen Sie EVS1 auf NODE2.
  payroll:
    title: Knotenausfall überstehen ({hit:node-of-payroll|Besitzer von PAYROLL})
    hints:
      - Welcher Knoten folgt im Ring auf NODE4?
      - Die Liste der bevorzugten Besitzer von PAYROLL sollte mit NODE4 beginnen, gefolgt von NODE1.
      - Wählen Sie in der oberen Leiste „Zur nächsten Warnung vorspulen“.
  closed:
    title: PAYROLL auf NODE1 betreiben
    hints:
      - >-
        Der Ring ist nur geschlossen, wenn NODE1 in der Liste der bevorzugten Besitzer von PAYROLL direkt nach
        NODE4 steht.
      - Prüfen Sie den aktuellen Besitzer und die bevorzugten Besitzer der Gruppe PAYROLL.
      - Falls PAYROLL auf einem anderen Knoten läuft, verschieben Sie die Gruppe manuell auf NODE1.
lessons:
  - >-
    Tragen Sie die bevorzugten Besitzer in der gewünschten Failoverreihenfolge ein. Beginnen Sie mit dem
    Knoten, auf dem die Gruppe normalerweise läuft. Nach einem Ausfall wählt der Cluster den nächsten Knoten
    in der Liste, statt wieder oben zu beginnen.
  - >-
    Auch ein Knoten, der kein bevorzugter Besitzer ist, kann eine Gruppe übernehmen. Um einen Knoten
    auszuschließen, entfernen Sie ihn aus der Liste der möglichen Besitzer.
  - >-
    In einem Failoverring lässt sich die Kapazität für einen einzelnen Ausfall leicht planen. Fällt vor der
    Reparatur ein zweiter Knoten aus, muss ein Knoten unter Umständen drei Gruppen ausführen.
