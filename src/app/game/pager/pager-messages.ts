import { createPagerCard, formatJobName, type PagerCard, type PagerSeverity, translateFor } from '#content';
import { type DomainEvent, findMaintenanceWindow, isTraineeCause, type JobId, type World } from '#domain';
import type { RiskReportingMode } from '#domain/selectors';
import { eventsSinceRunStart, isMomentaryRisk } from '#domain/selectors';
import type { Translate } from '#i18n';
import { type SimTime, toPlainText } from '#kernel';
import type { ColleagueMistakeRef } from '#levels';
import {
  findStatusRequest,
  isReminder,
  listOutageCalls,
  listOutages,
  MANAGER,
  type OutageCallTextKey,
} from './calls.ts';
import { type Character, findSender } from './characters.ts';
import { type ComplaintTextKey, listComplaintReports } from './complaints.ts';
import { createReactionCard, listReactions } from './manager-reactions.ts';
import { mergeRepeats, type RepeatableMessage } from './merge-repeats.ts';
import { listNetworkStatusChanges, type NetworkStatusChange } from './network-status-changes.ts';
import { listProductionEvents } from './production-events.ts';
import { isRemark, listRemarks, type RemarkTextKey } from './remarks.ts';
import type { StatusRequest } from './status-updates.ts';
import { createTicketCard, listFaultsDueForTicket, type TicketsByFault, ticketIdOf } from './tickets.ts';

/** A pager message. It reports a symptom or a user complaint, never the cause. */
export interface PagerMessage extends Pick<RepeatableMessage, 'repeats'> {
  /** Stable for as long as the message is shown. */
  readonly id: string;
  readonly at: SimTime;
  /** The event that the message is about. */
  readonly event: DomainEvent;
  /** Whether the message reports a new problem. A call about a known outage only informs. */
  readonly needsDecision: boolean;
  readonly tone: PagerSeverity;
  readonly title: string;
  readonly body: string;
  readonly sender?: Character | undefined;
  /** Whether the title and body are the level's own text, which may be in another language. */
  readonly isTicket?: boolean;
  /** Whether users are reporting an outage. */
  readonly isOutage: boolean;
  /** Whether the trainee may have less than a minute to react. */
  readonly isUrgent?: boolean;
  /** The status update that the message asks for. Absent for automatic alerts. */
  readonly request?: StatusRequest | undefined;
  /** Whether the manager expects an answer. */
  readonly isQuestion?: boolean;
}

/** Selects the optional pager messages: help desk tickets, manager calls and redundancy alerts. */
export interface PagerOptions {
  readonly tickets?: TicketsByFault | undefined;
  /** Returns the level's explanation of a colleague's mistake. */
  readonly describeMistake?: (mistake: ColleagueMistakeRef) => string | undefined;
  readonly hasManager?: boolean;
  readonly isShift?: boolean;
  /** Only `full` monitoring, the default, raises alerts about lost redundancy and storage arrays. */
  readonly monitoring?: RiskReportingMode | undefined;
}

/** The part of the world that the pager reads: events, the current time, jobs and status updates. */
export type PagerWorldState = Pick<World, 'events' | 'now' | 'year' | 'generation'> & {
  readonly cluster?: World['cluster'];
  readonly ledger?: World['ledger'];
  readonly queue?: World['queue'];
  /** When the downtime budget of a year or a shift ran out. */
  readonly budgetEndedAt?: number | null;
  /** The risks that are open now. A risk alert then omits those that have been removed. */
  readonly openRisks?: readonly string[];
  readonly entities: Pick<World['entities'], 'job'>;
  readonly goal?: Pick<World['goal'], 'incident' | 'deadlineMs' | 'onYourOwn'>;
};

/** Returns all messages so far, oldest first. It is pure, so it also works on past states. */
export function listPagerMessages(
  world: PagerWorldState,
  translate: Translate,
  options?: PagerOptions,
): readonly PagerMessage[] {
  return createPagerMessageSelector(translate, options)(world);
}

