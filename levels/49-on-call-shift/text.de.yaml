title: "Bereitschaft: laufender Betrieb"
summary: >-
  Bearbeiten Sie in einer Schicht drei Störungen. Sie wechseln von Durchlauf zu Durchlauf, und nicht jede
  erfordert einen Eingriff.
briefing:
  - >-
    Situation: Es ist Mittwoch, 7:00 Uhr, und Sie haben Bereitschaft für 500 Benutzer. Die Nachtschicht hat
    zuletzt noch die IP-Adresse von EVS1 geändert. Alle Ressourcen sind online, doch beim Helpdesk ist ein
    Ticket offen: Benutzer erhalten keine Verbindung. Heute Morgen nehmen mehrere andere Teams Änderungen vor.
    Um 8:45 Uhr führt Ihr Kollege Tom den monatlichen Failovertest durch.
  - >-
    Aufgabe: Lösen Sie das offene Ticket und bearbeiten Sie danach alle weiteren Störungen. Beheben Sie deren
    Ursachen und alles, was die Redundanz einschränkt. Ermitteln Sie die Ursache, bevor Sie eingreifen, denn
    auch ein unnötiger Neustart oder ein unnötiges Failover verursacht Ausfallzeit. Bei Schichtende um 9:30
    Uhr müssen alle Postfächer verfügbar sein.
  - >-
    Hinweise: Die Zeit zwischen den Störungen können Sie vorspulen. Nicht jedes Problem erscheint im
    Systemprotokoll. Prüfen Sie deshalb auch das Anwendungsprotokoll.
information:
  - label: Domänencontroller
    value: DC1, 10.1.0.10, zugleich DNS- und WINS-Server
  - label: Archivfreigabe
    value: \\DC1\Archive
  - label: Failovertest
    value: 8:45 Uhr
  - label: Hilfe vor Ort
    value: „Anrufen“ > „Techniker“ im Pager
  - label: Bisherige Adresse von EVS1
    value: 10.1.0.31
  - label: Datenbanken
    value: Laufwerk S (Datenträger 2)
objectives:
  ticket:
    title: Zugriff für alle Benutzer wiederherstellen
    hints:
      - >-
        Die Gruppe ist online. Prüfen Sie deshalb, wie die Clients sie finden. Sinkt die Zahl der betroffenen
        Benutzer?
      - >-
        Führen Sie `nslookup EVS1` aus und vergleichen Sie das Ergebnis mit der Adresse der
        IP-Adressressource. Weichen beide voneinander ab, prüfen Sie im Systemprotokoll, ob sich der Name
        registrieren konnte.
      - - "{fixes}"
  shift:
    title: Schicht mit verfügbaren Postfächern beenden
    hints:
      - >-
        Klären Sie bei jeder Meldung, was sich geändert hat und ob ein Knoten oder beide betroffen sind.
        Manche Änderungen wirken sich erst beim nächsten Failover aus.
      - >-
        Lesen Sie das System- und das Anwendungsprotokoll beider Knoten und beginnen Sie beim ersten Fehler.
        Fällt eine Ressource auf beiden Knoten aus, suchen Sie die Ursache außerhalb der Knoten. Verschieben
        Sie EVS1, bevor Sie den aktiven Knoten neu starten.
      - - "{fixes}"
        - >-
          Rufen Sie diesen Hinweis nach jeder Störung erneut auf. Er nennt die Reparaturen für alle bisher
          aufgetretenen Fehler.
