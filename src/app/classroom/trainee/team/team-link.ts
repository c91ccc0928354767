import { type ApiCall, teamRoutes } from '#api';
import {
  type DeskSyncState,
  type DisconnectReason,
  MAX_SHARED_OUTPUT_LENGTH,
  type MemberAction,
  type TeamClock,
  TeamConnection,
  type TeamEvent,
  type TeamEventRequest,
  type Teammate,
  type TeamRole,
  TeamRun,
  type TeamTransport,
  type TeamUpdate,
  type TeamVisit,
} from '#classroom';
import type { Command } from '#domain';
import { serializeCanonical } from '#kernel';
import type { Session, SubmitResult } from '#session';
import type { Game } from '../../../game/game.ts';
import { getPinnedOutputStore } from '../../../game/run-stores.ts';
import { whenApplied } from '../../../game/when-applied.ts';
import { apiRequest } from '../../../platform/api/api-request.ts';
import { createRequestId } from '../../../platform/api/request-id.ts';
import { createStore } from '../../../platform/store/external-store.ts';
import { TeamOutbox } from './team-outbox.ts';
import type { UpdateUnsent } from './team-storage.ts';

/** A request that takes longer is repeated, before the server would consider the member absent. */
const TIMEOUT_MS = 7000;

const request = <T>(call: ApiCall<T>, token: string) => apiRequest(call, { token, timeoutMs: TIMEOUT_MS });

const createTransport = (token: string): TeamTransport => ({
  waitForUpdate: (body) => request(teamRoutes.waitForUpdate({ body }), token),
  addEvent: (body) => request(teamRoutes.addEvent({ body }), token),
  wait: (delayMs) => new Promise((done) => setTimeout(done, delayMs)),
  newId: createRequestId,
});

interface TeamMessage extends Pick<TeamEvent, 'n' | 'member'> {
  readonly text: string;
  /** The sender's name, if they have left the team. */
  readonly author?: string;
}

interface TeamCallbacks {
  onUpdate(update: TeamUpdate): void;
  onHand(isRaised: boolean): void;
  /** Called if the run must be opened again. */
  onOutdated(): void;
  onMoved(): void;
  onEnded(why: DisconnectReason): void;
}

interface TeamSeatAccess {
  readonly token: string;
  readonly unsent: readonly TeamEventRequest[];
  readonly updateUnsent: UpdateUnsent;
}

/** Connects a member's game to their team, and holds what the team panel shows. */
export class TeamLink {
  readonly name: string;
  readonly member: TeamRole;
  readonly attempt: number;
  readonly members = createStore<readonly Teammate[]>([]);
  readonly messages = createStore<readonly TeamMessage[]>([]);
  /** The events with which members have left the team. */
  readonly departures = createStore<readonly TeamEvent[]>([]);
  /** The members who have read the briefing of this attempt. */
  readonly ready = createStore<readonly TeamRole[]>([]);
  /** Changes are waiting while the host has not executed this member's commands. */
  readonly syncState = createStore<DeskSyncState>({ isUp: true, waitsSince: null });
  /** The messages, hints and pinned output that the team has not received yet. */
  readonly outbox: TeamOutbox;
  readonly isHost: boolean;
  /** The state of the clock, as far as the server knows it. */
  readonly clock = createStore<TeamClock>('running');
  private readonly firstUpdate: TeamUpdate;
  private readonly token: string;
  private readonly connection: TeamConnection;
  private readonly run: TeamRun;
  /** The hints and the pinned output that the team already has. */
  private readonly shared = new Set<string>();

  constructor(
    session: Session,
    attempt: number,
    visit: TeamVisit,
    { token, unsent, updateUnsent }: TeamSeatAccess,
  ) {
    this.name = visit.teamName;
    this.member = visit.member;
    this.attempt = attempt;
    this.isHost = visit.deskToken !== null;
    this.firstUpdate = visit.update;
    this.members.set(visit.update.members);
    this.token = token;
    this.connection = new TeamConnection(createTransport(token), visit, attempt);
    this.outbox = new TeamOutbox(this.connection, unsent, updateUnsent);
    this.run = new TeamRun(session, attempt, visit, (action) => this.send(action));
  }

