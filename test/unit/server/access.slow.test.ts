import { expect, it, onTestFinished, vi } from 'vitest';
import type { HttpOptions } from '#server';
import { InstructorClient } from '../../support/class/instructor-client.ts';
import { outcomeOf, startTestServer } from '../../support/class/test-server.ts';

async function start(options: HttpOptions = {}) {
  const server = await startTestServer(options);
  onTestFinished(() => server.close());
  return server;
}

it.each([
  [undefined, 429],
  [1, 200],
  [['127.0.0.1'], 200],
  [['127.0.0.2'], 429],
])(
  'with trustProxy %j, mistyped PINs give other clients %i and never lock out the instructor',
  async (trustProxy, status) => {
    const { app, trainer, password, log } = await start({ trustProxy });
    const { pin } = await trainer.createClass();
    const post = async (forwardedFor: string, path: string, payload: object) =>
      (
        await app.inject({
          method: 'POST',
          url: `/class/${path}`,
          headers: { 'x-forwarded-for': forwardedFor, 'x-forwarded-proto': 'https' },
          payload,
        })
      ).statusCode;
    const wrong = { pin: pin === '000000' ? '000001' : '000000', name: 'Anna' };
    // The proxy appends the real address to whatever the client claims.
    for (let count = 0; count < 20; count++) await post(`192.0.2.${count}, 198.51.100.1`, 'join', wrong);
    expect(await post('198.51.100.1', 'join', { pin, name: 'Anna' })).toBe(429);
    expect(await post('198.51.100.1', 'trainer', { password })).toBe(200);
    expect(await post('198.51.100.2', 'join', { pin, name: 'Bert' })).toBe(status);
    expect(log.join().includes('--trust-proxy')).toBe(status === 429);
  },
);

it('a password change needs the current password and ends all sessions', async () => {
  const { url, trainer, password } = await start();
  const change = (body: object) => outcomeOf(trainer.request('POST', 'trainer/password', body));
  expect(await change({ password: 'wrong', newPassword: 'Quorum Disk' })).toBe('403 wrongPassword');
  expect(await change({ password, newPassword: 'short' })).toBe('400 malformed');
  expect(await change({ password, newPassword: 'Quorum Disk' })).toBe('ok');
  expect(await outcomeOf(trainer.request('GET', 'trainer/classes'))).toBe('403 notTrainer');
  const signIns = [password, 'quorum disk', 'Quorum Disk'].map((one) =>
    outcomeOf(new InstructorClient(url).signIn(one)),
  );
  expect(await Promise.all(signIns)).toEqual(['403 wrongPassword', '403 wrongPassword', 'ok']);
});

it('a session ends after 12 hours or on sign-out', async () => {
  const { trainer, password } = await start();
  const access = () => outcomeOf(trainer.request('GET', 'trainer/classes'));
  vi.useFakeTimers({ toFake: ['Date'] });
  onTestFinished(() => void vi.useRealTimers());
  vi.advanceTimersByTime(11 * 3_600_000);
  expect(await access()).toBe('ok');
  vi.advanceTimersByTime(3_600_000);
  expect(await access()).toBe('403 notTrainer');
  await trainer.signIn(password);
  await trainer.request('DELETE', 'trainer/session');
  expect(await access()).toBe('403 notTrainer');
});

it('neither the request log nor the database contains passwords or tokens', async () => {
  const { url, trainer, store, password, log } = await start({ logLevel: 'info' });
  const { token } = await trainer.request<{ token: string }>('POST', 'trainer', { password });
  await outcomeOf(
    new InstructorClient(url).setToken(token).request('GET', 'certificates/secretcode?hint=secretquery'),
  );
  const rows = [
    await store.database.all('select * from facts'),
    await store.database.all('select * from instructor_sessions'),
  ];
  expect(log.join()).toContain('/class/certificates/:code');
  for (const secret of [password, token, 'secretcode', 'secretquery'])
    expect(log.join() + JSON.stringify(rows)).not.toContain(secret);
});

it('the health check reflects the database', async () => {
  const { url, store } = await start();
  const health = async () => (await fetch(`${url}/class/health`)).status;
  vi.spyOn(store.db.getExecutor(), 'executeQuery').mockRejectedValueOnce(new Error('connection refused'));
  expect([await health(), await health()]).toEqual([503, 200]);
});
