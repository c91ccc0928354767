import type { Selection } from '#cluster-view';
import type { World } from '#domain';
import { listParts } from '#domain/selectors';
import { initI18n, loadTranslations } from '#i18n';

export async function loadEnglish(): Promise<void> {
  await initI18n('en');
  await loadTranslations();
}

/** The facts that anyone can read from the racks: labels, LEDs, meters and breakers. */
export const visibleFacts: Readonly<Partial<Record<Selection['kind'], readonly string[]>>> = {
  device: ['site', 'led', 'load', 'battery', 'breaker'],
  part: ['contents', 'led', 'tag', 'raidSet'],
};

/** Lists everything that can be selected in a world. Apart from drives, one part stands for its kind. */
export function listSelections(world: World): readonly Selection[] {
  const kinds = ['node', 'group', 'resource', 'network', 'disk', 'device'] as const;
  const parts = listParts(world).filter(
    ({ kind }, index, all) => kind === 'drive' || all.findIndex((one) => one.kind === kind) === index,
  );
  return [
    ...kinds.flatMap((kind) => Object.keys(world.entities[kind]).map((id) => ({ kind, id }) as Selection)),
    ...parts.map(({ name }) => ({ kind: 'part', id: name }) as const),
    ...(world.cluster === null ? [] : [{ kind: 'quorum', id: 'quorum' } as const]),
    ...(world.nlb === undefined ? [] : [{ kind: 'nlb', id: 'nlb' } as const]),
  ];
}
