import type { DeskOverview, OrderBody } from '#classroom';
import { createStore, type Followed } from '../store/external-store.ts';

/** The remote control fields that a desk reports. Older clients omit `isAsked`. */
export type KeyboardState = Pick<DeskOverview, 'isLent' | 'have'> & { readonly isAsked?: boolean };

/**
 * The instructor's control of a desk: not requested (`own`), requested (`asked`), granted (`have`), or denied
 * or revoked (`kept`).
 */
export type Lending = 'own' | 'asked' | 'have' | 'kept';

/** Tracks who controls a watched desk. The trainee has control until they grant it to the instructor. */
export class Keyboard {
  readonly lending: Followed<Lending>;
  private readonly known = createStore<Lending>('own');
  /** The number of the instructor command that requested control. */
  private question: number | null = null;
  private readonly order: (body: Partial<OrderBody>) => Promise<number | null>;

  /** @param sendCommand sends a command to the desk and resolves to its number, or to null if it fails */
  constructor(order: Keyboard['order'], state: KeyboardState | null) {
    this.lending = this.known;
    this.order = order;
    this.hear(state);
  }

  hear(state: KeyboardState | null): void {
    this.known.set(this.read(state));
  }

  /** Requests or releases control. */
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
