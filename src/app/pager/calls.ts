import type { DomainEvent } from '#domain';
import { minutes, ms, type SimTime, seconds } from '#kernel';
import type { CompiledLevel } from '#levels';

/** Who rings about an outage, by the text `room:pager.call.<name>`, and how long after its beginning. */
const users = [
  [minutes(2), 'waiting2'],
  [minutes(10), 'waiting10'],
  [minutes(30), 'waiting30'],
] as const;
const manager = [
  [minutes(3), 'howLong'],
  [minutes(6), 'restartAll'],
] as const;
/** What the manager asks when the mail is back: after the first outage, the second, the third. Then she has enough. */
const afterwards = ['whatWasThat', 'twice', 'report'] as const;
const ASKS_AFTER = seconds(45);

/** A call about an outage. */
export type CallName = (typeof users | typeof manager)[number][1] | (typeof afterwards)[number];

interface Call {
  readonly event: DomainEvent;
  readonly at: SimTime;
  readonly turn: CallName;
  readonly params: { readonly users: number };
}

/** People's calls while they have no mail, and with `hasManager` the questions of whoever answers for it. */
export function calling(events: readonly DomainEvent[], now: SimTime, hasManager: boolean): readonly Call[] {
  const found: Call[] = [];
  const outages = new Map<string, DomainEvent & { readonly type: 'users.lost' }>();
  const ring = (evs: string, until: SimTime) => {
    const event = outages.get(evs);
    if (event === undefined) return;
    outages.delete(evs);
    for (const [afterMs, turn] of hasManager ? [...users, ...manager] : users) {
      const at = ms(event.at + afterMs);
      if (at <= until) found.push({ event, at, turn, params: event.data });
    }
  };
  // People have been told of a maintenance run, and do not ring about it (GX-24).
  const maintained = new Set<string>();
  for (const event of events) {
    if (event.type === 'users.restored') ring(event.data.evs, event.at);
    else if (event.type === 'goexchange.started') maintained.add(event.data.evs);
    else if (event.type === 'goexchange.completed' || event.type === 'goexchange.failed')
      maintained.delete(event.data.evs);
    else if (event.type === 'users.lost' && !maintained.has(event.data.evs))
      outages.set(event.data.evs, event);
  }
  for (const evs of [...outages.keys()]) ring(evs, now);
  return hasManager ? [...found, ...askedAfterwards(events, now)] : found;
}

function askedAfterwards(events: readonly DomainEvent[], now: SimTime): readonly Call[] {
  const ends = events.filter((event) => event.type === 'users.restored');
  return afterwards.flatMap((turn, index) => {
    const event = ends[index];
    if (event === undefined || event.at + ASKS_AFTER > now) return [];
    return [{ event, at: ms(event.at + ASKS_AFTER), turn, params: event.data }];
  });
}

/** Only on call is there a manager who asks. */
export const isShift = ({ setup }: CompiledLevel): boolean =>
  setup.objectives.some(({ predicate }) => predicate.kind === 'shiftOver');
