import type { PortId } from '#domain';
import type { LooseCable, RackViewModel } from './view-model.ts';

/**
 * Adds the cables that were pulled and not yet replaced. The engine forgets a disconnected cable, so they are
 * derived from the previous view model. If `pulledPort` is neither end of a cable, its first end was pulled.
 */
export function withLooseCables(
  next: RackViewModel,
  previous: RackViewModel,
  pulledPort: PortId | null,
): RackViewModel {
  const pulled = previous.cables
    .filter(({ id }) => !next.cables.some((cable) => cable.id === id))
    .map(
      ({ from, to, jacket }): LooseCable =>
        to === pulledPort ? { port: from, pulledFrom: to, jacket } : { port: to, pulledFrom: from, jacket },
    );
  const freePorts = new Set(
    next.devices.flatMap(({ ports }) => ports.flatMap((port) => (port.cable === null ? port.id : []))),
  );
  const looseCables = [...(previous.looseCables ?? []), ...pulled].filter(
    ({ port, pulledFrom }) => freePorts.has(port) && freePorts.has(pulledFrom),
  );
  return looseCables.length === 0 ? next : { ...next, looseCables };
}
