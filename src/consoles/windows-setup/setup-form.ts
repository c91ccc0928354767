import type { CommandOf, ReasonCode, WindowsEdition, World } from '#domain';
import { windowsEditions } from '#domain/selectors';
import { validateRequiredNames, type WizardSpec, type WizardState } from '../shared/wizard-machine.ts';

/** The input fields of Windows Setup. */
export interface SetupFields {
  readonly edition: WindowsEdition;
  readonly name: string;
  readonly password: string;
  readonly confirmation: string;
  readonly workgroup: string;
}

/** The interactive pages of Windows Setup, in order. */
export const windowsSetupPageIds = ['cd', 'identity', 'network', 'summary'] as const;

export type WindowsSetupPageId = (typeof windowsSetupPageIds)[number];

/**
 * Lists the Windows editions for which the level provides a CD (L-1 to L-4). The cheapest comes first, so
 * that the order does not reveal the right one.
 */
export function listAvailableEditions({ windowsCds = [] }: World): readonly WindowsEdition[] {
  return windowsEditions.filter((edition) => windowsCds.includes(edition));
}

/**
 * Returns the initial wizard state: the first edition, the server's current name and the default workgroup.
 */
export function initialWindowsSetupState(
  world: World,
  node: string,
): WizardState<SetupFields, WindowsSetupPageId> {
  const edition = listAvailableEditions(world)[0] ?? 'standard';
  return {
    page: 'cd',
    fields: { edition, name: node, password: '', confirmation: '', workgroup: 'WORKGROUP' },
  };
}

export function buildInstallWindowsCommand(
  node: string,
  { edition, name, password, workgroup }: SetupFields,
): CommandOf<'installWindows'> {
  return { type: 'installWindows', node, edition, name: name.trim(), workgroup: workgroup.trim(), password };
}

const nameCodes: readonly ReasonCode[] = [
  'name.empty',
  'name.tooLong',
  'name.invalidCharacters',
  'name.taken',
];

/** Defines the Windows Setup wizard, which submits `installWindows`. */
export function createWindowsSetupSpec(node: string): WizardSpec<SetupFields, WindowsSetupPageId> {
  return {
    getPages: () => windowsSetupPageIds,
    buildCommand: (fields) => buildInstallWindowsCommand(node, fields),
    findErrorPage: (reason, _fields, params) => {
      if (!nameCodes.includes(reason)) return 'cd';
      return params.field === 'workgroup' ? 'network' : 'identity';
    },
    findMissingInput: (page, { name, workgroup }) => {
      if (page === 'identity') return validateRequiredNames(name);
      return page === 'network' ? validateRequiredNames(workgroup) : null;
    },
  };
}

export function passwordsMatch({ password, confirmation }: SetupFields): boolean {
  return password === confirmation;
}
