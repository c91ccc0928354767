import type { DeskOverview, OrderBody } from '#classroom';
import { createStore, type Followed } from '../store/external-store.ts';

/** What a desk tells of its keyboard; desks of an older game do not say whether they were asked. */
export type KeyboardState = Pick<DeskOverview, 'isLent' | 'have'> & { readonly isAsked?: boolean };

/** `have`: the trainer has it. `kept`: he has asked for it, and the trainee has not lent it or has it back. */
export type Lending = 'own' | 'asked' | 'have' | 'kept';

/** The keyboard of a desk that is looked at: the trainee's, until he lends it. */
export class Keyboard {
  readonly lending: Followed<Lending>;
  private readonly known = createStore<Lending>('own');
  /** Number of the trainer's question for it. */
  private question: number | null = null;
  private readonly order: (body: Partial<OrderBody>) => Promise<number | null>;

  /** @param order gives the desk an order, and its number when the server has it */
  constructor(order: Keyboard['order'], state: KeyboardState | null) {
    this.lending = this.known;
    this.order = order;
    this.hear(state);
  }

  hear(state: KeyboardState | null): void {
    this.known.set(this.read(state));
  }

  /** Asks for it, or gives it back. */
  async lend(isAsked: boolean): Promise<void> {
    const n = await this.order({ lend: isAsked });
    if (n === null) return;
    this.question = isAsked ? n : null;
    if (isAsked) this.known.set('asked');
  }

  private read(state: KeyboardState | null): Lending {
    if (state?.isLent === true) return 'have';
    if (state?.isAsked === true || (this.question ?? 0) > (state?.have ?? 0)) return 'asked';
    return this.question === null ? 'own' : 'kept';
  }
}
