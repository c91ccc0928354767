import { describe, expect, it } from 'vitest';
import { type Command, validateCommand, type World } from '#domain';
import { findEvsByName, findGroupByName, findNodeByName, getClientUserCounts } from '#domain/selectors';
import { minutes, ms } from '#kernel';
import { createSession, runScript, type Session } from '#session';
import { getBuiltInLevel } from '../../../levels/support.ts';

const secure = (requireSsl: boolean): Command => ({
  type: 'setProtocolProperties',
  node: 'NODE1',
  server: 'EVS1',
  protocol: 'http',
  requireSsl,
});

/** Plays the reference solution for level 19, omitting the given command types. */
function startSession(without: readonly Command['type'][] = []): Session {
  const level = getBuiltInLevel('19-four-ways-in');
  const session = createSession({ level, seed: 3 });
  const script = level.reference.filter(({ command }) => !without.includes(command.type));
  runScript(session, script, minutes(5));
  return session;
}

/** Returns how many of the 60 OWA users cannot connect. */
function affectedOwaUsers(world: World): number | undefined {
  const evs = findEvsByName(world, 'EVS1');
  const found = evs === undefined ? [] : getClientUserCounts(world, evs.id);
  return found.find(({ client }) => client === 'owa')?.without;
}

function moveAway(session: Session): void {
  session.submit({ type: 'moveGroup', group: 'EVS1', to: 'NODE2' });
  session.advanceTo(ms(session.frame().world.now + minutes(4)));
}

describe('web server certificates (E-75)', () => {
  it('must be installed on the owner node for browsers to connect', () => {
    const session = startSession(['installCertificate']);
    expect(affectedOwaUsers(session.frame().world)).toBe(0);
    moveAway(session);
    expect(findGroupByName(session.frame().world, 'EVS1')?.owner).toBe(
      findNodeByName(session.frame().world, 'NODE2')?.id,
    );
    expect(affectedOwaUsers(session.frame().world)).toBe(60);
    session.submit({ type: 'installCertificate', node: 'NODE2' });
    expect(affectedOwaUsers(session.frame().world)).toBe(0);
  });

  it('are needed only when SSL is required', () => {
    const session = startSession(['installCertificate']);
    expect(session.submit(secure(false)).ok).toBe(true);
    moveAway(session);
    expect(affectedOwaUsers(session.frame().world)).toBe(0);
  });

  it('trigger a warning if missing when SSL is enabled, and can be installed only once per web site', () => {
    const { world } = startSession(['installCertificate']).frame();
    expect(validateCommand(world, secure(true))).toMatchObject({
      warnings: [{ reason: 'protocol.certificateMissing', params: { nodes: 'NODE2' } }],
    });
    expect(validateCommand(world, { type: 'installCertificate', node: 'NODE1' })).toMatchObject({
      reason: 'certificate.there',
    });
    const node = findNodeByName(world, 'NODE2');
    if (node === undefined) throw new Error('There is no NODE2.');
    const bare = { ...world.entities.node, [node.id]: { ...node, windowsComponents: [] } };
    const without = { ...world, entities: { ...world.entities, node: bare } };
    expect(validateCommand(without, { type: 'installCertificate', node: 'NODE2' })).toMatchObject({
      reason: 'certificate.noWebSite',
    });
  });

  it('do not help front-end servers, which connect without SSL', () => {
    const session = startSession();
    const { world } = session.frame();
    const withFrontEnd = { ...world, frontEnds: ['NODE2'] } as World;
    expect(validateCommand(withFrontEnd, secure(true))).toMatchObject({
      warnings: [{ reason: 'protocol.frontEndsSpeakPlain' }],
    });
    expect(affectedOwaUsers(withFrontEnd)).toBe(60);
  });
});
