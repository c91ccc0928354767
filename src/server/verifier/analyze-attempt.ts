import type { ReportedFinding } from '#classroom';
import { listCauseComponents } from '#domain/selectors';
import { mapValues, toPlainText } from '#kernel';
import type { CompiledLevel } from '#levels';
import { replayRun } from '#released';
import {
  type Finding,
  fillRunPlaceholders,
  listFindingsAsItStands,
  type RecordedRun,
  type Session,
} from '#session';

export interface AnalysisRequest {
  readonly level: CompiledLevel;
  readonly seed: number;
  readonly run: RecordedRun;
}

function withNames(finding: Finding, session: Session): ReportedFinding {
  const { world } = session.frame();
  if (finding.kind === 'unfixedCause') {
    const cause = world.goal.incident?.causes.find(({ id }) => id === finding.cause);
    if (cause === undefined) return finding;
    const [component] = listCauseComponents(cause);
    return { ...finding, causeKind: cause.kind, ...(component !== undefined && { component }) };
  }
  const objective = 'objective' in finding ? finding.objective : null;
  if (objective === null) return finding;
  const titles = mapValues(session.level.texts, ({ objectives }) =>
    toPlainText(fillRunPlaceholders(objectives[objective]?.title ?? objective, world)),
  );
  return { ...finding, titles };
}

/** Replays a verified attempt and lists its findings. Returns null if this release cannot replay it. */
export async function analyzeAttempt({
  level,
  seed,
  run,
}: AnalysisRequest): Promise<readonly ReportedFinding[] | null> {
  const replayed = await replayRun(level, seed, run);
  if (!replayed.ok) return null;
  return listFindingsAsItStands(replayed.value).map((finding) => withNames(finding, replayed.value));
}
