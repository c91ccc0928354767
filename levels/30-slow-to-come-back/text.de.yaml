title: Wiederherstellung verzögert sich
summary: >-
  Exchange fällt während der Geschäftszeiten aus. Sechs mögliche Ursachen führen zu ähnlichen Symptomen.
  Entscheiden Sie, ob Sie eingreifen oder die automatische Wiederherstellung abwarten.
briefing:
  - >-
    Situation: Es ist Donnerstag, 13:55 Uhr. EVS1 stellt 400 Postfächer bereit und läuft seit drei Wochen
    ohne Unterbrechung. Die Geschäftsführerin ruft an: „Ich verschicke gleich das größte Angebot des Jahres.
    Da darf nichts ausfallen. Falls doch, starten Sie den Server sofort neu. Ist das klar?“
  - >-
    Aufgabe: Halten Sie die Ausfallzeit so gering wie möglich. Stellen Sie außerdem sicher, dass der Cluster
    eine weitere Störung übersteht.
  - >-
    Vorgaben: Prüfen Sie vor jedem Eingriff, ob bereits eine automatische Wiederherstellung läuft. Entscheiden
    Sie dann, wie lange Sie abwarten können.
plan:
  - { label: Cluster, value: "MAILCLUS, 10.1.0.30, Knoten NODE1 und NODE2" }
  - { label: Virtueller Exchange-Server, value: "EVS1, auf NODE1, Datenträger S" }
objectives:
  mail:
    title: Ersten Ausfall überstehen
    hints:
      - >-
        Warten Sie, bis der Pager einen Alarm meldet. Prüfen Sie dann die Gruppe EVS1 in der
        Clusterverwaltung, ohne etwas zu ändern.
      - >-
        Der Status „Online ausstehend“ ist kein Fehler. Nach einem Absturz spielt der Informationsspeicher
        zuerst seine Transaktionsprotokolle ein. Dieser Vorgang wird im Anwendungsprotokoll aufgezeichnet. Der
        Cluster startet eine ausgefallene Ressource innerhalb von 15 Minuten bis zu dreimal automatisch neu.
      - - Greifen Sie nicht ein. Der Cluster behebt diese Störung automatisch.
        - >-
          Die Wiederherstellung kann bis zu 13 Minuten dauern. Nach einem Neustart des Servers beginnt die
          Wiederherstellung von vorn.
  redundancy:
    title: Redundanz wiederherstellen
    hints:
      - Wäre während des Ausfalls ein Failover von EVS1 auf NODE2 möglich gewesen?
      - >-
        Prüfen Sie in der Clusterverwaltung den Status von NODE2 und die möglichen Besitzer aller
        EVS1-Ressourcen.
      - - "{twists}"
        - >-
          Beheben Sie dieses Problem in der Clusterverwaltung. Die Benutzer werden dadurch nicht
          beeinträchtigt.
  again:
    title: Zweiten Ausfall überstehen
    hints:
      - Weitere Maßnahmen sind nicht nötig. Warten Sie den nächsten Ausfall ab.
      - >-
        Suchen Sie im Systemprotokoll von NODE2 nach dem Ereignis 1135 und den anschließenden Ereignissen
        zum Failover der Gruppen.
      - Wenn EVS1 offline bleibt, prüfen Sie, welche Ressource auf welchem Knoten ausgefallen ist.
twists:
  store-hangs: >-
    Der Informationsspeicher reagierte nicht mehr. Nach drei Minuten stufte der Cluster die Ressource als
    ausgefallen ein und startete sie neu.
  store-ends: Der Informationsspeicher stürzte ab und wurde sofort neu gestartet.
  store-replays: >-
    Der Informationsspeicher stürzte ab und musste beim Neustart zwölf Minuten lang Transaktionsprotokolle
    einspielen.
  attendant-sick: >-
    Die Zustandsprüfung der Systemaufsicht schlug fehl. Der Cluster startete daraufhin alle
    Exchange-Ressourcen neu.
  monitor-ends: >-
    Der Ressourcenmonitor des aktiven Knotens stürzte ab. Dadurch fielen alle von ihm überwachten Ressourcen
    aus.
  service-hangs: >-
    Der Clusterdienst auf dem aktiven Knoten reagierte nicht mehr. Der Dienst wurde schließlich beendet und
    neu gestartet.
  paused: NODE2 war angehalten und konnte daher keine Gruppen übernehmen.
  stopped: Der Clusterdienst auf NODE2 war beendet worden.
  disk-owners: NODE1 war der einzige mögliche Besitzer von Disk S.
  name-owners: NODE1 war der einzige mögliche Besitzer der Ressource EVS1 Network Name.
tempting:
  does-not-wait: >-
    Ein Neustart von NODE1 während der Wiederherstellung verlängert den Ausfall. NODE2 kann EVS1 nicht
    übernehmen, und die Wiederherstellung des Informationsspeichers beginnt von vorn.
lessons:
  - >-
    Prüfen Sie vor einem Eingriff, ob die Wiederherstellung bereits läuft. Ein Status wie „Online ausstehend“
    ist vorübergehend. Wenn Sie die Wiederherstellung unterbrechen, beginnt sie von vorn.
  - >-
    Prüfen Sie auch nach einer automatischen Wiederherstellung, ob der passive Knoten die Gruppe hätte
    übernehmen können.
  - >-
    Wenn Benutzer auf einen Neustart drängen, teilen Sie ihnen mit, wie lange die Wiederherstellung
    voraussichtlich noch dauert. Erklären Sie zum Beispiel, dass der Server Protokolle einspielt und in 13
    Minuten wieder verfügbar ist.
