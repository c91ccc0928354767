title: Exchange-Datenbanken sichern und wiederherstellen
summary: >-
  EVS1 wurde noch nie gesichert. Richten Sie eine nächtliche Sicherung ein und testen Sie die
  Wiederherstellung vor dem Ernstfall.
briefing:
  - >-
    Situation: Es ist Dienstag, 14:00 Uhr. Seit letzter Woche arbeiten 300 Benutzer mit EVS1, doch die
    Datenbanken wurden noch nie gesichert. Die Transaktionsprotokolle auf Laufwerk L belegen täglich mehr
    Platz. Da beide Knoten dieselben Datenbankdateien verwenden, hilft bei einer beschädigten Datenbank kein
    Failover.
  - >-
    Aufgabe: Alle Informationsspeicher benötigen heute eine Vollsicherung und künftig jede Nacht eine geplante
    Vollsicherung. Der Auftrag muss auch nach einem Failover laufen.
    Er darf sich nicht mit der Onlinewartung von 0:00 bis 5:00 Uhr überschneiden.
    Weisen Sie noch heute nach, dass sich eine zurückgespielte Kopie des Postfachspeichers in einer
    Speichergruppe für die Wiederherstellung bereitstellen lässt. Diese Gruppe darf nicht zurückbleiben. Sie
    sind zwei Tage lang für EVS1 verantwortlich. Fällt eine Datenbank aus, muss sie am ursprünglichen
    Speicherort wieder in Betrieb gehen, ohne dass zugestellte E-Mails verloren gehen.
  - >-
    Hinweis: Sie benötigen das Programm „Sicherung“ und den Exchange-System-Manager.
information:
  - label: EVS1
    value: 300 Benutzer, auf NODE1
  - label: Datenbanken
    value: S:\Exchsrvr\MDBDATA
  - label: Transaktionsprotokolle
    value: L:\Exchsrvr\mdbdata
  - label: Wartungsfenster
    value: 0:00 bis 5:00 Uhr
  - label: Speichergruppe für die Wiederherstellung (Vorschlag)
    value: Auf Laufwerk S
  - label: Temporärer Ordner für Wiederherstellungen (Vorschlag)
    value: S:\Temp
  - label: Sicherungszeit (Vorschlag)
    value: 22:00 Uhr, auf Band
objectives:
  backup:
    title: Alle Informationsspeicher vollständig sichern
    hints:
      - >-
        Bei einer Onlinesicherung bleiben die Informationsspeicher bereitgestellt, sodass die Benutzer
        weiterarbeiten können.
      - >-
        Erstellen Sie im Sicherungsprogramm eine normale Sicherung der gesamten Speichergruppe einschließlich
        der Öffentlichen Ordner. Eine Kopiesicherung gilt nicht als Vollsicherung. Lassen Sie die
        Umlaufprotokollierung deaktiviert.
      - - >-
          Wählen Sie auf NODE1 „Start“ > „Alle Programme“ > „Zubehör“ > „Systemprogramme“ > „Sicherung“ und
          dann „Erweiterter Modus“.
        - >-
          Aktivieren Sie auf der Registerkarte „Sichern“ unter „Microsoft Exchange Server“ > EVS1 das
          Kontrollkästchen „Microsoft Information Store“.
        - Wählen Sie die Sicherungsart „Normal“ und das Medium „Band“ und klicken Sie auf „Sicherung starten“.
        - >-
          Spulen Sie vor, bis die Sicherung abgeschlossen ist. Ereignis 224 im
          Anwendungsprotokoll bestätigt, dass die Protokolle abgeschnitten wurden.
  schedule:
    title: Nächtliche Sicherung außerhalb des Wartungsfensters planen
    hints:
      - >-
        Eine Sicherung unterbricht die Onlinedefragmentierung der betroffenen Speichergruppe. Wählen Sie die
        Startzeit so, dass sich beide nicht überschneiden.
      - >-
        Planen Sie eine tägliche normale Sicherung aller Informationsspeicher. Der Auftrag dauert etwa 20
        Minuten und muss zwischen 18:00 Uhr und Mitternacht laufen oder zwischen 5:00 und 7:00 Uhr beginnen.
      - - >-
          Aktivieren Sie auf der Registerkarte „Sichern“ unter „Microsoft Exchange Server“ > EVS1 das
          Kontrollkästchen „Microsoft Information Store“.
        - Wählen Sie die Sicherungsart „Normal“ und klicken Sie auf „Zeitplan“.
        - >-
          Geben Sie einen Auftragsnamen und die Startzeit 22:00 ein. Alle Tage und die Option „Auf dem Knoten
          ausführen, der den Server gerade hostet“ müssen aktiviert sein. Klicken Sie auf „OK“.
  test-restore:
    title: Sicherung in einer Speichergruppe für die Wiederherstellung testen
    hints:
      - >-
        In einer Speichergruppe für die Wiederherstellung können Sie eine Kopie des Postfachspeichers
        bereitstellen, während das Original in Betrieb bleibt.
      - >-
        Erstellen Sie die Gruppe im Exchange-System-Manager und fügen Sie ihr den Postfachspeicher hinzu.
        Solange die Gruppe existiert, werden Wiederherstellungen dorthin umgeleitet. Der produktive
        Postfachspeicher bleibt bereitgestellt.
      - - >-
          Wählen Sie im Exchange-System-Manager im Kontextmenü von EVS1 „Neu“ > „Speichergruppe für die
          Wiederherstellung“. Verwenden Sie für beide Pfade einen Ordner auf Laufwerk S.
        - >-
          Wählen Sie im Kontextmenü der neuen Gruppe „Wiederherzustellende Datenbank hinzufügen“ und fügen Sie
          Mailbox Store (EVS1) hinzu. Stellen Sie den neuen Postfachspeicher noch nicht bereit.
        - >-
          Markieren Sie im Sicherungsprogramm auf der Registerkarte „Medien wiederherstellen und verwalten“
          die neueste Sicherung von EVS1 und darin Mailbox Store (EVS1). Klicken Sie auf „Wiederherstellung
          starten“.
        - >-
          Geben Sie S:\Temp als temporären Speicherort ein. Aktivieren Sie „Letzter Wiederherstellungssatz“
          und „Datenbank nach der Wiederherstellung bereitstellen“ und klicken Sie auf „OK“. Warten Sie, bis
          die Wiederherstellung abgeschlossen ist.
  clean-up:
    title: Speichergruppe für die Wiederherstellung entfernen
    hints:
      - >-
        Bleibt die Gruppe bestehen, wird auch die nächste Wiederherstellung dorthin umgeleitet, selbst wenn
        sie für den produktiven Postfachspeicher bestimmt ist.
      - >-
        Heben Sie die Bereitstellung der Kopie auf und löschen Sie zuerst die Kopie, dann die leere Gruppe.
        Achten Sie auf die Auswahl, denn Kopie und Original haben denselben Namen.
      - - >-
          Erweitern Sie im Exchange-System-Manager den Eintrag Recovery Storage Group. Wählen Sie im
          Kontextmenü des darin enthaltenen Postfachspeichers „Bereitstellung des Informationsspeichers
          aufheben“.
        - Wählen Sie im selben Kontextmenü „Löschen“.
        - Wählen Sie im Kontextmenü von Recovery Storage Group ebenfalls „Löschen“.
  recover:
    title: Datenbank nach einem Ausfall wiederherstellen
    hints:
      - >-
        Lassen Sie die Simulation bis Mittwochvormittag laufen. Sobald Benutzer eine Störung melden, prüfen
        Sie die Informationsspeicher im Exchange-System-Manager und lesen Sie das Anwendungsprotokoll.
      - >-
        Überschreiben Sie den beschädigten Postfachspeicher mit der neuesten Sicherung. Die
        Informationsspeicher-Ressource muss online bleiben. Lassen Sie die Protokolle auf Laufwerk L
        unverändert, denn daraus stellt Exchange die seit der Sicherung eingegangenen E-Mails wieder her.
      - - >-
          Spulen Sie vor, bis der Postfachspeicher ausfällt. Die Speichergruppe für die
          Wiederherstellung muss bereits entfernt sein.
        - >-
          Öffnen Sie im Exchange-System-Manager die Eigenschaften von Mailbox Store (EVS1). Aktivieren Sie auf
          der Registerkarte „Datenbank“ die Option „Diese Datenbank kann bei einer Wiederherstellung
          überschrieben werden“.
        - >-
          Markieren Sie im Sicherungsprogramm auf der Registerkarte „Medien wiederherstellen und verwalten“
          die neueste Sicherung von EVS1 und darin Mailbox Store (EVS1). Klicken Sie auf „Wiederherstellung
          starten“.
        - >-
          Geben Sie S:\Temp als temporären Speicherort ein. Aktivieren Sie „Letzter Wiederherstellungssatz“
          und „Datenbank nach der Wiederherstellung bereitstellen“ und klicken Sie auf „OK“. Warten Sie, bis
          die Wiederherstellung abgeschlossen ist.
