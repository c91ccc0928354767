import { expect, it } from 'vitest';
import { RegistrationStore } from '#server';
import { outcomeQuery, setUpLti } from '../../support/class/lti-server.ts';

async function setUp() {
  const setup = await setUpLti('moodle', false);
  const registrations = new RegistrationStore(setup.store.database);
  const invitation = `${setup.url}lti/register/${await registrations.createInvitation()}`;
  const register = async (url = invitation, token?: string) => {
    const response = await fetch(setup.platform.registrationUrl(url, token), { redirect: 'manual' });
    return (await outcomeQuery(response))['problem'] ?? 'registered';
  };
  return { ...setup, registrations, invitation, register };
}

it('a registered platform can launch and receive grades until it is removed', async () => {
  const { url, platform, gradebook, registrations, register, launch, earn } = await setUp();
  expect((await platform.logIn()).status).toBe(403);
  expect(await register()).toBe('registered');
  expect(platform.registrations).toMatchObject([
    {
      initiate_login_uri: `${url}lti/login`,
      redirect_uris: [`${url}lti/launch`],
      jwks_uri: `${url}lti/keys`,
    },
  ]);
  await launch('ada');
  await earn('ada', 85);
  await registrations.remove((await registrations.list())[0]?.id ?? '');
  await earn('ada', 100);
  expect(gradebook.cell('first', 'ada').grade).toBe(85);
  expect((await platform.logIn()).status).toBe(403);
});

it('an invitation registers one platform, even if it is opened twice at the same time', async () => {
  const { platform, register } = await setUp();
  expect((await Promise.all([register(), register()])).sort()).toEqual(['notInvited', 'registered']);
  expect(platform.requests).toEqual(['/configuration', '/register']);
});

it('nothing is fetched for an unknown or expired invitation', async () => {
  const { url, platform, register, poll } = await setUp();
  expect(await register(`${url}lti/register/unknown`)).toBe('notInvited');
  await poll(24 * 3_600_000);
  expect(await register()).toBe('notInvited');
  expect(platform.requests).toEqual([]);
});

it('a failed registration is logged, stores nothing and leaves the invitation valid', async () => {
  const { platform, registrations, invitation, register, log } = await setUp();
  expect(await outcomeQuery(await fetch(invitation))).toEqual({ problem: 'notFromPlatform' });
  for (const configuration of [{ issuer: `${platform.url}/other` }, { jwks_uri: undefined }]) {
    platform.configuration = configuration;
    expect(await register()).toBe('registrationFailed');
  }
  expect(platform.requests).not.toContain('/register');
  platform.configuration = {};
  expect(await register(invitation, 'wrong')).toBe('registrationFailed');
  expect(log).toEqual(
    ['belong to the issuer', 'jwks_uri', 'HTTP 401'].map((text) => expect.stringContaining(text)),
  );
  expect(await registrations.list()).toEqual([]);
  expect(await register()).toBe('registered');
});
