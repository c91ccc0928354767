title: "Bereitschaft: 30 Minuten"
summary: >-
  Sie haben am Samstagabend Bereitschaft. Sichern Sie einen Knoten, bewältigen Sie drei Ausfälle und behalten
  Sie einen übereifrigen Kollegen im Auge.
briefing:
  - >-
    Situation: Es ist Samstag, 22:00 Uhr. Die vorherige Schicht hat keine Störungen gemeldet. Beide
    Clusterknoten laufen fehlerfrei. Stromversorgung und Speicherpfade sind redundant ausgelegt. Ihr neuer
    Kollege Tom ist noch im Büro.
  - >-
    Aufgabe: Beheben Sie die Störungen, die während Ihrer Schicht auftreten, auch wenn sie nur die Redundanz
    einschränken. Sichern Sie außerdem einen Knoten für die automatische Systemwiederherstellung (ASR), und
    zwar nicht auf seinen Systemdatenträger. Bei Schichtende müssen alle Postfächer verfügbar sein. Die
    Schicht dauert 30 simulierte Minuten.
  - >-
    Hinweise: Störungen treten zufällig und ohne Vorwarnung auf. Die Benutzer melden sich, sobald sie ein
    Problem bemerken. Ein ausgefallener Knoten steht erst nach der Reparatur wieder als Failoverziel zur
    Verfügung.
information:
  - label: Freie Steckdosen
    value: PDU-A, OUT4 bis OUT7; UPS-A, OUT2 und OUT6
  - label: Standardgateway
    value: 10.1.0.1
  - label: Hilfe bei Reparaturen
    value: „Anrufen“ > „Techniker“ über dem Pager
objectives:
  work:
    title: ASR-Sicherungssatz für einen Knoten erstellen
    hints:
      - >-
        Wenn Benutzer betroffen sind, untersuchen Sie zuerst diese Störung. Eine Sicherung dauert vier Minuten
        und beeinträchtigt den Betrieb nicht. Starten Sie sie in einer störungsfreien Phase.
      - >-
        Ein ASR-Sicherungssatz besteht aus einem Band und einer Diskette. Wenn der Knoten während der
        Sicherung ausfällt, müssen Sie den Vorgang wiederholen.
      - - >-
          Wählen Sie „Start“ > „Alle Programme“ > „Zubehör“ > „Systemprogramme“ > „Sicherung“ und klicken Sie
          auf „Erweiterter Modus“.
        - >-
          Klicken Sie auf „Assistent für die automatische Systemwiederherstellung“. Wählen Sie als Ziel „Band“
          und schließen Sie den Assistenten ab.
        - >-
          Wenn Sie zum Einlegen der Diskette aufgefordert werden, klicken Sie auf „OK“. Über „Extras“ >
          „ASR-Diskette schreiben“ können Sie die Diskette auch später erstellen.
  shift:
    title: Postfachzugriff für alle bei Schichtende sicherstellen
    hints:
      - >-
        Wenn Benutzer betroffen sind, prüfen Sie vor jedem Eingriff, ob die automatische Wiederherstellung
        bereits läuft. Ein Failover behebt nicht jeden Fehler und stellt die Redundanz nicht wieder her.
      - >-
        Wenn ein Knoten ausgefallen ist, prüfen Sie seine Stromversorgung und seinen Bildschirm. Wenn beide
        Knoten laufen und trotzdem Benutzer betroffen sind, prüfen Sie die Verbindungs-LEDs, das
        Standardgateway und das Anwendungsprotokoll. Wenn Sie oder der Techniker Transaktionsprotokolle
        verschieben, starten Sie danach eine normale Sicherung der Informationsspeicher. Prüfen Sie nach jeder
        Nachricht von Tom, ob NODE1 EVS1 noch übernehmen kann.
      - - "{fixes}"
        - >-
          Lesen Sie diesen Hinweis nach jeder Störung erneut. Er nennt die Reparaturen für alle bisher
          aufgetretenen Fehler.
