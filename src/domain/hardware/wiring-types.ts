import type { Entities } from '../core/world.ts';

/** A port's link state: a working cable (`up`), a cable without a link (`down`) or no cable (`none`). */
export type PortLinkState = 'up' | 'down' | 'none';

/** The entity tables from which the wiring graph is computed. */
export type HardwareTables = Pick<Entities, 'device' | 'port' | 'cable'>;
