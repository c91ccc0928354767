import type { DomainEvent, DomainEventType } from '#domain';
import type { Translate } from '#i18n';
import { localizeEventParams } from './event-text.ts';
import type { AssertTranslated, TranslationKeyOf } from './message-key.ts';

/** A pager card's severity. Alarms play a sound, warnings stay visible, and the others are transient. */
export type PagerSeverity = 'alarm' | 'warning' | 'good' | 'info';

/** A pager message. It describes the symptom from the users' point of view and never reveals the cause. */
export interface PagerCard {
  readonly tone: PagerSeverity;
  readonly title: string;
  readonly body: string;
}

const tones = {
  'mail.waits': 'warning',
  'mail.flows': 'good',
  'mail.destroyed': 'alarm',
  'users.connected': 'good',
  'users.lost': 'alarm',
  'users.restored': 'good',
  'users.mailMissing': 'warning',
  'volume.nearlyFull': 'warning',
  'array.cacheDisabled': 'warning',
  'array.cacheEnabled': 'good',
  'array.raidFailed': 'alarm',
  'part.failed': 'warning',
  'part.predictive': 'warning',
  'part.shipped': 'info',
  'part.ordered': 'info',
  'part.delivered': 'good',
  'raid.rebuilding': 'info',
  'raid.healthy': 'good',
  'raid.failed': 'alarm',
  'power.overloaded': 'alarm',
  'breaker.tripped': 'alarm',
  'ups.overloadShutdown': 'alarm',
  'ups.onBattery': 'warning',
  'ups.utilityLost': 'warning',
  'ups.depleted': 'alarm',
  'ups.powerRestored': 'good',
  'monitoring.mtaStopped': 'alarm',
  'node.removed': 'alarm',
  'node.joined': 'good',
  'node.couldNotJoinOrForm': 'alarm',
  'node.quorumLost': 'alarm',
  'node.quarantined': 'alarm',
  'drain.failed': 'warning',
  'quorum.forced': 'warning',
  'quorum.regained': 'good',
  'group.failingOver': 'warning',
  'group.failed': 'alarm',
  'network.down': 'warning',
  'connection.addressConflict': 'warning',
  'risk.began': 'warning',
  'risk.ended': 'good',
  'goexchange.announced': 'info',
  'goexchange.started': 'info',
  'goexchange.completed': 'good',
  'goexchange.failed': 'warning',
  'goexchange.missed': 'warning',
  'job.failed': 'alarm',
  'job.finished': 'info',
  'colleague.finished': 'info',
  'colleague.skipped': 'warning',
  'colleague.corrected': 'good',
  'year.outsideFailure': 'warning',
  'year.outsideFailureEnded': 'good',
  'year.vendorService': 'warning',
  'year.finaleAhead': 'warning',
  'year.finaleBegan': 'info',
  'year.firmwareStarted': 'info',
  'year.firmwareAborted': 'warning',
  'year.ticketOpened': 'warning',
  'year.restartsStopped': 'warning',
  'year.proposed': 'info',
  'year.requestRevised': 'info',
  'year.workStarted': 'info',
  'year.workEnded': 'info',
  'year.requestExpired': 'warning',
  'year.workAborted': 'warning',
  'year.workOvertaken': 'warning',
  'year.workFailed': 'warning',
  'shift.proposed': 'info',
  'shift.problemReported': 'warning',
  'year.lastWindow': 'info',
  'year.changeDone': 'good',
  'year.changeMissed': 'warning',
  'technician.called': 'info',
  'technician.mended': 'good',
  'technician.foundNothing': 'warning',
} as const satisfies Partial<Record<DomainEventType, PagerSeverity>>;

type PagedEventType = keyof typeof tones;

const complete: AssertTranslated<
  `${PagedEventType}.title` | `${PagedEventType}.body`,
  TranslationKeyOf<'events', 'pager'>
> = true;

/**
 * Returns the pager card for an event, or null if the event does not trigger one. `overrides` replaces
 * individual message parameters.
 */
export function createPagerCard(
  event: DomainEvent,
  translate: Translate,
  overrides: Readonly<Record<string, string | number>> = {},
): PagerCard | null {
  if (!isPaged(event.type)) return null;
  const params = { ...localizeEventParams(event, translate), ...overrides };
  return {
    tone: tones[event.type],
    title: translate(`events:pager.${event.type}.title`, params),
    body: translate(`events:pager.${event.type}.body`, params),
  };
}

function isPaged(type: DomainEventType): type is PagedEventType {
  return complete && Object.hasOwn(tones, type);
}
