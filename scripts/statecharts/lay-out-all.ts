import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { TextLookup } from '../../src/app/play/inspector/chart-labels.ts';
import type { Statechart } from '../../src/app/play/inspector/statechart.ts';
import { productRoot } from '../../src/courseware/product-root.ts';
import { machineSpecs } from '../../src/domain/engine/machine-specs.ts';
import { translatedLanguageIds } from '../../src/i18n/languages.ts';
import { layOutStatechart } from './statechart-layout.ts';

/** Returns a lookup for dotted keys in a translation file. */
export function createTextLookup(texts: object): TextLookup {
  return (key) => {
    const found = key.split('.').reduce<unknown>((tree, part) => Reflect.get(Object(tree), part), texts);
    return typeof found === 'string' ? found : undefined;
  };
}

/** Returns the diagrams of all state machines, by machine ID. Their boxes fit the labels of every language. */
export async function layOutAllStatecharts(): Promise<Readonly<Record<string, Statechart>>> {
  const lookups = translatedLanguageIds.map((language) => {
    const file = join(productRoot, 'src/i18n/locales', language, 'inspector.json');
    return createTextLookup(JSON.parse(readFileSync(file, 'utf8')));
  });
  const charts = Object.values(machineSpecs).map(({ machine }) => layOutStatechart(machine, lookups));
  return Object.fromEntries((await Promise.all(charts)).map((chart) => [chart.machine, chart]));
}
