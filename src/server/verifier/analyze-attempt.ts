import type { ReportedFinding, ReviewedRun } from '#classroom';
import { isObjectiveUnlocked, listCauseComponents } from '#domain/selectors';
import { exhaust, mapValues, toPlainText } from '#kernel';
import type { CompiledLevel } from '#levels';
import { replayRun } from '#released';
import {
  analyzeRunStepwise,
  closeCopy,
  type Finding,
  fillRunPlaceholders,
  listOwnActions,
  type RecordedRun,
  type Session,
} from '#session';

export interface AnalysisRequest {
  readonly level: CompiledLevel;
  readonly seed: number;
  readonly run: RecordedRun;
}

const getTitles = (session: Session, id: string) =>
  mapValues(session.level.texts, ({ objectives }) =>
    toPlainText(fillRunPlaceholders(objectives[id]?.title ?? id, session.frame().world)),
  );

function getNames(finding: Finding, session: Session) {
  const subject = finding.kind === 'fact' ? finding.fact : finding;
  const cause = session
    .frame()
    .world.goal.incident?.causes.find(({ id }) => subject.kind === 'cause' && id === subject.cause);
  const [component] = cause ? listCauseComponents(cause) : [];
  if (cause) return { causeKind: cause.kind, ...(component !== undefined && { component }) };
  const objective =
    subject.kind === 'objective' ? subject.objective : subject.kind === 'missedDeadline' && subject.due;
  return objective ? { titles: getTitles(session, objective) } : {};
}

/** Leaves out the claims, which are large, and the consequences that a view could not name. */
const toReported = (finding: Finding, session: Session): ReportedFinding => ({
  ...finding,
  claims: [],
  consequences: finding.consequences?.filter(({ kind }) => kind !== 'cause' && kind !== 'objective') ?? [],
  ...getNames(finding, session),
});

/** Replays a verified attempt and lists its findings. Returns null if this release cannot replay it. */
export async function analyzeAttempt({
  level,
  seed,
  run,
}: AnalysisRequest): Promise<Pick<ReviewedRun, 'findings' | 'hasActed' | 'stoppedAt'> | null> {
  const replayed = await replayRun(level, seed, run);
  if (!replayed.ok) return null;
  const session = closeCopy(replayed.value);
  const { world } = session.frame();
  const open = world.goal.objectives.find((one) => one.metAt === null && isObjectiveUnlocked(world, one));
  const { findings } = exhaust(analyzeRunStepwise(session));
  return {
    findings: findings.flatMap((one) => (one.rank === 'note' ? [] : toReported(one, session))),
    hasActed: listOwnActions(session).length > 0,
    ...(open && { stoppedAt: { id: open.id, titles: getTitles(session, open.id) } }),
  };
}
