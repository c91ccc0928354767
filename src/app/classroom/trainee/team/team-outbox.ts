import type { MemberAction, TeamConnection, TeamEventRequest } from '#classroom';
import { createStore } from '../../../platform/store/external-store.ts';
import type { UpdateUnsent } from './team-storage.ts';

interface UnsentAction extends TeamEventRequest {
  /** Whether the server has refused the action, for example because the member has left that team. */
  readonly isRejected?: true;
}

/** Keeps actions in the browser until the team has them, so that they survive a reload. */
export class TeamOutbox {
  readonly unsent = createStore<readonly UnsentAction[]>([]);
  private readonly connection: TeamConnection;
  private readonly updateUnsent: UpdateUnsent;

  constructor(connection: TeamConnection, stored: readonly TeamEventRequest[], updateUnsent: UpdateUnsent) {
    this.connection = connection;
    this.updateUnsent = updateUnsent;
    this.unsent.set(stored);
  }

  /** Sends the actions of an earlier visit. They keep their IDs, so the server ignores those that it has. */
  resend(): void {
    for (const { isRejected, ...request } of this.unsent.get()) if (!isRejected) void this.deliver(request);
  }

  add(action: MemberAction): void {
    const request = this.connection.toRequest(action);
    this.unsent.set([...this.unsent.get(), request]);
    void this.updateUnsent((stored) => [...stored, request]);
    void this.deliver(request);
  }

  /** Forgets an action that has arrived, or that the member has discarded. */
  remove(id: string): void {
    const isOther = (request: TeamEventRequest) => request.id !== id;
    if (this.unsent.get().every(isOther)) return;
    this.unsent.set(this.unsent.get().filter(isOther));
    void this.updateUnsent((stored) => stored.filter(isOther));
  }

  /** An accepted action stays until it returns as an event. A rejected one is tried again at the next visit. */
  private async deliver(request: TeamEventRequest): Promise<void> {
    if (await this.connection.sendRequest(request)) return;
    const reject = (one: UnsentAction): UnsentAction =>
      one.id === request.id ? { ...one, isRejected: true } : one;
    this.unsent.set(this.unsent.get().map(reject));
  }
}
