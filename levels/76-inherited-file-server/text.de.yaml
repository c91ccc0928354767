title: Einen übernommenen Dateiservercluster prüfen
summary: >-
  Sie übernehmen einen nie getesteten Cluster unter Windows Server 2022. Beheben Sie drei Schwachstellen und
  testen Sie dann ein Failover. Die Schwachstellen wechseln mit jedem Durchlauf.
briefing:
  - >-
    Situation: Seit heute, Montag, betreuen Sie den Cluster FILECLUS. Seine Rolle FS1 läuft auf NODE1 und
    stellt 300 Benutzern Dateien bereit. Ihr Vorgänger hat keine Überwachung eingerichtet und nie ein Failover
    getestet.
  - >-
    Aufgabe: Finden und beheben Sie drei Schwachstellen: eine im Rack, eine beim Quorum und eine, die NODE2 an
    der Übernahme hindert. Verschieben Sie FS1 dann zum Test auf NODE2.
  - >-
    Hinweise: Prüfen Sie im Failovercluster-Manager oder in PowerShell die Knoten, ihre Stimmen, den Zeugen
    und die möglichen Besitzer jeder Ressource. Die Clustervalidierung unterbricht keine Benutzer, erkennt
    aber keine Fehler bei den Stromkabeln.
information:
  - label: Zeugendatenträger
    value: Cluster Disk 1, Laufwerk Q
objectives:
  quorum:
    title: Beiden Knoten und einem Zeugen eine Stimme geben
    hints:
      - >-
        Ein Cluster mit zwei Knoten benötigt drei Stimmen, damit jeder der beiden ausfallen darf. Zählen Sie
        die vorhandenen Stimmen.
      - >-
        Im Failovercluster-Manager zeigt die Seite des Clusters den Zeugen mit seinem Status, und die
        Knotenliste zeigt die Stimmen. In PowerShell verwenden Sie `Get-ClusterQuorum`, `Get-ClusterResource`
        und `Get-ClusterNode | ft Name, State, NodeWeight`.
      - - "{fixes}"
  redundancy:
    title: Jeden Single Point of Failure beseitigen
    hints:
      - >-
        Keine Überwachung weist auf die Schwachstellen hin. Überlegen Sie, was beim Ausfall einer
        Stromzuführung, eines Kabels oder von NODE1 geschähe.
      - >-
        Achten Sie im Rack auf zwei Stromzuführungen, zwei Netzwerke und zwei Speicherpfade. Prüfen Sie im
        Failovercluster-Manager den Status von NODE2 und die möglichen Besitzer in den Eigenschaften jeder
        Ressource von FS1. In PowerShell verwenden Sie `Get-ClusterNode` und `Get-ClusterResource |
        Get-ClusterOwnerNode`.
      - - "{fixes}"
  test:
    title: FS1 als Failovertest auf NODE2 verschieben
    hints:
      - FS1 lief noch nie auf NODE2. Ein geplantes Verschieben unterbricht die Benutzer nur kurz.
      - >-
        Verschieben Sie die Rolle im Failovercluster-Manager oder mit `Move-ClusterGroup` und warten Sie, bis
        sie online ist.
      - >-
        Verschieben Sie FS1 im Failovercluster-Manager auf NODE2 oder führen Sie `Move-ClusterGroup FS1 -Node
        NODE2` aus.
twists:
  same-feed: Beide Stromkabel von NODE2 waren an PDU-A angeschlossen.
  one-path: NODE2 hatte nur einen Speicherpfad.
  private-cable: NODE2 war nicht mit dem Netzwerk Private verbunden.
  no-witness: Der Cluster hatte keinen Zeugen.
  witness-offline: Der Zeugendatenträger Cluster Disk 1 war offline geblieben.
  no-vote: NODE2 war die Stimme entzogen worden.
  paused: NODE2 war nach einer Wartung noch angehalten.
  disk-owners: NODE1 war der einzige mögliche Besitzer von Cluster Disk 2.
  name-owners: NODE1 war der einzige mögliche Besitzer des Netzwerknamens FS1.
