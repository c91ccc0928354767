import {
  isCommandInRoles,
  type LogEntry,
  listActionCommands,
  parseTeamActor,
  type TeamRole,
} from '#classroom';
import { isModeCommand } from '#domain/selectors';
import { serializeCanonical } from '#kernel';
import type { Queries } from '../store/database.ts';
import { fromJson } from '../store/json.ts';
import type { LogChunk } from '../store/log-chunks.ts';
import { listRolesOf } from './presence.ts';
import { listMembers, lockTeam, markActive, replaceDeskToken } from './team-store.ts';

/** A chunk of a team's log, and the hash of the token with which its host connected. */
export interface TeamUpload {
  readonly piece: LogChunk;
  readonly token: string;
}

/** Returns the chunks that must not be stored. Call it in the transaction that stores the others. */
export async function findRejectedChunks(
  db: Queries,
  uploads: readonly TeamUpload[],
): Promise<ReadonlySet<LogChunk>> {
  const rejected = new Set<LogChunk>();
  // A fixed order keeps two servers from waiting for each other's locks.
  for (const upload of uploads.toSorted((a, b) => a.piece.seat.localeCompare(b.piece.seat)))
    if (!(await admit(db, upload))) rejected.add(upload.piece);
  return rejected;
}

/**
 * Accepts a chunk if it comes from the current host, every command comes from the member that it names, and every
 * forwarded action is complete.
 */
async function admit(db: Queries, { piece, token }: TeamUpload): Promise<boolean> {
  const team = await lockTeam(db, piece.seat);
  const seat = await db.selectFrom('seats').select('token').where('id', '=', piece.seat).executeTakeFirst();
  if (team === undefined || seat?.token !== token) return false;
  // The verifier checks the instructor's commands, as it does in any lab.
  const entries = piece.entries.filter(({ actor }) => actor !== 'instructor');
  const forwarded = new Map<number, number>();
  for (const actor of new Set(entries.map((entry) => entry.actor))) {
    const own = entries.filter((entry) => entry.actor === actor);
    const { member, event } = parseTeamActor(actor) ?? {};
    const isAuthentic =
      event === undefined
        ? member === team.host && (await isInHostRoles(db, piece, member, own))
        : await matchesEvent(db, piece, event, member, own);
    if (!isAuthentic) {
      // The host must continue from the stored log.
      await replaceDeskToken(db, piece.seat);
      return false;
    }
    if (event !== undefined) forwarded.set(event, own[0]?.seq ?? 0);
  }
  const byHost = entries.filter(({ actor }) => parseTeamActor(actor)?.event === undefined);
  if (byHost.some(({ command }) => !isModeCommand(command.type)))
    for (const member of await listMembers(db, { class: piece.classId, team: piece.seat }))
      if (member.role === team.host) await markActive(db, member, piece.attempt);
  for (const [n, seq] of forwarded)
    await db
      .updateTable('team_events')
      .set({ seq })
      .where('seat', '=', piece.seat)
      .where('n', '=', n)
      .execute();
  return true;
}

/** The host remains the operator until another member has taken over, or until it is removed from the team. */
async function isInHostRoles(
  db: Queries,
  { seat, classId }: LogChunk,
  host: TeamRole,
  entries: readonly LogEntry[],
) {
  const members = await listMembers(db, { class: classId, team: seat });
  const roles: readonly TeamRole[] = ['operator', ...listRolesOf(host, members)];
  return (
    members.some(({ role }) => role === host) &&
    entries.every(({ command }) => isCommandInRoles(command.type, roles))
  );
}

async function matchesEvent(
  db: Queries,
  piece: LogChunk,
  n: number,
  member: TeamRole | undefined,
  entries: readonly LogEntry[],
) {
  const row = await db
    .selectFrom('team_events')
    .select(['body', 'seq'])
    .where('seat', '=', piece.seat)
    .where('n', '=', n)
    .executeTakeFirst();
  if (row === undefined || (row.seq !== null && row.seq !== entries[0]?.seq)) return false;
  const sent = fromJson(row.body);
  return (
    serializeCanonical([sent.member, sent.attempt, listActionCommands(sent.action)]) ===
    serializeCanonical([member, piece.attempt, entries.map(({ command }) => command)])
  );
}
