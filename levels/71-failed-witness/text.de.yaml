title: Ein Ausfall, den niemand bemerkt hat
summary: >-
  Der Dateiserver läuft, doch der Cluster würde keinen Absturz überstehen. Klären Sie, was aus seiner dritten
  Stimme wurde. Die Ursache wechselt mit jedem Durchlauf.
briefing:
  - >-
    Situation: Es ist Montag, 8:00 Uhr. Beide Knoten sind aktiv, und alle 300 Benutzer können ihre Dateien auf
    FS1 öffnen. Der Morgenbericht nennt jedoch eine fehlgeschlagene Clusterressource. Ihre Vorgesetzte fragt:
    „Niemand hat sich beschwert. Kann das nicht warten?“
  - >-
    Aufgabe: Finden Sie heraus, warum der Zeuge ausgefallen ist, und reparieren oder ersetzen Sie ihn bis 8:50
    Uhr. Die Ursache benötigen Sie für Ihren Störungsbericht.
  - >-
    Hinweis: In der Nacht hat das Sicherheitsteam Freigabeberechtigungen überarbeitet und die
    Speicherschlüssel erneuert. Das Betriebsteam hat ungenutzte Geräte stillgelegt und das Speichersystem
    gewartet. Suchen Sie in PowerShell und im Rack. Für Berechtigungen und defekte Hardware können Sie einen
    Techniker rufen. Den Failovercluster-Manager finden Sie auf PC-ADMIN.
information:
  - label: Azure-Speicherkonto
    value: corpwitness, aktueller Zugriffsschlüssel Key-Two
  - label: Zeugendatenträger
    value: Cluster Disk 1, Laufwerk Q
  - label: Zeugenfreigabe
    value: \\MGMT1\witness
objectives:
  witness:
    title: Die dritte Stimme wiederherstellen
    hints:
      - >-
        `Get-ClusterQuorum` nennt den Zeugen, und `Get-ClusterResource` zeigt seinen Status. Die
        protokollierten Fehler finden Sie mit `Get-ClusterLog NODE1 | Select-String ERR`.
      - >-
        Starten Sie den Zeugen mit `Start-ClusterResource` und lesen Sie die Fehlermeldung. Bei einer Freigabe
        prüft `Test-NetConnection MGMT1 -Port 445` die Verbindung, und `Get-SmbShareAccess witness -CimSession
        MGMT1` zeigt die Berechtigungen. Starten Sie die Ressource nach der Reparatur erneut.
      - - "{fixes}"
  survive:
    title: Den nächsten Ausfall überstehen
    hints:
      - Wenn Sie die Ursache behoben haben, müssen Sie nichts weiter tun.
      - Prüfen Sie Ihre Reparatur mit `Test-Cluster`. Die Benutzer werden dabei nicht unterbrochen.
      - Spulen Sie vor, bis ein Knoten ausfällt und FS1 wieder online ist.
twists:
  denied: >-
    Das Sicherheitsteam hat das Computerkonto des Clusters aus den Berechtigungen der Zeugenfreigabe entfernt.
  host-off: MGMT1 mit der Zeugenfreigabe wurde heruntergefahren, weil der Server ungenutzt schien.
  host-unplugged: >-
    Beim Aufräumen wurde das Netzwerkkabel von MGMT1 entfernt, dem Server mit der Zeugenfreigabe.
  key: Der Speicherzugriffsschlüssel wurde neu generiert, aber der Cloudzeuge verwendete noch den alten.
  disk: Der Zeugendatenträger, Laufwerk Q, ist im Speichersystem ausgefallen.
  hang: Windows reagierte auf {hit:failure|dem Besitzer von FS1} nicht mehr.
  power-loss: An {hit:failure|dem Besitzer von FS1} wurden beide Stromkabel gezogen.
  service-crash: Auf {hit:failure|dem Besitzer von FS1} ist der Clusterdienst abgestürzt.
  node2-hang: Windows reagierte auf NODE2 nicht mehr.