/**
 * Creates a memoized message selector for one language. It translates each message once and returns the same
 * array until the messages change.
 */
export function createPagerMessageSelector(
  translate: Translate,
  options: PagerOptions = {},
): (world: PagerWorldState) => readonly PagerMessage[] {
  const cache = new Map<string, CacheEntry>();
  let shown: readonly PagerMessage[] = [];
  const toMessage = (alert: Alert, world: PagerWorldState): PagerMessage | null => {
    const id = [alert.event.id, alert.turn || [], alert.number ?? []].flat().join('.');
    const narrowed = withOpenRisks(alert.event, world);
    const key = narrowed.type === 'risk.began' ? `${id} ${narrowed.data.reasons}` : id;
    const cached = cache.get(key);
    // Event IDs are reused between runs, so compare the event objects.
    if (cached?.event === alert.event) return cached.message;
    const card =
      alert.turn === 'ticket'
        ? createTicketCard(alert.event, options.tickets ?? {})
        : createCard({ ...alert, event: narrowed }, alert.turn, world, translateFor(world, translate));
    const { type } = alert.event;
    const kind = {
      isTicket: alert.turn === 'ticket',
      isOutage: type === 'users.lost',
      ...((type === 'power.overloaded' || type === 'breaker.tripped') && { isUrgent: true }),
    };
    const { event, at, turn } = alert;
    const needsDecision =
      (card?.tone === 'alarm' || card?.tone === 'warning') &&
      !isReminder(turn) &&
      !isRemark(turn) &&
      turn !== 'reaction';
    const request = findRequest(alert);
    const message = card && {
      id,
      at,
      event,
      needsDecision,
      sender: findSender(turn, event),
      ...card,
      ...kind,
      request,
      isQuestion: request !== undefined && request.question !== 'status',
    };
    cache.set(key, { event, message });
    return message;
  };
  return (world) => {
    const found = listAlerts(world, options)
      .map((alert) => toMessage(alert, world))
      .filter((message) => message !== null)
      .toSorted((a, b) => a.at - b.at || orderOf(a) - orderOf(b))
      .filter((message, index, all) => !isDuplicate(message, all[index - 1]));
    const merged = mergeRepeats(found, world.events, shown);
    const isSame = merged.length === shown.length && merged.every((message, at) => message === shown[at]);
    if (!isSame) shown = merged;
    return shown;
  };
}

function withOpenRisks(event: DomainEvent, { openRisks = [] }: PagerWorldState): DomainEvent {
  if (event.type !== 'risk.began') return event;
  const reasons = event.data.reasons.split(',').filter((one) => openRisks.includes(one));
  return reasons.length === 0 ? event : { ...event, data: { reasons: reasons.join() } };
}

/** Whether two messages have the same time and text, as when several nodes report one failure. */
const isDuplicate = (one: PagerMessage, other: PagerMessage | undefined): boolean =>
  one.at === other?.at && one.title === other.title && one.body === other.body;

/** An untranslated alert. `turn` distinguishes alerts for the same event and is part of the message ID. */
interface Alert {
  readonly event: DomainEvent;
  readonly at: SimTime;
  readonly turn:
    | ''
    | NetworkStatusChange['turn']
    | OutageCallTextKey
    | RemarkTextKey
    | 'ticket'
    | 'complaint'
    | 'reaction';
  /** Distinguishes alerts that have the same event and `turn`. */
  readonly number?: number;
  /** Placeholder values for the message text. */
  readonly params?: Readonly<Record<string, string | number>>;
}

interface CacheEntry {
  readonly event: DomainEvent;
  readonly message: PagerMessage | null;
}

/** Reduced monitoring raises alarms only for hardware that has failed or is overloaded, or none at all. */
const unreportedEvents: Partial<Record<RiskReportingMode, RegExp>> = {
  alarms: /^(risk\.|array\.|part\.predictive)/,
  none: /^((risk|array|raid|power|breaker)\.|part\.(failed|predictive)|ups\.overloadShutdown)/,
};