twists:
  cached-address: >-
    Der DNS-Eintrag für EVS1 war richtig, doch viele Clients hatten noch die alte Adresse zwischengespeichert.
    Sie mussten nur abwarten.
  wrong-record: >-
    Die Nachtschicht hatte den DNS-Eintrag für EVS1 manuell bearbeitet und dabei die falsche Adresse
    10.1.0.249 eingetragen.
  foreign-record: >-
    Der DNS-Eintrag für EVS1 gehörte einem früheren Dienstkonto. Der Cluster konnte die alte Adresse deshalb
    nicht ersetzen.
  alarm-and-old-server: >-
    Die Überwachung löste einen Fehlalarm aus. Später wurde ein ausgemusterter Server eingeschaltet.
  service-and-wins: >-
    Tom deaktivierte einen Exchange-Dienst. Später legte jemand eine statische WINS-Zuordnung an.
  firewall-and-mask: Neue Firewallregeln traten in Kraft. Später wurde die Subnetzmaske geändert.
  scanner-and-signature: >-
    Auf {hit:scanner|einem Knoten} wurde ein Virenscanner installiert. Später änderte sich eine
    Datenträgersignatur.
  offloading-and-object: >-
    {hit:offloading|Der aktive Knoten} erhielt ein Windows Service Pack. Später wurde ein Computerobjekt
    gelöscht.
  memory-and-dns: Dem Informationsspeicher ging der virtuelle Speicher aus. Später fiel DNS aus.
  battery-and-drive: Eine Cachebatterie fiel aus. Später lief das Datenbanklaufwerk voll.
  worn-data-drive: >-
    Die Festplatte in Schacht 4 von ARRAY1, die zum Postfachdatenträger gehört, kündigte ihren Ausfall an.
  worn-quorum-drive: >-
    Die Festplatte in Schacht 2 von ARRAY1, die zum Quorumdatenträger gehört, kündigte ihren Ausfall an.
  failed-hot-spare: Das Hot-Spare in Schacht 7 von ARRAY1 fiel aus.
