import { z } from 'zod/mini';
import { rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { checkNodeRunning, getNodeByName } from '../../windows/commands/computer-checks.ts';
import type { ExchangeService, ServiceStartType } from '../../windows/world.ts';
import { exchangeServices, serviceStartTypes } from '../protocol-services.ts';

/** The command to set the startup type of an Exchange service on one node (E-23, K-36). */
export interface SetServiceStartType {
  readonly type: 'setServiceStartType';
  readonly node: string;
  readonly service: ExchangeService;
  readonly startType: ServiceStartType;
}

/**
 * Sets the startup type of an Exchange service on one node. While the service is disabled, its
 * resources cannot come online there (E-23, K-36). A running service is not stopped.
 */
export const setServiceStartType: CommandSpec<SetServiceStartType> = {
  type: 'setServiceStartType',
  schema: () =>
    z.strictObject({
      node: z.string(),
      service: z.enum(exchangeServices),
      startType: z.enum(serviceStartTypes),
    }),
  prompt: 'sc config <service> start= auto|demand|disabled',
  query: (world, { node, service }) =>
    runChecks([
      () => checkNodeRunning(world, node),
      () => rejectIf(getNodeByName(world, node).exchange === null, 'service.notInstalled', { node, service }),
    ]),
  execute(tx, { node, service, startType }) {
    const { id, startTypes } = getNodeByName(tx.world, node);
    tx.patch('node', id, { startTypes: { ...startTypes, [service]: startType } });
  },
};
