title: Datenbankwartung planen
summary: >-
  Die Datenbanken zweier virtueller Exchange-Server sollen heute Nacht gewartet werden. Sie haben aber nur
  eine GOexchange-Lizenz.
briefing:
  - >-
    Situation: Es ist Samstag, 20:00 Uhr. EVS1 läuft auf NODE1, EVS2 auf NODE2. Die Datenbanken wurden noch
    nie geprüft. Die Geschäftsleitung hat GOexchange gekauft, ein Programm zum Prüfen, Reparieren und
    Defragmentieren von Exchange-Datenbanken. Hinter dem Rack arbeitet heute Abend ein Elektriker in der Nähe
    von NODE1.
  - >-
    Aufgabe: EVS1 benötigt eine monatliche Wartung um 22:00 Uhr. Der erste Lauf muss heute auf NODE1 beginnen,
    auch wenn vorher etwas ausfällt. EVS2 benötigt bis morgen um 10:00 Uhr eine einmalige Wartung. Den
    Benutzern wurde nur ein Lauf pro virtuellem Server angekündigt. Am Ende muss jeder virtuelle Server auf
    seinem ursprünglichen Knoten laufen, und der Auftrag für den nächsten Monat muss EVS1 warten können.
  - >-
    Hinweise: Die einzige Lizenz wird an den Knoten gebunden, auf dem Sie GOexchange zuerst installieren. Für
    die Wartung hebt GOexchange die Bereitstellung der Datenbanken mehrere Stunden lang auf. Nur zusätzliche
    Läufe wirken sich auf Ihre Medaille aus.
  - >-
    Hinweis: Sie benötigen GOexchange-Setup, die GOexchange-Konsole und die Clusterverwaltung.
information:
  - label: EVS1
    value: 200 Benutzer, auf NODE1
  - label: EVS2
    value: 120 Benutzer, auf NODE2
  - label: Lizenz
    value: Ein Server, 250 Postfächer, für NODE1 vorgesehen
