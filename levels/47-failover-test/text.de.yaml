title: Outlook-Störung nach Failovertest
summary: >-
  Nach einem routinemäßigen Failovertest melden Benutzer, dass sie Outlook nicht öffnen können. Ursache und
  richtige Reaktion variieren je nach Durchlauf.
briefing:
  - >-
    Situation: Es ist Montag, 7:30 Uhr. Um 7:15 Uhr hat Ihr Kollege Tom EVS1 für den monatlichen
    Failovertest auf NODE2 verschoben. Jetzt meldet der Helpdesk, dass Benutzer Outlook nicht öffnen können.
    Tom meint: „Der Test hat bisher immer geklappt, und sonst habe ich nichts geändert. Verschieben wir die
    Gruppe zurück, oder starten wir die Knoten neu.“
  - >-
    Laut Änderungskalender wurde am Samstag das Rack neu verkabelt, und am Sonntag wurden Konten bereinigt.
    Heute verteilen andere Teams zwischen 7:00 und 8:00 Uhr Sicherheitseinstellungen und Serverupdates.
  - >-
    Aufgabe: Ermitteln Sie die Ursache und stellen Sie den Postfachzugriff für alle 500 Benutzer wieder her.
    Der Cluster muss danach vollständig redundant sein und eine unterstützte Konfiguration haben. Alle
    Ressourcen von EVS1 müssen online sein. Schließen Sie die Arbeiten bis 10:30 Uhr ab.
information:
  - label: Einziger Domänencontroller
    value: DC1, 10.1.0.10, zugleich DNS-Server und globaler Katalog
  - label: Updateplan für DC1
    value: Automatischer Neustart zwischen 7:00 und 8:00 Uhr, Dauer bis zu 15 Minuten
  - label: Ihr Konto
    value: CORP\Administrator, Mitglied der Domänen-Admins
objectives:
  mail:
    title: Postfachzugriff für alle Benutzer wiederherstellen
    hints:
      - >-
        Öffnen Sie die Clusterverwaltung, bevor Sie etwas ändern. Ist EVS1 online? Falls nicht: Welche
        Ressource ist zuerst ausgefallen, und betrifft das beide Knoten? Lesen Sie danach das System- und das
        Anwendungsprotokoll auf NODE2.
      - >-
        Sind beide Knoten betroffen, liegt die Ursache meist in einem gemeinsam genutzten Dienst wie Active
        Directory. Ist der Netzwerkname ausgefallen, prüfen Sie sein Computerobjekt. Ist die Systemaufsicht
        ausgefallen, lesen Sie die Ereignisse von MSExchangeDSAccess und führen Sie `policytest` aus. Ist EVS1
        online, lassen Sie die Gruppe weiterlaufen und prüfen Sie, ob DC1 antwortet. Falls nicht, sehen Sie im
        Updateplan nach, bevor Sie annehmen, dass der Server hängt.
      - - "{fixes:root}"
  resources:
    title: Alle Ressourcen von EVS1 online schalten
    hints:
      - Die Postfächer sind oft schon vor dem Nachrichtenfluss verfügbar. Prüfen Sie jede Ressource in EVS1.
      - Die SMTP-Ressource startet eventuell noch, wenn der Informationsspeicher online ist. Warten Sie ab.
      - - Wählen Sie in der Clusterverwaltung die Gruppe EVS1 aus.
        - >-
          Ist eine Ressource offline oder ausgefallen, klicken Sie mit der rechten Maustaste auf die Gruppe
          und wählen Sie „Online schalten“.
  supported:
    title: Unterstützte Konfiguration von EVS1 sicherstellen
    hints:
      - >-
        Eine Behelfslösung kann den Zugriff wiederherstellen, ohne den Fehler zu beheben. Vergleichen Sie die
        Parameter von EVS1 Network Name mit den Angaben unter „Namen und Adressen“.
      - >-
        Exchange Server 2003 setzt für den Netzwerknamen die Kerberos-Authentifizierung voraus. Falls Sie die
        Option deaktiviert haben, aktivieren Sie sie wieder. Dazu muss der Name offline sein.
      - - >-
          Klicken Sie in der Clusterverwaltung mit der rechten Maustaste auf EVS1 Network Name und wählen Sie
          „Offline schalten“.
        - >-
          Öffnen Sie die Eigenschaften der Ressource. Wählen Sie auf der Registerkarte „Parameter“ die Option
          „Kerberos-Authentifizierung aktivieren“ und dann „OK“.
        - >-
          Klicken Sie mit der rechten Maustaste auf die Gruppe EVS1 und wählen Sie „Online schalten“. Fehlt
          das Computerobjekt, legt der Clusterdienst ein neues an.
  redundancy:
    title: Redundanz wiederherstellen
    hints:
      - Am Wochenende wurde auch im Rack gearbeitet. Prüfen Sie die Risikoanzeige in der oberen Leiste.
      - >-
        Kontrollieren Sie die Rückseite des Racks. Beide Knoten und das Array brauchen je zwei
        Stromzuführungen. Jeder Knoten braucht außerdem zwei Speicherpfade und die private
        Heartbeat-Verbindung.
      - - "{fixes:contributing}"
