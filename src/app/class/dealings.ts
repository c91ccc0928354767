import { type Desk, type Order, withdrawnIn } from '#classroom';
import type { Session } from '#session';
import { createStore, type Followed } from '../store/external-store.ts';

/** The messages, raised hand and control requests that a trainee and the instructor exchange. */
export interface Dealings {
  /** The instructor's messages, oldest first. A scheduled message appears when it is due. */
  readonly said: Followed<readonly Order[]>;
  readonly isHandRaised: Followed<boolean>;
  /**
   * Whether the instructor has requested control of the desk (`isWanted`) or has been granted it (`isLent`).
   */
  readonly isWanted: Followed<boolean>;
  readonly isLent: Followed<boolean>;
  raiseHand(isRaised: boolean): void;
  lend(isLent: boolean): void;
}

/** Returns the message commands that have not been canceled. */
function saidIn(orders: readonly Order[]): readonly Order[] {
  const withdrawn = withdrawnIn(orders);
  return orders.filter(({ n, say }) => say !== undefined && !withdrawn.has(n));
}

/**
 * Creates a channel from the commands received so far. Pass later commands to `take`. `onChange` receives the
 * state to report to the server.
 */
export function deal(
  session: Pick<Session, 'frame' | 'subscribe'>,
  known: readonly Order[],
  onChange: (state: Pick<Desk, 'isHandRaised' | 'isLent' | 'isAsked'>) => void,
): Dealings & { take(newer: readonly Order[]): void } {
  const said = createStore<readonly Order[]>([]);
  let waiting = saidIn(known);
  const sayDue = () => {
    if (waiting.length === 0) return;
    const { now } = session.frame().world;
    const isDue = ({ at }: Order) => (at ?? 0) <= now;
    const due = waiting.filter(isDue);
    if (due.length === 0) return;
    waiting = waiting.filter((order) => !isDue(order));
    said.set([...said.get(), ...due]);
  };
  sayDue();
  session.subscribe(sayDue);
  const isHandRaised = createStore(false);
  const isWanted = createStore(false);
  const isLent = createStore(false);
  const tell = () =>
    onChange({ isHandRaised: isHandRaised.get(), isLent: isLent.get(), isAsked: isWanted.get() });
  const lend = (next: boolean) => {
    isLent.set(next);
    isWanted.set(false);
    tell();
  };
  return {
    said,
    isHandRaised,
    isWanted,
    isLent,
    lend,
    raiseHand(isRaised) {
      isHandRaised.set(isRaised);
      tell();
    },
    take(newer) {
      waiting = saidIn([...waiting, ...newer]);
      sayDue();
      const asked = newer.findLast((order) => order.lend !== undefined)?.lend;
      if (asked === false) lend(false);
      else if (asked === true) {
        isWanted.set(true);
        tell();
      }
    },
  };
}
