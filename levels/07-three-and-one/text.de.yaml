title: N+1-Failover mit Antiaffinität
summary: >-
  Konfigurieren Sie einen Cluster mit vier Knoten so, dass drei virtuelle Exchange-Server auch nach zwei
  Ausfällen auf verschiedenen Knoten laufen.
briefing:
  - >-
    Situation: Es ist Montag, 9:30 Uhr. In einem Aktiv/Passiv-Cluster mit vier Knoten laufen drei virtuelle
    Exchange-Server für 800 Benutzer. NODE4 ist der passive Knoten. Heute fallen im Abstand von einigen
    Stunden zwei Knoten aus.
  - >-
    Aufgabe: Ab 10:30 Uhr muss jeder virtuelle Server bei einem Failover direkt auf den passiven Knoten
    wechseln. Stellen Sie nach dem ersten Ausfall bis 14:30 Uhr die volle Redundanz wieder her, sodass
    dasselbe für den neuen passiven Knoten gilt.
  - >-
    Hinweise: In einem Cluster mit vier Knoten kann pro Knoten nur ein virtueller Exchange-Server laufen. Der
    Clusterdienst berücksichtigt diese Einschränkung bei der Wahl des Zielknotens nicht. Überschreitet eine
    Gruppe ihren Failoverschwellenwert, bleibt sie im Fehlerzustand.
  - >-
    Hinweis: Antiaffinität lässt sich in keinem Dialogfeld festlegen. Sie benötigen dafür `cluster.exe` an der
    Eingabeaufforderung.
information:
  - label: EVS1
    value: 300 Benutzer, auf NODE1, Datenträger S
  - label: EVS2
    value: 250 Benutzer, auf NODE2, Datenträger T
  - label: EVS3
    value: 250 Benutzer, auf NODE3, Datenträger U
  - label: Antiaffinitätsklasse (mit cluster.exe festlegen, Vorschlag)
    value: Microsoft Exchange Virtual Server (für Gruppen, die auf getrennten Knoten laufen müssen)
objectives:
  first:
    title: Ersten Knotenausfall überstehen
    steps:
      passive: Failover aller virtuellen Server auf den passiven Knoten lenken
    hints:
      - >-
        Welcher Knoten würde EVS1 übernehmen, wenn NODE1 jetzt ausfiele? Überlegen Sie, wie der Cluster den
        Zielknoten wählt, wenn keine bevorzugten Besitzer festgelegt sind.
      - >-
        Der Cluster verteilt Gruppen mit derselben Antiaffinitätsklasse nach Möglichkeit auf verschiedene
        Knoten. Diese Eigenschaft lässt sich nicht in der Clusterverwaltung, sondern nur an der
        Eingabeaufforderung festlegen.
      - - >-
          Öffnen Sie auf einem beliebigen Knoten die Eingabeaufforderung und führen Sie den folgenden Befehl
          aus: `cluster group EVS1 /prop AntiAffinityClassNames="Microsoft Exchange Virtual Server"`
        - Wiederholen Sie den Befehl für EVS2 und EVS3.
        - >-
          Falls EVS1 im Fehlerzustand bleibt, verschieben Sie die Gruppe auf NODE4 und schalten Sie sie
          online.
  redundancy:
    title: Redundanz wiederherstellen
    hints:
      - >-
        Auf jedem verbleibenden Knoten läuft jetzt ein virtueller Server. Für ein weiteres Failover ist kein
        Knoten frei.
      - >-
        An NODE1 sind beide Stromkabel abgezogen. Sobald NODE1 wieder läuft, kann er als passiver Knoten
        dienen.
      - - >-
          Verbinden Sie an NODE1 das Netzteil PSU1 mit PDU-A (OUT6) und PSU2 mit UPS-A (OUT1). Drücken Sie
          dann den Netzschalter an der Vorderseite.
        - Warten Sie, bis Windows gestartet ist. Der Knoten tritt dem Cluster automatisch wieder bei.
        - >-
          Belassen Sie EVS1 auf dem aktuellen Knoten. Das Verschieben der Gruppe würde zusätzliche Ausfallzeit
          verursachen.
  new-passive:
    title: Failover aller virtuellen Server auf den neuen passiven Knoten sicherstellen
    hints:
      - Jetzt ist ein anderer Knoten passiv. Welcher Knoten würde die einzelnen virtuellen Server übernehmen?
      - >-
        Die Liste der bevorzugten Besitzer nennt feste Knoten und muss nach jedem Failover angepasst werden.
        Antiaffinität wählt immer den freien Knoten, lässt sich aber nur an der Eingabeaufforderung festlegen.
      - - >-
          Führen Sie auf einem beliebigen Knoten an der Eingabeaufforderung folgenden Befehl aus: `cluster
          group EVS1 /prop AntiAffinityClassNames="Microsoft Exchange Virtual Server"`
        - Wiederholen Sie den Befehl für die übrigen virtuellen Server.
  second:
    title: Zweiten Knotenausfall überstehen
    hints:
      - >-
        Wenn die Antiaffinität konfiguriert ist und ein passiver Knoten bereitsteht, müssen Sie nicht
        eingreifen.
      - Prüfen Sie, ob der passive Knoten die Gruppe EVS2 übernimmt.
      - - Wählen Sie in der oberen Leiste „Zur nächsten Warnung vorspulen“.
        - >-
          Falls EVS2 im Fehlerzustand bleibt, schalten Sie die Gruppe offline. Verschieben Sie die Gruppe dann
          auf den passiven Knoten und schalten Sie sie wieder online.
lessons:
  - >-
    In einem Cluster mit drei oder mehr Knoten kann pro Knoten nur ein virtueller Exchange-Server laufen.
    Mindestens ein Knoten muss passiv sein.
  - >-
    Der Cluster wählt den Zielknoten, ohne zu prüfen, ob Exchange dort starten kann. Mit Antiaffinität
    vermeiden Sie ein Failover auf bereits belegte Knoten.
  - >-
    Nach einem Knotenausfall hat ein N+1-Cluster keine Reserve mehr. Reparieren Sie den Knoten, bevor ein
    weiterer ausfällt.
