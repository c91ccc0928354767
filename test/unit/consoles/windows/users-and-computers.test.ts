import { describe, expect, it } from 'vitest';
import { validateWizardPage } from '../../../../src/consoles/shared/wizard-machine.ts';
import { listDirectoryObjects } from '../../../../src/consoles/users-and-computers/directory-tree.ts';
import {
  buildCreateUserCommand,
  changeUserForm,
  emptyUserForm,
  type UserForm,
  validatePasswordPage,
  validateUserNames,
} from '../../../../src/consoles/users-and-computers/user-form.ts';
import {
  type NewUserPageId,
  newUserWizardSpec,
} from '../../../../src/consoles/users-and-computers/user-wizard-model.ts';
import { RackRoomFixture } from './rack-room-fixture.ts';

const filled: UserForm = {
  ...emptyUserForm,
  firstName: 'Cluster',
  lastName: 'Service',
  fullName: 'Cluster Service',
  logonName: 'svc-cluster',
  password: 'Heart-8eat',
  confirmation: 'Heart-8eat',
  mustChangePassword: false,
  passwordNeverExpires: true,
};

describe('Active Directory object list', () => {
  it('shows domain controllers, member computers, groups and accounts in sorted order', () => {
    const room = new RackRoomFixture().boot();
    const names = (container: Parameters<typeof listDirectoryObjects>[1]) =>
      listDirectoryObjects(room.world, container).map((object) => object.name);
    expect(names('domainControllers')).toEqual(['DC1']);
    expect(names('computers')).toEqual(['NODE1', 'NODE2']);
    expect(names('builtin')).toContain('Administrators');
    expect(names('users')).toContain('Exchange Domain Servers');
    room.execute(buildCreateUserCommand(filled));
    expect(names('users').slice(0, 2)).toEqual(['Administrator', 'Cluster Service']);
    expect(listDirectoryObjects(room.world, 'users')[1]?.account).not.toBeNull();
  });
});

describe('New User wizard', () => {
  it('generates the full name until it is edited manually', () => {
    const first = changeUserForm(emptyUserForm, { firstName: 'Ada' });
    const both = changeUserForm(first, { lastName: 'King', initials: 'L' });
    expect(both.fullName).toBe('Ada L. King');
    const own = changeUserForm(both, { fullName: 'Countess' });
    expect(changeUserForm(own, { firstName: 'Augusta' }).fullName).toBe('Countess');
  });

  it('requires a password change by default, which would break a service account', () => {
    expect(emptyUserForm.mustChangePassword).toBe(true);
    expect(emptyUserForm.passwordNeverExpires).toBe(false);
  });

  it('reports missing and conflicting values', () => {
    expect(validateUserNames(emptyUserForm)).toBe('fullNameMissing');
    expect(validateUserNames({ ...filled, logonName: ' ' })).toBe('logonNameMissing');
    expect(validateUserNames(filled)).toBeNull();
    expect(validatePasswordPage({ ...filled, confirmation: 'x' })).toBe('passwordsDiffer');
    expect(validatePasswordPage({ ...filled, mustChangePassword: true })).toBe('mustChangeAndNeverExpires');
    expect(validatePasswordPage(filled)).toBeNull();
  });

  it('shows each engine rejection on the relevant page', () => {
    const room = new RackRoomFixture().boot();
    const rejectionOn = (page: NewUserPageId, patch: Partial<UserForm>) =>
      validateWizardPage(newUserWizardSpec, { page, fields: { ...filled, ...patch } }, 'password', room.query)
        ?.reason ?? null;
    expect(rejectionOn('names', { password: '' })).toBeNull();
    expect(rejectionOn('names', { logonName: 'a/b' })).toBe('name.invalidCharacters');
    expect(rejectionOn('password', { password: 'short' })).toBe('password.tooShort');
    expect(rejectionOn('summary', {})).toBeNull();
    room.execute(buildCreateUserCommand(filled));
    expect(rejectionOn('names', {})).toBe('name.taken');
    expect(room.world.entities.account['acct:svc-cluster']).toMatchObject({
      displayName: 'Cluster Service',
      passwordNeverExpires: true,
      mustChangePassword: false,
    });
  });
});
