title: Virtuellen Exchange-Server anlegen
summary: >-
  Erstellen Sie in einem vorhandenen Cluster einen virtuellen Exchange-Server. Nehmen Sie dann einen nicht
  mehr reagierenden Knoten wieder in Betrieb.
briefing:
  - >-
    Situation: Es ist Montag, 9:00 Uhr. Der Cluster läuft fehlerfrei, und Exchange ist auf beiden Knoten
    installiert. Es fehlt noch ein virtueller Exchange-Server für die Postfächer.
  - >-
    Konzept: Die Benutzer verbinden sich mit einem virtuellen Server und nicht mit einem Knoten. Er ist eine
    Gruppe mit eigener IP-Adresse, eigenem Namen und eigenem Datenträger. Wechselt die Gruppe den Knoten,
    findet Outlook dort denselben Server vor.
  - >-
    Aufgabe: Nehmen Sie EVS1 gemäß „Namen und Adressen“ in Betrieb. Später fällt einer der Knoten aus. Das
    Failover von EVS1 muss automatisch erfolgen, und Sie müssen die volle Redundanz wiederherstellen.
  - >-
    Hinweise: Erstellen Sie in der Clusterverwaltung eine Gruppe. Fügen Sie nacheinander IP-Adresse,
    Netzwerkname, Datenträger und Systemaufsicht hinzu. Sobald der virtuelle Server online ist, zählt jede
    Unterbrechung als Ausfallzeit.
information:
  - label: Exchange-Gruppen
    value: First Administrative Group, First Routing Group
objectives:
  mail:
    title: EVS1 erstellen und online schalten
    steps:
      name: IP-Adresse und Netzwerknamen online schalten
      attendant: Systemaufsicht online schalten
      store: Informationsspeicher online schalten
    hints:
      - >-
        Sie müssen der Gruppe vier Ressourcen hinzufügen. Beginnen Sie mit einer Ressource ohne
        Abhängigkeiten.
      - >-
        Erstellen Sie die Gruppe EVS1 mit einer IP-Adresse und einem Netzwerknamen. Verschieben Sie Disk S in
        die neue Gruppe. Schalten Sie EVS1 online. Erstellen Sie dann die Systemaufsicht und legen Sie den
        Netzwerknamen und den Datenträger als Abhängigkeiten fest.
      - - Wählen Sie in der Clusterverwaltung „Datei“ > „Neu“ > „Gruppe“ und nennen Sie die Gruppe EVS1.
        - >-
          Wählen Sie „Neu“ > „Ressource“. Geben Sie den Namen EVS1 IP Address und den Typ IP-Adresse an. Fügen
          Sie keine Abhängigkeiten hinzu. Verwenden Sie die Adresse 10.1.0.31, die Subnetzmaske 255.255.0.0
          und das Netzwerk Public.
        - >-
          Erstellen Sie die Ressource EVS1 Network Name vom Typ Netzwerkname. Fügen Sie die IP-Adresse als
          Abhängigkeit hinzu und geben Sie EVS1 als Netzwerknamen ein.
        - >-
          Klicken Sie mit der rechten Maustaste auf Disk S und wählen Sie „Gruppe wechseln“ > EVS1. Beide
          Gruppen müssen sich auf demselben Knoten befinden.
        - Schalten Sie die Gruppe EVS1 online.
        - Erstellen Sie die Ressource EVS1 System Attendant vom Typ Microsoft Exchange-Systemaufsicht.
        - >-
          Fügen Sie den Netzwerknamen und Disk S als Abhängigkeiten hinzu. Wählen Sie First Administrative
          Group und First Routing Group aus. Geben Sie S:\Exchsrvr als Datenverzeichnis an.
        - Schalten Sie die Gruppe erneut online, um die Exchange-Ressourcen zu starten.
  survive:
    title: Systemstillstand überstehen ({hit:node-hangs|aktiver Knoten})
    hints:
      - >-
        Wenn die Taktsignale des aktiven Knotens ausbleiben, übernimmt der passive Knoten die Gruppen.
        Beobachten Sie dabei die Gruppe EVS1.
      - >-
        Prüfen Sie im Systemprotokoll auf {taker:node-hangs|dem verbleibenden Knoten} das Ereignis 1135 und
        die nachfolgenden Einträge.
      - - Wenn EVS1 auf beiden Knoten ausgeführt werden kann, erfolgt das Failover automatisch.
        - >-
          Falls EVS1 nicht online geschaltet wird, ermitteln Sie, bei welcher Ressource ein Fehler aufgetreten
          ist. Prüfen Sie, ob bei Disk S und allen anderen Ressourcen der Gruppe beide Knoten als mögliche
          Besitzer eingetragen sind.
  redundancy:
    title: Redundanz wiederherstellen
    why: >-
      Die Benutzer können wieder arbeiten, aber der Cluster hängt von einem Knoten ab. Sehen Sie sich den
      anderen Knoten im Rack und auf seinem Bildschirm an und entscheiden Sie, wie Sie ihn neu starten.
    hints:
      - Wenn Windows nicht mehr reagiert, lässt es sich nicht regulär herunterfahren.
      - >-
        Um das Ausschalten eines Servers zu erzwingen, halten Sie den Netzschalter vier Sekunden lang
        gedrückt.
      - - >-
          Halten Sie den Netzschalter gedrückt, bis sich {hit:node-hangs|der betroffene Knoten} ausschaltet.
          Schalten Sie den Server dann wieder ein.
        - Warten Sie, bis Windows gestartet ist. Der Knoten tritt dem Cluster automatisch wieder bei.
        - >-
          Belassen Sie EVS1 auf dem aktuellen Knoten. Das Verschieben der Gruppe würde zusätzliche Ausfallzeit
          verursachen.
lessons:
  - Die Abhängigkeiten bestimmen, in welcher Reihenfolge Ressourcen erstellt und online geschaltet werden.
  - >-
    Ausbleibende Taktsignale verraten einen hängenden Knoten in Sekunden, auch wenn er scheinbar noch läuft.
    Ein solcher Knoten lässt sich nicht herunterfahren. Schalten Sie ihn hart aus, sobald seine Gruppen
    anderswo laufen.
  - >-
    Beim Erstellen der Systemaufsicht legt Exchange den Informationsspeicher und die Protokollressourcen
    automatisch an. Die Abhängigkeiten dieser Ressourcen sind bei allen virtuellen Exchange-Servern gleich.
