title: Failoverpaare konfigurieren
summary: >-
  Ein Cluster besteht aus zwei Knotenpaaren mit je einem eigenen Speichersystem. Beschränken Sie jeden
  virtuellen Server auf die Knoten, die auf seine Datenträger zugreifen können.
briefing:
  - >-
    Situation: Es ist Donnerstag, 9:00 Uhr. Zwei Cluster wurden zu einem Cluster mit vier Knoten
    zusammengelegt. Der neue Cluster verwendet einen Hauptknotensatz anstelle eines gemeinsamen
    Quorumdatenträgers. NODE1 und NODE2 können nur auf ARRAY1 zugreifen, NODE3 und NODE4 nur auf ARRAY2.
    Dennoch sind bei jedem Datenträger alle Knoten als mögliche Besitzer eingetragen. Beim Failover kann eine
    Gruppe daher auf einen Knoten wechseln, der keinen Zugriff auf ihre Daten hat. In der oberen Leiste wird
    dieses Risiko als fehlender Speicherpfad angezeigt.
  - >-
    Aufgabe: Beschränken Sie bis 10:00 Uhr jede Gruppe auf das Knotenpaar, das auf ihre Datenträger zugreifen
    kann. Danach fallen im Abstand von etwa zwei Stunden drei Knoten aus. Jedes Failover muss automatisch
    erfolgen. Stellen Sie die Redundanz jeweils vor dem nächsten Ausfall wieder her.
  - >-
    Hinweise: Zuerst fällt ein Knoten des ersten Paars aus, dann einer des zweiten Paars. Zuletzt fällt der
    andere Knoten des ersten Paars aus.
  - >-
    Hinweis: Sie benötigen die Clusterverwaltung.
information:
  - label: Erstes Paar
    value: 'NODE1 und NODE2: EVS1 (300 Benutzer, Disk S), MSDTC (Disk T)'
  - label: Zweites Paar
    value: 'NODE3 und NODE4: EVS2 (250 Benutzer, Disk U)'
objectives:
  pairs:
    title: Gruppen auf ihr Failoverpaar beschränken
    hints:
      - >-
        Obwohl die Verkabelung korrekt ist, wird in der oberen Leiste ein fehlender Speicherpfad gemeldet.
        Welche Knoten sind mögliche Besitzer eines Datenträgers, auf den sie nicht zugreifen können?
      - >-
        Die Liste „Bevorzugte Besitzer“ legt nur die Failoverreihenfolge fest. Mit welcher Liste können Sie
        einen Knoten ausschließen?
      - - >-
          Öffnen Sie in der Clusterverwaltung die Eigenschaften von Disk S und wählen Sie „Allgemein“ >
          „Ändern“. Beschränken Sie die Liste „Mögliche Besitzer“ auf NODE1 und NODE2.
        - Wiederholen Sie den vorherigen Schritt für Disk T.
        - >-
          Beschränken Sie die möglichen Besitzer von Disk U auf NODE3 und NODE4. Es genügt, pro Gruppe eine
          Ressource zu ändern.
  first:
    title: Ausfall von NODE1 überstehen
    hints:
      - Wenn NODE1 ausfällt, kann nur NODE2 die Gruppe EVS1 übernehmen.
      - >-
        Beobachten Sie EVS1 in der Clusterverwaltung. Der Cluster sollte nicht versuchen, die Gruppe auf NODE3
        oder NODE4 zu starten.
      - - Wählen Sie in der oberen Leiste „Zur nächsten Warnung vorspulen“.
        - >-
          Falls der Start von EVS1 auf einem Knoten ohne Zugriff auf Disk S fehlgeschlagen ist, verschieben
          Sie die Gruppe auf NODE2 und schalten Sie sie online. Korrigieren Sie dann die Liste der möglichen
          Besitzer.
  pair-again:
    title: Redundanz im ersten Paar wiederherstellen
    hints:
      - Was würde mit EVS1 geschehen, wenn jetzt NODE2 ausfiele?
      - >-
        An NODE1 sind beide Stromkabel abgezogen. Die vorgesehenen Ausgänge finden Sie unter „Namen und
        Adressen“.
      - - >-
          Verbinden Sie an NODE1 das Netzteil PSU1 mit PDU-A (OUT1) und PSU2 mit UPS-A (OUT3). Drücken Sie
          dann den Netzschalter.
        - Belassen Sie EVS1 auf NODE2.
  other:
    title: Knotenausfall im zweiten Paar überstehen
    hints:
      - Innerhalb eines Paars läuft das Failover wie in einem Cluster mit zwei Knoten ab.
      - Prüfen Sie, welcher Knoten EVS2 übernimmt und ob EVS1 ungestört weiterläuft.
      - - Wählen Sie in der oberen Leiste „Zur nächsten Warnung vorspulen“.
        - Wenn nur NODE3 und NODE4 mögliche Besitzer von Disk U sind, müssen Sie nicht eingreifen.
  both-again:
    title: Redundanz im zweiten Paar wiederherstellen
    hints:
      - Ein Server ist noch eingeschaltet, antwortet den anderen Knoten aber nicht mehr.
      - Wenn Windows nicht mehr reagiert, lässt es sich nicht regulär herunterfahren.
      - - >-
          Halten Sie den Netzschalter gedrückt, bis sich der betroffene Knoten ausschaltet. Warten Sie einige
          Sekunden und drücken Sie den Schalter erneut.
        - Warten Sie, bis Windows gestartet ist. Der Knoten tritt dem Cluster automatisch wieder bei.
  partner:
    title: Weiteren Ausfall im ersten Paar überstehen
    hints:
      - Nach diesem Ausfall kann nur einer der drei verbleibenden Knoten EVS1 übernehmen.
      - EVS1 wechselt auf den Knoten, den Sie zuerst repariert haben.
      - >-
        Wenn beide Knoten des ersten Paars ausgefallen sind, kann EVS1 nicht laufen. Schließen Sie einen der
        beiden wieder an die Stromversorgung an und schalten Sie ihn ein.
lessons:
  - >-
    Die Liste der möglichen Besitzer legt fest, auf welchen Knoten eine Gruppe laufen darf. Die Liste der
    bevorzugten Besitzer bestimmt lediglich die Failoverreihenfolge. Definieren Sie Failoverpaare daher über
    die möglichen Besitzer.
  - >-
    Ein Knoten kann eine Gruppe nur übernehmen, wenn er bei allen Ressourcen der Gruppe als möglicher Besitzer
    eingetragen ist. Die Einschränkung für einen Datenträger gilt daher für die gesamte Gruppe.
  - >-
    Mit Failoverpaaren sind Zielknoten und Kapazitätsbedarf planbar. Fallen jedoch beide Knoten eines Paars
    aus, können die übrigen Knoten deren Gruppen selbst bei freier Kapazität nicht übernehmen. In diesem
    Cluster würde sogar der gesamte Betrieb enden, weil ein Hauptknotensatz mit vier Knoten für das Quorum
    drei Knoten benötigt.
