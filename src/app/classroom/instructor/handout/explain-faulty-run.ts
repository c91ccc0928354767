import type { HandoutLevel } from '#api';
import { describeFinding, joinFindingText, translateFor } from '#content';
import { WRAP_UP_MS } from '#domain/selectors';
import { formatNumber, i18n, translate } from '#i18n';
import { type FaultyRun, getCauseText } from '#levels';
import {
  analyzeRunStepwise,
  createSession,
  type Finding,
  filterByVariants,
  getLevelActivity,
  instantiateLevel,
  runScriptAsTrainee,
  type Session,
} from '#session';
import { getLocalizedLevelText } from '../../../game/level-text.ts';
import { formatSimulatedClock } from '../../../play/room/clock-text.ts';
import { USER_MS_PER_MINUTE } from '../../../shell/user-minutes.ts';
import { findWrittenNotes } from './written-notes.ts';

/** The seeds among which to look for a faulty run's variant. */
const SEEDS = Array.from({ length: 200 }, (_, index) => index + 1);

/** Lists the faulty runs that miss gold and that neither the level nor the written notes explain. */
export function listUnexplainedRuns(level: HandoutLevel): readonly FaultyRun[] {
  if (getLevelActivity(level).score !== 'downtime') return [];
  const written = findWrittenNotes(level.id)?.mistakes;
  const authored = getLocalizedLevelText(level, i18n.language)?.tempting ?? {};
  return (level.blunders ?? []).filter(
    ({ id, expect }) => expect.medal !== 'gold' && !written?.has(id) && !Object.hasOwn(authored, id),
  );
}

function formatFinding(session: Session, finding: Finding): string {
  const { world } = session.frame();
  const text = getLocalizedLevelText(session.level, i18n.language, world);
  return joinFindingText(
    describeFinding(finding, {
      translate: translateFor(session.level.setup, translate),
      formatTime: (at) => formatSimulatedClock(world, at),
      formatUserMinutes: (userMs) => formatNumber(userMs / USER_MS_PER_MINUTE, 0),
      nameObjective: (id) => text?.objectives[id]?.title ?? id,
      nameCause: (id) => (text && getCauseText(text, id).summary?.replace(/\.$/, '')) ?? id,
    }),
  );
}

/** Plays a faulty run and returns its first finding, or null if it has none. It yields between pieces of work. */
export function* explainFaultyRun(level: HandoutLevel, run: FaultyRun): Generator<unknown, string | null> {
  const listVariants = (seed: number) => instantiateLevel(level, seed).drawn ?? [];
  const seed = SEEDS.find((one) => run.for === undefined || listVariants(one).includes(run.for));
  if (seed === undefined) return null;
  const session = createSession({ level, seed });
  yield;
  const script = filterByVariants(listVariants(seed), run.script);
  runScriptAsTrainee(session, script, level.setup.deadlineMs + WRAP_UP_MS + 1);
  yield;
  const [finding] = (yield* analyzeRunStepwise(session)).findings;
  return finding === undefined ? null : formatFinding(session, finding);
}
