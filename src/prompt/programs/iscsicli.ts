import type { Command, ComputerNode, DeviceId, World } from '#domain';
import { findNodeByName, initiatorOf, listDiscoveredTargets, targetIqn } from '#domain/selectors';
import type { Program, ProgramResponse, PromptOutputItem } from '../prompt-types.ts';
import { commandResponse, messageLine, outputResponse, rawLine } from '../responses.ts';
import { stripQuotes } from '../tokens.ts';

/** The TCP port that iSCSI target portals listen on. */
const socket = '3260';
const successOutput = [messageLine('iscsi.done')];

const deviceName = (world: World, array: DeviceId): string => world.entities.device[array]?.name ?? '';
const nameOf = (world: World, array: DeviceId): string => targetIqn(deviceName(world, array));

/** Returns the storage arrays that the initiator is logged on to, with their session IDs. */
function sessionsOf({
  iscsi,
}: ComputerNode): readonly { readonly array: DeviceId; readonly session: string }[] {
  const live = (iscsi?.targets ?? []).filter(({ loggedOn }) => loggedOn);
  return live.map(({ array }, index) => ({
    array,
    session: `ffffffff8ae2600c-4000013700000${String(index + 1).padStart(3, '0')}`,
  }));
}

const listResponse = (lines: readonly PromptOutputItem[]): ProgramResponse =>
  outputResponse([...lines, ...successOutput]);
const issueCommand = (command: Command): ProgramResponse =>
  commandResponse({ commands: [command], getOutput: () => successOutput });

type Verb = (world: World, node: ComputerNode, words: readonly string[]) => ProgramResponse | null;

const verbs: Readonly<Record<string, Verb>> = {
  qaddtargetportal: (_world, { name: node }, [address, ...rest]) =>
    address === undefined || rest.length > 0
      ? null
      : issueCommand({ type: 'addTargetPortal', node, address }),
  removetargetportal: (_world, { name: node }, [address, port, ...rest]) =>
    address === undefined || port !== socket || rest.length > 0
      ? null
      : issueCommand({ type: 'removeTargetPortal', node, address }),
  listtargetportals: (_world, node, words) =>
    words.length > 0
      ? null
      : listResponse(
          initiatorOf(node).portals.map((address) => messageLine('iscsi.portal', { address, socket })),
        ),
  listtargets: (world, node, words) =>
    words.length > 0
      ? null
      : listResponse([
          messageLine('iscsi.targets'),
          ...listDiscoveredTargets(world, node).map((id) => rawLine(`    ${nameOf(world, id)}`)),
        ]),
  listpersistenttargets: (world, node, words) =>
    words.length > 0
      ? null
      : listResponse(
          initiatorOf(node)
            .targets.filter(({ persistent }) => persistent)
            .map(({ array }) => rawLine(`    ${nameOf(world, array)}`)),
        ),
  // This logon lasts only until a restart. A persistent logon requires the check box in iSCSI Initiator.
  qlogintarget: (_world, { name: node }, [target, ...rest]) =>
    target === undefined || rest.length > 0
      ? null
      : issueCommand({
          type: 'logOnTarget',
          node,
          target: target.slice(target.lastIndexOf(':') + 1),
          persistent: false,
        }),
  sessionlist: (world, node, words) =>
    words.length > 0
      ? null
      : listResponse(
          sessionsOf(node).map(({ array, session }) =>
            messageLine('iscsi.session', { session, target: nameOf(world, array) }),
          ),
        ),
  logouttarget: (world, node, [session, ...rest]) => {
    const found = sessionsOf(node).find((one) => one.session === session?.toLowerCase());
    if (found === undefined || rest.length > 0) return null;
    return issueCommand({ type: 'logOffTarget', node: node.name, target: deviceName(world, found.array) });
  },
};

/** Simulates `iscsicli`, which manages iSCSI target portals, targets and sessions (T-18). */
export const iscsicli: Program = ({ world, at, words }) => {
  const [verb = '', ...rest] = words.map(stripQuotes);
  const node = findNodeByName(world, at.node);
  const usage = [messageLine('help.iscsicli')];
  if (verb === '' || verb === '/?') return outputResponse(usage);
  const answer = node === undefined ? null : (verbs[verb.toLowerCase()]?.(world, node, rest) ?? null);
  return answer ?? outputResponse(usage, 87);
};
