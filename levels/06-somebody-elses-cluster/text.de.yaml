title: Übernommenen Cluster prüfen
summary: >-
  Sie übernehmen einen undokumentierten Cluster. Beheben Sie sechs Verkabelungs- und Konfigurationsfehler,
  bevor ein Knoten ausfällt.
briefing:
  - >-
    Situation: Es ist Donnerstag, 13:00 Uhr. Sie übernehmen den Cluster MAILCLUS von einem ehemaligen
    Kollegen, der keine Dokumentation hinterlassen hat. Der Cluster mit 400 Postfächern lief bisher
    störungsfrei. Verkabelung und Konfiguration enthalten allerdings sechs Fehler. Diese Fehler bleiben im
    Normalbetrieb unbemerkt. Bei einem Defekt kann jedoch jeder dieser Fehler zu einem langen Ausfall führen.
  - "Aufgabe: Prüfen Sie Verkabelung und Konfiguration und beheben Sie alle sechs Fehler."
  - >-
    Vorgaben: Die Postfächer müssen während der Arbeiten verfügbar bleiben. Am Nachmittag fällt ein Knoten
    aus. Bis dahin muss der andere Knoten für das Failover bereit sein.
plan:
  - { label: Cluster, value: "MAILCLUS, 10.1.0.30, Knoten NODE1 und NODE2" }
  - { label: Virtueller Exchange-Server, value: "EVS1, 10.1.0.31, auf NODE1, Datenträger S" }
  - { label: Exchange-Programmdateien, value: "C:\\Program Files\\Exchsrvr auf jedem Knoten" }
  - { label: Freie Ausgänge, value: "OUT5 und OUT6 an UPS-A" }
  - { label: Fehler, value: "Zwei Verkabelungsfehler und vier Konfigurationsfehler" }
objectives:
  redundancy:
    title: Alle sechs Fehler beheben
    hints:
      - >-
        An der Anzeige „Gefährdet“ in der oberen Leiste erkennen Sie, wo Redundanz fehlt. Jeder Eintrag kann
        mehrere Ursachen haben.
      - >-
        Kontrollieren Sie im Rack, ob alle Netzteile und Hostbusadapter angeschlossen sind. Prüfen Sie in der
        Clusterverwaltung den Knotenstatus, die Netzwerkrollen und die möglichen Besitzer aller
        EVS1-Ressourcen. Ist die für EVS1 erforderliche Software auf beiden Knoten installiert?
      - - Schließen Sie PSU2 von ARRAY1 an UPS-A an. Verbinden Sie HBA2 von NODE2 mit Anschluss B1 an ARRAY1.
        - >-
          Klicken Sie in der Clusterverwaltung mit der rechten Maustaste auf NODE2 und wählen Sie „Knoten
          fortsetzen“.
        - Weisen Sie dem Netzwerk Public die Rolle „Alle Kommunikationen (gemischtes Netzwerk)“ zu.
        - Fügen Sie NODE2 als möglichen Besitzer von Disk S hinzu.
        - >-
          Installieren Sie Exchange auf NODE2 unter demselben Pfad wie auf NODE1. Warten Sie, bis Setup
          abgeschlossen ist.
  survive:
    title: Serverausfall überstehen ({hit:node-lost|aktiver Knoten})
    hints:
      - >-
        Wenn Sie alle sechs Fehler behoben haben, sind keine weiteren Maßnahmen nötig. Warten Sie, bis der
        Knoten ausfällt.
      - >-
        Prüfen Sie in der Ereignisanzeige auf {taker:node-lost|dem verbleibenden Knoten} die Einträge zum
        Failover. Beginnen Sie mit Ereignis 1135.
      - >-
        Falls EVS1 auf NODE2 nicht startet, ermitteln Sie die betroffene Ressource. Prüfen Sie dann, welche
        Voraussetzung auf diesem Knoten nicht erfüllt ist.
lessons:
  - Fehler an Reservekomponenten bleiben im Normalbetrieb oft unbemerkt. Testen Sie deshalb das Failover.
  - >-
    Ein Knoten kann eine Gruppe nur übernehmen, wenn er bei allen Ressourcen der Gruppe als möglicher Besitzer
    eingetragen ist. Schon eine falsch konfigurierte Ressource kann das Failover verhindern.
  - >-
    Ein angehaltener Knoten bleibt auch nach einem Neustart angehalten. Der Knoten ist weiterhin
    stimmberechtigtes Mitglied des Clusters, übernimmt aber keine Gruppen.
