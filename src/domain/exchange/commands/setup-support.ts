import { type Refusal, refuseIf } from '../../core/checks.ts';
import { diskWithLetter, rows } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import type { ComputerNode, ExchangeComponent } from '../../windows/world.ts';
import { attendantOf } from '../exchange-resources.ts';

/** Setup can install or remove Exchange on only one cluster node at a time (E-39a). */
export function setupElsewhere(world: World, { id }: ComputerNode): Refusal {
  const isBusy = rows(world, 'job').some(
    ({ jobKind, state, node }) =>
      (jobKind === 'installExchange' || jobKind === 'removeExchange') && state === 'running' && node !== id,
  );
  return refuseIf(isBusy, 'exchange.otherNodeInstalling');
}

/** Setup cannot replace or remove program files while the node hosts an EVS (E-71, E-76). */
export function virtualServerHere(world: World, { id, name }: ComputerNode): Refusal {
  const evs = rows(world, 'evs').find(
    (row) => attendantOf(world, row) !== undefined && world.entities.group[row.group]?.owner === id,
  );
  return refuseIf(evs !== undefined, 'exchange.evsOnNode', { evs: evs?.name ?? '', node: name });
}

/** Checks that both components are selected and that the installation folder is on a local disk (E-3). */
export function choicesRefusal(
  world: World,
  { components, path }: { readonly components: readonly ExchangeComponent[]; readonly path: string },
): Refusal {
  const isWhole = components.includes('messaging') && components.includes('systemManagement');
  const isLocal =
    /^[A-Za-z]:\\[^"*?<>|]+$/.test(path) && diskWithLetter(world, path.slice(0, 1)) === undefined;
  return (
    refuseIf(!isWhole, 'exchange.componentsMissing') ?? refuseIf(!isLocal, 'exchange.pathNotLocal', { path })
  );
}