twists:
  noise-path: >-
    Einer der beiden Speicherpfade war 20 Sekunden lang unterbrochen. Ein Eingriff war nicht erforderlich.
  noise-heartbeat: >-
    Im privaten Netzwerk gingen kurzzeitig einige Taktsignale verloren. Ein Eingriff war nicht erforderlich.
  noise-router: Der Router war 15 Sekunden lang nicht erreichbar. Ein Eingriff war nicht erforderlich.
  first-power: "{hit:first|Der aktive Knoten} fiel aus, weil beide Stromkabel abgezogen wurden."
  first-hang: Auf {hit:first|dem aktiven Knoten} reagierte Windows nicht mehr.
  second-logs: Das Laufwerk mit den Transaktionsprotokollen von EVS1 war voll.
  second-cable: An NODE1 wurde das Kabel zum öffentlichen Netzwerk abgezogen.
  second-port: Der Switchport, an den NODE1 angeschlossen war, fiel aus.
  pauses: Tom hielt NODE1 an, sodass der Knoten keinen EVS mehr übernehmen konnte.
  stops: Tom beendete den Clusterdienst auf NODE1.
  pins: Tom entfernte NODE1 aus der Liste der möglichen Besitzer von Disk S.
  third-power: "{hit:third|Der aktive Knoten} fiel aus, weil beide Stromkabel abgezogen wurden."
  third-hang: Auf {hit:third|dem aktiven Knoten} reagierte Windows nicht mehr.
  third-disk: In {hit:third|dem aktiven Knoten} fiel der Systemdatenträger aus.
  worn-data-drive: >-
    Die Festplatte in Schacht 4 von ARRAY1, die zum Postfachdatenträger gehört, kündigte ihren Ausfall an.
  worn-quorum-drive: >-
    Die Festplatte in Schacht 2 von ARRAY1, die zum Quorumdatenträger gehört, kündigte ihren Ausfall an.
  failed-hot-spare: Das Hot-Spare in Schacht 7 von ARRAY1 fiel aus.
