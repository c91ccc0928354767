import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { TextLookup } from '../../src/app/play/inspector/chart-labels.ts';
import type { Statechart } from '../../src/app/play/inspector/statechart.ts';
import { openCacheEntry } from '../../src/courseware/cache/content-cache.ts';
import { productRoot } from '../../src/courseware/product-root.ts';
import { machineSpecs } from '../../src/domain/engine/machine-specs.ts';
import { translatedLanguageIds } from '../../src/i18n/languages.ts';
import { exportJson, type Modules } from './modules.ts';
import { layOutStatechart } from './statechart-layout.ts';

type Statecharts = Readonly<Record<string, Statechart>>;

/** Returns a lookup for dotted keys in a translation file. */
export function createTextLookup(texts: object): TextLookup {
  return (key) => {
    const found = key.split('.').reduce<unknown>((tree, part) => Reflect.get(Object(tree), part), texts);
    return typeof found === 'string' ? found : undefined;
  };
}

async function layOutAll(): Promise<Statecharts> {
  const lookups = translatedLanguageIds.map((language) => {
    const file = join(productRoot, 'src/i18n/locales', language, 'inspector.json');
    return createTextLookup(JSON.parse(readFileSync(file, 'utf8')));
  });
  const charts = Object.values(machineSpecs).map(({ machine }) => layOutStatechart(machine, lookups));
  return Object.fromEntries((await Promise.all(charts)).map((chart) => [chart.machine, chart]));
}

/** Returns the diagrams of all state machines, by machine ID. */
export async function readStatecharts(): Promise<Statecharts> {
  // The machines and their labels are part of every cache key. These folders contain the layout code.
  const entry = openCacheEntry<Statecharts>('statecharts', ['scripts/content', 'src/app/play/inspector']);
  return entry.read() ?? entry.write(await layOutAll());
}

export const compileStatechartModules = async (): Promise<Modules> => ({
  'virtual:statecharts': exportJson('statecharts', await readStatecharts()),
});
