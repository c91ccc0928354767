import { type Disclosure, projectMail } from '#cluster-view';
import type { World } from '#domain';
import { countAllAffectedUsers, countScoredUsers, isBuildingWithoutPower } from '#domain/selectors';
import { formatNumber, t } from '#i18n';
import { DAY_MS, hours, minutes, seconds } from '#kernel';
import { type DeskState, OFFICE_DESKS, type OfficeView } from '#rack/model';
import { describeMail } from '../cluster-view/mail-text.ts';

/** The lengths of an outage after which one more user picks up the phone. */
const CALLS_AFTER_MS = [0, seconds(30), minutes(1), minutes(2), minutes(5), minutes(10), minutes(30)];
const RELIEF_MS = seconds(45);
/** The week begins on Monday. */
const WORKING_DAYS = 5;
/** The number of people in the office outside working hours. */
const PRESENT = { night: 2, weekend: 3, fringe: 7 };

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

/** Returns how many of the desks are in use. Downtime counts all users regardless, because they can work from home. */
function countPresent({ startsAtMs, now }: World): number {
  const time = startsAtMs + now;
  const hour = (time % DAY_MS) / hours(1);
  const isWeekend = Math.floor(time / DAY_MS) % 7 >= WORKING_DAYS;
  if (hour < 6 || hour >= 22) return PRESENT.night;
  if (isWeekend) return PRESENT.weekend;
  return hour < 8 || hour >= 18 ? PRESENT.fringe : OFFICE_DESKS;
}

/** Seats the people who are present at evenly spaced desks. */
function listOfficeDesks(world: World): readonly DeskState[] {
  const people = listDesks(world, countPresent(world));
  const desks = Array.from({ length: people.length === 0 ? 0 : OFFICE_DESKS }, (): DeskState => 'empty');
  for (const [index, state] of people.entries())
    desks[Math.round((index * (OFFICE_DESKS - 1)) / (people.length - 1))] = state;
  return desks;
}

/** Returns the office, or null until a service has users. */
export function buildOfficeView(world: World, disclosure: Disclosure): OfficeView | null {
  const desks = listOfficeDesks(world);
  if (desks.length === 0) return null;
  const queue = describeQueue(world, disclosure);
  return {
    title: t('room:office.title'),
    desks,
    isDark: isBuildingWithoutPower(world),
    mail: queue && { caption: queue.text, fill: queue.fill },
  };
}

/** The office's text alternative. */
export function describeOffice(world: World, disclosure: Disclosure): string {
  const [affected, total] = [countAllAffectedUsers(world), countScoredUsers(world)];
  const counts = { affected: formatNumber(affected), total: formatNumber(Math.max(total, affected)) };
  const state = affected > 0 ? 'down' : listDesks(world, 1)[0] === 'relieved' ? 'relieved' : 'working';
  const queue = describeQueue(world, disclosure);
  const lights = isBuildingWithoutPower(world) ? [t('room:office.dark')] : [];
  return [...lights, t(`room:office.${state}`, counts), ...(queue ? [`${queue.text}.`] : [])].join(' ');
}
