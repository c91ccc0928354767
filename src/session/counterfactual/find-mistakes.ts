import {
  type DowntimeCauseRow,
  listDowntimeRows,
  listOwnOutages,
  medalMargins,
  type OwnOutage,
  type ScoreReport,
  type UnsafeAct,
} from '#domain';
import { lostUserMs } from '#domain/selectors';
import { exhaust } from '#kernel';
import { haveSameObject } from '../guides/guides.ts';
import { findLogEntry } from '../recorded-run.ts';
import { sumLoss } from '../scoring/allowances.ts';
import { assessConduct } from '../scoring/assess-run.ts';
import { isTest } from '../scoring/covered-tests.ts';
import { isAutomatic } from '../scoring/fault-losses.ts';
import type { Session } from '../session-types.ts';
import type { CounterfactualProgress } from './compute-counterfactuals.ts';
import type { Mistake } from './counterfactual-types.ts';
import { USER_MINUTE } from './counterfactual-types.ts';
import { type LogEntry, type OmissionReplay, replayWithout } from './replay-without.ts';
import { directLoss, isRepairCall, listOwnActions, listSuspectActions } from './suspect-actions.ts';
import { WorkBudget } from './work-budget.ts';

/**
 * Recovery times are random, and any command can change which numbers are drawn. A saving of up to this share
 * of the automatic recovery time is therefore not blamed on an action that started no outage.
 */
const RECOVERY_VARIATION = 0.25;
/** The number of times that a replay is repeated without the later commands that it made harmful. */
const MAX_FOLLOW_UP_ROUNDS = 2;

type Search<T> = Generator<CounterfactualProgress, T>;

/** Adds the button press that turned a device back on after an action had forced it off. */
function withPowerOns(actions: readonly LogEntry[], omitted: readonly LogEntry[]): readonly LogEntry[] {
  const presses = omitted.flatMap(
    ({ seq, command: off }) =>
      actions.find(
        ({ seq: later, command }) =>
          off.type === 'holdPowerButton' &&
          command.type === 'pressPowerButton' &&
          command.device === off.device &&
          later > seq,
      ) ?? [],
  );
  return [...new Set([...omitted, ...presses])];
}

/** Lists the unsafe acts and the actions that added downtime, costliest first, by replaying the run without each one. */
export class MistakeSearch {
  private readonly session: Session;
  private readonly budget: WorkBudget;
  private readonly suspectsByPriority: readonly LogEntry[];
  private readonly suspects: readonly LogEntry[];
  private readonly unsafeActs: readonly UnsafeAct[];
  private readonly coveredTests: readonly OwnOutage[];
  private readonly rows: readonly DowntimeCauseRow[];
  private readonly lost: number;
  private readonly variation: number;
  private readonly replays = new Map<string, OmissionReplay>();
  private done = 0;

  constructor(session: Session, budget = new WorkBudget()) {
    const { world } = session.frame();
    this.session = session;
    this.budget = budget;
    const conduct = assessConduct(session);
    this.unsafeActs = conduct.unsafeActs;
    this.suspectsByPriority = listSuspectActions(session, conduct);
    this.suspects = this.suspectsByPriority.toSorted((a, b) => a.seq - b.seq);
    this.coveredTests = listOwnOutages(world).filter(
      (outage) => isTest(outage) && !this.suspects.some(({ seq }) => seq === outage.seq),
    );
    this.rows = listDowntimeRows(world);
    this.lost = lostUserMs(world);
    const automatic = sumLoss(this.rows.filter(isAutomatic));
    this.variation = Math.max(USER_MINUTE, automatic * RECOVERY_VARIATION);
  }

