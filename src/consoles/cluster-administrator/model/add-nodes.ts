import type { Command, CommandOf, CommandResult, Reason, ReasonCode } from '#domain';

/** The input fields of the Add Nodes wizard (U-22). */
export interface AddNodesFields {
  /** The text in the Computer name box that has not been added to the list yet. */
  readonly typed: string;
  readonly nodes: readonly string[];
  readonly password: string;
}

/** The wizard's pages, in order. */
export const addNodesPageIds = [
  'welcome',
  'computers',
  'analyzing',
  'account',
  'proposed',
  'adding',
  'completing',
] as const;

export type AddNodesPageId = (typeof addNodesPageIds)[number];

const pageByReason: Partial<Readonly<Record<ReasonCode, AddNodesPageId>>> = {
  'node.unknown': 'computers',
  'node.notRunning': 'computers',
  'node.editionCannotCluster': 'computers',
  'node.alreadyMember': 'computers',
  'node.notInDomain': 'computers',
  'logon.nobody': 'computers',
  'logon.notLocalAdministrator': 'computers',
  'cluster.none': 'computers',
  'nlb.onThisComputer': 'computers',
  'quorum.localNeedsOneNode': 'computers',
  'cluster.startedWithoutQuorum': 'computers',
  'job.running': 'computers',
  'analysis.failed': 'analyzing',
  'directory.unreachable': 'analyzing',
  'cluster.unreachable': 'analyzing',
  'account.unknown': 'account',
  'password.missing': 'account',
  'account.wrongPassword': 'account',
  'account.mustChangePassword': 'account',
};

export const initialAddNodesFields: AddNodesFields = { typed: '', nodes: [], password: '' };

/** Builds the command for one selected computer. The wizard adds the computers one at a time. */
export function buildAddNodeCommand(fields: AddNodesFields, node: string): CommandOf<'addNode'> {
  return { type: 'addNode', node, password: fields.password };
}

/** Returns why the typed computer cannot be added to the list, or null. Ignores errors on later pages. */
export function validateTypedComputer(
  fields: AddNodesFields,
  query: (command: Command) => CommandResult,
): Reason | null {
  const typed = fields.typed.trim();
  if (typed === '') return { reason: 'name.empty', params: {} };
  const isListed = fields.nodes.some((node) => node.toLowerCase() === typed.toLowerCase());
  if (isListed) return { reason: 'name.taken', params: { name: typed } };
  return findRejectionUpToPage('computers', fields, [typed], query);
}

/** Returns why Next is disabled on a page, or null if it is enabled. */
export function validateAddNodesPage(
  page: AddNodesPageId,
  fields: AddNodesFields,
  query: (command: Command) => CommandResult,
): Reason | null {
  if (page === 'welcome') return null;
  if (fields.nodes.length === 0) return { reason: 'name.notInList', params: {} };
  return findRejectionUpToPage(page, fields, fields.nodes, query);
}

/** Adds the typed computer name to the list and clears the text box. */
export function addTypedComputer(fields: AddNodesFields): AddNodesFields {
  return { ...fields, typed: '', nodes: [...fields.nodes, fields.typed.trim().toUpperCase()] };
}

export function removeSelectedComputer(fields: AddNodesFields, node: string): AddNodesFields {
  return { ...fields, nodes: fields.nodes.filter((other) => other !== node) };
}

function findRejectionUpToPage(
  page: AddNodesPageId,
  fields: AddNodesFields,
  nodes: readonly string[],
  query: (command: Command) => CommandResult,
): Reason | null {
  const pageIndex = addNodesPageIds.indexOf(page);
  for (const node of nodes) {
    const result = query(buildAddNodeCommand(fields, node));
    if (result.ok) continue;
    const at = addNodesPageIds.indexOf(pageByReason[result.reason] ?? 'proposed');
    if (at <= pageIndex) return { reason: result.reason, params: result.params };
  }
  return null;
}
