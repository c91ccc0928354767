title: Ein Knoten steht unter Quarantäne
summary: >-
  Der Cluster sperrt einen Knoten aus, der immer wieder ausfällt. Finden Sie den Grund, bevor Sie ihn wieder
  aufnehmen. Die Ursache wechselt mit jedem Durchlauf.
briefing:
  - >-
    Situation: Es ist Freitag, 7:30 Uhr. NODE2 ist in der letzten Stunde dreimal aus dem Cluster ausgeschieden
    und steht deshalb für zwei Stunden unter Quarantäne. NODE1 versorgt alle 300 Benutzer von FS1 allein. Ein
    Kollege winkt ab: „Ich habe schon etwas umgestellt. Heb die Quarantäne einfach auf.“
  - >-
    Aufgabe: Finden Sie heraus, warum NODE2 immer wieder ausscheidet, beheben Sie alle Ursachen und nehmen Sie
    den Knoten bis 8:30 Uhr wieder in den Cluster auf. Stellen Sie außerdem die Standardkonfiguration aus
    „Namen und Adressen“ wieder her. Die Ursache benötigen Sie für Ihren Störungsbericht.
  - >-
    Hinweis: Die Knoten tauschen jede Sekunde ein Taktsignal aus. Bleiben auf allen Netzwerken zu viele aus,
    wird der Knoten entfernt. Ein sporadischer Fehler kann einem einzelnen Test entgehen. Beobachten Sie das
    Rack daher einige Minuten und wiederholen Sie Ihre Tests in PowerShell. Bei defekter Hardware können Sie
    einen Techniker rufen. Den Failovercluster-Manager finden Sie auf PC-ADMIN.
objectives:
  rejoin:
    title: NODE2 wieder in den Cluster aufnehmen
    hints:
      - >-
        `Get-ClusterNode | ft Name,State,StatusInformation` zeigt die Quarantäne, doch sie ist nur ein
        Symptom. Was könnte die Taktsignale auf beiden Netzwerken zugleich unterbrechen?
      - >-
        Suchen Sie mit `Get-WinEvent System -ComputerName NODE2 -MaxEvents 20` nach Verbindungsabbrüchen und
        unerwarteten Neustarts. Führen Sie `Get-NetAdapter -CimSession NODE2` aus und wiederholen Sie das nach
        einigen Minuten. Vergleichen Sie dann die Kabel von NODE2 und die Ausgabe von `Get-Cluster | fl *` mit
        „Namen und Adressen“. `Test-Cluster` prüft auch die Stimmen und den Zeugen.
      - - Lassen Sie die Uhr einige Minuten laufen. Ein sporadischer Fehler erscheint erst dann in dieser Liste.
        - "{fixes}"
  keep:
    title: NODE1 im Cluster halten
    hints:
      - Wenn Sie alle Ursachen vor dem Beitritt von NODE2 beheben, müssen Sie nichts weiter tun.
      - Ohne Zeugen kann NODE2 die einzige Stimme halten. Bleiben Taktsignale aus, scheidet dann NODE1 aus.
      - >-
        Steht NODE1 unter Quarantäne, beheben Sie die Ursache und führen Sie `Start-ClusterNode NODE1
        -ClearQuarantine` aus.
  survive:
    title: Den nächsten Ausfall überstehen
    hints:
      - >-
        Vergleichen Sie Kabel und Einstellungen mit „Namen und Adressen“. Sind alle Ursachen behoben, warten
        Sie den nächsten Ausfall ab.
      - Prüfen Sie Ihre Reparatur mit `Test-Cluster`. Die Benutzer werden dabei nicht unterbrochen.
      - - Vergewissern Sie sich, dass alle Reparaturen erledigt sind.
        - "{fixes}"
        - Spulen Sie vor, bis ein Knoten ausfällt und FS1 wieder online ist.
twists:
  adapter: NIC1 von NODE2 verlor alle paar Minuten die Verbindung, auch schon vor Ihrem Eintreffen.
  power: >-
    Beide Stromkabel von NODE2 steckten in PDU-B, die immer wieder aussetzte. Die Nachtschicht schaltete den
    Server jedes Mal wieder ein.
  threshold: >-
    SameSubnetThreshold war auf 3 gesenkt worden. Netzwerkaussetzer von wenigen Sekunden genügten daher, um
    NODE2 zu entfernen.
  hang: Windows reagierte auf {hit:failure|dem Besitzer von FS1} nicht mehr.
  power-loss: An {hit:failure|dem Besitzer von FS1} wurden beide Stromkabel gezogen.
  service-crash: Auf {hit:failure|dem Besitzer von FS1} ist der Clusterdienst abgestürzt.
  no-vote: Ihr Kollege hatte NODE2 die Stimme entzogen.
  no-witness: Ihr Kollege hatte den Zeugen verdächtigt und entfernt.
  loosened: Ihr Kollege hatte QuarantineThreshold auf 50 erhöht.
