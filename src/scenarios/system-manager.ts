import { z } from 'zod';
import {
  assignableRoles,
  type Command,
  findNodeByName,
  isWindowsRunning,
  mailProtocols,
  nodeId,
  parseCommand,
  type World,
} from '#domain';
import { findWorkingNode, resolveStoreNames } from './database-steps.ts';

const name = z.string().min(1);

const actions = [
  'createStorageGroup',
  'createMailboxStore',
  'mountStore',
  'dismountStore',
  'setStorageGroupPaths',
  'setStorePath',
  'moveMailboxes',
  'setProtocolProperties',
  'setMonitoring',
  'deleteStore',
  'deleteStorageGroup',
  'createPublicStore',
  'moveReplicas',
  'setServerRole',
  'setDefaultPublicStore',
  'setStoreProperties',
  'setStorageGroupProperties',
  'createRecoveryStorageGroup',
  'addToRecovery',
  'recoverMailboxData',
] as const;

const fields = z.strictObject({
  do: z.enum(actions),
  on: name.optional(),
  server: name,
  storageGroup: name.optional(),
  store: name.optional(),
  logPath: name.optional(),
  systemPath: name.optional(),
  database: name.optional(),
  toServer: name.optional(),
  toStorageGroup: name.optional(),
  toStore: name.optional(),
  mailboxes: z.number().int().min(1).optional(),
  skipCorrupt: z.number().int().min(0).optional(),
  beginsAt: name.optional(),
  endsAt: name.optional(),
  protocol: z.enum(mailProtocols).optional(),
  unassigned: z.boolean().optional(),
  logDirectory: name.nullable().optional(),
  requireSsl: z.boolean().optional(),
  watchMta: z.boolean().optional(),
  role: z.enum(assignableRoles).optional(),
  publicServer: name.optional(),
  canBeOverwritten: z.boolean().optional(),
  circularLogging: z.boolean().optional(),
});

/** An Exchange System Manager action as written in a scenario. */
export type SystemManagerStep = z.output<typeof fields>;

/** The schema for an Exchange System Manager step, which must have exactly the fields of its action. */
export const systemManagerStepSchema = fields.refine(
  (step) => parseCommand(commandValue(step, 'A')).ok,
  'Include all required fields and remove any that do not apply to this action.',
);

const firstGroup = 'First Storage Group';
const storageGroupActions: readonly string[] = [
  'createStorageGroup',
  'setStorageGroupPaths',
  'deleteStorageGroup',
  'setStorageGroupProperties',
];
const storeActions: readonly string[] = [
  'createMailboxStore',
  'mountStore',
  'dismountStore',
  'setStorePath',
  'moveMailboxes',
  'deleteStore',
  'createPublicStore',
  'setDefaultPublicStore',
  'setStoreProperties',
  'addToRecovery',
];

/** Builds a step's unvalidated command. Omitted names default to the first storage group and store. */
function commandValue({ do: type, on, ...rest }: SystemManagerStep, node: string): unknown {
  const { server, toServer = server } = rest;
  const group = { storageGroup: firstGroup };
  const store = { ...group, store: `Mailbox Store (${server})` };
  const target = {
    toServer,
    toStorageGroup: firstGroup,
    toStore: `Mailbox Store (${toServer})`,
    skipCorrupt: 0,
  };
  return {
    type,
    node: on ?? node,
    ...(storageGroupActions.includes(type) ? group : {}),
    ...(storeActions.includes(type) ? store : {}),
    ...(type === 'moveMailboxes' ? target : {}),
    ...(type === 'recoverMailboxData' ? { store: store.store } : {}),
    ...rest,
  };
}

/**
 * Converts a step to a command. Unless the step specifies `on`, it runs on `firstNode`, or on another node if
 * that one is down.
 */
export function systemManagerCommand(step: SystemManagerStep, firstNode: string, world: World): Command {
  const isRunning = isWindowsRunning(world, findNodeByName(world, firstNode)?.id ?? nodeId(firstNode));
  const { server: evs, storageGroup, store } = step;
  const { server: _server, ...names } = resolveStoreNames(world, { evs, storageGroup, store });
  const usesStore = storeActions.includes(step.do) && !step.do.startsWith('create');
  const node = isRunning ? firstNode : findWorkingNode(world, evs);
  const command = parseCommand(commandValue(usesStore ? { ...step, ...names } : step, node));
  if (!command.ok) throw new Error(command.error.message);
  return command.value;
}