  /** Yields progress between replays. The result is deterministic. */
  *run(): Search<readonly Mistake[]> {
    const measured: [LogEntry, OmissionReplay][] = [];
    for (const entry of this.suspectsByPriority) measured.push([entry, yield* this.omit([entry])]);
    const singles = new Map(measured.toSorted(([a], [b]) => a.seq - b.seq));
    const masked = yield* this.findMaskedActions(singles);
    const group = masked.length > 1 && !this.budget.isExhausted() ? [yield* this.omit(masked)] : [];
    const isGrouped = (one: OmissionReplay) => (other: OmissionReplay) =>
      other.omitted.includes(one.omitted[0] as LogEntry) && this.saving(other) > this.saving(one);
    const found = [...group, ...singles.values()].filter((one) => this.isMistake(one));
    const costly = found
      .filter((one) => !found.some(isGrouped(one)))
      .filter((one, index, all) => all.findIndex((other) => other.omitted[0] === one.omitted[0]) === index);
    // Each unsafe act is a mistake of its own, whatever it cost.
    const unsafe = this.unsafeActs.map((act) => this.toUnsafeMistake(act, singles, costly));
    const isUnsafe = ({ seq }: LogEntry) => this.unsafeActs.some((act) => act.seq === seq);
    // Either of two power cords can be omitted to the same effect, but pulling them is one mistake.
    const explained = new Set(costly.flatMap(({ omitted }) => (omitted.some(isUnsafe) ? omitted : [])));
    const others = costly
      .filter(({ omitted }) => !omitted.some((entry) => explained.has(entry)))
      .map((one) => this.toMistake(one));
    return this.withWeaknesses(this.withChargedOutages([...unsafe, ...others], costly)).toSorted(
      (a, b) => a.without - b.without || a.at - b.at,
    );
  }

  /**
   * Adds the outages that cost the gold medal and that no replay explains. A replay can only omit an
   * action, so it finds nothing if the task needed that action, but at another time, on another node or
   * more quickly.
   */
  private withChargedOutages(
    mistakes: readonly Mistake[],
    costly: readonly OmissionReplay[],
  ): readonly Mistake[] {
    const avoidable = this.session.report().assessment?.downtime?.avoidable ?? [];
    if (sumLoss(avoidable) <= medalMargins.graceUserMs.gold) return mistakes;
    const all = [...mistakes];
    const rowsByReplay = costly.map((replay) => ({ replay, rows: listDowntimeRows(replay.world) }));
    for (const { seq, userMs, isOverrun } of avoidable) {
      const entry = findLogEntry(this.session, seq) as LogEntry;
      const own = costly.filter(({ omitted }) => omitted.includes(entry));
      const isDueToAnother = rowsByReplay.some(
        ({ replay, rows }) =>
          !own.includes(replay) && directLoss(this.rows, entry) - directLoss(rows, entry) >= userMs / 2,
      );
      const index = all.findIndex(({ command }) => command === entry.command);
      // An outage that moves a group away from a later fault saves downtime by luck, which hides its cost.
      const savedMs = this.lost - (all[index]?.without ?? Number.POSITIVE_INFINITY) * USER_MINUTE;
      const isUnderstated = savedMs >= USER_MINUTE && savedMs < userMs / 2;
      if (isDueToAnother || (own.length > 0 && !isUnderstated) || userMs < USER_MINUTE) continue;
      all[index < 0 ? all.length : index] = {
        ...(all[index] ?? this.toCostlessMistake(seq)),
        without: (this.lost - userMs) / USER_MINUTE,
        outage: isOverrun ? 'overrun' : 'needless',
      };
    }
    return all;
  }

  /** Adds each weakness of the handover to the action that caused it, which is then a mistake whatever it cost. */
  private withWeaknesses(mistakes: readonly Mistake[]): readonly Mistake[] {
    const all = [...mistakes];
    for (const { seq, ...weakness } of this.session.report().assessment?.weaknesses ?? []) {
      const costless = this.toCostlessMistake(seq);
      if (isRepairCall(costless)) continue;
      const index = all.findIndex(({ command }) => command === costless.command);
      const mistake = all[index] ?? costless;
      all[index < 0 ? all.length : index] = {
        ...mistake,
        weaknesses: [...(mistake.weaknesses ?? []), weakness],
      };
    }
    return all;
  }

  private toCostlessMistake(seq: number): Mistake {
    const { command, at } = findLogEntry(this.session, seq) as LogEntry;
    return { command, at, lostUserMinutes: this.lost / USER_MINUTE, without: this.lost / USER_MINUTE };
  }

  /** An act that hides the cost of later ones is reported with the cost of them all. */
  private toUnsafeMistake(
    { seq, at: _at, ...violation }: UnsafeAct,
    singles: ReadonlyMap<LogEntry, OmissionReplay>,
    costly: readonly OmissionReplay[],
  ): Mistake {
    const replay = [...costly, ...singles.values()].find(({ omitted }) => omitted[0]?.seq === seq);
    const isCostly = replay !== undefined && this.saving(replay) >= USER_MINUTE;
    return { ...(isCostly ? this.toMistake(replay) : this.toCostlessMistake(seq)), ...violation };
  }

