import type { ReasonCode } from '#domain';
import type { WizardSpec, WizardState } from '../shared/wizard-machine.ts';
import { createUserCommand, emptyUserForm, type UserForm } from './user-form.ts';

/** The New User wizard's pages, in order. */
export const userPages = ['names', 'password', 'summary'] as const;

export type UserPage = (typeof userPages)[number];

const passwordCodes: readonly ReasonCode[] = ['password.tooShort', 'account.wrongPassword'];

/** Defines the New User wizard, which submits `createUser`. */
export const newUserWizardSpec: WizardSpec<UserForm, UserPage> = {
  getPages: () => userPages,
  buildCommand: createUserCommand,
  findErrorPage: (reason) => (passwordCodes.includes(reason) ? 'password' : 'names'),
  findMissingInput: () => null,
};

export const initialUserWizardState: WizardState<UserForm, UserPage> = {
  page: 'names',
  fields: emptyUserForm,
};
