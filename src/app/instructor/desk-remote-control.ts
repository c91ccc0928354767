import type { DeskOverview, InstructorCommandBody } from '#classroom';
import { createStore, type ReadableStore } from '../store/external-store.ts';

/** The remote control fields that a desk reports. Older clients omit `isAsked`. */
export type ReportedRemoteControlState = Pick<DeskOverview, 'isLent' | 'have'> & {
  readonly isAsked?: boolean;
};

/**
 * The instructor's control of a desk: not requested (`own`), requested (`asked`), granted (`have`), or denied
 * or revoked (`kept`).
 */
export type RemoteControlStatus = 'own' | 'asked' | 'have' | 'kept';

/** Tracks who controls a watched desk. The trainee has control until they grant it to the instructor. */
export class DeskRemoteControl {
  readonly status: ReadableStore<RemoteControlStatus>;
  private readonly statusStore = createStore<RemoteControlStatus>('own');
  /** The number of the instructor command that requested control. */
  private requestNumber: number | null = null;
  private readonly sendCommand: (body: Partial<InstructorCommandBody>) => Promise<number | null>;

  /** `sendCommand` sends a command to the desk and resolves to its number, or to null if it fails. */
  constructor(sendCommand: DeskRemoteControl['sendCommand'], state: ReportedRemoteControlState | null) {
    this.status = this.statusStore;
    this.sendCommand = sendCommand;
    this.update(state);
  }

  update(state: ReportedRemoteControlState | null): void {
    this.statusStore.set(this.read(state));
  }

  /** Requests or releases control. */
  async setRequested(isAsked: boolean): Promise<void> {
    const n = await this.sendCommand({ lend: isAsked });
    if (n === null) return;
    this.requestNumber = isAsked ? n : null;
    if (isAsked) this.statusStore.set('asked');
  }

  private read(state: ReportedRemoteControlState | null): RemoteControlStatus {
    if (state?.isLent === true) return 'have';
    if (state?.isAsked === true || (this.requestNumber ?? 0) > (state?.have ?? 0)) return 'asked';
    return this.requestNumber === null ? 'own' : 'kept';
  }
}
