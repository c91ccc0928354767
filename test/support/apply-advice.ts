import type { Command } from '#domain';
import { WRAP_UP_MS } from '#domain/selectors';
import { minutes, ms } from '#kernel';
import { createSession, type Finding, getRetryTime, listFindings, runScript, type Session } from '#session';

interface Action {
  readonly at: number;
  readonly command: Command;
}

/** Lets a run continue without the trainee until it ends. */
export const finishRun = (session: Session) =>
  runScript(session, [], session.level.setup.deadlineMs + WRAP_UP_MS + 1);

function replay({ level, seed }: Session, actions: readonly Action[]): Session {
  const session = createSession({ level, seed });
  for (const { at, command } of actions) {
    session.advanceTo(ms(at));
    session.submit(command);
  }
  finishRun(session);
  return session;
}

const MEDALS = ['none', 'bronze', 'silver', 'gold'];

function rank(session: Session, finding: Finding): readonly number[] {
  const { medal, objectives, lostUserMs } = session.report();
  const met = objectives.filter(({ metAtMs }) => metAtMs !== null).length;
  const remaining = listFindings(session, null).filter(
    (one) => one.id === finding.id && (one.action !== null || isSameStep(one, finding)),
  );
  return [MEDALS.indexOf(medal), met, -remaining.length, -lostUserMs];
}

const getStep = (finding: Finding): Command | null =>
  'step' in finding ? finding.step : 'repair' in finding ? finding.repair : null;

const isSameStep = (a: Finding, b: Finding) => JSON.stringify(getStep(a)) === JSON.stringify(getStep(b));

/** Lists the runs that follow a finding's advice: without its action, or with its step at each likely time. */
function listAdvisedRuns(session: Session, finding: Finding): readonly (readonly Action[])[] {
  const actions: readonly Action[] = session.deeds();
  const step = getStep(finding);
  if (step === null) return [actions.filter(({ command }) => command !== finding.action)];
  const retry = getRetryTime(session, finding);
  const later = [0, 3, 15, 60].map((wait) => retry + minutes(wait));
  const times = new Set([...later, ...actions.map(({ at }) => at).toReversed(), 0]);
  return [...times].flatMap((at) => {
    const positions = [actions.filter((one) => one.at <= at), actions.filter((one) => one.at < at)];
    return [...new Set(positions.map(({ length }) => length))].map((index) =>
      actions.toSpliced(index, 0, { at, command: step }),
    );
  });
}

/** Whether a finding names one command to give or to leave out, which a replay can then do. */
export const isAdviceExecutable = (finding: Finding): boolean =>
  getStep(finding) !== null || finding.kind === 'unsafeAct' || finding.kind === 'weakness';

/** Whether the run is better with the advice: in its medal, its objectives, this finding or its downtime (F2). */
export function isAdviceEffective(session: Session, finding: Finding): boolean {
  const before = rank(session, finding);
  return listAdvisedRuns(session, finding).some((actions) => {
    const gains = rank(replay(session, actions), finding).map((value, index) => value - (before[index] ?? 0));
    return (gains.find((gain) => gain !== 0) ?? 0) > 0;
  });
}
