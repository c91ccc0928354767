import {
  advanceWorldTo,
  type Command,
  executeCommand,
  listIntroducedWeaknesses,
  type Weakness,
  type World,
} from '#domain';
import { findResourceByName, listGroupPossibleOwners, listScoredServices, rows } from '#domain/selectors';
import type { SimTime } from '#kernel';
import { fullLog, getInitialWorld, type Session } from '#session';

/** A command of the instructor that has left the cluster weaker. */
export interface Mistake {
  readonly command: Command;
  /** Its position in the run's full log. */
  readonly logIndex: number;
  /** The world just before the command. */
  readonly before: World;
  /** The weaknesses that it introduced and that no later command has removed. */
  readonly weaknesses: readonly Weakness[];
  /** Present if it removed a possible owner from a group that some nodes could not host even before. */
  readonly narrowed?: GroupOwners;
}

interface GroupOwners {
  readonly group: string;
  readonly owners: readonly string[];
}

const listGroupOwners = (world: World): readonly GroupOwners[] =>
  rows(world, 'group').map((group) => ({
    group: group.name,
    owners: listGroupPossibleOwners(world, group).flatMap((id) => world.entities.node[id]?.name ?? []),
  }));

/** The engine attributes weaknesses only in a run with objectives, so the replay gets one that is never met. */
const withObjective = (world: World): World => ({
  ...world,
  goal: {
    ...world.goal,
    objectives: [
      {
        id: '',
        predicate: { kind: 'designSubmitted' },
        after: [],
        metAt: null,
        lapse: null,
        isStanding: false,
      },
    ],
  },
});

/** `ownerExcluded` does not notice this change, because the resource has had that weakness all along. */
function findNarrowedOwners(command: Command, before: World, end: World): GroupOwners | undefined {
  if (command.type !== 'setResourceProperties' || command.possibleOwners === undefined) return undefined;
  const resource = findResourceByName(before, command.resource);
  const name = resource && before.entities.group[resource.group]?.name;
  const [was, is] = [before, end].map((world) => listGroupOwners(world).find(({ group }) => group === name));
  const isLost = (node: string) =>
    !command.possibleOwners?.includes(node) && is?.owners.includes(node) === false;
  return was?.owners.some(isLost) ? was : undefined;
}

/**
 * Replays a run up to the start of the lab and lists the mistakes in it, oldest first. A weakness that a fault caused belongs
 * to that fault, and one that arose while the cluster had no users yet is part of its design.
 */
export function traceMistakes(run: Session, startsAt: SimTime): readonly Mistake[] {
  let world = withObjective(getInitialWorld(run.level, run.seed));
  const steps = fullLog(run).map((entry, seq) => {
    const before = advanceWorldTo(world, entry.at);
    const result = executeCommand(before, { ...entry, seq, actor: 'trainee:1' });
    world = result.world;
    return { command: entry.command, before, isAccepted: result.verdict.ok };
  });
  const present = advanceWorldTo(world, run.frame().world.now);
  const end = advanceWorldTo(present, startsAt);
  const lasting = listIntroducedWeaknesses(end);
  const passing = listIntroducedWeaknesses(present).filter(({ seq }) =>
    lasting.every((one) => one.seq !== seq),
  );
  const introduced = [...lasting, ...passing];
  return steps.flatMap(({ command, before, isAccepted }, seq): readonly Mistake[] => {
    if (!isAccepted || command.type === 'injectFault') return [];
    if (!listScoredServices(before).some(({ users }) => users > 0)) return [];
    const weaknesses = introduced
      .filter((one) => one.seq === seq)
      .map(({ weakness, subject }) => ({ weakness, subject }));
    const narrowed = weaknesses.some(({ weakness }) => weakness === 'ownerExcluded')
      ? undefined
      : findNarrowedOwners(command, before, end);
    if (narrowed === undefined)
      return weaknesses.length === 0 ? [] : [{ command, logIndex: seq, before, weaknesses }];
    const subject = 'resource' in command ? String(command.resource) : '';
    return [
      {
        command,
        logIndex: seq,
        before,
        narrowed,
        weaknesses: [{ weakness: 'ownerExcluded', subject }, ...weaknesses],
      },
    ];
  });
}
