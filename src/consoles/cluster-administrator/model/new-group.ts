import type { CommandOf } from '#domain';
import { required, type WizardSpec, type WizardState } from '../../shared/wizard-machine.ts';

/** The input fields of the New Group wizard (U-23). */
export interface NewGroupFields {
  readonly group: string;
  readonly description: string;
  /** Node names, most preferred first. */
  readonly preferredOwners: readonly string[];
}

export type NewGroupPage = 'group' | 'owners';

/** Defines the New Group wizard, which submits `createGroup`. */
export const newGroupSpec: WizardSpec<NewGroupFields, NewGroupPage> = {
  pagesOf: () => ['group', 'owners'],
  commandOf: newGroupCommand,
  pageOf: (reason) => (reason.startsWith('name.') ? 'group' : 'owners'),
  missingOn: (page, fields) => (page === 'group' ? required(fields.group) : null),
};

export const emptyNewGroup: WizardState<NewGroupFields, NewGroupPage> = {
  page: 'group',
  fields: { group: '', description: '', preferredOwners: [] },
};

export function newGroupCommand(fields: NewGroupFields): CommandOf<'createGroup'> {
  return {
    type: 'createGroup',
    group: fields.group.trim(),
    description: fields.description.trim(),
    preferredOwners: [...fields.preferredOwners],
  };
}
