title: Wiederherstellung verzögert sich
summary: >-
  Exchange fällt während der Geschäftszeiten aus. Acht mögliche Ursachen führen zu ähnlichen Symptomen.
  Entscheiden Sie, ob Sie eingreifen oder die automatische Wiederherstellung abwarten.
briefing:
  - >-
    Situation: Es ist Donnerstag, 13:55 Uhr. EVS1 stellt 400 Postfächer bereit und läuft seit drei Wochen
    ohne Unterbrechung. Die Geschäftsführerin ruft an: „Ich verschicke gleich das größte Angebot des Jahres.
    Da darf nichts ausfallen. Falls doch, starten Sie den Server sofort neu. Ist das klar?“
  - >-
    Aufgabe: Halten Sie die Ausfallzeit so gering wie möglich. Stellen Sie außerdem sicher, dass der Cluster
    bis 14:45 Uhr voll redundant ist und eine weitere Störung übersteht. Nennen Sie im Störungsbericht die
    Ursache des ersten Ausfalls.
information:
  - label: Virtueller Exchange-Server
    value: EVS1, auf NODE1, Datenträger S
objectives:
  mail:
    title: Ersten Ausfall überstehen
    hints:
      - >-
        Sobald Benutzer einen Ausfall melden, prüfen Sie die Gruppe EVS1 in der Clusterverwaltung, ohne etwas
        zu ändern.
      - >-
        Ein Status wie „Online ausstehend“ ist kein Fehler. Bleibt eine Ressource dagegen ausgefallen, müssen
        Sie eingreifen. Standardmäßig startet der Cluster eine ausgefallene Ressource innerhalb von 15 Minuten
        bis zu dreimal automatisch neu. Prüfen Sie in den Ereignisprotokollen des aktiven Knotens, ob die
        Wiederherstellung bereits läuft.
      - - "{fixes:root}"
        - Lassen Sie die Simulation laufen und beobachten Sie die Gruppe EVS1 in der Clusterverwaltung.
  redundancy:
    title: Redundanz wiederherstellen
    hints:
      - Wäre während des Ausfalls ein Failover von EVS1 auf NODE2 möglich gewesen?
      - >-
        Prüfen Sie in der Clusterverwaltung den Status von NODE2 und die möglichen Besitzer aller
        EVS1-Ressourcen.
      - - "{fixes:contributing}"
  again:
    title: Zweiten Ausfall überstehen
    hints:
      - >-
        Weitere Reparaturen sind nicht nötig. Ermitteln Sie die Ursache des ersten Ausfalls, bevor der nächste
        eintritt, denn die Ereignisprotokolle eines ausgefallenen Knotens können Sie nicht lesen.
      - >-
        Suchen Sie im Systemprotokoll auf {taker:second|dem verbliebenen Knoten} nach dem Ereignis 1135 und
        den anschließenden Ereignissen zum Failover der Gruppen.
      - Wenn EVS1 offline bleibt, prüfen Sie, welche Ressource auf welchem Knoten ausgefallen ist.
twists:
  store-stays: >-
    Die Ressource Informationsspeicher fiel aus und blieb offline, weil für sie der Neustart abgeschaltet
    war.
  attendant-stays: >-
    Die Ressource Systemaufsicht fiel aus und blieb offline, weil für sie der Neustart abgeschaltet war.
  store-hangs: >-
    Der Informationsspeicher reagierte nicht mehr. In diesem Fall wartet der Cluster drei Minuten, bevor er
    die Ressource als ausgefallen einstuft und neu startet.
  store-ends: Der Informationsspeicher stürzte ab und wurde sofort neu gestartet.
  store-replays: >-
    Der Informationsspeicher stürzte ab und musste beim Neustart zwölf Minuten lang Transaktionsprotokolle
    einspielen.
  attendant-sick: >-
    Die IsAlive-Prüfung der Systemaufsicht schlug fehl. Der Cluster startete daraufhin alle
    Exchange-Ressourcen neu.
  monitor-ends: >-
    Der Ressourcenmonitor auf {hit:first|dem aktiven Knoten} stürzte ab. Dadurch fielen alle von ihm
    überwachten Ressourcen aus.
  service-hangs: Der Clusterdienst auf {hit:silence|dem aktiven Knoten} reagierte nicht mehr.
  paused: NODE2 war angehalten und konnte daher keinen EVS übernehmen.
  stopped: Der Clusterdienst auf NODE2 war beendet worden.
  disk-owners: NODE1 war der einzige mögliche Besitzer von Disk S.
  name-owners: NODE1 war der einzige mögliche Besitzer der Ressource EVS1 Network Name.
