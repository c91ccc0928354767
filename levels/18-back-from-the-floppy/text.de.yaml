title: Knoten mit ASR wiederherstellen
summary: >-
  Sichern Sie beide Knoten für die automatische Systemwiederherstellung. Stellen Sie nach dem Ausfall eines
  Systemdatenträgers den Knoten wieder her, während 200 Benutzer weiterarbeiten.
briefing:
  - >-
    Situation: Es ist Dienstag, 8:00 Uhr. Der Cluster MAILCLUS ist vollständig redundant verkabelt, die Knoten
    wurden jedoch noch nie gesichert. Der Systemdatenträger des aktiven Knotens macht Klickgeräusche. Der
    Datenträger wird heute Vormittag ausfallen, frühestens um 9:15 Uhr.
  - >-
    Aufgabe: Vor dem Ausfall benötigt jeder Knoten einen ASR-Sicherungssatz (automatische
    Systemwiederherstellung), der aus einem Band und der zugehörigen Diskette besteht. Stellen Sie den
    ausgefallenen Knoten aus seiner Sicherung wieder her, sodass der Cluster wieder voll redundant ist. Wenn
    der Knoten dem Cluster wieder beitritt, muss EVS1 auf dem anderen Knoten bleiben. Danach muss das Failback
    zugelassen sein.
  - >-
    Hinweis: Sie benötigen das Programm „Sicherung“ und die Clusterverwaltung.
information:
  - label: Sicherung
    value: Start > Alle Programme > Zubehör > Systemprogramme > Sicherung (auf jedem Knoten)
  - label: Medium
    value: Ein neues Band pro Sicherung
  - label: Ersatzteil
    value: Systemdatenträger (nach dem Ausfall in der Verkabelungsliste verfügbar)
objectives:
  backups:
    title: ASR-Sicherungssatz für jeden Knoten erstellen
    hints:
      - >-
        Ein ASR-Sicherungssatz besteht aus zwei Teilen. Nach der Sicherung werden Sie aufgefordert, den
        zweiten Teil zu erstellen.
      - >-
        Öffnen Sie auf jedem Knoten das Sicherungsprogramm und wählen Sie „Erweiterter Modus“. Starten Sie
        dann den Assistenten für die automatische Systemwiederherstellung. Beide Sicherungen können
        gleichzeitig laufen. Speichern Sie die Sicherungen nicht auf Laufwerk C.
      - - >-
          Wählen Sie auf jedem Knoten „Start“ > „Alle Programme“ > „Zubehör“ > „Systemprogramme“ >
          „Sicherung“.
        - >-
          Wählen Sie „Erweiterter Modus“ > „Assistent für die automatische Systemwiederherstellung“. Geben Sie
          „Band“ als Ziel an und schließen Sie den Assistenten ab.
        - >-
          Warten Sie, bis die Sicherung abgeschlossen ist. Bestätigen Sie die Aufforderung zum Einlegen der
          Diskette mit „OK“.
        - Falls Sie die Aufforderung übersprungen haben, wählen Sie „Extras“ > „ASR-Diskette schreiben“.
        - >-
          Ist der Knoten bereits ausgefallen, wählen Sie auf dem anderen Knoten „Extras“ > „ASR-Diskette neu
          erstellen“.
        - Ist er vor seiner Sicherung ausgefallen, starten Sie das Level über das Menü neu.
  survive:
    title: Ausfall eines Systemdatenträgers überstehen
    hints:
      - Warten Sie, bis der Datenträger ausfällt. Der Cluster führt das Failover automatisch aus.
      - >-
        Öffnen Sie die Clusterverwaltung auf dem verbleibenden Knoten und beobachten Sie das Failover von
        EVS1.
      - Wenn beide Knoten und EVS1 vor dem Ausfall online waren, müssen Sie nicht eingreifen.
  redundancy:
    title: "{hit:disk-dead|Ausgefallenen Knoten} wiederherstellen"
    hints:
      - Überlegen Sie vorab, was mit EVS1 geschieht, wenn der bevorzugte Besitzer dem Cluster wieder beitritt.
      - >-
        Wählen Sie auf dem verbleibenden Knoten für EVS1 „Failback nicht zulassen“. Schalten Sie den
        ausgefallenen Server aus und ersetzen Sie den Systemdatenträger. Schalten Sie den Server wieder ein.
        Wechseln Sie zum Serverbildschirm und starten Sie Setup von der CD.
      - - >-
          Öffnen Sie die Eigenschaften von EVS1. Wählen Sie auf der Registerkarte „Failback“ die Option
          „Failback nicht zulassen“.
        - >-
          Halten Sie in der Verkabelungsliste den Netzschalter gedrückt, um {hit:disk-dead|den ausgefallenen
          Server} auszuschalten. Wählen Sie „Systemdatenträger ersetzen“ und schalten Sie den Server wieder
          ein.
        - >-
          Wechseln Sie zum Serverbildschirm. Starten Sie den Server von der CD und drücken Sie F2. Wählen Sie
          zuerst die Diskette und dann das Band aus. Bestätigen Sie jeweils mit der Eingabetaste.
        - >-
          Die Wiederherstellung dauert etwa 45 Minuten. Danach startet der Server neu und tritt dem Cluster
          automatisch bei.
  policy:
    title: Mit zugelassenem Failback für EVS1 abschließen
    hints:
      - Welche Einstellung haben Sie für die Reparatur vorübergehend geändert?
      - >-
        Öffnen Sie in der Clusterverwaltung die Eigenschaften von EVS1 und wechseln Sie zur Registerkarte
        „Failback“.
      - - Wählen Sie „Failback zulassen“ und „Sofort“.
        - >-
          Belassen Sie EVS1 auf dem aktuellen Knoten. Das Failback erfolgt, wenn NODE1 dem Cluster das nächste
          Mal beitritt.
lessons:
  - >-
    Ein ASR-Sicherungssatz besteht aus dem Sicherungsmedium und der zugehörigen Diskette. Eine verlorene Diskette
    können Sie auf einem anderen Computer aus der Sicherung neu erstellen.
  - >-
    Deaktivieren Sie das Failback für die Dauer der Wiederherstellung. Andernfalls verschiebt der Cluster die
    Gruppe auf den wiederhergestellten Knoten, bevor Sie diesen prüfen können.
  - >-
    Speichern Sie eine Sicherung nie auf demselben Datenträger wie die Originaldaten. Andernfalls geht bei
    einem Ausfall des Datenträgers auch die Sicherung verloren.
  - >-
    ASR stellt Windows, die installierten Anwendungen und die Clustermitgliedschaft wieder her. Die aktuelle
    Clusterkonfiguration erhält der Knoten beim Beitritt. Exchange-Datenbanken müssen Sie separat sichern.