causes:
  adapter:
    fix:
      - Wählen Sie „Anrufen“ > „Techniker“ und melden Sie NIC1 von NODE2 als defekt.
      - Führen Sie nach der Reparatur `Start-ClusterNode NODE2 -ClearQuarantine` aus.
    takeaway: >-
      Ein zweites Netzwerk hält den Knoten im Cluster, doch die Benutzer sind auf seinen öffentlichen Adapter
      angewiesen. Bleibt ein Fehler an einem anderen Switchanschluss bestehen, liegt er vermutlich am Adapter.
    question: Ein fehlendes Netzwerk allein entfernt keinen Knoten. Ist das andere stabil?
  private-cable:
    summary: >-
      Das Kabel für das private Netzwerk fehlte an NODE2. Seine Taktsignale hingen damit von einem einzigen
      Adapter ab.
    fix:
      - Verbinden Sie NIC2 von NODE2 mit LAN-SW2.
    takeaway: >-
      Ein Knoten wird nur entfernt, wenn seine Taktsignale auf allen Netzwerken ausbleiben. Suchen Sie nach
      dem ersten defekten Netzwerk also weiter.
    question: Verliert NODE2 wirklich den Strom oder seine Netzwerke, oder gibt der Cluster ihn zu früh auf?
  power:
    fix:
      - >-
        Stecken Sie die Stromkabel von NODE2 nacheinander auf PDU-A und UPS-A um. Schalten Sie den Server bei
        Bedarf ein.
      - Führen Sie nach der Reparatur `Start-ClusterNode NODE2 -ClearQuarantine` aus.
    takeaway: >-
      Fehlende Taktsignale bedeuten nicht immer einen Netzwerkfehler. Prüfen Sie, ob der Server neu gestartet
      ist.
    question: Verliert NODE2 wirklich den Strom oder seine Netzwerke, oder gibt der Cluster ihn zu früh auf?
  threshold:
    fix:
      - Führen Sie `(Get-Cluster).SameSubnetThreshold = 20` aus.
      - Führen Sie nach der Reparatur `Start-ClusterNode NODE2 -ClearQuarantine` aus.
    takeaway: >-
      Ein niedriger Schwellenwert erkennt Abstürze früher, hält aber auch jeden kurzen Netzwerkaussetzer für
      einen Absturz.
    question: Verliert NODE2 wirklich den Strom oder seine Netzwerke, oder gibt der Cluster ihn zu früh auf?
  no-vote:
    fix:
      - Führen Sie `(Get-ClusterNode NODE2).NodeWeight = 1` aus.
    takeaway: >-
      Ein Knoten wird nicht stabiler, wenn man ihm die Stimme entzieht. Der Cluster hängt dann vom anderen
      Knoten ab.
    question: Entsprechen Einstellungen, Stimmen und Zeuge noch der Standardkonfiguration?
  no-witness:
    fix:
      - Führen Sie `Set-ClusterQuorum -DiskWitness "Cluster Disk 1"` aus.
    takeaway: Nehmen Sie bei der Fehlersuche jede Änderung zurück, die nicht geholfen hat.
    question: Entsprechen Einstellungen, Stimmen und Zeuge noch der Standardkonfiguration?
  loosened:
    fix:
      - Führen Sie `(Get-Cluster).QuarantineThreshold = 3` aus.
    takeaway: >-
      Ohne Quarantäne tritt ein instabiler Knoten immer wieder bei und kann eine Rolle mit sich reißen.
    question: Entsprechen Einstellungen, Stimmen und Zeuge noch der Standardkonfiguration?
  hang:
    fix:
      - Halten Sie den Netzschalter des Servers gedrückt, bis er ausgeht, und schalten Sie ihn wieder ein.
  power-loss:
    fix:
      - Schließen Sie den Server an PDU-A und UPS-A an und schalten Sie ihn ein.
  service-crash:
    fix:
      - Warten Sie, bis Windows den Dienst nach einer Minute neu startet.
tempting:
  only-clears-the-quarantine: >-
    NODE2 tritt wieder bei, scheidet aber bald erneut aus und kann nicht übernehmen, wenn NODE1 ausfällt.
  raises-the-threshold-too-far: >-
    Ein sehr hoher Schwellenwert verdeckt einen instabilen Knoten und lässt die Benutzer nach jedem echten
    Absturz länger warten.
  loosens-the-quarantine: >-
    Ein sehr hoher QuarantineThreshold schaltet die Quarantäne praktisch ab. Ein instabiler Knoten kann dann
    immer wieder beitreten und Rollen unterbrechen.
mistakes:
  only-clears-the-quarantine: Teilnehmende heben die Quarantäne auf, ohne die Ursache zu beheben.
  loosens-the-quarantine: Teilnehmende erhöhen QuarantineThreshold auf 100.
  raises-the-threshold-too-far: Teilnehmende erhöhen SameSubnetThreshold auf 120.
lessons:
  - >-
    Die Quarantäne ist ein Symptom. Sie schützt die Rollen vor einem instabilen Knoten. Beheben Sie deshalb
    die Ursache, bevor Sie sie aufheben.
  - >-
    Großzügigere Grenzwerte beheben keinen Fehler. Sie verbergen ihn nur, bis der instabile Knoten eine Rolle
    hosten muss.
