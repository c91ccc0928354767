import { type AttemptResult, getDeskProgress, type InjectableFault, type LogReplayer } from '#classroom';
import {
  type Design,
  type DesignScores,
  findAffectedObjectName,
  findCountedAttempt,
  listInjectableFaults,
  type ScoreReport,
} from '#domain';
import { canTraineeRepair, listTechnicianCallOptions } from '#domain/selectors';
import { gradeRun } from '#exam';
import { serializeCanonical } from '#kernel';
import type { CompiledLevel } from '#levels';
import { closeAsItStands } from '#released';
import {
  createSession,
  fullLog,
  getDesignKey,
  getLevelActivity,
  hasOnlyWaitingLeft,
  listNlbHostFaults,
  listScopedFaults,
  type RecordedRun,
  rememberDesignScores,
  type Session,
} from '#session';
import { precomputeInitialWorld } from './setup-scheduler.ts';
import {
  continueVerification,
  type ExpectedRunParameters,
  type VerificationOutcome,
  verifyFromStart,
} from './verify-run.ts';

export interface LogUpdate extends Omit<ExpectedRunParameters, 'level'> {
  readonly seat: string;
  readonly levelKey: string;
  /** Whether `run` is complete. If false, it holds only the entries since this seat's previous update. */
  readonly isWhole: boolean;
  readonly run: RecordedRun;
  /** The scores that the server has computed for the design that an earlier reply listed as `unscored`. */
  readonly scored?: { readonly design: Design; readonly scores: DesignScores } | undefined;
}

export interface VerificationSummary extends Pick<AttemptResult, 'row' | 'doubt' | 'score' | 'faults'> {
  /** The best tested design in an unfinished challenge. */
  readonly tested?: Design;
  /** Present if the result depends on this design's scores. The summary is then empty. */
  readonly unscored?: Design;
}

const EMPTY_SUMMARY: VerificationSummary = { row: null, doubt: null, score: null, faults: 0 };

/** Replays class runs, and keeps unfinished ones in memory so that each entry is replayed only once. */
export class RunVerifier {
  private readonly levels = new Map<string, CompiledLevel>();
  private readonly replayers = new Map<string, LogReplayer>();

  loadLevel(key: string, level: CompiledLevel): void {
    this.levels.set(key, level);
  }

  async verify(update: LogUpdate): Promise<VerificationSummary> {
    const { seat, levelKey, orders, run } = update;
    const known = this.replayers.get(seat);
    this.replayers.delete(seat);
    const level = this.getLevel(levelKey);
    const verification =
      update.isWhole || known === undefined
        ? await verifyFromStart({ ...update, level }, run)
        : continueVerification(known, orders, run);
    const summary = requireScores(verification, update, false) ?? summarize(verification);
    if (verification.doubt === null && summary.row?.outcome === 'running')
      this.replayers.set(seat, verification.follower);
    return summary;
  }

  /** Verifies a whole run, and scores it as if it were closed now. */
  async gradeAsItStands(update: LogUpdate): Promise<VerificationSummary> {
    const verification = await verifyFromStart(
      { ...update, level: this.getLevel(update.levelKey) },
      update.run,
    );
    const incomplete = requireScores(verification, update, true);
    if (incomplete !== null) return incomplete;
    const summary = summarize(verification);
    if (verification.doubt !== null) return summary;
    const { report } = await closeAsItStands(verification.follower.session);
    const { design } = report;
    return {
      ...summary,
      score: toScore(report),
      ...(design && summary.row && { row: { ...summary.row, design } }),
    };
  }

  private getLevel(key: string): CompiledLevel {
    const level = this.levels.get(key);
    if (level === undefined) throw new Error(`Level ${key} has not been loaded`);
    return level;
  }

  /** The faults that could be injected now, and the number of these seats that each applies to. */
  faults(seats: readonly string[]): readonly InjectableFault[] {
    return listFaults(seats.flatMap((seat) => this.replayers.get(seat)?.session ?? []));
  }

  /** The faults that could be injected into a run that has just begun. They apply to no seat yet. */
  async initialFaults(level: CompiledLevel, seed: number): Promise<readonly InjectableFault[]> {
    await precomputeInitialWorld(level, seed);
    return listFaults([createSession({ level, seed })]).map((fault) => ({ ...fault, seats: 0 }));
  }

  /** Whether a seat's run in progress meets its remaining objectives without another command. */
  isWaiting(seat: string): boolean {
    const session = this.replayers.get(seat)?.session;
    return session !== undefined && hasOnlyWaitingLeft(session);
  }

  /** Frees the memory held for a seat or a level. */
  forget(key: string): void {
    this.replayers.delete(key);
    this.levels.delete(key);
  }
}

function listFaults(sessions: readonly Session[]): readonly InjectableFault[] {
  const found = new Map<string, InjectableFault>();
  for (const session of sessions) {
    if (getLevelActivity(session.level).faults === 'none') continue;
    const { world } = session.frame();
    const faults = listInjectableFaults(world).flatMap((one) => [one, ...listScopedFaults(world, one)]);
    // Without a server cluster, both lists contain the NLB hosts.
    const byKey = new Map(
      [...faults, ...listNlbHostFaults(world)].map((one) => [serializeCanonical(one), one]),
    );
    const calls = listTechnicianCallOptions(world);
    for (const [key, { fault, target }] of byKey) {
      const known = found.get(key);
      const isRepairable = canTraineeRepair(
        world,
        fault,
        findAffectedObjectName(world, fault, target) ?? '',
        calls,
      );
      found.set(key, {
        ...known,
        fault,
        target,
        seats: (known?.seats ?? 0) + 1,
        ...(!isRepairable && { needsInstructor: true }),
      });
    }
  }
  return [...found.values()];
}

const toScore = (report: ScoreReport) => ({ points: gradeRun(report), medal: report.medal });

/**
 * Keeps a report from evaluating a design in this process. Returns null if the report can be built, and otherwise
 * the reply to send instead.
 */
function requireScores(
  { follower, doubt }: VerificationOutcome,
  { scored }: LogUpdate,
  isAsItStands: boolean,
): VerificationSummary | null {
  if (follower === null) return null;
  const { world } = follower.session.frame();
  const isClosing = isAsItStands && world.goal.outcome === 'running';
  const design = isClosing ? findCountedAttempt(world)?.design : world.goal.challenge?.submitted;
  if (design == null) return null;
  if (doubt !== null) return { ...EMPTY_SUMMARY, doubt };
  if (scored === undefined || serializeCanonical(scored.design) !== serializeCanonical(design))
    return { ...EMPTY_SUMMARY, unscored: design };
  rememberDesignScores(getDesignKey(follower.session.level, design), scored.scores);
  return null;
}

function summarize({ follower, doubt }: VerificationOutcome): VerificationSummary {
  if (follower === null) return { ...EMPTY_SUMMARY, doubt };
  const { session } = follower;
  const report = session.report();
  const attempt = findCountedAttempt(session.frame().world);
  return {
    ...(doubt === null && report.outcome === 'running' && attempt && { tested: attempt.design }),
    row: getDeskProgress(session),
    doubt,
    score: doubt === null ? toScore(report) : null,
    faults: fullLog(session).filter(
      ({ actor, command }) => actor === 'instructor' && command.type === 'injectFault',
    ).length,
  };
}
