import { isClueVisible } from '#authoring';
import { describeWeakness } from '#content';
import {
  type CauseKind,
  type CauseSetup,
  type Clue,
  hasWeakness,
  type Weakness,
  type WeaknessId,
  type World,
} from '#domain';
import {
  findEvsByName,
  findNameResource,
  findNodeByName,
  findResourceByName,
  findWitnessResource,
  getGenerationRules,
  listClusterNodes,
  quorumResource,
} from '#domain/selectors';
import { t, translate } from '#i18n';
import type { CompiledLevel } from '#levels';
import type { Session } from '#session';
import { findClues } from './find-clues.ts';
import {
  causeLimits,
  type LabCause,
  type LabWorlds,
  toDeclarableComponents,
  type UngradedCause,
} from './lab-cause.ts';
import { causeKindByCommand, mistakeKinds } from './mistake-kinds.ts';
import { listMistakeStateClues } from './state-clues.ts';
import { type Mistake, traceMistakes } from './trace-mistakes.ts';

const order = Object.keys(mistakeKinds);

/** The weaknesses that can give way to one another while the node stays down. */
const NODE_OUTAGES: readonly WeaknessId[] = ['nodeOff', 'nodeDown', 'serviceStopped'];

const persists = ({ start, unattended }: LabWorlds, weakness: Weakness): boolean =>
  hasWeakness(start, weakness) && hasWeakness(unattended, weakness);

function findCauseKind({ command }: Mistake, { weakness }: Weakness): CauseKind | null {
  const row = mistakeKinds[weakness];
  const byCommand = causeKindByCommand[command.type];
  return row === undefined ? null : byCommand === undefined ? (row.kind ?? null) : byCommand;
}

/** Lists the entries in the incident report that stand for an object, such as a port's device. */
function listComponents(world: World, name: string): readonly (string | undefined)[] {
  const quorum = quorumResource(world) ?? findWitnessResource(world);
  const isCluster = name === world.cluster?.name;
  const resource = findResourceByName(world, name) ?? findNameResource(world, name);
  const group = resource?.group ?? findEvsByName(world, name)?.group;
  return [
    world.entities.device[findNodeByName(world, name)?.device ?? 'dev:']?.name,
    ...(isCluster ? [quorum?.name, ...listClusterNodes(world).map((node) => node.name)] : []).toReversed(),
    name.replace(/\/.*/, ''),
    resource?.name,
    group && world.entities.group[group]?.name,
  ];
}

/** The components that a diagnosis implies. */
const componentsByCauseKind: { readonly [Kind in CauseKind]?: readonly string[] } = {
  servicePassword: ['service-account', 'active-directory'],
  accountRights: ['service-account'],
  exchangeGroups: ['active-directory'],
  computerObject: ['active-directory'],
};

/** Lists the objects that a command names, such as the node on which an adapter was changed. */
const listCommandTargets = ({ command }: Mistake): readonly string[] =>
  command.type === 'configureConnection'
    ? [command.node]
    : command.type === 'disconnectCable'
      ? [command.port]
      : [];

function toFixConditions(
  { narrowed, before }: Mistake,
  { weakness, subject }: Weakness,
): CauseSetup['fixed'] {
  if (weakness === 'resourceOffline') {
    const group = before.entities.group[findResourceByName(before, subject)?.group ?? 'grp:'];
    return [{ kind: 'groupOnline', group: group?.name ?? '' }];
  }
  if (weakness === 'ownerExcluded' && narrowed !== undefined)
    return [{ kind: 'setting', object: narrowed.group, property: 'possibleOwners', value: narrowed.owners }];
  const isUp = NODE_OUTAGES.includes(weakness) ? [{ kind: 'nodeUp', node: subject } as const] : [];
  return [{ kind: 'noWeakness', weakness, subject }, ...isUp];
}

