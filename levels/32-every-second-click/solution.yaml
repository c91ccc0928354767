# Allow four minutes to read the logs. Restore Outlook Web Access first, and then redundancy.
steps:
  # Stop the unresponsive host so that NLB converges without it, and then restart it (B-21).
  - { for: web1-hangs, name: mail, wait: 4m, do: { type: controlNlbHost, node: WEB1, action: stop } }
  - { for: web1-hangs, do: { type: restartComputer, node: WEB1 } }
  - { for: web2-hangs, name: mail, wait: 4m, do: { type: controlNlbHost, node: WEB2, action: stop } }
  - { for: web2-hangs, do: { type: restartComputer, node: WEB2 } }
  - { for: both-stopped, name: mail, wait: 4m, do: { type: controlNlbHost, node: WEB1, action: start } }
  - { for: both-stopped, do: { type: controlNlbHost, node: WEB2, action: start } }
  - { for: instance-offline, name: mail, wait: 4m, do: { type: onlineResource, resource: Exchange HTTP Virtual Server Instance - (EVS1) } }
  - { for: not-restarted, name: mail, wait: 4m, do: { type: onlineResource, resource: Exchange HTTP Virtual Server Instance - (EVS1) } }
  - { for: not-restarted, do: { type: setResourceProperties, resource: Exchange HTTP Virtual Server Instance - (EVS1), restartAction: restart } }
  - for: certificate
    name: mail
    wait: 4m
    do: { type: setProtocolProperties, node: NODE1, server: EVS1, protocol: http, requireSsl: false }

  - { for: paused, do: { type: resumeNode, node: NODE2 } }
  - { for: heartbeat-cable, do: { type: connectCable, cableKind: crossover, from: NODE1/nic2, to: NODE2/nic2 } }
  - { for: array-feed, do: { type: connectCable, cableKind: power, from: ARRAY1/psu2, to: UPS-A/out5 } }
  - { for: node2-path, do: { type: connectCable, cableKind: fc, from: NODE2/hba2, to: ARRAY1/b1 } }
