title: Webmail-Tickets nach dem Wartungsfenster
summary: >-
  Nach den nächtlichen Änderungen wirken beide Cluster fehlerfrei, doch Benutzer von Outlook Web Access melden
  Probleme. Klären Sie, wer betroffen ist. Die Ursache variiert.
briefing:
  - >-
    Situation: Es ist Dienstag, 7:00 Uhr. Das nächtliche Wartungsfenster ist gerade zu Ende, und die ersten
    Tickets zu Outlook Web Access gehen ein. Ihr Kollege Tom meint: „Alle Ressourcen sind online, und beide
    NLB-Hosts sind konvergiert. Starten wir doch die Webserver neu, vielleicht hilft das.“
  - >-
    Mehrere Teams haben an den Servern, am Netzwerk und im Rack gearbeitet. Im Änderungsprotokoll ist noch
    nichts eingetragen, und die Nachtschicht ist bereits gegangen.
  - >-
    Aufgabe: Ermitteln Sie die Ursache und beheben Sie sie dauerhaft. Alle 600 Benutzer müssen normal arbeiten
    können, und beide Cluster müssen vollständig redundant sein. Schließen Sie die Arbeiten bis 9:00 Uhr ab.
    Sie dürfen alle Server- und Netzwerkeinstellungen ändern.
information:
  - label: Cluster
    value: MAILCLUS, Knoten NODE1 und NODE2
  - label: Outlook-Benutzer
    value: '300'
  - label: Benutzer von Outlook Web Access
    value: 200 im Serversubnetz, 100 in der Niederlassung hinter dem Router
objectives:
  cause:
    title: Ursache finden und dauerhaft beheben
    hints:
      - >-
        Lesen Sie die Tickets und öffnen Sie „Clientzugriff“, bevor Sie etwas ändern. Sind alle Benutzer von
        Outlook Web Access betroffen oder nur einige? Spielt der Standort eine Rolle? Merken auch die
        Outlook-Benutzer etwas?
      - >-
        Scheitern alle Browser, prüfen Sie die Hostheader und die SSL-Einstellung des virtuellen HTTP-Servers
        von EVS1. Ist nur die Niederlassung betroffen, prüfen Sie die ARP-Tabelle des Routers. Trifft es an
        beiden Standorten einen Teil der Benutzer, testen Sie jeden Host mit `telnet` auf Port 80. Ist alles
        nur langsam, auch Outlook, prüfen Sie den Switch auf Flooding.
      - - "{fixes:root}"
  users:
    title: Normalbetrieb für alle Benutzer wiederherstellen
    hints:
      - Eine Reparatur kann Nebenwirkungen haben. Prüfen Sie unter „Clientzugriff“ erneut beide Standorte.
      - >-
        Gehen Sie Ihre eigenen Änderungen durch. Mit dem NLB-Modus ändert sich die MAC-Adresse des Clusters,
        die Clients und Router zwischenspeichern. Ein neu gestarteter Server braucht einige Minuten.
      - - Prüfen Sie in der Clusterverwaltung, ob die Gruppe EVS1 online ist.
        - >-
          Wenn Sie den NLB-Modus geändert haben, warten Sie fünf Minuten, bis die ARP-Caches der Clients
          ablaufen. Wählen Sie in der Konsole Switch und Router auf der Registerkarte „ARP-Tabelle“ den Befehl
          „Statischen Eintrag hinzufügen“.
        - >-
          Wenn Sie den Registrierungswert MaskSourceMAC auf 0 gesetzt haben, ohne einen Hub zu verwenden,
          setzen Sie ihn wieder auf 1.
  redundancy:
    title: Redundanz wiederherstellen
    hints:
      - Die Nachtschicht hat auch im Rack gearbeitet. Prüfen Sie die Risikoanzeige in der oberen Leiste.
      - >-
        Prüfen Sie, ob beide NLB-Hosts konvergiert sind, und starten Sie einen beendeten Host wieder.
        Kontrollieren Sie dann die Rückseite des Racks. Beide Knoten und das Array brauchen je zwei
        Stromzuführungen, jeder Knoten außerdem zwei Speicherpfade.
      - - "{fixes:contributing}"
