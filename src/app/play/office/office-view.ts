import { type Disclosure, projectMail } from '#cluster-view';
import type { World } from '#domain';
import { countAllAffectedUsers, countScoredUsers } from '#domain/selectors';
import { formatNumber, t } from '#i18n';
import { minutes, seconds } from '#kernel';
import { type DeskState, OFFICE_DESKS, type OfficeView } from '#rack/model';
import { describeMail } from '../cluster-view/mail-text.ts';

/** The lengths of an outage after which one more user picks up the phone. */
const CALLS_AFTER_MS = [0, seconds(30), minutes(1), minutes(2), minutes(5), minutes(10), minutes(30)];
const RELIEF_MS = seconds(45);

/** Any affected user gets a desk, and so does any user who is still served. */
function toDeskCount(users: number, total: number, desks: number): number {
  if (users === 0 || users >= total) return Math.sign(users) * desks;
  return Math.max(1, Math.min(desks - 1, Math.round((users / total) * desks)));
}

/** Derives the desks from the ledger. Their order says nothing about who is affected. */
export function listDesks(world: World, count: number): readonly DeskState[] {
  const { now, ledger } = world;
  const total = countScoredUsers(world);
  const affected = countAllAffectedUsers(world);
  if (total + affected === 0) return [];
  const down = toDeskCount(affected, total, count);
  const lastedMs = now - Math.min(...Object.values(ledger.open).map(({ began }) => began));
  const calls = CALLS_AFTER_MS.filter((afterMs) => afterMs <= lastedMs).length;
  const latest = affected === 0 ? ledger.entries.at(-1) : undefined;
  const relieved =
    latest !== undefined && now - latest.to < RELIEF_MS ? toDeskCount(latest.users, total, count) : 0;
  return Array.from({ length: count }, (_, index) => {
    if (index >= down) return index < relieved ? 'relieved' : 'working';
    return index % 2 === 0 && index / 2 < calls ? 'calling' : 'frozen';
  });
}

function describeQueue(world: World, disclosure: Disclosure) {
  const mail = projectMail(world, disclosure);
  return mail?.state === 'queued' ? describeMail(mail) : null;
}

/** Returns the office, or null until a service has users. */
export function buildOfficeView(world: World, disclosure: Disclosure): OfficeView | null {
  const desks = listDesks(world, OFFICE_DESKS);
  if (desks.length === 0) return null;
  const queue = describeQueue(world, disclosure);
  return { title: t('room:office.title'), desks, mail: queue && { caption: queue.text, fill: queue.fill } };
}

/** The office's text alternative. */
export function describeOffice(world: World, disclosure: Disclosure): string {
  const [affected, total] = [countAllAffectedUsers(world), countScoredUsers(world)];
  const counts = { affected: formatNumber(affected), total: formatNumber(Math.max(total, affected)) };
  const state = affected > 0 ? 'down' : listDesks(world, 1)[0] === 'relieved' ? 'relieved' : 'working';
  const queue = describeQueue(world, disclosure);
  return [t(`room:office.${state}`, counts), ...(queue ? [`${queue.text}.`] : [])].join(' ');
}
