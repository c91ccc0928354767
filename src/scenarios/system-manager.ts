import { z } from 'zod';
import { assignableRoles, mailProtocols, parseCommand } from '#domain';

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
  'setDirectoryAccess',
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
  formsAuthentication: z.boolean().optional(),
  hostHeaders: z.array(name).optional(),
  watchMta: z.boolean().optional(),
  role: z.enum(assignableRoles).optional(),
  publicServer: name.optional(),
  canBeOverwritten: z.boolean().optional(),
  circularLogging: z.boolean().optional(),
  controllers: z.array(name).min(1).optional(),
  automatic: z.literal(true).optional(),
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
export const storeActions: readonly string[] = [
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
export function commandValue({ do: type, on, automatic, ...rest }: SystemManagerStep, node: string): unknown {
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
    ...(automatic === true ? { controllers: [] } : {}),
    ...rest,
  };
}
