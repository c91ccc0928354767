import { expect, it } from 'vitest';
import { createSession, listReferenceDesigns, refitDesign } from '#session';
import { getBuiltInLevel } from '../../levels/support.ts';

const SHORTER_RACKS = ['56-design-virtual-servers', '57-design-webmail', '58-design-two-sites'];

it.each(SHORTER_RACKS)('fits a design from the top of the law firm’s rack into %s', (id) => {
  const law = getBuiltInLevel('55-design-small-office');
  const { design } = listReferenceDesigns(law).at(-1) ?? expect.fail();
  const high = { ...design, devices: design.devices.map((one) => ({ ...one, unit: one.unit + 30 })) };
  const session = createSession({ level: getBuiltInLevel(id), seed: 1 });
  expect(session.query({ type: 'loadDesign', design: high }).ok).toBe(false);
  const refitted = refitDesign(session.frame().world, high);
  expect(session.submit({ type: 'loadDesign', design: refitted })).toMatchObject({ ok: true });
});
