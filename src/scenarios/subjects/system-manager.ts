import { z } from 'zod';
import { type Command, nodeId, parseCommand, type World } from '#domain';
import { assignableRoles, findNodeByName, isWindowsRunning, mailProtocols } from '#domain/selectors';
import { defineStep } from '../definitions.ts';
import { nameSchema, namesSchema } from '../fields.ts';
import { FIRST_GROUP, findWorkingNode, resolveStoreNames } from './databases.ts';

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
  'setDirectoryAccess',
] as const;

const fields = z.strictObject({
  do: z.enum(actions),
  on: nameSchema.optional(),
  server: nameSchema,
  storageGroup: nameSchema.optional(),
  store: nameSchema.optional(),
  logPath: nameSchema.optional(),
  systemPath: nameSchema.optional(),
  database: nameSchema.optional(),
  toServer: nameSchema.optional(),
  toStorageGroup: nameSchema.optional(),
  toStore: nameSchema.optional(),
  mailboxes: z.number().int().min(1).optional(),
  skipCorrupt: z.number().int().min(0).optional(),
  beginsAt: nameSchema.optional(),
  endsAt: nameSchema.optional(),
  protocol: z.enum(mailProtocols).optional(),
  unassigned: z.boolean().optional(),
  logDirectory: nameSchema.nullable().optional(),
  requireSsl: z.boolean().optional(),
  formsAuthentication: z.boolean().optional(),
  hostHeaders: namesSchema.optional(),
  watchMta: z.boolean().optional(),
  role: z.enum(assignableRoles).optional(),
  publicServer: nameSchema.optional(),
  canBeOverwritten: z.boolean().optional(),
  circularLogging: z.boolean().optional(),
  controllers: namesSchema.min(1).optional(),
  automatic: z.literal(true).optional(),
});

/** An Exchange System Manager action as written in a scenario. */
type SystemManagerStep = z.output<typeof fields>;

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
function commandValue({ do: type, on, automatic, ...rest }: SystemManagerStep, node: string): unknown {
  const { server, toServer = server } = rest;
  const group = { storageGroup: FIRST_GROUP };
  const store = { ...group, store: `Mailbox Store (${server})` };
  const target = {
    toServer,
    toStorageGroup: FIRST_GROUP,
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
    ...(automatic === true ? { controllers: [] } : {}),
    ...rest,
  };
}

/**
 * Converts a step to a command. Unless the step specifies `on`, it runs on `firstNode`, or on another node if
 * that one is down.
 */
function systemManagerCommand(step: SystemManagerStep, firstNode: string, world: World): Command {
  const isRunning = isWindowsRunning(world, findNodeByName(world, firstNode)?.id ?? nodeId(firstNode));
  const { server: evs, storageGroup, store } = step;
  const { server: _server, ...names } = resolveStoreNames(world, { evs, storageGroup, store });
  const usesStore = storeActions.includes(step.do) && !step.do.startsWith('create');
  const node = isRunning ? firstNode : findWorkingNode(world, evs);
  const command = parseCommand(commandValue(usesStore ? { ...step, ...names } : step, node));
  if (!command.ok) throw new Error(command.error.message);
  return command.value;
}

export const systemManagerSteps = {
  /**
   * Runs the engine command in `do`. The step must have exactly that command's fields, except that `node` is
   * named `on` and defaults to the first node that is running. By default, the command applies to the
   * server's first mailbox store and its storage group. For `setDirectoryAccess`, `automatic` restores
   * automatic discovery.
   */
  systemManager: defineStep(
    fields.superRefine((step, context) => {
      const parsed = parseCommand(commandValue(step, 'A'));
      if (parsed.ok) return;
      const { path, message, isUnknownKey } = parsed.error;
      const remedy = isUnknownKey ? `Remove this key. ${step.do} does not use it.` : message;
      context.addIssue({ code: 'custom', path: [path], message: remedy });
    }),
    (step, { plan, world }) => [systemManagerCommand(step, plan.nodes[0] ?? '', world)],
  ),
};