causes:
  cached-address:
    fix:
      - Prüfen Sie mit `nslookup EVS1`, dass DNS die Adresse 10.1.0.41 liefert. Ändern Sie nichts.
      - Warten Sie bis zu 20 Minuten, bis die zwischengespeicherten Einträge auf den Clients abgelaufen sind.
    takeaway: >-
      Clients speichern einen Eintrag für seine Gültigkeitsdauer (TTL), bei einem Netzwerknamen 20 Minuten.
      Planen Sie diese Zeit bei einer Adressänderung im Wartungsfenster ein.
    question: In welche Adresse wird der Name EVS1 aufgelöst, und welche Adresse verwendet die Gruppe?
  wrong-record:
    fix:
      - >-
        Schalten Sie in der Clusterverwaltung die Ressource EVS1 Network Name offline. Schalten Sie dann die
        Gruppe EVS1 online, damit der Name seine Adresse registriert.
      - Warten Sie bis zu 20 Minuten, bis die zwischengespeicherten Einträge auf den Clients abgelaufen sind.
    takeaway: >-
      Ein Netzwerkname registriert sich beim Onlineschalten und danach einmal täglich selbst. Bearbeiten Sie
      seinen Eintrag nicht manuell. Das Warten auf die TTL hilft nur, wenn der Eintrag stimmt.
    question: In welche Adresse wird der Name EVS1 aufgelöst, und welche Adresse verwendet die Gruppe?
  foreign-record:
    fix:
      - Löschen Sie in der Konsole „DNS und WINS“ den Hosteintrag für EVS1. Legen Sie keinen neuen an.
      - >-
        Schalten Sie in der Clusterverwaltung die Ressource EVS1 Network Name offline. Schalten Sie dann die
        Gruppe EVS1 online, damit der Name seine Adresse registriert.
      - Warten Sie bis zu 20 Minuten, bis die zwischengespeicherten Einträge auf den Clients abgelaufen sind.
    takeaway: >-
      Bei sicheren dynamischen Updates darf nur der Besitzer einen Eintrag ändern. Ereignis 1196 zeigt das
      Problem an, lange bevor eine Adressänderung zum Ausfall führt.
    question: In welche Adresse wird der Name EVS1 aufgelöst, und welche Adresse verwendet die Gruppe?
  false-alarm:
    summary: >-
      Die Überwachung meldete den MTA auf dem passiven Knoten als beendet. Das ist so vorgesehen, ein Eingriff
      war nicht nötig.
    fix:
      - >-
        Prüfen Sie, ob die MTA-Ressource online ist und der Dienst auf dem passiven Knoten den Starttyp
        Manuell hat. Starten Sie nichts neu.
    takeaway: >-
      Der MTA läuft nur auf dem Knoten, der den ersten virtuellen Exchange-Server hostet. Überwachen Sie den
      virtuellen Server statt der Dienste auf den einzelnen Knoten.
    question: Muss der Dienst auf diesem Knoten jetzt laufen, und könnte er dort nach einem Failover starten?
  old-server:
    summary: >-
      Ein ausgemusterter Mailserver wurde mit dem Namen und der IP-Adresse von EVS1 eingeschaltet. Sobald die
      Gruppe offline war, konnte sie auf keinem Knoten mehr online gehen.
    fix:
      - >-
        Ermitteln Sie mit `ping 10.1.0.41` und `nbtstat -A 10.1.0.41`, welcher Computer antwortet, solange die
        IP-Adressressource nicht online ist.
      - >-
        Führen Sie `shutdown /s /t 0 /m \\10.1.0.41` aus oder melden Sie einem Techniker die doppelte IP-Adresse.
      - >-
        Klicken Sie in der Clusterverwaltung mit der rechten Maustaste auf die Gruppe EVS1 und wählen Sie
        „Online schalten“.
    takeaway: >-
      Der Cluster prüft nur beim Onlineschalten, ob eine Adresse oder ein Name bereits belegt ist. Trennen Sie
      einen ausgemusterten Server vom Netz, bevor Sie seinen Namen oder seine Adresse neu vergeben.
    question: Welche Ressource ist zuerst ausgefallen, und was benötigt sie von außerhalb des Clusters?
  disabled-service:
    summary: >-
      Tom deaktivierte den MTA-Dienst auf NODE2. Die MTA-Ressource konnte auf diesem Knoten deshalb nicht
      starten.
    fix:
      - >-
        Setzen Sie auf NODE2 unter Dienste den Starttyp von Microsoft Exchange-MTA-Stacks auf Manuell. Starten
        Sie den Dienst nicht.
    takeaway: >-
      Auf einem passiven Knoten ist ein beendeter Exchange-Dienst normal, ein deaktivierter dagegen nicht. Der
      Clusterdienst muss ihn nach einem Failover starten können.
    question: Muss der Dienst auf diesem Knoten jetzt laufen, und könnte er dort nach einem Failover starten?
  static-wins:
    summary: >-
      Jemand legte eine statische WINS-Zuordnung für EVS1 an. Sobald der Netzwerkname offline war, konnte er
      auf keinem Knoten mehr online gehen.
    fix:
      - >-
        Wählen Sie in der Konsole „DNS und WINS“ den Ordner „Statische Zuordnungen“ und löschen Sie die
        Zuordnung für EVS1.
      - >-
        Klicken Sie in der Clusterverwaltung mit der rechten Maustaste auf die Gruppe EVS1 und wählen Sie
        „Online schalten“.
    takeaway: >-
      Ein Netzwerkname kann eine statische Zuordnung nicht ersetzen, selbst wenn deren Adresse stimmt. Lassen
      Sie Clusternamen dynamisch registrieren.
    question: Welche Ressource ist zuerst ausgefallen, und was benötigt sie von außerhalb des Clusters?
  firewall:
    summary: >-
      Neue Firewallregeln blockierten RPC zwischen den Knoten. Nach einem Neustart konnte ein Knoten dem
      Cluster deshalb nicht mehr beitreten.
    fix:
      - Rufen Sie einen Techniker und melden Sie die Firewall. Lassen Sie den aktiven Knoten weiterlaufen.
      - Prüfen Sie nach der Reparatur, ob beide Knoten aktiv sind. Starten Sie bei Bedarf den Clusterdienst.
    takeaway: >-
      Der Takt läuft über UDP-Port 3343, für den Beitritt benötigt ein Knoten aber RPC. Ein erfolgreicher Ping
      beweist nicht, dass die Clusterports offen sind.
    question: Die Knoten erreichen einander per Ping. Was benötigt ein Knoten außerdem für den Beitritt?
  mask:
    summary: >-
      Das Netzwerkteam änderte die Subnetzmaske beider Knoten auf 255.254.0.0, doch die IP-Adressressourcen
      behielten die alte Maske.
    fix:
      - >-
        Ermitteln Sie mit `ipconfig` die neue Maske. Geben Sie in der Clusterverwaltung statt des
        Clusternamens einen Punkt (.) ein.
      - >-
        Tragen Sie in den Eigenschaften von EVS1 IP Address und Cluster IP Address die Subnetzmaske
        255.254.0.0 ein.
      - Schalten Sie die Gruppen EVS1 und Cluster Group online.
    takeaway: >-
      Jede IP-Adressressource speichert ihre eigene Subnetzmaske. Berücksichtigen Sie diese Ressourcen bei
      jeder Änderung am öffentlichen Netzwerk.
    question: Warum fallen alle IP-Adressressourcen gleichzeitig aus, obwohl die Verbindungen bestehen?
  scanner:
    summary: >-
      Ein Virenscanner auf {hit:scanner|einem Knoten} hielt den Quorumdatenträger geöffnet. Beim Verschieben
      von Cluster Group wurde der Clusterdienst auf dem anderen Knoten beendet.
    fix:
      - >-
        Suchen Sie auf beiden Knoten mit `fltmc` nach dem Filtertreiber. Hostet der betroffene Knoten EVS1,
        verschieben Sie die Gruppe auf den anderen Knoten.
      - >-
        Entfernen Sie den Virenscanner unter „Programme ändern oder entfernen“. Starten Sie den Knoten danach
        neu.
    takeaway: >-
      Ein Filtertreiber bleibt geladen, bis Sie ihn deinstallieren und Windows neu starten. Verwenden Sie nur
      clusterfähige Virenscanner und schließen Sie die Quorum- und Exchange-Ordner aus.
    question: >-
      Ein Knoten hat den Fehler protokolliert. Was hat sich auf dem Knoten geändert, der den Datenträger
      abgeben sollte?
  signature:
    summary: >-
      Ein Testserver schrieb eine neue Signatur auf den Datenbankdatenträger. Die Daten waren intakt, doch
      sobald der Datenträger offline war, erkannte ihn kein Knoten mehr.
    fix:
      - Entnehmen Sie die erwartete Signatur dem Ereignis 1034. Führen Sie dann `dumpcfg /s 434B9D3F 2` aus.
      - >-
        Klicken Sie in der Clusterverwaltung mit der rechten Maustaste auf die Gruppe EVS1 und wählen Sie
        „Online schalten“.
    takeaway: >-
      Der Cluster erkennt einen Datenträger an seiner Signatur. Verbergen Sie Clusterdatenträger per
      LUN-Maskierung vor allen anderen Servern.
    question: Stellt das Array den Datenträger noch bereit, und sind die Daten noch vorhanden?
  offloading:
    summary: >-
      Windows Service Pack 2 hatte auf {hit:offloading|dem aktiven Knoten} die TCP-Abladung aktiviert. Unter
      der morgendlichen Last trennte der veraltete Netzwerktreiber Outlook-Verbindungen.
    fix:
      - Verschieben Sie EVS1 auf den Knoten ohne Service Pack 2.
      - >-
        Führen Sie auf dem aktualisierten Knoten `netsh int ip set chimney disabled` aus und starten Sie ihn
        danach neu.
    takeaway: >-
      Tritt ein Problem nur auf dem aktualisierten Knoten auf, halten Sie die Verteilung an. Der andere Knoten
      ist Ihre Rückfallebene, bis die Ursache feststeht.
    question: Worin unterscheiden sich die beiden Knoten, und seit wann?
  object:
    summary: >-
      Ein Bereinigungsskript löschte das Computerobjekt EVS1. Sobald der Netzwerkname offline war, konnte er
      auf keinem Knoten mehr online gehen.
    fix:
      - Führen Sie `adrestore -r EVS1` aus und bestätigen Sie die Wiederherstellung des Objekts.
      - Das Konto ist danach deaktiviert. Aktivieren Sie EVS1 in „Active Directory-Benutzer und -Computer“.
      - >-
        Klicken Sie in der Clusterverwaltung mit der rechten Maustaste auf die Gruppe EVS1 und wählen Sie
        „Online schalten“.
    takeaway: >-
      Bereinigungsskripts halten das Computerobjekt eines virtuellen Servers für ungenutzt, weil sich sein
      Kennwort nie ändert. Nehmen Sie diese Objekte von jeder Bereinigung aus.
    question: Welche Ressource ist zuerst ausgefallen, und was benötigt sie von außerhalb des Clusters?
  memory:
    summary: >-
      Nach Monaten ohne Neustart war der virtuelle Speicher des Informationsspeichers auf beiden Knoten
      fragmentiert.
    fix:
      - Starten Sie den passiven Knoten neu und warten Sie, bis er dem Cluster wieder beigetreten ist.
      - Verschieben Sie EVS1 auf diesen Knoten. Starten Sie danach den anderen Knoten neu.
    takeaway: >-
      Prüfen Sie vor dem Verschieben, ob auch der Zielknoten Ereignis 9582 protokolliert. Mehr Arbeitsspeicher
      hilft nicht, denn das Problem liegt im Adressraum des Prozesses.
    question: Deuten die Protokolle auf die Knoten hin oder auf etwas, das beide gemeinsam nutzen?
  dns-server:
    summary: >-
      Der DNS-Server beantwortete keine Abfragen mehr. Beim nächsten Start konnte die Systemaufsicht deshalb
      auf keinem Knoten einen Domänencontroller finden.
    fix:
      - >-
        Prüfen Sie mit `nslookup EVS1`, dass DNS nicht antwortet. Rufen Sie dann einen Techniker und melden
        Sie den DNS-Server.
      - Schalten Sie nach der Reparatur die Gruppe EVS1 online.
    takeaway: >-
      Ein laufender Exchange-Server kann einen DNS-Ausfall bis zum nächsten Start verdecken. Tragen Sie auf
      jedem Knoten mindestens zwei DNS-Server ein.
    question: Welche Ressource ist zuerst ausgefallen, und was benötigt sie von außerhalb des Clusters?
  battery:
    summary: >-
      Die Cachebatterie von ARRAY1 fiel aus. Das Array deaktivierte seinen Schreibcache, und Exchange wurde
      langsam.
    fix:
      - Lassen Sie die Cachebatterie von ARRAY1 von einem Techniker ersetzen. Verschieben Sie EVS1 nicht.
    takeaway: >-
      Beide Knoten nutzen dasselbe Array. Ein Failover macht langsamen Speicher deshalb nicht schneller.
    question: Deuten die Protokolle auf die Knoten hin oder auf etwas, das beide gemeinsam nutzen?
  drive-full:
    summary: >-
      Eine Sicherungsdatei füllte Laufwerk S. Eine Postfachdatenbank konnte nicht mehr wachsen, sodass
      Exchange ihre Bereitstellung aufhob.
    fix:
      - Suchen Sie auf dem Knoten, der EVS1 hostet, mit `dir S:\Exchsrvr\MDBDATA` nach der großen Datei.
      - Führen Sie `move S:\Exchsrvr\MDBDATA\Backup.bkf \\DC1\Archive` aus.
      - >-
        Klicken Sie im Exchange-System-Manager mit der rechten Maustaste auf Mailbox Store (EVS1) und wählen
        Sie „Informationsspeicher bereitstellen“.
    takeaway: >-
      Ein nicht bereitgestellter Speicher löst kein Failover aus, und der volle Datenträger würde mit der
      Gruppe umziehen. Überwachen Sie den freien Platz und legen Sie Sicherungen nie auf einem
      Datenbanklaufwerk ab.
    question: Alle Ressourcen sind online. Sind auch alle Speicher bereitgestellt?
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
  false-alarm:
    from: Tom, Ihr Kollege
    says: >-
      Laut Überwachung ist der MTA auf einem Knoten beendet. Sollen wir beide Knoten neu starten, bevor es
      jemand merkt?
  service-alarm:
    from: Tom, Ihr Kollege
    says: >-
      Laut Überwachung ist der MTA auf einem Knoten beendet. Sollen wir beide Knoten neu starten, bevor es
      jemand merkt?
  disabled-service:
    from: Änderungsprotokoll
    says: Tom hat die Checkliste zur Serverhärtung auf NODE2 angewendet.
  firewall:
    from: Änderungsprotokoll
    says: Das Sicherheitsteam hat neue Basiseinstellungen verteilt. Tom startet NODE2 anschließend neu.
  quorum-move:
    from: Tom, Ihr Kollege
    says: >-
      Ich wollte Cluster Group verschieben, aber es hat nicht geklappt. Kurz vor mir war das Sicherheitsteam
      angemeldet.
  offloading:
    from: Jan Peters, Vertrieb
    says: >-
      Outlook verliert ständig die Verbindung und verbindet sich dann wieder. Meinen Kollegen geht es genauso.
  memory:
    from: Petra Lang, Buchhaltung
    says: Outlook ist heute sehr langsam. Tom meint, ein Failover würde helfen.
  battery:
    from: Petra Lang, Buchhaltung
    says: Outlook ist heute sehr langsam. Tom meint, ein Failover würde helfen.
  mask:
    from: Änderungsprotokoll
    says: Das Netzwerkteam hat die Erweiterung des Servernetzes abgeschlossen.
  drive-full:
    from: Helpdesk
    says: Viele Benutzer können ihr Postfach nicht öffnen. Liegt das noch am Failovertest?
  test:
    from: Tom, Ihr Kollege
    says: >-
      Ich habe den monatlichen Failovertest gestartet und muss jetzt in eine Besprechung. Prüfst du, ob EVS1
      wieder online geht?
  drive:
    from: Haustechnik
    says: >-
      Ich bin gerade an eurem Rack vorbeigekommen, und an einem Gerät ist ein gelbes Licht zu sehen. Ist das
      normal?
