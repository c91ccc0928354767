import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse, stringify } from 'yaml';
import { readLevelFile } from '../levels/support.ts';

const BASE = '07-three-and-one';

/** Writes a custom level with eight nodes in two racks. It has German text only and no faulty runs. */
export function writeEightNodeLevel(parent: string): string {
  const id = '90-eight-nodes';
  const level = { ...parse(readLevelFile('level', BASE)), id };
  for (const number of [5, 6, 7, 8]) {
    const name = `NODE${number}`;
    level.devices.push({ name, model: 'server-2u', rack: 'B', unit: 10 + 2 * number });
    level.computers.push({ name, device: name, edition: 'enterprise' });
    level.cables.push(
      { kind: 'lan', from: `${name}/nic1`, to: `LAN-SW1/${number + 1}` },
      { kind: 'lan', from: `${name}/nic2`, to: `HUB1/${number}` },
      { kind: 'fc', from: `${name}/hba1`, to: `FC-SW${1 + (number % 2)}/${Math.ceil(number / 2) + 2}` },
    );
  }
  const folder = join(parent, id);
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, 'level.yaml'), stringify(level));
  writeFileSync(join(folder, 'solution.yaml'), readLevelFile('solution', BASE));
  writeFileSync(join(folder, 'blunders.yaml'), 'blunders: []\n');
  writeFileSync(join(folder, 'text.de.yaml'), readLevelFile('text de', BASE));
  return folder;
}
