import { Desk, type DeskOverview, findStruggle, type LogAck, type ReportedDeskState } from '#classroom';
import { type Command, type CommandResult, simVersion } from '#domain';
import { type Actor, ms } from '#kernel';
import type { Session } from '#session';
import { nextDeskState } from '../../../src/server/desk/desk-state.ts';

const HEARTBEAT_MS = 10_000;

/** A desk whose reports go straight into the server's desk state, on a wall clock that the test advances. */
export class TimedDesk {
  desk: Desk;
  clock = 0;
  state: ReportedDeskState | null = null;
  private acted = 0;
  private ack: LogAck = { attempt: 1, seq: 0 };

  constructor(session: Session) {
    this.desk = new Desk(
      session,
      { orders: [], have: 0, restarts: 0 },
      () => {},
      () => this.clock,
    );
    this.sync();
  }

  sync(): void {
    const { t: _, from, entries, ...reported } = this.desk.nextUpdate(this.ack);
    this.ack = { attempt: reported.attempt, seq: from - 1 + entries.length };
    this.desk.acknowledge(this.ack);
    if (entries.length > 0) this.acted = this.clock;
    const { acted, clock: heard, ack } = this;
    this.state = nextDeskState(this.state, { simVersion, ...reported, seq: ack.seq, heard, acted }, entries);
    if (this.desk.hasEntriesAfter(ack)) this.sync();
  }

  submit(command: Command, actor?: Actor): CommandResult {
    const result = this.desk.session.submit(command, actor);
    this.sync();
    return result;
  }

  /**
   * Lets real time pass, and up to as much simulated time. Returns the first struggle in that time.
   *
   * @param isActive whether the trainee keeps using the lab, without an action that matters
   */
  wait(realMs: number, { simulatedMs = 0, isActive = true } = {}): DeskOverview['struggle'] {
    const { session } = this.desk;
    const start = session.frame().world.now;
    let first: DeskOverview['struggle'];
    for (let passedMs = HEARTBEAT_MS; passedMs < realMs + HEARTBEAT_MS; passedMs += HEARTBEAT_MS) {
      this.clock += HEARTBEAT_MS;
      if (isActive) this.acted = this.clock;
      session.advanceTo(ms(start + Math.min(passedMs, simulatedMs)));
      this.sync();
      first ??= this.struggle();
    }
    return first;
  }

  struggle(): DeskOverview['struggle'] {
    return this.state === null ? undefined : findStruggle(this.state, this.clock);
  }
}