tempting:
  deletes-correct-record: >-
    Das Löschen eines richtigen Eintrags leert die Caches der Clients nicht. Bis sich der Name neu
    registriert, finden Clients mit abgelaufenem Cache EVS1 gar nicht mehr.
  waits-for-caches: >-
    Das Warten auf die TTL hilft nicht, solange DNS selbst die falsche Adresse liefert. Die 20 Minuten
    beginnen erst mit der Korrektur des Eintrags.
  requires-dns: >-
    Eine erzwungene DNS-Registrierung verschafft dem Cluster keinen Zugriff auf den Eintrag. Das Update wird
    weiter abgelehnt, und der Netzwerkname fällt nun auf beiden Knoten aus.
  restarts-both-nodes: >-
    Der Neustart beider Knoten macht aus einem Fehlalarm einen Ausfall. Danach ist der MTA auf dem passiven
    Knoten weiterhin beendet.
  changes-address: >-
    Eine andere Adresse hilft nicht, weil der alte Server auch den Namen verwendet. Nach der Reparatur
    brauchen die Clients zudem bis zu 20 Minuten, um die neue Adresse zu finden.
  dismisses-alert: >-
    Die Meldung sieht nach dem üblichen Fehlalarm aus, doch der Dienst ist deaktiviert. Die Gruppe fällt aus,
    sobald sie auf NODE2 laufen soll.
  deletes-dns-record: >-
    Ereignis 1078 betrifft WINS und nicht DNS. Auch nach dem Löschen des DNS-Eintrags fällt der Netzwerkname
    aus.
  restarts-active-node: >-
    Der Neustart des einzigen aktiven Knotens unterbricht alle Benutzer. Danach sperrt die Firewall
    stattdessen diesen Knoten aus.
  evicts-node: >-
    Das Entfernen eines Knotens kostet die Redundanz, korrigiert aber die Maske nicht. In jeder
    IP-Adressressource ist nur ein Feld falsch.
  stops-scanner: >-
    Nach dem Beenden des Scannerdienstes bleibt der Treiber geladen. Das nächste Verschieben von Cluster Group
    stoppt wieder den anderen Knoten und unterbricht EVS1, falls die Gruppe dort läuft.
  formats-disk: >-
    Das Formatieren löscht intakte Datenbanken. Die alte Signatur ist dagegen schnell zurückgeschrieben, und
    die Daten bleiben erhalten.
  updates-other-node: >-
    Mit dem Service Pack auf dem anderen Knoten trennen beide Knoten Verbindungen. Ein Failover hilft dann
    nicht mehr.
  deletes-network-name: >-
    Mit der Netzwerknamenressource löscht die Clusterverwaltung auch die Systemaufsicht und alle anderen
    Exchange-Ressourcen.
  moves-without-restart: >-
    Auch der Speicher des passiven Knotens ist fragmentiert. Verschieben Sie EVS1 vor dessen Neustart, wird
    eine Speichergruppe nicht bereitgestellt.
  restarts-node: Beide Knoten verwenden denselben DNS-Server. Ein Neustart verzögert die Reparatur nur.
  fails-over: >-
    Jedes Failover unterbricht alle Benutzer, und auf dem anderen Knoten ist Exchange genauso langsam.
  moves-full-disk: >-
    Der volle Datenträger zieht mit der Gruppe um, und der Speicher bleibt nicht bereitgestellt. Das
    Verschieben unterbricht zudem die Benutzer der anderen Speicher.
lessons:
  - >-
    Dasselbe Symptom kann einmal eine Reparatur und ein anderes Mal nur Geduld erfordern. Bestätigen Sie die
    Ursache, bevor Sie etwas neu starten, verschieben oder löschen.
  - >-
    Ein Cluster hängt von DNS, WINS, Active Directory, dem Netzwerk und seinem Speicher ab. Was beide Knoten
    gemeinsam nutzen, kann kein Failover reparieren.