causes:
  first-power:
    fix:
      - >-
        Verbinden Sie an {hit:first|dem ausgefallenen Knoten} PSU1 mit PDU-A und PSU2 mit UPS-A. Drücken Sie
        dann den Netzschalter.
    takeaway: >-
      Schließen Sie nach einem Stromausfall wieder beide Netzteile an. Der Server startet zwar mit einem
      Kabel, seine Stromversorgung ist dann aber nicht redundant.
    question: Was zeigen die LEDs und der Bildschirm des nicht verfügbaren Knotens?
  first-hang:
    fix:
      - >-
        Halten Sie an {hit:first|dem ausgefallenen Knoten} den Netzschalter gedrückt, bis sich der Server
        ausschaltet. Schalten Sie ihn dann wieder ein.
    takeaway: >-
      Ein Server hat auch dann Strom und leuchtende Verbindungs-LEDs, wenn Windows nicht mehr reagiert. Prüfen
      Sie deshalb auch den Bildschirm oder senden Sie einen Ping.
    question: Was zeigen die LEDs und der Bildschirm des nicht verfügbaren Knotens?
  second-logs:
    fix:
      - >-
        Verschieben Sie die ältesten übernommenen Protokolle auf ein anderes Laufwerk, und stellen Sie die
        Informationsspeicher bereit. Alternativ wählen Sie „Anrufen“ > „Techniker“ und „Das Protokolllaufwerk
        ist voll“. Das dauert 10 Minuten.
      - Starten Sie in beiden Fällen eine normale Sicherung. Ohne die Protokolle ist kein Rollforward möglich.
    takeaway: >-
      Eine Gruppe verwendet auf jedem Knoten dieselben Datenträger. Durch Verschieben gewinnen Sie daher
      keinen Speicherplatz. Überwachen Sie den freien Platz auf den Protokolllaufwerken.
    question: Beweist der Status einer Ressource, dass die Benutzer ihre Postfächer erreichen?
  second-cable:
    fix:
      - Verbinden Sie NIC1 von NODE1 mit einem freien Port von LAN-SW1.
    takeaway: >-
      Prüfen Sie zuerst die Verkabelung. Eine erloschene Verbindungs-LED fällt sofort auf und erklärt oft
      viele Fehler in den Protokollen.
    question: Welche Verbindungs-LEDs müssten leuchten, und leuchten sie tatsächlich?
  second-port:
    fix:
      - Stecken Sie das Kabel von NIC1 an NODE1 von Port 2 auf einen freien Port von LAN-SW1 um.
    takeaway: >-
      Wenn trotz angeschlossenem Kabel keine Verbindung besteht, probieren Sie einen anderen Switchport. So
      unterscheiden Sie in Sekunden einen defekten Port von einem defekten Adapter.
    question: Welche Verbindungs-LEDs müssten leuchten, und leuchten sie tatsächlich?
  pauses:
    fix:
      - >-
        Klicken Sie in der Clusterverwaltung mit der rechten Maustaste auf NODE1 und wählen Sie „Knoten
        fortsetzen“.
    takeaway: >-
      Ein angehaltener Knoten bleibt Mitglied des Clusters, übernimmt aber auch nach einem Neustart keine
      Gruppen. Setzen Sie ihn fort, sobald die Wartung abgeschlossen ist.
    question: Könnte und dürfte der andere Knoten übernehmen, wenn der aktive Knoten jetzt ausfiele?
  stops:
    fix:
      - >-
        Starten Sie den Clusterdienst auf NODE1, zum Beispiel mit dem Befehl `net start clussvc` auf diesem
        Knoten.
    takeaway: >-
      Ein laufender Server ist nicht unbedingt ein aktiver Clusterknoten. Hat ein Administrator den
      Clusterdienst beendet, startet Windows ihn nicht automatisch neu.
    question: Könnte und dürfte der andere Knoten übernehmen, wenn der aktive Knoten jetzt ausfiele?
  pins:
    fix:
      - >-
        Öffnen Sie in der Clusterverwaltung die Eigenschaften der Ressource Disk S und fügen Sie NODE1 als
        möglichen Besitzer hinzu.
    takeaway: >-
      Ein Knoten kann eine Gruppe nur übernehmen, wenn er möglicher Besitzer aller ihrer Ressourcen ist. Schon
      eine falsch konfigurierte Ressource verhindert das Failover.
    question: Könnte und dürfte der andere Knoten übernehmen, wenn der aktive Knoten jetzt ausfiele?
  third-power:
    fix:
      - >-
        Verbinden Sie an {hit:third|dem ausgefallenen Knoten} PSU1 mit PDU-A und PSU2 mit UPS-A. Drücken Sie
        dann den Netzschalter.
    takeaway: >-
      Schließen Sie nach einem Stromausfall wieder beide Netzteile an. Der Server startet zwar mit einem
      Kabel, seine Stromversorgung ist dann aber nicht redundant.
    question: Was zeigen die LEDs und der Bildschirm des nicht verfügbaren Knotens?
  third-hang:
    fix:
      - >-
        Halten Sie an {hit:third|dem ausgefallenen Knoten} den Netzschalter gedrückt, bis sich der Server
        ausschaltet. Schalten Sie ihn dann wieder ein.
    takeaway: >-
      Ein Server hat auch dann Strom und leuchtende Verbindungs-LEDs, wenn Windows nicht mehr reagiert. Prüfen
      Sie deshalb auch den Bildschirm oder senden Sie einen Ping.
    question: Was zeigen die LEDs und der Bildschirm des nicht verfügbaren Knotens?
  third-disk:
    fix:
      - >-
        Vergewissern Sie sich, dass EVS1 auf dem anderen Knoten online ist. Der Austausch des
        Systemdatenträgers in {hit:third|dem ausgefallenen Knoten} und die Wiederherstellung von Windows
        können bis nach Ihrer Schicht warten.
    takeaway: >-
      Ein Knoten mit defektem Systemdatenträger muss wiederhergestellt oder neu installiert werden. Halten Sie
      für jeden Knoten eine aktuelle ASR-Sicherung bereit.
    question: Was zeigen die LEDs und der Bildschirm des nicht verfügbaren Knotens?
  worn-data-drive:
    fix:
      - >-
        Ersetzen Sie die Festplatte in Schacht 4 von ARRAY1 durch die vom Ersatzteilwagen.
    takeaway: >-
      Eine Festplatte mit Ausfallwarnung ist kein Notfall. Stellen Sie zuerst den Dienst wieder her und
      tauschen Sie sie aus, solange ihr Spiegel intakt ist.
    question: Was zeigen die LEDs an der Vorderseite des Speichersystems?
  worn-quorum-drive:
    fix:
      - >-
        Ersetzen Sie die Festplatte in Schacht 2 von ARRAY1 durch die vom Ersatzteilwagen.
    takeaway: >-
      Eine Festplatte mit Ausfallwarnung ist kein Notfall. Stellen Sie zuerst den Dienst wieder her und
      tauschen Sie sie aus, solange ihr Spiegel intakt ist.
    question: Was zeigen die LEDs an der Vorderseite des Speichersystems?
  failed-hot-spare:
    fix:
      - >-
        Ersetzen Sie die Festplatte in Schacht 7 von ARRAY1 durch die vom Ersatzteilwagen.
    takeaway: >-
      Ein ausgefallenes Hot-Spare beeinträchtigt keinen RAID-Verbund. Die nächste defekte Festplatte müsste
      aber warten, bis jemand sie austauscht.
    question: Was zeigen die LEDs an der Vorderseite des Speichersystems?