function summarize({ narrowed, command }: Mistake, weakness: Weakness): string {
  if (command.type === 'offlineGroup') return t('lab:text.groupOffline', { group: command.group });
  return weakness.weakness === 'ownerExcluded' && narrowed !== undefined
    ? t('lab:text.ownerRemoved', { resource: weakness.subject, nodes: narrowed.owners.join(', ') })
    : describeWeakness(weakness, translate);
}

/** Names the console that shows a wrong setting. A cable or a power button needs none. */
function listSettingClues(
  level: CompiledLevel,
  world: World,
  { command }: Mistake,
  { weakness, subject }: Weakness,
): readonly Clue[] {
  const usual = mistakeKinds[weakness]?.console;
  if (usual === undefined || command.type in causeKindByCommand) return [];
  const tool = getGenerationRules(world).shell === 'powershell' ? 'powershell' : usual;
  const clue = { kind: 'weakness', weakness, name: subject, console: tool } as const;
  return isClueVisible(level, world, { ...clue, cause: '' }) ? [clue] : [];
}

function toCause(
  { level }: Session,
  worlds: LabWorlds,
  mistake: Mistake,
  kind: CauseKind,
  weaknesses: readonly [Weakness, ...Weakness[]],
): LabCause | UngradedCause {
  const [first] = weaknesses;
  const { before } = mistake;
  const { start } = worlds;
  const summary = summarize(mistake, first);
  if (!persists(worlds, first)) return { summary, reason: 'clearsAutomatically' };
  const objects = [...weaknesses.map(({ subject }) => subject), ...listCommandTargets(mistake)];
  // An object that the mistake created, such as a network, disappears with the repair.
  const lasting = toDeclarableComponents(before, [
    ...objects.flatMap((name) => listComponents(before, name).flatMap((one) => one ?? [])),
    ...(componentsByCauseKind[kind] ?? []),
  ]);
  const components = toDeclarableComponents(start, lasting);
  const states = findClues(level, { before, start, faultId: null }, listMistakeStateClues(objects));
  const clues = [...listSettingClues(level, start, mistake, first), ...states].slice(0, causeLimits.clues);
  if (components.length === 0) return { summary, reason: 'unsupported' };
  if (clues.length === 0) return { summary, reason: 'notVisible' };
  const { guessableIn = [] } = mistakeKinds[first.weakness] ?? {};
  const isGuessable = guessableIn.includes(getGenerationRules(start).generation);
  const otherKinds = weaknesses.flatMap(({ weakness }) => mistakeKinds[weakness]?.otherKind ?? []);
  const conditions = weaknesses.flatMap((one) => toFixConditions(mistake, one));
  const fixed = [...new Map(conditions.map((one) => [JSON.stringify(one), one])).values()].slice(
    0,
    causeLimits.conditions,
  );
  return {
    summary,
    kinds: [...new Set([kind, ...otherKinds])],
    components,
    clues,
    fixed,
    before,
    logIndex: mistake.logIndex,
    isGuessable,
  };
}

/** Turns each mistake in a run into a cause for each diagnosis that it calls for, or says why it cannot be graded. */
export function listMistakeCauses(run: Session, worlds: LabWorlds): readonly (LabCause | UngradedCause)[] {
  return traceMistakes(run, worlds.start.now).flatMap((mistake): readonly (LabCause | UngradedCause)[] => {
    const sorted = mistake.weaknesses.toSorted(
      (a, b) => order.indexOf(a.weakness) - order.indexOf(b.weakness),
    );
    const kinds = new Set(sorted.flatMap((one) => findCauseKind(mistake, one) ?? []));
    const causes = [...kinds].flatMap((kind) => {
      const [first, ...others] = sorted.filter((one) => findCauseKind(mistake, one) === kind);
      return first === undefined ? [] : toCause(run, worlds, mistake, kind, [first, ...others]);
    });
    // The other weaknesses of a recognized mistake are its consequences.
    if (causes.length > 0) return causes;
    return mistake.weaknesses.slice(0, 1).map((one) => ({
      summary: summarize(mistake, one),
      reason: persists(worlds, one) ? 'unsupported' : 'clearsAutomatically',
    }));
  });
}