function listAlerts(
  world: PagerWorldState,
  { hasManager = false, isShift = false, monitoring = 'full', describeMistake }: PagerOptions,
): readonly Alert[] {
  const { now, goal } = world;
  const events = (world.year === undefined ? eventsSinceRunStart : listProductionEvents)(world.events);
  const hasLateCalls =
    world.year !== undefined ||
    (isShift && (world.goal?.incident?.isRealTime === true || world.goal?.onYourOwn !== undefined));
  const networkAlerts = listNetworkStatusChanges(events).map(
    ({ event, network, turn }): Alert => ({ event, at: event.at, turn, params: { network } }),
  );
  // Reduced monitoring watches only the roles, so a witness can fail unnoticed (WS-34).
  const unwatchedGroup = monitoring === 'full' ? null : world.cluster?.dynamicQuorum?.coreGroup;
  // Every node logs `network.down`, sometimes repeatedly. The status changes above replace those events.
  const others = events
    .filter(({ type }) => type !== 'network.down' && (type !== 'users.lost' || !hasLateCalls))
    .filter((event) => !isRestoredEmpty(event, events) && !isFailedAttempt(event, events))
    .filter(
      (event) => !isAutomaticCheck(event) && !isColleagueJob(event, events) && !isMomentaryRisk(event, world),
    )
    .filter(
      ({ type, subject }) => subject !== unwatchedGroup && unreportedEvents[monitoring]?.test(type) !== true,
    );
  const calls = [
    ...listOutageCalls(events, now, { hasManager, hasLateCalls }, world.goal?.incident?.updates),
    ...listRemarkAlerts(world, events, hasManager),
  ];
  return [
    ...calls.filter((call) => world.year === undefined || !isAboutMaintenance(call)),
    ...(hasManager && goal !== undefined ? listReactions({ ...world, goal }) : []),
    ...listFaultsDueForTicket(events, now).map((alert): Alert => ({ ...alert, turn: 'ticket' })),
    ...listComplaintReports(world.year === undefined ? world.events : events, now).map(
      (alert): Alert => ({ ...alert, turn: 'complaint' }),
    ),
    ...networkAlerts,
    ...others.map((event): Alert => {
      const params =
        event.type === 'colleague.corrected'
          ? { summary: toPlainText(describeMistake?.(event.data) ?? '') }
          : {};
      return { event, at: event.at, turn: '', params };
    }),
  ];
}

function listRemarkAlerts(
  { ledger, now, year, budgetEndedAt: endedAt = null }: PagerWorldState,
  events: readonly DomainEvent[],
  hasManager: boolean,
): readonly Alert[] {
  if (ledger === undefined) return [];
  const turn = year !== undefined ? 'yearBudget' : hasManager ? 'shiftBudget' : null;
  return listRemarks({ ledger, now }, listOutages(events, now), turn && { endedAt, turn });
}

/** Nobody calls about the trainee's own work while a maintenance window is open. */
const isAboutMaintenance = ({ event, at }: Alert): boolean =>
  isTraineeCause(event.cause) && findMaintenanceWindow(at).from <= event.at;

/** Whether the event ends a `chkdsk` run that the cluster started. Only an administrator's jobs are reported. */
const isAutomaticCheck = ({ type, data }: DomainEvent): boolean =>
  (type === 'job.finished' || type === 'job.failed') && data.jobKind === 'checkVolume';

/** Whether the event ends one of a colleague's jobs. Its details could give away their mistake. */
const isColleagueJob = ({ type, cause }: DomainEvent, events: readonly DomainEvent[]): boolean =>
  type === 'job.finished' &&
  cause.kind === 'command' &&
  events.some(
    (one) =>
      one.type === 'command.accepted' && one.data.seq === cause.seq && one.data.command === 'askColleague',
  );

/** Whether users got their mailboxes back empty. They report that instead of saying that email works again. */
const isRestoredEmpty = ({ type, at, subject }: DomainEvent, events: readonly DomainEvent[]): boolean =>
  type === 'users.restored' &&
  events.some((other) => other.type === 'users.mailMissing' && other.at === at && other.subject === subject);

