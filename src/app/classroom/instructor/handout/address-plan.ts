import type { HandoutLevel } from '#api';
import type { Command, CommandOf } from '#domain';
import { type AddressRow, completeAddressPlan, EMPTY_ROW } from '#report';
import { isTroubleshootingLab, listFixedCommands, listSetupSteps, listTargetSteps } from './lab-scripts.ts';

/** Collects the names and addresses that a sequence of commands assigns. */
class AddressCollector {
  readonly rows = new Map<string, AddressRow>();
  readonly #groupByResource = new Map<string, string>();

  add(command: Command): void {
    if (command.type === 'configureConnection') this.#addAdapter(command);
    else if (command.type === 'createCluster' || command.type === 'createFailoverCluster')
      this.#set('cluster', '', { name: command.cluster, address: command.address });
    else if (command.type === 'addFileServerRole')
      this.#set('fileServer', command.group, { name: command.group, address: command.address });
    else if (command.type === 'renameCluster') this.#set('cluster', '', { name: command.name });
    else if (command.type === 'createNlbCluster')
      this.#set('nlb', '', { name: command.name, address: command.address, mask: command.mask });
    else if (command.type === 'createResource') this.#addResource(command.group, command);
    else if (command.type === 'configureApplication' && command.virtualServer !== null) {
      this.#addResource(command.group, command.virtualServer.ipAddress);
      this.#addResource(command.group, command.virtualServer.networkName);
    } else if (command.type === 'setResourceProperties') {
      const group = this.#groupByResource.get(command.resource);
      if (group !== undefined) this.#addResource(group, command);
    }
  }

  #addAdapter({ node, adapter, name, address, mask, gateway, dns }: CommandOf<'configureConnection'>): void {
    const names = { name: node, adapter: adapter.toUpperCase(), connection: name };
    this.#set('adapter', `${node}/${adapter}`, { ...names, address, mask, gateway, dns: dns.join(', ') });
  }

  #addResource(
    group: string,
    { resource, parameters = {} }: Pick<CommandOf<'setResourceProperties'>, 'resource' | 'parameters'>,
  ): void {
    const { address, mask, networkName } = parameters;
    this.#groupByResource.set(resource, group);
    if (networkName !== undefined) this.#set('virtualServer', group, { name: networkName });
    // A virtual server can have several IP Address resources.
    if (address !== undefined)
      this.#set('virtualServer', `${group}/${resource}`, {
        address,
        ...(mask === undefined ? {} : { mask }),
      });
  }

  #set(kind: AddressRow['kind'], id: string, values: Partial<AddressRow>): void {
    const key = `${kind}:${id}`;
    this.rows.set(key, { kind, ...EMPTY_ROW, ...this.rows.get(key), ...values });
  }
}

function collectRows(commands: readonly Command[]): readonly AddressRow[] {
  const collector = new AddressCollector();
  for (const command of commands) collector.add(command);
  return [...collector.rows].flatMap(([key, row]) => {
    if (row.address === '') return [];
    const [groupKey = ''] = key.split('/');
    return { ...row, name: row.name || collector.rows.get(groupKey)?.name || groupKey.replace(/^\w+:/, '') };
  });
}

/**
 * Returns the addresses of the finished lab. In a troubleshooting lab, these are the correct values, and no
 * row is marked, because a mark would point to the cause.
 */
export function getAddressPlan(level: HandoutLevel): readonly AddressRow[] {
  const { controller, controllerAddress, otherControllers = [], domain } = level.setup.directory;
  const atStart = new Set(
    collectRows(listFixedCommands(listSetupSteps(level))).map((row) => JSON.stringify(row)),
  );
  const rows = collectRows(listFixedCommands(listTargetSteps(level))).map((row) => ({
    ...row,
    isPlanned: !isTroubleshootingLab(level) && !atStart.has(JSON.stringify(row)),
  }));
  const controllers = [{ device: controller, address: controllerAddress }, ...otherControllers].map(
    ({ device, address }): AddressRow => ({
      ...EMPTY_ROW,
      kind: 'controller',
      name: `${device.replace('dev:', '')} (${domain})`,
      address,
    }),
  );
  return completeAddressPlan([...controllers, ...rows]);
}