twists:
  deleted: >-
    Ein Bereinigungsskript hatte am Sonntagabend das Computerobjekt EVS1 aus Active Directory gelöscht. Der
    Netzwerkname blieb bis zum Failovertest online und fiel dann auf beiden Knoten aus.
  disabled: >-
    Das Computerobjekt EVS1 war am Sonntagabend bei einer Prüfung inaktiver Konten deaktiviert worden. Der
    Netzwerkname blieb bis zum Failovertest online und fiel dann auf beiden Knoten aus.
  audit-right: >-
    Eine Richtlinie hatte den Exchange-Servern auf DC1 das Recht zum Verwalten von Überwachungs- und
    Sicherheitsprotokollen entzogen. Die Systemaufsicht konnte auf keinem Knoten starten.
  controller: >-
    Der Failovertest war erfolgreich, doch danach wurde DC1 für Updates neu gestartet. Neue Anmeldungen
    schlugen fehl, weil die Domäne keinen weiteren Domänencontroller hat.
  node1-path: HBA2 von NODE1 war nicht mit Port B0 von ARRAY1 verbunden.
  node2-path: HBA1 von NODE2 war nicht mit Port A1 von ARRAY1 verbunden.
  node1-feed: NODE1 hatte nur eine Stromzuführung, weil PSU2 nicht an UPS-A angeschlossen war.
  node2-feed: NODE2 hatte nur eine Stromzuführung, weil PSU1 nicht an PDU-A angeschlossen war.
  array-feed: ARRAY1 hatte nur eine Stromzuführung, weil PSU2 nicht an UPS-A angeschlossen war.
  heartbeat: Das Crossoverkabel für das private Netzwerk fehlte.