tickets:
  noise-path:
    from: Storage-Team
    says: >-
      Zur Information: Das Speichersystem hat kurz einen Portfehler gemeldet. Inzwischen ist wieder alles in
      Ordnung.
  noise-heartbeat:
    from: Tom, Ihr Kollege
    says: >-
      Ich habe im Systemprotokoll eine Warnung gesehen. Am liebsten würde ich vorsichtshalber ein Failover
      auslösen. Wie ist der Stand?
  noise-router:
    from: Jan Peters, Vertrieb
    says: >-
      Gerade ging kurz gar nichts mehr, nicht einmal das Internet. Lag das an Ihrem Mailserver?
  first-power:
    from: Petra Lang, Buchhaltung
    says: Outlook versucht die ganze Zeit, eine Verbindung herzustellen.
  first-hang:
    from: Petra Lang, Buchhaltung
    says: Outlook reagiert nicht mehr. Eine Fehlermeldung bekomme ich nicht.
  second-logs:
    from: Rezeption
    says: Outlook startet zwar, kann aber mein Postfach nicht öffnen.
  second-cable:
    from: Rezeption
    says: >-
      Gerade hat jemand eine Leiter aus dem Serverraum getragen. Ist mit dem Mailserver alles in Ordnung?
  second-port:
    from: Rezeption
    says: Gibt es ein Problem mit dem Mailserver? Der Dateiserver funktioniert.
  pauses:
    from: Tom, Ihr Kollege
    says: >-
      Ich habe NODE1 in der Clusterverwaltung eine Pause gegönnt. Ich gehe jetzt etwas essen!
  stops:
    from: Tom, Ihr Kollege
    says: >-
      Ein Dienst auf NODE1 hat ständig Warnungen protokolliert. Ich habe dafür gesorgt, dass das aufhört.
  pins:
    from: Tom, Ihr Kollege
    says: >-
      Ich habe dafür gesorgt, dass der Exchange-Datenträger bleibt, wo er ist. Gern geschehen!
  third-power:
    from: Ines Wolff, Vorstandsbüro
    says: Outlook versucht die ganze Zeit, eine Verbindung herzustellen.
  third-hang:
    from: Ines Wolff, Vorstandsbüro
    says: Outlook reagiert nicht mehr. Eine Fehlermeldung bekomme ich nicht.
  third-disk:
    from: Ines Wolff, Vorstandsbüro
    says: Liegt es an mir, oder ist der Mailserver ausgefallen?
  drive:
    from: Haustechnik
    says: >-
      Ich bin gerade an eurem Rack vorbeigekommen, und an einem Gerät ist ein gelbes Licht zu sehen. Ist das
      normal?
lessons:
  - >-
    Ein Cluster mit zwei Knoten fängt den ersten Knotenausfall automatisch ab. Einen zweiten Ausfall übersteht
    der Cluster nur, wenn Sie den ersten Knoten inzwischen repariert haben.
  - >-
    Beginnen Sie mit der Reparatur, sobald die Postfächer wieder verfügbar sind. Der Cluster bleibt gefährdet,
    bis die Redundanz wiederhergestellt ist.
