import { arrow, box, note, type Shapes } from './shapes.ts';

function volumeCheck(): Shapes {
  const test = box(150, 18, ['dirtyBit'], 'plain', 150);
  const check = box(70, 96, [{ name: 'chkdsk' }, 'onlinePending'], 'busy', 132);
  const failed = box(70, 180, ['failed'], 'bad', 132);
  const online = box(236, 180, ['online'], 'good', 120);
  return [
    test,
    check,
    failed,
    online,
    arrow(test, check),
    arrow(test, online),
    arrow(check, failed),
    arrow(check, online),
    note(88, 51, 'yes'),
    note(216, 96, 'no'),
  ];
}

const EXPECTED_SIGNATURE = '5A3C91E4';

const signatureRows = [
  [EXPECTED_SIGNATURE, 'online', 'good'],
  ['C07D22B8', 'failed', 'bad'],
] as const;

const signatures = (): Shapes => [
  note(66, 10, 'diskResource'),
  note(234, 10, 'disk'),
  ...signatureRows.flatMap(([signature, state, tone], row) => {
    const resource = box(66, 48 + row * 62, [{ name: EXPECTED_SIGNATURE }, state], tone, 124);
    const lun = box(234, resource.y, [{ name: signature }, 'dataIntact'], 'plain', 124);
    return [resource, lun, arrow(resource, lun)];
  }),
];

const extension = (): Shapes => [
  note(150, 10, 'originalLun'),
  box(84, 36, [{ name: 'E: 100 GB' }], 'good', 160),
  note(150, 72, 'expandedLun'),
  box(84, 98, [{ name: 'E: 100 GB' }], 'good', 160),
  box(232, 98, ['unallocated'], 'idle', 128),
  note(150, 134, 'extendedVolume'),
  box(150, 160, [{ name: 'E: 180 GB' }], 'good', 292),
];

/** Diagrams of the volume check (H-1, H-3, H-8), disk signatures (H-28, H-30) and LUN expansion (H-20). */
export const diskDrawings = { volumeCheck, signatures, extension } satisfies Record<string, () => Shapes>;