causes:
  deleted:
    fix:
      - >-
        Führen Sie auf einem der Knoten an der Eingabeaufforderung `adrestore -r EVS1` aus und bestätigen Sie
        die Wiederherstellung des Objekts.
      - Das Konto ist danach deaktiviert. Aktivieren Sie EVS1 in „Active Directory-Benutzer und -Computer“.
      - >-
        Klicken Sie in der Clusterverwaltung mit der rechten Maustaste auf die Gruppe EVS1 und wählen Sie
        „Online schalten“.
      - >-
        Lässt sich ein Objekt nicht wiederherstellen, deaktivieren Sie die Kerberos-Authentifizierung, solange
        der Name offline oder fehlgeschlagen ist, und schalten Sie ihn online. Schalten Sie ihn danach
        offline, aktivieren Sie Kerberos wieder und schalten Sie die Gruppe online. Der Clusterdienst legt ein
        neues Objekt an.
    takeaway: >-
      Der Clusterdienst ändert das Kennwort des Computerobjekts eines virtuellen Servers nie.
      Bereinigungsskripts halten das Objekt deshalb für ungenutzt. Nehmen Sie diese Objekte von jeder
      Bereinigung aus.
    question: Welche Ressource ist zuerst ausgefallen, und was benötigt sie außerhalb des Clusters?
  disabled:
    fix:
      - >-
        Öffnen Sie in Active Directory-Benutzer und -Computer den Container Computers. Klicken Sie mit der
        rechten Maustaste auf EVS1 und wählen Sie „Konto aktivieren“.
      - >-
        Klicken Sie in der Clusterverwaltung mit der rechten Maustaste auf die Gruppe EVS1 und wählen Sie
        „Online schalten“.
    takeaway: >-
      Ein Netzwerkname prüft sein Computerobjekt nur beim Onlineschalten. Ein deaktiviertes Objekt fällt daher
      oft erst beim nächsten Failover auf.
    question: Welche Ressource ist zuerst ausgefallen, und was benötigt sie außerhalb des Clusters?
  audit-right:
    fix:
      - >-
        Öffnen Sie in der Gruppenrichtlinie unter Default Domain Controllers Policy den Eintrag „Zuweisen von
        Benutzerrechten“. Fügen Sie Exchange Enterprise Servers dem Recht zum Verwalten von Überwachungs- und
        Sicherheitsprotokollen hinzu. Alternativ können Sie DomainPrep erneut ausführen.
      - >-
        Warten Sie fünf Minuten, bis DC1 die Richtlinie übernommen hat. Prüfen Sie das Recht an der
        Eingabeaufforderung mit `policytest`.
      - >-
        Klicken Sie in der Clusterverwaltung mit der rechten Maustaste auf die Gruppe EVS1 und wählen Sie
        „Online schalten“.
    takeaway: >-
      Exchange verwendet nur Domänencontroller, auf denen es Überwachungs- und Sicherheitsprotokolle verwalten
      darf. Führen Sie nach jeder Änderung an der Sicherheitsrichtlinie für Domänencontroller `policytest`
      aus.
    question: Welche Ressource ist zuerst ausgefallen, und was hat Exchange kurz davor auf den Knoten gemeldet?
  controller:
    fix:
      - Lassen Sie EVS1 online. Verschieben Sie die Gruppe nicht und starten Sie keinen Knoten neu.
      - Schalten Sie DC1 im Wartungsfenster nicht aus und wieder ein. Der Neustart würde von vorn beginnen.
      - >-
        Warten Sie, bis DC1 wieder auf `ping` antwortet. Exchange stellt die Verbindung innerhalb von fünf
        Minuten automatisch wieder her und protokolliert das Ereignis 2081.
    takeaway: >-
      Ein laufender virtueller Server übersteht einen kurzen Ausfall des Domänencontrollers, kann in dieser
      Zeit aber nicht starten. Richten Sie einen zweiten Domänencontroller mit globalem Katalog ein.
    question: Welche Benutzer sind betroffen, und welchen Server benötigen gerade nur sie?
  node1-path:
    fix: [Verbinden Sie HBA2 von NODE1 mit Port B0 von ARRAY1.]
    question: Über wie viele Pfade erreicht jeder Knoten die gemeinsamen Datenträger?
  node2-path:
    fix: [Verbinden Sie HBA1 von NODE2 mit Port A1 von ARRAY1.]
    question: Über wie viele Pfade erreicht jeder Knoten die gemeinsamen Datenträger?
  node1-feed:
    fix: [Schließen Sie PSU2 von NODE1 an eine freie Steckdose von UPS-A an.]
    question: Laufen alle Geräte weiter, wenn eine Stromquelle ausfällt?
  node2-feed:
    fix: [Schließen Sie PSU1 von NODE2 an eine freie Steckdose von PDU-A an.]
    question: Laufen alle Geräte weiter, wenn eine Stromquelle ausfällt?
  array-feed:
    fix: [Schließen Sie PSU2 von ARRAY1 an eine freie Steckdose von UPS-A an.]
    question: Laufen alle Geräte weiter, wenn eine Stromquelle ausfällt?
  heartbeat:
    fix: [Verbinden Sie NIC2 von NODE1 über ein Crossoverkabel mit NIC2 von NODE2.]
    question: Über wie viele Netzwerke können die Knoten Heartbeats austauschen?
tempting:
  leaves-kerberos-off: >-
    Ohne Kerberos lässt sich der Netzwerkname online schalten, die Clients müssen dann aber NTLM verwenden.
    Exchange Server 2003 unterstützt diese Konfiguration nicht. Sie eignet sich nur als kurze Behelfslösung.
  deletes-network-name: >-
    Wenn Sie den Netzwerknamen löschen, um ihn neu anzulegen, löscht die Clusterverwaltung auch die
    Systemaufsicht und alle anderen abhängigen Exchange-Ressourcen. Die Ressource selbst war in Ordnung.
  disables-kerberos: >-
    Solange das Computerobjekt existiert, hilft es nicht, Kerberos zu deaktivieren. Ein Netzwerkname mit einem
    Objekt in Active Directory lässt sich ohne Kerberos nicht online schalten.
  evicts-node: >-
    NODE2 aus dem Cluster zu entfernen hilft nicht, denn die Richtlinie betrifft alle Exchange-Server der
    Domäne. Außerdem fehlt dem Cluster danach das Failoverziel.
  moves-group-back: >-
    Das Zurückverschieben von EVS1 trennt auch die Benutzer, die noch arbeiten konnten. Die Systemaufsicht
    startet danach auf keinem Knoten, bis DC1 wieder verfügbar ist.
  restarts-nodes: >-
    Ein Neustart der Knoten behebt keinen Fehler in Active Directory. Er verzögert die Reparatur, und falls
    EVS1 noch läuft, verlieren alle Benutzer den Postfachzugriff.
lessons:
  - >-
    Beide Knoten hängen vom selben Active Directory ab. Ein Failover kann Verzeichnisprobleme daher nicht
    beheben. Oft deckt es nur eine frühere Änderung auf.
  - >-
    Prüfen Sie die zuerst ausgefallene Ressource und ihre Ereignisse, bevor Sie etwas verschieben oder neu
    starten. Ein virtueller Server, der noch läuft, lässt sich möglicherweise nicht wieder starten.
