import { toCanonicalAccountName, toCanonicalWindowsPath } from '#content';
import type { CommandOf, ComputerNode, ExchangeComponent, Job, World } from '#domain';
import { listNonOrphanedEvss } from '#domain/selectors';
import { translate } from '#i18n';

/** The two components that the simulated Setup offers, in display order. */
export const setupComponents: readonly ExchangeComponent[] = ['messaging', 'systemManagement'];

/** The default installation path, which is on the local disk and is the same on every node (E-3). */
export const defaultInstallPath = 'C:\\Program Files\\Exchsrvr';

/** The action selected for the top-level "Microsoft Exchange" row. */
export type SetupAction = 'typical' | 'custom' | 'remove' | 'forestPrep' | 'domainPrep';

/** Lists the available actions in display order. Remove is offered only if Exchange is installed (E-71). */
export function listSetupActions(computer: ComputerNode | undefined): readonly SetupAction[] {
  const isInstalled = computer !== undefined && computer.exchange !== null;
  return ['typical', 'custom', ...(isInstalled ? (['remove'] as const) : []), 'forestPrep', 'domainPrep'];
}

/** Returns an action's label key. On an Exchange 2000 server, Typical is labeled Upgrade (E-77). */
export function getActionLabelKey(
  action: SetupAction,
  computer: ComputerNode | undefined,
): SetupAction | 'upgrade' {
  return action === 'typical' && computer?.exchange?.version === '2000' ? 'upgrade' : action;
}

/**
 * Returns the action label key for a selected component: Upgrade on Exchange 2000, otherwise Install (E-77).
 */
export function getComponentActionLabelKey(computer: ComputerNode | undefined): 'install' | 'upgrade' {
  return computer?.exchange?.version === '2000' ? 'upgrade' : 'install';
}

/**
 * Returns the key of Setup's closing message: create virtual servers, upgrade them (E-77), or the node is
 * ready to host them.
 */
export function getCompletionMessageKey(
  world: World,
): 'completionNext' | 'completionUpgrade' | 'completionCarries' {
  const servers = listNonOrphanedEvss(world);
  if (servers.length === 0) return 'completionNext';
  return servers.some(({ version }) => version === '2000') ? 'completionUpgrade' : 'completionCarries';
}

/** Whether the action copies program files to this computer. */
export function isInstallAction({ action }: SetupForm): boolean {
  return action === 'typical' || action === 'custom';
}

/** The input fields of Exchange Setup. */
export interface SetupForm {
  readonly agreed: boolean;
  readonly action: SetupAction;
  /** The components to install. Typical selects both. */
  readonly chosen: readonly ExchangeComponent[];
  readonly path: string;
  /**
   * The first Exchange Full Administrator for ForestPrep. If empty, the user running Setup is used (E-35).
   */
  readonly administrator: string;
}

export const defaultExchangeSetupForm: SetupForm = {
  agreed: false,
  action: 'typical',
  chosen: setupComponents,
  path: defaultInstallPath,
  administrator: '',
};

/** Sets the top-level action. Typical reselects both components. */
export function withSetupAction(form: SetupForm, action: SetupAction): SetupForm {
  return { ...form, action, chosen: action === 'typical' ? setupComponents : form.chosen };
}

/** Sets one component to Install or to None. */
export function withComponentSelection(
  form: SetupForm,
  component: ExchangeComponent,
  install: boolean,
): SetupForm {
  const chosen = setupComponents.filter((each) =>
    each === component ? install : form.chosen.includes(each),
  );
  return { ...form, chosen };
}

export type SetupCommand = CommandOf<
  'installExchange' | 'removeExchange' | 'prepareForest' | 'prepareDomain'
>;

export const setupJobKinds: readonly Job['jobKind'][] = [
  'installExchange',
  'removeExchange',
  'prepareForest',
  'prepareDomain',
];

/** Builds the command for the selected top-level action. */
export function buildExchangeSetupCommand(form: SetupForm, node: string): SetupCommand {
  const administrator = toCanonicalAccountName(form.administrator.trim(), translate);
  if (form.action === 'forestPrep')
    return { type: 'prepareForest', node, ...(administrator === '' ? {} : { administrator }) };
  if (form.action === 'domainPrep') return { type: 'prepareDomain', node };
  if (form.action === 'remove') return { type: 'removeExchange', node };
  return {
    type: 'installExchange',
    node,
    components: [...form.chosen],
    path: toCanonicalWindowsPath(form.path.trim(), translate),
  };
}
