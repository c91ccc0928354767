import { simVersion } from '#domain';
import type { Result } from '#kernel';
import type { DisconnectReason } from '../messages.ts';
import type {
  MemberAction,
  TeamCursor,
  TeamEventRequest,
  TeamUpdate,
  TeamUpdateRequest,
  TeamVisit,
} from './team-messages.ts';

const RETRY_MS = 500;

/** The errors after which a request is repeated. */
const TEMPORARY_ERRORS = ['noServer', 'failed'];

const REASONS_BY_ERROR: Readonly<Record<string, DisconnectReason>> = {
  noSeat: 'removed',
  reload: 'reload',
};

/** Returns why a member has lost their place, or undefined if the error does not mean that they have. */
export const getTeamDisconnectReason = (code: string): DisconnectReason | undefined => REASONS_BY_ERROR[code];

/** The network, timer and random IDs that a team connection depends on. */
export interface TeamTransport {
  waitForUpdate(request: TeamUpdateRequest): Promise<Result<TeamUpdate, { readonly code: string }>>;
  addEvent(request: TeamEventRequest): Promise<Result<unknown, { readonly code: string }>>;
  wait(delayMs: number): Promise<void>;
  newId(): string;
}

interface TeamListener {
  onUpdate(update: TeamUpdate): void;
  onOffline(): void;
  /** Called if the instructor has moved the member to another team. */
  onMoved(): void;
  onEnded(why: DisconnectReason): void;
}

/** A member's connection to their team. It long-polls for updates, which also shows that the member is present. */
export class TeamConnection {
  private readonly transport: TeamTransport;
  private readonly visit: string;
  private readonly teamId: string;
  private readonly attempt: number;
  private cursor: TeamCursor;
  private outbox: Promise<unknown> = Promise.resolve();
  private isClosed = false;

  constructor(transport: TeamTransport, { id, teamId, update }: TeamVisit, attempt: number) {
    this.transport = transport;
    this.visit = id;
    this.teamId = teamId;
    this.cursor = update.cursor;
    this.attempt = attempt;
  }

  /** Reports updates until the connection is closed. */
  async listen(listener: TeamListener): Promise<void> {
    while (!this.isClosed) {
      const { cursor, teamId } = this;
      const response = await this.transport.waitForUpdate({ simVersion, teamId, cursor });
      if (this.isClosed) return;
      if (response.ok) {
        if (response.value.visit !== this.visit) return listener.onEnded('elsewhere');
        this.cursor = response.value.cursor;
        listener.onUpdate(response.value);
        continue;
      }
      if (response.error.code === 'moved') return listener.onMoved();
      const why = getTeamDisconnectReason(response.error.code);
      if (why !== undefined) return listener.onEnded(why);
      listener.onOffline();
      await this.transport.wait(RETRY_MS);
    }
  }

  /** Sends actions in order, and retries while the server is unreachable. Resolves to whether it stored this one. */
  send(action: MemberAction): Promise<boolean> {
    return this.sendRequest(this.toRequest(action));
  }

  /** Gives an action its ID. The server stores a request only once, however often it is sent. */
  toRequest(action: MemberAction): TeamEventRequest {
    return { id: this.transport.newId(), teamId: this.teamId, attempt: this.attempt, action };
  }

  sendRequest(request: TeamEventRequest): Promise<boolean> {
    const sending = this.outbox.then(() => this.deliver(request));
    this.outbox = sending;
    return sending;
  }

  close(): void {
    this.isClosed = true;
  }

  private async deliver(request: TeamEventRequest): Promise<boolean> {
    for (;;) {
      const response = await this.transport.addEvent(request);
      if (response.ok || this.isClosed || !TEMPORARY_ERRORS.includes(response.error.code)) return response.ok;
      await this.transport.wait(RETRY_MS);
    }
  }
}
