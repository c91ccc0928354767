import { rows } from '#domain/selectors';
import type { ProgramEntry } from '../prompt-types.ts';
import { eseutil } from './eseutil.ts';
import { eseutilModes, eseutilSwitches } from './eseutil-arguments.ts';
import { isinteg } from './isinteg.ts';

/** The Exchange database tools, keyed by name. */
export const databasePrograms: Readonly<Record<string, ProgramEntry>> = {
  eseutil: {
    run: eseutil,
    summary: 'prompt-database:summary.eseutil',
    takesPaths: 'files',
    complete: () => eseutilModes.map((mode) => `/${mode}`),
    switches: eseutilSwitches,
  },
  isinteg: {
    run: isinteg,
    summary: 'prompt-database:summary.isinteg',
    complete: (world, words) => {
      const previous = words.at(-1)?.slice(1).toLowerCase();
      if (previous === 's') return rows(world, 'evs').map(({ name }) => name);
      return previous === 'test' ? ['alltests'] : ['-s', '-fix', '-test', '-l'];
    },
    switches: [
      { effective: ['s=', 'fix', 'test=', 'l='], noEffect: ['verbose'], notSimulated: ['dump', 't='] },
    ],
  },
};
