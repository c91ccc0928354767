import {
  acceptedResult,
  type Command,
  type CommandResult,
  executeCommand,
  type ReasonCode,
  rejectedResult,
} from '#domain';
import { type Actor, ms, serializeCanonical } from '#kernel';
import { fullLog, type Session, type SubmitResult } from '#session';
import { isCommandInRoles, parseTeamActor, type Teammate, type TeamRole, toTeamActor } from './roles.ts';
import {
  listActionCommands,
  type MemberAction,
  type TeamAction,
  type TeamEvent,
  type TeamUpdate,
  type TeamVisit,
  toCommandAction,
} from './team-messages.ts';

/** Sends an action to the server, and resolves to whether the server stored it. */
type SendAction = (action: MemberAction) => Promise<boolean>;

interface PendingCommand {
  readonly result: SubmitResult;
  readonly resolve: (result: CommandResult) => void;
}

/** Tries commands on a copy of the world. Returns the first rejection, or else the result of the last command. */
function rehearse(session: Session, commands: readonly Command[], actor: Actor): CommandResult {
  let { world } = session.frame();
  let verdict = acceptedResult;
  let seq = fullLog(session).length;
  for (const command of commands) {
    if (world.goal.outcome !== 'running') return rejectedResult('run.ended');
    seq += 1;
    try {
      ({ world, verdict } = executeCommand(world, { seq, at: world.now, actor, command }));
    } catch {
      // The action would otherwise stay first in the queue and block every later one.
      return rejectedResult('command.engineError');
    }
    if (!verdict.ok) break;
  }
  return verdict;
}

/**
 * A member's copy of their team's run. The host executes its own commands immediately, and the others' in the
 * server's order. The others send their commands to the server, and replay the log that the host uploads.
 *
 * The commands that a member submits in one task of the event loop form one action. The others send it as one
 * event, and the host uploads it in one chunk, so neither a takeover nor a lost connection can split it.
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
  /** The commands of the action that is being submitted. */
  private draft: Command[] = [];
  /** This member's stored actions, by event number. */
  private readonly stored = new Map<number, TeamAction>();
  private isOffline = false;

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

  /** Rejects new actions until the next update. They would otherwise take effect at an unforeseeable time. */
  markOffline(): void {
    this.isOffline = true;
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
    if (this.isOffline) return rejectedResult('command.offline');
    const isFirst = this.draft.length === 0;
    const forecast = isFirst
      ? this.session.query(command)
      : rehearse(this.session, [...this.draft, command], actor);
    if (!forecast.ok) {
      this.settle(this.draft.splice(0), forecast);
      void this.send({ kind: 'blocked', command });
      return forecast;
    }
    let resolve: PendingCommand['resolve'] = () => {};
    const applied = new Promise<CommandResult>((done) => {
      resolve = done;
    });
    const result: SubmitResult = { ...forecast, onApplied: (listener) => void applied.then(listener) };
    this.pending.set(key, { result, resolve });
    this.draft.push(command);
    if (isFirst) void Promise.resolve().then(() => this.sendDraft(rejection));
    return result;
  }

  /** Applies an update. Returns false if the run must be opened again, because of a new host, attempt or lineup. */
  receive(update: TeamUpdate): boolean {
    this.isOffline = false;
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

  private async sendDraft(rejection: CommandResult): Promise<void> {
    const [first, ...following] = this.draft.splice(0);
    if (first !== undefined && !(await this.send(toCommandAction(first, ...following))))
      this.settle([first, ...following], rejection);
  }

  private execute(events: readonly TeamEvent[]): void {
    if (events.length === 0) return;
    // An earlier host may have executed or rejected some of them.
    const handled = new Set([
      ...fullLog(this.session).map(({ actor }) => parseTeamActor(actor)?.event),
      ...events.flatMap(({ action }) => (action.kind === 'rejected' ? action.event : [])),
    ]);
    for (const { n, member, attempt, action } of events) {
      if (attempt !== this.attempt || handled.has(n) || this.hasEnded()) continue;
      const actor = toTeamActor({ member, event: n });
      const commands = listActionCommands(action);
      const verdict = rehearse(this.session, commands, actor);
      // A single command is logged even if it is rejected, because the attempt can be an unsafe act.
      if (verdict.ok || (commands.length === 1 && verdict.reason !== 'command.engineError'))
        for (const command of commands) this.session.submit(command, actor);
      else void this.send({ kind: 'rejected', event: n, reason: verdict.reason, params: verdict.params });
    }
  }

  private replay({ events, entries, now }: TeamUpdate): void {
    for (const { n, member, action } of events) {
      if (member === this.member) this.stored.set(n, action);
      if (action.kind !== 'rejected') continue;
      const own = this.stored.get(action.event);
      if (own)
        this.settle(listActionCommands(own), rejectedResult(action.reason as ReasonCode, action.params));
    }
    const logged = fullLog(this.session).length;
    for (const { at, actor, command } of entries.filter(({ seq }) => seq > logged)) {
      this.session.advanceTo(at);
      const result = this.session.submit(command, actor);
      if (parseTeamActor(actor)?.member === this.member) this.settle([command], result);
    }
    this.session.advanceTo(ms(now));
    if (!this.hasEnded()) return;
    for (const { resolve } of this.pending.values()) resolve(rejectedResult('run.ended'));
    this.pending.clear();
  }

  private settle(commands: readonly Command[], result: CommandResult): void {
    for (const command of commands) {
      const key = serializeCanonical(command);
      this.pending.get(key)?.resolve(result);
      this.pending.delete(key);
    }
  }

  private hasEnded(): boolean {
    return this.session.frame().world.goal.outcome !== 'running';
  }
}