twists:
  new-name: >-
    Outlook Web Access war unter webmail.corp.example veröffentlicht worden, doch dem virtuellen HTTP-Server
    von EVS1 fehlte der Hostheader dafür. Alle Browser scheiterten, Outlook war nicht betroffen.
  back-end-ssl: >-
    Der virtuelle HTTP-Server von EVS1 verlangte SSL und wies deshalb jede Anforderung der Front-End-Server
    ab. Alle Browser scheiterten, Outlook war nicht betroffen.
  multicast: >-
    Der NLB-Cluster war auf Multicast umgestellt worden, ohne dass der Router einen statischen ARP-Eintrag
    erhielt. Nur die Browser in der Niederlassung scheiterten.
  flooding: >-
    Die NLB-Hosts waren aus ihrem eigenen VLAN in das Server-VLAN verlegt worden. Der Switch flutete alle
    Serverports mit ihrem Datenverkehr und bremste so alle Benutzer aus.
  web-hangs: >-
    Der Webdienst auf WEB2 reagierte nicht mehr, doch NLB leitete weiterhin die Hälfte der Browser an diesen
    Host.
  node1-path: HBA2 von NODE1 war nicht mit Port B0 von ARRAY1 verbunden.
  node2-path: HBA1 von NODE2 war nicht mit Port A1 von ARRAY1 verbunden.
  node2-feed: NODE2 hatte nur eine Stromzuführung, weil PSU1 nicht an PDU-A angeschlossen war.
  array-feed: ARRAY1 hatte nur eine Stromzuführung, weil PSU2 nicht an UPS-A angeschlossen war.
causes:
  new-name:
    fix:
      - >-
        Öffnen Sie im Exchange-System-Manager die Eigenschaften des virtuellen HTTP-Servers von EVS1 und
        wählen Sie „Erweitert“.
      - Fügen Sie webmail.corp.example als Hostheader hinzu und bestätigen Sie alle Dialogfelder mit „OK“.
    takeaway: >-
      Ein Front-End-Server gibt den Hostnamen weiter, den der Benutzer eingegeben hat. Der Back-End-Server
      braucht dafür einen Hostheader. Tragen Sie ihn im Exchange-System-Manager ein, denn Änderungen im
      IIS-Manager überschreibt Exchange.
    question: Welchen Fehler zeigen die Browser an, und von welchem Server stammt er?
  back-end-ssl:
    fix:
      - >-
        Öffnen Sie im Exchange-System-Manager die Eigenschaften des virtuellen HTTP-Servers von EVS1 und
        deaktivieren Sie „Sicheren Kanal (SSL) verlangen“.
      - Lassen Sie die formularbasierte Authentifizierung auf EVS1 deaktiviert, denn auch sie erfordert SSL.
    takeaway: >-
      Front-End-Server verbinden sich immer über HTTP auf Port 80 mit dem Back-End-Server. Verlangen Sie SSL
      nur auf den Front-End-Servern und verschlüsseln Sie den Datenverkehr dahinter bei Bedarf mit IPsec.
    question: Welchen Fehler zeigen die Browser an, und von welchem Server stammt er?
  multicast:
    fix:
      - >-
        Öffnen Sie in der Konsole Switch und Router die Registerkarte „ARP-Tabelle“ und wählen Sie „Statischen
        Eintrag hinzufügen“.
      - Belassen Sie den NLB-Cluster im Multicastmodus.
    takeaway: >-
      Viele Router ignorieren ARP-Antworten, die einer Unicast-IP-Adresse eine Multicast-MAC-Adresse zuordnen.
      Legen Sie bei der Umstellung auf Multicast einen statischen ARP-Eintrag an und testen Sie aus einem
      anderen Subnetz.
    question: Was unterscheidet die betroffenen Benutzer von den übrigen?
  flooding:
    fix:
      - Öffnen Sie in der Konsole Switch und Router die Registerkarte „NLB-Ports“.
      - Wählen Sie „Eigenes VLAN“ und dann „Übernehmen“.
    takeaway: >-
      Im Unicastmodus verbirgt NLB die MAC-Adresse des Clusters vor dem Switch, damit jeder Host jede
      Anforderung erhält. Der Switch flutet deshalb alle Ports im VLAN. Geben Sie den Hosts ein eigenes VLAN.
    question: Welche Benutzer sind betroffen, und welche Komponente nutzen sie alle?
  web-hangs:
    fix:
      - >-
        Klicken Sie im Netzwerklastenausgleich-Manager mit der rechten Maustaste auf WEB2 und wählen Sie „Host
        steuern“ > „Beenden“. Der andere Host übernimmt die Clients.
      - Starten Sie IIS auf WEB2 im Internetinformationsdienste-Manager neu.
      - Wählen Sie im Netzwerklastenausgleich-Manager für WEB2 „Host steuern“ > „Starten“.
    takeaway: >-
      NLB erkennt den Ausfall eines Hosts, aber nicht den einer Anwendung. Testen Sie den Webdienst auf jedem
      Host einzeln und beenden Sie nur den Host, der nicht antwortet.
    question: Was unterscheidet die betroffenen Benutzer von den übrigen?
  node1-path:
    fix:
      - Verbinden Sie HBA2 von NODE1 mit Port B0 von ARRAY1.
    question: Über wie viele Pfade erreicht jeder Knoten die gemeinsamen Datenträger?
  node2-path:
    fix:
      - Verbinden Sie HBA1 von NODE2 mit Port A1 von ARRAY1.
    question: Über wie viele Pfade erreicht jeder Knoten die gemeinsamen Datenträger?
  node2-feed:
    fix:
      - Schließen Sie PSU1 von NODE2 an eine freie Steckdose von PDU-A an.
    question: Laufen alle Geräte weiter, wenn eine Stromquelle ausfällt?
  array-feed:
    fix:
      - Schließen Sie PSU2 von ARRAY1 an eine freie Steckdose von UPS-A an.
    question: Laufen alle Geräte weiter, wenn eine Stromquelle ausfällt?