  /**
   * Finds actions that hide each other's cost, such as two commands that each take the same group offline.
   * Such an action saves far more when the other mistakes are omitted than when it is omitted alone.
   */
  private *findMaskedActions(singles: ReadonlyMap<LogEntry, OmissionReplay>): Search<readonly LogEntry[]> {
    let omitted: readonly LogEntry[] = [];
    let best = 0;
    for (const entry of this.suspects) {
      const saving = this.saving(yield* this.omit([...omitted, entry]));
      if (saving < best - this.variation) continue;
      omitted = [...omitted, entry];
      best = saving;
    }
    const alone = (entry: LogEntry) => Math.max(0, this.saving(singles.get(entry) as OmissionReplay));
    if (best < omitted.reduce((sum, entry) => sum + alone(entry), this.variation)) return [];
    const masked: LogEntry[] = [];
    for (const entry of omitted) {
      const rest: readonly LogEntry[] = omitted.filter((other) => other !== entry);
      const saving = rest.length === 0 ? 0 : this.saving(yield* this.omit(rest));
      if (best - saving >= 2 * alone(entry) + this.variation) masked.push(entry);
      else if (best - saving < this.variation) [omitted, best] = [rest, saving];
    }
    return masked;
  }

  /**
   * Replays the run without these actions. A later action that only undid them, such as a second press of a
   * power button, would now cause an outage, so it is omitted too.
   */
  private *omit(actions: readonly LogEntry[]): Search<OmissionReplay> {
    yield { done: this.done++, of: 3 * this.suspects.length + 1 };
    const own = listOwnActions(this.session);
    let best = this.replay(withPowerOns(own, actions));
    for (let round = 0, last = best; round < MAX_FOLLOW_UP_ROUNDS; round += 1) {
      const rows = listDowntimeRows(last.world);
      const { omitted } = last;
      const followUp = own.find(
        (entry) =>
          !omitted.includes(entry) &&
          directLoss(rows, entry) > 0 &&
          !this.startedOutage(entry) &&
          omitted.some(({ command }) => haveSameObject(command, entry.command)),
      );
      if (followUp === undefined) break;
      last = this.replay([...omitted, followUp]);
      if (this.saving(last) > this.saving(best)) best = last;
    }
    return best;
  }

  replay(actions: readonly LogEntry[]): OmissionReplay {
    const omitted = actions.toSorted((a, b) => a.seq - b.seq);
    const key = omitted.map(({ seq }) => seq).join();
    const replay =
      this.replays.get(key) ?? this.withSkippedTests(replayWithout(this.session, omitted, this.budget));
    this.replays.set(key, replay);
    return replay;
  }

  /** A covered move is rejected in a replay if the group is already there. Its downtime is not a saving. */
  private withSkippedTests(replay: OmissionReplay): OmissionReplay {
    const { events } = replay.world;
    const isSkipped = ({ seq, at }: OwnOutage) =>
      events.some((event) => event.type === 'command.refused' && event.at === at && event.data.seq === seq);
    return { ...replay, lostUserMs: replay.lostUserMs + sumLoss(this.coveredTests.filter(isSkipped)) };
  }

  private startedOutage(entry: LogEntry): boolean {
    return directLoss(this.rows, entry) > 0;
  }

  /** Returns the downtime that a replay saved. A replay that achieves less than the run does not count. */
  private saving(replay: OmissionReplay): number {
    return replay.isComplete ? this.lost - replay.lostUserMs : Number.NEGATIVE_INFINITY;
  }

  private isMistake(replay: OmissionReplay): boolean {
    const isDirect = replay.omitted.some(
      (entry) => this.suspects.includes(entry) && this.startedOutage(entry),
    );
    return this.saving(replay) >= (isDirect ? USER_MINUTE : this.variation);
  }

  private toMistake({ omitted, lostUserMs: without }: OmissionReplay): Mistake {
    const [first, ...together] = omitted.map(({ command, at }) => ({ command, at }));
    return {
      ...(first as NonNullable<typeof first>),
      lostUserMinutes: this.lost / USER_MINUTE,
      without: without / USER_MINUTE,
      ...(together.length === 0 ? {} : { together }),
    };
  }
}

export const findMistakes = (session: Session): readonly Mistake[] =>
  exhaust(new MistakeSearch(session).run());

/** Whether a mistake accounts for most of the downtime above par, so that slow diagnosis is not to blame. */
export function explainsExcessDowntime(mistake: Mistake | undefined, report: ScoreReport): boolean {
  const excess = (report.lostUserMs - (report.floorUserMs ?? 0)) / USER_MINUTE;
  return mistake !== undefined && mistake.lostUserMinutes - mistake.without > excess / 2;
}
