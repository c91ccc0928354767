import { exhaust } from '#kernel';
import { analyzeRunStepwise } from './counterfactual/analyze-run.ts';
import { createFinding } from './findings/create-finding.ts';
import type { Finding } from './findings/finding-types.ts';
import { listFindings } from './findings/list-findings.ts';
import { closeOpenIncident } from './incident.ts';
import { findLogEntry } from './recorded-run.ts';
import { assessConduct } from './scoring/assess-run.ts';
import type { Session } from './session-types.ts';

/** Lists the findings that a run would have if it were closed now. The session does not change. */
export function listFindingsAsItStands(run: Session): readonly Finding[] {
  const { now, goal } = run.frame().world;
  const session = goal.outcome === 'running' ? run.fork(now) : run;
  if (session !== run) closeOpenIncident(session);
  const findings = listFindings(session, exhaust(analyzeRunStepwise(session)));
  if (session.frame().world.goal.outcome !== 'running') return findings;
  // The report of an unfinished run has no assessment. An unsafe action can be the reason for what is missing.
  const acts = assessConduct(session).unsafeActs.map((act) =>
    createFinding({ kind: 'unsafeAct', act }, findLogEntry(session, act.seq)),
  );
  const isRepeat = ({ action }: Finding) => action !== null && acts.some((act) => act.action === action);
  const isOnlyWaiting = (one: Finding) => one.kind === 'missingPart' && one.part.code === 'awaited';
  return [...acts, ...findings.filter((one) => !isRepeat(one) && !isOnlyWaiting(one))];
}