  send(action: MemberAction): Promise<boolean> {
    return this.connection.send(action);
  }

  /** Resolves to whether the server has made this member the incident lead. */
  async swapWithLead(): Promise<boolean> {
    return (await request(teamRoutes.swapWithLead(), this.token)).ok;
  }

  reportReady(): void {
    if (!this.ready.get().includes(this.member)) void this.send({ kind: 'ready' });
  }

  submit(command: Command): SubmitResult {
    const result = this.run.submit(command);
    this.updateSyncState();
    whenApplied(result, () => this.updateSyncState());
    return result;
  }

  /** Starts following the team. Returns a function that stops. */
  connect(game: Game, callbacks: TeamCallbacks): () => void {
    const onUpdate = (update: TeamUpdate) => {
      // An answer hint must be on record before a later command can end the run.
      for (const event of update.events) this.receive(game, event, callbacks);
      if (!this.run.receive(update)) return callbacks.onOutdated();
      if (JSON.stringify(update.members) !== JSON.stringify(this.members.get()))
        this.members.set(update.members);
      if (update.clock !== this.clock.get()) this.clock.set(update.clock);
      this.updateSyncState(true);
      callbacks.onUpdate(update);
    };
    onUpdate(this.firstUpdate);
    this.outbox.resend();
    void this.connection.listen({
      onUpdate,
      onOffline: () => {
        this.run.markOffline();
        this.updateSyncState(false);
      },
      onMoved: callbacks.onMoved,
      onEnded: callbacks.onEnded,
    });
    const stops = [game.director, getPinnedOutputStore(game.session)].map((source) =>
      source.subscribe(() => this.share(game)),
    );
    return () => {
      for (const stop of stops) stop();
      this.connection.close();
    };
  }

  private receive(game: Game, event: TeamEvent, { onHand }: TeamCallbacks): void {
    const { n, id, member, attempt, action } = event;
    this.outbox.remove(id);
    if (action.kind === 'left') {
      this.departures.set([...this.departures.get(), event]);
      this.messages.set(
        this.messages.get().map((one) => (one.member === member ? { author: action.name, ...one } : one)),
      );
    }
    if (action.kind === 'message')
      this.messages.set([...this.messages.get(), { n, member, text: action.text }]);
    if (attempt !== this.attempt) return;
    this.shared.add(serializeCanonical(action));
    if (action.kind === 'ready') this.ready.set([...this.ready.get(), member]);
    if (action.kind === 'hand') onHand(action.isRaised);
    if (action.kind === 'hint') game.director.revealUpTo(action.key, action.count);
    if (action.kind === 'output') {
      const output = getPinnedOutputStore(game.session);
      output.set({ [action.key]: action.text, ...output.get() });
    }
  }

  private share({ director, session }: Game): void {
    const hints = Object.entries(director.shown()).map(
      ([key, count]) => ({ kind: 'hint', key, count }) as const,
    );
    const output = Object.entries(getPinnedOutputStore(session).get()).map(
      ([key, text]) => ({ kind: 'output', key, text: text.slice(0, MAX_SHARED_OUTPUT_LENGTH) }) as const,
    );
    for (const action of [...hints, ...output]) {
      const key = serializeCanonical(action);
      if (!this.shared.has(key)) this.outbox.add(action);
      this.shared.add(key);
    }
  }

  private updateSyncState(isUp = this.syncState.get().isUp): void {
    const before = this.syncState.get();
    const waitsSince = this.run.countPending() > 0 ? (before.waitsSince ?? Date.now()) : null;
    if (isUp !== before.isUp || waitsSince !== before.waitsSince) this.syncState.set({ isUp, waitsSince });
  }
}
