import {
  type Command,
  countInStock,
  findMaintenanceWindow,
  findOpenChange,
  getYear,
  type IncidentStatus,
  listAnnouncedThreats,
  listYearIncidents,
  toAnswerCommand,
  WEEK_MS,
  type World,
  YEAR_MS,
} from '#domain';
import {
  isAnyNodeInTransition,
  isAnyPartStarting,
  isFirmwareUpdating,
  isGroupBusy,
  isRequestWorkRunning,
  isTechnicianBusy,
  listRunningCopies,
  rows,
} from '#domain/selectors';
import { DAY_MS, hours, minutes, ms } from '#kernel';
import { listOpenRisks } from '../open-risks.ts';
import { hasOutage } from '../pace/automatic-pace.ts';
import { repairFault } from '../repairs/fault-repairs.ts';
import { hasSpareFor } from '../repairs/part-repairs.ts';
import { issue, type Procedure } from '../repairs/procedure.ts';
import { restoreService } from '../repairs/restore-service.ts';
import type { Session } from '../session-types.ts';
import { changeProcedures, failBack } from './change-procedures.ts';
import type { Operator } from './operators.ts';

/** The time from an incident until the operator begins to work on it. */
const RESPONSE_MS = minutes(10);
/** The longest wait for nodes and groups to come to rest. They may not while the fault is present. */
const TRANSITION_TIMEOUT_MS = minutes(5);
/** The time until a second attempt to end an outage. Later attempts are further and further apart. */
const RETRY_MS = hours(1);

/** The time from 10:00 on Friday until the maintenance window opens. */
const FRIDAY_TO_WINDOW_MS = hours(44);

/** The operator keeps one of each spare that costs at most this many dollars, or two before a double failure. */
const MAX_SPARE_PRICE = 400;

const isWorkRunning = (world: World): boolean =>
  isAnyPartStarting(world) ||
  isTechnicianBusy(world) ||
  listRunningCopies(world).length > 0 ||
  rows(world, 'job').some(({ state, jobKind }) => state === 'running' && jobKind !== 'backUpStores');

const isInTransition = (world: World): boolean =>
  isAnyNodeInTransition(world) || rows(world, 'group').some(({ id }) => isGroupBusy(world, id));

/** A piece of work, which is done only once. */
interface Task {
  readonly key: string;
  readonly dueAt: number;
  readonly start: (world: World) => Procedure;
}

class Shift {
  private readonly session: Session;
  private readonly operator: Operator;
  private readonly done = new Set<string>();

  constructor(session: Session, operator: Operator) {
    this.session = session;
    this.operator = operator;
  }

  private get world(): World {
    return this.session.frame().world;
  }

  /** Works until `untilMs`, or until the year ends. */
  work(untilMs: number): void {
    while (this.world.goal.outcome === 'running' && this.world.now < untilMs) {
      this.decide();
      this.waitForColleague(untilMs);
      if (this.world.now >= untilMs) return;
      const [task] = this.listTasks()
        .filter(({ key }) => !this.done.has(key))
        .toSorted((a, b) => a.dueAt - b.dueAt);
      if (task !== undefined && task.dueAt <= this.world.now) {
        this.done.add(task.key);
        this.run(task.start(this.world));
        this.run(restoreService(this.world));
        this.run(failBack(this.world));
      } else this.advance(Math.min(untilMs, task?.dueAt ?? untilMs));
    }
  }

  /** Advances to `until`, or until something happens that can change the list of tasks. */
  private advance(until: number): void {
    const { year, ledger, goal, spares } = this.world;
    const isUnchanged = (now: World) =>
      now.year === year && now.ledger === ledger && now.goal === goal && now.spares === spares;
    do this.session.advanceTo(ms(Math.min(until, this.session.nextEventAt() ?? until)));
    while (this.world.now < until && isUnchanged(this.world));
  }

  /** Restocks the spares cart at a review, and answers proposals. */
  private decide(): void {
    const { isInReview, proposals } = getYear(this.world);
    for (const proposal of proposals.filter(({ state }) => state === 'open'))
      this.submit(toAnswerCommand(proposal, this.operator.answers(proposal)));
    if (!isInReview) return;
    if (!this.operator.buysNoSpares) this.restock();
    this.submit({ type: 'startQuarter' });
  }

  private waitForColleague(untilMs: number): void {
    if (!isRequestWorkRunning(this.world)) return;
    this.waitWhile(isRequestWorkRunning, untilMs);
    this.waitWhile(isInTransition, Math.min(untilMs, this.world.now + TRANSITION_TIMEOUT_MS));
  }

  private restock(): void {
    for (const offer of getYear(this.world).rules.offers) {
      if (offer.kind !== 'spare' || offer.price > MAX_SPARE_PRICE) continue;
      const failsTwice = listAnnouncedThreats(this.world).some(
        ({ followUp }) => followUp?.kind === offer.spare.kind,
      );
      for (let count = countInStock(this.world, offer); count < (failsTwice ? 2 : 1); count++)
        this.submit({ type: 'buyItem', item: offer.id });
    }
  }

