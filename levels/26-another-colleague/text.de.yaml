title: Undokumentierten Cluster prüfen
summary: >-
  Dieser Cluster enthält fünf von zwölf möglichen Konfigurationsfehlern. Ermitteln Sie die Fehler, bevor eine
  Komponente ausfällt. Die Fehler und die Art des Ausfalls variieren je nach Durchlauf.
briefing:
  - >-
    Situation: Es ist Montag, 8:30 Uhr. Sie übernehmen einen undokumentierten Cluster mit 400 Postfächern. Ein
    ehemaliger Administrator hat ihn unter Zeitdruck aufgebaut.
  - >-
    Aufgabe: Ermitteln und beheben Sie fünf Fehler in Verkabelung und Konfiguration. Noch sind keine Benutzer
    betroffen, aber jeder dieser Fehler kann bei einem Defekt zu einem Ausfall führen. Schließen Sie die
    Arbeiten bis 11:30 Uhr ab, denn danach fällt eine Komponente aus.
  - >-
    Hinweise: Die Fehler und die Art des Ausfalls variieren je nach Durchlauf.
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
      - - "{fixes}"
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
  paused: NODE2 war angehalten und konnte daher keinen EVS übernehmen.
  stopped: Der Clusterdienst auf NODE2 war beendet worden.
  power: "{hit:failure|Der aktive Knoten} fiel aus, weil beide Stromkabel abgezogen wurden."
  hang: Auf {hit:failure|dem aktiven Knoten} reagierte Windows nicht mehr.
  system-disk: In {hit:failure|dem aktiven Knoten} fiel der Systemdatenträger aus.
  power-strip: Die Steckdosenleiste PDU-A fiel aus.
  adapter: Auf NODE1 fiel der Adapter für das öffentliche Netzwerk aus.
causes:
  heartbeat-cable:
    fix:
      - Verbinden Sie die NIC2-Anschlüsse von NODE1 und NODE2 mit einem Crossover-Kabel.
    takeaway: >-
      Taktsignale brauchen zwei unabhängige Netzwerke. Gibt es nur eines, scheidet schon bei einer einzigen
      Netzwerkstörung ein Knoten aus dem Cluster aus.
    question: Über welche Netzwerke können die Knoten im Moment Taktsignale austauschen?
  public-role:
    fix:
      - >-
        Öffnen Sie in der Clusterverwaltung die Eigenschaften des Netzwerks Public und wählen Sie „Alle
        Kommunikationen (gemischtes Netzwerk)“.
    takeaway: >-
      Taktsignale brauchen zwei unabhängige Netzwerke. Gibt es nur eines, scheidet schon bei einer einzigen
      Netzwerkstörung ein Knoten aus dem Cluster aus.
    question: Über welche Netzwerke können die Knoten im Moment Taktsignale austauschen?
  no-exchange:
    fix:
      - >-
        Installieren Sie Exchange auf NODE2 unter demselben Pfad wie auf NODE1. Warten Sie, bis Setup
        abgeschlossen ist.
    takeaway: >-
      Bei einem Failover wechseln nur die Daten den Knoten. Die Exchange-Programmdateien müssen auf jedem
      Knoten installiert sein, der den virtuellen Server übernehmen soll.
    question: Ist auf jedem Knoten alles vorhanden, was EVS1 benötigt?
  array-feed:
    fix:
      - Schließen Sie PSU2 von ARRAY1 an eine freie Steckdose von UPS-A an.
    takeaway: >-
      Ein zweites Netzteil schützt ein Gerät nur, wenn es an einen eigenen Stromkreis angeschlossen ist.
    question: Welche Geräte wären ohne Strom, wenn einer der beiden Stromkreise ausfiele?
  node1-feed:
    fix:
      - Schließen Sie PSU1 von NODE1 an eine freie Steckdose von PDU-A an.
    takeaway: >-
      Ein zweites Netzteil schützt ein Gerät nur, wenn es an einen eigenen Stromkreis angeschlossen ist.
    question: Welche Geräte wären ohne Strom, wenn einer der beiden Stromkreise ausfiele?
  same-feed:
    fix:
      - >-
        Stecken Sie das Kabel von PSU2 an NODE2 von PDU-A auf eine freie Steckdose von UPS-A um. Lassen Sie
        PSU1 angeschlossen.
    takeaway: >-
      Ein zweites Netzteil schützt ein Gerät nur, wenn es an einen eigenen Stromkreis angeschlossen ist.
    question: Welche Geräte wären ohne Strom, wenn einer der beiden Stromkreise ausfiele?
  node2-path:
    fix:
      - Verbinden Sie HBA2 von NODE2 mit Anschluss B1 an ARRAY1.
    takeaway: >-
      Dank Multipathing bemerken die Benutzer den Verlust eines Speicherpfads nicht. Prüfen Sie regelmäßig
      beide Pfade, denn mit dem letzten Pfad verliert ein Knoten auch seine Datenträger.
    question: Über wie viele funktionierende Pfade erreicht jeder Knoten die gemeinsamen Datenträger?
  node1-path:
    fix:
      - Verbinden Sie HBA2 von NODE1 mit Anschluss B0 an ARRAY1.
    takeaway: >-
      Dank Multipathing bemerken die Benutzer den Verlust eines Speicherpfads nicht. Prüfen Sie regelmäßig
      beide Pfade, denn mit dem letzten Pfad verliert ein Knoten auch seine Datenträger.
    question: Über wie viele funktionierende Pfade erreicht jeder Knoten die gemeinsamen Datenträger?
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
    Prüfen Sie zuerst Verkabelung und Konfiguration, und testen Sie dann durch Verschieben der Gruppe.
lessons:
  - >-
    Prüfen Sie einen übernommenen Cluster anhand einer festen Checkliste. Fehlende Redundanz bleibt sonst
    oft unbemerkt, bis eine Komponente ausfällt.
  - >-
    Ein redundanter Cluster benötigt zwei Stromkreise, zwei Speicherpfade, zwei Netzwerke für Taktsignale
    und zwei Knoten, die jeweils alle Ressourcen übernehmen können.