tickets:
  damage:
    from: Petra Lang, Buchhaltung
    says: >-
      Bei uns kann niemand mehr Outlook öffnen. Ich habe heute wichtige Rechnungen bekommen. Die sind doch
      nicht weg, oder?
tempting:
  omits-a-store: >-
    Wenn Sie nur den Postfachspeicher sichern, bleiben die Öffentlichen Ordner ungeschützt. Außerdem schneidet
    Exchange die gemeinsamen Protokolle erst ab, wenn alle Informationsspeicher der Speichergruppe gesichert
    sind.
  circular-logging: >-
    Die Umlaufprotokollierung spart Platz, verwirft aber die Protokolle, die für eine Wiederherstellung nötig
    sind. Alle seit der letzten Sicherung eingegangenen E-Mails gehen verloren.
  restores-over-production: >-
    Ein Test am produktiven Postfachspeicher sperrt alle Benutzer für die Dauer der Wiederherstellung aus. Ist
    die Sicherung unbrauchbar, haben Sie zudem die einzige intakte Datenbank überschrieben.
  keeps-the-recovery-group: >-
    Eine vergessene Speichergruppe für die Wiederherstellung nimmt auch die nächste Wiederherstellung auf. Das
    Sicherungsprogramm meldet Erfolg, aber der produktive Postfachspeicher bleibt beschädigt.
  moves-the-group: >-
    Das Verschieben von EVS1 verzögert nur die Wiederherstellung, denn der andere Knoten verwendet dieselbe
    beschädigte Datenbankdatei.
lessons:
  - >-
    Ein Cluster schützt vor Serverausfällen, enthält aber jede Datenbank nur einmal. Für eine verlustfreie
    Wiederherstellung benötigen Sie eine Vollsicherung und alle seitdem geschriebenen Transaktionsprotokolle.
  - >-
    Eine normale Sicherung aller Informationsspeicher einer Speichergruppe schneidet auch die Protokolle ab.
    Prüfen Sie jeden Morgen, ob das Anwendungsprotokoll die Ereignisse 213 (Sicherung abgeschlossen) und 224
    (Protokolle abgeschnitten) enthält.
  - >-
    Testen Sie die Wiederherstellung regelmäßig in einer Speichergruppe für die Wiederherstellung und
    entfernen Sie die Gruppe danach. So erfahren Sie auch, wie lange der Vorgang im Ernstfall dauert.
