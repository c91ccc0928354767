title: Undokumentierten Cluster prüfen
summary: >-
  Dieser Cluster enthält fünf von zwölf möglichen Konfigurationsfehlern. Ermitteln Sie die Fehler, bevor eine
  Komponente ausfällt. Die Fehler und die Art des Ausfalls variieren je nach Durchlauf.
briefing:
  - >-
    Situation: Es ist Montag, 8:30 Uhr. Sie übernehmen einen weiteren undokumentierten Cluster. Der Cluster
    stellt 400 Postfächer bereit. Ein ehemaliger Administrator hat den Cluster unter Zeitdruck aufgebaut.
  - >-
    Aufgabe: Ermitteln und beheben Sie fünf Fehler in Verkabelung und Konfiguration. Noch sind keine Benutzer
    betroffen, aber jeder dieser Fehler kann bei einem Defekt zu einem Ausfall führen.
  - >-
    Vorgaben: Schließen Sie die Arbeiten ab, bevor um die Mittagszeit eine Komponente ausfällt. Die Fehler und
    die Art des Ausfalls variieren je nach Durchlauf. Wenn Sie die URL dieser Seite weitergeben, können andere
    dieselbe Variante spielen.
plan:
  - { label: Cluster, value: "MAILCLUS, 10.1.0.30, Knoten NODE1 und NODE2" }
  - { label: Virtueller Exchange-Server, value: "EVS1, 10.1.0.31, Datenträger S" }
  - { label: Exchange-Programmdateien, value: "C:\\Program Files\\Exchsrvr auf jedem Knoten" }
  - { label: Anzahl der Fehler, value: "5" }
objectives:
  redundancy:
    title: Alle fünf Fehler beheben
    hints:
      - >-
        Die obere Leiste zeigt, wo Redundanz fehlt. Jeder Eintrag kann auf einen oder mehrere Fehler
        hinweisen.
      - >-
        Prüfen Sie im Serverraum, ob die Knoten und das Speichersystem jeweils an zwei getrennte Stromkreise
        angeschlossen sind. Außerdem muss jeder Knoten zwei Speicherpfade haben. Kontrollieren Sie in der
        Clusterverwaltung den Status der Knoten und Netzwerke, die Netzwerkrollen sowie die möglichen Besitzer
        aller EVS1-Ressourcen. Prüfen Sie zuletzt, ob auf jedem Knoten die für EVS1 erforderliche Software
        installiert ist.
      - - "{twists}"
  survive:
    title: Nächsten Ausfall überstehen
    hints:
      - Wenn alle fünf Fehler behoben sind, sind keine weiteren Maßnahmen nötig. Warten Sie den Ausfall ab.
      - >-
        In der Ereignisanzeige sehen Sie, welche Komponente ausgefallen ist und wie der Cluster reagiert hat.
      - >-
        Wenn EVS1 nicht startet, ermitteln Sie die ausgefallene Ressource. Prüfen Sie dann, ob der aktuelle
        Knoten die Voraussetzungen für diese Ressource erfüllt.
twists:
  no-exchange: NODE2 konnte EVS1 nicht übernehmen, weil Exchange dort nicht installiert war.
  array-feed: ARRAY1 war nur an einen Stromkreis angeschlossen.
  node1-feed: NODE1 war nur an einen Stromkreis angeschlossen.
  same-feed: Beide Netzteile von NODE2 waren an dieselbe Steckdosenleiste angeschlossen.
  node2-path: NODE2 hatte nur einen Speicherpfad.
  node1-path: NODE1 hatte nur einen Speicherpfad.
  heartbeat-cable: >-
    Das Crossover-Kabel zwischen den NIC2-Anschlüssen der beiden Knoten war nicht angeschlossen.
  disk-owners: NODE1 war der einzige mögliche Besitzer von Disk S.
  name-owners: NODE1 war der einzige mögliche Besitzer der Ressource EVS1 Network Name.
  public-role: >-
    Das Netzwerk Public war nur für den Clientzugriff konfiguriert und übertrug daher keine Taktsignale.
  paused: NODE2 war angehalten und konnte daher keine Gruppen übernehmen.
  stopped: Der Clusterdienst auf NODE2 war beendet worden.
  power: Der aktive Knoten fiel aus, weil beide Stromkabel abgezogen wurden.
  hang: Auf dem aktiven Knoten reagierte Windows nicht mehr.
  system-disk: Der Systemdatenträger des aktiven Knotens fiel aus.
  power-strip: Die Steckdosenleiste PDU-A fiel aus.
  adapter: Auf NODE1 fiel der Adapter für das öffentliche Netzwerk aus.
tickets:
  power:
    from: Petra Lang, Buchhaltung
    says: >-
      Ich wollte gerade einen Anhang verschicken, und jetzt bekommt Outlook keine Verbindung mehr.
  hang:
    from: Petra Lang, Buchhaltung
    says: Outlook reagiert nicht mehr. Eine Fehlermeldung bekomme ich nicht.
  system-disk:
    from: Rezeption
    says: >-
      Mich haben schon drei Leute gefragt, ob der Mailserver ausgefallen ist. Gibt es eine Störung?
  adapter:
    from: Jan Peters, Vertrieb
    says: Ich kann mein Angebot nicht verschicken. Alles andere im Netzwerk funktioniert.
tempting:
  tests-before-looking: >-
    Wenn Sie NODE1 für einen Failovertest ausschalten, können unentdeckte Fehler einen Ausfall verursachen.
    Prüfen Sie vor einem solchen Test die Verkabelung und die Konfiguration.
lessons:
  - >-
    Prüfen Sie einen übernommenen Cluster anhand einer festen Checkliste. Fehlende Redundanz bleibt sonst
    oft unbemerkt, bis eine Komponente ausfällt.
  - >-
    Ein redundanter Cluster benötigt zwei Stromkreise, zwei Speicherpfade, zwei Netzwerke für Taktsignale
    und zwei Knoten, die jeweils alle Ressourcen übernehmen können.