  /** Nobody who has misjudged a proposal looks for its fault until users, a node or the backups are affected. */
  private isNoticed({ source }: IncidentStatus, world: World): boolean {
    if (source !== 'proposal' || hasOutage(world)) return true;
    return listOpenRisks(this.session, world).some((risk) =>
      ['node', 'backup'].includes(risk.kind === 'redundancy' ? risk.area : risk.kind),
    );
  }

  /** Applies the repair of each incident that the operator repairs and that is still open. */
  private *repair(world: World, id?: string): Procedure {
    let latest = world;
    for (const incident of listYearIncidents(world)) {
      const isDue = id === undefined ? incident.at + RESPONSE_MS <= world.now : incident.id === id;
      if (
        isDue &&
        incident.isOpen &&
        this.isNoticed(incident, world) &&
        this.operator.repairs(incident, latest)
      )
        latest = yield* repairFault(latest, incident);
    }
    return latest;
  }

  /** The operator reads the open risks each morning, which matters only while a fault is unnoticed. */
  private listDailyChecks(): readonly Task[] {
    if (!listYearIncidents(this.world).some(({ isOpen, source }) => isOpen && source === 'proposal'))
      return [];
    const today = Math.ceil(this.world.now / DAY_MS);
    return [today, today + 1].map((day) => ({
      key: `day ${day}`,
      dueAt: day * DAY_MS,
      start: (now) => this.repair(now),
    }));
  }

  private listTasks(): readonly Task[] {
    const { world } = this;
    const incidents = listYearIncidents(world).flatMap((incident): readonly Task[] => {
      const { id, at, repairedAt, isOpen } = incident;
      const dueAt = at + RESPONSE_MS;
      const start = (now: World) => this.repair(now, id);
      // A power failure can outlast the response time, and leaves computers to be started.
      const afterward = { key: `${id} over`, dueAt: Math.max(repairedAt ?? 0, dueAt), start };
      return [
        { key: id, dueAt, start },
        ...(isOpen && hasSpareFor(world, incident.hit) ? [{ key: `${id} stocked`, dueAt, start }] : []),
        ...(repairedAt === null ? [] : [afterward]),
      ];
    });
    // Some fixes are possible only after their fault has caused an outage.
    const outages = Object.values(world.ledger.open).map(({ began }): Task => {
      const attempt = [...this.done].filter((key) => key.startsWith(`${began}#`)).length;
      const dueAt = began + RESPONSE_MS + attempt * attempt * RETRY_MS;
      return { key: `${began}#${attempt}`, dueAt, start: (now) => this.repair(now) };
    });
    const rollbacks = getYear(world)
      .proposals.filter(({ request }) => request?.progress === 'failed')
      .map(
        ({ id }): Task => ({
          key: `rollback ${id}`,
          dueAt: world.now,
          start: (now) => issue(now, { type: 'rollBackChange', proposal: id }),
        }),
      );
    const repairs = [...rollbacks, ...incidents, ...outages, ...this.listDailyChecks()];
    const change = findOpenChange(world);
    if (change === undefined) return repairs;
    const window = findMaintenanceWindow(change.dueAt - WEEK_MS);
    const from = window.from - (this.operator.ignoresWindows ? FRIDAY_TO_WINDOW_MS : 0);
    const start = (now: World) => changeProcedures[change.kind](now, change);
    // A node can be down during the window, so the operator tries again whenever a fault has ended.
    const dueAt = Math.max(from, ...incidents.map((task) => task.dueAt + RESPONSE_MS));
    return [...repairs, { key: `${change.id} ${dueAt}`, dueAt, start }];
  }

  private submit(command: Command): boolean {
    return this.session.query(command).ok && this.session.submit(command).ok;
  }

  private waitWhile(isBusy: (world: World) => boolean, until = YEAR_MS): void {
    while (this.world.goal.outcome === 'running' && this.world.now < until && isBusy(this.world))
      this.session.advanceTo(ms(Math.min(until, this.session.nextEventAt() ?? until)));
  }

  private run(procedure: Procedure): void {
    for (let step = procedure.next(); step.done !== true; step = procedure.next(this.world)) {
      if (!this.submit(step.value)) continue;
      this.waitWhile(isWorkRunning);
      this.waitWhile(isInTransition, this.world.now + TRANSITION_TIMEOUT_MS);
      this.waitWhile(isFirmwareUpdating);
      this.waitForColleague(YEAR_MS);
    }
  }
}

/** Plays a year up to `untilMs`. Without an operator, nobody intervenes. */
export function playYear(session: Session, operator: Operator | null, untilMs = YEAR_MS): Session {
  if (operator === null) session.advanceTo(ms(untilMs));
  else new Shift(session, operator).work(untilMs);
  return session;
}