causes:
  store-stays:
    fix:
      - Schalten Sie die Gruppe EVS1 online.
      - >-
        Aktivieren Sie in den Eigenschaften der Ressource Informationsspeicher auf der Registerkarte
        „Erweitert“ den Neustart mit Auswirkung auf die Gruppe.
    takeaway: >-
      Eine Ressource, die ausgefallen bleibt, wird nicht wiederhergestellt. Schalten Sie sie online und
      korrigieren Sie danach ihre Neustartrichtlinie.
    question: >-
      Kommt der Cluster nicht weiter, oder läuft die Wiederherstellung bereits? Woran erkennen Sie das?
  attendant-stays:
    fix:
      - Schalten Sie die Gruppe EVS1 online.
      - >-
        Aktivieren Sie in den Eigenschaften der Ressource Systemaufsicht auf der Registerkarte „Erweitert“
        den Neustart mit Auswirkung auf die Gruppe.
    takeaway: >-
      Eine Ressource, die ausgefallen bleibt, wird nicht wiederhergestellt. Schalten Sie sie online und
      korrigieren Sie danach ihre Neustartrichtlinie.
    question: >-
      Kommt der Cluster nicht weiter, oder läuft die Wiederherstellung bereits? Woran erkennen Sie das?
  store-hangs:
    fix:
      - >-
        Starten und verschieben Sie nichts. Nach etwa drei Minuten erklärt der Cluster den
        Informationsspeicher für ausgefallen und startet ihn neu.
    takeaway: >-
      Einen Prozess, der nicht mehr reagiert, erkennt der Cluster später als einen abgestürzten, weil er erst
      eine Zeitüberschreitung abwarten muss.
    question: >-
      Kommt der Cluster nicht weiter, oder läuft die Wiederherstellung bereits? Woran erkennen Sie das?
  store-ends:
    fix:
      - Starten und verschieben Sie nichts. Der Cluster startet den Informationsspeicher automatisch neu.
    takeaway: >-
      Standardmäßig startet der Cluster eine ausgefallene Ressource innerhalb von 15 Minuten bis zu dreimal
      auf demselben Knoten neu. Das geht meist schneller als ein Failover.
    question: >-
      Kommt der Cluster nicht weiter, oder läuft die Wiederherstellung bereits? Woran erkennen Sie das?
  store-replays:
    fix:
      - >-
        Starten und verschieben Sie nichts. Der Informationsspeicher geht online, sobald er seine Protokolle
        eingespielt hat. Das dauert etwa 12 Minuten.
    takeaway: >-
      Nach einem Absturz bleibt der Informationsspeicher im Status „Online ausstehend“, solange er seine
      Transaktionsprotokolle einspielt. Wenn Sie ihn dabei unterbrechen, beginnt er von vorn.
    question: >-
      Kommt der Cluster nicht weiter, oder läuft die Wiederherstellung bereits? Woran erkennen Sie das?
  attendant-sick:
    fix:
      - >-
        Starten und verschieben Sie nichts. Der Cluster startet die Systemaufsicht und die von ihr abhängigen
        Ressourcen neu.
    takeaway: >-
      Die übrigen Exchange-Ressourcen hängen von der Systemaufsicht ab und werden deshalb immer mit ihr neu
      gestartet.
    question: >-
      Kommt der Cluster nicht weiter, oder läuft die Wiederherstellung bereits? Woran erkennen Sie das?
  monitor-ends:
    fix:
      - >-
        Starten und verschieben Sie nichts. Der Clusterdienst startet einen neuen Ressourcenmonitor und
        schaltet die Ressourcen wieder online.
    takeaway: >-
      Wenn ein Ressourcenmonitor abstürzt, fallen alle seine Ressourcen gleichzeitig aus. Suchen Sie nach
      Ereignis 1146, bevor Sie die Ressourcen einzeln untersuchen.
    question: >-
      Kommt der Cluster nicht weiter, oder läuft die Wiederherstellung bereits? Woran erkennen Sie das?
  service-hangs:
    fix:
      - >-
        Starten und verschieben Sie nichts. Der blockierte Clusterdienst wird automatisch beendet und neu
        gestartet.
    takeaway: >-
      Wird der Clusterdienst unerwartet beendet, startet ihn der Dienststeuerungs-Manager neu. Ein Neustart
      von Windows ist nicht nötig.
    question: >-
      Kommt der Cluster nicht weiter, oder läuft die Wiederherstellung bereits? Woran erkennen Sie das?
  paused:
    fix:
      - >-
        Klicken Sie in der Clusterverwaltung mit der rechten Maustaste auf NODE2 und wählen Sie „Knoten
        fortsetzen“.
    takeaway: >-
      Ein angehaltener Knoten bleibt Mitglied des Clusters, übernimmt aber auch nach einem Neustart keinen
      EVS. Setzen Sie ihn fort, sobald die Wartung abgeschlossen ist.
    question: Könnte und dürfte der andere Knoten übernehmen, wenn der aktive Knoten jetzt ausfiele?
  stopped:
    fix:
      - >-
        Starten Sie den Clusterdienst auf NODE2, zum Beispiel mit dem Befehl `net start clussvc` auf diesem
        Knoten.
    takeaway: >-
      Ein laufender Server ist nicht unbedingt ein aktiver Clusterknoten. Hat ein Administrator den
      Clusterdienst beendet, startet Windows ihn nicht automatisch neu.
    question: Könnte und dürfte der andere Knoten übernehmen, wenn der aktive Knoten jetzt ausfiele?
  disk-owners:
    fix:
      - >-
        Öffnen Sie in der Clusterverwaltung die Eigenschaften der Ressource Disk S und fügen Sie NODE2 als
        möglichen Besitzer hinzu.
    takeaway: >-
      Ein Knoten kann eine Gruppe nur übernehmen, wenn er möglicher Besitzer aller ihrer Ressourcen ist. Schon
      eine falsch konfigurierte Ressource verhindert das Failover.
    question: Könnte und dürfte der andere Knoten übernehmen, wenn der aktive Knoten jetzt ausfiele?
  name-owners:
    fix:
      - >-
        Öffnen Sie in der Clusterverwaltung die Eigenschaften der Ressource EVS1 Network Name und fügen Sie
        NODE2 als möglichen Besitzer hinzu.
    takeaway: >-
      Ein Knoten kann eine Gruppe nur übernehmen, wenn er möglicher Besitzer aller ihrer Ressourcen ist. Schon
      eine falsch konfigurierte Ressource verhindert das Failover.
    question: Könnte und dürfte der andere Knoten übernehmen, wenn der aktive Knoten jetzt ausfiele?
  second:
    summary: Auf {hit:second|dem aktiven Knoten} reagierte Windows nicht mehr.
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
    Wenn Benutzer auf einen Neustart drängen, erklären Sie ihnen, was der Cluster gerade tut und wie lange die
    Wiederherstellung voraussichtlich noch dauert.
