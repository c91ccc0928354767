# Common mistakes and their expected results.
blunders:
  - id: runs-it-unchanged
    for: ignores-errors
    tempting: true
    leaveOut: [prepare, drain-first, resume-first]
    expect: { outcome: won, medal: silver }

  # The cluster is repaired, but the script does not notice that the witness goes offline again.
  - id: repairs-only-the-cluster
    for: ignores-witness
    tempting: true
    leaveOut: [recover]
    expect: { outcome: won, medal: bronze }

  - id: restarts-without-a-drain
    leaveOut: [drain-third, resume-third]
    expect: { outcome: won, medal: silver }

  - id: forgets-to-resume
    tempting: true
    leaveOut: [resume-third]
    expect: { outcome: lost, unmet: [all] }
