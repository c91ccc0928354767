import type { Selection } from '#cluster-view';
import type { World } from '#domain';
import { findComputerByDevice, rows } from '#domain/selectors';

/** An object on which faults can be injected. Quorum and NLB have no name of their own. */
export interface SelectableTarget {
  readonly selection: Selection;
  readonly name: string;
}

/** Lists every selectable object, grouped by kind. */
export function listSelectableTargets(world: World): readonly SelectableTarget[] {
  const named = (kind: 'node' | 'group' | 'resource' | 'network' | 'device'): readonly SelectableTarget[] =>
    Object.values(world.entities[kind]).map(({ id, name }) => ({
      selection: { kind, id } as Selection,
      name,
    }));
  const disks = rows(world, 'disk').flatMap(({ id, volume }): readonly SelectableTarget[] =>
    volume?.letter ? [{ selection: { kind: 'disk', id }, name: `${volume.letter}: ${volume.label}` }] : [],
  );
  const isServer = ({ selection }: SelectableTarget) =>
    selection.kind === 'device' && findComputerByDevice(world, selection.id) !== undefined;
  const quorum: SelectableTarget = { selection: { kind: 'quorum', id: 'quorum' }, name: '' };
  const nlb: SelectableTarget = { selection: { kind: 'nlb', id: 'nlb' }, name: '' };
  return [
    ...(world.cluster === null ? [] : [quorum]),
    ...(world.nlb ? [nlb] : []),
    ...named('node'),
    ...named('network'),
    ...named('group'),
    ...disks,
    ...named('device').filter((device) => !isServer(device)),
    ...named('resource'),
  ];
}
