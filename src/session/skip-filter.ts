import { type DomainEvent, findOutsideFailureEnd, type JobId, type World } from '#domain';
import type { Frame } from './session-types.ts';

/** What the trainee's screen shows, which determines where a step or a skip stops. */
export interface VisibleStops {
  /** Whether a change is visible. If this is absent, the level hides nothing. */
  readonly endsStep?: ((before: World, after: World) => boolean) | undefined;
  /** Returns the time of each pager message, including those that will arrive unless something changes. */
  readonly listMessageTimes?: (world: World) => readonly number[];
  /** Like `listMessageTimes`, but only for warnings and alarms. */
  readonly listAlertTimes?: (world: World) => readonly number[];
}

/** Decides where one skip ends. */
export interface Skip {
  /** Returns the time of the next message, or infinity. */
  getNextMessageTime(world: World): number;
  /** Must be called for every frame of the skip. */
  isOver(frame: Frame, hasNewFailure: boolean): boolean;
}

const routineBackupEvents: readonly string[] = [
  'storeBackup.started',
  'storeBackup.completed',
  'logs.truncated',
];

/** The events that the objectives and the jobs panel show in every level. */
const ALWAYS_VISIBLE = /^(objective|incident|technician|goexchange)\.|^part\.delivered/;

/** A `chkdsk` run that the cluster started is not listed as a job. */
const isAlwaysVisible = (event: DomainEvent): boolean =>
  event.type === 'job.finished' || event.type === 'job.failed'
    ? event.data.jobKind !== 'checkVolume'
    : ALWAYS_VISIBLE.test(event.type);

/** A successful backup is routine unless it was already running when the skip began. */
function isRoutine(event: DomainEvent, { entities }: World): boolean {
  if (event.severity === 'debug' || routineBackupEvents.includes(event.type)) return true;
  if (event.type !== 'job.started' && event.type !== 'job.finished') return false;
  return event.data.jobKind === 'backUpStores' && entities.job[event.data.job as JobId] === undefined;
}

const watchMessages = (start: World, listTimes: (world: World) => readonly number[]) => ({
  getNextTime: (world: World) => Math.min(...listTimes(world).filter((at) => at > world.now)),
  hasNew: (world: World) => listTimes(world).some((at) => at > start.now && at <= world.now),
});

/**
 * Starts a skip through the quiet time of a year. It ends at the next alert, or when the year needs attention. A
 * trainee who chooses to wait out a power or site failure is interrupted only by a further outage.
 */
export function startQuietSkip(start: World, { listAlertTimes = () => [] }: VisibleStops): Skip {
  const isWaiting = Object.keys(start.ledger.open).length > 0 && findOutsideFailureEnd(start) !== undefined;
  const alerts = watchMessages(start, isWaiting ? () => [] : listAlertTimes);
  const needsAttention = ({ type }: DomainEvent) =>
    type.startsWith('year.') || (isWaiting && type === 'users.lost');
  return {
    getNextMessageTime: alerts.getNextTime,
    isOver: ({ world, events }) => alerts.hasNew(world) || events.some(needsAttention),
  };
}

/** Starts a skip that ends at the next message or visible event. Stopping at a hidden one would reveal it. */
export function startSkip(start: World, { endsStep, listMessageTimes = () => [] }: VisibleStops): Skip {
  const messages = watchMessages(start, listMessageTimes);
  let previous = start;
  return {
    getNextMessageTime: messages.getNextTime,
    isOver({ world, events }, hasNewFailure) {
      const before = previous;
      previous = world;
      if (messages.hasNew(world)) return true;
      // A colleague's steps need no response, and their report is a message.
      if (world.goal.delegations?.some(({ state }) => state === 'working') && !hasNewFailure) return false;
      const notable = events.filter((event) => !isRoutine(event, start));
      if (notable.length === 0 && !hasNewFailure) return false;
      return endsStep === undefined || notable.some(isAlwaysVisible) || endsStep(before, world);
    },
  };
}

export const interruptsTimeLapse = ({ type }: DomainEvent): boolean =>
  type === 'users.lost' || type === 'volume.nearlyFull';