causes:
  denied:
    fix:
      - Wählen Sie „Anrufen“ > „Techniker“ und melden Sie, dass der Zeuge dem Cluster den Zugriff verweigert.
      - Führen Sie nach der Reparatur `Start-ClusterResource "File Share Witness"` aus.
    takeaway: >-
      Der Cluster greift mit seinem eigenen Computerkonto auf die Freigabe zu. Dieses Konto benötigt
      Schreibrechte.
    question: Welche Art von Zeugen verwendet der Cluster, und was benötigt er, um online zu gehen?
  host-off:
    fix:
      - Schalten Sie MGMT1 ein und warten Sie, bis Windows gestartet ist.
      - Führen Sie nach der Reparatur `Start-ClusterResource "File Share Witness"` aus.
    takeaway: >-
      Eine Zeugenfreigabe enthält kaum Daten und erzeugt kaum Verkehr, sodass ihr Server ungenutzt wirkt.
      Dokumentieren Sie die Abhängigkeit.
    question: Welche Art von Zeugen verwendet der Cluster, und was benötigt er, um online zu gehen?
  host-unplugged:
    fix:
      - Verbinden Sie NIC1 von MGMT1 mit LAN-SW1.
      - Führen Sie nach der Reparatur `Start-ClusterResource "File Share Witness"` aus.
    takeaway: Prüfen Sie den Netzwerkpfad zu einer Freigabe, bevor Sie ihre Berechtigungen untersuchen.
    question: Welche Art von Zeugen verwendet der Cluster, und was benötigt er, um online zu gehen?
  key:
    fix:
      - Führen Sie `Set-ClusterQuorum -CloudWitness -AccountName corpwitness -AccessKey Key-Two` aus.
    takeaway: >-
      Ein Speicherkonto hat zwei Schlüssel. Stellen Sie alle Cluster auf den anderen um, bevor Sie einen neu
      generieren.
    question: Welche Art von Zeugen verwendet der Cluster, und was benötigt er, um online zu gehen?
  disk:
    fix:
      - Wählen Sie „Anrufen“ > „Techniker“ und melden Sie den gemeinsamen Datenträger Q als defekt.
      - Führen Sie nach der Reparatur `Start-ClusterResource "Cluster Disk 1"` aus.
      - Auch ein Freigabe- oder Cloudzeuge stellt die Stimme wieder her. Der Datenträger bleibt dann defekt.
    takeaway: >-
      Ein Zeuge enthält keine Benutzerdaten. Bis zur Reparatur können Sie auf einen Dateifreigabe- oder
      Cloudzeugen wechseln.
    question: Welche Art von Zeugen verwendet der Cluster, und was benötigt er, um online zu gehen?
  hang:
    fix:
      - Halten Sie den Netzschalter des Servers gedrückt, bis er ausgeht, und schalten Sie ihn wieder ein.
  power-loss:
    fix:
      - Schließen Sie den Server an PDU-A und UPS-A an und schalten Sie ihn ein.
  service-crash:
    fix:
      - Warten Sie, bis Windows den Dienst nach einer Minute neu startet.
  node2-hang:
    fix:
      - Halten Sie den Netzschalter des Servers gedrückt, bis er ausgeht, und schalten Sie ihn wieder ein.
tempting:
  removes-the-witness: >-
    Ohne den Zeugen verschwindet zwar der Fehler, aber dem Cluster bleibt nur eine Stimme.
  restarts-a-node: >-
    Solange der Zeuge ausgefallen ist, benötigt der Cluster beide Knoten. Selbst ein regulärer Neustart des
    passiven Knotens stoppt FS1.
  only-starts-the-witness: >-
    Das Starten der Zeugenressource behebt die Ursache nicht. Sie schlägt deshalb erneut fehl.
mistakes:
  restarts-a-node: Teilnehmende starten den passiven Knoten neu, um den Fehler des Zeugen zu beheben.
  removes-the-witness: Teilnehmende entfernen den ausgefallenen Zeugen ersatzlos.
  only-starts-the-witness: Teilnehmende starten den Zeugen, ohne die Ursache zu beheben.
lessons:
  - >-
    Benutzer bemerken einen ausgefallenen Zeugen erst, wenn auch ein Knoten ausfällt. Überwachen Sie neben den
    Rollen auch die Hauptressourcen des Clusters.
  - >-
    Die Reparatur allein schaltet den Zeugen nicht online. Starten Sie seine Ressource, denn der nächste
    Versuch des Clusters kann eine Stunde auf sich warten lassen.