/** Whether a group has failed on one node only, and the cluster goes on to try another (V-46). */
const isFailedAttempt = ({ type, id, at, subject }: DomainEvent, events: readonly DomainEvent[]): boolean =>
  type === 'group.failed' &&
  events.some(
    (one) => one.at === at && one.id > id && one.type === 'group.failingOver' && one.subject === subject,
  );

function findRequest({ event, turn }: Alert): StatusRequest | undefined {
  if (turn === '') return event.type === 'users.lost' ? { to: 'reception', question: 'status' } : undefined;
  if (isRemark(turn)) return undefined;
  if (turn === 'ticket') return { to: ticketIdOf(event), question: 'status' };
  // After a missed estimate, the manager asks for a new one.
  if (turn === 'reaction')
    return event.type === 'users.lost' ? { to: MANAGER, question: 'estimate' } : undefined;
  return turn === 'silent' || turn === 'heard' || turn === 'complaint' ? undefined : findStatusRequest(turn);
}

/** The jobs whose end does not simply mean success. */
const jobNotes: Readonly<Record<string, 'room:pager.restarting' | 'room:pager.validated'>> = {
  installExchangeServicePack: 'room:pager.restarting',
  validateCluster: 'room:pager.validated',
};

function createCard(
  { event, params = {} }: Alert,
  turn: Exclude<Alert['turn'], 'ticket'>,
  world: PagerWorldState,
  translate: Translate,
): PagerCard | null {
  if (turn === '' || turn === 'silent') {
    const card =
      createPartialMoveCard(event, world, translate) ??
      createPagerCard(event, translate, { ...params, ...getJobParams(event, world, translate) });
    if (card === null || event.type !== 'job.finished') return card;
    const note = jobNotes[event.data.jobKind];
    return note === undefined ? card : { ...card, body: translate(note, { node: event.data.node }) };
  }
  if (turn === 'complaint') {
    const text = params['text'] as ComplaintTextKey;
    return {
      tone: text === 'slowEnded' ? 'good' : 'warning',
      title: translate(`room:pager.complaint.${text}.title`, params),
      body: translate(`room:pager.complaint.${text}.body`, params),
    };
  }
  if (turn === 'reaction') return createReactionCard(params, translate);
  const isRecovery = turn === 'heard';
  const key = isRecovery ? ('room:pager.networkHeard' as const) : (`room:pager.call.${turn}` as const);
  return {
    tone: isRecovery ? 'good' : event.type === 'users.lost' ? 'alarm' : 'info',
    title: translate(`${key}.title`, params),
    body: translate(`${key}.body`, params),
  };
}

/** Returns a warning if the event ends a mailbox move that left mailboxes behind. */
function createPartialMoveCard(
  event: DomainEvent,
  { entities }: PagerWorldState,
  translate: Translate,
): PagerCard | null {
  const job = event.type === 'job.finished' ? entities.job[event.data.job as JobId] : undefined;
  if (job?.jobKind !== 'moveMailboxes' || job.payload.moved >= job.payload.mailboxes) return null;
  const { moved, mailboxes, server, left } = job.payload;
  const reason = left > 0 ? ` ${translate('room:pager.partialMove.corrupted', { left })}` : '';
  return {
    tone: 'warning',
    title: translate('room:pager.partialMove.title', {}),
    body: translate('room:pager.partialMove.body', { moved, mailboxes, server }) + reason,
  };
}

/** For a job event, returns text parameters that describe the operation and its disk. */
function getJobParams(event: DomainEvent, { entities }: PagerWorldState, translate: Translate) {
  if (event.type !== 'job.finished' && event.type !== 'job.failed') return {};
  const job = entities.job[event.data.job as JobId];
  return job === undefined ? {} : { jobKind: formatJobName(job, translate) };
}

/** Returns the event ID, which orders messages that have the same timestamp. */
function orderOf({ id }: PagerMessage): number {
  return Number.parseInt(id, 10);
}
