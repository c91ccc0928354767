import { CONTROL_LEASE_MS, type DeskOverview, type InstructorCommandBody } from '#classroom';
import { createStore, type ReadableStore } from '../../../platform/store/external-store.ts';

/** The remote control fields that a desk reports. Older clients omit `isAsked`. */
export type ReportedRemoteControlState = Pick<DeskOverview, 'isLent' | 'have'> & {
  readonly isAsked?: boolean;
};

/**
 * The instructor's control of a desk: not requested (`own`), requested (`asked`), granted (`have`), or denied
 * or revoked (`kept`).
 */
export type RemoteControlStatus = 'own' | 'asked' | 'have' | 'kept';

/** Leaves time for a renewal to fail before the lease expires. */
const RENEW_MS = CONTROL_LEASE_MS / 4;

/**
 * Tracks who controls a watched desk. The trainee has control until they grant it to the instructor, and gets
 * it back when this object is closed or stops renewing its lease.
 */
export class DeskRemoteControl {
  readonly status: ReadableStore<RemoteControlStatus>;
  private readonly statusStore = createStore<RemoteControlStatus>('own');
  /** The number of the instructor command that requested control. */
  private requestNumber: number | null = null;
  private readonly sendCommand: (body: Partial<InstructorCommandBody>) => Promise<number | null>;
  private readonly renewLease: () => Promise<unknown>;
  private renewalTimer: ReturnType<typeof setInterval> | undefined;

  /** `sendCommand` sends a command to the desk and resolves to its number, or to null if it fails. */
  constructor(
    sendCommand: DeskRemoteControl['sendCommand'],
    renewLease: DeskRemoteControl['renewLease'],
    state: ReportedRemoteControlState | null,
  ) {
    this.status = this.statusStore;
    this.sendCommand = sendCommand;
    this.renewLease = renewLease;
    this.update(state);
  }

  /** Keeps the lease alive until `close` is called. */
  start(): void {
    this.renewalTimer = setInterval(() => this.isEngaged() && void this.renewLease(), RENEW_MS);
  }

  /** Returns control to the trainee, or withdraws the request for it. */
  close(): void {
    clearInterval(this.renewalTimer);
    if (this.isEngaged()) void this.sendCommand({ lend: false });
  }

  update(state: ReportedRemoteControlState | null): void {
    this.statusStore.set(this.read(state));
  }

  /** Requests or releases control. */
  async setRequested(isAsked: boolean): Promise<void> {
    // Start the lease first, so that the request cannot outlive this page.
    if (isAsked) await this.renewLease();
    const n = await this.sendCommand({ lend: isAsked });
    if (n === null) return;
    this.requestNumber = isAsked ? n : null;
    if (isAsked) this.statusStore.set('asked');
  }

  private isEngaged(): boolean {
    return this.status.get() === 'asked' || this.status.get() === 'have';
  }

  private read(state: ReportedRemoteControlState | null): RemoteControlStatus {
    if (state?.isLent === true) return 'have';
    if (state?.isAsked === true || (this.requestNumber ?? 0) > (state?.have ?? 0)) return 'asked';
    return this.requestNumber === null ? 'own' : 'kept';
  }
}
