import { z } from 'zod/mini';
import type { Command } from '#domain';
import type { Actor } from '#kernel';
import { readonlyArray, readonlyObject } from '#schema';

/** A team of two has the first two roles. A member is identified by the role that they were assigned. */
export const teamRoles = ['operator', 'technician', 'lead'] as const;
export type TeamRole = (typeof teamRoles)[number];

export const teammateSchema = readonlyObject({
  name: z.string(),
  role: z.enum(teamRoles),
  /** The roles that the member performs now. Empty while they are absent. */
  performs: readonlyArray(z.enum(teamRoles)),
  /** Present for the instructor if the team has started, and the member has done nothing in any attempt. */
  tookNoPart: z.exactOptional(z.literal(true)),
  /** The trainees who had this role before the instructor moved them, in order. */
  predecessors: z.exactOptional(readonlyArray(z.string())),
});
export type Teammate = z.infer<typeof teammateSchema>;

export const findFreeRole = (members: readonly Pick<Teammate, 'role'>[]): TeamRole | undefined =>
  teamRoles.find((role) => members.every((member) => member.role !== role));

export const teamSizes = [2, 3] as const;
export type TeamSize = (typeof teamSizes)[number];

/** Every other command is given in a console, such as PowerShell, and so belongs to the operator. */
const COMMANDS_BY_ROLE: Readonly<Record<Exclude<TeamRole, 'operator'>, readonly Command['type'][]>> = {
  technician: [
    'callTechnician',
    'connectCable',
    'disconnectCable',
    'enableArrayDisk',
    'fitCard',
    'growArrayDisk',
    'holdPowerButton',
    'installPart',
    'mirrorArray',
    'orderPart',
    'placeDevice',
    'pressPowerButton',
    'removeCard',
    'removeDevice',
    'removePart',
    'replaceArrayDisk',
    'replaceSystemDisk',
    'resetBreaker',
    'setLunMask',
    'setPortalAddress',
    'setScsiId',
    'setTermination',
    'setZones',
  ],
  lead: ['answerProposal', 'closeIncident', 'postStatusUpdate', 'rollBackChange', 'unpinEvidence'],
};

export const getCommandRole = (type: Command['type']): TeamRole =>
  teamRoles.find((role) => role !== 'operator' && COMMANDS_BY_ROLE[role].includes(type)) ?? 'operator';

/** Any member can ask for help. The operator pins evidence in the consoles, and can therefore also remove it. */
export const isCommandInRoles = (type: Command['type'], roles: readonly TeamRole[]): boolean =>
  roles.includes(getCommandRole(type)) ||
  type === 'useAid' ||
  (type === 'unpinEvidence' && roles.includes('operator'));

/** The members who can perform each role, in order of preference. */
const CANDIDATES: Readonly<Record<TeamRole, readonly TeamRole[]>> = {
  operator: ['operator', 'technician', 'lead'],
  technician: ['technician', 'lead', 'operator'],
  lead: ['lead', 'technician', 'operator'],
};

/** Returns the roles that a member performs: their own, and those that they cover for absent members. */
export const listPerformedRoles = (member: TeamRole, present: readonly TeamRole[]): readonly TeamRole[] =>
  teamRoles.filter((role) => CANDIDATES[role].find((one) => present.includes(one)) === member);

/** The member behind a log entry. `event` is the number of the event if the server forwarded the command. */
interface TeamAuthor {
  readonly member: TeamRole;
  readonly event?: number | undefined;
}

export const toTeamActor = ({ member, event }: TeamAuthor): Actor =>
  event === undefined ? `trainee:${member}` : `trainee:${member}/${event}`;

export function parseTeamActor(actor: string): TeamAuthor | null {
  const [, name, event] = /^trainee:(\w+)(?:\/([1-9]\d{0,8}))?$/.exec(actor) ?? [];
  const member = teamRoles.find((role) => role === name);
  return member === undefined ? null : { member, event: event === undefined ? undefined : Number(event) };
}

/**
 * Divides trainees into teams of two or three, as close to `size` as possible. Each team is in the order of
 * `teamRoles`, and each `rotation` moves every member to another role.
 */
export function divideIntoTeams<T>(
  trainees: readonly T[],
  size: TeamSize,
  rotation: number,
): readonly (readonly T[])[] {
  const { length } = trainees;
  const count = Math.max(Math.ceil(length / teamRoles.length), Math.floor(length / size));
  const getStart = (index: number) => index * Math.floor(length / count) + Math.min(index, length % count);
  return Array.from({ length: count }, (_, index) => {
    const team = trainees.slice(getStart(index), getStart(index + 1));
    const first = rotation % team.length;
    return [...team.slice(first), ...team.slice(0, first)];
  });
}
