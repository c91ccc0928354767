import { readMessages } from '#courseware/translate';
import type { TextLookup } from '../../src/app/play/inspector/chart-labels.ts';
import type { Statechart } from '../../src/app/play/inspector/statechart.ts';
import { machineSpecs } from '../../src/domain/engine/machine-specs.ts';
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
  const lookups = Object.values(readMessages(['inspector'])).map(({ inspector }) =>
    createTextLookup(Object(inspector)),
  );
  const charts = Object.values(machineSpecs).map(({ machine }) => layOutStatechart(machine, lookups));
  return Object.fromEntries((await Promise.all(charts)).map((chart) => [chart.machine, chart]));
}
