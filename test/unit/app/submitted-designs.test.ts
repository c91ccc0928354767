import { expect, it } from 'vitest';
import { type Design, emptyDesignSheet } from '#domain';
import {
  listSubmittedDesigns,
  storeSubmittedDesign,
} from '../../../src/app/challenge/results/submitted-designs.ts';
import { createInMemoryStore } from '../../../src/app/platform/store/key-value-store.ts';

const designWith = (name: string): Design => ({
  devices: [{ name, model: 'server-2u', rack: 'A', unit: 1 }],
  cards: [],
  cables: [],
  sheet: emptyDesignSheet,
});

it('offers the design for this version of a level first, and none for another level', async () => {
  const store = createInMemoryStore();
  await storeSubmittedDesign(store, { id: 'own.clinic', hash: 'aaaa' }, designWith('OLD'));
  await storeSubmittedDesign(store, { id: 'own.clinic', hash: 'bbbb' }, designWith('NEW'));
  await storeSubmittedDesign(store, { id: 'own.school', hash: 'cccc' }, designWith('OTHER'));
  expect(await listSubmittedDesigns(store, { id: 'own.clinic', hash: 'bbbb' })).toEqual([
    designWith('NEW'),
    designWith('OLD'),
  ]);
});

it('offers a custom challenge the designs that 802e4b09 stored for custom challenges', async () => {
  const store = createInMemoryStore();
  await store.write('submitted-design:0123456789abcdef', designWith('CUSTOM'));
  await store.write('submitted-design:d8073d6c90074571', designWith('OFFICE'));
  const list = (id: string) => listSubmittedDesigns(store, { id, hash: 'current' });
  expect(await list('own.clinic')).toEqual([designWith('CUSTOM')]);
  expect(await list('55-design-small-office')).toEqual([designWith('OFFICE')]);
  expect(await list('56-design-virtual-servers')).toEqual([]);
});
