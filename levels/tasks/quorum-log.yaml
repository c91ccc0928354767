environment: two-nodes
objectives: [70-293.recover-nodes, 70-223.cluster-service]
minutes: 5
cites: [Q-43, Q-48]
handbook: rescue
presets: [msdtc, exchange-on-node1, exchange-on-node2, first-evs]
setup:
  - { wait: 5m, do: { type: injectFault, fault: quorumLogCorrupt, target: { kind: cluster } } }
  - do: { type: holdPowerButton, device: NODE1 }
  - do: { type: holdPowerButton, device: NODE2 }
  - { wait: 5m, do: { type: pressPowerButton, device: NODE1 } }
  - do: { type: pressPowerButton, device: NODE2 }
checks:
  repaired: [{ of: cluster, has: { quorumLog: good, startMode: { oneOf: [normal, resetQuorumLog] } } }]
  service:
    - { of: node, name: NODE1, has: { state: Up } }
    - { of: node, name: NODE2, has: { state: Up } }
    - { of: users, has: { connected: true } }
  quorum: [{ of: cluster, has: { quorumResource: "Disk Q:" } }]
solution:
  - { patience: 1m, do: { type: startClusterService, node: NODE1, switches: /resetquorumlog } }
mistakes:
  - id: logging-turned-off
    fails: [repaired]
    steps: [{ patience: 1m, do: { type: startClusterService, node: NODE1, switches: /noquorumlogging } }]
  - id: left-in-fixquorum-mode
    fails: [repaired, service]
    steps: [{ patience: 1m, do: { type: startClusterService, node: NODE1, switches: /fixquorum } }]
text:
  en:
    title: Start a cluster after a power failure
    situation: >-
      Both nodes of an Exchange cluster have restarted after a power failure, but the Cluster service does not
      start on either node. The storage vendor confirms that the shared disks are healthy. No backup of the
      cluster is available.
    checks:
      repaired:
        requirement: Repair the cause, so that the Cluster service will also start normally next time.
        expected: >-
          The corrupted quorum log must be re-created. The `/noquorumlogging` and `/fixquorum` switches only
          bypass it.
      service:
        requirement: Both nodes must be up, and users must be able to access their mailboxes.
        expected: The Cluster service must be running on NODE1 and NODE2, and EVS1 must be online.
      quorum:
        requirement: Keep the quorum on drive Q.
        expected: "Disk Q: must remain the quorum resource."
    solution:
      - In Event Viewer, check the System log. The Cluster service reports that the quorum log is corrupted.
      - On one node only, run `net start clussvc /resetquorumlog`.
      - The other node joins when Windows retries its Cluster service. You can also start it without any switch.
  de:
    title: Cluster nach einem Stromausfall starten
    situation: >-
      Nach einem Stromausfall sind beide Knoten eines Exchange-Clusters neu gestartet, aber der Clusterdienst
      startet auf keinem von ihnen. Laut Speicherhersteller sind die gemeinsamen Datenträger intakt. Eine
      Sicherung des Clusters gibt es nicht.
    checks:
      repaired:
        requirement: Beheben Sie die Ursache, sodass der Clusterdienst auch beim nächsten Mal normal startet.
        expected: >-
          Das beschädigte Quorumprotokoll muss neu erstellt werden. Die Parameter `/noquorumlogging` und
          `/fixquorum` umgehen es nur.
      service:
        requirement: Beide Knoten müssen aktiv und die Postfächer erreichbar sein.
        expected: Der Clusterdienst muss auf NODE1 und NODE2 laufen, und EVS1 muss online sein.
      quorum:
        requirement: Das Quorum muss auf Laufwerk Q bleiben.
        expected: "Disk Q: muss die Quorumressource bleiben."
    solution:
      - >-
        Prüfen Sie in der Ereignisanzeige das Systemprotokoll. Der Clusterdienst meldet ein beschädigtes
        Quorumprotokoll.
      - Führen Sie auf genau einem Knoten `net start clussvc /resetquorumlog` aus.
      - Der andere Knoten tritt beim nächsten Startversuch bei. Sie können ihn auch ohne Parameter starten.
