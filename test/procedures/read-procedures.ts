import { readFileSync } from 'node:fs';
import { parse } from 'yaml';
import { z } from 'zod';

/** The files that list procedures, each with its heading in the manual. */
export const procedureFiles = {
  cluster: 'Server clusters',
  'virtual-servers': 'Exchange Virtual Servers',
  exchange: 'Exchange administration',
  windows: 'Windows administration',
  directory: 'Active Directory',
  'names-and-software': 'Name resolution and other software',
  recovery: 'Backup and recovery',
  balancing: 'Network Load Balancing',
};

const text = z.string().min(1);
const tests = z.array(text).min(1);
const step = z.strictObject({ do: text, where: text, commands: z.array(text).default([]), tests });
const proceduresSchema = z.array(z.strictObject({ procedure: text, steps: z.array(step) }));
const rejectionsSchema = z.array(z.strictObject({ window: text, page: text, refused: text, tests }));

const read = (name: string): unknown => parse(readFileSync(new URL(`${name}.yaml`, import.meta.url), 'utf8'));

export const readProcedures = (file: string) => proceduresSchema.parse(read(file));

/** Reads the input that each wizard page rejects. */
export const readRejections = () => rejectionsSchema.parse(read('refusals'));

/** Reads the path of each test that the steps refer to by name. */
export const readTestPaths = () => z.record(z.string(), text).parse(read('tests'));
