title: Speichergruppen und Postfachumzug
summary: >-
  Erstellen Sie eine Speichergruppe mit getrennten Datenträgern für Protokolle und Datenbank. Verschieben Sie
  im laufenden Betrieb 120 Postfächer dorthin.
briefing:
  - >-
    Situation: Es ist Dienstag, 8:00 Uhr. Im Cluster MAILCLUS läuft auf jedem Knoten ein virtueller
    Exchange-Server. Auf EVS1 befinden sich 320 Postfächer in einem einzigen Postfachspeicher. Für die
    Sicherung dieses Postfachspeichers reicht das nächtliche Zeitfenster nicht mehr aus. EVS2 wurde letzte
    Woche eingerichtet und hat 60 Postfächer. Obwohl EVS2 einwandfrei läuft, wird er unter „Überwachung und
    Status“ als kritisch gemeldet.
  - >-
    Aufgabe: Die 120 Postfächer des Vertriebs müssen von EVS1 in einen eigenen Postfachspeicher auf EVS2
    umziehen. Beschädigte Elemente dürfen zurückbleiben.
    Beim Ausfall eines Datenträgers dürfen dessen Datenbank und Transaktionsprotokolle nicht
    zugleich verloren gehen. Beseitigen Sie die Ursache des Fehlalarms, damit dieser keine echte Störung
    verdeckt. Schon eine Stunde nach dem Umzug kann NODE1 ausfallen. Bis dahin müssen die Arbeiten
    abgeschlossen sein, und jeder Knoten muss beide virtuellen Server ausführen können.
  - >-
    Hinweise: Der Postfachspeicher benötigt eine neue Speichergruppe. Der leere Datenträger U ist für die
    Protokolle vorgesehen.
  - >-
    Hinweis: Sie benötigen den Exchange-System-Manager. Sie finden ihn auf jedem Knoten im Startmenü.
information:
  - label: EVS1
    value: 320 Postfächer, auf NODE1, Datenträger S
  - label: EVS2
    value: 60 Postfächer, auf NODE2, Datenträger T und U
objectives:
  room:
    title: Speichergruppe mit eigenem Protokolldatenträger auf EVS2 erstellen
    hints:
      - >-
        Das Verwaltungsprogramm für Speichergruppen und Postfachspeicher finden Sie in einem eigenen Ordner im
        Startmenü.
      - >-
        Erstellen Sie im Exchange-System-Manager auf EVS2 eine Speichergruppe und darin einen
        Postfachspeicher. Prüfen Sie alle Pfade, bevor Sie auf „OK“ klicken.
      - - Wählen Sie „Start“ > „Alle Programme“ > „Microsoft Exchange“ > „Exchange-System-Manager“.
        - >-
          Wählen Sie im Kontextmenü von EVS2 „Neu“ > „Speichergruppe“. Geben Sie für beide Pfade einen Ordner
          auf Laufwerk U an.
        - >-
          Wählen Sie im Kontextmenü der neuen Speichergruppe „Neu“ > „Postfachspeicher“ und geben Sie den
          Namen Sales ein. Legen Sie auf der Registerkarte „Datenbank“ einen Pfad auf Laufwerk T fest.
        - Bestätigen Sie die Bereitstellung des Postfachspeichers mit „Ja“.
  moved:
    title: 120 Postfächer in den neuen Postfachspeicher auf EVS2 verschieben
    hints:
      - Sie können Postfächer verschieben, ohne die Bereitstellung der Postfachspeicher aufzuheben.
      - >-
        Klicken Sie unter dem Postfachspeicher von EVS1 mit der rechten Maustaste auf „Postfächer“ und wählen
        Sie „Exchange-Aufgaben“.
      - - >-
          Wählen Sie „Exchange-Aufgaben“ > „Postfach verschieben“. Wählen Sie die Abteilung Vertrieb und
          als Ziel den Postfachspeicher Sales auf EVS2 aus.
        - >-
          Wählen Sie die Option zum Überspringen beschädigter Elemente. Andernfalls bleiben einige Postfächer
          auf EVS1 zurück, und Sie müssen den Vorgang wiederholen.
  watched:
    title: Fehlalarm für EVS2 beheben
    hints:
      - >-
        Unter „Überwachung und Status“ sehen Sie, welcher Dienst nicht läuft. Wird dieser Dienst auf EVS2
        überhaupt benötigt?
      - >-
        In einem Cluster gibt es nur einen Message Transfer Agent (MTA). Der MTA läuft auf dem ersten
        virtuellen Server.
      - - Öffnen Sie in den Eigenschaften von EVS2 die Registerkarte „Überwachung“.
        - Markieren Sie „Microsoft Exchange-MTA-Stacks“ und klicken Sie auf „Entfernen“.
  survive:
    title: Ausfall von NODE1 überstehen
    hints:
      - >-
        Wenn ein Knoten alle Speichergruppen bereitstellen kann, müssen Sie nicht eingreifen. Warten Sie, bis
        NODE1 ausfällt.
      - >-
        Zählen Sie die Speichergruppen beider virtueller Server und vergleichen Sie die Summe mit der
        Obergrenze pro Knoten.
      - >-
        Falls sich auf NODE2 nicht alle Postfachspeicher bereitstellen lassen, reparieren Sie NODE1.
        Verschieben Sie EVS2 auf NODE1 und stellen Sie die Postfachspeicher bereit.
lessons:
  - >-
    Ein Knoten kann insgesamt höchstens vier Speichergruppen bereitstellen, unabhängig von der Anzahl der
    virtuellen Server. Prüfen Sie vor dem Anlegen einer Speichergruppe, ob diese Grenze auch nach einem
    Failover eingehalten wird.
  - >-
    Die Daten eines virtuellen Servers müssen auf Datenträgern seiner eigenen Clustergruppe gespeichert sein.
    Verwenden Sie für Transaktionsprotokolle und Datenbanken getrennte Datenträger.
  - >-
    Beim Verschieben eines Postfachs ist nur dieses Postfach kurzzeitig gesperrt. Wenn Sie eine Datenbank
    verschieben oder ihre Bereitstellung aufheben, sind die darin enthaltenen Postfächer erst nach dem
    erneuten Bereitstellen wieder verfügbar.
  - >-
    Ein dauerhafter Fehlalarm kann echte Störungen verdecken. Überwachen Sie nur die Dienste, die auf dem
    jeweiligen Server laufen sollen.