tickets:
  new-name:
    from: Petra Lang, Buchhaltung
    says: >-
      Laut der Ankündigung von heute früh sollen wir ab sofort webmail.corp.example verwenden. Dort steht
      aber, unter dieser Adresse sei keine Website konfiguriert. Das geht dem ganzen Team so.
  back-end-ssl:
    from: Petra Lang, Buchhaltung
    says: >-
      Webmail meldet, die Seite müsse über einen sicheren Kanal angezeigt werden. Die Adresse beginnt aber
      schon mit https. Das geht dem ganzen Team so.
  multicast:
    from: Jan Peters, Niederlassung
    says: >-
      Bei uns kommt niemand ins Webmail, es gibt nur eine Zeitüberschreitung. In der Zentrale funktioniert es,
      ich habe nachgefragt.
  flooding:
    from: Empfang
    says: >-
      Webmail öffnet sich, aber jeder Klick dauert ewig. Outlook soll auch langsam sein, und unsere Telefonate
      haben ständig Aussetzer.
  web-hangs:
    from: Jan Peters, Niederlassung
    says: >-
      Webmail lädt bei mir nicht, auch nicht nach einem Neustart des Browsers. Am Schreibtisch nebenan
      funktioniert es.
tempting:
  uses-iis-manager: >-
    Ein im IIS-Manager eingetragener Hostheader wirkt nur, bis Exchange seine Einstellungen wieder aus Active
    Directory übernimmt. Nach 15 Minuten oder dem nächsten Failover fällt Outlook Web Access erneut aus.
  enables-forms-logon: >-
    Die formularbasierte Authentifizierung gehört auf die Front-End-Server. Auf dem Back-End-Server setzt sie
    ebenfalls SSL voraus, sodass Outlook Web Access gestört bleibt.
  switches-to-unicast: >-
    Die Rückkehr zum Unicastmodus ändert die MAC-Adresse des Clusters. Die 200 Benutzer im Serversubnetz haben
    fünf Minuten lang keinen Zugriff, die Niederlassung sogar, bis der ARP-Cache des Routers geleert wird.
  unmasks-mac-address: >-
    MaskSourceMAC darf nur auf 0 stehen, wenn die Hosts an einem gemeinsamen Hub angeschlossen sind. Sonst
    stellt der Switch alle Anforderungen einem einzigen Host zu, und die Clients des anderen Hosts erhalten
    keine Antwort.
  restarts-front-ends: >-
    Der gleichzeitige Neustart beider Front-End-Server repariert zwar den Webdienst, unterbricht aber auch die
    150 Benutzer des intakten Hosts. Testen Sie jeden Host und starten Sie IIS nur dort neu, wo es nötig ist.
  moves-group: >-
    Das Verschieben von EVS1 unterbricht die Outlook-Benutzer und behebt nichts. Die HTTP-Einstellungen
    wechseln mit dem virtuellen Server den Knoten, und an Front-End-Servern und Netzwerk ändert sich nichts.
lessons:
  - >-
    Ressourcen im Status Online und konvergierte NLB-Hosts beweisen nicht, dass die Benutzer arbeiten können.
    Testen Sie nach jeder Änderung mit dem Namen, den die Benutzer eingeben, von jedem Standort aus und gegen
    jeden Host.
  - >-
    Klären Sie zuerst, wer betroffen ist. Das Muster weist auf den Back-End-Server, einen Front-End-Server,
    den Router oder den Switch hin.