causes:
  same-feed:
    fix: [Stecken Sie ein Stromkabel von NODE2 von PDU-A auf eine freie Steckdose an UPS-A um.]
    takeaway: Ein zweites Netzteil schützt nur dann vor einem Stromausfall, wenn es getrennt versorgt wird.
    question: Welche Geräte verlören den Strom, wenn eine der beiden Stromzuführungen ausfiele?
  one-path:
    fix: [Verbinden Sie HBA2 von NODE2 mit Port B1 von ARRAY1.]
    takeaway: Multipathing verbirgt den Verlust eines Speicherpfads. Prüfen Sie deshalb regelmäßig beide Pfade.
    question: Wie viele funktionierende Pfade hat jeder Knoten zu den gemeinsamen Datenträgern?
  private-cable:
    fix: [Verbinden Sie NIC2 von NODE2 mit LAN-SW2.]
    takeaway: >-
      Gibt es nur ein Netzwerk für Heartbeats, entfernt schon ein Netzwerkfehler einen Knoten aus dem Cluster.
    question: Über welche Netzwerke können die Knoten derzeit Heartbeats austauschen?
  no-witness:
    fix:
      - >-
        Wählen Sie im Quorum-Assistenten Cluster Disk 1 als Datenträgerzeugen oder führen Sie
        `Set-ClusterQuorum -DiskWitness "Cluster Disk 1"` aus.
    takeaway: Ohne Zeugen hat einer der beiden Knoten die einzige Stimme. Sein Absturz beendet den Cluster.
    question: Wie viele Stimmen blieben übrig, wenn einer der beiden Knoten abstürzte?
  witness-offline:
    fix:
      - >-
        Schalten Sie Cluster Disk 1 im Failovercluster-Manager online oder führen Sie `Start-ClusterResource
        "Cluster Disk 1"` aus.
    takeaway: Ein Zeuge, der offline ist, gleicht keinen Knotenausfall aus. Prüfen Sie auch seinen Status.
    question: Wie viele Stimmen blieben übrig, wenn einer der beiden Knoten abstürzte?
  no-vote:
    fix:
      - >-
        Geben Sie in der erweiterten Konfiguration des Quorum-Assistenten allen Knoten eine Stimme oder führen
        Sie `(Get-ClusterNode NODE2).NodeWeight = 1` aus.
    takeaway: Ein Knoten ohne Stimme wirkt intakt, kann den Cluster aber nicht allein weiterführen.
    question: Wie viele Stimmen blieben übrig, wenn einer der beiden Knoten abstürzte?
  paused:
    fix:
      - Setzen Sie NODE2 im Failovercluster-Manager fort oder führen Sie `Resume-ClusterNode NODE2` aus.
    takeaway: >-
      Ein Knoten bleibt auch nach einem Neustart angehalten, bis Sie ihn fortsetzen. So lange kann keine Rolle
      auf ihn wechseln.
    question: Dürfte NODE2 die Rolle FS1 übernehmen, wenn NODE1 jetzt ausfiele?
  disk-owners:
    fix:
      - >-
        Fügen Sie NODE2 in den Eigenschaften von Cluster Disk 2 den möglichen Besitzern hinzu oder führen Sie
        `Set-ClusterOwnerNode -Resource "Cluster Disk 2" -Owners NODE1,NODE2` aus.
    takeaway: Ein Knoten kann eine Rolle nur hosten, wenn er möglicher Besitzer aller ihrer Ressourcen ist.
    question: Dürfte NODE2 die Rolle FS1 übernehmen, wenn NODE1 jetzt ausfiele?
  name-owners:
    fix:
      - >-
        Fügen Sie NODE2 in den Eigenschaften des Netzwerknamens FS1 den möglichen Besitzern hinzu oder führen
        Sie `Set-ClusterOwnerNode -Resource FS1 -Owners NODE1,NODE2` aus.
    takeaway: Ein Knoten kann eine Rolle nur hosten, wenn er möglicher Besitzer aller ihrer Ressourcen ist.
    question: Dürfte NODE2 die Rolle FS1 übernehmen, wenn NODE1 jetzt ausfiele?
tempting:
  skips-the-rack: >-
    Die Clustertools zeigen nur manche Verkabelungsfehler. Verfolgen Sie auch die Strom-, Speicher- und
    Netzwerkkabel.
  skips-the-quorum: Ohne seine dritte Stimme läuft ein Cluster normal weiter, bis ein Knoten ausfällt.
  skips-the-standby-node: >-
    Ein laufender Knoten kann nicht immer übernehmen. Er darf nicht angehalten sein und muss möglicher
    Besitzer jeder Ressource sein.
  tests-before-looking: >-
    Wenn Sie den aktiven Knoten eines ungeprüften Clusters ausschalten, führen seine Schwachstellen zu einem
    Ausfall.
mistakes:
  skips-the-rack: Teilnehmende prüfen die Einstellungen des Clusters, aber nicht seine Kabel.
  skips-the-quorum: Teilnehmende prüfen den Zeugen und die Stimmen nicht.
  skips-the-standby-node: Teilnehmende nehmen an, dass NODE2 die Rolle FS1 übernehmen kann.
  tests-before-looking: Teilnehmende schalten NODE1 aus, um zu sehen, ob ein Failover gelingt.
lessons:
  - >-
    Dass eine Rolle online ist, sagt nichts über den Standbyknoten aus. Prüfen Sie zuerst den Cluster und
    testen Sie ihn dann durch geplantes Verschieben.