objectives:
  planned:
    title: Regelmäßige Wartung von EVS1 planen
    hints:
      - >-
        GOexchange greift direkt auf die Datenbankdateien zu. Das Programm muss daher auf dem Knoten laufen,
        der den Datenträger von EVS1 besitzt.
      - >-
        Installieren Sie GOexchange auf NODE1 und erstellen Sie einen Auftrag. Richten Sie einen
        wiederkehrenden Zeitplan ein, der genügend Zeit für den Auftrag vorsieht.
      - - >-
          Wählen Sie auf NODE1 „Start“ > „Alle Programme“ > „GOexchange“ > „GOexchange-Setup“. Als
          virtueller Server steht nur EVS1 zur Auswahl.
        - >-
          Markieren Sie in der „GOexchange-Konsole“ den Knoten NODE1 und wählen Sie „Aktion“ > „Neuer
          Auftrag“. Übernehmen Sie die Standardwerte.
        - >-
          Markieren Sie den Auftrag und wählen Sie „Aktion“ > „Planen“. Geben Sie als Startzeit 22:00 ein und
          wählen Sie „Alle 30 Tage“.
  survive:
    title: Ausfall von NODE1 überstehen
    hints:
      - Vor dem Ausfall müssen Sie nichts tun.
      - Beobachten Sie, wo EVS1 online geht, und überlegen Sie, was das für den Auftrag bedeutet.
      - Wählen Sie in der oberen Leiste „Zur nächsten Warnung vorspulen“.
  back:
    title: EVS1 für den heutigen Auftrag bereithalten
    hints:
      - Auftrag und Lizenz bleiben auf NODE1. Wo läuft EVS1 jetzt?
      - >-
        Beide Stromkabel von NODE1 wurden abgezogen. Reparieren Sie den Knoten und verschieben Sie EVS1 vor
        22:00 Uhr zurück.
      - - >-
          Verbinden Sie an NODE1 das Netzteil PSU1 mit PDU-A und PSU2 mit UPS-A. Drücken Sie dann den
          Netzschalter.
        - >-
          Sobald NODE1 in Betrieb ist, markieren Sie in der Clusterverwaltung die Gruppe EVS1 und wählen Sie
          „Gruppe verschieben“.
  first:
    title: Wartung der EVS1-Speicher durchführen
    hints:
      - Der Auftrag startet automatisch, wenn EVS1 zur geplanten Zeit auf NODE1 läuft.
      - >-
        Der Auftrag dauert drei Stunden. Verschieben Sie EVS1 in dieser Zeit nicht.
      - - >-
          Wenn die Startzeit 22:00 Uhr beim Erstellen des Zeitplans bereits verstrichen war, markieren Sie den
          Auftrag und wählen Sie „Jetzt ausführen“.
        - Spulen Sie vor, bis der Auftrag abgeschlossen ist.
  second:
    title: Wartung der EVS2-Speicher durchführen
    hints:
      - >-
        Ein Auftrag für „Alle Speicher“ erfasst nicht immer alle Datenbanken des Knotens. Prüfen Sie im
        Bericht unter „Verlauf“, welche Datenbanken tatsächlich gewartet wurden.
      - >-
        GOexchange führt die Wartung nur für den virtuellen Server aus, dem die Lizenz zugewiesen ist. Sie
        können die Lizenz jedem anderen virtuellen Server auf demselben Knoten zuweisen.
      - - Falls EVS2 noch nicht auf NODE1 läuft, verschieben Sie die Gruppe dorthin.
        - >-
          Markieren Sie in der GOexchange-Konsole den Knoten NODE1 und wählen Sie „Aktion“ >
          „Lizenz-Assistent“. Weisen Sie die Lizenz dem Server EVS2 zu.
        - >-
          Markieren Sie unter „Aufträge“ einen Auftrag für „Alle Speicher“ und wählen Sie „Jetzt ausführen“.
          Warten Sie, bis der Auftrag abgeschlossen ist.
  home:
    title: EVS2 zurück auf NODE2 verschieben
    hints:
      - Beide virtuellen Server laufen auf NODE1.
      - Verschieben Sie EVS2 erst, wenn der Wartungsauftrag abgeschlossen ist.
      - Markieren Sie in der Clusterverwaltung die Gruppe EVS2 und wählen Sie „Gruppe verschieben“.
  next-month:
    title: Wartung von EVS1 im nächsten Monat sicherstellen
    hints:
      - Der Auftrag ist weiterhin geplant. Für welchen virtuellen Server wird der Auftrag ausgeführt?
      - >-
        Die Lizenz ist noch dem Server EVS2 zugewiesen, der nicht mehr auf NODE1 läuft. Der monatliche Auftrag
        würde nach einer Minute enden, ohne dass eine Wartung stattfindet.
      - - >-
          Markieren Sie in der GOexchange-Konsole den Knoten NODE1 und wählen Sie „Aktion“ >
          „Lizenz-Assistent“. Weisen Sie die Lizenz dem Server EVS1 zu.
        - >-
          Vergewissern Sie sich unter „Zeitplan“, dass für den Auftrag eine Wiederholung festgelegt ist und
          keine Warnung angezeigt wird.
lessons:
  - >-
    Jede GOexchange-Installation ist für genau einen virtuellen Server auf dem lokalen Knoten zuständig. Läuft
    ein weiterer virtueller Server auf dem Knoten, wird dieser Server bei der Wartung übersprungen. Der
    Auftrag wird trotzdem als erfolgreich gemeldet.
  - >-
    Aufträge und Zeitpläne werden bei einem Failover nicht übertragen. Da nur eine Lizenz vorhanden ist, wird
    EVS2 nicht regelmäßig gewartet. Auch die Wartung von EVS1 entfällt, wenn die Gruppe zur geplanten Zeit auf
    NODE2 läuft.
  - >-
    Der Knotenausfall verursachte wenige Minuten Ausfallzeit, die Wartung dagegen mehrere Stunden. Exchange
    führt jede Nacht eine Onlinedefragmentierung durch. Eine intakte Datenbank benötigt daher normalerweise
    keine regelmäßige Offlinewartung.
