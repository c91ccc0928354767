import { type Command, type CommandResult, rejectedResult } from '#domain';
import { ms, serializeCanonical } from '#kernel';
import { fullLog, type Session, type SubmitResult } from '#session';
import { isCommandInRoles, parseTeamActor, type Teammate, type TeamRole, toTeamActor } from './roles.ts';
import type { TeamAction, TeamEvent, TeamUpdate, TeamVisit } from './team-messages.ts';

/** Sends an action to the server, and resolves to whether the server stored it. */
type SendAction = (action: TeamAction) => Promise<boolean>;

interface PendingCommand {
  readonly result: SubmitResult;
  readonly resolve: (result: CommandResult) => void;
}

/**
 * A member's copy of their team's run. The host executes its own commands immediately, and the others' in the
 * server's order. The others send their commands to the server, and replay the log that the host uploads.
 */
export class TeamRun {
  private readonly attempt: number;
  private readonly isHost: boolean;
  private readonly session: Session;
  private readonly member: TeamRole;
  private readonly send: SendAction;
  private members: readonly Teammate[];
  /** The commands that have been sent and are not yet in the log, by their canonical form. */
  private readonly pending = new Map<string, PendingCommand>();

  constructor(session: Session, attempt: number, visit: TeamVisit, send: SendAction) {
    this.session = session;
    this.attempt = attempt;
    this.isHost = visit.deskToken !== null;
    this.member = visit.member;
    this.members = visit.update.members;
    this.send = send;
  }

  /** The roles that this member performs now. */
  roles(): readonly TeamRole[] {
    return this.members.find(({ role }) => role === this.member)?.performs ?? [];
  }

  countPending(): number {
    return this.pending.size;
  }

  submit(command: Command): SubmitResult {
    const actor = toTeamActor({ member: this.member });
    const rejection = rejectedResult('command.notAllowed', { actor, command: command.type });
    if (!isCommandInRoles(command.type, this.roles())) return rejection;
    if (this.isHost || this.hasEnded()) return this.session.submit(command, actor);
    const key = serializeCanonical(command);
    // Pressing a power button again while the host is slow must not undo the first press.
    const known = this.pending.get(key);
    if (known !== undefined) return known.result;
    const forecast = this.session.query(command);
    if (!forecast.ok) return forecast;
    let resolve: PendingCommand['resolve'] = () => {};
    const applied = new Promise<CommandResult>((done) => {
      resolve = done;
    });
    const result: SubmitResult = { ...forecast, onApplied: (listener) => void applied.then(listener) };
    this.pending.set(key, { result, resolve });
    void this.send({ kind: 'command', command }).then((isStored) => isStored || this.settle(key, rejection));
    return result;
  }

  /** Applies an update. Returns false if the run must be opened again, because of a new host, attempt or lineup. */
  receive(update: TeamUpdate): boolean {
    const hasSwapped = update.members.some(({ name, role }) =>
      this.members.some((one) => one.name === name && one.role !== role),
    );
    if (hasSwapped) return false;
    this.members = update.members;
    const { attempt } = update.cursor;
    if (attempt > this.attempt || this.roles().includes('operator') !== this.isHost) return false;
    if (this.isHost) this.execute(update.events);
    else if (attempt === this.attempt) this.replay(update);
    return true;
  }

  private execute(events: readonly TeamEvent[]): void {
    if (events.length === 0) return;
    // An earlier host may have executed some of them.
    const executed = new Set(fullLog(this.session).map(({ actor }) => parseTeamActor(actor)?.event));
    for (const { n, member, attempt, action } of events)
      if (action.kind === 'command' && attempt === this.attempt && !executed.has(n))
        this.session.submit(action.command, toTeamActor({ member, event: n }));
  }

  private replay({ entries, now }: TeamUpdate): void {
    const logged = fullLog(this.session).length;
    for (const { at, actor, command } of entries.filter(({ seq }) => seq > logged)) {
      this.session.advanceTo(at);
      const result = this.session.submit(command, actor);
      if (parseTeamActor(actor)?.member === this.member) this.settle(serializeCanonical(command), result);
    }
    this.session.advanceTo(ms(now));
    if (this.hasEnded()) for (const key of this.pending.keys()) this.settle(key, rejectedResult('run.ended'));
  }

  private settle(key: string, result: CommandResult): void {
    this.pending.get(key)?.resolve(result);
    this.pending.delete(key);
  }

  private hasEnded(): boolean {
    return this.session.frame().world.goal.outcome !== 'running';
  }
}
