import type { FastifyBaseLogger } from 'fastify';
import { CONTROL_LEASE_MS, type InstructorCommandBody } from '#classroom';
import { newId } from '../secrets.ts';
import type { ClassStore } from '../store/class-store.ts';

type SendCommand = (classId: string, command: InstructorCommandBody) => Promise<unknown>;

/**
 * Returns control of a desk to the trainee when the instructor's page stops renewing its lease, for example
 * because the tab was closed. Every server tracks every lease, because renewals can reach any of them.
 */
export class ControlLeases {
  private readonly store: ClassStore;
  private readonly log: FastifyBaseLogger;
  private readonly send: SendCommand;
  private readonly timers = new Map<string, ReturnType<typeof setTimeout>>();

  constructor(store: ClassStore, log: FastifyBaseLogger, send: SendCommand) {
    this.store = store;
    this.log = log;
    this.send = send;
    store.database.subscribe((notification) => {
      const [topic, seatId = '', renewalId = ''] = notification.split(' ');
      if (topic === 'control') this.restartTimer(seatId, renewalId);
    });
  }

  renew(seatId: string): Promise<void> {
    return this.store.database.publish(`control ${seatId} ${newId()}`);
  }

  close(): void {
    for (const timer of this.timers.values()) clearTimeout(timer);
  }

  private restartTimer(seatId: string, renewalId: string): void {
    clearTimeout(this.timers.get(seatId));
    const expire = () => {
      this.timers.delete(seatId);
      this.release(seatId, renewalId).catch((error: unknown) =>
        this.log.warn({ err: error }, 'Control of a desk could not be returned to the trainee'),
      );
    };
    this.timers.set(seatId, setTimeout(expire, CONTROL_LEASE_MS).unref());
  }

  /** The last renewal's ID is the command's idempotency key, so several servers store only one command. */
  private async release(seatId: string, renewalId: string): Promise<void> {
    const [seat, state] = await Promise.all([this.store.seatBy('id', seatId), this.store.state(seatId)]);
    if (seat === null) return;
    const undelivered = await this.store.commandsAfter(seat.classId, state?.have ?? 0);
    const pending = undelivered.findLast(
      ({ to, lend }) => lend !== undefined && (to === 'all' || to.includes(seatId)),
    );
    if (pending?.lend ?? (state?.isLent || state?.isAsked))
      await this.send(seat.classId, { id: renewalId, to: [seatId], at: null, lend: false });
  }
}
