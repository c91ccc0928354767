# Common mistakes and their expected results.
blunders:
  - id: runs-it-unchanged
    for: ignores-errors
    tempting: true
    leaveOut: [prepare, drain-first, resume-first]
    expect: { outcome: won, medal: silver }

  - id: restarts-without-a-drain
    leaveOut: [drain-third, resume-third]
    expect: { outcome: won, medal: silver }

  - id: forgets-to-resume
    tempting: true
    leaveOut: [resume-third]
    expect: { outcome: lost, unmet: [all] }
