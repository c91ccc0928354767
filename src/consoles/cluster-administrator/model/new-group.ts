import type { CommandOf } from '#domain';
import { validateRequiredNames, type WizardSpec, type WizardState } from '../../shared/wizard-machine.ts';

/** The input fields of the New Group wizard (U-23). */
export interface NewGroupFields {
  readonly group: string;
  readonly description: string;
  /** Node names, most preferred first. */
  readonly preferredOwners: readonly string[];
}

export type NewGroupPageId = 'group' | 'owners';

/** Defines the New Group wizard, which submits `createGroup`. */
export const newGroupWizardSpec: WizardSpec<NewGroupFields, NewGroupPageId> = {
  getPages: () => ['group', 'owners'],
  buildCommand: buildCreateGroupCommand,
  findErrorPage: (reason) => (reason.startsWith('name.') ? 'group' : 'owners'),
  findMissingInput: (page, fields) => (page === 'group' ? validateRequiredNames(fields.group) : null),
};

export const initialGroupWizardState: WizardState<NewGroupFields, NewGroupPageId> = {
  page: 'group',
  fields: { group: '', description: '', preferredOwners: [] },
};

export function buildCreateGroupCommand(fields: NewGroupFields): CommandOf<'createGroup'> {
  return {
    type: 'createGroup',
    group: fields.group.trim(),
    description: fields.description.trim(),
    preferredOwners: [...fields.preferredOwners],
  };
}
