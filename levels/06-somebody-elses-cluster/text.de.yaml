title: Übernommenen Cluster prüfen
summary: >-
  Sie übernehmen einen undokumentierten Cluster. Beheben Sie sechs Verkabelungs- und Konfigurationsfehler,
  bevor ein Knoten ausfällt.
briefing:
  - >-
    Situation: Es ist Donnerstag, 13:00 Uhr. Sie übernehmen den Cluster MAILCLUS von einem ehemaligen
    Kollegen, der weder Dokumentation noch Überwachung hinterlassen hat. Der Cluster mit 400 Postfächern lief
    bisher störungsfrei. Verkabelung und Konfiguration enthalten allerdings sechs Fehler. Diese Fehler bleiben
    im Normalbetrieb unbemerkt. Bei einem Defekt kann jedoch jeder dieser Fehler zu einem langen Ausfall
    führen.
  - >-
    Aufgabe: Finden und beheben Sie alle sechs Fehler bis 16:00 Uhr. Danach fällt ein Knoten aus, und der
    andere muss automatisch übernehmen.
  - >-
    Hinweise: Eine Gruppe kann nur auf einen Knoten wechseln, den alle ihre Ressourcen als möglichen Besitzer
    führen.
information:
  - label: Freie Ausgänge
    value: OUT5 und OUT6 an UPS-A
  - label: Fehler
    value: Zwei Verkabelungsfehler und vier Konfigurationsfehler
objectives:
  redundancy:
    title: Alle sechs Fehler beheben
    hints:
      - >-
        Es gibt keine Überwachung, die auf die Fehler hinweist. Prüfen Sie nacheinander Stromversorgung,
        Speicherpfade, Taktsignalnetzwerke und den Standbyknoten.
      - >-
        Verfolgen Sie alles, wovon ein Failover abhängt, von den Kabeln im Rack bis zu den Einstellungen in
        der Clusterverwaltung. Vergleichen Sie NODE2 mit NODE1, und überlegen Sie, was beim Ausfall der
        einzelnen Komponenten geschähe.
      - - "{fixes}"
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
causes:
  no-exchange:
    summary: NODE2 konnte EVS1 nicht übernehmen, weil Exchange dort nicht installiert war.
    fix:
      - >-
        Installieren Sie Exchange auf NODE2 unter demselben Pfad wie auf NODE1. Warten Sie, bis Setup
        abgeschlossen ist.
    takeaway: >-
      Bei einem Failover wechseln nur die Daten den Knoten. Die Exchange-Programmdateien müssen auf jedem
      Knoten installiert sein, der den virtuellen Server übernehmen soll.
    question: Ist auf jedem Knoten alles vorhanden, was EVS1 benötigt?
  paused:
    summary: NODE2 war angehalten und konnte daher keinen EVS übernehmen.
    fix:
      - >-
        Klicken Sie in der Clusterverwaltung mit der rechten Maustaste auf NODE2 und wählen Sie „Knoten
        fortsetzen“.
    takeaway: >-
      Ein angehaltener Knoten bleibt Mitglied des Clusters, übernimmt aber auch nach einem Neustart keine
      Gruppen. Setzen Sie ihn fort, sobald die Wartung abgeschlossen ist.
    question: Könnte und dürfte der andere Knoten übernehmen, wenn der aktive Knoten jetzt ausfiele?
  disk-owners:
    summary: NODE1 war der einzige mögliche Besitzer von Disk S.
    fix:
      - >-
        Öffnen Sie in der Clusterverwaltung die Eigenschaften der Ressource Disk S und fügen Sie NODE2 als
        möglichen Besitzer hinzu.
    takeaway: >-
      Ein Knoten kann eine Gruppe nur übernehmen, wenn er möglicher Besitzer aller ihrer Ressourcen ist. Schon
      eine falsch konfigurierte Ressource verhindert das Failover.
    question: Könnte und dürfte der andere Knoten übernehmen, wenn der aktive Knoten jetzt ausfiele?
  public-role:
    summary: >-
      Das Netzwerk Public war nur für den Clientzugriff konfiguriert und übertrug daher keine Taktsignale.
    fix:
      - >-
        Öffnen Sie in der Clusterverwaltung die Eigenschaften des Netzwerks Public und wählen Sie „Alle
        Kommunikationen (gemischtes Netzwerk)“.
    takeaway: >-
      Taktsignale brauchen zwei unabhängige Netzwerke. Gibt es nur eines, scheidet schon bei einer einzigen
      Netzwerkstörung ein Knoten aus dem Cluster aus.
    question: Über welche Netzwerke können die Knoten im Moment Taktsignale austauschen?
  array-feed:
    summary: ARRAY1 war nur an einen Stromkreis angeschlossen.
    fix:
      - Schließen Sie PSU2 von ARRAY1 an eine freie Steckdose von UPS-A an.
    takeaway: >-
      Ein zweites Netzteil schützt ein Gerät nur, wenn es an einen eigenen Stromkreis angeschlossen ist.
    question: Welche Geräte wären ohne Strom, wenn einer der beiden Stromkreise ausfiele?
  node2-path:
    summary: NODE2 hatte nur einen Speicherpfad.
    fix:
      - Verbinden Sie HBA2 von NODE2 mit Anschluss B1 an ARRAY1.
    takeaway: >-
      Dank Multipathing bemerken die Benutzer den Verlust eines Speicherpfads nicht. Prüfen Sie regelmäßig
      beide Pfade, denn mit dem letzten Pfad verliert ein Knoten auch seine Datenträger.
    question: Über wie viele funktionierende Pfade erreicht jeder Knoten die gemeinsamen Datenträger?
  node-lost:
    summary: "{hit:node-lost|Der aktive Knoten} fiel aus, weil beide Stromkabel abgezogen wurden."
lessons:
  - Fehler an Reservekomponenten bleiben im Normalbetrieb oft unbemerkt. Testen Sie deshalb das Failover.
